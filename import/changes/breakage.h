#pragma once
// What worked in one revision, and certainly does not in the next.

#include <vector>

#include "chokepoint/v1/source_change.pb.h"
#include "import/changes/change.h"

namespace chokepoint::import::changes {

// Files that were valid or rendered before, and no longer do. It also works if the import of
// `after` has failed.
std::vector<v1::SourceChange> broken_files(const Revision& before, const Revision& after);

// References that no longer resolve, and stores that a plan deletes.
std::vector<v1::SourceChange> broken_references(const RevisionPair& pair);

// Lists each file that was not valid before, instead of all that it seems to add.
void add_repairs(const Revision& before, const Revision& after,
                 std::vector<v1::SourceChange>& changes);

v1::Origin location_at(const Origin& origin, const std::string& label);

}  // namespace chokepoint::import::changes
