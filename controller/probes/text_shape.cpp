#include "controller/probes/text_shape.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <cctype>
#include <utility>

#include "controller/probes/one_line.h"

namespace chokepoint::controller {
namespace {

using Counts = std::map<std::string, std::size_t, std::less<>>;

// Shares of what all healthy answers had. The larger of each pair is a loss at once.
constexpr double kLostElements = .2;
constexpr double kMissedElements = .02;
constexpr double kLostWords = .8;
constexpr double kMissedWords = 1. / 3;

bool is_word_byte(unsigned char byte) {
  constexpr unsigned char kFirstOfUtf8 = 0x80;
  return std::isalnum(byte) != 0 || byte >= kFirstOfUtf8;
}

// With a digit, it is a number, a time or an identifier.
bool is_plain_name(std::string_view text) {
  return !text.empty() &&
         std::ranges::none_of(text, [](unsigned char byte) { return std::isdigit(byte) != 0; });
}

void count_in(Counts& counts, std::string_view name) {
  constexpr std::size_t kMostNames = 4000;
  constexpr std::size_t kLongestName = 80;
  name = name.substr(0, kLongestName);
  if (const auto known = counts.find(name); known != counts.end()) {
    ++known->second;
  } else if (counts.size() < kMostNames) {
    counts.emplace(name, 1);
  }
}

// The first name in the value of this attribute.
std::string_view first_name_of(std::string_view tag, std::string_view attribute) {
  const std::size_t at = tag.find(attribute);
  if (at == std::string_view::npos) return {};
  tag.remove_prefix(at + attribute.size());
  if (tag.starts_with('"') || tag.starts_with('\'')) tag.remove_prefix(1);
  const std::string_view name = tag.substr(0, tag.find_first_of("\"' \t\r\n/"));
  return is_plain_name(name) ? name : "";
}

struct TextParts {
  Counts elements;  // as in a selector: "ul.products"
  Counts words;

  void add_words(std::string_view text) {
    while (!text.empty()) {
      const auto length =
          static_cast<std::size_t>(std::ranges::find_if_not(text, is_word_byte) - text.begin());
      if (is_plain_name(text.substr(0, length))) count_in(words, text.substr(0, length));
      text.remove_prefix(std::max<std::size_t>(1, length));
    }
  }

  // Returns the name of the element, or nothing for an end tag or a declaration.
  std::string add_tag(std::string_view tag) {
    if (tag.empty() || std::isalpha(static_cast<unsigned char>(tag.front())) == 0) return "";
    std::string name =
        boost::to_lower_copy(std::string(tag.substr(0, tag.find_first_of(" \t\r\n/"))));
    std::string_view kind = first_name_of(tag, " class=");
    const char* mark = kind.empty() ? "#" : ".";
    if (kind.empty()) kind = first_name_of(tag, " id=");
    count_in(elements, kind.empty() ? name : fmt::format("{}{}{}", name, mark, kind));
    return name;
  }
};

// Only start tags and the text between tags matter, so it needs no tree.
TextParts parts_of(std::string_view body) {
  TextParts parts;
  const auto skip_past = [&](std::string_view end) {
    const std::size_t at = body.find(end);
    const std::string_view skipped = body.substr(0, at);
    body.remove_prefix(at == std::string_view::npos ? body.size() : at + end.size());
    return skipped;
  };
  while (!body.empty()) {
    parts.add_words(skip_past("<"));
    if (body.starts_with("!--")) {
      skip_past("-->");
    } else if (body.starts_with("![CDATA[")) {
      parts.add_words(skip_past("]]>"));
    } else if (!body.empty() && std::isspace(static_cast<unsigned char>(body.front())) == 0) {
      const std::string_view tag = skip_past(">");
      const std::string name = parts.add_tag(tag);
      if ((name == "script" || name == "style") && !tag.ends_with('/'))
        skip_past(fmt::format("</{}", tag.substr(0, name.size())));
    }
  }
  return parts;
}

std::string media_type_of(std::string_view content_type) {
  return boost::to_lower_copy(
      std::string(content_type.substr(0, content_type.find_first_of("; "))));
}

void keep_shared(const Counts& more, Counts& shared) {
  std::erase_if(shared, [&](const auto& one) { return !more.contains(one.first); });
  for (auto& [name, count] : shared) count = std::min(count, more.at(name));
}

struct Loss {
  double share = 0;
  std::size_t names = 0;
  std::string largest;
};

Loss loss_of(const Counts& shared, const Counts& present) {
  Loss loss;
  double all = 0;
  std::size_t most = 0;
  for (const auto& [name, count] : shared) {
    all += static_cast<double>(count);
    if (present.contains(name)) continue;
    loss.share += static_cast<double>(count);
    ++loss.names;
    // An element with a class makes the better advice.
    const std::size_t weight = name.find_first_of(".#") == std::string::npos ? 1 : 1 + count;
    if (weight > most) loss.largest = name;
    most = std::max(most, weight);
  }
  if (all > 0) loss.share /= all;
  return loss;
}

}  // namespace

void TextShape::learn(std::string_view body, std::string_view content_type) {
  constexpr std::size_t kMostTypes = 8;
  if (media_types_.size() < kMostTypes) media_types_.insert(media_type_of(content_type));
  TextParts parts = parts_of(body);
  if (++answers_ == 1) {
    elements_.counts = std::move(parts.elements);
    words_.counts = std::move(parts.words);
  } else {
    keep_shared(parts.elements, elements_.counts);
    keep_shared(parts.words, words_.counts);
  }
}

std::optional<LostPart> TextShape::compare(std::string_view body, std::string_view content_type) {
  if (answers_ == 0) return std::nullopt;
  if (!media_types_.contains(media_type_of(content_type))) {
    const std::string& type = *media_types_.begin();
    return LostPart{type.empty() ? "the usual content type" : "the content type " + one_line(type)};
  }
  const TextParts parts = parts_of(body);
  const Loss elements = loss_of(elements_.counts, parts.elements);
  if (elements.share >= kLostElements) {
    const std::size_t mark = elements.largest.find_first_of(".#");
    return LostPart{.text = "the element " + one_line(elements.largest),
                    .markup = mark == std::string::npos ? "<" + elements.largest
                                                        : elements.largest.substr(mark + 1)};
  }
  if (elements_.was_missed && elements.names == 0) return LostPart{"some of the usual elements"};
  elements_.was_missed |= elements.names > 1 && elements.share >= kMissedElements;
  // One answer does not show which words are the same in all.
  if (answers_ < 2) return std::nullopt;
  const Loss words = loss_of(words_.counts, parts.words);
  if (words.share >= kLostWords || (words_.was_missed && words.names == 0))
    return LostPart{"the usual words"};
  words_.was_missed |= words.share >= kMissedWords;
  return std::nullopt;
}

}  // namespace chokepoint::controller
