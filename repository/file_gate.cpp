#include "repository/file_gate.h"

#include <fmt/format.h>

#include <cstddef>
#include <utility>

#include "analysis/gate/baseline_search.h"
#include "analysis/gate/change_accounts.h"
#include "analysis/search/search.h"
#include "import/paths.h"

namespace chokepoint::repository {
namespace {

using import::changes::CallChange;
using import::changes::Comparison;
using sim::ChangePatches;

bool is_cancelled(const FileGate& gate) {
  return gate.options.is_cancelled && gate.options.is_cancelled();
}

Result<v1::SearchReport> simulate(const FileGate& gate, const CallChange& change) {
  const LoadResult now =
      load_draft(change.with_change, gate.name,
                 change.is_of_review ? gate.overrides : std::vector<std::string>());
  const LoadResult old = load_draft(change.without_change, gate.name);
  for (const LoadResult* one : {&now, &old}) {
    if (!one->errors.empty()) return one->errors.front();
  }
  sim::SearchOptions options = gate.options;
  if (!change.is_of_review) options.without = options.capabilities = {};
  if (gate.on_simulation) gate.on_simulation(options);
  options.seeks_conditions = false;
  Result<v1::SearchReport> report = sim::search(now.scenario, options);
  if (!report) return report;
  Result<sim::SearchBaseline> baseline =
      sim::search_as_baseline(old.scenario, gate.baseline, options);
  if (!baseline) return baseline.error();
  baseline->has_same_guesses = true;
  const Status done = sim::compare_with_baseline(now.scenario, *baseline, options, *report);
  return done ? report : done.error();
}

sim::FileChanges changes_of(const FileGate& gate, const Comparison& comparison) {
  sim::FileChanges all{.baseline = gate.baseline,
                       .changes = comparison.changes(),
                       .accepted = comparison.acceptances(false),
                       .accepted_earlier = comparison.acceptances(true),
                       .fails_on_unjudged = gate.fails_on_unjudged};
  for (const CallChange& change : comparison.call_changes(!gate.overrides.empty())) {
    if (is_cancelled(gate)) break;
    Result<v1::SearchReport> report = simulate(gate, change);
    if (!report) {
      all.simulated.push_back({.positions = change.positions, .failure = report.error().message});
    } else {
      all.simulated.push_back({*std::move(report), change.positions});
    }
  }
  if (gate.unknown) all.changes.push_back(*gate.unknown);
  return all;
}

ChangePatches tested_reverts(const FileGate& gate, const Comparison& comparison,
                             const v1::BaselineComparison& verdict) {
  constexpr std::size_t kMostPatches = 4;
  ChangePatches patches;
  std::size_t tried = 0;
  for (const sim::SharedEdit& edit : sim::edits_of(verdict)) {
    const v1::SourceChange& change = *edit.front();
    if (!sim::makes_worse(change) || tried++ == kMostPatches || is_cancelled(gate)) break;
    if (auto patch = comparison.tested_revert(change, gate.baseline))
      patches[&change] = *std::move(patch);
  }
  return patches;
}

}  // namespace

ChangePatches judge_changes(const FileGate& gate, const Comparison& comparison,
                            const v1::Scenario& design, std::vector<v1::SearchReport>& reports) {
  const sim::FileChanges changes = changes_of(gate, comparison);
  for (v1::SearchReport& report : reports) {
    const bool has_review = !report.scenario().empty();
    if (!has_review) report.set_scenario(gate.name.scenario);
    if (is_cancelled(gate)) {
      report.clear_baseline();
      continue;
    }
    sim::account_for_changes(design, changes, gate.options, report);
    if (!has_review) report.set_headline(report.baseline().headline());
  }
  return tested_reverts(gate, comparison, reports.front().baseline());
}

std::vector<std::string> unread_file_caveats(const import::changes::Revision& files) {
  std::vector<std::string> caveats;
  const auto add = [&](const std::vector<std::string>& names, const char* reason) {
    if (names.empty()) return;
    caveats.push_back(fmt::format("The changes were judged without {}, because of {}.",
                                  import::abridged(names), reason));
  };
  add({files.encrypted.begin(), files.encrypted.end()}, "encryption");
  std::vector<std::string> invalid;
  for (const auto& [file, error] : files.invalid) invalid.push_back(file);
  add(invalid, "errors");
  return caveats;
}

}  // namespace chokepoint::repository
