#pragma once
// The requests that staging gets, which can differ from those of the scenario's users.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "chokepoint/v1/baseline.pb.h"
#include "chokepoint/v1/deployment.pb.h"
#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/scenario.pb.h"

namespace chokepoint::controller {

// Whether some tens of requests a second could reach a limit, or a count of failures.
bool depends_on_rate(const v1::Scenario& design);

// The traffic beside the probes: what agents counted, and what a load command sends.
class OtherLoad {
 public:
  OtherLoad(const v1::Baseline& baseline, double load_rate);

  // Per second. The probed capabilities that share a front get equal parts.
  double rate_of(const std::string& capability, const std::vector<std::string>& probed,
                 const v1::Scenario& design) const;

 private:
  double load_rate_;
  std::map<std::string, double> counted_;  // round trips per second, by component
};

// Adds users, if staging with its probes gets clearly more requests than the design's users send,
// and that can matter.
std::optional<v1::Correction> extra_load(const v1::Scenario& design,
                                         const std::vector<v1::PlannedRate>& rates,
                                         const v1::Deployment& deployment, const OtherLoad& others);

// Whether extra_load made it.
bool adds_load(const v1::Correction& correction);

}  // namespace chokepoint::controller
