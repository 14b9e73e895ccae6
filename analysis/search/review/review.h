#pragma once
// Groups outcomes by the weakness that they expose, and ranks these findings by what users lose.

#include <optional>
#include <vector>

#include "analysis/play/trials/failure_space.h"
#include "analysis/search/review/exposure.h"
#include "analysis/search/review/identity.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

struct RankedFinding {
  v1::Finding finding;  // without any text
  // The sets of failures that are about as bad as its own, which leads. Its title names them.
  std::vector<Failures> as_bad = {};
  // It belongs to SearchReport.unconfirmed.
  bool is_unconfirmed = false;
  // The outcome that it tells; null if no set of failures gives it.
  const Evidence* lead = nullptr;
};

// In the order: facts, guesses, bystanders, repeated causes, inherent ones. Tells each of `all` to
// which finding it belongs. Only components with an origin give them a location. `lacks_headroom`:
// a little more than the peak load breaks the design, so a surge is likely.
std::vector<RankedFinding> ranked_findings(const FailureSpace& space, const DesignView& view,
                                           bool lacks_headroom, std::vector<Evidence>& all);

// Makes the outcome the one that the finding tells.
void set_lead(const v1::Scenario& design, const Outcome& lead, v1::Finding& finding);

// A finding, without its text, if the design misses an objective although nothing fails.
std::optional<v1::Finding> calm_finding(const DesignView& view, const Outcome& at_rest);

}  // namespace chokepoint::sim
