#pragma once
// Reads the sentences of drafts, which have no types for what they say.

#include <string>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// The import has guessed who calls this store.
bool presumes_callers(const v1::Assumption& assumption, const std::string& store);

enum class BalancerGap { targets, rules };

// It says that the files show nothing of this for the balancer.
bool has_gap(const v1::Scenario& design, const std::string& balancer, BalancerGap gap);

}  // namespace chokepoint::sim
