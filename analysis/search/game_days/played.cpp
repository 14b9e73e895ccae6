#include "analysis/search/game_days/played.h"

#include <fmt/format.h>
#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "analysis/judge/record/played_design.h"
#include "base/sorted.h"
#include "scenarios/model/corrections.h"
#include "scenarios/model/learned_values.h"
#include "scenarios/model/origins.h"

namespace chokepoint::sim {
namespace {

std::string system_digest(v1::Scenario design) {
  design.clear_start();
  design.clear_default_objectives();  // a bad day brings its own
  for (auto& [name, spec] : *design.mutable_components()) {
    if (spec.has_quorum()) spec.mutable_quorum()->clear_first_leader();
    // After a failover, the primary and a standby have changed places.
    if (spec.has_standby() && spec.replicas().most() == 1) {
      spec.mutable_in()->MergeFrom(spec.standby().in());
      spec.mutable_standby()->clear_in();
    }
    std::sort(spec.mutable_in()->begin(), spec.mutable_in()->end());
    // Origins do not keep the order in which a measurement added needs.
    std::sort(
        spec.mutable_needs()->pointer_begin(), spec.mutable_needs()->pointer_end(),
        [](const v1::Need* one, const v1::Need* other) { return one->name() < other->name(); });
  }
  return played_digest(std::move(design), {});
}

// Empty if the changes do not apply.
std::string digest_with(const ReviewedDesign& design, Selection selection,
                        const std::vector<std::string>& changes = {}) {
  selection.overrides.insert(selection.overrides.end(), changes.begin(), changes.end());
  LoadResult loaded = design.load(selection);
  return loaded.errors.empty() ? system_digest(std::move(loaded.scenario)) : "";
}

// Whether `later` is `earlier` with the values of its calibration, and nothing else.
bool is_calibration_of(const ReviewedDesign& design, const Selection& later,
                       const Selection& earlier) {
  const std::vector<std::string> values = learned_values(design.load(later).scenario);
  const std::string digest = digest_with(design, later);
  if (values.empty() || digest != digest_with(design, earlier, values)) return false;
  // A variant that changes just these values is a design of its own.
  return earlier.variant.empty() || digest != digest_with(design, {}, values) ||
         !learned_values(design.load(earlier).scenario).empty();
}

bool is_same_system(const ReviewedDesign& design, Selection played, const v1::RunRecord& record) {
  for (const v1::Correction& correction : record.game_day().corrections()) {
    if (moves_copies(correction)) continue;
    for (const std::string& change : correction.overrides()) std::erase(played.overrides, change);
  }
  const LoadResult loaded = design.load(played);
  for (const auto& [name, origin] : loaded.scenario.origins()) {
    if (origin.type() != kPlannedPlatformOrigin) continue;
    const std::string key = "." + name + "=";
    std::erase_if(played.overrides,
                  [&](const std::string& change) { return change.contains(key); });
  }
  // The planner drops the default rollout, because agents replace all files at once.
  std::erase_if(played.overrides,
                [](const std::string& change) { return change.ends_with(".rollout.over=0s"); });
  return digest_with(design, played) == digest_with(design, design.selection) ||
         is_calibration_of(design, design.selection, played) ||
         is_calibration_of(design, played, design.selection);
}

// Each measurement changes its variant, but repairs nothing in staging.
bool has_failed_in_measured(const v1::Scenario& played, const v1::RunRecord& record) {
  return record.judgement().answer() == v1::ANSWER_FAILS && !record.variant().empty() &&
         std::ranges::any_of(played.origins(),
                             [](const auto& one) { return one.second.type() == kTrialOrigin; });
}

// Replicas are alike, so a search tries only the first, or the component if it has only one.
v1::Fault on_first_replica(v1::Fault fault, const v1::Scenario& scenario) {
  if (fault.down().of_size() != 1) return fault;
  const std::string& target = fault.down().of(0);
  const std::string owner = owner_of(scenario, target);
  if (owner.empty() || owner == target ||
      target.find_first_not_of("0123456789", owner.size() + 1) != std::string::npos) {
    return fault;
  }
  const bool is_single = scenario.components().at(owner).replicas().most() == 1;
  fault.mutable_down()->set_of(0, is_single ? owner : owner + "/0");
  return fault;
}

Failures failures_equal_to(const v1::Fault& fault, const v1::Scenario& scenario,
                           const v1::SearchReport& report) {
  const auto* state = v1::Fault::descriptor()->FindFieldByNumber(fault.state_case());
  if (state == nullptr) return {};
  const auto& targets =
      dynamic_cast<const v1::Names&>(v1::Fault::GetReflection()->GetMessage(fault, state)).of();
  if (targets.empty()) return {};
  const std::string owner = owner_of(scenario, targets[0]);
  const v1::Fault wanted = without_times(fault);
  Failures found;
  for (const v1::Candidate& one : report.candidates()) {
    if (one.kind() != kinds::kFault && one.name() != targets[0] && one.name() != owner) continue;
    const auto faults = faults_of(scenario, {one});
    if (faults.size() == 1 && one.kind() != kinds::kRestart &&
        google::protobuf::util::MessageDifferencer::Equals(without_times(faults.begin()->second),
                                                           wanted)) {
      found.push_back(one);
    }
  }
  return found;
}

}  // namespace

v1::Fault without_times(v1::Fault fault) {
  fault.clear_at();
  fault.clear_every();
  fault.clear_for_();
  fault.clear_chance();
  fault.clear_fades_over();
  return fault;
}

std::set<std::string> injected_faults(const v1::RunRecord& record) {
  std::set<std::string> names;
  for (const v1::Injection& injection : record.injections()) names.insert(injection.fault());
  return names;
}

TimeSpan injected_span(const v1::RunRecord& record) {
  TimeSpan span{record.horizon_s(), record.horizon_s()};
  for (const v1::Injection& one : record.injections()) {
    double& time = one.is_reverted() ? span.to_s : span.from_s;
    time = std::min(time, one.at_s());
  }
  return span;
}

ChosenFaults chosen_faults(const ReviewedDesign& design, const v1::Scenario& today,
                           const v1::RunRecord& record) {
  if (record.scenario() != today.scenario()) {
    return {.objection = fmt::format("the scenario was '{}'", record.scenario())};
  }
  ReloadedScenario reloaded = reload_played(played_scenario(record), design.load);
  Selection& selection = reloaded.selection;
  const LoadResult& played = reloaded.loaded;
  if (!played.errors.empty() ||
      (!reloaded.is_unchanged && !has_failed_in_measured(played.scenario, record))) {
    return {.objection = "the scenario has changed since"};
  }
  if (!is_same_system(design, selection, record)) {
    return {.objection = record.variant() != design.selection.variant
                             ? fmt::format("the design was '{}'",
                                           record.variant().empty() ? "base" : record.variant())
                             : "--set, or a difference in staging, made it another design"};
  }
  const std::set<std::string> names = injected_faults(record);
  // Agents imitate the loss of a place by cutting it off, and the planner predicts that.
  std::erase_if(selection.overrides, [&](const std::string& change) {
    return std::ranges::any_of(names, [&](const std::string& name) {
      return change.starts_with("faults." + name + ".cut_off=[");
    });
  });
  const LoadResult chosen = design.load(selection);
  ChosenFaults found;
  for (const auto& name : names) {
    const auto fault = played.scenario.faults().find(name);
    if (fault == played.scenario.faults().end()) continue;
    const auto written = chosen.scenario.faults().find(name);
    const bool is_loss =
        written != chosen.scenario.faults().end() &&
        std::ranges::equal(written->second.down().of(), fault->second.cut_off().of());
    found.faults.push_back(is_loss && fault->second.has_cut_off() ? written->second
                                                                  : fault->second);
  }
  if (found.faults.empty()) found.objection = "no fault was injected";
  return found;
}

Failures failures_like(const v1::Fault& fault, const v1::Scenario& scenario,
                       const v1::SearchReport& report) {
  Failures exact = failures_equal_to(fault, scenario, report);
  if (!exact.empty()) return exact;
  return failures_equal_to(on_first_replica(fault, scenario), scenario, report);
}

}  // namespace chokepoint::sim
