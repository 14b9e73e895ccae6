#pragma once
// Findings and harm in words.

#include <string>

#include "analysis/design/failures/failures.h"
#include "analysis/play/outcomes/design_view.h"
#include "analysis/search/review/review.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// A further clause, if the finding rests on an import's assumption that a system needs its only
// database.
std::string presumed_call_note(const DesignView& view, const v1::Finding& finding);

// The finding with its title, its summary, its cause and its question.
v1::Finding worded_finding(const DesignView& view, const RankedFinding& ranked);

}  // namespace chokepoint::sim
