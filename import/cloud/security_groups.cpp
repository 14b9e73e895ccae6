#include "import/cloud/security_groups.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "import/cloud/lines.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::size_t kMostPermittedPairs = 200;  // a rule that permits more says nothing
constexpr std::string_view kSourceFields =
    "ingress|ingress.securitygroups|*sourcesecuritygroup*|*referencedsecuritygroupid|"
    "dbsecuritygroupingress.*";

struct Ports {
  double from = 0;
  double to = 65'535;

  bool has(double port) const { return from <= port && port <= to; }
  // SSH and RDP are for operators, so their rules suggest no call.
  bool is_administrative() const { return to < from || (from == to && (has(22) || has(3389))); }
};

Ports ports_of(const Resource& rule, int block) {
  if (block == kAnyBlock && rule.values("*fromport").size() > 1) return {};
  if (rule.value("*protocol", block).starts_with("icmp")) return {1, 0};
  const double to = number(std::string(rule.value("*toport", block)));
  return to > 0 ? Ports{number(std::string(rule.value("*fromport", block))), to} : Ports{};
}

struct Permit {
  Id group;  // that admits the source
  Ports ports;
  Lines lines = {};
};

class Firewall {
 public:
  explicit Firewall(Topology& topology) : topology_(topology), graph_(topology.graph) {
    for (Node& node : topology.nodes) {
      if (node.is_dropped) continue;
      for (const Id group : groups_of(node)) members_[group].push_back(&node);
    }
    for (Id group = 0; group < graph_.size(); ++group) {
      if (graph_[group].type == "google_compute_firewall") add_tag_rule(graph_[group]);
      if (!members_.contains(group)) continue;
      add_rule(group, graph_[group]);
      for (const Id rule : graph_.follow({group}, relation("ingress_rules")).ids) {
        if (!graph_[rule].satisfies("type=egress")) add_rule(group, graph_[rule]);
      }
    }
  }

  // A balancer whose targets are known calls no others.
  void connect(Node& caller) {
    const Role role = caller.kind.role();
    const bool may_call = role == Role::compute || (role == Role::front && caller.callees.empty());
    if (!may_call || caller.component.cloud.is_auxiliary) return;
    for (const Id source : groups_of(caller)) {
      for (const Permit& permit : permits_[source]) {
        const std::vector<Node*>& callees = members_[permit.group];
        if (callees.size() * members_[source].size() > kMostPermittedPairs) continue;
        for (Node* callee : callees) {
          if (!is_plausible(caller, *callee, source, permit) ||
              !topology_.connect(caller, *callee, true,
                                 meaning(permit.lines, "a firewall rule permits it")))
            continue;
          topology_.assume_call(caller, *callee, "a firewall rule");
        }
      }
    }
  }

 private:
  Ids groups_of(const Node& node) {
    Ids groups = graph_.follow(node.parts, relation("security_groups")).ids;
    for (const Id part : node.parts) {
      for (const std::string_view tag : graph_[part].values("tags")) {
        if (!std::ranges::contains(groups, tag_group(tag))) groups.push_back(tag_group(tag));
      }
    }
    return groups.empty() && !node.hosts.empty() ? groups_of(*node.hosts.front()) : groups;
  }

  void add_rule(Id group, const Resource& rule) {
    const auto permit = [&](Id source, int block, const Lines& lines) {
      const Ports ports = ports_of(rule, block);
      if (!ports.is_administrative()) permits_[source].push_back({group, ports, lines});
    };
    for (const Link& link : rule.links) {
      if (matches(kSourceFields, link.field)) permit(link.other, link.block, link.lines);
    }
    for (const Attribute& attribute : rule.attributes) {
      if (attribute.key == "self" && attribute.value == "true")
        permit(group, attribute.block, reference_lines(attribute.lines));
      if (matches("*cidr*", attribute.field))
        add_range(group, attribute.value, ports_of(rule, attribute.block));
    }
  }

  void add_range(Id group, std::string_view range, const Ports& ports) {
    for (Node* member : members_[group]) {
      if (member->kind.role() != Role::compute || member->kind.is("managed")) continue;
      Traits& traits = member->component.cloud;
      traits.is_public |= range == "0.0.0.0/0" && (ports.has(80) || ports.has(443));
      traits.is_listening |=
          ports.from > 0 && !ports.is_administrative() && matches("10.*|172.*|192.168.*", range);
    }
  }

  // Google's network tags act as security groups, with ids after those of the resources.
  Id tag_group(std::string_view tag) {
    return tags_.try_emplace(tag, graph_.size() + tags_.size()).first->second;
  }

  void add_tag_rule(const Resource& rule) {
    for (const std::string_view port : rule.values("allow.ports")) {
      const Ports ports{number(std::string(port)),
                        number(std::string(port.substr(port.find('-') + 1)))};
      if (ports.is_administrative()) continue;
      for (const std::string_view target : rule.values("targettags")) {
        const Id group = tag_group(target);
        for (const auto source : rule.values("sourcetags"))
          permits_[tag_group(source)].push_back(
              {group, ports, reference_lines(field_lines(rule, "sourcetags"))});
        for (const auto range : rule.values("sourceranges")) add_range(group, range, ports);
      }
    }
  }

  bool is_plausible(const Node& caller, const Node& callee, Id source, const Permit& permit) {
    const Traits& traits = callee.component.cloud;
    if (traits.is_auxiliary) return false;
    if (traits.role == Role::store || traits.role == Role::queue) {
      const double port = number(std::string(graph_[callee.members.front()].value("port")));
      return caller.kind.role() == Role::compute && (port == 0 || permit.ports.has(port));
    }
    const auto is_source = [&](const Node* node) {
      return std::ranges::contains(members_[source], node);
    };
    const auto holds_data = [](const Node* node) { return node->kind.role() == Role::store; };
    // A server in the group of a store is its client.
    if (is_source(&callee) || std::ranges::any_of(members_[permit.group], holds_data)) return false;
    if (traits.role == Role::front) return !traits.is_public;
    // The rule is there for the callee's balancer.
    return !callee.kind.is("managed") && std::ranges::none_of(callee.callers, [&](const Node* one) {
      return one->kind.role() == Role::front && is_source(one);
    });
  }

  Topology& topology_;
  const ResourceGraph& graph_;
  std::map<Id, std::vector<Node*>> members_ = {};
  std::map<std::string_view, Id> tags_ = {};
  std::map<Id, std::vector<Permit>> permits_ = {};  // by source group
};

}  // namespace

void connect_by_security_groups(Topology& topology) {
  Firewall firewall(topology);
  for (Node* node : topology.from_users_inwards()) firewall.connect(*node);
}

}  // namespace chokepoint::import::cloud
