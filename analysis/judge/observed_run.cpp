#include "analysis/judge/observed_run.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <string_view>

#include "analysis/judge/judge.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/objectives.h"
#include "analysis/judge/record/statements.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/judge/wrong_data.h"
#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/model/objectives.h"

namespace chokepoint::sim {
namespace {

// Writes an observation as the design and the record of a simulated run.
class ObservedWriter {
 public:
  explicit ObservedWriter(const ObservedRun& run) : run_(run) {
    *record_.mutable_game_day() = run.record.game_day();
    *record_.mutable_samples() = run.record.samples();
    *record_.mutable_injections() = run.record.injections();
    record_.set_horizon_s(run.record.horizon_s());
    for (const auto& [name, span] : run.faults) add_interval("fault", name, "injected", span);
    for (const auto& [name, seen] : run.capabilities) {
      *(*design_.mutable_capabilities())[name].mutable_slo() = seen.slo;
      add_outages(name, seen);
      add_measure("capability", name, "unserved_time", seen.lost_s);
      add_response_times(name, seen);
      add_lost_writes(name, seen);
    }
  }

  const v1::Scenario& design() const { return design_; }
  const v1::RunRecord& record() const { return record_; }

 private:
  void add_interval(const char* scope, const std::string& subject, const char* state,
                    TimeSpan span) {
    if (span.to_s <= span.from_s) return;
    v1::Interval& interval = *record_.add_intervals();
    interval.set_scope(scope);
    interval.set_subject(subject);
    interval.set_state(state);
    interval.set_from_s(span.from_s);
    interval.set_to_s(span.to_s);
  }

  void add_measure(const char* scope, const std::string& subject, std::string_view name,
                   double value) {
    v1::Measure& measure = *record_.add_measures();
    measure.set_scope(scope);
    measure.set_subject(subject);
    measure.set_name(std::string(name));
    measure.set_value(value);
  }

  v1::Column* column_of(const std::string& capability, std::string_view metric) {
    for (v1::Column& column : *record_.mutable_samples()->mutable_columns()) {
      if (column.subject() == capability && column.metric() == metric) return &column;
    }
    return nullptr;
  }

  void add_outages(const std::string& capability, const ObservedCapability& seen) {
    double longest = 0;
    for (const v1::Interval& one : run_.record.intervals()) {
      if (one.scope() != "capability" || one.subject() != capability || one.state() != "down")
        continue;
      const double to_s = std::min(one.to_s(), seen.down_until_s.value_or(one.to_s()));
      add_interval("capability", capability, "down", {one.from_s(), to_s});
      longest = std::max(longest, to_s - one.from_s());
    }
    add_measure("capability", capability, "longest_outage", longest);
  }

  void add_response_times(const std::string& capability, const ObservedCapability& seen) {
    if (!seen.slo.has_p95()) return;
    if (!run_.is_whole) return add_fast_samples(capability, seen);
    for (const v1::Measure& measure : run_.record.measures()) {
      if (measure.subject() == capability && measure.name() == "response_p95")
        add_measure("capability", capability, measure.name(), measure.value());
    }
  }

  // The answers of the time until the planned end of the faults, and of the sample after it.
  void add_fast_samples(const std::string& capability, const ObservedCapability& seen) {
    v1::Column* succeeded = column_of(capability, "succeeded");
    const double step = record_.samples().step_s();
    if (succeeded == nullptr || seen.test_every_s <= 0 || step <= 0) return;
    double end_s = 0;
    for (const auto& [name, span] : run_.faults)
      end_s = std::max({end_s, span.to_s, span.from_s + kShortestP95Span});
    // Tests that have waited for less than the limit, or that are not in a sample yet.
    if (!run_.record.game_day().recovery().users_are_back() && !succeeded->values().empty())
      *succeeded->mutable_values()->rbegin() += (seen.slo.p95() + step) / seen.test_every_s;
    while (succeeded->values_size() * step < end_s + step)
      succeeded->add_values(step / seen.test_every_s);
  }

  // A probe cannot tell which component lost a write, so each capability gets one of its own.
  void add_lost_writes(const std::string& capability, const ObservedCapability& seen) {
    if (seen.lost_writes_s <= 0) return;
    const std::string store = "data of " + capability;
    (*design_.mutable_components())[store];
    design_.mutable_capabilities()->at(capability).add_needs()->set_name(store);
    add_measure("component", store, findings::kLostWrites, seen.lost_writes_s);
  }

  const ObservedRun& run_;
  v1::Scenario design_;
  v1::RunRecord record_;
};

std::string capitalized_sentence(std::string text) {
  if (text.empty()) return text;
  text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text.ends_with('.') ? text : text + ".";
}

}  // namespace

ObservedJudgement judge_observed(const ObservedRun& run) {
  const ObservedWriter written(run);
  ObservedJudgement result{.judgement = judgement_of(written.design(), written.record(), {}),
                           .broken = {}};
  for (const v1::CapabilityHarm& one : result.judgement.harm().capabilities()) {
    if (one.has_rto_s()) result.broken.push_back(objective_name("rto", one.capability()));
    if (one.is_too_slow()) result.broken.push_back(objective_name("p95", one.capability()));
  }
  for (const auto& [name, seen] : run.capabilities) {
    if (const auto rpo = missed_by_measure(written.design(), written.record(), "rpo", name))
      result.broken.push_back(rpo->name());
  }
  return result;
}

void fail_on_wrong_data(const v1::GameDayOrigin& day, v1::Judgement& judgement) {
  std::string reason;
  for (const std::string& one : wrong_data_in(day))
    reason += (reason.empty() ? "" : " ") + capitalized_sentence(one);
  if (reason.empty()) return;
  if (judgement.answer() == v1::ANSWER_FAILS) reason += " " + judgement.reason();
  judgement.set_answer(v1::ANSWER_FAILS);
  judgement.set_reason(reason);
  judgement.mutable_harm()->set_text(reason.substr(0, reason.size() - 1));
}

void add_open_points(std::span<const v1::OpenPoint> points, v1::Judgement& judgement) {
  judgement.mutable_open_points()->Add(points.begin(), points.end());
  if (points.empty() || judgement.answer() == v1::ANSWER_FAILS) return;
  const v1::OpenPoint& first = points.front();
  const std::string doubt =
      first.objective().empty()
          ? first.text()
          : fmt::format("the {} is unknown: {}", first.objective(), first.text());
  judgement.set_answer(v1::ANSWER_UNKNOWN);
  judgement.set_reason(
      fmt::format("{} {}", capitalized_sentence(doubt), capitalized_sentence(first.cure())));
}

}  // namespace chokepoint::sim
