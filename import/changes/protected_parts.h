#pragma once
// Compares the rows of `protections` (settings.yaml) in two revisions.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "import/changes/change.h"
#include "import/changes/settings.h"

namespace chokepoint::import::changes {

// Keeps references to its arguments.
class ProtectedParts {
 public:
  ProtectedParts(const RevisionPair& pair, const Parts& new_parts);

  // Adds the protections that the change is known to raise or lower.
  void add_to(Change& change);

 private:
  using Subject = std::pair<const Declaration*, std::string>;  // of the new revision, and a name
  using Levels = std::map<Subject, std::optional<Level>>;

  std::set<const Declaration*> subjects_of(const Declaration& owner, bool is_old,
                                           const ProtectiveSetting& setting) const;
  Levels levels_of(const Revision& revision, bool is_old);
  void add_to(Change& change, const Subject& subject);

  const Matching& matching_;
  const Parts& parts_;
  std::map<const Declaration*, std::vector<ProtectiveSetting>> settings_;
  Levels old_levels_;
  Levels new_levels_;
  std::set<Subject> reported_;
};

}  // namespace chokepoint::import::changes
