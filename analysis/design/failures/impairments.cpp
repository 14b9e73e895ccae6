#include "analysis/design/failures/impairments.h"

#include <algorithm>
#include <set>
#include <utility>

#include "analysis/design/failures/control_graph.h"
#include "analysis/design/failures/gray_failures.h"
#include "analysis/design/failures/slowdowns.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"

namespace chokepoint::sim {
namespace {

void add_impairments(const TargetSite& site, Failures& found) {
  for (const FailureKind& kind : failure_kinds()) {
    if (kind.targets == nullptr) continue;
    for (const std::string& target : kind.targets(site))
      found.push_back(candidate(kind.id, target));
  }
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
      for (const FailureKind& kind : failure_kinds()) {
        if (kind.hits_places) found.push_back(candidate(kind.id, crash.name()));
      }
    } else if (crash.kind() == kinds::kComponent && dependencies.matters(crash.name())) {
      const v1::Component& spec = scenario.components().at(crash.name());
      add_impairments({scenario, dependencies, crash.name(), spec, slow.contains(crash.name())},
                      found);
      add_liars(scenario, crash.name(), liars);
    }
  }
  Failures relevant = crashes;
  std::erase_if(relevant, [&](const v1::Candidate& crash) {
    return crash.kind() == kinds::kComponent && !dependencies.matters(crash.name());
  });
  found.append_range(gray_twins(scenario, relevant));
  const std::set<std::string> counted = behind_guarded_vaults(scenario);
  for (const std::string& name : liars) {
    const std::string owner = owner_of(scenario, name);
    const auto runs_it = [&](const std::string& user) {
      const v1::Component& spec = scenario.components().at(user);
      return spec.software() == name ||
             std::ranges::contains(spec.members(), name, &v1::Party::software);
    };
    if (!counted.contains(owner) && std::ranges::none_of(counted, runs_it))
      found.push_back(candidate(kinds::kLying, name));
  }
  for (const std::string& name : sorted_names(scenario.users()))
    found.push_back(candidate(kinds::kSurge, name));
  return found;
}

}  // namespace chokepoint::sim
