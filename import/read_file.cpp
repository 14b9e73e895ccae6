#include "import/read_file.h"

#include <filesystem>
#include <istream>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "import/diagrams/diagram.h"
#include "import/files/decoded_input.h"
#include "import/files/file_kind.h"
#include "import/files/records.h"
#include "import/lines/locator.h"
#include "import/manifests/compose.h"

namespace chokepoint::import {
namespace {

Rejection unrelated_file(std::string message = "it contains nothing that can be imported") {
  return {Rejection::Kind::unrelated, {.message = std::move(message)}};
}

// The reply of a server that found nothing or refused the query.
bool is_empty_reply(const Json& document) {
  return at(document, "data").is_array() || at(document, "errors").is_array() ||
         !at(document, "error").is_null() || at(document, "resourceSpans").is_array();
}

std::optional<Rejection> read_data(const Input& input, std::istream& stream, std::string_view head,
                                   const ReadOptions& options, Sources& sources) {
  bool is_known = false;
  bool is_reply = false;
  std::optional<Error> mistake;
  const auto outlined = std::make_shared<OutlinedFile>(input.name);
  Status read = read_records(stream, [&](Record record) {
    if (!options.is_named && !manifests::may_name_compose_file(input.name) &&
        manifests::is_compose_file(record.value))
      return;
    if (input.is_on_disk && record.line > 0)
      record.locator = document_locator(outlined, record.line);
    record.file = input.name;
    record.is_on_disk = input.is_on_disk;
    const Result<bool> added = sources.add_checked(record);
    if (!added && !mistake) mistake = added.error();
    is_known |= added && *added;
    is_reply |= is_empty_reply(record.value);
  });
  if (read && mistake) return Rejection{Rejection::Kind::broken, *std::move(mistake)};
  if (read && is_known) return std::nullopt;
  // A repeated key in a file of another program does not stop the import of its folder.
  if (!is_known && !options.is_named && !read && read.error().hint == kKeepOneKey) read = Ok{};
  if (std::optional<Error> foreign = unreadable_format(input.name, head);
      foreign && !is_known && (read || !has_importable_keys(head))) {
    return Rejection{Rejection::Kind::unconverted, *std::move(foreign),
                     is_deployment_format(input.name, head)};
  }
  if (read)
    return is_reply
               ? unrelated_file(
                     "it is a reply without traces or calls: the query failed or found nothing")
               : unrelated_file();
  const bool is_template = read.error().hint == kRenderTemplates;
  return Rejection{is_template ? Rejection::Kind::unconverted : Rejection::Kind::broken,
                   read.error(), is_template};
}

std::optional<Rejection> read_decoded(const Input& input, DecodedInput& decoded,
                                      const ReadOptions& options, Sources& sources) {
  const std::string_view head = decoded.head();
  std::istream stream(&decoded);
  const std::string extension = extension_of(input.name);
  const bool is_binary = head.contains('\0');
  const bool may_be_readable = !is_binary && !has_unreadable_name(input.name);
  if (may_be_readable && is_diagram(stream)) {
    if (!options.wants_diagrams) return Rejection{Rejection::Kind::diagram, {}};
    sources.add_diagram(read_diagram(stream, input.name));
    return std::nullopt;
  }
  if (extension == ".md" || extension == ".markdown") {
    return unrelated_file("the page has no diagram of calls in Mermaid, PlantUML or Graphviz");
  }
  const bool is_compose =
      std::filesystem::path(input.name).filename().string().contains("compose.") ||
      std::filesystem::path(input.name).filename().string().starts_with("docker-compose");
  const bool has_keys = is_compose || has_importable_keys(head);
  if (!has_keys && is_own_file(input.name, head)) {
    return Rejection{Rejection::Kind::own,
                     {.message = "it is a file of Chokepoint, not one to import",
                      .hint = "to update a draft, name it with --out"}};
  }
  if (may_be_readable && (options.is_named || (has_keys && extension != ".txt")))
    return read_data(input, stream, head, options, sources);
  if (std::optional<Error> foreign = unreadable_format(input.name, head))
    return Rejection{Rejection::Kind::unconverted, *std::move(foreign),
                     is_deployment_format(input.name, head)};
  if (!is_binary) return unrelated_file();
  Rejection binary = unrelated_file("it is not text in UTF-8 or UTF-16 with a byte order mark");
  // macOS keeps the attributes of a file in a binary file, whose name begins with a dot.
  if ((extension == ".yaml" || extension == ".yml" || extension == ".json") &&
      !std::filesystem::path(input.name).filename().string().starts_with('.')) {
    binary.kind = has_keys ? Rejection::Kind::broken : Rejection::Kind::unconverted;
    binary.error.hint = "save it as UTF-8";
  }
  return binary;
}

}  // namespace

std::optional<Rejection> read_file(const Input& input, const ReadOptions& options,
                                   Sources& sources) {
  DecodedInput decoded(input.stream);
  std::optional<Rejection> rejection = read_decoded(input, decoded, options, sources);
  const bool is_wanted =
      options.is_named || !rejection || rejection->kind == Rejection::Kind::broken;
  if (!decoded.error().empty() && is_wanted) {
    rejection = Rejection{Rejection::Kind::broken,
                          {.message = decoded.error(), .hint = "export or copy it again"}};
  }
  if (!rejection) return std::nullopt;
  chokepoint::Span where = rejection->error.where.value_or(chokepoint::Span{});
  where.file = input.name;
  rejection->error.where = std::move(where);
  if (rejection->error.hint.empty()) rejection->error.hint = kImportableFormats;
  return rejection;
}

}  // namespace chokepoint::import
