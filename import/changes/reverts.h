#pragma once
// The edits of the text that may take a change back. The caller must test them.

#include <optional>
#include <string>
#include <vector>

#include "chokepoint/v1/source_change.pb.h"
#include "chokepoint/v1/source_review.pb.h"
#include "import/changes/revision.h"
#include "import/patch/edits.h"

namespace chokepoint::import::changes {

struct Revert {
  std::vector<v1::Hunk> hunks = {};  // may be secret: never print them
  PatchedFiles files = {};
};

// The first `most`, beginning with the smallest one at the line of the change. Each also restores
// the other settings in its `lines`.
std::vector<Revert> reverts_of(const v1::SourceChange& change, const Revision& before,
                               const Revision& after, std::size_t most);

// Says which lines to restore. It has the hunks only if they are short, and if all their values are
// small numbers, switches or keywords, because any other may be secret.
v1::Patch patch_of_revert(const Revert& revert, const Revision& before, const Revision& after,
                          const std::string& baseline);

}  // namespace chokepoint::import::changes
