#pragma once
// The cluster of a controller: what runs there now, and which agent is on which node.
// Thread rule: any thread.

#include <chrono>
#include <cstdint>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <utility>

#include "chokepoint/v1/cluster.pb.h"
#include "controller/cluster/kube_api.h"
#include "controller/registry/registry.h"

namespace chokepoint::controller {

class LiveCluster {
 public:
  enum class Depth : std::uint8_t {
    services,  // and nodes, but no pods
    pods,      // nodes and Services may be a few seconds old, without ConfigMaps and the platform
    all,
  };

  // `own_node` is empty outside the cluster. `registry` must outlive this object.
  LiveCluster(v1::ClusterAccess access, std::unique_ptr<KubeApi> api, const Registry& registry,
              std::string own_node)
      : access_(std::move(access)),
        api_(std::move(api)),
        registry_(registry),
        own_node_(std::move(own_node)) {}

  // Lists of pods, each with its namespace.
  using PodQueries = std::set<std::pair<std::string, ListFilter>>;
  // They find at least the chosen pods, also those that start later.
  PodQueries queries_for(const v1::PodChoice& choice, const v1::ClusterState& known);

  // Without queries, the state has all pods.
  Result<v1::ClusterState> look(Depth depth, const PodQueries& only = {});

  const v1::ClusterAccess& access() const { return access_; }
  KubeApi& api() const { return *api_; }
  // Whether something reverts its changes of objects when the controller dies.
  bool has_own_controller() const { return !access_.service_account().empty(); }

 private:
  std::string labels_of(const std::string& workload);
  Status add_objects(const std::string& kind, kubernetes::Objects& objects);
  Status add_platform(kubernetes::Objects& objects);
  Result<kubernetes::Objects> nodes_and_services(bool must_be_fresh);
  void add_agents(v1::ClusterState& state) const;

  const v1::ClusterAccess access_;
  const std::unique_ptr<KubeApi> api_;
  const Registry& registry_;
  const std::string own_node_;

  std::mutex mutex_;
  kubernetes::Objects cached_;  // nodes and Services
  std::chrono::steady_clock::time_point cached_until_;
};

}  // namespace chokepoint::controller
