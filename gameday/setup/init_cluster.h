#pragma once
// Drafts for a game day on a Kubernetes cluster, where an agent runs on each node.
//
// - Pods give targets for the container with the port, and for its network.
// - A node is in the place with the name of its zone label, or with its own name.
// - A mounted ConfigMap or file with the name of a needed configuration gives a file for config
//   bloat, up to 1 MiB.
// - The runtime of the nodes (containerd, k3s, RKE2 or CRI-O) gives the socket.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "gameday/setup/running.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {

struct ClusterDrafts {
  std::string agent = {};  // packages/kubernetes/agent.yaml, with the found pods
  Yaml bindings = {};      // `places` and `components` of the deployment
  // Enough agents for a fault in any one component or place.
  std::uint32_t blast_radius = 1;
  std::vector<std::string> notes = {};  // what the drafts leave out or assume
};

// `cluster_text` is the output of `kubectl get ... -o json`, and `found` are its pods by component.
// A lost place cuts off these pods, or with `whole_nodes` its nodes. Without the address
// of the `controller`, the manifest has a placeholder.
ClusterDrafts cluster_drafts(const std::string& cluster_text, const v1::Scenario& scenario,
                             const std::map<std::string, Running>& found, bool whole_nodes,
                             const std::string& controller);

}  // namespace chokepoint::controller
