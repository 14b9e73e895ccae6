#include "analysis/register/capability_weights.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

#include "base/sorted.h"

namespace chokepoint::sim {
namespace {

using RatesByCapability = std::map<std::string, double>;

// A capability without users weighs as much as the one with the fewest.
RatesByCapability request_rates(const Journeys& design) {
  RatesByCapability rates;
  for (const auto& [name, journey] : design) rates[name] = journey.rate;
  double least = std::numeric_limits<double>::infinity();
  for (const auto& [name, rate] : rates) least = rate > 0 ? std::min(least, rate) : least;
  for (auto& [name, rate] : rates) rate = rate > 0 ? rate : std::isfinite(least) ? least : 1;
  return rates;
}

// The first capability that all designs have with the same rate, as far as they have any left.
std::optional<std::pair<std::string, double>> common_capability(
    const std::vector<RatesByCapability>& left) {
  const auto first = std::ranges::find_if_not(left, &RatesByCapability::empty);
  if (first == left.end()) return std::nullopt;
  for (const auto& entry : *first) {
    const auto agrees = [&](const RatesByCapability& one) {
      const auto same = one.find(entry.first);
      return one.empty() ||
             (same != one.end() && std::abs(same->second - entry.second) <= 1e-6 * entry.second);
    };
    if (std::ranges::all_of(left, agrees)) return entry;
  }
  return std::nullopt;
}

// Turns the rates of its members into shares, and returns the pool's own rate and worth. A member
// without a `value` is worth the mean of the others.
CapabilityWeights::Group share_out(const Journeys& design, RatesByCapability& pool) {
  CapabilityWeights::Group whole;
  double priced_rate = 0;
  for (const auto& [name, rate] : pool) {
    whole.traffic += rate;
    const double worth = design.at(name).worth();
    whole.worth += worth;
    priced_rate += worth > 0 ? rate : 0;
  }
  const double priced_share = priced_rate / whole.traffic;
  for (auto& [name, share] : pool) {
    const double worth = design.at(name).worth();
    share = worth > 0 ? priced_share * worth / whole.worth : share / whole.traffic;
  }
  return whole;
}

}  // namespace

CapabilityWeights::CapabilityWeights(const std::vector<Journeys>& designs, bool are_priced)
    : members_(designs.size()) {
  std::vector<RatesByCapability> left(designs.size());
  std::ranges::transform(designs, left.begin(), request_rates);
  while (const auto common = common_capability(left)) {
    const auto& [name, rate] = *common;
    Group& group = groups_[name] = {.traffic = rate};
    for (std::size_t design = 0; design < designs.size(); ++design) {
      if (left[design].erase(name) == 0) continue;
      members_[design][name] = {name};
      if (group.worth <= 0) group.worth = designs[design].at(name).worth();
    }
  }
  for (std::size_t design = 0; design < designs.size(); ++design) {
    if (left[design].empty()) continue;
    const Group own = share_out(designs[design], left[design]);
    for (const auto& [name, share] : left[design]) members_[design][name] = {"", share};
    Group& pool = groups_[""];
    pool = {std::max(pool.traffic, own.traffic), pool.worth > 0 ? pool.worth : own.worth};
  }
  double all = 0;
  double unpriced = 0;
  for (auto& [name, group] : groups_) {
    if (!are_priced) group.worth = 0;
    all += group.traffic;
    unpriced += group.worth > 0 ? 0 : group.traffic;
  }
  for (auto& [name, group] : groups_) {
    group.unpriced_share = group.worth > 0 ? 0 : group.traffic / unpriced;
    group.traffic /= all;
  }
}

std::optional<CapabilityWeights::Member> CapabilityWeights::member(
    std::size_t design, const std::string& capability) const {
  const auto found = members_[design].find(capability);
  return found == members_[design].end() ? std::nullopt : std::optional(found->second);
}

bool CapabilityWeights::has_group(std::size_t design, const std::string& group) const {
  return std::ranges::any_of(members_[design],
                             [&](const auto& entry) { return entry.second.group == group; });
}

bool CapabilityWeights::has_prices() const {
  return std::ranges::any_of(groups_, [](const auto& entry) { return entry.second.worth > 0; });
}

}  // namespace chokepoint::sim
