#pragma once
// Which findings a review lists, in which order, and which of them it shows together.

#include <string>
#include <vector>

#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

using FindingList = std::vector<const v1::Finding*>;

// One finding for each cause, and each that has changed against a baseline.
FindingList listed_findings(const v1::SearchReport& report);

// Every screen and `gameday --finding` give a finding its position here as its number. Those that
// only a gate or a game day adds have none, so that they move no other. An abridged search may
// order all but its first findings differently.
FindingList numbered_findings(const v1::SearchReport& report);

// The findings about single replicas, in the order of their ranks; those that rest on a guess come
// last. Empty if they are too few for a table.
FindingList single_replica_findings(const v1::SearchReport& report);

// "stops buy and search", or "may stop buy" if it rests on a guess.
std::string short_harm(const v1::Finding& finding);

// One sentence about all providers and managed services that can fail as a whole; may be empty.
std::string service_outages_text(const v1::SearchReport& report);

}  // namespace chokepoint::sim
