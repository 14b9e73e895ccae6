#pragma once
// What the failures of a finding do to which targets. Moves decide from it whether they apply.

#include <limits>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

struct LostReplicas {
  std::string component;
  unsigned count = 0;
  double share = 0;                      // in addition to `count`
  std::vector<std::string> places = {};  // of which `share` is lost; empty: all
};

// One set of failures that happen together.
struct Stress {
  std::set<std::string> places = {};  // lost or impaired
  std::set<std::string> failed = {};  // components, as a whole
  std::set<std::string> lost_standby = {};
  std::vector<LostReplicas> lost_replicas = {};
  std::map<std::string, double> surges = {};   // by users: the factor of their rate
  std::map<std::string, double> emptied = {};  // by cache: the share of its entries
  // The worst harm to any capability, and the shortest recovery time that one of them allows.
  double lost_s = 0;
  double outage_s = 0;
  double rto_s = std::numeric_limits<double>::infinity();
};

// All sets of failures of a finding together.
struct Symptoms {
  std::vector<Stress> stresses = {};
  std::set<std::string> places = {};        // lost or impaired
  std::set<std::string> risky_places = {};  // those that a fault of the scenario singles out
  // Components.
  std::set<std::string> failed = {};     // down, slow, cut off or giving errors, as a whole
  std::set<std::string> lost_part = {};  // a replica, rack or member has failed
  std::set<std::string> lost_rack = {};
  std::set<std::string> overloaded = {};  // in a run, for much of the time of the harm
  std::set<std::string> bad_version = {};
  std::set<std::pair<std::string, std::string>> disruptions = {};  // with node, drain or release
  std::set<std::string> robbed = {};
  std::set<std::string> destroyed = {};   // all copies of its data
  std::multiset<std::string> lying = {};  // once for each lying member
  std::set<std::string> affected = {};    // all that stop working, wholly or in part
  std::set<std::string> harmed = {};      // capabilities
  std::set<std::string> weak_needs = {};  // caller/callee
  // By component: the need for which its health checks remove all replicas.
  std::map<std::string, std::string> checked_needs = {};
  // By caller: the need whose lost replicas it keeps calling.
  std::map<std::string, std::string> staying_callers = {};
  // By component: the fault of the scenario that hits all its replicas, however many there are.
  std::map<std::string, std::string> whole_faults = {};

  const v1::Theft* theft = nullptr;  // of the finding, if it is one

  // Of a gray failure, which only the moves in gray_moves.cpp cure.
  std::set<std::string> gray_slow = {};
  std::set<std::string> gray_failing = {};
  bool is_gray = false;
  // Moves must keep to values that Kubernetes and cloud load balancers accept.
  bool needs_portable_values = false;

  bool is_too_slow = false;
  bool has_silence = false;  // calls wait for their timeouts
  bool loses_writes = false;
  bool loses_money = false;
  bool splits_brain = false;
  bool outlasts_cause = false;

  // By stress: the results of peak_rates, once highest_load has needed them.
  mutable std::vector<std::map<std::string, double>> rates = {};
};

Symptoms symptoms_of(const v1::Scenario& scenario, const v1::Finding& finding);

// The components that the harmed capabilities need.
std::set<std::string> needed_by_harmed(const v1::Scenario& scenario, const Symptoms& symptoms);

// The capability that loses most; empty if none is harmed.
std::string leading_capability(const v1::Finding& finding);

// The component that the link is, or is a part of; empty for any other link.
std::string component_of(const v1::Scenario& scenario, const v1::ChainLink& link);

// The names under the key that says what is wrong.
v1::Names& mutable_fault_targets(v1::Fault& fault);

// A fault with `when` that hits the component; empty if there is none.
std::string triggered_fault_of(const v1::Scenario& scenario, const std::string& component);

}  // namespace chokepoint::sim
