#pragma once
// A search blames no failure for harm that also occurs without it. If a change cures such harm, the
// same harm during a failure must not look new.

#include "analysis/gate/baseline.h"

namespace chokepoint::sim {

// What the baseline suffers without any failure, and the design of the report does not.
// Errors: those of search.
Result<v1::Harm> cured_harm(const v1::Scenario& design, const v1::SearchReport& report,
                            const SearchBaseline& baseline, const SearchOptions& options);

// What a failure did to the baseline in all.
v1::Harm with_cured_harm(v1::Harm before, const v1::Harm& cured);

}  // namespace chokepoint::sim
