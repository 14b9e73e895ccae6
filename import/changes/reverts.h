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
  v1::Hunk hunk = {};  // may be secret: never print it
  PatchedFiles files = {};
};

// The first `most`, beginning with the smallest one at the line of the change.
std::vector<Revert> reverts_of(const v1::SourceChange& change, const Revision& before,
                               const Revision& after, std::size_t most);

// Without comments, and without the lines that are only aligned anew. Nothing unless all values
// are small numbers, switches or keywords, because any other may be secret.
std::optional<v1::Hunk> printable_hunk(const v1::Hunk& hunk, const Revision& before,
                                       const Revision& after);

}  // namespace chokepoint::import::changes
