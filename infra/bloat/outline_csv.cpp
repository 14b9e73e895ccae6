// The table is the rows with the most common number of fields. Titles and notes have fewer.
#include <algorithm>
#include <utility>

#include "base/encoding.h"
#include "infra/bloat/outline.h"

namespace chokepoint::bloat {
namespace {

// Without comments and rows that have no values.
std::vector<Part> csv_rows(std::string_view text, char separator) {
  std::vector<Part> rows;
  Part row{.kind = Part::Kind::map};
  std::size_t row_begin = byte_order_mark_of(text).size();
  std::size_t begin = row_begin;
  bool is_quoted = false;
  for (std::size_t at = begin; at <= text.size(); ++at) {
    const char letter = at < text.size() ? text[at] : '\n';
    // A quote within a bare field, as in 5", opens nothing.
    if (letter == '"' && trimmed(text, {begin, at + 1}).in(text).starts_with('"')) {
      is_quoted = !is_quoted;
    }
    if (is_quoted || (letter != separator && letter != '\n' && letter != '\r')) continue;
    row.parts.push_back(scalar_at(text, trimmed(text, {begin, at})));
    begin = at + 1;
    if (letter == separator) continue;
    row.whole = {std::exchange(row_begin, begin), at};
    const auto has_value = [](const Part& field) { return field.value.end > field.value.begin; };
    if (std::ranges::any_of(row.parts, has_value) && text[row.whole.begin] != '#')
      rows.push_back(row);
    row.parts.clear();
  }
  return rows;
}

std::vector<Part> csv_table(std::string_view text, char separator) {
  std::vector<Part> rows = csv_rows(text, separator);
  std::map<std::size_t, std::size_t> counts;  // by the number of fields
  for (const Part& row : rows) ++counts[row.parts.size()];
  const auto usual = std::ranges::max_element(
      counts, {}, [](const auto& count) { return std::pair(count.second, count.first); });
  std::erase_if(rows, [&](const Part& row) { return row.parts.size() != usual->first; });
  return rows;
}

}  // namespace

std::optional<Outline> outline_csv(std::string_view text) {
  const auto rank = [](const std::vector<Part>& table) {
    return std::pair(!table.empty() && table.front().parts.size() > 1, table.size());
  };
  std::vector<Part> rows;
  for (const char separator : {'\t', ';', ',', '|'}) {
    std::vector<Part> table = csv_table(text, separator);
    if (rank(table) > rank(rows)) rows = std::move(table);
  }
  // A title may be filled up with separators.
  const auto is_title = [](const Part& row) {
    return row.parts.size() > 1 &&
           std::all_of(row.parts.begin() + 1, row.parts.end(),
                       [](auto& field) { return field.value.begin == field.value.end; });
  };
  rows.erase(rows.begin(), std::ranges::find_if_not(rows, is_title));
  if (rows.size() < 2) return std::nullopt;
  for (Part& row : rows) {
    for (std::size_t i = 0; i < row.parts.size(); ++i) row.parts[i].key = rows[0].parts[i].value;
  }
  rows.erase(rows.begin());
  return Outline{
      .root = {.kind = Part::Kind::list, .layout = Part::Layout::lines, .parts = std::move(rows)}};
}

}  // namespace chokepoint::bloat
