#pragma once
// Drafts the files of a first game day, for this host or for a cluster. Writes nothing.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "gameday/setup/init_drafts.h"
#include "infra/discovery/allow_list.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {

struct InitArguments {
  std::string file = {};           // of the scenario; empty: agents describe the system
  std::string folder = "gameday";  // of the drafts
  std::string cluster = {};        // output of `kubectl get ... -o json`; empty: look at this host
  std::string in_namespace = {};   // empty: all namespaces
  std::vector<std::string> targets = {};  // COMPONENT=CHOICE
  discovery::Additions additions = {};    // for this host
  bool cuts_whole_nodes = false;          // of the cluster
  std::vector<std::string> hosts = {};    // NAME=PLACE; each gets a bundle
  std::string controller = {};            // HOST[:PORT]; empty: the address of this machine
  std::vector<std::string> probes = {};   // CAPABILITY=URL
  std::uint32_t blast_radius = 0;         // 0: enough for the first game day and for one place
  bool is_renewal = false;  // only new certificates and bundles, in an existing folder
  // Without a scenario:
  bool is_local = false;       // start an agent on this host
  bool is_in_cluster = false;  // ask the controller of the Helm chart
  std::string chart_namespace = {};
  double watch_s = 10;
};

struct InitInput {
  const InitArguments& arguments;
  const v1::Scenario& scenario;
  const std::string& text;
  std::vector<std::string> components;  // that capabilities need, first the ones that users ask
  std::map<std::string, Yaml> probes;
};

// The `components` of an InitInput. Errors: invalid_input if there are none.
Result<std::vector<std::string>> components_to_stage(const v1::Scenario& scenario);

Result<Drafts> init_this_host(const InitInput& input, const discovery::Candidates& running);

// `cluster_text` is the output of `kubectl get ... -o json`.
Result<Drafts> init_for_cluster(const InitInput& input, const std::string& cluster_text,
                                const ControllerLocation& location);

}  // namespace chokepoint::controller
