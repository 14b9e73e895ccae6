#pragma once
// Drafts for a game day on a Kubernetes cluster, where an agent runs on each node.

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
