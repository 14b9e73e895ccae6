#include "import/cloud/zone_limits.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <string>
#include <vector>

#include "base/split.h"
#include "import/cloud/naming.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::string_view kZoneAttribute = "attribute:ecs.availability-zone";

Places common_zones(const Places& some, const Places& others) {
  Places both;
  std::ranges::set_intersection(some, others, std::inserter(both, both.end()));
  return both;
}

// Narrows `zones` by an expression of the ECS cluster query language. Returns whether it is
// understood: comparisons with whole names, joined by `and`.
bool apply_constraint(Geography& geography, Id owner, std::string expression, Places& zones) {
  for (const std::string_view sign : {"==", "!=", "&&"}) {
    for (auto at = expression.find(sign); at != expression.npos; at = expression.find(sign, at + 4))
      expression.replace(at, 2, fmt::format(" {} ", sign));
  }
  if (matches("* or *|*not(*|*not (*", expression) || expression.find("||") != expression.npos)
    return false;
  const auto words = split(expression, " \t\r\n[](),'\"");
  for (auto word = words.begin(); word != words.end(); ++word) {
    if (*word != kZoneAttribute) continue;
    if (words.end() - word < 3) return false;
    const bool excludes = matches("!=|not_equals|!in|not_in", word[1]);
    if (!excludes && !matches("==|equals|in", word[1])) return false;
    Places named;
    for (auto value = word + 2; value != words.end() && !matches("and|&&", *value); ++value) {
      const std::string zone = geography.zone_in(owner, *value);
      if (zone.empty()) return false;
      named.insert(zone);
    }
    if (!excludes) {
      const Places both = common_zones(zones, named);
      zones = both.empty() ? named : both;
    } else if (std::ranges::includes(named, zones)) {
      return false;
    } else {
      std::erase_if(zones, [&](const std::string& zone) { return named.contains(zone); });
    }
  }
  return true;
}

// A disk or network interface only attaches to machines in its own zone.
Places zones_of_attachments(Topology& topology, const Node& node, int replicas) {
  const Ids attached = topology.graph.follow(node.parts, relation("attaches")).ids;
  if (std::ssize(attached) < replicas) return {};
  Places zones;
  for (const Id id : attached) {
    auto own = topology.geography.zones_in(id, "availabilityzone");
    for (const Id subnet : topology.graph.follow({id}, relation("subnets")).ids)
      own = topology.geography.zones_of_subnet(subnet);
    if (own.empty()) return {};
    zones.insert(own.begin(), own.end());
  }
  topology.located.insert(attached.begin(), attached.end());
  return zones;
}

}  // namespace

Places permitted_zones(Topology& topology, const Node& node, const Places& zones, int replicas) {
  Places permitted = zones_of_attachments(topology, node, replicas);
  for (const Id part : node.parts) {
    for (const auto expression : topology.graph[part].values("placementconstraints.expression")) {
      if (expression.find(kZoneAttribute) == expression.npos) continue;
      Places narrowed = permitted.empty() ? zones : permitted;
      if (apply_constraint(topology.geography, part, std::string(expression), narrowed)) {
        permitted = std::move(narrowed);
        continue;
      }
      topology.assume(
          {fmt::format("a placement constraint of {} on zones is not read", node.name),
           {node.name},
           v1::TOPIC_PLACEMENT,
           v1::IF_WRONG_WORSE,
           fmt::format("Which zones does the placement constraint of {} permit?", node.name)});
    }
  }
  return permitted;
}

std::string zone_of_whole_shard(Topology& topology, const Node& node) {
  const Id id = node.members.front();
  for (const Attribute& shard : topology.graph[id].attributes) {
    if (!matches(node.kind.get("shard_zone"), shard.field)) continue;
    std::string primary = topology.geography.zone_in(id, shard.value);
    const auto copies = topology.geography.zones_in(id, node.kind.get("standby_zone"), shard.block);
    if (!copies.empty() && std::ranges::count(copies, primary) == std::ssize(copies))
      return primary;
  }
  return {};
}

void register_balancer(Topology& topology, const Node& balancer) {
  if (!balancer.kind.is("reaches_own_zones") || !balancer.has_stated_zones) return;
  for (const Target& target :
       topology.targets(topology.graph.follow(balancer.members, balancer.kind["routes"]))) {
    // The nodes of a cluster pass requests on to pods in any zone.
    const Kind& kind = target.node->kind;
    if (!target.is_guessed && !kind.is("managed") && !kind.is("node_group"))
      target.node->balancers.push_back(&balancer);
  }
}

Places served_zones(Topology& topology, const Node& node, const Places& zones) {
  Places served;
  std::vector<std::string> names;
  for (const Node* balancer : node.balancers) {
    served.merge(common_zones(zones, balancer->zones));
    names.push_back(balancer->name);
  }
  if (served.empty()) served = zones;
  for (const Node* balancer : node.balancers) {
    const Places own = common_zones(zones, balancer->zones);
    if (own.size() > 1 || own == served) continue;
    topology.assume(
        {fmt::format("{} shares {} with {}, but is assumed to reach all its servers",
                     balancer->name, own.empty() ? "no zone" : "only one zone", node.name),
         {own.empty() ? node.name : *own.begin()},
         v1::TOPIC_PLACEMENT,
         v1::IF_WRONG_WORSE,
         fmt::format("Does {} have a subnet in each zone of {}?", balancer->name, node.name)});
  }
  if (served != zones) {
    topology.remark(fmt::format("the servers of {} outside the zones of {} get no requests, and "
                                "are left out",
                                node.name, listed(names)),
                    node.name);
  }
  return served;
}

}  // namespace chokepoint::import::cloud
