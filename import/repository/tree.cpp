#include "import/repository/tree.h"

#include <re2/re2.h>

#include <algorithm>
#include <sstream>
#include <utility>

#include "base/shell.h"
#include "import/files/decoded_input.h"
#include "import/files/file_kind.h"
#include "import/lines/locator.h"
#include "import/repository/go_template.h"
#include "scenarios/yaml/tree.h"

namespace chokepoint::import::repository {
namespace {

constexpr std::size_t kMaxIndexedBytes = std::size_t{32} << 20U;

Json typed_scalar(const std::string& written) {
  static const RE2 kNumber("0|-?[1-9][0-9]{0,14}");
  if (written == "true" || written == "True") return true;
  if (written == "false" || written == "False") return false;
  return RE2::FullMatch(written, kNumber) ? Json(std::stoll(written)) : Json(written);
}

Json typed_value(const yaml::Value& value) {
  if (value.kind == yaml::Kind::null) return nullptr;
  if (value.kind == yaml::Kind::scalar) {
    const std::string written(value.text());
    return value.is_plain ? typed_scalar(written) : Json(written);
  }
  const std::span<const yaml::Value> children = value.children();
  Json result = value.kind == yaml::Kind::list ? Json::array() : Json::object();
  if (result.is_array()) {
    for (const yaml::Value& item : children) result.push_back(typed_value(item));
    return result;
  }
  for (std::size_t i = 0; i < children.size(); i += 2) {
    if (children[i].is_collection()) continue;
    result[std::string(children[i].text())] = typed_value(children[i + 1]);
  }
  return result;
}

void visit_first_document(const std::string& content,
                          const std::function<void(const yaml::Value&)>& visit) {
  bool is_done = false;
  (void)yaml::read_documents(content, {.allows_several_documents = true, .merges_keys = true},
                             [&](const yaml::Value& document) {
                               if (is_done || document.kind == yaml::Kind::null) return;
                               is_done = true;
                               visit(document);
                             });
}

Result<std::string> decoded_content(const Path& file) {
  const Result<std::unique_ptr<std::istream>> stream = open_file(file);
  if (!stream && stream.error().code == Code::denied)
    return Error{.message = kOutside, .hint = kAllowOutside};
  if (!stream) return Error{.code = Code::not_found, .message = "it cannot be read"};
  DecodedInput decoded(**stream);
  std::string content;
  std::string chunk(16384, '\0');
  while (const std::streamsize count = decoded.sgetn(chunk.data(), std::ssize(chunk))) {
    content.append(chunk, 0, static_cast<std::size_t>(count));
    if (content.size() > kMaxIndexedBytes) return Error{.message = "it is too large"};
  }
  if (!decoded.error().empty()) return Error{.message = decoded.error()};
  return content;
}

}  // namespace

Tree::Tree(const std::string& folder)
    : written_(folder), folder_(real_path(folder)), top_(top_of(folder_)) {}

std::string Tree::shown(const Path& path) const {
  return joined(written_, relative(path)).string();
}

std::string Tree::quoted(const Path& path) const {
  const std::string name = shown(path);
  return shell_quoted(name.starts_with('-') ? "./" + name : name);
}

std::string Tree::relative(const Path& path) const {
  return path.lexically_relative(folder_).string();
}

const Result<std::vector<Record>>& Tree::documents(const Path& file) {
  if (const auto found = documents_.find(file); found != documents_.end()) return found->second;
  const Result<std::string> content = decoded_content(file);
  Result<std::vector<Record>> records = content ? parse_documents(*content) : content.error();
  // Deployment scripts fill in tags and names. Blocks and loops cannot be guessed.
  if (!records && content && content->contains("apiVersion") && content->contains("{{") &&
      !content->contains("{%")) {
    const Expansion filled = expand_template(*content, Json());
    Result<std::vector<Record>> second = parse_documents(filled.text);
    if (filled.is_complete && second) records = std::move(second);
  }
  if (records) {
    const auto outlined = std::make_shared<OutlinedFile>(shown(file));
    for (Record& record : *records) {
      record.locator = document_locator(outlined, std::max(1U, record.line));
      record.file = shown(file);
      record.is_on_disk = true;
    }
  }
  return documents_.emplace(file, std::move(records)).first->second;
}

Path joined(const Path& folder, const std::string& reference) {
  const Path path = (folder / reference).lexically_normal();
  return path.has_filename() ? path : path.parent_path();
}

bool is_yaml(const Path& file) {
  const std::string extension = extension_of(file);
  return extension == ".yaml" || extension == ".yml";
}

std::string content_of(const Path& file) {
  Result<std::string> content = decoded_content(file);
  return content ? *std::move(content) : std::string();
}

Result<std::vector<Record>> parse_documents(const std::string& content) {
  std::vector<Record> records;
  if (content.find_first_not_of(" \t\r\n") == std::string::npos) return records;
  std::istringstream stream(content);
  const Status read = read_records(stream, [&](Record record) {
    if (!record.value.is_object()) return;
    if (text(at(record.value, "kind")) == "CustomResourceDefinition") record.value.erase("spec");
    records.push_back(std::move(record));
  });
  if (!read) return read.error();
  return records;
}

int line_of_mistake(const std::string& content) {
  const Result<std::vector<Record>> records = parse_documents(content);
  return records ? 0 : records.error().where.value_or(chokepoint::Span{}).line;
}

Json typed_document(const std::string& content) {
  Json result;
  visit_first_document(content, [&](const yaml::Value& root) { result = typed_value(root); });
  return result;
}

Json with_guessed_types(Json value) {
  if (value.is_string()) return typed_scalar(text(value));
  if (!value.is_structured()) return value;
  for (Json& child : value) child = with_guessed_types(std::move(child));
  return value;
}

std::uint32_t line_with(std::string_view content, std::string_view part, std::uint32_t first) {
  for (std::uint32_t line = 1; !content.empty(); ++line) {
    const std::string_view one = content.substr(0, content.find('\n'));
    if (line >= first && one.contains(part)) return line;
    content.remove_prefix(std::min(one.size() + 1, content.size()));
  }
  return 0;
}

}  // namespace chokepoint::import::repository
