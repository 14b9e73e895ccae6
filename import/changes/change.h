#pragma once
// What the steps that judge two revisions share.

#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/source_change.pb.h"
#include "import/changes/matching.h"
#include "import/changes/parts.h"

namespace chokepoint::import::changes {

// The same edit of all instances of a block, or all edits of a module that is added or removed.
struct Change {
  std::vector<Edit> edits = {};  // the first one names it
  v1::SourceChange result = {};
  Effect effect = {};
  bool is_irrelevant = false;
  bool is_absorbed = false;   // by the argument of a module that causes it
  bool is_companion = false;  // another change has its line too, as a minimum has its maximum
  bool adds_single_copy = false;
  bool removes_part = false;
  // That decide its protections, in the new and the old revision.
  Lines new_lines = {};
  Lines old_lines = {};
};

// The changes of small declarations come first, so that one with many keys cannot use up the
// trials.
std::vector<Change*> in_trial_order(std::vector<Change>& changes);

// Keeps references to the revisions.
struct RevisionPair {
  RevisionPair(const Revision& old_revision, const Revision& new_revision);

  // Whether the folder of this old declaration has a new source that was not read, or a new chart
  // or module whose arguments have one of its names.
  bool may_have_moved(const Declaration& old) const;
  // What has switched this removed Terraform resource off: a `count` or `for_each` that leaves its
  // block or module no instance, a loop that filters out its key, or the call of a published
  // module. Nothing if its block is gone.
  std::optional<Origin> switch_of(const Declaration& old) const;
  // The folder of a file of the old or the new revision, from the top of that revision.
  std::string folder_of(const std::string& file, bool is_old) const;

  const Revision& before;
  const Revision& after;
  const Matching matching;

 private:
  // A loop newly leaves out the key of this instance, and no other block gains that key.
  bool is_filtered_out(const Declaration& old) const;

  std::multimap<std::string, const Declaration*> new_gaps_;  // by folder
};

// What tells this thing from others of its type: its names, hosts, backends and untagged images.
std::set<std::string> identities_of(const Declaration& declaration);

// Adds a protection of the component with this name and origin. A worse one fails the change.
void add_protection(const std::string& component, const Origin& origin, const std::string& name,
                    const Level& before, const Level& after, bool is_worse, Change& change);

// Fails a change whose `line` leaves the component no instance; see RevisionPair::switch_of.
void add_switched_off(const std::string& component, const Origin& origin, const Origin& line,
                      const std::string& name, const std::string& before, Change& change);

// These add the protections that the changes raise or lower: those of the parts, and those of
// `settings` and `removals` in settings.yaml. The last two skip a change that already has one.
void add_part_changes(const RevisionPair& pair, const Parts& old_parts, const Parts& new_parts,
                      const ModelTrials& trials, std::vector<Change>& changes);
void add_named_settings(const RevisionPair& pair, const Parts& new_parts,
                        std::vector<Change>& changes);
void add_removals(const RevisionPair& pair, const Parts& old_parts, std::vector<Change>& changes);

}  // namespace chokepoint::import::changes
