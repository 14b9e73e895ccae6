#include "gameday/verdict/words/plan_briefing.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <regex>
#include <set>
#include <vector>

#include "base/sorted.h"
#include "gameday/plan/extents.h"
#include "gameday/plan/faults/actions.h"
#include "gameday/plan/faults/cluster_faults.h"
#include "gameday/plan/local_data.h"
#include "gameday/plan/outage_limit.h"
#include "gameday/plan/phrases.h"
#include "gameday/plan/service/bands.h"
#include "gameday/plan/watch.h"
#include "gameday/verdict/prediction.h"
#include "gameday/verdict/promise.h"
#include "gameday/verdict/service_bands.h"
#include "gameday/verdict/terms.h"
#include "gameday/verdict/tolerances.h"
#include "gameday/verdict/words/hits.h"
#include "scenarios/model/bounds.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller::words {
namespace {

// "5 s", "4.1 s to 5.7 s" or "up to 5.7 s".
std::string span_text(const v1::Band& band) {
  const std::string low = readable_duration(band.low());
  std::string high = readable_duration(band.high());
  if (low == high) return high;
  return band.low() > 0 ? fmt::format("{} to {}", low, high) : "up to " + high;
}

bool may_stay_down(const Prediction& prediction, const std::string& capability) {
  return std::ranges::any_of(prediction.windows_of(capability), [&](const v1::DownWindow& one) {
    return one.to_s() >= prediction.horizon_s;
  });
}

// Empty if no run harms it.
std::string predicted_harm(const Prediction& prediction, const std::string& capability) {
  const Promise promise = promise_of(prediction, capability);
  std::vector<std::string> harm;
  if (promise.downtime && promise.downtime->high() > 0) {
    const bool is_partial = promise.downtime->measure() == kLostTime;
    harm.push_back((is_partial ? "failed requests equal to an outage of " : "down for ") +
                   span_text(*promise.downtime));
    if (may_stay_down(prediction, capability))
      harm.emplace_back("still down at the end of some runs");
  }
  std::vector<std::string> delays;
  bool is_slow = false;
  for (const auto& [percentile, band] : promise.responses) {
    is_slow = is_slow || band.high() > percentile.jitter_s || band.low() > response_tolerance_s(0);
    if (band.high() <= 0) continue;
    delays.push_back(fmt::format("{} at p{:.0f}", span_text(band), 100 * percentile.rank));
  }
  if (is_slow)
    harm.push_back(fmt::format("slow answers, delayed by {}", fmt::join(delays, " and ")));
  return fmt::to_string(fmt::join(harm, "; "));
}

// The longest outage comes first.
Items predicted_users(const v1::GameDayPlan& plan) {
  if (lacks_prediction(plan))
    return {item(fmt::format("no prediction: {}", kNoPrediction), v1::Briefing::TONE_DOUBTFUL)};
  const Prediction prediction = prediction_of(plan);
  std::vector<v1::Band> outages;
  for (const v1::Band& band : plan.bands()) {
    if (band.measure() == "outage") outages.push_back(band);
  }
  std::ranges::stable_sort(outages, std::greater(), &v1::Band::high);
  SharedSentences sentences;
  std::vector<std::string> unharmed;
  for (const v1::Band& outage : outages) {
    const std::string harm = predicted_harm(prediction, outage.capability());
    if (harm.empty()) {
      unharmed.push_back(outage.capability());
    } else {
      sentences.add(outage.capability(), item(harm, v1::Briefing::TONE_DOUBTFUL));
    }
  }
  for (const std::string& name : unharmed)
    sentences.add(name, item("not affected in any simulated run"));
  return sentences.items();
}

Items predicted_objectives(const v1::GameDayPlan& plan) {
  constexpr std::size_t kMostNames = 3;
  const std::uint32_t runs = predicting_runs(plan);
  Items items;
  std::vector<std::string> met, met_if_short, unpredicted, unobserved, needs_writes;
  if (plan.has_predicts_duplicates()) {
    items.push_back(plan.predicts_duplicates()
                        ? item("retries are predicted to make duplicates", v1::Briefing::TONE_BAD)
                        : item("no duplicates are predicted"));
  }
  for (const v1::PlannedObjective& one : plan.objectives()) {
    const auto missed = std::lround((1 - one.predicted_met()) * runs);
    if (lacks_prediction(plan)) {
      unpredicted.push_back(objective_text(one));
    } else if (missed > 0) {
      items.push_back(item(
          fmt::format("{}: missed in {} of {}", objective_text(one), missed, count_of(runs, "run")),
          v1::Briefing::TONE_BAD));
    } else {
      (one.shortened_by_s() > 0 ? met_if_short : met).push_back(objective_text(one));
    }
    if (!one.capability().empty()) continue;
    const bool is_rpo = one.measure() == "data_lost" && one.has_is_at_risk();
    if (!is_rpo) unobserved.push_back(one.name());
  }
  const Terms terms = terms_of(prediction_of(plan), {});
  for (const v1::PlannedObjective& one : terms.objectives) {
    if (one.measure() == "data_lost" && one.is_at_risk()) needs_writes.push_back(one.name());
  }
  const auto add = [&](const std::vector<std::string>& names, const char* text) {
    if (!names.empty()) items.push_back(item(some_of(names, kMostNames) + ": " + text));
  };
  add(met, "predicted to hold");
  add(met_if_short, "predicted to hold with the shortened fault");
  add(unpredicted, "judged without a prediction");
  add(needs_writes, "can be checked only by a probe with `writes`");
  add(unobserved, "probes cannot observe it");
  return items;
}

// A restart that is left out has a warning.
Items planned_spared(const v1::GameDayPlan& plan) {
  Items items;
  std::set<std::string> told;
  for (const v1::FaultExtent& extent : plan.extents()) {
    for (const v1::Spared& one : extent.spared()) {
      if (one.is_restart() || !told.insert(one.text()).second) continue;
      items.push_back(item(with_next_step(one.text(), one.cure()), v1::Briefing::TONE_DOUBTFUL));
    }
  }
  return items;
}

// As the agents' `limits` and `chokepoint explain` name them.
std::string kinds_of_faults(const v1::GameDayPlan& plan) {
  std::set<std::string> kinds;
  for (const v1::PlannedInjection& one : plan.injections()) {
    const auto* kind =
        v1::PrimitiveFault::descriptor()->FindFieldByNumber(primitive_fault(one).kind_case());
    if (kind != nullptr) kinds.insert(kind->name());
  }
  return kinds.empty() ? "faults" : some_of({kinds.begin(), kinds.end()}, 3);
}

Items closed_connections(const v1::GameDayPlan& plan) {
  std::set<std::string> targets;
  for (const v1::PlannedInjection& one : plan.injections()) {
    const v1::PrimitiveFault fault = primitive_fault(one);
    if (fault.has_http_abort() || fault.has_http_delay() || fault.has_response_loss() ||
        fault.has_rpc_answer())
      targets.insert(one.target());
  }
  if (targets.empty()) return {};
  return {item(fmt::format("idle connections to {} that would pass the fault",
                           some_of({targets.begin(), targets.end()})))};
}

Items local_data(const v1::GameDayPlan& plan) {
  Items items;
  if (!plan.deleted_data().empty()) {
    items.push_back(
        item(fmt::format("is DELETED with these pods: {}", fmt::join(plan.deleted_data(), ", ")),
             v1::Briefing::TONE_BAD));
  }
  if (!plan.kept_data().empty()) {
    items.push_back(
        item(with_next_step(
                 fmt::format("stays, because these pods are spared: {}. So the system cannot hold",
                             fmt::join(plan.kept_data(), ", ")),
                 kAllowDataLoss),
             v1::Briefing::TONE_DOUBTFUL));
  }
  return items;
}

Items manual_steps(const v1::GameDayPlan& plan) {
  Items items;
  for (const v1::PlannedWork& one : plan.work()) {
    const std::string from = moment(one.from_s());
    const std::string to = moment(one.to_s());
    const std::string when = from == to ? "at " + to : fmt::format("from {} to {}", from, to);
    items.push_back(item(fmt::format("{}: {}", when, manual_step_text(one))));
  }
  return items;
}

Items stops(const v1::GameDayPlan& plan, const std::string& abort) {
  const v1::Guards& guards = plan.deployment().guards();
  std::vector<std::string> events;
  if (guards.stop_on_failure()) {
    events.emplace_back(plan.deployment().budget().empty()
                            ? "an outage outlasts its rto"
                            : "an outage outlasts its budget or rto");
  } else {
    events.push_back(
        fmt::format("unpredicted harm lasts {}{}", readable_duration(guards.outside_band()),
                    guards.tolerate_within_objectives() ? " and exceeds an objective" : ""));
  }
  if (!guards.never_down().empty()) {
    events.push_back(fmt::format("{} is down", fmt::join(guards.never_down(), " or ")));
  }
  if (!guards.checks().empty()) {
    events.push_back(
        fmt::format("the check {} fails", fmt::join(sorted_names(guards.checks()), " or ")));
  }
  events.push_back("an agent is silent for " + readable_duration(guards.agent_lost()));
  return {item(abort + " aborts it, and reverts all faults"),
          item(fmt::format("guards abort it if {}, or a fault cannot be verified",
                           fmt::join(events, ", ")))};
}

// Whatever the prediction says.
Items allowed_harm(const v1::GameDayPlan& plan) {
  const v1::Guards& guards = plan.deployment().guards();
  if (!guards.stop_on_failure()) return {};
  std::map<double, std::vector<std::string>, std::greater<>> by_length;
  for (const std::string& name : sorted_names(plan.deployment().probes())) {
    if (!std::ranges::contains(guards.never_down(), name))
      by_length[std::ceil(longest_allowed_outage_s(plan, name))].push_back(name);
  }
  Items items;
  for (const auto& [length_s, names] : by_length) {
    items.push_back(item(fmt::format("{}: down for {}, plus the time to recover", some_of(names),
                                     readable_duration(length_s))));
  }
  return items;
}

Items plan_warnings(const v1::GameDayPlan& plan) {
  Items items;
  for (const std::string& warning : plan.warnings()) {
    // A killed pod returns at once, which often costs the verdict.
    items.push_back(!plan.deployment().has_cluster() && is_about_restart(warning, plan.extents())
                        ? detail(warning)
                        : item(warning, v1::Briefing::TONE_DOUBTFUL));
  }
  return items;
}

Items plan_corrections(const v1::GameDayPlan& plan) {
  Items items;
  for (const v1::Correction& one : plan.corrections()) {
    items.push_back(item(with_next_step(
        one.text(), one.overrides().empty() ? "the prediction is not corrected" : "")));
  }
  return items;
}

}  // namespace

std::string objective_text(const v1::PlannedObjective& objective) {
  v1::Bounds bounds;
  if (objective.has_at_least()) bounds.mutable_least()->set_value(objective.at_least());
  if (objective.has_at_most()) bounds.mutable_most()->set_value(objective.at_most());
  if (!bounds.has_least() && !bounds.has_most()) return objective.name();
  return fmt::format("{} ({})", objective.name(),
                     readable_text(in_words(bounds, objective.unit())));
}

std::string manual_step_text(const v1::PlannedWork& step) {
  static const std::regex kSyntax(R"([{}\[\]:"]|,(?= \w+:))");
  const bool is_of_team = step.by().contains('/');
  return std::regex_replace(step.action(), kSyntax, "") +
         (is_of_team ? " (" + step.by() + ")" : "");
}

v1::Briefing plan_briefing(const v1::GameDayPlan& plan, const std::string& abort) {
  v1::Briefing briefing;
  const std::string faults = some_of({plan.faults().begin(), plan.faults().end()});
  briefing.set_title(faults.empty() ? "Plan" : "Plan for " + faults);
  const std::string where = plan.deployment().has_cluster()
                                ? "in its cluster"
                                : fmt::format("with {} on {}{}", kinds_of_faults(plan),
                                              count_of(plan.agents_hit(), "agent"),
                                              plan.agents_hit() > 1 ? " at once" : "");
  const bool may_end_sooner = std::ranges::any_of(plan.injections(), [](const auto& one) {
    return ends_by_itself(cluster_fault(one).value_or(v1::ClusterFault()));
  });
  briefing.set_subject(fmt::format(
      "{}: {} {}, {}{}", design_on(plan.scenario(), plan.variant(), plan.deployment().deployment()),
      may_end_sooner ? "up to" : "about", readable_duration(length_of(plan)), where,
      plan.pace() == 1
          ? ""
          : fmt::format("; pace {}x, so users' times are scenario time", plan.pace())));
  add_part("hits", 3, planned_hits(plan), briefing);
  add_part("local data", kAll, local_data(plan), briefing);
  add_part("left alone", 1, left_alone({plan.injections().begin(), plan.injections().end()}),
           briefing);
  add_part("closes", 1, closed_connections(plan), briefing);
  add_part("spares", 2, planned_spared(plan), briefing);
  add_part("by hand", kAll, manual_steps(plan), briefing);
  add_part("predicted", 2, predicted_users(plan), briefing);
  add_part("at worst", 1, allowed_harm(plan), briefing);
  add_part("objectives", 1, predicted_objectives(plan), briefing);
  add_part("differences", 1, plan_corrections(plan), briefing);
  add_part("warnings", 3, plan_warnings(plan), briefing);
  add_part("to stop it", kAll, stops(plan, abort), briefing);
  return briefing;
}

}  // namespace chokepoint::controller::words
