// What the game days of a controller need from its Kubernetes cluster.
#include <cstdlib>
#include <utility>

#include "controller/cluster/service_probe.h"
#include "controller/run/game_days.h"

namespace chokepoint::controller {

// The agent must have joined before an earlier game day is taken up. A greeting without its faults
// would count as their revert.
Status GameDays::open_cluster() {
  if (!config_.has_cluster()) return Ok{};
  Result<std::unique_ptr<KubeApi>> api = open_kube_api(config_.cluster());
  if (!api) return api.error();
  const bool is_in_pod = !config_.cluster().service_account().empty();
  const char* node = is_in_pod ? std::getenv("NODE_NAME") : "";
  if (node == nullptr) {
    return Error{.message = "the controller does not know its node",
                 .hint = "give its pod the variable NODE_NAME, from the field spec.nodeName"};
  }
  cluster_ = std::make_unique<LiveCluster>(config_.cluster(), *std::move(api), registry_, node);
  cluster_agent_.emplace(ActionContext{*cluster_, registry_, config_.blast_radius()});
  return Ok{};
}

Result<v1::AgentsReply> GameDays::agents_with_cluster() {
  if (cluster_ == nullptr) return agents();
  Result<v1::ClusterState> state = cluster_->look(LiveCluster::Depth::all);
  if (!state) {
    return Error{.code = Code::unavailable,
                 .message = "cannot ask the cluster; " + state.error().message,
                 .hint = state.error().hint};
  }
  add_probed_hosts(config_, *state);
  v1::AgentsReply reply = agents();
  *reply.mutable_cluster() = *std::move(state);
  return reply;
}

PlanRequests GameDays::requests_of(const v1::Deployment& deployment) {
  const auto config = with_service_probes(config_, deployment, cluster_.get());
  if (config) return prepare_requests(deployment, *config);
  PlanRequests refused;
  refused.errors.push_back(config.error());
  return refused;
}

}  // namespace chokepoint::controller
