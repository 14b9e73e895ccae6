#pragma once
// Pairs the declarations of two revisions, and finds their edits.

#include <deque>
#include <map>
#include <string>
#include <vector>

#include "import/changes/revision.h"
#include "import/changes/trials.h"

namespace chokepoint::import::changes {

// Keeps references to the revisions. The edits point into this object and into them.
class Matching {
 public:
  Matching(const Revision& before, const Revision& after);

  const std::vector<Edit>& edits() const { return edits_; }
  // The new position of each Terraform resource, by its old one.
  const std::map<cloud::Id, cloud::Id>& ids() const { return ids_; }

  // What a declaration of the old revision is now; null if it is removed.
  const Declaration* successor(const Declaration& old) const;
  // The declaration with this key, if possible in this scope; may be null.
  const Declaration* find_old(const std::string& key, const std::string& scope) const;
  const Declaration* find_new(const std::string& key, const std::string& scope) const;
  bool is_added(const Declaration& one) const { return !predecessors_.contains(&one); }

 private:
  using Index = std::map<std::string, std::vector<const Declaration*>>;  // by key

  void join(const Declaration& old, const Declaration& now);
  void join_moved(const Revision& before, const Revision& after);
  void add_edits(const Declaration& old, const Declaration& now);

  Index old_;
  Index new_;
  std::map<const Declaration*, const Declaration*> successors_;
  std::map<const Declaration*, const Declaration*> predecessors_;
  std::map<std::string, std::string> moves_;  // new addresses by old ones
  std::deque<Json> renamed_;                  // old values with new addresses
  std::map<cloud::Id, cloud::Id> ids_;
  std::vector<Edit> edits_;
};

}  // namespace chokepoint::import::changes
