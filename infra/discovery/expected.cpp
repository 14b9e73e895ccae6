#include "infra/discovery/expected.h"

#include <algorithm>

#include "infra/discovery/running.h"
#include "scenarios/model/alternatives.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/places.h"
#include "scenarios/model/products.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/topology.h"

namespace chokepoint::discovery {
namespace {

bool runs_in(const std::string& place, const v1::Component& component) {
  const auto overlaps = [&](const std::string& other) { return places_overlap(place, other); };
  const auto has_place = [&](const auto& part) { return std::ranges::any_of(part.in(), overlaps); };
  return place.empty() || has_place(component) || has_place(component.standby()) ||
         std::ranges::any_of(component.members(), has_place);
}

bool is_needed_by_requests(const std::string& name, const v1::Scenario& scenario) {
  const auto is_caller = [&](const auto& other) {
    return !other.second.has_queue() && std::ranges::contains(needed_by(other.second), name);
  };
  const auto is_entered = [&](const auto& capability) {
    return std::ranges::contains(capability.second.needs(), name, &v1::Need::name);
  };
  return std::ranges::any_of(scenario.components(), is_caller) ||
         std::ranges::any_of(scenario.capabilities(), is_entered);
}

const char* kind_of(const v1::Component& component) {
  if (component.external()) return "external";
  return component.called() ? "service" : "file";
}

}  // namespace

bool is_server(const v1::ExpectedComponent& component) {
  return component.kind() == "service" ||
         (component.kind() == "file" && component.product() == kDnsProduct);
}

Expected expected_in(const std::string& place, const v1::Scenario& scenario) {
  Expected all;
  for (const auto& [name, component] : scenario.components()) {
    if (is_direct_choice(component)) continue;  // only its alternatives run somewhere
    v1::ExpectedComponent& one = all[name];
    one.set_kind(kind_of(component));
    if (component.type() == "dns") one.set_product(kDnsProduct);
    if (!is_server(one)) continue;
    one.set_expected(runs_in(place, component));
    one.set_worker(one.expected() && !is_needed_by_requests(name, scenario));
    if (one.product().empty()) one.set_product(product_in(name).name);
    for (const std::string& need : through_choices(needed_by(component), scenario))
      one.add_needs(need);
  }
  for (const auto& [name, one] : all) {
    if (!one.expected()) continue;
    for (const std::string& need : one.needs()) {
      const auto needed = all.find(need);
      if (needed != all.end() && !is_server(needed->second)) {
        needed->second.set_expected(true);
      }
    }
  }
  return all;
}

}  // namespace chokepoint::discovery
