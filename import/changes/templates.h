#pragma once
// Finds the edits of a chart's templates and values that its rendered objects do not show.

#include <optional>
#include <vector>

#include "import/changes/trials.h"

namespace chokepoint::import::changes {

// The place of the first one; other values may render it. `templates` has both sides, and `edits`
// are all those of the two revisions.
std::optional<Origin> unrendered_edit(const Edit& templates, const std::vector<Edit>& edits,
                                      const Revision& before, const Revision& after);

}  // namespace chokepoint::import::changes
