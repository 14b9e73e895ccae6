#include "analysis/judge/record/stored_words.h"

#include <algorithm>

#include "scenarios/model/import_gaps.h"

namespace chokepoint::sim {

bool presumes_callers(const v1::Assumption& assumption, const std::string& store) {
  return assumption.topic() == v1::TOPIC_REMARK &&
         assumption.text().starts_with(std::string(kUnknownCallers) + store + ";");
}

bool has_gap(const v1::Scenario& design, const std::string& balancer, BalancerGap gap) {
  const std::string text =
      gap == BalancerGap::targets ? missing_targets_text(balancer) : missing_rules_text(balancer);
  return std::ranges::any_of(design.assumptions(),
                             [&](const auto& entry) { return entry.second.text() == text; });
}

}  // namespace chokepoint::sim
