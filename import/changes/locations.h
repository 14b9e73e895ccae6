#pragma once
// The line of the new revision at which a change is shown.

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/provenance.pb.h"
#include "chokepoint/v1/source_review.pb.h"
#include "import/changes/change.h"
#include "import/changes/key_lines.h"
#include "import/changes/neighbours.h"

namespace chokepoint::import::changes {

// Each is empty if its revision lacks the file, or if the file is very large.
struct FileVersions {
  std::string old = {};
  std::string now = {};
};

// Does the work where it can read the files of this revision, and no others.
void within_border(const Revision& revision, const std::function<void()>& work);

// The name in one revision of a file of another.
std::string name_in(const Revision& to, const std::string& file, const Revision& from);

// `file` is a name in the new revision.
FileVersions versions_of_file(const std::string& file, const Revision& before,
                              const Revision& after);

// False for a blank line, a comment, or a separator of documents.
bool has_code(const std::string& line);

// Filled at the first use of a resource or file.
struct AttributeIndex {
  std::map<const cloud::Resource*, std::multimap<std::string, const cloud::Attribute*>> resources;
  std::map<std::string, KeyLines> files;
};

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

  // If the line of the change is the same in both revisions, finds a changed one that decides it.
  // The former line stays among `lines`, so that a comment there still accepts the change.
  void move_to_changed_line(Change& change);

 private:
  struct ComparedFile {
    FileVersions versions = {};
    bool is_same = false;
    std::optional<std::set<std::uint32_t>> changed = {};  // lines of the new version
    std::optional<std::vector<v1::Hunk>> hunks = {};      // from the new version to the old one
  };

  ComparedFile& compared(const std::string& file);
  const std::vector<v1::Hunk>& hunks_of(const std::string& file);
  bool is_changed(const std::string& file, std::uint32_t line);
  // An older comment there, or one at an edited line, must not cover a change that only ends there.
  bool accepts_another_risk(const std::string& file, std::uint32_t line);
  // Nothing unless this line of the old revision is gone from a file that remains.
  std::optional<Origin> origin_of_gone(Origin origin);
  std::optional<Origin> changed_origin(const Change& change);
  // Nothing unless exactly one place of this file has changed, or else of all that were read.
  std::optional<Origin> only_changed_origin(const std::string& own_file);
  // Nothing unless the line that gave the old value is gone from a file that remains.
  std::optional<Origin> origin_of_override(const Edit& edit);

  const Revision& before_;
  const Revision& after_;
  const Matching& matching_;
  AttributeIndex attributes_;
  std::optional<Neighbours> neighbours_;
  std::optional<std::set<std::string>> edited_files_;
  std::map<std::string, ComparedFile> files_;  // by their names in the new revision
};

}  // namespace chokepoint::import::changes
