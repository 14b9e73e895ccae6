#include "sim/results/stress.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <string>

#include "sim/components/component.h"
#include "sim/traffic/engine.h"
#include "sim/users/requests.h"

namespace chokepoint::sim {
namespace {

ComponentStress stress_by_requests(const Component& component, const Requests& requests) {
  constexpr double kStepsPerDoubling = 16;
  constexpr double kShortestResponse = 1e-6;  // seconds
  const traffic::Pressure pressure = requests.pressure_on(component);
  if (!pressure.is_reached) return stress::kUnreached;
  const double response = requests.of_component(component.name()).response_times.mean();
  const double steps = kStepsPerDoubling * std::log2(std::max(1.0, response / kShortestResponse));
  ComponentStress found = static_cast<ComponentStress>(steps) * stress::kResponseStep;
  if (pressure.has_queued) found |= stress::kQueued;
  if (pressure.had_more_load) found |= stress::kLoaded;
  if (pressure.was_simulated) found |= stress::kImpaired;
  // Checks that see its waits can take replicas out.
  if (pressure.was_simulated && component.is_monitored()) found |= stress::kHit;
  return found;
}

}  // namespace

std::vector<ComponentStress> stress_of(const Components& components, const Requests& requests,
                                       const v1::RunRecord& record) {
  std::map<std::string, ComponentStress> by_name;
  for (const auto& [name, component] : components.all())
    by_name[name] = stress_by_requests(*component, requests);
  ComponentStress of_all = 0;
  // A place, a software or a group of users stands for all components.
  const auto mark = [&](const std::string& subject, ComponentStress bits) {
    const auto found = by_name.find(subject.substr(0, subject.find('/')));
    (found == by_name.end() ? of_all : found->second) |= bits;
  };
  for (const v1::Injection& injection : record.injections()) {
    // A surge presses on all components, but takes none of their replicas by itself.
    const bool is_surge = injection.state() == v1::STATE_BUSY;
    mark(injection.target(),
         is_surge ? stress::kQueued | stress::kLoaded | stress::kImpaired : stress::kHit);
    if (!injection.towards().empty()) mark(injection.towards(), stress::kHit);
  }
  for (const v1::Event& event : record.events()) {
    if (event.kind() == v1::EVENT_KIND_TEAM || event.kind() == v1::EVENT_KIND_PLACE)
      of_all |= stress::kHit;
  }
  for (const v1::Interval& interval : record.intervals()) {
    const bool is_autoscaled = interval.state() == "starting" && interval.cause().empty();
    if (interval.state() == "up" || is_autoscaled) continue;
    if (interval.scope() == "component") mark(interval.subject(), stress::kImpaired);
    if (interval.scope() == "replica" || interval.scope() == "standby")
      mark(interval.subject(), stress::kHit);
  }
  std::vector<ComponentStress> all;
  all.reserve(by_name.size());
  for (const auto& [name, bits] : by_name) all.push_back(bits | of_all);
  return all;
}

}  // namespace chokepoint::sim
