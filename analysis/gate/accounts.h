#pragma once
// Words the verdict of a gate that compares findings.

#include <string>
#include <vector>

#include "analysis/gate/baseline.h"

namespace chokepoint::sim {

// Fills in `changes`, `regressions` and `headline` of the report's baseline, and applies the
// acceptances. `remarks` are sentences that follow the verdict.
void settle_accounts(const v1::Scenario& design, const SearchBaseline& baseline,
                     const std::vector<v1::SourceChange>& removed, const std::string& remarks,
                     v1::SearchReport& report);

// The steps that it shares with a gate that compares files.
void fail_unjudged(v1::BaselineComparison& result);
void count_regressions(v1::SearchReport& report);
std::string verdict_on_findings(const v1::SearchReport& report);
// A sentence if the gate fails only because of --fail-on-unjudged; otherwise empty.
std::string unjudged_remark(const v1::SearchReport& report);

}  // namespace chokepoint::sim
