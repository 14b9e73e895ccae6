#pragma once
// How a Compose file or a cluster runs a component. `settle` turns it into fields of the scenario.

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "import/field_value.h"
#include "import/line.h"
#include "infra/kubernetes/selector.h"
#include "scenarios/model/products.h"

namespace chokepoint::import {

struct PodLocation {
  std::string zone = {};  // "region/zone" or "zone"; empty when unknown
  std::string node = {};
};

enum class ZoneSpread { unspecified, preferred, required, single_zone };

// What `scheduling` and `rollout` of a scenario say. Amounts are numbers or shares; empty: none.
struct NodeRules {
  bool are_known = false;
  bool is_apart = false;
  std::string node = {};                // that all pods share
  bool is_bound = false;                // they can run on no other
  std::optional<int> moves_after = {};  // seconds
  std::string disruption_budget = {};
  bool has_readiness = true;
  std::string max_unavailable = {};
  std::string max_surge = {};
  bool has_operator_default = false;  // only kinds.yaml says that it is apart, or has a budget
  Lines scheduling_lines = {};
  Lines rollout_lines = {};
};

// What a component does for the other pods of its cluster.
enum class ClusterRole { none, dns, admits_pods };

// Pods with the same template.
struct PodSet {
  int replicas = 1;
  int missing = 0;  // further replicas that should run, but do not
  bool is_on_every_node = false;
  bool has_volume = false;
  std::vector<PodLocation> observed = {};             // the primary first
  std::vector<kubernetes::Selector> node_terms = {};  // a node must match one; empty: any node
  ZoneSpread spread = ZoneSpread::unspecified;
  int min_zones = 0;
  NodeRules rules = {};
  Lines zone_lines = {};  // of the rule that decides its zones, or of the pod that has none
};

// The `absence` of a component that is scaled to zero.
inline constexpr const char* kNoReplicas = "it has no replicas";

struct Runtime {
  bool is_known = false;              // a manifest defines the component
  bool is_behind_lost_entry = false;  // only entries beyond their limit lead to it
  bool is_placeholder = false;        // only an address in a setting shows it
  std::string product = {};           // as scenarios/products.yaml names it
  std::string image = {};             // without its version; or the build context
  std::string program = {};           // its image with the version, and how that is built
  Replication replication = Replication::none;
  bool is_persistent = false;   // it keeps data on a volume
  bool is_server = false;       // it may take requests
  std::string absence = {};     // why it does not run; empty if it does
  bool may_be_enabled = false;  // it is absent only by default
  bool is_job = false;          // it is absent because it runs once
  bool is_joined = false;       // from several services or workloads
  bool serves_telemetry = false;
  bool has_memory_limit = false;
  int ejected_percent = 100;               // the `takes_out` of its `ejects`
  std::set<std::string> listed_with = {};  // components that share a list of addresses with it
  std::vector<PodSet> pods = {};
  int sentinels = 0;  // that run in its own pods
  ClusterRole cluster_role = ClusterRole::none;
  bool asks_cluster_dns = false;
  std::set<std::string> needed_to_start = {};  // webhooks and registries
  bool has_readiness_probe = false;            // `health_check` comes from one
  std::optional<HealthCheck> node_loss_check =
      {};                              // the `health_check` that applies when whole nodes fail
  std::string machine = {};            // that all replicas share, as those of a Compose project do
  std::string other_environment = {};  // that has its address, and was not read
  Lines route_lines = {};              // of the first route that leads to it
};

}  // namespace chokepoint::import
