#pragma once
// The finding about a design that misses an objective although nothing fails.

#include <optional>

#include "analysis/outcomes/design_view.h"
#include "analysis/outcomes/outcome.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// `baseline` is the run without failures. The harm is empty if it meets the objectives.
v1::Harm calm_harm(const v1::Scenario& design, const v1::SearchRun& baseline);

// Keeps a pointer to the run.
Outcome outcome_at_rest(const DesignView& view, const v1::SearchRun& baseline);

// It has no text yet.
std::optional<v1::Finding> calm_finding(const DesignView& view, const Outcome& at_rest);

// Moves for what is too busy, and a question in any case.
void add_calm_remedies(const v1::Scenario& design, v1::Finding& finding);

}  // namespace chokepoint::sim
