#include "scenarios/loader/split_numbers.h"

#include <fmt/format.h>

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "scenarios/model/numerals.h"
#include "scenarios/model/price_text.h"
#include "scenarios/model/range_text.h"

namespace chokepoint {
namespace {

// The value with the pieces that were split off it. Empty if there are none.
std::string_view with_split_pieces(const Node& value) {
  constexpr std::size_t kMostBytes = 100;  // keeps long lists without spaces linear
  if (value.kind != Node::Kind::scalar || value.text.empty() || value.at.source == nullptr)
    return {};
  const std::string_view rest =
      value.at.source->text().substr(value.at.offset, value.text.size() + kMostBytes);
  const auto is_digit = [&](std::size_t at) {
    return at < rest.size() && rest[at] >= '0' && rest[at] <= '9';
  };
  const auto splits = [&](std::size_t at) {
    return is_digit(at + 1) && rest[at] == ',' && is_digit(at - 1);
  };
  std::size_t end = value.text.size();
  if (!rest.starts_with(value.text) || !splits(end)) return {};
  while (end != std::string_view::npos && splits(end))
    end = rest.find_first_of(",]}#\r\n", end + 1);
  const std::string_view whole = rest.substr(0, end);
  return whole.substr(0, whole.find_last_not_of(" \t") + 1);
}

}  // namespace

std::optional<Problem> split_number(const Node& value) {
  const std::string_view whole = with_split_pieces(value);
  if (whole.empty()) return std::nullopt;
  return Problem{{value.at.source, value.at.offset, static_cast<std::uint32_t>(whole.size())},
                 fmt::format("inside braces or brackets, a comma splits '{}'", whole),
                 fmt::format("put it in quotes: \"{}\"", whole)};
}

std::optional<Problem> split_number_in_list(const Node& item) {
  std::string_view rest = with_split_pieces(item);
  if (rest.empty()) return std::nullopt;
  const std::string_view second = rest.substr(item.text.size() + 1);
  const bool has_leading_zero =
      second.starts_with('0') && second.find_first_of("0123456789", 1) == 1;
  const std::size_t equals = item.text.rfind('=');  // of a change, as for --set
  const bool is_change = equals != std::string::npos;
  const bool has_currency = !take_currency(rest).empty();
  const bool lacks_unit = take_numeral(rest) && !rest.empty() && !typed_ends(second) &&
                          parse_with_period(fmt::format("1{}", rest), v1::UNIT_ANY);
  return has_leading_zero || is_change || has_currency || lacks_unit ? split_number(item)
                                                                     : std::nullopt;
}

}  // namespace chokepoint
