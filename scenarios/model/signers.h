#pragma once
// Who decides in a scenario: the votes of members, the powers over funds, and whose lies travel.
// The simulator and the count of compromises both read these rules.

#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint {

// Whether the members of the component approve proposals, rather than give answers.
bool has_signers(const v1::Scenario& scenario, const std::string& component);

// Whether the quorum is a share of the members' weights, rather than a number of members.
bool votes_by_weight(const v1::Component& spec);

double vote_of(const v1::Component& spec, const v1::Party& member);

// The votes of all members that are not required.
double all_votes(const v1::Component& spec);

// The least sum of votes that decides, with a margin for rounding. A quorum that shrinks may need
// fewer.
double votes_needed(const v1::Component& spec);

// Those who can take control of its funds or pause them.
std::vector<std::string> controllers_and_pausers(const v1::Component& spec);

// Those of which a team needs one to pause the component; empty if it needs nobody.
std::vector<std::string> pause_authorities(const v1::Component& spec);

// What it needs, and all who can control it, pause it or cancel its proposals. Names may repeat.
std::vector<std::string> needs_and_authorities(const v1::Component& spec);

// The components whose lies it passes on: its alternatives, and the needs that it does not verify.
std::vector<std::string> trusted_components(const v1::Component& spec);

// The places whose compromise makes it lie. Members have their own: see places_of_member.
std::vector<std::string> trusted_places(const v1::Component& spec);

// Seconds for which timelocks hold back a proposal that all members of the component approve.
double approval_delay(const v1::Scenario& scenario, const std::string& component);

}  // namespace chokepoint
