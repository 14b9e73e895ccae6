#include "analysis/play/outcomes/surges.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "analysis/judge/open_points.h"
#include "scenarios/model/needs.h"

namespace chokepoint::sim {

std::optional<v1::Doubt> doubt_about_surge(const DesignView& view, const Failures& failures) {
  const v1::Scenario& design = view.design;
  double factor = 1;
  std::set<std::string> reached;
  for (const v1::Candidate& one : failures) {
    const auto found = design.faults().find(one.name());
    if (one.kind() != kinds::kFault || found == design.faults().end() || !found->second.has_busy())
      continue;
    const v1::Fault& fault = found->second;
    const double own = 1 + (fault.by().value() - 1) * fault.share();
    if (own <= kSurgeFactor) continue;
    factor = std::max(factor, own);
    for (const std::string& target : fault.busy().of()) {
      if (design.capabilities().contains(target)) reached.merge(needed_for(target, design));
      if (!design.users().contains(target)) continue;
      for (const v1::Use& use : design.users().at(target).uses())
        reached.merge(needed_for(use.name(), design));
    }
  }
  if (reached.empty()) return std::nullopt;
  std::vector<std::string> unlimited = view.hosted_components();
  std::erase_if(unlimited, [&](const std::string& name) {
    const std::string path = "components." + name + ".capacity";
    return !reached.contains(name) || view.spec(name).has_capacity() ||
           std::ranges::contains(design.ranges(), path, &v1::ValueRange::path);
  });
  if (unlimited.empty()) return std::nullopt;
  return make_doubt(v1::UNKNOWN_CAPACITY, v1::TOPIC_CAPACITY, unlimited, factor);
}

}  // namespace chokepoint::sim
