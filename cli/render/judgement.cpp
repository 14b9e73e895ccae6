#include "cli/render/judgement.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "analysis/briefing/items.h"
#include "cli/render/briefing.h"

namespace chokepoint::cli {

Cell judged_cell(v1::Answer answer) { return cell_of_item(briefing::status(answer)); }

Cell judged_runs_cell(std::uint64_t holding, std::uint64_t failing, std::uint64_t unknown) {
  const std::uint64_t all = holding + failing + unknown;
  std::vector<std::string> parts;
  for (const auto& [answer, count] :
       {std::pair(v1::ANSWER_HOLDS, holding), std::pair(v1::ANSWER_FAILS, failing),
        std::pair(v1::ANSWER_UNKNOWN, unknown)}) {
    if (count == 0) continue;
    const std::string of_all = fmt::format(" of {} run{}", all, all == 1 ? "" : "s");
    parts.push_back(
        fmt::format("{} in {}{}", judged_cell(answer).text, count, parts.empty() ? of_all : ""));
  }
  return {fmt::format("{}", fmt::join(parts, ", ")), failing > 0   ? Tone::bad
                                                     : unknown > 0 ? Tone::warning
                                                                   : Tone::good};
}

}  // namespace chokepoint::cli
