#pragma once
// Gives each attribute that differs between two revisions one class.

#include <vector>

#include "chokepoint/v1/source_change.pb.h"
#include "import/changes/revision.h"

namespace chokepoint::import::changes {

// `is_worse` marks what is broken, and what lowers a protective setting of `components`. Only the
// gate knows whether users need these. No result contains a value.
std::vector<v1::SourceChange> changes_between(const Revision& before, const Revision& after);

}  // namespace chokepoint::import::changes
