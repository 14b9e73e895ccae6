#pragma once
// Gives each attribute that differs between two revisions one class.

#include <vector>

#include "chokepoint/v1/source_change.pb.h"
#include "import/changes/revision.h"

namespace chokepoint::import::changes {

// Ends the text of a broken file that hides all other changes.
inline constexpr const char* kListsNoMore = ", so no other change is listed";

// With `verdicts`, only `is_worse` and the protections are sure. That saves the trials of the
// model.
enum class Extent : bool { verdicts, all };

// `is_worse` marks what is broken, and what lowers a protection too far. No result contains a value
// other than that of a protection. If a file is newly broken, and no comment in it accepts that,
// only that is listed.
std::vector<v1::SourceChange> changes_between(const Revision& before, const Revision& after,
                                              Extent extent = Extent::all);

}  // namespace chokepoint::import::changes
