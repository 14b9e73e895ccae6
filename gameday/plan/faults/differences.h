#pragma once
// Where a staging system, and what agents can do to it, differ from a simulated run.
//
// The prediction then has these changes, unless the user's own --set decides the value:
// - Only the replicas that agents reach fail.
// - Members, primaries and leaders are where they really run.
// - A lost place is only cut off, so nothing restarts, if a start takes more than 5 s.
// - A process that is paused instead of killed needs no restart.
// - Where only pods are cut off, readiness probes detect the loss.
// - Agents replace a file at once, so the canary and the default rollout of a config are skipped.
// - The cluster's DNS and gateways are added where their pods run, if a lost place takes some.
// - A fault that no agent can inject does not happen; `gameday run` refuses it if it was named.
//   `busy` stays, for a load generator.
// Some differences get only a warning: faults and restarts in a scenario with teams or `when`, a
// share of errors on only some replicas, and a need with only some callers bound.

#include <map>
#include <string>
#include <vector>

#include "chokepoint/v1/cluster.pb.h"
#include "chokepoint/v1/deployment.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::controller {

struct Difference {
  std::string text;  // one or more sentences
  // Changes of the scenario, as for --set, that make the prediction include it. Empty: none can.
  std::vector<std::string> overrides = {};
  std::string advice = {};          // one sentence
  std::string unplayed_fault = {};  // no agent injects any part of it
  // A copy is in a place where the scenario has none. A failover alone does not cause that.
  bool is_misplaced = false;
  // It makes these faults milder or narrower than their names, and so does it for each fault that
  // hits one of these places or components.
  std::vector<std::string> milder_faults = {};
  std::vector<std::string> spared_targets = {};
  // Targets that are played on the side of a caller. They match only by their whole name.
  std::vector<std::string> spared_calls = {};
  bool spares_only_restart = false;
  // Agents play something harsher instead of `milder_faults`, so these cannot fail either.
  bool is_stand_in = false;
  bool needs_warning = true;  // false: it hardly changes the prediction
};

struct StagedRun {
  const v1::Scenario& scenario;
  const v1::Deployment& deployment;
  const v1::RunRecord& record;  // the run that the game day repeats
  // The agent of each primary or leader that was located, by component.
  const std::map<std::string, std::string>& primaries;
};

// Whether one copy of the component has a role that a failover can move. A quorum has a leader.
bool has_primary(const v1::Component& component);

// For faults in places: members and primaries in other places than the run has them. For all
// faults that depend on a primary or leader: where the leader is, and primaries that were not
// located.
std::vector<Difference> placement_differences(const StagedRun& run);

// Faults that agents inject only in part, in another way, or not at all.
std::vector<Difference> injection_differences(const StagedRun& run);

// Faults in a component with a failover that agents can only play at its callers, or not at all.
std::vector<Difference> stand_in_differences(const StagedRun& run);

// The parts of a cluster's platform that the faults hit, or that the scenario has in other places.
std::vector<Difference> platform_differences(const StagedRun& run, const v1::ClusterState& cluster);

// Makes the member on `agent` the first one, which the simulation takes for the primary. The former
// primary takes its position. A copy on a host that is not bound gets the names of the former one.
void bind_primary(const std::string& agent, v1::ComponentBinding& binding);

}  // namespace chokepoint::controller
