// What keeps a team from repairing something: it is absent, or waits for what has failed too.
#include <algorithm>

#include "base/sorted.h"
#include "sim/actors/team.h"
#include "sim/components/component.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

constexpr double kSameTime = 1e-3;  // seconds

bool has_own_fault(const Entity& entity) {
  return std::ranges::any_of(entity.effects(),
                             [](const Effect& effect) { return is_repairable(effect.state); });
}

// False where the action is known to change nothing at the moment.
bool would_help(const World& world, const v1::Step& step) {
  const auto [state, target] = state_of(step);
  if (state == v1::STATE_UNSPECIFIED) return true;
  const auto* component = dynamic_cast<const Component*>(&world.entity(target));
  if (component == nullptr) return true;
  const v1::Component& spec = component->spec();
  const auto& replicas = component->replicas();
  switch (state) {
    case v1::STATE_PAUSED:  // it prevents a loss, and ends no outage
      return !spec.has_funds() && !spec.has_lending() && spec.members().empty();
    case v1::STATE_RESTARTED:
      return replicas.empty() || std::ranges::any_of(replicas, [](const auto& one) {
               return one->rack() == nullptr || one->rack()->is_in_reach();
             });
    case v1::STATE_REPAIRED:
      return has_own_fault(*component) || spec.has_queue() || spec.has_standby() ||
             !spec.members().empty() ||
             std::ranges::any_of(replicas, [](const auto& one) { return has_own_fault(*one); });
    default:
      return true;
  }
}

}  // namespace

// The target of its action, or the component that the target is a part of; and the faults that end
// with the step.
std::vector<std::string> Team::helped_by(const Work& work) const {
  const v1::Scenario& scenario = world_.scenario;
  std::vector<std::string> subjects;
  if (const std::string target = state_of(*work.spec).of + work.spec->set(); !target.empty()) {
    const std::string whole = target.substr(0, target.find('/'));
    subjects.push_back(scenario.components().contains(whole) ? whole : target);
  }
  for (const std::string& name : sorted_names(scenario.faults())) {
    const v1::Fault& fault = scenario.faults().at(name);
    if (fault.has_until() && subjects_of(fault.until()).contains(work.progress->name()))
      subjects.push_back(name);
  }
  return subjects;
}

void Team::note_obstacles() {
  Delays known;
  for (const auto& [step, work] : runbook_) {
    if (work.helps.empty()) continue;
    Delay delay = delay_of(work, known);
    delay.causes.add(work.skipped_for);
    if (!delay.causes.empty() && !would_help(world_, *work.spec)) delay.causes = {};
    for (const std::string& subject : work.helps) {
      world_.recorder.obstruct(subject, work.progress->name(), delay.causes, delay.takes);
    }
  }
}

// Until the runbook begins.
Team::Delay Team::delay_of_round() const {
  if (is_watching_) return {watches_->awaited(), mean_of(spec_.detection())};
  return {is_called_ ? causes_of(v1::STATE_DOWN) : Causes()};
}

// Only the longest way through the steps before it delays a step (critical path).
const Team::Delay& Team::delay_of(const Work& work, Delays& known) {
  if (const auto found = known.find(&work); found != known.end()) return found->second;
  const bool is_next_round = is_watching_ || is_called_;
  Delay delay;
  if (!is_next_round && work.is_over) return known[&work] = delay;
  if (!is_next_round && work.progress->has_started()) {
    delay.takes = std::max(0.0, work.acts_at - now());
    // The step ends when its action has worked.
    const std::string target = state_of(*work.spec).of;
    if (delay.takes <= 0 && world_.scenario.components().contains(target))
      delay.causes = static_cast<const Component&>(world_.entity(target)).obstacles_to_start();
    return known[&work] = delay;
  }
  bool is_its_turn = !is_next_round;
  if (is_next_round) delay = delay_of_round();
  for (const std::string& name : work.spec->after()) {
    delay.takes = std::max(delay.takes, delay_of(runbook_.at(name), known).takes);
    is_its_turn &= runbook_.at(name).is_over;
  }
  for (const std::string& name : work.spec->after()) {
    const Delay& before = delay_of(runbook_.at(name), known);
    const double slack = delay.takes - before.takes;
    if (slack < kSameTime) {
      delay.causes.add(before.causes);
    } else if (!before.causes.empty() && !is_next_round) {
      update_at(now() + slack);
    }
  }
  if (is_its_turn) {
    delay.causes.add(causes_of(v1::STATE_DOWN));
    if (work.when != nullptr) delay.causes.add(work.when->awaited());
  }
  delay.takes += mean_of(work.spec->takes());
  return known[&work] = delay;
}

}  // namespace chokepoint::sim
