#include "import/cloud/usage.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "base/secrets.h"
#include "base/split.h"
#include "import/cloud/lines.h"
#include "import/cloud/pattern.h"
#include "import/cloud/routing.h"
#include "import/passes/addresses.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::size_t kMostWildcardTargets = 10;  // a wildcard that fits more says nothing
constexpr std::size_t kMostRoleSharers = 20;

// What one role permits on one resource.
struct Grant {
  Node* target = nullptr;
  bool receives = false;
  bool sends = false;
  bool is_wildcard = false;
  Lines lines = {};
};
using Grants = std::map<std::string, Grant>;  // by the name of the target

bool any_matches(std::string_view patterns, const std::vector<std::string_view>& values) {
  return std::ranges::any_of(
      values, [&](auto one) { return matches(patterns, boost::to_lower_copy(std::string(one))); });
}

class Permissions {
 public:
  explicit Permissions(Topology& topology) : topology_(topology), graph_(topology.graph) {
    for (Node& node : topology.nodes) {
      if (node.is_dropped) continue;
      if (node.kind.role() != Role::compute) {
        if (!node.kind.get("iam").empty()) by_service_[node.kind.get("iam")].push_back(&node);
        continue;
      }
      for (const Id role : graph_.follow(node.parts, relation("roles")).ids)
        holders_[role].push_back(&node);
    }
    for (const auto& [role, holders] : holders_) {
      if (holders.size() > kMostRoleSharers) continue;
      Ids policies = graph_.follow({role}, relation("policies")).ids;
      policies.push_back(role);
      for (const Id id : graph_.follow(policies, relation("policy_documents")).ids)
        policies.push_back(id);
      for (const Id policy : policies) {
        add_named(graph_[policy], grants_[role]);
        add_wildcards(graph_[policy], grants_[role]);
      }
    }
  }

  void connect_consumers() {
    for (const auto& [role, grants] : grants_) {
      for (const auto& [name, grant] : grants) {
        if (!is_consumer(grant) || grant.is_wildcard || holders_[role].size() > 1) continue;
        topology_.connect(*grant.target, *holders_[role].front(), true, grant.lines);
      }
    }
  }

  // A wildcard or a shared role counts only for what nobody is known to call.
  void connect_callers() {
    std::set<const Node*> called;
    for (const Node& node : topology_.nodes) {
      if (!node.callers.empty()) called.insert(&node);
    }
    for (const auto& [role, grants] : grants_) {
      const std::vector<Node*>& holders = holders_[role];
      for (const auto& [name, grant] : grants) {
        const bool is_vague = grant.is_wildcard || holders.size() > 1;
        if (is_consumer(grant) || (is_vague && called.contains(grant.target))) continue;
        if (grant.is_wildcard && matches(pattern("housekeeping"), name)) continue;
        for (Node* holder : holders) {
          if (!topology_.connect(*holder, *grant.target, true, grant.lines)) continue;
          topology_.assume_call(*holder, *grant.target, "an IAM policy");
        }
      }
    }
  }

 private:
  static bool is_consumer(const Grant& grant) {
    return grant.target->kind.role() == Role::queue && grant.receives && !grant.sends;
  }

  static void add(const Resource& policy, int block, Grant grant, Grants& grants) {
    if (block != kAnyBlock && policy.value("*effect", block) == "Deny") return;
    const auto actions = policy.values("*.action|*.actions", block);
    Grant& all = grants.try_emplace(grant.target->name, grant).first->second;
    all.receives |= any_matches(pattern("receiving"), actions);
    all.sends |= any_matches(pattern("sending"), actions);
    all.is_wildcard &= grant.is_wildcard;
  }

  void add_named(const Resource& policy, Grants& grants) const {
    for (const Link& link : policy.links) {
      if (!matches("*.resource|*.resources|policy|inlinepolicy*", link.field)) continue;
      for (const Target& target : topology_.targets({.ids = {link.other}})) {
        const std::string_view service = target.node->kind.get("iam");
        const bool is_namesake = !any_matches(fmt::format("{}:*", service),
                                              policy.values("*.action|*.actions", link.block)) &&
                                 link.block != kAnyBlock;
        if (!service.empty() && !is_namesake)
          add(policy, link.block,
              {.target = target.node, .lines = meaning(link.lines, "an IAM policy permits it")},
              grants);
      }
    }
  }

  // Whether a statement with these resources covers the node.
  bool covers(const std::vector<std::string_view>& arns, const Node& node) const {
    const std::string_view name = graph_[node.members.front()].value(pattern("names"));
    return arns.empty() || std::ranges::any_of(arns, [&](std::string_view arn) {
             auto path = split(arn.substr(arn.rfind(':') + 1), "/");
             if (path.size() > 1 && matches("table|stream", path[0])) path.erase(path.begin());
             return !path.empty() && matches(path[0], name);
           });
  }

  void add_wildcards(const Resource& policy, Grants& grants) const {
    for (const Attribute& attribute : policy.attributes) {
      const bool is_action = matches("*.action|*.actions", attribute.field);
      if (!is_action && !matches("*policyarn*", attribute.field)) continue;
      for (const auto& [service, nodes] : by_service_) {
        const std::string wanted = fmt::format("{0}:*|*:aws:policy/amazon{0}*access*", service);
        if (nodes.size() > kMostWildcardTargets || !any_matches(wanted, {attribute.value}))
          continue;
        const auto arns = policy.values("*.resource|*.resources", attribute.block);
        if (is_action && arns.empty()) continue;
        for (Node* node : nodes) {
          if (covers(arns, *node))
            add(policy, attribute.block,
                {.target = node,
                 .is_wildcard = true,
                 .lines = meaning(reference_lines(attribute.lines), "an IAM policy permits it")},
                grants);
        }
      }
    }
  }

  Topology& topology_;
  const ResourceGraph& graph_;
  std::map<std::string_view, std::vector<Node*>> by_service_ = {};
  std::map<Id, std::vector<Node*>> holders_ = {};  // by role
  std::map<Id, Grants> grants_ = {};
};

void connect_settings(Topology& topology, Node& node, const Resource& part) {
  for (const Link& link : part.links) {
    if (!matches(pattern("settings"), link.field)) continue;
    const bool is_name = link.evidence == Evidence::name;
    if (is_name && (!matches(pattern("called_by_name"), topology.graph[link.other].type) ||
                    matches(pattern("labels"), link.field))) {
      continue;
    }
    for (const Target& target :
         topology.targets({{link.other}, link.evidence != Evidence::exact})) {
      Node& callee = behind_alias(*target.node);
      // The address of a CDN is for browsers.
      const bool is_edge = callee.kind.scope() == Scope::global && !callee.kind.is("dns");
      const bool is_tool =
          callee.kind.role() == Role::compute && matches(pattern("auxiliary"), callee.name);
      if (is_edge || is_tool || callee.kind.role() == Role::nat) continue;
      topology.connect(node, callee, target.is_guessed, link.lines);
    }
  }
}

// Hands the environment variables that name no resource to the resolver of host names.
void keep_unlinked_settings(const ResourceGraph& graph, Node& node, const Resource& part) {
  for (const Attribute& attribute : part.attributes) {
    if (!matches(pattern("variables"), attribute.field)) continue;
    const std::string name(attribute.field.ends_with(".value")
                               ? part.value("*.name", attribute.block)
                               : attribute.key);
    // A host may have the name of a resource, as with the aliases of ECS Service Connect.
    const bool is_linked = std::ranges::any_of(part.links, [&](const Link& link) {
      return link.field == attribute.field && link.block == attribute.block &&
             (link.evidence != Evidence::name || !passes::is_address_name(name) ||
              matches(pattern("called_by_name"), graph[link.other].type));
    });
    if (is_linked || name.empty() || is_unknown(name) || is_credential_name(name)) continue;
    node.component.network.settings.push_back(
        is_unknown(attribute.value)
            ? Setting{.name = name, .origin = "parameter " + name}
            : Setting{.name = name,
                      .value = attribute.value,
                      .is_secret = true,
                      .is_in_source =
                          !part.root.empty() || part.origin.type.starts_with("cloudformation/")});
    node.component.network.settings.back().lines = reference_lines(attribute.lines);
  }
}

// The charts and objects that Terraform installs run on the nodes, and get addresses of databases.
void connect_cluster_objects(Topology& topology) {
  const ResourceGraph& graph = topology.graph;
  Reached named;
  for (Id id = 0; id < graph.size(); ++id) {
    if (!matches(pattern("cluster_objects"), graph[id].type)) continue;
    for (const Link& link : graph[id].links) {
      if (link.evidence != Evidence::exact) continue;
      named.ids.push_back(link.other);
      named.links.push_back(&link);
    }
  }
  for (const Target& target : topology.targets(named)) {
    const Kind& kind = target.node->kind;
    if (!kind.is_zonal() || (kind.role() != Role::store && kind.role() != Role::queue)) continue;
    for (Node& node : topology.nodes) {
      if (node.kind.is("node_group") && node.region() == target.node->region())
        topology.connect(node, *target.node, target.is_guessed, target.lines);
    }
  }
}

}  // namespace

void connect_usage(Topology& topology) {
  Permissions permissions(topology);
  permissions.connect_consumers();
  // Of two calls that form a cycle, the one that leads away from the users comes first.
  for (Node* node : topology.from_users_inwards()) {
    if (node->kind.role() != Role::compute) continue;
    for (const Id part : node->parts) {
      connect_settings(topology, *node, topology.graph[part]);
      keep_unlinked_settings(topology.graph, *node, topology.graph[part]);
    }
  }
  connect_cluster_objects(topology);
  permissions.connect_callers();
}

}  // namespace chokepoint::import::cloud
