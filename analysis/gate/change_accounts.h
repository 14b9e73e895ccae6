#pragma once
// The verdict of a gate that compares files. It follows from the changes alone: from what they
// break, from the protections of their components, and from the simulation of their calls.

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/search/search.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// A search of the new design, compared with the same design without some changes of its calls.
struct SimulatedChanges {
  v1::SearchReport report = {};
  std::vector<std::size_t> positions = {};  // of those changes
  std::string failure = {};                 // why they could not be simulated
};

struct FileChanges {
  std::string baseline = {};  // its name, for readers
  std::vector<v1::SourceChange> changes = {};
  std::vector<SimulatedChanges> simulated = {};
  std::vector<v1::Acceptance> accepted = {};          // by comments in the new files
  std::vector<v1::Acceptance> accepted_earlier = {};  // by comments in the old files
  bool fails_on_unjudged = false;
};

// Fills in `baseline` of the report. That is empty, or it is the search of `design`, which may have
// been compared with the old design. A finding of such a search stays new or worse only if it is
// about a component that fails the gate.
void account_for_changes(const v1::Scenario& design, const FileChanges& files,
                         const SearchOptions& options, v1::SearchReport& report);

}  // namespace chokepoint::sim
