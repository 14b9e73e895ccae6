#pragma once
// Joins the views of all agents into one graph, and finds which journey makes which call.
//
// It keeps what the agents' configurations name, what the probes reach, and all that is connected
// to those. So the other programs of a developer's machine stay out.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "chokepoint/v1/cluster.pb.h"
#include "chokepoint/v1/topology.pb.h"
#include "gameday/discovery/servers.h"

namespace chokepoint::controller {

// A time in which only one probe ran, or none.
struct WatchPeriod {
  std::string journey = {};  // empty: none
  double seconds = 0;
  std::uint32_t requests = 0;
};

struct WatchedStaging {
  std::vector<WatchedHost> hosts = {};
  std::vector<WatchPeriod> periods = {};  // in the order of OutgoingCall.activity
  // By journey: the addresses of its probe's server. Empty for a command.
  std::map<std::string, std::vector<ServerAddress>> probes = {};
  v1::ClusterState cluster = {};
};

v1::Topology topology_of(const WatchedStaging& watch);

}  // namespace chokepoint::controller
