#pragma once
// What a second of downtime counts in each capability. All designs of a comparison get the same
// weights, so none gains by stating less traffic or no `value`. The first stated worth counts.
//
// A capability is compared by name if it has the same traffic in all designs that have it, and the
// others have nothing in its place. The rest may be renamed or split, so they are pooled, and each
// design's pool weighs the same.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/register/journeys.h"

namespace chokepoint::sim {

class CapabilityWeights {
 public:
  // A capability that is compared by name, or the pool.
  struct Group {
    double traffic = 0;  // its share of all requests
    double worth = 0;    // money a second; 0 without a `value`
    // Without a worth: its share of all groups without one.
    double unpriced_share = 0;
  };
  struct Member {
    std::string group;  // empty for the pool
    double share = 1;   // of its group
  };

  CapabilityWeights() = default;
  // Without `are_priced`, no `value` is converted into money.
  CapabilityWeights(const std::vector<Journeys>& designs, bool are_priced);

  // Absent if the design has no such capability.
  std::optional<Member> member(std::size_t design, const std::string& capability) const;
  const std::map<std::string, Group>& groups() const { return groups_; }
  bool has_group(std::size_t design, const std::string& group) const;
  bool has_prices() const;

 private:
  std::map<std::string, Group> groups_;
  std::vector<std::map<std::string, Member>> members_;  // by design and capability
};

}  // namespace chokepoint::sim
