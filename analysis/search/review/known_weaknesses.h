#pragma once
// Matches the failures of a search with those of its baseline. Ids of findings are not enough: a
// search groups failures differently when harms or names change.

#include <map>
#include <set>
#include <string>

#include "analysis/design/failures/failure_sets.h"
#include "analysis/judge/harm.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// Keeps references to its arguments.
class KnownWeaknesses {
 public:
  KnownWeaknesses(const v1::SearchReport& baseline, const v1::SearchReport& report,
                  const v1::Scenario& design);

  // What to compare a set of the finding with: the same failures in the baseline, or those that
  // showed the weakness there before it moved or was renamed. Without a harm if there is neither.
  v1::FailureSet counterpart(const v1::Finding& finding, const v1::FailureSet& set);

  // The failures with which to report that these are new. For the crash of a component, that is the
  // loss of its machine as the review reports it, unless the baseline had that finding too.
  Failures new_failures_to_report(const v1::Finding& finding, const Failures& failures) const;

  // Whether nothing is left of this finding of the baseline. Call counterpart() on all sets first.
  bool is_resolved(const v1::Finding& old) const;

  // Whether the baseline has this candidate, and no finding about it.
  bool was_harmless(const v1::Candidate& failure) const {
    return old_names_.contains(failure.name()) && !before_.contains(failure_key({failure}));
  }

  const HarmMargin& margin() const { return margin_; }

 private:
  struct IndexedSet {
    v1::FailureSet set = {};
    const v1::Finding* finding = &v1::Finding::default_instance();
  };
  using SetIndex = std::map<FailureKey, IndexedSet>;
  using Renames = std::map<std::string, std::string>;  // new name by old name

  static SetIndex index_of(const v1::SearchReport& report);
  bool has_improved(const FailureKey& key, const IndexedSet& old) const;
  bool match_weak_points(const v1::Finding& finding, const v1::Finding& old,
                         Renames& renames) const;
  const IndexedSet* predecessor(const v1::Finding& finding, const v1::FailureSet& set);

  const v1::Scenario& design_;
  SetIndex before_;
  SetIndex after_;
  std::set<std::string> old_names_;
  HarmMargin margin_;
  Renames renames_;
  std::set<std::string> moved_;  // ids of findings of the baseline
};

// What failures of one design amount to in another. The failure of an only instance becomes that of
// one replica where the other design has several.
Failures equivalent_failures(const v1::Scenario& design, Failures failures,
                             const v1::Scenario& other);

}  // namespace chokepoint::sim
