#pragma once
// The review of the owner's files in words.

#include <string>

#include "analysis/sources/weak_parts.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// `report` has the findings, with their remedies.
v1::SourceReview worded_parts(const DesignView& view, const PartsReview& found,
                              const v1::SearchReport& report);

// What a patch that cured the component has achieved in the design `after`, which has this review.
std::string cure_text(const v1::Scenario& after, const v1::SourceReview& review,
                      const std::string& component);

}  // namespace chokepoint::sim
