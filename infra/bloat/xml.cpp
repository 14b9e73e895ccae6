#include "infra/bloat/xml.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

namespace chokepoint::bloat {
namespace {

constexpr std::size_t kNoMarkupEnd = std::string_view::npos;

struct ElementEnd {
  std::size_t at = 0;  // of its end tag, or of the "/>" of an empty element
  std::string name;
  bool is_empty = false;
};

Error invalid_xml(const std::string& reason) {
  return {.message = "the file must be well-formed XML: " + reason};
}

// Also checks that all tags match.
Result<ElementEnd> find_element(std::string_view text, const std::string& under) {
  constexpr std::size_t kMaxDepth = 500;
  std::vector<std::string_view> open;
  std::optional<ElementEnd> found;
  for (std::size_t at = text.find('<'); at != kNoMarkupEnd; at = text.find('<', at)) {
    const std::size_t end = end_of_markup(text, at);
    if (end == kNoMarkupEnd) return invalid_xml("a tag or comment does not end");
    const std::string_view tag = text.substr(at, end - at);
    const std::size_t begin = std::exchange(at, end);
    if (tag[1] == '!' || tag[1] == '?') continue;
    const bool closes = tag[1] == '/';
    const bool is_empty = !closes && tag.ends_with("/>");
    std::string_view name = tag.substr(closes ? 2 : 1);
    name = name.substr(0, name.find_first_of(" \t\r\n/>"));
    if (!closes) open.push_back(name);
    if (open.size() > kMaxDepth) return invalid_xml("its elements are nested too deeply");
    if (!closes && !is_empty) continue;
    if (open.empty() || open.back() != name) {
      return invalid_xml(fmt::format("</{}> has no start tag", name));
    }
    if (!found && fmt::to_string(fmt::join(open.begin() + 1, open.end(), ".")) == under) {
      found = {.at = is_empty ? end - 2 : begin, .name = std::string(name), .is_empty = is_empty};
    }
    open.pop_back();
  }
  if (!open.empty()) return invalid_xml(fmt::format("<{}> has no end tag", open.back()));
  if (found) return *found;
  if (under.empty()) return invalid_xml("it has no element");
  return Error{.message = fmt::format("the file has no element '{}'", under),
               .hint = "in 'under', join the names below the root element with dots"};
}

}  // namespace

std::size_t end_of_markup(std::string_view text, std::size_t at) {
  using Delimiters = std::pair<std::string_view, std::string_view>;
  for (const auto& [open, close] :
       {Delimiters("<!--", "-->"), Delimiters("<![CDATA[", "]]>"), Delimiters("<?", "?>")}) {
    if (!text.substr(at).starts_with(open)) continue;
    const std::size_t end = text.find(close, at + open.size());
    return end == kNoMarkupEnd ? end : end + close.size();
  }
  for (at = text.find_first_of("\"'>[", at); at != kNoMarkupEnd;
       at = text.find_first_of("\"'>[", at + 1)) {
    if (text[at] == '>' || text[at] == '[') return at + 1;
    at = text.find(text[at], at + 1);
    if (at == kNoMarkupEnd) break;
  }
  return kNoMarkupEnd;
}

Result<Room> xml_room(const std::string& original, const v1::FileTarget& file) {
  const Result<ElementEnd> end = find_element(original, file.under());
  if (!end) return end.error();
  const std::string entry = file.entry().empty() ? R"(<chokepoint id="{n}"/>)" : file.entry();
  if (!entry.starts_with('<') || !find_element("<root>" + entry + "</root>", "")) {
    return Error{.message = fmt::format("the entry '{}' must be an XML element", entry),
                 .hint = R"(for example <flag name="extra-{n}"/>)"};
  }
  Room room{.before = original.substr(0, end->at),
            .entry = entry + "\n",
            .between = {},
            .after = original.substr(end->at)};
  if (end->is_empty) {
    room.before += ">";
    room.after.replace(0, 1, "</" + end->name);
  }
  return room;
}

}  // namespace chokepoint::bloat
