#pragma once
// Takes back the changes that only a simulation can judge: stated calls, timeouts, retries and the
// like. All else stays new, so no other component and no guess can differ between the two designs.

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/source_change.pb.h"
#include "import/changes/matching.h"
#include "import/facts.h"

namespace chokepoint::import::changes {

struct EarlierCalls {
  Facts facts = {};
  bool differs = false;                   // from the new facts
  std::set<std::string> components = {};  // that differ, and those that they call in another way
  std::set<std::size_t> changes = {};     // the positions of those that were taken back
};

// The facts are settled. `changes` are those between their revisions.
EarlierCalls with_earlier_calls(const Facts& old, const Facts& now, const Revision& old_files,
                                const Matching& matching,
                                const std::vector<v1::SourceChange>& changes);

}  // namespace chokepoint::import::changes
