#include "analysis/search/words/verdict.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "analysis/design/failures/events.h"
#include "analysis/design/failures/gray_failures.h"
#include "analysis/design/failures/omissions.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/relations.h"
#include "analysis/judge/record/zones.h"
#include "base/sorted.h"
#include "scenarios/model/quantity.h"

namespace chokepoint::sim {
namespace {

constexpr std::size_t kNamesInCaveat = 8;

std::string counted_noun(std::size_t count, const char* one, const char* many) {
  return findings::reading(static_cast<double>(count), v1::UNIT_NONE) + " " +
         (count == 1 ? one : many);
}

// The chain passes the call, or the component if both names are the same.
bool passes(const v1::Chain& chain, const std::string& caller, const std::string& callee) {
  return find_link(chain, caller) != nullptr && find_link(chain, callee) != nullptr;
}

// `subject` is a component, a place, or a need; a need also concerns what it calls.
bool rests_on(const v1::Scenario& scenario, const v1::Finding& finding,
              const std::string& subject) {
  const std::string callee =
      owner_of(scenario, subject).empty() ? subject : subject.substr(subject.find('/') + 1);
  const auto is_it = [&](const std::string& name) { return name == subject || name == callee; };
  // An import guesses something about most components, so only its weak points count.
  const bool is_on_main_chain = scenario.origins().empty() && !finding.chains().empty() &&
                                passes(finding.chains(0), owner_of(scenario, subject), callee);
  return is_on_main_chain || std::ranges::any_of(finding.weak_points(), is_it) ||
         std::ranges::any_of(finding.failures(), is_it, &v1::Candidate::name);
}

void add_assumptions(const v1::Scenario& scenario, v1::SearchReport& report) {
  for (const std::string& name : sorted_names(scenario.assumptions())) {
    const v1::Assumption& assumption = scenario.assumptions().at(name);
    if (assumption.topic() == v1::TOPIC_REMARK) {
      report.add_caveats(assumption.text());
      continue;
    }
    std::set<std::string> cleared(assumption.about().begin(), assumption.about().end());
    for (v1::Finding& finding : *report.mutable_findings()) {
      bool depends = false;
      for (const std::string& subject : assumption.about()) {
        if (finding.is_inherent() || !rests_on(scenario, finding, subject)) continue;
        depends = true;
        cleared.erase(subject);
      }
      if (!depends) continue;
      finding.add_assumptions(assumption.text());
      // The title of a gap only names what is missing.
      finding.add_guesses(assumption.topic() == v1::TOPIC_UNREAD
                              ? assumption.text()
                              : stories::title_or(assumption.title(), assumption.text()));
    }
    if ((cleared.empty() && !assumption.about().empty()) ||
        assumption.if_wrong() == v1::IF_WRONG_BETTER)
      continue;
    report.add_assumptions(assumption.text());
    report.add_caveats("Assumed, and may hide a weakness: " + assumption.text());
  }
}

// A guess matters where it keeps the loss of a place out of the ranking.
void add_guessed_levels(const v1::Scenario& scenario, v1::SearchReport& report) {
  for (const std::string& place : guessed_regions(scenario)) {
    const auto is_excused = [&](const v1::Finding& finding) {
      return finding.is_inherent() && finding.failures(0).kind() == kinds::kPlace &&
             is_within(place, finding.failures(0).name());
    };
    if (std::ranges::any_of(report.findings(), is_excused))
      report.add_caveats("Assumed, and may hide a weakness: " + level_question(place) + ".");
  }
}

void add_unknown_load(const FailureSpace& space, v1::SearchReport& report) {
  const std::vector<std::string> unlimited = space.judge->view().hosted_components(
      [](const v1::Component& spec) { return (mechanisms_of(spec) & mechanisms::kLimits) == 0; });
  if (space.scenario.users().empty()) {
    report.add_caveats("No users are given, so overload stays hidden.");
  } else if (!unlimited.empty()) {
    report.add_caveats(fmt::format(
        "No capacity is given for {}, so spare capacity is assumed there.", short_list(unlimited)));
  }
}

void add_delays(const FailureSpace& space, const TrialResults& results, v1::SearchReport& report) {
  std::set<std::string> delaying;
  std::set<std::string> harmful;
  for (const auto& [set, result] : results) {
    if (set.size() > 1 || is_gray(space.candidates[set[0]])) continue;
    if (result.has_delays()) delaying.insert(space.candidates[set[0]].name());
    if (is_harmful(result.harm())) harmful.insert(space.candidates[set[0]].name());
  }
  std::erase_if(delaying, [&](const std::string& name) { return harmful.contains(name); });
  if (delaying.empty()) return;
  report.add_caveats(
      fmt::format("Failures of {} delay answers or messages, which no objective forbids.",
                  short_list({delaying.begin(), delaying.end()})));
}

// Once some gray failures do harm, those without predicted harm may get no run.
std::size_t count_spared_gray(const FailureSpace& space, const TrialResults& results,
                              const v1::SearchReport& report) {
  const auto row = std::ranges::find(report.events(), events::kGray, &v1::EventVerdict::event);
  if (row == report.events().end() || row->answer() == v1::ANSWER_HOLDS) return 0;
  return static_cast<std::size_t>(std::ranges::count_if(results, [&](const auto& entry) {
    const v1::Harm& harm = entry.second.harm();
    return is_gray(space.candidates[entry.first[0]]) && harm.is_estimate() && !is_harmful(harm);
  }));
}

void add_coverage(const FailureSpace& space, const TrialResults& results,
                  v1::SearchReport& report) {
  const auto estimates =
      static_cast<std::size_t>(std::ranges::count_if(results, [&](const auto& entry) {
        return entry.first.size() == 1 && entry.second.harm().is_estimate() &&
               !is_gray(space.candidates[entry.first[0]]) &&
               space.candidates[entry.first[0]].kind() != kinds::kDestroyed;
      }));
  if (estimates > report.singles_left_out()) {
    report.add_caveats(fmt::format(
        "The design alone judged {}; runs (--max-runs) may show further harm.",
        counted_noun(estimates - report.singles_left_out(), "single failure", "single failures")));
  }
  if (report.is_abridged())
    report.add_caveats(
        "Costly runs of later findings were ended early or left out (--exhaustive).");
  std::vector<std::string> untried;
  if (report.singles_left_out() > 0)
    untried.push_back(counted_noun(report.singles_left_out(), "single failure", "single failures"));
  if (const std::size_t pairs = report.sets_left_out() - report.singles_left_out(); pairs > 0) {
    untried.push_back(counted_noun(pairs, "pair", "pairs") +
                      " that only a run can judge (--max-runs)");
  }
  if (!std::ranges::all_of(space.capabilities,
                           [](const auto& entry) { return entry.second.cuts.is_complete; })) {
    untried.emplace_back("some combinations of partial failures");
  }
  if (!space.options.without.empty())
    untried.push_back(short_list(space.options.without) + " (--without)");
  if (space.options.max_failures < 2) untried.emplace_back("pairs");
  if (const std::size_t spared = count_spared_gray(space, results, report); spared > 0) {
    untried.push_back(counted_noun(spared, "more fault that passes", "more faults that pass") +
                      " health checks (--max-runs)");
  }
  for (const std::string& kind : omitted_faults(space.scenario)) untried.push_back(kind);
  report.add_caveats("Not tried: " + findings::listed(untried) + ".");
}

}  // namespace

void add_verdict_on_funds(const v1::Scenario& scenario, v1::SearchReport& report) {
  add_assumptions(scenario, report);
  report.add_caveats("Not tried: outages and flaws in code, because there are no capabilities.");
}

void add_verdict(const FailureSpace& space, const v1::SearchRun& baseline,
                 const TrialResults& results, v1::SearchReport& report) {
  for (const std::string& name : sorted_names(baseline.failed_shares())) {
    report.add_caveats(
        fmt::format("Even without a failure, {} of the requests of {} fail at the peak.",
                    format_quantity(baseline.failed_shares().at(name), v1::UNIT_RATIO), name));
  }
  const std::vector<std::string>& unused = space.dependencies.unused();
  report.mutable_unused()->Assign(unused.begin(), unused.end());
  if (!unused.empty()) {
    report.add_caveats(
        fmt::format("No capability needs {}. If a call is missing, so are its findings.",
                    short_list(unused, kNamesInCaveat)));
  }
  add_assumptions(space.scenario, report);
  add_guessed_levels(space.scenario, report);
  const std::vector<std::string> unplaced = space.judge->view().hosted_without_place();
  if (!unplaced.empty())
    report.add_caveats(fmt::format("No place is given for {}, so the risk of zones stays hidden.",
                                   short_list(unplaced)));
  add_unknown_load(space, report);
  add_delays(space, results, report);
  add_coverage(space, results, report);
}

}  // namespace chokepoint::sim
