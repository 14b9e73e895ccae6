#include "controller/cluster/live_cluster.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <vector>

#include "controller/cluster/object_changes.h"
#include "gameday/plan/chosen_pods.h"
#include "infra/kubernetes/cluster_state.h"
#include "infra/kubernetes/platform.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::controller {

Status LiveCluster::add_objects(const std::string& kind, kubernetes::Objects& objects) {
  const auto& allowed = access_.namespaces();
  const std::vector<std::string> spaces =
      kind == "nodes" ? std::vector<std::string>(1) : std::vector(allowed.begin(), allowed.end());
  for (const std::string& space : spaces) {
    const auto add = [&](KubeApi::Json item) {
      // These parts are large, and nothing reads them.
      item.merge_patch({{"metadata", {{"annotations", nullptr}}},
                        {"status", {{"images", nullptr}}},
                        {"binaryData", nullptr}});
      objects.add(item);
    };
    if (Status read = api_->for_each({.kind = kind, .space = space}, {}, add); !read) return read;
  }
  return Ok{};
}

Status LiveCluster::add_platform(kubernetes::Objects& objects) {
  Status read = api_->for_each({.kind = "endpointslices"}, {}, [&](const KubeApi::Json& slice) {
    const auto labels = kubernetes::read_labels(kubernetes::at(slice, {"metadata", "labels"}));
    if (kubernetes::platform_role(labels) != v1::PlatformPart::ROLE_UNSPECIFIED) objects.add(slice);
  });
  if (!read) return read;
  for (const v1::PlatformPart& part : kubernetes::platform_parts(objects)) {
    const kubernetes::ObjectPath path(part.service());
    if (objects.find("Service", path.middle, path.space) != nullptr) continue;
    // Without it, the part only lacks its address.
    if (const auto service = api_->get({"services", path.space, path.middle}))
      objects.add(*service);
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
        std::ranges::contains(hello->second.offers(), kNodeInterface, &v1::OfferedTarget::name));
  }
}

// Empty if the workload has no plain labels, or is of a kind that the controller may not list.
std::string LiveCluster::labels_of(const std::string& workload) {
  const KubeApi::Json found = find_workload(*api_, workload);
  std::vector<std::string> terms;
  for (const auto& label : kubernetes::at(found, {"spec", "selector", "matchLabels"}).items())
    terms.push_back(label.key() + "=" + kubernetes::text(label.value()));
  return fmt::to_string(fmt::join(terms, ","));
}

LiveCluster::PodQueries LiveCluster::queries_for(const v1::PodChoice& choice,
                                                 const v1::ClusterState& known) {
  PodQueries queries;
  std::set<std::string> workloads(choice.workloads().begin(), choice.workloads().end());
  if (!choice.names().empty()) {
    for (const v1::ClusterPod* pod : chosen_pods(choice, known)) workloads.insert(pod->workload());
  }
  for (const std::string& workload : workloads)
    queries.emplace(kubernetes::ObjectPath(workload).space,
                    ListFilter{.labels = labels_of(workload)});
  if (!workloads.empty()) return queries;
  // A field selector has no "or". Excluding the other nodes also finds the pods of new ones.
  constexpr std::size_t kLongestSelector = 4000;  // bytes
  std::string fields;
  for (const v1::ClusterNode& node : known.nodes()) {
    if (!choice.places().empty() && !kubernetes::is_in_places(node, choice) &&
        fields.size() < kLongestSelector)
      fields += fmt::format("{}spec.nodeName!={}", fields.empty() ? "" : ",", node.name());
  }
  for (const std::string& space : access_.namespaces())
    queries.emplace(space, ListFilter{.fields = fields});
  return queries;
}

Result<v1::ClusterState> LiveCluster::look(Depth depth, const PodQueries& only) {
  Result<kubernetes::Objects> objects = nodes_and_services(depth == Depth::all);
  if (!objects) return objects.error();
  Status read = depth == Depth::all ? add_objects("configmaps", *objects) : Ok{};
  const Status platform = depth == Depth::all ? add_platform(*objects) : Ok{};
  kubernetes::StateReader reader(*objects,
                                 {access_.namespaces().begin(), access_.namespaces().end()});
  for (const auto& [space, filter] : only.empty() ? queries_for({}, {}) : only) {
    if (!read || depth == Depth::services) break;
    read = api_->for_each({"pods", space}, filter,
                          [&](KubeApi::Json pod) { reader.add_pod(std::move(pod)); });
  }
  if (!read) return read.error();
  v1::ClusterState state = reader.take();
  state.set_may_change_nodes(access_.nodes());
  state.set_controller_node(own_node_);
  if (!platform) {
    state.clear_platform();
    state.set_platform_problem(platform.error().code == Code::denied
                                   ? "it may not list EndpointSlices"
                                   : platform.error().message);
  }
  add_agents(state);
  return state;
}

}  // namespace chokepoint::controller
