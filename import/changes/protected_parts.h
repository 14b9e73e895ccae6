#pragma once
// Compares the protective settings (settings.yaml) of two revisions.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "import/changes/matching.h"
#include "import/changes/settings.h"

namespace chokepoint::import::changes {

struct SettingChange {
  std::string name = {};  // of the protection
  std::set<std::string> components = {};
  bool is_lower = false;
};

// Keeps references to its arguments.
class ProtectedParts {
 public:
  ProtectedParts(const Revision& before, const Revision& after, const Matching& matching,
                 const ModelTrials& trials);

  // Nothing unless the edit is known to raise or lower a protection.
  std::optional<SettingChange> change_by(const Edit& edit) const;

 private:
  using Subject = std::pair<const Declaration*, std::string>;  // of the new revision, and a name
  using Levels = std::map<Subject, std::optional<double>>;

  std::set<const Declaration*> subjects_of(const Declaration& owner, bool is_old,
                                           const ProtectiveSetting& setting) const;
  Levels levels_of(const Revision& revision, bool is_old) const;
  std::set<std::string> components_near(const Declaration& subject) const;

  const Revision& after_;
  const Matching& matching_;
  const ModelTrials& trials_;
  Levels old_levels_;
  Levels new_levels_;
};

}  // namespace chokepoint::import::changes
