#pragma once
// The line of the new revision at which a change is shown.

#include <string>

#include "chokepoint/v1/provenance.pb.h"
#include "import/changes/matching.h"

namespace chokepoint::import::changes {

// Each is empty if its revision lacks the file, or if the file is very large.
struct FileVersions {
  std::string old = {};
  std::string now = {};
};

// `file` is a name in the new revision.
FileVersions versions_of_file(const std::string& file, const Revision& before,
                              const Revision& after);

// False for a blank line, a comment, or a separator of documents.
bool has_code(const std::string& line);

// `whole` is the edit's declaration, or the module that is added or removed with it. What is
// removed gets the line of the nearest thing that remains.
v1::Origin locate_edit(const Edit& edit, const Declaration& whole, const Revision& before,
                       const Revision& after, const Matching& matching);

// If an override is removed, such as an argument of a module or a value of one environment, a
// default in an untouched file decides. This moves the location to where the override was. It reads
// both revisions, so it must not run within the read limit of one.
void move_to_removed_override(const Edit& edit, const Revision& before, const Revision& after,
                              v1::Origin& location);

}  // namespace chokepoint::import::changes
