#pragma once
// Variable files and Helm values that no unit uses. A script or a pipeline may pass them on, so a
// gate compares their settings by name.

#include <set>
#include <vector>

#include "import/changes/revision.h"
#include "import/repository/discovery.h"

namespace chokepoint::import::repository {

// `used` has the files and folders of all units.
void list_loose_values(Tree& tree, const std::vector<Path>& all, const SortedFiles& sorted,
                       const std::set<Path>& used, changes::Revision& revision);

}  // namespace chokepoint::import::repository
