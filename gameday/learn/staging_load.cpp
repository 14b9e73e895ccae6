#include "gameday/learn/staging_load.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

#include "base/sorted.h"
#include "gameday/learn/correction_steps.h"
#include "gameday/learn/measure/staging.h"
#include "gameday/learn/measure/two_digits.h"
#include "gameday/plan/baseline/rise.h"
#include "scenarios/model/quantity.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {

bool depends_on_rate(const v1::Scenario& design) {
  constexpr double kAmpleCapacity = 500;
  constexpr std::uint32_t kAmpleThreads = 100;
  return std::ranges::any_of(design.components(), [](const auto& entry) {
    const v1::Component& spec = entry.second;
    return (spec.has_capacity() && spec.capacity() < kAmpleCapacity) ||
           (spec.has_threads() && (spec.threads() < kAmpleThreads || !spec.needs().empty())) ||
           spec.has_rate_limit() || spec.has_crashes_above() || spec.has_ejects() ||
           spec.has_breaker() || spec.has_queue() ||
           std::ranges::any_of(spec.needs(), &v1::Need::has_breaker);
  });
}

OtherLoad::OtherLoad(const v1::Baseline& baseline, double load_rate) : load_rate_(load_rate) {
  for (const v1::ComponentBaseline& component : baseline.components()) {
    for (const v1::CopyBaseline& copy : component.copies()) {
      v1::TrafficCount sum;
      for (const v1::TrafficCount& count : copy.without_probes()) add_period(count, sum);
      if (copy.caller().empty() && sum.seconds() > 0)
        counted_[component.component()] += static_cast<double>(sum.round_trips()) / sum.seconds();
    }
  }
}

double OtherLoad::rate_of(const std::string& capability, const std::vector<std::string>& probed,
                          const v1::Scenario& design) const {
  const std::string front = front_of(design, capability);
  const auto sharing = std::ranges::count_if(probed, [&](const std::string& other) {
    return design.capabilities().contains(other) && front_of(design, other) == front;
  });
  return (load_rate_ / static_cast<double>(probed.size())) +
         (counted_.contains(front) ? counted_.at(front) / static_cast<double>(sharing) : 0);
}

std::optional<v1::Correction> extra_load(const v1::Scenario& design,
                                         const std::vector<v1::PlannedRate>& rates,
                                         const v1::Deployment& deployment,
                                         const OtherLoad& others) {
  if (!depends_on_rate(design)) return std::nullopt;
  const std::vector<std::string> probed = sorted_names(deployment.probes());
  v1::Correction correction;
  double stated = 0;
  double sent = 0;
  for (const v1::PlannedRate& rate : rates) {
    const auto probe = deployment.probes().find(rate.capability());
    if (probe == deployment.probes().end() || rate.per_second() <= 0) continue;
    const double own = (1 / probe->second.every()) + others.rate_of(probe->first, probed, design);
    stated += rate.per_second();
    sent += own;
    if (own <= rate.per_second()) continue;
    correction.add_overrides(
        fmt::format("users.staging-load-{}={{rate: {}, uses: {}, patience: {}}}",
                    correction.overrides_size() + 1,
                    format_quantity(two_digits(own - rate.per_second()), v1::UNIT_RATE),
                    yaml_scalar(probe->first), format_duration(probe->second.timeout())));
  }
  if (sent <= kDifferentRatio * stated) return std::nullopt;
  correction.set_text(fmt::format(
      "Load: staging gets {} requests a second with the probes, and the scenario has {}.",
      two_digits(sent), two_digits(stated)));
  return correction;
}

bool adds_load(const v1::Correction& correction) {
  return !correction.overrides().empty() && correction.overrides(0).starts_with("users.");
}

}  // namespace chokepoint::controller
