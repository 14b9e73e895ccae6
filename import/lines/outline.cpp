#include "import/lines/outline.h"

#include <re2/re2.h>

#include <algorithm>
#include <utility>

#include "base/result.h"
#include "import/files/border.h"
#include "scenarios/yaml/lines.h"

namespace chokepoint::import {
namespace {

constexpr std::size_t kMaxOutlinedBytes = std::size_t{2} << 20U;
constexpr std::uint64_t kMaxOutlinedAliases = 100'000;
constexpr int kMaxSkippedLines = 30;  // of a template, whose branches need not fit together
constexpr std::size_t kNowhere = std::string::npos;

// A template with masked actions need not be valid YAML.
yaml::Options outline_options(bool is_template) {
  return {.allows_several_documents = true,
          .merges_keys = true,
          .repairs_invalid = is_template,
          .max_aliased = kMaxOutlinedAliases};
}

// Hides the actions of a Go template, and keeps all offsets. Those that print a part of a line
// become masks, and the others blanks.
std::string masked_template(std::string text) {
  static const RE2 kSilent(
      R"(^\{\{-?\s*(/\*|(if|else|end|range|with|define)\b|\$\w+\s*:?=)|\bn?indent\b)");
  std::vector<std::pair<std::size_t, std::size_t>> printing;
  for (std::size_t open = text.find("{{"); open != kNowhere; open = text.find("{{", open)) {
    const bool is_comment = text.substr(open, 6).find("/*") != kNowhere;
    const std::size_t close = text.find("}}", is_comment ? text.find("*/", open) : open);
    if (close == kNowhere) break;
    if (!RE2::PartialMatch(text.substr(open, close - open), kSilent))
      printing.emplace_back(open, std::min(close + 2, yaml::line_end(text, open)));
    for (; open < close + 2; ++open) {
      if (text[open] != '\n' && text[open] != '\r') text[open] = ' ';
    }
  }
  std::erase_if(printing, [&](const auto& one) {
    return text.find_first_not_of(" \t", yaml::line_begin(text, one.first)) >=
           yaml::line_end(text, one.first);
  });
  for (const auto& [begin, end] : printing)
    text.replace(begin, end - begin, end - begin, kActionMask);
  return text;
}

// As `children_at` for a file that is no template. The first letter of an entry says what it is.
std::vector<const Outline*> indexed_children(const Outline& node, const Step& step) {
  const bool is_map = node.kind == yaml::Kind::map;
  if (!node.index) {
    std::multimap<std::string, std::size_t> index;
    for (std::size_t position = 0; position < node.children.size(); ++position) {
      const Outline& child = node.children[position];
      index.emplace("k" + (is_map ? child.key : child.text.substr(0, child.text.find('='))),
                    position);
      if (is_map) continue;
      index.emplace("n" + child.text_at("name"), position);
      index.emplace("p" + std::to_string(position), position);
    }
    node.index = std::make_shared<const decltype(index)>(std::move(index));
  }
  const std::string wanted = !step.is_item       ? "k" + step.key
                             : step.name.empty() ? "p" + step.key
                                                 : "n" + step.name;
  std::vector<const Outline*> found;
  for (auto [one, end] = node.index->equal_range(wanted); one != end; ++one)
    found.push_back(&node.children[one->second]);
  if (is_map && found.size() > 1) return {found.back()};
  return found;
}

}  // namespace

bool fits_template(std::string_view text, std::string_view value) {
  const std::size_t first = text.find(kActionMask);
  if (first == kNowhere) return text == value;
  if (!value.starts_with(text.substr(0, first))) return false;
  value.remove_prefix(first);
  text.remove_prefix(first);
  for (std::size_t next = 0; (next = text.find(kActionMask)) != kNowhere;
       text.remove_prefix(next + 1)) {
    const std::size_t found = value.find(text.substr(0, next));
    if (found == kNowhere) return false;
    value.remove_prefix(found + next);
  }
  return value.ends_with(text);
}

OutlinedFile::OutlinedFile(std::string name, bool is_template)
    : name_(std::move(name)), is_template_(is_template) {}

OutlinedFile OutlinedFile::of_text(std::string text) {
  OutlinedFile file("");
  file.parse(std::move(text));
  return file;
}

const OutlinedFile::Content& OutlinedFile::content() const {
  if (!content_ && is_file(name_)) {
    if (Result<std::string> bytes = read_bytes(name_, kMaxOutlinedBytes)) parse(*std::move(bytes));
  }
  return content_ ? *content_ : content_.emplace(Content{});
}

void OutlinedFile::parse(std::string text) const {
  Content& read = content_.emplace(Content{.text = std::move(text)});
  for (std::uint32_t i = 0; i < read.text.size(); ++i) {
    if (yaml::ends_line(read.text, i)) read.line_begins.push_back(i + 1);
  }
  static const RE2 kUnquotedAction(R"((?m)^[^"'#\n]*\{\{)");
  read.is_template = is_template_ || RE2::PartialMatch(read.text, kUnquotedAction);
  std::string masked = read.is_template ? masked_template(read.text) : read.text;
  const yaml::Options options = outline_options(read.is_template);
  std::optional<yaml::Mistake> mistake = yaml::read_outlines(masked, 0, options, read.documents);
  for (int i = 0; mistake && read.is_template && i < kMaxSkippedLines; ++i) {
    const std::size_t begin = yaml::line_begin(masked, std::min(mistake->offset, masked.size()));
    const std::size_t length = yaml::line_end(masked, begin) - begin;
    if (masked.find_first_not_of(' ', begin) >= begin + length) break;
    masked.replace(begin, length, length, ' ');
    mistake = yaml::read_outlines(masked, 0, options, read.documents);
  }
  read.is_readable = !mistake;
  if (mistake) read.documents.clear();
}

const std::string& OutlinedFile::text() const { return content().text; }

bool OutlinedFile::is_readable() const { return content().is_readable; }

bool OutlinedFile::is_template() const { return content().is_template; }

const std::vector<Outline>& OutlinedFile::documents() const { return content().documents; }

std::string_view OutlinedFile::source_of(const Outline& node) const {
  return std::string_view(text()).substr(node.begin, std::max(node.begin, node.end) - node.begin);
}

bool OutlinedFile::is_literal_block(const Outline& node) const {
  return node.kind == yaml::Kind::scalar && source_of(node).starts_with('|');
}

const std::vector<Outline>& OutlinedFile::documents_in(const Outline& scalar) const {
  const auto [entry, is_new] = embedded_.try_emplace(scalar.begin);
  if (!is_new || !is_literal_block(scalar)) return entry->second;
  const std::size_t begin = std::min<std::size_t>(yaml::line_end(text(), scalar.begin), scalar.end);
  std::string inner = text().substr(begin, scalar.end - begin);
  if (is_template()) inner = masked_template(std::move(inner));
  // The line between two documents must not be indented.
  static const RE2 kSeparator(R"((?m)^( +)---)");
  RE2::GlobalReplace(&inner, kSeparator, R"(---\1)");
  if (yaml::read_outlines(inner, begin, outline_options(is_template()), entry->second))
    entry->second.clear();
  return entry->second;
}

std::vector<const Outline*> OutlinedFile::children_at(const Outline& node, const Step& step) const {
  std::vector<const Outline*> found;
  const auto add_if = [&](const auto& is_it) {
    for (const Outline& child : node.children) {
      if (is_it(child)) found.push_back(&child);
    }
  };
  constexpr std::size_t kMostUnindexed = 32;
  if (node.children.size() > kMostUnindexed && !is_template()) return indexed_children(node, step);
  if (node.kind == yaml::Kind::scalar) {
    for (const Outline& document : documents_in(node))
      std::ranges::copy(children_at(document, step), std::back_inserter(found));
  } else if (node.kind == yaml::Kind::map) {
    add_if([&](const Outline& one) { return !step.is_item && one.key == step.key; });
    // The last of repeated keys counts, but any branch of a template may be the one.
    if (found.size() > 1 && !is_template()) found = {found.back()};
  } else if (!step.is_item) {
    add_if([&](const Outline& one) { return one.text.substr(0, one.text.find('=')) == step.key; });
  } else if (step.name.empty()) {
    add_if([&](const Outline& one) {
      return is_template() || std::to_string(&one - node.children.data()) == step.key;
    });
  } else {
    add_if([&](const Outline& one) { return one.text_at("name") == step.name; });
    if (found.empty() && is_template())
      add_if([&](const Outline& one) { return fits_template(one.text_at("name"), step.name); });
  }
  return found;
}

std::vector<const Outline*> OutlinedFile::nodes_at(const Outline& root,
                                                   std::span<const Step> path) const {
  std::vector<const Outline*> nodes = {&root};
  for (const Step& step : path) {
    for (const Outline* node : std::exchange(nodes, {}))
      std::ranges::copy(children_at(*node, step), std::back_inserter(nodes));
  }
  return nodes;
}

std::uint32_t OutlinedFile::line_at(std::size_t offset) const {
  const std::vector<std::uint32_t>& begins = content().line_begins;
  return static_cast<std::uint32_t>(std::ranges::upper_bound(begins, offset) - begins.begin());
}

std::uint32_t OutlinedFile::column_at(std::size_t offset) const {
  return static_cast<std::uint32_t>(offset) - content().line_begins[line_at(offset) - 1] + 1;
}

}  // namespace chokepoint::import
