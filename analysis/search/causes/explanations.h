#pragma once
// Makes the runs that explain the first findings of a review: their harm, their causes and a fix.

#include <cstdint>

#include "analysis/search/fix/move_trials.h"
#include "analysis/search/search.h"
#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "scenarios/loader/stated_values.h"

namespace chokepoint::sim {

// A design, and the text that it comes from.
struct WrittenDesign {
  const v1::Scenario& design;
  const DesignLoader& load;
  // Values without a file are those of a draft that the user has not seen.
  const StatedValues& stated;
};

enum class Explained : std::uint8_t {
  // The listed findings get their harm. Causes and a fix are sought until one finding has either.
  one_finding,
  // The listed findings get their harm, causes and fixes.
  first_screen,
  // The first ten findings get their causes, and the first three a fix. With a baseline, only the
  // first three that have changed get both.
  first_findings,
  // As `first_findings`, but without fixes.
  causes,
};

// Quotes the lines of all findings, and completes the overview. `report` is the search of the
// design with these options, whose memory saves runs. Deterministic. Errors: those of search.
Status explain_findings(const WrittenDesign& written, const SearchOptions& options,
                        Explained extent, v1::SearchReport& report);

}  // namespace chokepoint::sim
