#pragma once
// The partitions of a queue. Each replica leads one group of them and holds copies of others: group
// g is on the replicas g, g + 1, ..., as in Kafka's round-robin assignment.

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <optional>
#include <vector>

#include "sim/components/component.h"

namespace chokepoint::sim {

class Partitions {
 public:
  explicit Partitions(Component& component)
      : component_(component),
        spec_(component.spec().queue()),
        control_plane_(component, "control-plane", {&component}),
        leaders_(spec_.has_partitions()
                     ? std::min<std::size_t>(spec_.partitions(), component.replicas().size())
                     : component.replicas().size()) {
    std::iota(leaders_.begin(), leaders_.end(), 0);
  }

  std::size_t groups() const { return leaders_.size(); }

  // Its leader is on, and enough copies are in sync.
  bool take_messages(std::size_t group) const { return can_lead(replica(leaders_[group]), group); }

  // By group, also where the leader is lost.
  std::vector<const Rack*> racks_of_leaders() const {
    std::vector<const Rack*> racks;
    racks.reserve(groups());
    for (const std::size_t leader : leaders_) racks.push_back(replica(leader).rack());
    return racks;
  }

  // Share of the messages that get no answer, because their leader is cut off.
  double silence() const {
    const auto is_cut_off = [this](std::size_t leader) { return replica(leader).is_cut_off(); };
    return static_cast<double>(std::ranges::count_if(leaders_, is_cut_off)) /
           static_cast<double>(groups());
  }

  // Share of the messages that the leaders answer with errors, in the groups that take messages.
  double errors(Causes& causes) const {
    double errors = 0;
    double taking = 0;
    for (std::size_t group = 0; group < groups(); ++group) {
      if (!take_messages(group)) continue;
      const Replica& leader = replica(leaders_[group]);
      ++taking;
      errors += leader.errors();
      if (leader.errors() > 0) causes.add(leader.causes_of_errors());
    }
    return errors / std::max(1.0, taking);
  }

  // The control plane chooses leaders for groups that have lost theirs, after the election time.
  // People who rebuild the queue do so at once. To be called at every update.
  void move_leaders() {
    double moving = 0;
    for (std::size_t group = 0; group < groups(); ++group) moving += next_leader(group) ? 1 : 0;
    const bool can_elect =
        !control_plane_.has(v1::STATE_DOWN) && !control_plane_.has(v1::STATE_CUT_OFF);
    const bool is_by_hand = component_.has(v1::STATE_REBUILT);
    const bool is_elected =
        election_.rings(component_, moving > 0 && can_elect && !is_by_hand,
                        [this] { return component_.draws().duration(spec_.election()); });
    if (moving <= 0 || (!is_elected && !is_by_hand)) return;
    for (std::size_t group = 0; group < groups(); ++group) {
      leaders_[group] = next_leader(group).value_or(leaders_[group]);
    }
    const double share = moving / static_cast<double>(groups());
    component_.note(fmt::format("new leaders for {:.0f} % of the partitions", 100 * share));
  }

  // The faults of the control plane, if a new leader would make some group take messages again.
  Causes obstacles() const {
    Causes causes = control_plane_.causes_of(v1::STATE_DOWN);
    causes.add(control_plane_.causes_of(v1::STATE_CUT_OFF));
    for (std::size_t group = 0; !causes.empty() && group < groups(); ++group) {
      const std::optional<std::size_t> next = next_leader(group);
      if (next && can_lead(replica(*next), group)) return causes;
    }
    return {};
  }

 private:
  const Replica& replica(std::size_t index) const { return *component_.replicas()[index]; }

  std::vector<std::size_t> copies_of(std::size_t group) const {
    const std::size_t replicas = component_.replicas().size();
    std::vector<std::size_t> copies(std::min<std::size_t>(spec_.copies(), replicas));
    for (std::size_t copy = 0; copy < copies.size(); ++copy) {
      copies[copy] = (group + copy) % replicas;
    }
    return copies;
  }

  bool can_lead(const Replica& leader, std::size_t group) const {
    if (!leader.is_serving()) return false;
    const std::vector<std::size_t> copies = copies_of(group);
    const auto in_sync = std::ranges::count_if(copies, [&](std::size_t copy) {
      return replica(copy).is_on() &&
             component_.places().reachable(leader.rack(), replica(copy).rack());
    });
    return in_sync >= std::min<std::ptrdiff_t>(spec_.in_sync(), std::ssize(copies));
  }

  // Nothing if the group has a leader, or no copy that can lead.
  std::optional<std::size_t> next_leader(std::size_t group) const {
    if (replica(leaders_[group]).is_serving()) return std::nullopt;
    for (const std::size_t copy : copies_of(group)) {
      if (replica(copy).is_serving()) return copy;
    }
    return std::nullopt;
  }

  Component& component_;
  const v1::Queue& spec_;
  Part control_plane_;
  std::vector<std::size_t> leaders_;  // replica number, by group
  HoldTimer election_;
};

}  // namespace chokepoint::sim
