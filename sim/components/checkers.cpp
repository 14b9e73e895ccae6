// From where the replicas of a component get their health checks and their calls.
#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "scenarios/model/placement.h"
#include "scenarios/model/replicas.h"
#include "sim/components/component.h"

namespace chokepoint::sim {
namespace {

// A choice without a proxy stands for its own callers.
std::vector<const Component*> balancing_callers(const Components& all, const Component& callee) {
  std::vector<const Component*> callers;
  std::set<const Component*> seen;
  for (std::vector<const Component*> open = {&callee}; !open.empty();) {
    const std::string& name = open.back()->name();
    open.pop_back();
    for (const Component* caller : all.callers_of(name)) {
      if (seen.insert(caller).second)
        (is_direct_choice(caller->spec()) ? open : callers).push_back(caller);
    }
  }
  return callers;
}

// All callers share one view of the replicas. If one of them has most of the load, it is that
// one's.
void keep_main_caller(Components& all, std::vector<const Component*>& callers) {
  if (callers.size() < 2) return;
  const auto load = [&all](const Component* caller) { return all.usual_load(caller->name()); };
  double sum = 0;
  for (const Component* caller : callers) sum += load(caller);
  const Component* busiest = std::ranges::max(callers, {}, load);
  if (load(busiest) > sum / 2 + kRounding) callers = {busiest};
}

}  // namespace

bool Component::is_reached(const Rack* rack) const {
  const std::vector<const Component*> callers = balancing_callers(all_, *this);
  const auto reaches = [&](const Rack* from) { return places().reachable(from, rack); };
  return is_entry_ || callers.empty() || std::ranges::any_of(callers, [&](const Component* caller) {
           return std::ranges::any_of(caller->answers_from(), reaches);
         });
}

// Callers are younger, so it cannot observe them. It looks again when they are up to date.
bool Component::has_callers_at(const Rack* rack) {
  if (!std::exchange(watches_callers_, true)) {
    world_.after_updates([this] {
      for (const auto& [asked, was_reached] : reached_) {
        if (is_reached(asked) != was_reached) world_.touch(*this);
      }
    });
  }
  if (reached_.empty() || reached_.back().first != rack)
    reached_.emplace_back(rack, is_reached(rack));
  return reached_.back().second;
}

// A kubelet checks from the replica's own node, and brokers and leaders are not chosen by their
// clients. Users, queues, and callers that can fail over to another place check from outside.
void Component::find_checkers() {
  const auto is_needed_by = [this](const auto& entry) {
    return std::ranges::contains(entry.second.needs(), name(), &v1::Need::name);
  };
  const bool is_entry = is_entry_ =
      std::ranges::any_of(world_.scenario.capabilities(), is_needed_by);
  const std::vector<Component*>& direct = all_.callers_of(name());
  only_fetches_ =
      !is_entry && !direct.empty() && !spec_.has_queue() &&
      std::ranges::all_of(direct, [](const Component* one) { return one->spec().has_queue(); });
  if (replicas_.empty() || spec_.in().empty() || spec_.has_scheduling() ||
      spec_.health_check().has_node_grace() || spec_.has_queue() || spec_.quorum().leader_only())
    return;
  std::vector<const Component*> callers = balancing_callers(all_, *this);
  keep_main_caller(all_, callers);
  for (const Component* caller : callers) {
    const v1::Component& spec = caller->spec();
    if (spec.in().empty() || spec.has_standby() || spec.has_queue() || is_regional(spec)) {
      checkers_.push_back(nullptr);
    } else {
      for (const auto& replica : caller->replicas()) checkers_.push_back(replica->rack());
    }
  }
  const auto sends_most = [this](const Component* caller) {
    return all_.usual_load(caller->name()) > all_.usual_load(name()) / 2;
  };
  if (is_entry && std::ranges::none_of(callers, sends_most)) checkers_.push_back(nullptr);
  std::set<const Place*> known;  // one rack stands for its place
  std::erase_if(checkers_, [&](const Rack* rack) {
    return !known.insert(rack == nullptr ? nullptr : &rack->place()).second;
  });
  for (const Rack* rack : checkers_) {
    if (rack != nullptr) observe(places().find(rack->place().name()));
  }
}

}  // namespace chokepoint::sim
