#pragma once
// Drafts the agents of a Kubernetes cluster whose controller runs outside it. They allow whole
// namespaces, so their configuration names no pod and no node.

#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/deployment.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "gameday/setup/init.h"
#include "infra/discovery/running.h"

namespace chokepoint::controller {

// The agent on the node N is called nodes/N.
inline constexpr const char* kNodeAgents = "nodes";

struct ClusterDrafts {
  std::string agent = {};               // packages/kubernetes/agent.yaml, filled in
  Yaml access = {};                     // `cluster` of the controller's configuration
  v1::Deployment snapshot = {};         // the pods of this list, for plans without a cluster
  std::vector<std::string> notes = {};  // what cannot work on the nodes
};

// `cluster_text` is the output of `kubectl get ... -o json`, and `found` are its workloads by
// component. Without the address of the `controller`, the manifest has a placeholder.
// Errors: invalid_input and not_found, for --calls.
Result<ClusterDrafts> cluster_drafts(const InitInput& input, const std::string& cluster_text,
                                     const discovery::Found& found, const std::string& controller);

}  // namespace chokepoint::controller
