#pragma once
// The line of the new revision at which a change is shown.

#include <map>
#include <optional>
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

// Reads each file once. Keeps references to its arguments.
class EditLocator {
 public:
  EditLocator(const Revision& before, const Revision& after, const Matching& matching)
      : before_(before), after_(after), matching_(matching) {}

  // `whole` is the edit's declaration, or the module that is added or removed with it. What is
  // removed gets the line of the nearest thing that remains. So does a removed override, such as an
  // argument of a module, although a default in an untouched file then decides.
  // Call it within the read limit of the new revision.
  v1::Origin locate_edit(const Edit& edit, const Declaration& whole);

 private:
  const FileVersions& versions_of(const std::string& file);
  // Nothing unless the line that gave the old value is gone from a file that remains.
  std::optional<Origin> origin_of_override(const Edit& edit);

  const Revision& before_;
  const Revision& after_;
  const Matching& matching_;
  std::map<std::string, FileVersions> files_;  // by their names in the new revision
};

}  // namespace chokepoint::import::changes
