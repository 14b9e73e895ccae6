#include "controller/run/game_day_result.h"

#include <fmt/format.h>

#include <set>
#include <utility>

#include "controller/record/earlier_rules.h"
#include "controller/record/final_verdicts.h"
#include "controller/record/make_record.h"
#include "gameday/plan/phrases.h"
#include "gameday/verdict/changes.h"
#include "gameday/verdict/same_play.h"
#include "gameday/verdict/verdicts.h"
#include "scenarios/model/quantity.h"

namespace chokepoint::controller {
namespace {

constexpr double kFarAbove = 2;  // times the rate that was sent

v1::GameDayState state_of(v1::Outcome outcome) {
  if (outcome == v1::OUTCOME_NOT_EXERCISED) return v1::GAME_DAY_STATE_NOT_EXERCISED;
  if (outcome == v1::OUTCOME_INCONCLUSIVE) return v1::GAME_DAY_STATE_INCONCLUSIVE;
  return outcome == v1::OUTCOME_MET ? v1::GAME_DAY_STATE_MET : v1::GAME_DAY_STATE_MISSED;
}

// Probes count at their configured rate; they never send more.
std::optional<std::string> rate_warning(const v1::GameDayPlan& plan,
                                        const RunConditions& conditions) {
  double planned = 0;
  for (const v1::PlannedRate& rate : plan.rates()) planned += rate.per_second();
  double sent = conditions.load_early_end.empty() ? conditions.load_rate.value_or(0) : 0;
  for (const auto& [name, probe] : plan.deployment().probes()) sent += 1 / probe.every();
  if (planned <= kFarAbove * sent) return std::nullopt;
  return fmt::format(
      "the users of the scenario send {}, but only {} are known to have been sent, so overload may "
      "be hidden; see '{}' in the configuration of the controller",
      format_quantity(planned, v1::UNIT_RATE), format_quantity(sent, v1::UNIT_RATE),
      conditions.has_load ? "load.rate" : "load");
}

void add_warnings(const v1::GameDayPlan& plan, const RunConditions& conditions,
                  v1::StateNote& note) {
  if (!conditions.load_early_end.empty()) {
    note.add_warnings(
        fmt::format("the load command ended before the game day ({})", conditions.load_early_end));
  }
  if (!conditions.unsurveyed.empty()) {
    note.add_warnings(
        fmt::format("nobody has checked that all is back on {}, whose agent is not connected",
                    words::some_of(conditions.unsurveyed)));
  }
  if (const auto warning = rate_warning(plan, conditions)) note.add_warnings(*warning);
  for (const std::string& name : conditions.assumed) {
    note.add_warnings(fmt::format(
        "the query of '{}' had no value in some tests, which counted as success; check the query, "
        "and set 'no_data' in its request",
        name));
  }
}

std::set<std::string> fault_names(const v1::GameDayPlan& plan) {
  const std::vector<std::string> faults = played_faults(plan);
  return {faults.begin(), faults.end()};
}

std::set<std::pair<std::string, int>> agents_and_states(const v1::GameDayPlan& plan) {
  std::set<std::pair<std::string, int>> all;
  for (const v1::PlannedInjection& one : plan.injections()) all.emplace(one.agent(), one.state());
  return all;
}

// The latest other game day that has ended and was the same play. Without one, the latest whose
// faults had the same names.
std::optional<v1::RunRecord> previous_record(Store& store, const v1::RunRecord& current,
                                             const v1::GameDayPlan& plan) {
  const auto ids = store.game_day_ids();
  if (!ids) return std::nullopt;
  const auto names = fault_names(plan);
  const auto aims = agents_and_states(plan);
  std::optional<v1::RunRecord> namesake;
  for (const std::string& other_id : *ids) {
    if (other_id == current.game_day().id()) continue;
    const auto found = store.game_day(other_id);
    if (!found) break;
    const std::optional<StoredGameDay>& stored = *found;
    if (!stored) continue;
    const StoredGameDay& other = *stored;
    const bool has_same_names = fault_names(other.plan) == names;
    if (other.plan.scenario() != plan.scenario() || other.plan.is_size_search() ||
        other.plan.has_trial() ||
        other.plan.deployment().deployment() != plan.deployment().deployment() ||
        (!has_same_names && agents_and_states(other.plan) != aims))
      continue;
    const auto notes = store.notes_of(other.id);
    if (!notes) break;
    v1::RunRecord record = make_record(other.id, other.plan, *notes);
    // Up to version 0.7, the same scenario had another digest.
    if (other.plan.scenario_sha256() == plan.scenario_sha256()) record.set_digest(plan.digest());
    if (record.outcome() == v1::OUTCOME_UNSPECIFIED || record.injections().empty()) continue;
    if (is_same_play(record, current)) return record;
    if (has_same_names && !namesake) namesake = std::move(record);
  }
  return namesake;
}

// A size search or a trial predicts nothing, so it is neither met nor missed.
v1::StateNote unjudged_result(const v1::GameDayPlan& plan, v1::StateNote end) {
  end.mutable_objectives()->set_result(v1::GameDayVerdict::RESULT_NOT_APPLICABLE);
  end.mutable_prediction()->set_result(v1::GameDayVerdict::RESULT_NOT_APPLICABLE);
  if (end.state() == v1::GAME_DAY_STATE_MET) {
    end.set_state(v1::GAME_DAY_STATE_INCONCLUSIVE);
    end.set_reason(plan.has_trial() ? "it only measures" : "no probe failed");
  }
  end.set_reason((plan.has_trial() ? "trial: " : "size search: ") + end.reason());
  return end;
}

}  // namespace

v1::StateNote decide_result(Store& store, const std::string& id, const v1::GameDayPlan& plan,
                            std::vector<StoredNote> notes, const v1::GameDayNote& end,
                            const RunConditions& conditions) {
  if (plan.is_size_search() || plan.has_trial()) return unjudged_result(plan, end.state());
  notes.push_back({.id = id, .note = end});
  v1::StateNote& result = *notes.back().note.mutable_state();
  const GameDayVerdicts verdicts = add_final_verdicts(id, plan, notes);
  add_warnings(plan, conditions, result);
  if (result.state() == v1::GAME_DAY_STATE_MET) {
    result.set_state(state_of(outcome_of(verdicts)));
    result.set_reason(reason_of(verdicts));
  }

  const v1::RunRecord current = make_record(id, plan, notes);
  const std::optional<v1::RunRecord> previous = previous_record(store, current, plan);
  if (!previous) return result;
  result.set_previous_id(previous->game_day().id());
  for (const std::string& change : describe_changes(*previous, current)) {
    result.add_changes(change);
  }
  return result;
}

}  // namespace chokepoint::controller
