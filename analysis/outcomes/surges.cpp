#include "analysis/outcomes/surges.h"

#include <algorithm>
#include <string>
#include <vector>

#include "analysis/judge/open_points.h"

namespace chokepoint::sim {

std::optional<v1::Doubt> doubt_about_surge(const DesignView& view, const Failures& failures) {
  const v1::Scenario& design = view.design;
  double factor = 1;
  for (const v1::Candidate& one : failures) {
    const auto fault = design.faults().find(one.name());
    if (one.kind() != kinds::kFault || fault == design.faults().end() || !fault->second.has_busy())
      continue;
    factor = std::max(factor, 1 + (fault->second.by().value() - 1) * fault->second.share());
  }
  if (factor <= kSurgeFactor) return std::nullopt;
  std::vector<std::string> unlimited = view.hosted_components();
  std::erase_if(unlimited, [&](const std::string& name) {
    const std::string path = "components." + name + ".capacity";
    return view.spec(name).has_capacity() ||
           std::ranges::count(design.ranges(), path, &v1::ValueRange::path) > 0;
  });
  if (unlimited.empty()) return std::nullopt;
  return make_doubt(v1::UNKNOWN_CAPACITY, v1::TOPIC_CAPACITY, unlimited, factor);
}

}  // namespace chokepoint::sim
