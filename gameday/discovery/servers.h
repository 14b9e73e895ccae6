#pragma once
// Finds the watched program behind an address.

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "chokepoint/v1/cluster.pb.h"
#include "chokepoint/v1/topology.pb.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::controller {

struct WatchedHost {
  std::string agent;
  std::string place;  // may be empty
  v1::HostView view;
};

// One replica of a component.
struct SeenInstance {
  std::string component;
  v1::SeenReplica replica = {};
  const WatchedHost* host = nullptr;            // null if nobody watched it
  const v1::WatchedProgram* program = nullptr;  // likewise
  const v1::ClusterPod* pod = nullptr;
  const v1::PlatformPart* platform = nullptr;
};

// Refers to both arguments.
class SeenServers {
 public:
  SeenServers(const std::vector<WatchedHost>& hosts, const v1::ClusterState& cluster);

  const std::deque<SeenInstance>& all() const { return instances_; }

  // Those that may get a connection to this address. `caller` is null for the controller.
  std::vector<const SeenInstance*> at(const ServerAddress& server,
                                      const SeenInstance* caller) const;

  // Whether the address belongs to a watched host or container, whatever listens there.
  bool is_inside(const std::string& address) const;

 private:
  void add_pods(const std::vector<WatchedHost>& hosts);
  void add_platform();
  void locate(const std::string& node, SeenInstance& instance) const;
  bool is_behind_service(const SeenInstance& instance, const std::string& address) const;

  const v1::ClusterState& cluster_;
  std::deque<SeenInstance> instances_;
  std::multimap<std::string, const SeenInstance*> by_address_;
};

}  // namespace chokepoint::controller
