#pragma once
// The line of the new revision at which a change is shown.

#include "chokepoint/v1/provenance.pb.h"
#include "import/changes/matching.h"

namespace chokepoint::import::changes {

// `whole` is the edit's declaration, or the module that is added or removed with it. What is
// removed gets the line of the nearest thing that remains.
v1::Origin locate_edit(const Edit& edit, const Declaration& whole, const Revision& before,
                       const Revision& after, const Matching& matching);

}  // namespace chokepoint::import::changes
