#pragma once
// How agents imitate the states of a scenario.

#include <cstdint>
#include <string>
#include <vector>

#include "chokepoint/v1/deployment.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "gameday/plan/faults/stretches.h"
#include "scenarios/model/names.h"

namespace chokepoint::controller {

struct Primitives {
  std::vector<BoundFault> faults = {};
  std::string why_none = {};    // only if there are no faults
  bool spares_process = false;  // for `down` and `cut_off`: of some member, only a port is blocked
};

// The faults that imitate what was injected, for as long as it lasts. Equal for an injection and
// its revert. Not for places and racks that are down: see Hosts.
Primitives primitives_of(const v1::Injection& injection, const Names& names,
                         const v1::Scenario& scenario, const v1::Deployment& deployment);

// The scenario's fault that caused the injection; an empty one if there is none.
const v1::Fault& fault_behind(const v1::Injection& injection, const v1::Scenario& scenario);

// What a state does to one member.
Primitives member_faults(const v1::Injection& injection, const v1::Scenario& scenario,
                         const v1::MemberBinding& member);
// What it does to the traffic of a service. Empty if it cannot be injected there.
std::string service_fault(const v1::Injection& injection, const v1::Scenario& scenario,
                          const std::string& name, bool all_ports = false);
// For a place that is cut off, or far away.
Primitives on_network(const v1::Injection& injection, const v1::Deployment& deployment);

// What the deployment binds to all that a target stands for: members are numbered as they are
// written, and software is what several components run.
std::vector<v1::MemberBinding> members_of(const Named& named, const v1::Scenario& scenario,
                                          const v1::Deployment& deployment);

// As YAML writes a text.
std::string in_quotes(const std::string& text);

// Entries of a bad version whose size nobody has set or searched for.
inline constexpr std::uint32_t kDefaultBloatEntries = 100'000;
// Seconds beyond the planned end. The controller reverts the fault first; the agent's own limit
// comes later.
inline constexpr double kAgentMargin = 30;

// The body of a config_bloat. `more` are further fields, each after a comma.
std::string bloat_fault(const std::string& file, std::uint32_t entries,
                        const std::string& more = "");

BoundFault packet_fault(const std::string& agent, const PacketScope& scope);

}  // namespace chokepoint::controller
