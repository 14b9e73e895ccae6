#include "gameday/plan/extents.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "base/sorted.h"
#include "gameday/plan/exposure.h"
#include "gameday/plan/objectives.h"
#include "scenarios/model/fault_methods.h"
#include "scenarios/model/places.h"

namespace chokepoint::controller {
namespace {

const v1::Names& named_targets(const v1::Fault& fault) {
  const auto* field = v1::Fault::descriptor()->FindFieldByNumber(fault.state_case());
  return dynamic_cast<const v1::Names&>(v1::Fault::GetReflection()->GetMessage(fault, field));
}

}  // namespace

FaultExtents::FaultExtents(const v1::Scenario& written, const v1::Scenario& played,
                           const v1::RunRecord& run) {
  std::map<std::string, std::vector<std::string>> hit;  // by fault
  for (const v1::Injection& injection : run.injections()) {
    if (played.faults().contains(injection.fault()))
      hit[injection.fault()].push_back(injection.target());
  }
  for (const auto& [name, targets] : hit) {
    const v1::Fault& fault = played.faults().at(name);
    v1::FaultExtent& extent = extents_.emplace_back();
    extent.set_fault(name);
    extent.set_state(static_cast<v1::State>(fault.state_case()));
    *extent.mutable_targets() = named_targets(fault).of();
    extent.set_shortened_by_s(shortening_of(name, written, played));
    for (const std::string& capability : sorted_names(played.capabilities())) {
      if (can_harm(played, run, capability, name)) extent.add_capabilities(capability);
    }
    const auto has_effects = [&](const std::string& target) {
      return !played.components().at(callee_of_target(target)).idempotent();
    };
    if (loses_answers(fault) && std::ranges::any_of(targets, has_effects))
      extent.set_can_duplicate(true);
    hit_.push_back(targets);
  }
}

bool FaultExtents::add(const Difference& difference) {
  // Paths of replicas and needs nest like those of places.
  const auto is_spared = [&](const std::string& target) {
    if (std::ranges::contains(difference.spared_calls, target)) return true;
    return std::ranges::any_of(difference.spared_targets, [&](const std::string& spared) {
      return places_overlap(spared, target);
    });
  };
  bool is_milder = false;
  for (std::size_t i = 0; i < extents_.size(); ++i) {
    v1::FaultExtent& extent = extents_[i];
    if (!std::ranges::contains(difference.milder_faults, extent.fault()) &&
        std::ranges::none_of(hit_[i], is_spared)) {
      continue;
    }
    is_milder = !difference.spares_only_restart;
    if (std::ranges::contains(extent.spared(), difference.text, &v1::Spared::text)) continue;
    v1::Spared& spared = *extent.add_spared();
    spared.set_text(difference.text);
    spared.set_cure(difference.advice);
    spared.set_is_restart(difference.spares_only_restart);
    if (difference.is_stand_in) spared.set_is_stand_in(true);
  }
  return is_milder;
}

void set_extent_times(v1::GameDayPlan& plan) {
  for (v1::FaultExtent& extent : *plan.mutable_extents()) {
    for (const v1::PlannedInjection& one : plan.injections()) {
      if (one.cause() != extent.fault()) continue;
      const double from_s = one.at_s() * plan.pace();
      extent.set_from_s(extent.to_s() > 0 ? std::min(extent.from_s(), from_s) : from_s);
      extent.set_to_s(std::max(extent.to_s(), from_s + one.duration_s() * plan.pace()));
    }
  }
}

}  // namespace chokepoint::controller
