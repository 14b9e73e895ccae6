#pragma once
// Which harms a gate cannot compare as the searches report them, because a run ended early.

#include <set>
#include <string>

#include "analysis/gate/baseline.h"

namespace chokepoint::sim {

class EarlyEnds {
 public:
  EarlyEnds(const v1::Scenario& design, const SearchBaseline& baseline);

  // Only one of the two runs has ended early; or both have, and the change may show later.
  bool needs_rerun(const v1::Finding& finding, const v1::Harm& now, const v1::Harm& before) const;

 private:
  std::set<std::string> changed_;  // components; none are known without an old design
  bool has_other_changes_ = false;
};

}  // namespace chokepoint::sim
