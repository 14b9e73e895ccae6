#include "infra/bloat/tree.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <utility>
#include <vector>

#include "base/encoding.h"
#include "scenarios/yaml/lines.h"
#include "scenarios/yaml/tree.h"

namespace chokepoint::bloat {
namespace {

// Stands for the entries until the text around them is known.
constexpr std::string_view kEntriesMark = "chokepoint-entries-stand-here";

Error not_of(const std::string& format, const std::string& why) {
  return {.code = Code::invalid_input,
          .message = fmt::format("the file is no {} that can be grown: {}", format, why)};
}

Error no_entry(const std::string& entry, const std::string& format) {
  return {.code = Code::invalid_input,
          .message = fmt::format("'{}' is no entry of that {}", entry, format),
          .hint = "in a mapping 'name-{n}: value', in a list a value"};
}

std::vector<std::string> keys_of(const std::string& path) {
  std::vector<std::string> keys;
  std::size_t at = 0;
  while (at < path.size()) {
    const std::size_t dot = std::min(path.find('.', at), path.size());
    keys.push_back(path.substr(at, dot - at));
    at = dot + 1;
  }
  return keys;
}

std::string numbered(std::string entry, const std::string& number) {
  const std::size_t hole = entry.find("{n}");
  return hole == std::string::npos ? entry : entry.replace(hole, 3, number);
}

// The entry, and the text around the mark.
Result<Room> around_mark(const std::string& text, const std::string& mark, std::string entry,
                         const std::string& between, const std::string& format, bool is_nested) {
  const std::size_t at = text.find(mark);
  if (at == std::string::npos) return not_of(format, "it holds our own mark");
  Room room{.before = text.substr(0, at),
            .entry = std::move(entry),
            .between = between,
            .after = text.substr(at + mark.size())};
  if (is_nested) {
    room.is_nested = true;
    // One key, and everything in its value.
    const bool is_item = room.entry.empty();
    room.before += is_item ? "" : "\"chokepoint\": ";
    room.entry = R"({"d": {n}})";
  }
  return room;
}

const yaml::Value* find_anchored(const yaml::Value& value, std::uint32_t anchor) {
  if (value.is_alias) return nullptr;
  if (value.anchor == anchor) return &value;
  for (const yaml::Value& child : value.children()) {
    if (const yaml::Value* found = find_anchored(child, anchor)) return found;
  }
  return nullptr;
}

// The column of the keys or dashes of a block collection.
std::size_t column_of_entries(std::string_view text, const yaml::Value& collection) {
  const std::size_t at = first_entry_of(text, collection);
  const std::size_t line = yaml::line_begin(text, at);
  return at - line - byte_order_mark_of(text.substr(line)).size();
}

// Puts the mark after the last entry and keeps all other bytes. Returns what separates entries.
std::string insert_mark(std::string& text, const yaml::Value& collection, const std::string& mark) {
  const std::span<const yaml::Value> children = collection.children();
  if (collection.is_flow) {
    text.insert(children.empty() ? collection.end - 1 : children.back().end,
                children.empty() ? mark : ", " + mark);
    return ", ";
  }
  const std::string line_break = text.find("\r\n") == std::string::npos ? "\n" : "\r\n";
  std::string between = line_break + std::string(column_of_entries(text, collection), ' ') +
                        (collection.kind == yaml::Kind::list ? "- " : "");
  if (yaml::line_begin(text, collection.end) == collection.end) {  // after a block scalar
    text.insert(collection.end, between.substr(line_break.size()) + mark + line_break);
    return between;
  }
  const std::size_t end = yaml::line_end(text, collection.end);
  text.insert(end, between + mark + (end == text.size() ? line_break : ""));
  return between;
}

bool is_yaml_entry(const std::string& entry, bool is_of_map) {
  bool fits = !is_of_map;
  const auto mistake = yaml::read_documents(numbered(entry, "0"), {}, [&](const yaml::Value& root) {
    fits = (root.kind == yaml::Kind::map) == is_of_map;
  });
  return fits && !mistake;
}

Result<Room> room_in_document(std::string text, const yaml::Value& root, const v1::FileTarget& file,
                              bool is_nested) {
  const yaml::Value* at = &root;
  for (const std::string& key : keys_of(file.under())) {
    at = at->find(key);
    if (at == nullptr) return not_of("yaml", "there is no '" + key + "'");
  }
  if (at->is_alias) at = find_anchored(root, at->anchor);
  if (at == nullptr || !at->is_collection()) {
    return not_of("yaml", "what is to grow is no mapping and no list");
  }
  const bool is_map = at->kind == yaml::Kind::map;
  const std::string entry = !file.entry().empty() ? file.entry()
                            : is_map              ? "chokepoint-{n}: 0"
                                                  : "chokepoint-{n}";
  if (!is_nested && !is_yaml_entry(entry, is_map)) return no_entry(entry, "yaml");
  const std::string mark = is_map ? fmt::format("{}: 0", kEntriesMark) : std::string(kEntriesMark);
  const std::string between = insert_mark(text, *at, mark);
  return around_mark(text, mark, is_nested && !is_map ? "" : entry, between, "yaml", is_nested);
}

}  // namespace

std::size_t first_entry_of(std::string_view text, const yaml::Value& collection) {
  std::size_t at = collection.begin;
  while (at < collection.children().front().begin && yaml::is_one_of(text[at], "&!")) {
    at = yaml::next_token(text, text.find_first_of(" \t\r\n", at));
  }
  return at;
}

Result<Room> json_room(const std::string& original, const v1::FileTarget& file, bool is_nested) {
  using Json = nlohmann::ordered_json;
  Json root = Json::parse(original, nullptr, false);
  if (root.is_discarded()) return not_of("json", "it cannot be read");
  Json* at = &root;
  for (const std::string& key : keys_of(file.under())) {
    if (!at->is_object() || !at->contains(key)) return not_of("json", "there is no '" + key + "'");
    at = &(*at)[key];
  }
  if (!at->is_structured()) return not_of("json", "what is to grow is no mapping and no list");
  const bool is_map = at->is_object();
  const std::string entry = !file.entry().empty() ? file.entry()
                            : is_map              ? R"("chokepoint-{n}": 0)"
                                                  : R"("chokepoint-{n}")";
  const std::string trial = numbered(entry, "0");
  if (!Json::accept(is_map ? "{" + trial + "}" : trial)) return no_entry(entry, "json");
  const std::string mark =
      is_map ? fmt::format("\"{}\": 0", kEntriesMark) : fmt::format("\"{}\"", kEntriesMark);
  if (is_map) {
    (*at)[std::string(kEntriesMark)] = 0;
  } else {
    at->push_back(std::string(kEntriesMark));
  }
  return around_mark(root.dump(2), mark, is_nested && !is_map ? "" : entry, ",\n", "json",
                     is_nested);
}

Result<Room> yaml_room(const std::string& original, const v1::FileTarget& file, bool is_nested) {
  const std::string text = decode_text(original, Decoding::exact);
  std::optional<Result<Room>> room;  // in the first document
  const std::optional<yaml::Mistake> mistake = yaml::read_documents(
      text, {.max_depth = 500},
      [&](const yaml::Value& root) { room = room_in_document(text, root, file, is_nested); });
  if (mistake && mistake->type != yaml::Mistake::Type::second_document) {
    const auto line = std::ranges::count(text.substr(0, mistake->offset), '\n') + 1;
    return not_of("yaml", fmt::format("{} at line {}", mistake->message, line));
  }
  if (!room) return not_of("yaml", "what is to grow is no mapping and no list");
  return *std::move(room);
}

}  // namespace chokepoint::bloat
