#include "gameday/plan/faults/schedule.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <limits>
#include <map>
#include <set>

#include "analysis/judge/record/played_design.h"
#include "analysis/judge/record/thresholds.h"
#include "scenarios/model/objectives.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/steady.h"

namespace chokepoint::controller {
namespace {

constexpr double kBaselineSeconds = 10;  // real time before the first fault
constexpr double kLongestWait = 60;      // a fault with a later time is moved
constexpr double kLongestRecovery = 300;

// When a chosen fault is active, in scenario seconds.
struct FaultSpan {
  std::string name;
  double from = 0;
  double to = 0;
  bool loses_repeats = false;  // they would come after the game day

  double length() const { return to - from; }
};

// Overrides are written in milliseconds. Rounding must not make adjacent faults overlap.
double rounded_to_ms(double seconds) { return std::round(seconds * 1000) / 1000; }

FaultSpan written_span(const std::string& name, const v1::Fault& fault, double at) {
  constexpr double kMoment = 0.001;
  const double length = fault.has_for_() || fault.has_empty()
                            ? longest_of(fault.for_()) + fault.fades_over()
                            : std::numeric_limits<double>::infinity();
  const double from = rounded_to_ms(at);
  return {name, from, rounded_to_ms(from + std::max(kMoment, length))};
}

// Each start and each end of a fault begins a stage. Only the lengths of stages change, so the
// faults keep their order and overlaps. No stage lasts longer than `duration`, and no fault less.
void resize_stages(std::vector<FaultSpan>& spans, double duration, double longest_pause) {
  std::map<double, double> lengths;  // by the written start of the stage
  for (const FaultSpan& span : spans) lengths.insert({{span.from, 0}, {span.to, 0}});
  for (auto stage = lengths.begin(); std::next(stage) != lengths.end(); ++stage) {
    const bool is_pause = std::ranges::none_of(spans, [&](const FaultSpan& span) {
      return span.from <= stage->first && stage->first < span.to;
    });
    stage->second =
        std::min(std::next(stage)->first - stage->first, is_pause ? longest_pause : duration);
  }
  const auto between = [&](double from, double to) {
    double sum = 0;
    for (auto stage = lengths.find(from); stage->first < to; ++stage) sum += stage->second;
    return sum;
  };
  std::vector<FaultSpan> shortest_first = spans;
  std::ranges::stable_sort(shortest_first, {}, &FaultSpan::length);
  for (const FaultSpan& span : shortest_first) {
    const double factor = std::max(1.0, duration / between(span.from, span.to));
    for (auto stage = lengths.find(span.from); stage->first < span.to; ++stage)
      stage->second *= factor;
  }
  const double first = lengths.begin()->first;
  for (FaultSpan& span : spans) {
    span.from = rounded_to_ms(first + between(first, span.from));
    span.to = rounded_to_ms(first + between(first, span.to));
  }
}

// When the last fault ends, or begins if it has no end.
double last_change(const std::vector<FaultSpan>& spans) {
  double last = 0;
  for (const FaultSpan& span : spans)
    last = std::max(last, std::isinf(span.to) ? span.from : span.to);
  return last;
}

Status apply_duration(const v1::Scenario& scenario, const FaultChoice& choice,
                      std::vector<FaultSpan>& spans) {
  if (!choice.duration) return Ok{};
  const double duration = *choice.duration;
  if (std::ranges::all_of(spans, [&](const FaultSpan& one) { return one.from == spans[0].from; })) {
    for (FaultSpan& span : spans) span.to = span.from + duration;
    return Ok{};
  }
  const double written_end = last_change(spans);
  // A pause stays long enough for a recovery within each `rto`.
  resize_stages(spans, duration, std::max(duration, finding_duration_s(scenario, choice.pace)));
  if (!choice.faults.empty()) return Ok{};  // a named fault happens once
  const double end = last_change(spans);
  for (FaultSpan& span : spans) {
    const v1::Fault& fault = scenario.faults().at(span.name);
    if (!fault.has_every()) continue;
    const double written_repeat = fault.at() + fault.every();
    const double repeat = span.from + fault.every();
    const bool is_beyond_horizon = scenario.has_horizon() && written_repeat >= scenario.horizon();
    const bool is_after_others = written_repeat >= written_end;
    span.loses_repeats = is_beyond_horizon || (is_after_others && repeat >= end + kLongestRecovery);
    if (span.loses_repeats || (is_after_others && repeat >= end)) continue;
    return Error{.message = fmt::format(
                     "--for cannot keep the order and overlaps of the faults, because '{}' repeats",
                     span.name),
                 .hint = "name each fault with --fault, which plays it once, or omit --for"};
  }
  return Ok{};
}

}  // namespace

double longest_of(const v1::DrawnDuration& duration) {
  return std::max({duration.to(), duration.mean(), duration.median()});
}

Result<std::vector<std::string>> schedule_overrides(const v1::Scenario& scenario,
                                                    const FaultChoice& choice) {
  std::set<std::string> chosen;
  double first = std::numeric_limits<double>::infinity();
  for (const auto& [name, fault] : scenario.faults()) {
    if (choice.faults.empty() ? fault.has_at() : std::ranges::contains(choice.faults, name)) {
      chosen.insert(name);
      if (fault.has_at()) first = std::min(first, fault.at());
    }
  }
  std::vector<std::string> overrides = sim::disable_other_faults(scenario, chosen);
  const bool has_others = !choice.is_exclusive && !overrides.empty();
  if (has_others) overrides.clear();
  const double start = std::min(kBaselineSeconds * choice.pace, steady_at(scenario));
  const bool is_moved = !choice.faults.empty() && !has_others && first > kLongestWait * choice.pace;
  const double shift = is_moved ? start - first : 0;
  std::vector<FaultSpan> spans;
  for (const std::string& name : chosen) {
    const v1::Fault& fault = scenario.faults().at(name);
    spans.push_back(written_span(name, fault, fault.has_at() ? fault.at() + shift : start));
  }
  if (Status applied = apply_duration(scenario, choice, spans); !applied) return applied.error();
  for (const FaultSpan& span : spans) {
    const v1::Fault& fault = scenario.faults().at(span.name);
    const auto set = [&](const char* field, double seconds) {
      overrides.push_back(
          fmt::format("faults.{}.{}={}", span.name, field, format_duration(seconds)));
    };
    if (!fault.has_at() || span.from != fault.at()) set("at", span.from);
    if (!choice.duration) continue;
    set("for", span.length());
    if (fault.fades_over() > 0) set("fades_over", 0);
    if (span.loses_repeats) overrides.push_back(fmt::format("faults.{}.every=null", span.name));
  }
  return overrides;
}

double finding_duration_s(const v1::Scenario& scenario, double pace) {
  constexpr double kShortestFinding = 60;
  constexpr double kFindingMargin = 30;  // harm can begin late, and spare some requests
  constexpr double kLongestRto = 600;
  double duration = kShortestFinding;
  for (const auto& [name, capability] : scenario.capabilities()) {
    const v1::Slo slo = objectives_of(scenario, capability);
    const double rto = slo.has_rto() ? slo.rto() : sim::kDefaultRto;
    if (rto <= kLongestRto * pace) duration = std::max(duration, rto + kFindingMargin);
  }
  return duration;
}

std::optional<double> recovered_at(const std::vector<v1::RunRecord>& records) {
  double last_action = 0;
  double last_harm = 0;
  for (const v1::RunRecord& record : records) {
    for (const v1::Event& event : record.events()) {
      if (event.kind() == v1::EVENT_KIND_FAULT || event.kind() == v1::EVENT_KIND_TEAM) {
        last_action = std::max(last_action, event.at_s());
      }
    }
    for (const v1::Interval& interval : record.intervals()) {
      if (interval.scope() == "fault" && interval.to_s() >= record.horizon_s()) return std::nullopt;
      if (interval.scope() == "capability" && interval.state() != "up") {
        // A capability that is degraded for good says nothing about the recovery.
        const bool is_lasting = interval.to_s() >= record.horizon_s();
        if (is_lasting && interval.state() != "down") continue;
        last_harm = std::max(last_harm,
                             is_lasting ? std::min(interval.to_s(), last_action + kLongestRecovery)
                                        : interval.to_s());
      }
    }
  }
  return std::max(last_action, last_harm);
}

}  // namespace chokepoint::controller
