// What the game days of a controller need from its Kubernetes cluster.
#include <cstdlib>
#include <mutex>
#include <optional>
#include <utility>

#include "controller/cluster/service_probe.h"
#include "controller/probes/client_settings.h"
#include "controller/run/discovery.h"
#include "controller/run/game_days.h"
#include "controller/run/handed_in.h"
#include "scenarios/loader/within_rules.h"

namespace chokepoint::controller {
namespace {

// The chart creates it in the controller's own namespace. Nothing outside a pod.
std::optional<ObjectName> map_for_stop(const v1::ClusterAccess& access) {
  if (access.service_account().empty()) return std::nullopt;
  const Result<std::string> space = read_secret_line(access.service_account() + "/namespace");
  if (!space) return std::nullopt;
  return ObjectName{.kind = "configmaps", .space = *space, .name = "chokepoint-stop"};
}

// A controller with other manifests than the chart's keeps its stop only in its store.
bool lacks_map_for_stop(const Error& error) {
  return error.code == Code::not_found || error.code == Code::denied;
}

}  // namespace

Status GameDays::save_stop_in_cluster() {
  const std::optional<ObjectName> map = map_for_stop(config_.cluster());
  if (!map) return Ok{};
  const std::scoped_lock lock(saving_stop_);
  const Result<std::optional<StandingStop>> stop = store_.stop();
  if (!stop) return stop.error();
  KubeApi::Json changes = {{"data", nullptr}};
  if (const auto& standing = *stop)
    changes["data"] = {{"by", standing->by}, {"reason", standing->reason}};
  const Status saved = cluster_->api().patch(*map, changes);
  if (saved || lacks_map_for_stop(saved.error())) return Ok{};
  return Error{.code = Code::unavailable,
               .message = "that is done, but lasts only as long as the controller's pod; " +
                          saved.error().message,
               .hint = "repeat the command when the cluster answers"};
}

Status GameDays::take_stop_from_cluster() {
  const std::optional<ObjectName> map = map_for_stop(config_.cluster());
  if (!map) return Ok{};
  const Result<KubeApi::Json> saved = cluster_->api().get(*map);
  if (!saved && lacks_map_for_stop(saved.error())) return Ok{};
  // The controller must still start, to revert what its predecessor has left.
  if (!saved) {
    if (const auto own = store_.stop(); own && *own) return Ok{};
    return store_.set_stop(StandingStop{
        .by = "the controller",
        .reason = "it could not read whether an earlier stop stands; " + saved.error().message});
  }
  const StandingStop stop{.by = kubernetes::text(kubernetes::at(*saved, {"data", "by"})),
                          .reason = kubernetes::text(kubernetes::at(*saved, {"data", "reason"}))};
  return stop.by.empty() ? Status(Ok{}) : store_.set_stop(stop);
}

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
  return take_stop_from_cluster();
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

Result<v1::Topology> GameDays::discover(const v1::DiscoverRequest& request,
                                        const IsCancelled& is_cancelled) {
  v1::Deployment deployment;
  deployment.set_deployment("discovery");
  for (const auto& [journey, asked] : request.probes()) {
    v1::Probe& probe = (*deployment.mutable_probes())[journey];
    probe.set_every(1);
    probe.set_timeout(1);
    probe.set_failures(1);
    probe.MergeFrom(asked);
  }
  v1::DiscoverRequest whole = request;
  *whole.mutable_probes() = deployment.probes();
  if (Status within = within_rules(whole); !within) return within.error();
  if (Status fit = check_handed_in(deployment); !fit) return fit.error();
  const double last_stop_at = stops_.last_stop_at();
  const IsCancelled is_over = [&] {
    return is_cancelled() || stops_.last_stop_at() != last_stop_at;
  };
  const std::unique_lock measuring = turn_to_measure(is_over);
  if (!measuring) return Error{.code = Code::unavailable, .message = "the watch was cancelled"};
  const auto config = with_service_probes(config_, deployment, cluster_.get());
  const Result<v1::AgentsReply> offered = config ? agents_with_cluster() : config.error();
  if (!offered) return offered.error();
  return discover_topology(deployment, request.watch(), *config, offered->cluster(), registry_,
                           is_over);
}

PlanRequests GameDays::requests_of(const v1::Deployment& deployment) {
  const auto config = with_service_probes(config_, deployment, cluster_.get());
  if (config) return prepare_requests(deployment, *config);
  PlanRequests refused;
  refused.errors.push_back(config.error());
  return refused;
}

}  // namespace chokepoint::controller
