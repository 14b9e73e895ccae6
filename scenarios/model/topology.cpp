#include "scenarios/model/topology.h"

#include <algorithm>
#include <cstddef>

#include "scenarios/model/origins.h"

namespace chokepoint {
namespace {

const Product& product_of_seen(const v1::Topology& topology, const std::string& name) {
  const v1::SeenComponent* component = find_seen(topology, name);
  return product_named(component == nullptr ? "" : component->product());
}

}  // namespace

const v1::SeenComponent* find_seen(const v1::Topology& topology, const std::string& name) {
  const auto found = std::ranges::find(topology.components(), name, &v1::SeenComponent::name);
  return found == topology.components().end() ? nullptr : &*found;
}

std::set<std::string> called_from(const v1::Topology& topology, std::set<std::string> names) {
  for (std::size_t before = 0; before != names.size();) {
    before = names.size();
    for (const v1::SeenCall& call : topology.calls()) {
      if (names.contains(call.caller())) names.insert(call.callee());
    }
  }
  return names;
}

std::set<std::string> seen_on_journeys(const v1::Topology& topology) {
  std::set<std::string> entries;
  for (const v1::SeenJourney& journey : topology.journeys()) entries.insert(journey.entry());
  return called_from(topology, entries);
}

bool is_consuming(const v1::Topology& topology, const v1::SeenCall& call,
                  const std::set<std::string>& on_journeys) {
  return product_of_seen(topology, call.callee()).type == "queue" &&
         on_journeys.contains(call.callee()) && !on_journeys.contains(call.caller());
}

bool is_managing(const v1::Topology& topology, const v1::SeenCall& call) {
  const Product& caller = product_of_seen(topology, call.caller());
  return (caller.role == ProductRole::failover || caller.replication == Replication::failover) &&
         caller.protocol == product_of_seen(topology, call.callee()).name;
}

std::string type_of_seen(const v1::Topology& topology, const v1::SeenComponent& component) {
  if (component.product() == kDnsProduct) return kDnsProduct;
  const bool is_manager = std::ranges::any_of(topology.calls(), [&](const v1::SeenCall& call) {
    return call.caller() == component.name() && is_managing(topology, call);
  });
  const std::string& type = product_named(component.product()).type;
  if (type.empty() && !component.address().empty()) return "external";
  return is_manager ? "" : type;
}

std::string seen_address(const v1::Scenario& scenario, const std::string& component) {
  const auto origin = scenario.origins().find(component);
  const bool is_seen =
      origin != scenario.origins().end() && origin->second.type() == kSeenAddressOrigin;
  return is_seen ? origin->second.resource() : "";
}

}  // namespace chokepoint
