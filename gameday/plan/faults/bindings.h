#pragma once
// Look-ups in a deployment.

#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/deployment.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::controller {

inline constexpr const char* kNoInterface =
    "neither the place nor a member on its agents has an 'interface'";
inline constexpr const char* kNoOwnInterface = "the deployment binds no network interface to it";
inline constexpr const char* kNoNetworks = "the deployment has no networks for";
inline constexpr const char* kNoLie = "the deployment binds no service with a false result";
inline constexpr const char* kNoAgent = "no agent stands for";
inline constexpr const char* kNoProcess =
    "a freeze needs its process or control group; a port is not enough";

// The next step for a fault that no agent can inject. `message` has the reason after a colon.
std::string binding_hint(std::string_view message);

// The place of a rack. Any other path is returned as it is.
std::string without_rack(const std::string& path);

// The innermost bound place of the agent; empty if it has none.
std::string place_of_agent(const std::string& agent, const v1::Deployment& deployment);

// Members, standby, control plane and resolvers.
std::vector<const v1::MemberBinding*> all_members(const v1::ComponentBinding& binding);

// The interfaces of one agent that a fault in its place affects: the host's, or else the members'.
std::vector<std::string> interfaces_of(const std::string& agent, const v1::PlaceBinding& place,
                                       const v1::Deployment& deployment);

// Whether a delay of the place needs no list of peers: it is a single host, and the deployment
// does not say which networks are outside.
bool delays_all_peers(const std::string& place, const v1::Deployment& deployment);

// The service through which this member calls `callee`; empty if none is bound.
std::string called_service(const v1::MemberBinding& caller, const std::string& callee,
                           const v1::Scenario& scenario, const v1::Deployment& deployment);

// The process of a member, also if the agent cannot stop it. Empty without any.
inline const std::string& process_to_pause(const v1::MemberBinding& member) {
  return member.process().empty() ? member.pause() : member.process();
}

}  // namespace chokepoint::controller
