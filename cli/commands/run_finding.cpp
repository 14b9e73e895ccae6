#include "cli/commands/run_finding.h"

#include <utility>

#include "analysis/search/repeat/named_failures.h"
#include "analysis/search/review/known_weaknesses.h"
#include "cli/commands/search.h"

namespace chokepoint::cli {

Result<sim::ChosenFinding> chosen_failures(const ScenarioSource& source, const Selection& selection,
                                           std::uint64_t seed,
                                           const std::vector<std::string>& failures,
                                           const std::string& name, const Io& io) {
  if (name.empty()) {
    const Result<sim::Failures> parsed = sim::parse_failures(failures);
    if (!parsed) return parsed.error();
    return sim::ChosenFinding{.failures = *parsed};
  }
  SearchArguments arguments{
      .seed = seed, .depth = sim::SearchDepth::findings, .limits = sim::LimitDepth::none};
  const auto search_one = [&](const Selection& design,
                              bool is_exhaustive) -> Result<v1::SearchReport> {
    arguments.variants = {design.variant};
    arguments.overrides = design.overrides;
    arguments.is_exhaustive = is_exhaustive;
    auto reports = search_designs(source, arguments, io);
    if (!reports) return reports.errors.front();
    return std::move(reports.value.front());
  };
  Result<sim::ChosenFinding> chosen = sim::choose_finding(name, selection, search_one);
  if (!chosen) return chosen;
  if (const auto& found_in = chosen->found_in) {
    const LoadResult searched = source.load(*found_in);
    const LoadResult played = source.load(selection);
    if (searched.errors.empty() && played.errors.empty()) {
      chosen->failures =
          sim::equivalent_failures(searched.scenario, chosen->failures, played.scenario);
    }
  }
  (void)print(io.err, chosen->heading + "\n");
  for (const std::string& note : chosen->notes) (void)print(io.err, "note: " + note + "\n");
  return chosen;
}

}  // namespace chokepoint::cli
