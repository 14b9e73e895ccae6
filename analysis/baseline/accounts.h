#pragma once
// Joins the changes of the files with the regressions, and words the verdict of the gate.

#include <string>
#include <vector>

#include "analysis/baseline/additions.h"
#include "analysis/baseline/baseline.h"

namespace chokepoint::sim {

// Fills in `changes`, `regressions` and `headline` of the report's baseline, and applies the
// acceptances. `remarks` are sentences that follow the verdict.
void settle_accounts(const v1::Scenario& design, const SearchBaseline& baseline,
                     const std::vector<v1::SourceChange>& removed,
                     const UncomparedFindings& uncompared, const std::string& remarks,
                     v1::SearchReport& report);

}  // namespace chokepoint::sim
