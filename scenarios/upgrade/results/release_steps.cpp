#include "scenarios/upgrade/results/release_steps.h"

#include <algorithm>
#include <array>
#include <deque>
#include <map>
#include <numbers>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/game_days.pb.h"
#include "chokepoint/v1/primitive_fault.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "scenarios/loader/load_message.h"

namespace chokepoint::upgrade {
namespace {

using google::protobuf::RepeatedPtrField;

// What a result consists of. Most of these are null.
struct ResultParts {
  v1::RunRecord* record = nullptr;
  v1::GameDayPlan* plan = nullptr;
  v1::GameDayNote* note = nullptr;
  v1::SearchReport* review = nullptr;
  v1::DesignTable* table = nullptr;
};

ResultParts parts_of(google::protobuf::Message& result) {
  if (auto* shown = dynamic_cast<v1::ShowReply*>(&result))
    return {.record = shown->mutable_record(), .plan = shown->mutable_plan()};
  return {.record = dynamic_cast<v1::RunRecord*>(&result),
          .plan = dynamic_cast<v1::GameDayPlan*>(&result),
          .note = dynamic_cast<v1::GameDayNote*>(&result),
          .review = dynamic_cast<v1::SearchReport*>(&result),
          .table = dynamic_cast<v1::DesignTable*>(&result)};
}

// Pairs each revert with its injection, and gives each fault the interval that these span.
void add_fault_intervals(v1::RunRecord& run) {
  std::map<std::tuple<std::string, std::string, int>, std::deque<std::string>> active;
  std::map<std::string, v1::Interval> intervals;
  std::map<std::string, int> unreverted;
  for (v1::Injection& one : *run.mutable_injections()) {
    std::deque<std::string>& faults = active[{one.target(), one.towards(), one.state()}];
    if (!one.is_reverted() && !one.fault().empty()) {
      if (!intervals.contains(one.fault())) intervals[one.fault()].set_from_s(one.at_s());
      faults.push_back(one.fault());
      ++unreverted[one.fault()];
    } else if (one.is_reverted() && !faults.empty()) {
      one.set_fault(faults.front());
      faults.pop_front();
      intervals[one.fault()].set_to_s(one.at_s());
      --unreverted[one.fault()];
    }
  }
  for (auto& [fault, interval] : intervals) {
    interval.set_scope("fault");
    interval.set_subject(fault);
    interval.set_state("injected");
    if (unreverted[fault] > 0) interval.set_to_s(run.horizon_s());
    *run.add_intervals() = interval;
  }
}

// Keys and field numbers of 0.1 had other meanings, so result.h and stored_plan.h come first.
void from_0_1(const ResultParts& old) {
  if (old.record != nullptr && !old.record->has_game_day() && !old.record->has_design() &&
      !std::ranges::contains(old.record->intervals(), "fault", &v1::Interval::scope))
    add_fault_intervals(*old.record);
}

// A game day named its faults only in its injections.
void from_0_2(const ResultParts& old) {
  if (old.record == nullptr || !old.record->has_game_day()) return;
  v1::GameDayOrigin& day = *old.record->mutable_game_day();
  if (!day.faults().empty()) return;
  for (const v1::Injection& one : old.record->injections()) {
    if (!std::ranges::contains(day.faults(), one.fault())) day.add_faults(one.fault());
  }
}

// Only the verdict on the prediction showed that a guard had ended a game day.
template <class Ending>
void add_tripped_guard(Ending& ending) {
  const v1::GameDayVerdict& verdict = ending.prediction();
  if (!ending.has_guard() && verdict.result() == v1::GameDayVerdict::RESULT_MISSED &&
      !verdict.reasons().empty())
    ending.mutable_guard()->set_text(verdict.reasons(0));
}

bool delays_under_a_second(const v1::PlannedInjection& planned) {
  v1::PrimitiveFault fault;
  (void)load_message_text(planned.fault(), planned.id(), fault, "");
  const double delay = std::max(fault.service_delay().delay(), fault.packet_delay().delay());
  return delay > 0 && delay < 1;
}

void from_0_3(const ResultParts& old) {
  if (old.record != nullptr && old.record->has_game_day() && !old.record->has_judgement() &&
      (old.record->outcome() == v1::OUTCOME_ABORTED ||
       old.record->outcome() == v1::OUTCOME_NOT_REVERTED))
    add_tripped_guard(*old.record->mutable_game_day());
  if (old.note != nullptr && !old.note->state().has_judgement() &&
      (old.note->state().state() == v1::GAME_DAY_STATE_ABORTED ||
       old.note->state().state() == v1::GAME_DAY_STATE_NOT_REVERTED))
    add_tripped_guard(*old.note->mutable_state());
  if (old.plan == nullptr) return;
  // A plan did not say what its faults hit, so each limit is at risk. Brief delays lose no writes.
  const auto& injections = old.plan->injections();
  for (v1::PlannedObjective& one : *old.plan->mutable_objectives()) {
    if (one.has_is_at_risk() || !one.of().empty() || one.measure().empty()) continue;
    if (one.name().starts_with("rto of ") || one.name().starts_with("p95 of ") ||
        (one.name().starts_with("rpo of ") &&
         (injections.empty() || !std::ranges::all_of(injections, delays_under_a_second))))
      one.set_is_at_risk(true);
  }
}

// A plan had two bands that nothing is compared with.
void from_0_4(const ResultParts& old) {
  if (old.plan == nullptr) return;
  const auto drop_unused = [](RepeatedPtrField<v1::Band>& bands) {
    const auto unused = std::ranges::remove_if(bands, [](const v1::Band& band) {
      return band.measure() == "late_time" || band.measure() == "tail_late_time";
    });
    bands.erase(unused.begin(), unused.end());
  };
  drop_unused(*old.plan->mutable_bands());
  if (old.plan->has_as_written()) drop_unused(*old.plan->mutable_as_written()->mutable_bands());
}

// A review did not group its conditions into lines.
void from_0_5(const ResultParts& old) {
  if (old.review == nullptr || !old.review->condition_lines().empty()) return;
  for (const v1::Precondition& one : old.review->conditions())
    old.review->add_condition_lines(one.text());
}

void add_finding_kind(v1::Finding& finding) {
  constexpr std::string_view kUnknownBackupCause = "the design states no backup of ";
  constexpr std::string_view kUnknownBackupQuestion = "have a backup, and how old can it be?";
  if (!finding.kind().empty()) return;
  const std::string& id = finding.id();
  const std::size_t end = id.find_first_of(":/");
  finding.set_kind(id.substr(0, end));
  if (end != std::string::npos && id[end] == ':') finding.set_subject(id.substr(end + 1));
  if (finding.cause().contains(kUnknownBackupCause) ||
      finding.question().contains(kUnknownBackupQuestion))
    finding.add_causes()->set_flaw(v1::FLAW_UNKNOWN_BACKUP);
}

void add_data_event(v1::Event& event) {
  if (event.has_data() || event.kind() != v1::EVENT_KIND_COMPONENT) return;
  if (event.text() == "its data is destroyed") event.set_data(v1::DATA_EVENT_DESTROYED);
  if (event.text() == "restored from a backup") event.set_data(v1::DATA_EVENT_RESTORED);
  if (event.text() == "its data is lost for good") event.set_data(v1::DATA_EVENT_GONE);
}

// The text is "001 on AGENT: STEP", and may go on after a comma.
void add_injection_progress(v1::Event& event) {
  constexpr std::array<std::pair<std::string_view, v1::InjectionStep>, 7> kSteps = {
      {{"ordered", v1::INJECTION_STEP_ORDERED},
       {"injected", v1::INJECTION_STEP_INJECTED},
       {"not injected", v1::INJECTION_STEP_REFUSED},
       {"to be reverted", v1::INJECTION_STEP_REVERT_ORDERED},
       {"reverted", v1::INJECTION_STEP_REVERTED},
       {"ended early", v1::INJECTION_STEP_ENDED},
       {"unknown", v1::INJECTION_STEP_UNKNOWN}}};
  const std::string& text = event.text();
  const std::size_t colon = text.find(": ");
  if (event.has_injection() || event.kind() != v1::EVENT_KIND_FAULT || colon == std::string::npos)
    return;
  const std::string head = text.substr(0, colon);
  v1::InjectionProgress& progress = *event.mutable_injection();
  progress.set_id(head.substr(0, head.find(' ')));
  progress.set_agent(head.substr(head.rfind(' ') + 1));
  for (const auto& [words, step] : kSteps) {
    if (std::string_view(text).substr(colon + 2).starts_with(words)) progress.set_step(step);
  }
}

void add_rebuilt_component(v1::PlannedWork& work) {
  constexpr std::string_view kRebuild = "{rebuild: ";
  if (work.has_rebuilds() || !work.action().starts_with(kRebuild)) return;
  const std::string rest = work.action().substr(kRebuild.size());
  work.set_rebuilds(rest.substr(0, rest.find_first_of(",}")));
}

// Estimates a wide band for the rise of the 95th percentile from the other bands and the levels.
void add_tail_bands(const RepeatedPtrField<v1::ServiceLevel>& levels,
                    RepeatedPtrField<v1::Band>& bands) {
  constexpr const char* kTailBand = "added_response_p95";
  constexpr double kRounding = std::numbers::sqrt2;  // levels are rounded up by at most this factor
  std::map<std::string, std::vector<double>> responses;
  for (const v1::ServiceLevel& level : levels) {
    if (level.response_s() > 0) responses[level.capability()].push_back(level.response_s());
  }
  for (const auto& [capability, times] : responses) {
    std::map<std::string, v1::Band> own;
    for (const v1::Band& band : bands) {
      if (band.capability() == capability) own.emplace(band.measure(), band);
    }
    if (own.contains(kTailBand)) continue;
    const double usual = times.front();
    // Where requests fail, the mean delay may come from a few stragglers.
    const bool has_low =
        own.contains("response_p95") && own.contains("added_delay") && own["depth"].high() <= 0;
    const double low = std::min(own["added_delay"].low(), own["response_p95"].low() - usual);
    const double slowest = std::max({std::ranges::max(times) / kRounding,
                                     own["response_p95"].high(), own["tail_response"].high()});
    v1::Band& tail = *bands.Add();
    tail.set_capability(capability);
    tail.set_measure(kTailBand);
    tail.set_low(has_low ? std::max(0.0, low) : 0);
    tail.set_high(slowest - (usual / kRounding));
    tail.set_median((tail.low() + tail.high()) / 2);
    tail.set_share(1);
    tail.set_unit(v1::UNIT_DURATION);
  }
}

// Findings, events and manual steps said only in words what they were.
void from_0_7(const ResultParts& old) {
  if (old.review != nullptr) {
    std::ranges::for_each(*old.review->mutable_findings(), add_finding_kind);
    std::ranges::for_each(*old.review->mutable_unconfirmed(), add_finding_kind);
  }
  if (old.record != nullptr) {
    std::ranges::for_each(*old.record->mutable_events(),
                          old.record->has_game_day() ? add_injection_progress : add_data_event);
  }
  if (old.plan == nullptr) return;
  std::ranges::for_each(*old.plan->mutable_work(), add_rebuilt_component);
  add_tail_bands(old.plan->levels(), *old.plan->mutable_bands());
  if (old.plan->has_as_written()) {
    v1::WrittenPrediction& written = *old.plan->mutable_as_written();
    add_tail_bands(written.levels(), *written.mutable_bands());
  }
}

// A run had only the share of all requests that succeeded, and not the time without service.
void from_0_8(const ResultParts& old) {
  if (old.record == nullptr || old.record->has_game_day() ||
      std::ranges::contains(old.record->measures(), "unserved_time", &v1::Measure::name))
    return;
  for (v1::Measure one : RepeatedPtrField<v1::Measure>(old.record->measures())) {
    if (one.scope() != "capability" || one.name() != "success_ratio") continue;
    one.set_name("unserved_time");
    one.set_value((1 - one.value()) * old.record->horizon_s());
    one.set_unit(v1::UNIT_DURATION);
    *old.record->add_measures() = std::move(one);
  }
}

void mark_one_time_actions(v1::RunRecord& record) {
  for (const v1::InjectionImpact& impact : record.game_day().impacts()) {
    if (impact.unit() != "checks" || !impact.has_from_s() || impact.is_lasting_command()) continue;
    for (v1::Event& event : *record.mutable_events()) {
      if (event.injection().id() == impact.injection() &&
          event.injection().step() == v1::INJECTION_STEP_REVERTED)
        event.mutable_injection()->set_step(v1::INJECTION_STEP_DONE);
    }
  }
}

// A one-time action ended as reverted. The table of a series had no order of its days, and up to
// 0.8 no table had one.
void from_0_9(const ResultParts& old) {
  if (old.record != nullptr) mark_one_time_actions(*old.record);
  if (old.note != nullptr && old.note->injection().touched().is_one_time() &&
      old.note->injection().step() == v1::INJECTION_STEP_REVERTED)
    old.note->mutable_injection()->set_step(v1::INJECTION_STEP_DONE);
  if (old.table == nullptr || !old.table->day_order().empty()) return;
  for (int day = 0; day < old.table->days_size(); ++day)
    old.table->add_day_order(static_cast<std::uint32_t>(day));
}

struct ReleaseStep {
  Release release;
  void (*apply)(const ResultParts& old);
};

constexpr auto kReleaseSteps = std::to_array<ReleaseStep>({
    {{0, 1}, from_0_1},
    {{0, 2}, from_0_2},
    {{0, 3}, from_0_3},
    {{0, 4}, from_0_4},
    {{0, 5}, from_0_5},
    {{0, 7}, from_0_7},
    {{0, 8}, from_0_8},
    {{0, 9}, from_0_9},
});

}  // namespace

void migrate(google::protobuf::Message& result, Release written_by) {
  const ResultParts parts = parts_of(result);
  for (const ReleaseStep& step : kReleaseSteps) {
    step.apply(written_by <= step.release ? parts : ResultParts{.plan = parts.plan});
  }
}

}  // namespace chokepoint::upgrade
