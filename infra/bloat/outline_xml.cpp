#include <algorithm>
#include <utility>

#include "infra/bloat/outline.h"
#include "infra/bloat/xml.h"

namespace chokepoint::bloat {
namespace {

// An element with its name and attributes.
Part start_element(std::string_view text, Span tag) {
  const std::string_view until_end = text.substr(0, tag.end);
  std::size_t at =
      std::min<std::size_t>(until_end.find_first_of(" \t\r\n/>", tag.begin + 1), tag.end);
  Part element{.kind = Part::Kind::map, .whole = tag, .key = {tag.begin + 1, at}};
  while (true) {
    const std::size_t equals = until_end.find('=', at);
    const std::size_t open = until_end.find_first_of("\"'", equals);
    if (open == std::string_view::npos) return element;
    const std::size_t close = until_end.find(text[open], open + 1);
    if (close == std::string_view::npos) return element;
    element.parts.emplace_back(scalar_at(text, {open, close + 1})).key =
        trimmed(text, {at, equals});
    at = close + 1;
  }
}

// One that holds only text is a scalar.
void end_element(std::string_view text, Part& element, Span tag) {
  const Span content = trimmed(text, {element.whole.end, tag.begin});
  element.whole.end = tag.end;
  if (!element.parts.empty() || content.in(text).contains('<')) return;
  element.kind = Part::Kind::scalar;
  element.value = content;
}

void add_element(std::string_view text, Part& parent, Part element) {
  const std::string_view name = element.key.in(text);
  const auto same = std::find_if(parent.parts.rbegin(), parent.parts.rend(), [&](const Part& part) {
    return !part.is_quoted && part.key.in(text) == name;
  });
  if (same != parent.parts.rend() && same->kind == Part::Kind::list) {
    return same->parts.push_back(std::move(element));
  }
  // <features> with one <feature> is a list too.
  const std::string_view plural = parent.key.in(text);
  const bool is_item =
      plural.size() > name.size() && plural.starts_with(name) && plural.ends_with('s');
  if (same == parent.parts.rend() && !is_item) return parent.parts.push_back(std::move(element));
  Part list{.kind = Part::Kind::list, .layout = Part::Layout::blanks, .key = element.key};
  Part& place = same == parent.parts.rend() ? parent.parts.emplace_back() : *same;
  if (!is_item) list.parts.push_back(std::move(place));
  list.parts.push_back(std::move(element));
  place = std::move(list);
}

}  // namespace

std::optional<Outline> outline_xml(std::string_view text) {
  std::vector<Part> open;
  std::optional<Outline> outline;
  for (std::size_t at = text.find('<'); at != std::string_view::npos; at = text.find('<', at)) {
    const std::size_t end = end_of_markup(text, at);
    if (end == std::string_view::npos || std::ssize(open) > kDeepestOutline) return std::nullopt;
    const Span span(std::exchange(at, end), end);
    const std::string_view tag = span.in(text);
    if (tag[1] == '!' || tag[1] == '?') continue;
    if (tag[1] != '/') {
      open.push_back(start_element(text, span));
      if (!tag.ends_with("/>")) continue;
    } else if (!open.empty() &&
               trimmed(text, {span.begin + 2, end - 1}).in(text) == open.back().key.in(text)) {
      end_element(text, open.back(), span);
    } else {
      return std::nullopt;
    }
    Part element = std::move(open.back());
    open.pop_back();
    if (open.empty()) {
      outline = Outline{.root = std::move(element)};
    } else {
      add_element(text, open.back(), std::move(element));
    }
  }
  if (!open.empty()) return std::nullopt;
  return outline;
}

}  // namespace chokepoint::bloat
