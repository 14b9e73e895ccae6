#include "gameday/plan/faults/merge_peers.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "gameday/plan/faults/primitives.h"

namespace chokepoint::controller {
namespace {

// One fault for the peers of all. Its cause is the one that began last.
Stretch joined_stretch(const std::vector<const Stretch*>& active, double from_s, double to_s) {
  PacketScope scope = active.front()->fault.packets;
  for (const Stretch* one : active) {
    if (one->fault.packets.peers.empty()) return {one->fault, from_s, to_s, one->begun_by};
    for (const std::string& peer : one->fault.packets.peers) {
      if (!std::ranges::contains(scope.peers, peer)) scope.peers.push_back(peer);
    }
  }
  return {packet_fault(active.front()->fault.agent, scope), from_s, to_s, active.back()->begun_by};
}

// `group` is in order of time.
void add_merged_stretches(const std::vector<Stretch>& group, std::vector<Stretch>& merged) {
  std::set<double> times;
  for (const Stretch& one : group) times.insert({one.from_s, one.to_s});
  std::vector<const Stretch*> active;
  std::size_t next = 0;
  for (auto time = times.begin(); std::next(time) != times.end(); ++time) {
    std::erase_if(active, [&](const Stretch* one) { return one->to_s <= *time; });
    const bool continues = !active.empty();
    for (; next < group.size() && group[next].from_s <= *time; ++next) {
      active.push_back(&group[next]);
    }
    if (active.empty()) continue;
    Stretch part = joined_stretch(active, *time, *std::next(time));
    if (continues && merged.back().fault == part.fault) {
      merged.back().to_s = part.to_s;
    } else {
      merged.push_back(std::move(part));
    }
  }
}

}  // namespace

std::vector<Stretch> merge_peers(std::vector<Stretch> stretches) {
  std::vector<Stretch> merged;
  std::map<std::tuple<std::string, std::string, std::string>, std::vector<Stretch>> groups;
  for (Stretch& one : stretches) {
    const PacketScope& scope = one.fault.packets;
    std::vector<Stretch>& target =
        scope.interface.empty()
            ? merged
            : groups[{one.fault.agent, scope.interface, scope.delay + scope.share}];
    target.push_back(std::move(one));
  }
  for (const auto& [key, group] : groups) add_merged_stretches(group, merged);
  std::ranges::sort(merged, [](const Stretch& a, const Stretch& b) {
    return std::tie(a.from_s, a.fault) < std::tie(b.from_s, b.fault);
  });
  return merged;
}

}  // namespace chokepoint::controller
