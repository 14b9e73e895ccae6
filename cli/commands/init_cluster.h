#pragma once
// Drafts for a game day on a Kubernetes cluster, where an agent runs on each node.

#include <map>
#include <string>

#include "cli/commands/running.h"

namespace chokepoint::cli {

// packages/kubernetes/agent.yaml, with these components.
std::string cluster_agent_draft(const std::map<std::string, Running>& found);

// The pods of a component, as members of a deployment: "{agent: nodes/node-1, service: web, ...}".
std::string cluster_members(const std::string& component, const Running& running);

// What to do with the files in this folder.
std::string cluster_steps(const std::string& folder);

}  // namespace chokepoint::cli
