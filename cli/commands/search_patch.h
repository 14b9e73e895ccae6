#pragma once
// Tests changes to the owner's files on a copy, by importing that.

#include <string>

#include "analysis/search/search.h"
#include "base/result.h"
#include "chokepoint/v1/search.pb.h"
#include "cli/files/scenario_source.h"

namespace chokepoint::cli {

// Gives a patch to each of the first `most` parts that may defeat redundancy, if one cures it.
// Returns the unified diff of those that also cure their parts together. `review` is that of
// `design`, which is the base of the imported `source`. No file is written. Of the
// options, only `work_of_step` and `is_cancelled` apply.
std::string add_patches(const ScenarioSource& source, const v1::Scenario& design,
                        const sim::SearchOptions& options, std::size_t most,
                        v1::SourceReview& review);

}  // namespace chokepoint::cli
