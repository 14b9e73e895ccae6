#pragma once
// The runs of a year use one value for each guess, and draw their targets and seeds. The verdict on
// a fault must still be that of `run --fault`.

#include "analysis/year/year.h"

namespace chokepoint::sim {

// Corrects the judgements of `design` by playing each of its faults. Not thread-safe.
Status add_fault_verdicts(const v1::Scenario& scenario, const YearOptions& options,
                          v1::YearOfDesign& design);

}  // namespace chokepoint::sim
