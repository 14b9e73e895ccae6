// What each impairment does:
// - hang: a place, a component or a synchronous standby answers after twice the longest timeout,
//   and after at least a minute. With `fail_open`, or where callers have `ejects` or
//   `crashes_above`, the hanging replicas pass their checks.
// - cut off: the same targets cannot be reached.
// - errors: a component or a synchronous standby answers only with errors.
// - restart: a component restarts alone, and while a need for its start is down.
// - lying: a member, its source or its software is compromised.
// - exploit: attackers take funds without approval, or borrow against worthless collateral.
// The sets for restarts and thefts are tried with any --max-failures.
#include "analysis/search/impairments.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <utility>

#include "analysis/search/disruptions.h"
#include "analysis/search/gray_failures.h"
#include "analysis/search/slowdowns.h"
#include "analysis/trust/control_graph.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/placement.h"
#include "scenarios/model/replicas.h"
#include "sim/random/stream.h"

namespace chokepoint::sim {
namespace {

// Replicas are alike, except that any of a quorum may be the leader.
std::uint32_t distinct_replicas(const v1::Component& spec) {
  constexpr double kQuickElection = 5;  // seconds
  if (!has_replicas(spec)) return 0;
  if (spec.replicas().most() == 1 && !replaces_replicas(spec)) return 0;  // the same as its crash
  const bool leader_matters = mean_of(spec.quorum().election()) > kQuickElection;
  return leader_matters ? spec.replicas().least() : std::min(1U, spec.replicas().least());
}

// Without a described rollout, a bad version is the crash of all replicas.
bool describes_rollout(const v1::Rollout& rollout) {
  return mean_of(rollout.over()) > 0 || rollout.has_every() || rollout.has_canary() ||
         rollout.keeps_old();
}

void add_impairments(const v1::Scenario& scenario, const std::string& name, Failures& found) {
  const v1::Component& spec = scenario.components().at(name);
  for (std::uint32_t number = 0; number < distinct_replicas(spec); ++number) {
    found.push_back(candidate(kinds::kReplica, name + "/" + std::to_string(number)));
  }
  if (replicas_in_one_rack(scenario, name).size() > 1)
    found.push_back(candidate(kinds::kRack, name));
  for (const auto kind : {kinds::kHang, kinds::kErrors, kinds::kCutOff}) {
    found.push_back(candidate(kind, name));
    if (spec.standby().sync()) found.push_back(candidate(kind, name + "/standby"));
  }
  if (describes_rollout(spec.rollout())) found.push_back(candidate(kinds::kBadVersion, name));
  if (spec.hits() > 0) found.push_back(candidate(kinds::kEmpty, name));
  if (!startup_needs(spec).empty()) found.push_back(candidate(kinds::kRestart, name));
  if (spec.funds().amount() > 0 || spec.has_lending())
    found.push_back(candidate(kinds::kExploit, name));
}

// The members of the component, their software, and the sources that they ask.
void add_liars(const v1::Scenario& scenario, const std::string& council,
               std::set<std::string>& liars) {
  for (const v1::Party& member : scenario.components().at(council).members()) {
    liars.insert(council + "/" + member.name());
    if (!member.software().empty()) liars.insert(member.software());
    for (const std::string& name : {member.name(), member.needs()}) {
      const auto source = scenario.components().find(name);
      if (source == scenario.components().end() || !source->second.members().empty()) continue;
      liars.insert(name);
      if (!source->second.software().empty()) liars.insert(source->second.software());
    }
  }
}

}  // namespace

std::vector<std::string> startup_needs(const v1::Component& spec) {
  std::vector<std::string> names;
  for (const v1::Need& need : spec.needs()) {
    if (!need.only_for().empty() && is_for(need, "startup")) names.push_back(need.name());
  }
  return names;
}

Failures impairments_of(const v1::Scenario& scenario, const Dependencies& dependencies,
                        const Failures& crashes) {
  Failures found;
  std::set<std::string> liars;
  const std::set<std::string> slow = risky_slowdowns(scenario);
  for (const v1::Candidate& crash : crashes) {
    if (crash.kind() == kinds::kPlace) {
      for (const auto kind : {kinds::kHang, kinds::kCutOff})
        found.push_back(candidate(kind, crash.name()));
    } else if (crash.kind() == kinds::kComponent && dependencies.matters(crash.name())) {
      add_impairments(scenario, crash.name(), found);
      if (slow.contains(crash.name())) found.push_back(candidate(kinds::kSlow, crash.name()));
      for (const v1::Candidate& one : disruptions_of(scenario, dependencies, crash.name()))
        found.push_back(one);
      add_liars(scenario, crash.name(), liars);
    }
  }
  for (const v1::Candidate& crash : crashes) {
    if (crash.kind() == kinds::kComponent && !dependencies.matters(crash.name())) continue;
    for (v1::Candidate& twin : gray_twins(scenario, crash)) found.push_back(std::move(twin));
  }
  const std::set<std::string> counted = behind_guarded_vaults(scenario);
  for (const std::string& name : liars) {
    const std::string owner = owner_of(scenario, name);
    const auto runs_it = [&](const std::string& user) {
      const v1::Component& spec = scenario.components().at(user);
      return spec.software() == name ||
             std::ranges::count(spec.members(), name, &v1::Party::software) > 0;
    };
    if (!counted.contains(owner) && std::ranges::none_of(counted, runs_it))
      found.push_back(candidate(kinds::kLying, name));
  }
  for (const std::string& name : sorted_names(scenario.users()))
    found.push_back(candidate(kinds::kSurge, name));
  return found;
}

}  // namespace chokepoint::sim
