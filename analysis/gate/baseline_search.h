#pragma once
// The search of the old design in a gate.

#include <string>

#include "analysis/gate/baseline.h"

namespace chokepoint::sim {

// Searches an old design as `options` search the new one. Errors: those of search.
Result<SearchBaseline> search_as_baseline(const v1::Scenario& design, const std::string& name,
                                          SearchOptions options);

}  // namespace chokepoint::sim
