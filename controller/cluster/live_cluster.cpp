#include "controller/cluster/live_cluster.h"

#include <algorithm>
#include <map>
#include <vector>

#include "infra/kubernetes/cluster_state.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::controller {

Status LiveCluster::add_objects(const std::string& kind, kubernetes::Objects& objects) {
  const auto& allowed = access_.namespaces();
  const std::vector<std::string> spaces =
      kind == "nodes" ? std::vector<std::string>(1) : std::vector(allowed.begin(), allowed.end());
  for (const std::string& space : spaces) {
    const Result<KubeApi::Json> items = api_->list({.kind = kind, .space = space}, "");
    if (!items) return items.error();
    for (const KubeApi::Json& item : *items) objects.add(item);
  }
  return Ok{};
}

Result<kubernetes::Objects> LiveCluster::nodes_and_services(bool must_be_fresh) {
  constexpr std::chrono::seconds kCachedFor(3);
  const std::lock_guard lock(mutex_);
  if (must_be_fresh || std::chrono::steady_clock::now() > cached_until_) {
    kubernetes::Objects fresh;
    for (const char* kind : {"nodes", "services"}) {
      if (Status added = add_objects(kind, fresh); !added) return added.error();
    }
    cached_ = std::move(fresh);
    cached_until_ = std::chrono::steady_clock::now() + kCachedFor;
  }
  return cached_;
}

// The agent on a node is called AGENT/NODE.
void LiveCluster::add_agents(v1::ClusterState& state) const {
  std::map<std::string, v1::Hello> by_node;
  for (KnownAgent& known : registry_.all()) {
    const std::string name = known.hello.agent();
    if (known.is_connected && known.hello.has_pods())
      by_node[name.substr(name.find('/') + 1)] = std::move(known.hello);
  }
  for (v1::ClusterNode& node : *state.mutable_nodes()) {
    const auto hello = by_node.find(kubernetes::node_key(node.name()));
    if (hello == by_node.end()) continue;
    node.set_agent(hello->second.agent());
    node.set_can_be_cut_off(
        access_.nodes() &&
        std::ranges::count(hello->second.offers(), kNodeInterface, &v1::OfferedTarget::name) > 0);
  }
}

Result<v1::ClusterState> LiveCluster::look(Depth depth) {
  Result<kubernetes::Objects> objects = nodes_and_services(depth == Depth::all);
  if (!objects) return objects.error();
  Status read = add_objects("pods", *objects);
  if (read && depth == Depth::all) read = add_objects("configmaps", *objects);
  if (!read) return read.error();
  v1::ClusterState state = kubernetes::cluster_state(
      *objects, {access_.namespaces().begin(), access_.namespaces().end()});
  state.set_may_change_nodes(access_.nodes());
  state.set_controller_node(own_node_);
  add_agents(state);
  return state;
}

const v1::ClusterNode* find_node(const v1::ClusterState& cluster, const std::string& name) {
  const auto found = std::ranges::lower_bound(cluster.nodes(), name, {}, &v1::ClusterNode::name);
  return found != cluster.nodes().end() && found->name() == name ? &*found : nullptr;
}

}  // namespace chokepoint::controller
