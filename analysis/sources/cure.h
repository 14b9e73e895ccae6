#pragma once
// Whether a change to the owner's files has removed a weak part.

#include <optional>
#include <string>

#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

struct SearchedDesign {
  const v1::Scenario& design;
  const v1::SearchReport& report;
};

// Whether the change may have removed it, so that a search is worthwhile: it changes the component,
// and takes nothing away. What must run once needs a standby, because a second copy would do harm.
bool may_cure(const SearchedDesign& before, const v1::WeakPart& part, const v1::Scenario& after);

// The part defeats nothing any more, and no other part has taken its place.
bool is_cured(const SearchedDesign& before, const v1::WeakPart& part, const SearchedDesign& after);

}  // namespace chokepoint::sim
