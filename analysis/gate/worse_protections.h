#pragma once
// Regressions that equal harms hide: a protection got worse, or a harm has one more cause.

#include <vector>

#include "analysis/gate/baseline.h"

namespace chokepoint::sim {

// Of the baseline's design, or else of its result.
std::vector<v1::Protection> protections_of(const SearchBaseline& baseline);

// For each protection of a needed component that got worse, the finding about the failure that it
// guards against becomes a regression. A lost backup, lost targets and a stopped component have
// findings of their own.
void add_worse_protections(const v1::Scenario& design, const SearchBaseline& baseline,
                           v1::SearchReport& report);

// Joins the outcomes of both searches. A finding is worse if all causes of one of its outcomes
// remain, and a changed component has become a further one.
void add_further_causes(const v1::Scenario& design, const SearchBaseline& baseline,
                        v1::SearchReport& report);

}  // namespace chokepoint::sim
