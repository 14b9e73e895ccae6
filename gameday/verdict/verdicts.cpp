#include "gameday/verdict/verdicts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

#include "analysis/judge/wrong_data.h"
#include "gameday/plan/baseline/idle_copies.h"
#include "gameday/plan/extents.h"
#include "gameday/plan/service/service.h"
#include "gameday/verdict/blind_probes.h"
#include "gameday/verdict/compare.h"
#include "gameday/verdict/fault_impacts.h"
#include "gameday/verdict/objective_results.h"
#include "gameday/verdict/observation.h"
#include "gameday/verdict/optional_needs.h"
#include "gameday/verdict/overruns.h"
#include "gameday/verdict/predicted_verdict.h"
#include "gameday/verdict/service_bands.h"
#include "gameday/verdict/system_verdict.h"
#include "scenarios/model/corrections.h"

namespace chokepoint::controller {
namespace {

using DayVerdict = v1::GameDayVerdict;
using Reasons = std::vector<std::string>;

DayVerdict make_verdict(DayVerdict::Result result, std::initializer_list<Reasons> groups) {
  DayVerdict verdict;
  verdict.set_result(result);
  for (const Reasons& reasons : groups) {
    for (const std::string& reason : reasons) verdict.add_reasons(reason);
  }
  return verdict;
}

// Returns a reason for each fault that was not exercised.
Reasons check_impacts(const v1::RunRecord& record, Reasons& warnings) {
  Reasons idle;
  for (const FaultImpact& impact : fault_impacts(record)) {
    if (impact.status != FaultImpact::Status::exercised) {
      const bool is_idle = impact.status == FaultImpact::Status::not_exercised;
      (is_idle ? idle : warnings).push_back(text_of(impact));
      if (is_idle) continue;
    } else if (!impact.uncounted.empty()) {
      warnings.push_back(fmt::format("'{}' was not counted in injection {}", impact.fault,
                                     fmt::join(impact.uncounted, ", ")));
    }
    if (!impact.idle.empty()) {
      warnings.push_back(fmt::format("'{}' touched no real traffic in injection {}", impact.fault,
                                     fmt::join(impact.idle, ", ")));
    }
  }
  return idle;
}

Reasons unproven_reasons(const v1::RunRecord& record) {
  Reasons unproven;
  for (const FaultImpact& impact : unproven_faults(record)) {
    unproven.push_back(text_of(impact) + ", and no probe noticed an effect of its own");
  }
  return unproven;
}

DayVerdict if_proven(DayVerdict verdict, const Reasons& unproven) {
  if (unproven.empty() || verdict.result() != DayVerdict::RESULT_MET) return verdict;
  return make_verdict(DayVerdict::RESULT_UNKNOWN, {unproven});
}

// A guard compares with the prediction of the plan, so it says nothing about another one.
Reasons guard_reasons(const Prediction& prediction, const v1::RunRecord& record) {
  const v1::GameDayOrigin& day = record.game_day();
  if (prediction.digest != record.digest()) return {};
  // No plan predicts an outage of a capability that may never be down.
  if (day.guard().is_limit() &&
      !std::ranges::contains(prediction.deployment.guards().never_down(), day.guard().capability()))
    return {};
  if (day.guard().is_decided()) return {};  // the comparison shows the same
  return day.has_guard() ? Reasons{day.guard().text()} : Reasons();
}

DayVerdict judge_objectives(const Prediction& prediction, const v1::RunRecord& record,
                            bool is_whole, const Reasons& idle, Reasons& warnings) {
  if (!prediction.objectives) {
    if (record.game_day().has_objectives()) return record.game_day().objectives();
    return make_verdict(DayVerdict::RESULT_UNKNOWN,
                        {Reasons{"the prediction does not list the objectives; a new plan does"}});
  }
  if (prediction.objectives->empty()) {
    return make_verdict(
        DayVerdict::RESULT_NOT_APPLICABLE,
        {Reasons{"no `slo` limit or `expect` applies, so the verdict uses the defaults"}});
  }
  const std::vector<ObjectiveResult> results = objective_results(prediction, record, is_whole);
  const auto texts = [&](ObjectiveResult::Status status) {
    Reasons found;
    for (const ObjectiveResult& one : results) {
      if (one.status == status) found.push_back(one.text);
    }
    return found;
  };
  using enum ObjectiveResult::Status;
  for (const ObjectiveResult& one : results) {
    if (one.status == unobservable) warnings.push_back("not tested: " + one.text);
    if (!one.warning.empty()) warnings.push_back(one.warning);
  }
  // Harm counts whatever caused it. All else says something only if the faults hit.
  if (!texts(exceeded).empty()) {
    return make_verdict(DayVerdict::RESULT_MISSED,
                        {texts(exceeded), texts(missed), is_whole ? texts(undecided) : Reasons()});
  }
  if (is_whole && !idle.empty()) return make_verdict(DayVerdict::RESULT_NOT_EXERCISED, {idle});
  if (!texts(missed).empty()) return make_verdict(DayVerdict::RESULT_MISSED, {texts(missed)});
  if (!texts(undecided).empty()) {
    return make_verdict(DayVerdict::RESULT_UNKNOWN, {texts(undecided)});
  }
  if (texts(met).empty()) {
    return make_verdict(DayVerdict::RESULT_UNKNOWN, {Reasons{"probes observed none of them"}});
  }
  const std::size_t untested = texts(unobservable).size();
  Reasons limits;
  if (untested > 0) {
    limits.push_back(fmt::format("{} of {} could not be tested", untested, results.size()));
  }
  return make_verdict(DayVerdict::RESULT_MET, {texts(met), limits});
}

// An invariant is an objective of the deployment.
void add_wrong_data(const v1::RunRecord& record, DayVerdict& objectives) {
  const Reasons wrong = sim::wrong_data_in(record.game_day());
  const auto is_missing = [](const v1::CheckResult& one) {
    return one.answer() == v1::ANSWER_UNKNOWN;
  };
  if (wrong.empty()) {
    if (objectives.result() == DayVerdict::RESULT_NOT_APPLICABLE &&
        std::ranges::any_of(record.game_day().checks(), is_missing))
      objectives = make_verdict(DayVerdict::RESULT_UNKNOWN,
                                {Reasons{unanswered_invariants(record).front().text()}});
    return;
  }
  Reasons others(objectives.reasons().begin(), objectives.reasons().end());
  if (objectives.result() != DayVerdict::RESULT_MISSED) others.clear();
  std::erase_if(others, [&](const std::string& one) { return std::ranges::contains(wrong, one); });
  objectives = make_verdict(DayVerdict::RESULT_MISSED, {wrong, others});
}

Reasons undecided_objectives(const Prediction& prediction) {
  Reasons reasons;
  if (!prediction.objectives) return reasons;
  for (const v1::PlannedObjective& one : *prediction.objectives) {
    if (one.predicted_met() > 0 && one.predicted_met() < 1)
      reasons.push_back("a weak test, since the model allowed either outcome for the " +
                        one.name());
  }
  return reasons;
}

DayVerdict compare_with_prediction(const Prediction& prediction, const v1::RunRecord& record,
                                   bool is_whole, const Reasons& idle) {
  Reasons outside = is_whole ? Reasons() : guard_reasons(prediction, record);
  Reasons waiting;
  bool is_compared = false;
  for (const Compared& one : compare(prediction, resolutions_of(record), record)) {
    is_compared = is_compared || (one.decides && one.observed);
    const bool is_outside = is_whole ? !one.is_inside() : one.is_worse();
    if (is_outside && !std::ranges::contains(outside, text_of(one)))
      outside.push_back(text_of(one));
    if (one.decides && one.is_open) {
      waiting.push_back(fmt::format("{}: it was still down at the end; raise `recover_within`",
                                    one.predicted.capability()));
    }
  }
  for (const VerdictSurprise& one : verdict_surprises(prediction, record, is_whole)) {
    outside.push_back(one.text);
  }
  const v1::TrippedGuard& guard = record.game_day().guard();
  if (outside.empty() && was_decided_early(record) && guard.is_decided() && !guard.is_limit() &&
      prediction.digest == record.digest())
    outside.push_back(guard.text());
  if (is_whole && !idle.empty()) {
    return make_verdict(DayVerdict::RESULT_NOT_EXERCISED, {idle, outside});
  }
  if (!outside.empty()) return make_verdict(DayVerdict::RESULT_MISSED, {outside});
  if (!is_whole && guard.is_limit() && guard.is_decided() && is_compared) {
    return make_verdict(DayVerdict::RESULT_MET,
                        {Reasons{"a weak test, since a guard ended the outage; to play it for "
                                 "longer, give it a `budget`"}});
  }
  if (!is_whole) {
    return make_verdict(DayVerdict::RESULT_UNKNOWN,
                        {Reasons{"the game day did not run to its end"}});
  }
  if (!is_compared) {
    return make_verdict(DayVerdict::RESULT_UNKNOWN,
                        {Reasons{"no probe observed a predicted capability"}});
  }
  for (const auto& [capability, resolution] : resolutions_of(record)) {
    if (unanswered_at_end_s(record, capability) <= 0) continue;
    waiting.push_back(fmt::format(
        "{}: its tests were still waiting at the end; raise `recover_within`", capability));
  }
  if (!waiting.empty()) return make_verdict(DayVerdict::RESULT_UNKNOWN, {waiting});
  return make_verdict(DayVerdict::RESULT_MET, {undecided_objectives(prediction)});
}

DayVerdict judge_prediction(const Prediction& prediction, const v1::RunRecord& record,
                            bool is_whole, const Reasons& idle) {
  DayVerdict verdict = compare_with_prediction(prediction, record, is_whole, idle);
  const Overruns overruns = overruns_of(prediction.injections, record);
  if (overruns.empty() || verdict.result() != DayVerdict::RESULT_MISSED ||
      compare_with_prediction(prediction, without_overruns(record, overruns), is_whole, idle)
              .result() == DayVerdict::RESULT_MISSED)
    return verdict;
  return make_verdict(DayVerdict::RESULT_UNKNOWN, {Reasons{overrun_point(overruns).text()}});
}

// A prediction with moved copies confirms the scenario only if the one as written is met too. If
// other values were corrected as well, the cause of a miss is unknown.
void judge_placement(const Prediction& prediction, GameDayVerdicts& verdicts) {
  const DayVerdict written = verdicts.prediction_as_written.value_or(DayVerdict());
  Reasons moved;
  bool is_only_cause = written.result() == DayVerdict::RESULT_MISSED;
  for (const v1::Correction& correction : prediction.corrections) {
    if (moves_copies(correction)) {
      moved.push_back(correction.text());
    } else if (!correction.overrides().empty()) {
      is_only_cause = false;
    }
  }
  if (moved.empty() || verdicts.prediction.result() != DayVerdict::RESULT_MET ||
      written.result() == DayVerdict::RESULT_MET) {
    return;
  }
  verdicts.is_misplaced = true;
  verdicts.prediction = make_verdict(
      is_only_cause ? DayVerdict::RESULT_MISSED : DayVerdict::RESULT_UNKNOWN,
      {Reasons{fmt::format("the prediction {} right only because the plan moved copies; correct "
                           "their places in the scenario or in staging",
                           is_only_cause ? "is" : "may be")},
       moved});
}

// Optional needs and idle copies can explain only more harm than predicted.
Reasons possible_causes(const Prediction& prediction, const v1::RunRecord& record) {
  std::set<std::string> harmed;
  for (const Compared& one : compare(prediction, resolutions_of(record), record)) {
    if (one.is_worse()) harmed.insert(one.predicted.capability());
  }
  for (const VerdictSurprise& one : verdict_surprises(prediction, record, is_whole(record))) {
    if (one.is_worse) harmed.insert(one.capability);
  }
  if (harmed.empty() && guard_reasons(prediction, record).empty()) return {};
  Reasons causes = optional_need_warnings(prediction.optional_needs, prediction.injections, harmed);
  const Reasons idle =
      takeover_warnings(prediction.injections, prediction.deployment, record.game_day().baseline());
  causes.insert(causes.end(), idle.begin(), idle.end());
  return causes;
}

// Where a probe cannot see what the simulated users see.
void check_probes(const Prediction& prediction, Reasons& warnings) {
  for (const auto& [capability, probe] : prediction.probes) {
    if (prediction.band(capability, "outage") == nullptr) continue;
    const auto latency = predicted_latency(prediction, capability);
    if (latency && latency->fastest_s > probe.timeout()) {
      warnings.push_back(fmt::format(
          "the probe of '{}' gives up after {}, but simulated users wait for answers that take "
          "up to {}: give its `timeout` and their `patience` the same value",
          capability, rounded_text(probe.timeout(), v1::UNIT_DURATION),
          rounded_text(latency->slowest_s, v1::UNIT_DURATION)));
    }
    if (!prediction.levels.empty() && prediction.band(capability, "success_ratio") == nullptr) {
      warnings.push_back(fmt::format(
          "no simulated user uses '{}', so its errors and response times are not compared",
          capability));
    }
  }
}

// Without a prediction and stated objectives, only the default ones can decide the outcome.
DayVerdict verdict_of_defaults(const v1::Judgement& system) {
  if (system.answer() == v1::ANSWER_HOLDS)
    return make_verdict(DayVerdict::RESULT_MET, {Reasons{"the default objectives"}});
  const bool fails = system.answer() == v1::ANSWER_FAILS;
  return make_verdict(fails ? DayVerdict::RESULT_MISSED : DayVerdict::RESULT_UNKNOWN,
                      {Reasons{system.reason()}});
}

bool has_result(const GameDayVerdicts& verdicts, DayVerdict::Result result) {
  return verdicts.objectives.result() == result || verdicts.prediction.result() == result;
}

// The first unknown verdict that makes a game day inconclusive; null if there is none.
const DayVerdict* unknown_verdict(const GameDayVerdicts& verdicts) {
  if (verdicts.lists_objectives && verdicts.objectives.result() == DayVerdict::RESULT_UNKNOWN) {
    return &verdicts.objectives;
  }
  return verdicts.prediction.result() == DayVerdict::RESULT_UNKNOWN ? &verdicts.prediction
                                                                    : nullptr;
}

}  // namespace

GameDayVerdicts judge_game_day(const Prediction& prediction, const v1::RunRecord& record,
                               bool is_whole) {
  GameDayVerdicts verdicts;
  Reasons warnings;
  const Reasons idle = check_impacts(record, warnings);
  Reasons unproven = unproven_reasons(record);
  for (const v1::OpenPoint& point : blind_spots(terms_of(prediction, record), record))
    unproven.push_back(point.text());
  for (const v1::OpenPoint& point : parts_not_back(record)) unproven.push_back(point.text());
  verdicts.objectives =
      if_proven(judge_objectives(prediction, record, is_whole, idle, warnings), unproven);
  Reasons spared;
  for (const v1::OpenPoint& point : spared_parts(record)) spared.push_back(point.text());
  for (const v1::OpenPoint& point : unanswered_invariants(record)) spared.push_back(point.text());
  verdicts.objectives = if_proven(verdicts.objectives, spared);
  verdicts.prediction =
      prediction.is_absent
          ? make_verdict(DayVerdict::RESULT_NOT_APPLICABLE, {Reasons{kNoPrediction}})
          : if_proven(judge_prediction(prediction, record, is_whole, idle), unproven);
  if (const std::optional<Prediction> written = uncorrected(prediction)) {
    verdicts.prediction_as_written =
        if_proven(judge_prediction(*written, record, is_whole, idle), unproven);
  }
  if (const std::optional<v1::OpenPoint> stand_in = stand_in_of(record)) {
    verdicts.objectives = verdicts.prediction =
        make_verdict(DayVerdict::RESULT_UNKNOWN, {Reasons{stand_in->text()}});
    verdicts.prediction_as_written.reset();
  }
  add_wrong_data(record, verdicts.objectives);
  if (verdicts.prediction.result() == DayVerdict::RESULT_MISSED) {
    verdicts.warnings = possible_causes(prediction, record);
  }
  judge_placement(prediction, verdicts);
  // A trial ends too early to show that a system holds.
  if (prediction.objectives && !record.game_day().has_trial()) {
    verdicts.judgement = judge_system(terms_of(prediction, record), record, is_whole);
  } else if (record.has_judgement()) {
    verdicts.judgement = record.judgement();
  }
  if (prediction.is_absent && verdicts.judgement &&
      verdicts.objectives.result() == DayVerdict::RESULT_NOT_APPLICABLE)
    verdicts.objectives = verdict_of_defaults(*verdicts.judgement);
  verdicts.lists_objectives =
      prediction.objectives.has_value() || record.outcome() == v1::OUTCOME_INCONCLUSIVE;
  check_probes(prediction, warnings);
  const auto& stored = record.game_day().warnings();
  warnings.insert(warnings.end(), stored.begin(), stored.end());
  for (std::string& warning : warnings) {
    if (std::ranges::find(verdicts.warnings, warning) != verdicts.warnings.end()) continue;
    verdicts.warnings.push_back(std::move(warning));
  }
  return verdicts;
}

GameDayVerdicts judge_game_day(const v1::GameDayPlan& plan, const v1::RunRecord& record) {
  return judge_game_day(prediction_of(plan), record,
                        is_whole(record) || record.outcome() == v1::OUTCOME_UNSPECIFIED);
}

bool was_decided_early(const v1::RunRecord& record) {
  return record.outcome() == v1::OUTCOME_ABORTED &&
         (record.game_day().guard().is_decided() || sim::has_broken_invariant(record.game_day()));
}

v1::Outcome outcome_of(const GameDayVerdicts& verdicts) {
  if (has_result(verdicts, DayVerdict::RESULT_MISSED)) return v1::OUTCOME_MISSED;
  if (has_result(verdicts, DayVerdict::RESULT_NOT_EXERCISED)) return v1::OUTCOME_NOT_EXERCISED;
  return unknown_verdict(verdicts) != nullptr ? v1::OUTCOME_INCONCLUSIVE : v1::OUTCOME_MET;
}

std::string reason_of(const GameDayVerdicts& verdicts) {
  for (const auto result : {DayVerdict::RESULT_MISSED, DayVerdict::RESULT_NOT_EXERCISED}) {
    for (const DayVerdict* verdict : {&verdicts.objectives, &verdicts.prediction}) {
      if (verdict->result() == result && !verdict->reasons().empty()) return verdict->reasons(0);
    }
  }
  const DayVerdict* unknown = unknown_verdict(verdicts);
  return unknown == nullptr || unknown->reasons().empty() ? "" : unknown->reasons(0);
}

std::string_view text_of(v1::Answer answer) {
  if (answer == v1::ANSWER_HOLDS) return "holds";
  return answer == v1::ANSWER_FAILS ? "fails" : "unknown";
}

std::string_view text_of(v1::GameDayVerdict::Result result) {
  if (result == DayVerdict::RESULT_MET) return "met";
  if (result == DayVerdict::RESULT_MISSED) return "missed";
  if (result == DayVerdict::RESULT_NOT_EXERCISED) return "not exercised";
  return result == DayVerdict::RESULT_NOT_APPLICABLE ? "none" : "unknown";
}

}  // namespace chokepoint::controller
