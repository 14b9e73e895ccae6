#pragma once
// Simulates the remedies of the findings that a review shows first, each against its own failure.

#include <functional>

#include "analysis/remedies/move_trials.h"
#include "analysis/search/search.h"
#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// The confirmed weakness with which a review opens; null if there is none.
const v1::Finding* opening_finding(const v1::SearchReport& report);

// Whether anybody would see a fix of the finding at this position.
using IsFixWanted = std::function<bool(const v1::SearchReport&, int)>;

// Fills `fix` of the first few confirmed findings, and `fix`, `cost` and `then` of their decisions.
// With a baseline, only findings that changed count. A fix has the fewest moves that it found to
// end the harm of the leading capability, or else to clearly lessen it. Failures of other
// findings are not tried: fix_design does that. `report` is the search of `design` with these
// options, whose memory saves runs. Deterministic. Errors: those of search.
Status add_finding_fixes(const v1::Scenario& design, const DesignLoader& load,
                         const SearchOptions& options, v1::SearchReport& report,
                         const IsFixWanted& is_wanted = {});

}  // namespace chokepoint::sim
