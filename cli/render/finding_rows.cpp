#include "cli/render/finding_rows.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <string_view>

#include "cli/render/remedy_text.h"
#include "cli/render/table.h"

namespace chokepoint::cli {

std::string number_label(const sim::FindingList& numbered, const v1::Finding& finding) {
  const auto found = std::ranges::find(numbered, &finding);
  return found == numbered.end() ? "" : fmt::format("{}. ", found - numbered.begin() + 1);
}

std::string single_replica_rows(std::span<const v1::Finding* const> findings,
                                const sim::FindingList& numbered, Colour colour) {
  constexpr std::size_t kWidestHarm = 36;  // a wider one moves its location
  std::size_t label_width = 0;
  std::size_t name_width = 0;
  std::size_t harm_width = 0;
  for (const v1::Finding* finding : findings) {
    label_width = std::max(label_width, number_label(numbered, *finding).size());
    name_width = std::max(name_width, finding->single_replica().size());
    harm_width = std::max(harm_width, std::min(kWidestHarm, sim::short_harm(*finding).size()));
  }
  std::string text;
  for (const v1::Finding* finding : findings) {
    const std::string row =
        fmt::format("{:>{}}{:<{}}  {}", number_label(numbered, *finding), label_width,
                    finding->single_replica(), name_width, sim::short_harm(*finding));
    const std::size_t column = std::max(row.size(), label_width + name_width + 2 + harm_width) + 2;
    v1::Origin origin = finding->location();
    if (!origin.file().empty()) origin.clear_resource();
    std::string where = origin_text(origin);
    while (!where.empty() && column + width_of(where) > kLineWidth) {
      const std::size_t slash = where.find('/', std::string_view("…/").size());
      where = slash == std::string::npos ? "" : "…" + where.substr(slash);
    }
    text += paint(row, finding->question().empty() ? Tone::bad : Tone::warning, colour);
    text += (where.empty() ? "" : std::string(column - row.size(), ' ') + where) + "\n";
  }
  return text;
}

}  // namespace chokepoint::cli
