#pragma once
// Compares the files of two revisions: the system that a review reads, and each further unit that
// the change touches. Which unit a review prefers does not decide what is judged.

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/source_change.pb.h"
#include "chokepoint/v1/source_review.pb.h"
#include "import/changes/revision.h"
#include "import/repository/options.h"

namespace chokepoint::import::changes {

// One import of one revision.
struct Side {
  std::vector<std::string> paths = {};
  repository::Options options = {};  // its `listing` is filled in
  std::optional<Facts> facts = {};   // settled; nothing if there is nothing to simulate

  const Revision& files() const { return *options.listing; }
};

// The new design, and the same with the old timeouts, retries and stated calls.
struct CallChange {
  Facts with_change = {};
  Facts without_change = {};
  bool is_of_review = false;  // and not of a further unit
  // The changes that make the difference, by their positions in `Comparison::changes`.
  std::vector<std::size_t> positions = {};
};

// Whether both were imported so that their files can be compared.
bool are_comparable(const Side& before, const Side& after);

class Comparison {
 public:
  Comparison(Side before, Side after, const std::function<bool()>& is_cancelled);

  const std::vector<v1::SourceChange>& changes() const { return changes_; }
  std::vector<v1::Acceptance> acceptances(bool is_old) const;

  // What only a simulation can judge. With `has_overrides`, the review's design is always there.
  std::vector<CallChange> call_changes(bool has_overrides) const;

  // The old lines with which this change is gone, and no other one is worse instead. It imports a
  // patched copy. The hunks are left out if they may be secret.
  std::optional<v1::Patch> tested_revert(const v1::SourceChange& change,
                                         const std::string& baseline) const;

 private:
  struct Round {
    Side before;
    Side after;
    std::vector<v1::SourceChange> changes = {};
    std::map<std::size_t, std::size_t> positions = {};  // in `changes_`, by that in `changes`
  };

  // Units that cannot be read stay listed as not judged.
  void add_round(const std::set<std::string>& units);
  void add_other_units(const std::function<bool()>& is_cancelled);
  void collect_changes();

  std::deque<Round> rounds_;
  std::set<std::string> judged_units_;  // by later rounds
  std::vector<v1::SourceChange> changes_;
};

}  // namespace chokepoint::import::changes
