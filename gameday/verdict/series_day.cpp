#include "gameday/verdict/series_day.h"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "analysis/judge/harm.h"
#include "analysis/judge/run_checks.h"
#include "gameday/plan/service/service.h"
#include "gameday/plan/size_search.h"
#include "gameday/plan/watch.h"
#include "gameday/verdict/changes.h"
#include "gameday/verdict/observation.h"
#include "gameday/verdict/same_play.h"
#include "gameday/verdict/verdicts.h"

namespace chokepoint::controller {
namespace {

// Also the harm that the objectives allow.
std::string brief_observed_harm(const v1::RunRecord& record, double outage_s) {
  v1::Scenario probed = record.design();
  probed.clear_capabilities();
  double lost_s = 0;
  double delay_s = 0;
  for (const auto& [name, resolution] : resolutions_of(record)) {
    const auto spec = record.design().capabilities().find(name);
    (*probed.mutable_capabilities())[name] =
        spec == record.design().capabilities().end() ? v1::Capability() : spec->second;
    lost_s = std::max(lost_s, lost_time_of(record, name).value_or(0));
    if (const auto latency = latency_of(record, name);
        latency && latency->added_delay_s >= kClearlySlower)
      delay_s =
          std::max({delay_s, latency->added_delay_s, latency->slow_response_s - latency->usual_s});
  }
  const auto& injections = record.injections();
  const double event_s =
      injections.empty() ? 0 : injections.rbegin()->at_s() - injections[0].at_s();
  if (sim::is_harmful(record.judgement().harm()))
    return sim::brief_harm({.design = probed,
                            .default_rto = sim::scope_of_run(probed, record).default_rto,
                            .event_s = event_s > 0 ? event_s : record.horizon_s()},
                           record.judgement().harm());
  if (std::string text = sim::downtime_check({probed}, "", outage_s, lost_s).value; !text.empty())
    return text;
  return sim::brief_added_latency(delay_s);
}

v1::TableCell observed_cell(const v1::RunRecord& record) {
  v1::TableCell cell;
  *cell.mutable_judgement() = record.judgement();
  for (const auto& [name, resolution] : resolutions_of(record))
    cell.set_longest_outage_s(
        std::max(cell.longest_outage_s(), measure_of(record, name, "longest_outage").value_or(0)));
  cell.set_harm_text(brief_observed_harm(record, cell.longest_outage_s()));
  return cell;
}

}  // namespace

bool is_conclusive(const v1::RunRecord& record) {
  return record.outcome() != v1::OUTCOME_NOT_REVERTED &&
         (is_whole(record) || record.game_day().has_guard() || was_decided_early(record));
}

bool LastTime::offer(const v1::RunRecord& other, bool is_same_day) {
  if (other.game_day().started_at() >= record_.game_day().started_at() || !other.has_judgement() ||
      !is_conclusive(other) || other.scenario() != record_.scenario() ||
      other.game_day().deployment() != record_.game_day().deployment() ||
      (!is_same_day && !is_same_play(record_, other)))
    return false;
  const bool is_comparable = obstacle_to_comparing(other, record_).empty();
  const bool is_as_long = !planned_alike_until(other, record_);
  const std::tuple rank(is_comparable, is_as_long, is_same_day, other.game_day().started_at());
  if (!best_ || rank > rank_) {
    best_ = other;
    rank_ = rank;
  }
  return is_comparable && is_as_long;
}

void set_observation(const v1::RunRecord& record, const v1::RunRecord* last_time,
                     v1::SeriesDay& day) {
  *day.mutable_observed() = observed_cell(record);
  day.set_misses_prediction(record.game_day().prediction().result() ==
                            v1::GameDayVerdict::RESULT_MISSED);
  day.clear_size_limits();
  for (const v1::SizeLimit& limit : record.game_day().size_limits())
    day.add_size_limits(text_of(limit));
  day.clear_last_time();
  day.clear_not_comparable();
  day.clear_compared_s();
  const HarmChanges changes =
      last_time == nullptr ? HarmChanges() : harm_changes(*last_time, record);
  day.mutable_regressions()->Assign(changes.worse.begin(), changes.worse.end());
  day.mutable_improvements()->Assign(changes.better.begin(), changes.better.end());
  if (last_time == nullptr) return;
  *day.mutable_last_time() = observed_cell(*last_time);
  if (!changes.not_comparable.empty()) return day.set_not_comparable(changes.not_comparable);
  if (changes.common_s) day.set_compared_s(*changes.common_s);
  const auto stays_broken = [](const v1::RunRecord& one) {
    return is_conclusive(one) && !reason_to_stop(one).empty();
  };
  if (stays_broken(record) && !stays_broken(*last_time))
    day.add_regressions("staging did not come back");
  if (stays_broken(*last_time) && !stays_broken(record)) day.add_improvements("staging came back");
}

std::string reason_to_stop(const v1::RunRecord& record) {
  const v1::GameDayOrigin& day = record.game_day();
  if (record.outcome() == v1::OUTCOME_NOT_REVERTED)
    return "a fault may still be active: " + day.ended();
  if (users_are_not_back(day.recovery())) return text_of(day.recovery());
  if (!day.aftermath().not_back().empty()) return text_of(day.aftermath().not_back(0));
  return is_conclusive(record) ? "" : "the game day ended early: " + day.ended();
}

Exit exit_of_series(const v1::Series& series, bool was_interrupted) {
  std::set<Exit> exits;
  if (was_interrupted) exits.insert(Exit::interrupted);
  if (!series.stopped().empty()) exits.insert(Exit::aborted);
  for (const v1::SeriesDay& day : series.days()) {
    const auto own = static_cast<Exit>(day.exit_code());
    if (day.stage() == v1::SeriesDay::STAGE_STARTED) exits.insert(Exit::not_reverted);
    if (day.stage() == v1::SeriesDay::STAGE_PLANNED || day.was_playable())
      exits.insert(Exit::aborted);
    if (series.fails_on_worse()) {
      if (day.has_observed()) exits.insert(day.regressions().empty() ? Exit::met : Exit::missed);
      continue;
    }
    if (day.stage() == v1::SeriesDay::STAGE_FINISHED || own == Exit::missed ||
        (day.stage() == v1::SeriesDay::STAGE_SKIPPED && own == Exit::aborted))
      exits.insert(own);
  }
  for (const Exit exit :
       {Exit::not_reverted, Exit::interrupted, Exit::missed, Exit::aborted, Exit::met}) {
    if (exits.contains(exit)) return exit;
  }
  return Exit::invalid;  // no day could be injected
}

v1::Series series_of(std::vector<const v1::RunRecord*> records) {
  std::erase_if(records, [](const v1::RunRecord* one) {
    return !one->has_judgement() || one->game_day().faults().empty();
  });
  // An interrupted play must not hide the result before it.
  std::ranges::stable_sort(records, std::greater<>(), [](const v1::RunRecord* one) {
    return std::pair(is_conclusive(*one) || one->outcome() == v1::OUTCOME_NOT_REVERTED ||
                         one->judgement().answer() == v1::ANSWER_FAILS,
                     one->game_day().started_at());
  });
  v1::Series series;
  while (!records.empty()) {
    const v1::RunRecord& latest = *records.front();
    const auto is_same = [&](const v1::RunRecord* one) {
      return is_same_play(latest, *one) && !planned_alike_until(latest, *one);
    };
    LastTime before(latest);
    for (const v1::RunRecord* one : records) before.offer(*one);
    v1::SeriesDay& day = *series.add_days();
    const auto& faults = latest.game_day().faults();
    day.set_name(sim::short_list({faults.begin(), faults.end()}) +
                 (latest.variant().empty() ? "" : " in " + latest.variant()));
    day.set_title(day.name());
    day.set_stage(latest.outcome() == v1::OUTCOME_NOT_REVERTED ? v1::SeriesDay::STAGE_STARTED
                                                               : v1::SeriesDay::STAGE_FINISHED);
    set_observation(latest, before.record(), day);
    std::erase_if(records, is_same);
  }
  return series;
}

}  // namespace chokepoint::controller
