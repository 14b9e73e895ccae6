#include "analysis/search/game_days/failed.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "analysis/design/failures/events.h"
#include "analysis/judge/judgement.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/game_days/next.h"
#include "analysis/search/game_days/played.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/words/outcome_words.h"

namespace chokepoint::sim {
namespace {

bool are_same_faults(const std::vector<v1::Fault>& some, const std::vector<v1::Fault>& others) {
  return std::ranges::is_permutation(some, others,
                                     [](const v1::Fault& one, const v1::Fault& other) {
                                       return google::protobuf::util::MessageDifferencer::Equals(
                                           without_times(one), without_times(other));
                                     });
}

// Where the observation comes from, and what the simulation says about it.
std::string observed_cause(const v1::RunRecord& record, const v1::Finding* simulated) {
  const v1::GameDayOrigin& day = record.game_day();
  std::string cause = fmt::format("Observed in game day {}.", day.id());
  if (!day.recovery().not_back().empty()) cause += " Users were not back at its end.";
  if (day.prediction().result() == v1::GameDayVerdict::RESULT_MISSED) {
    cause += " The scenario did not predict this harm.";
  }
  if (simulated != nullptr && !simulated->cause().empty()) {
    cause += " In the simulation: " + simulated->cause();
  }
  return cause;
}

v1::Finding observed_finding(const v1::RunRecord& record, const Failures& failures,
                             const v1::Scenario& design, const v1::SearchReport& report) {
  const std::set<std::string> faults = injected_faults(record);
  const std::string names = fmt::format("{}", fmt::join(faults, ", "));
  v1::Finding finding;
  set_identity(finding, weaknesses::kGameDay, fmt::format("{}", fmt::join(faults, "+")));
  finding.set_title(fmt::format("a game day failed ({})",
                                failures.empty() ? names : title_of(design, {failures})));
  finding.mutable_failures()->Assign(failures.begin(), failures.end());
  if (!failures.empty()) finding.set_event(std::string(event_of(design, failures)));
  v1::Harm& harm = *finding.mutable_harm() = record.judgement().harm();
  if (harm.text().empty()) harm.set_text(record.judgement().reason());
  set_summary(fmt::format("{}: {}", finding.title(), harm.text()), finding);
  if (!harm.capabilities().empty()) finding.set_capability(harm.capabilities(0).capability());
  const v1::Finding* simulated = failures.empty() ? nullptr : simulated_finding(failures, report);
  finding.set_cause(observed_cause(record, simulated));
  if (simulated != nullptr) *finding.mutable_weak_points() = simulated->weak_points();
  v1::GameDayCheck& check = *finding.mutable_game_day();
  check.set_id(record.game_day().id());
  check.set_observed(v1::ANSWER_FAILS);
  check.set_text(fmt::format("failed in game day {} ({})", check.id(), names));
  return finding;
}

}  // namespace

void FailedGameDays::add_failed(const v1::RunRecord& record, const std::vector<v1::Fault>& faults,
                                Failures failures) {
  failed_.push_back({&record, faults, std::move(failures)});
}

void FailedGameDays::add_held(const v1::RunRecord& record, const std::vector<v1::Fault>& faults) {
  std::erase_if(failed_, [&](const Failed& one) {
    return are_same_faults(one.faults, faults) &&
           injected_s(record) >= kNearlyAllOfAFault * injected_s(*one.record);
  });
}

int FailedGameDays::add_findings(const v1::Scenario& design, v1::SearchReport& report) const {
  std::map<std::string, v1::Finding> by_id;
  for (const Failed& one : failed_) {
    v1::Finding finding = observed_finding(*one.record, one.failures, design, report);
    const std::string id = finding.id();
    by_id[id] = std::move(finding);
  }
  std::vector<v1::Finding> findings;
  findings.reserve(by_id.size());
  for (auto& [id, finding] : by_id) findings.push_back(std::move(finding));
  std::ranges::stable_sort(findings, std::greater(), [](const v1::Finding& one) {
    return rank_of_run(v1::ANSWER_FAILS, one.harm());
  });
  put_game_day_findings(std::move(findings), report);
  return static_cast<int>(by_id.size());
}

std::vector<v1::Finding> take_game_day_findings(v1::SearchReport& report) {
  auto& all = *report.mutable_findings();
  const auto rest =
      std::stable_partition(all.begin(), all.end(), std::mem_fn(&v1::Finding::has_game_day));
  std::vector<v1::Finding> taken(all.begin(), rest);
  all.erase(all.begin(), rest);
  return taken;
}

void put_game_day_findings(std::vector<v1::Finding> findings, v1::SearchReport& report) {
  auto& all = *report.mutable_findings();
  const int simulated = all.size();
  for (v1::Finding& finding : findings) *all.Add() = std::move(finding);
  std::rotate(all.begin(), all.begin() + simulated, all.end());
}

}  // namespace chokepoint::sim
