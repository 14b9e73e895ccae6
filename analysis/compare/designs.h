#pragma once
// Decides how designs differ in their harm, and which is best.

#include <vector>

#include "chokepoint/v1/findings.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::sim {

// A record and the result of findings::assess for it.
struct AssessedRun {
  const v1::RunRecord* record;
  v1::RunFindings found;
};

// Whether it adds no fault to those of the baseline, alters none, and omits no event. A recurring
// fault counts only if it happens. Aiming a fault at a component that the design adds does not
// alter it, nor does a new title.
bool has_same_faults(const AssessedRun& run, const AssessedRun& baseline);

// `runs` is not empty, and begins with the baseline.
v1::DesignComparison compare_designs(const std::vector<AssessedRun>& runs);

}  // namespace chokepoint::sim
