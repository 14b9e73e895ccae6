#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

#include "base/sorted.h"
#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/commands.h"
#include "gameday/plan/faults/differences.h"
#include "scenarios/model/names.h"
#include "scenarios/model/places.h"

namespace chokepoint::controller {
namespace {

using Places = std::vector<std::string>;

Places faulted_places(const StagedRun& run) {
  const Names names(run.scenario);
  Places places;
  for (const v1::Injection& injection : run.record.injections()) {
    const auto named = names.find(injection.target());
    // Cooling acts through the racks that trip.
    if (injection.state() == v1::STATE_HOT) continue;
    if (named && (named->kind == Kind::place || named->kind == Kind::rack)) {
      places.push_back(injection.target());
    }
  }
  return places;
}

// The rack of each replica at the start, by the name of the replica. Empty for no place.
std::map<std::string, std::string> first_racks(const v1::RunRecord& record) {
  std::map<std::string, std::string> racks;
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() == "replica" && interval.from_s() <= 0) {
      racks.try_emplace(interval.subject(), interval.rack());
    }
  }
  return racks;
}

// Whether each of `real` has its own counterpart in `written`.
bool fits_into(const Places& real, Places written) {
  for (const std::string& place : real) {
    auto found = std::ranges::find(written, place);
    if (found == written.end()) {
      found = std::ranges::find_if(
          written, [&](const std::string& other) { return places_overlap(place, other); });
    }
    if (found == written.end()) return false;
    written.erase(found);
  }
  return true;
}

// Compares the members of one component with its simulated replicas.
class Placement {
 public:
  Placement(const StagedRun& run, const std::string& name,
            const std::map<std::string, std::string>& racks)
      : run_(run),
        name_(name),
        spec_(run.scenario.components().at(name)),
        binding_(run.deployment.components().at(name)) {
    for (std::uint32_t i = 0; i < spec_.replicas().least(); ++i) {
      const auto rack = racks.find(fmt::format("{}/{}", name, i));
      if (rack == racks.end()) break;
      racks_.push_back(rack->second);
      simulated_.push_back(without_rack(rack->second));
    }
    for (const v1::MemberBinding& member : binding_.members()) {
      if (bound_.size() < simulated_.size()) {
        bound_.push_back(place_of_agent(member.agent(), run.deployment));
      }
    }
  }

  void add_differences(const Places& faulted, std::vector<Difference>& found) const {
    if (auto moved = moved_copies()) found.push_back(*std::move(moved));
    if (auto leader = first_leader()) found.push_back(*std::move(leader));
    for (std::size_t i = 0; i < bound_.size(); ++i) {
      const auto is_hit = [&](const std::string& place) { return is_within(racks_[i], place); };
      if (!bound_[i].empty() || std::ranges::none_of(faulted, is_hit)) continue;
      found.push_back(
          {.text = fmt::format("A member of {} is on agent {}, which is bound to no place, so "
                               "the fault in {} spares it.",
                               name_, binding_.members(static_cast<int>(i)).agent(), simulated_[i]),
           .advice = "Add the agent to a place in the deployment.",
           .spared_targets = {simulated_[i]}});
    }
    // Each further replica is in a place in which no agent offers one.
    if (bound_.empty() || std::ranges::contains(bound_, "") || run_.deployment.has_cluster())
      return;
    const Places real = real_places();
    for (const std::string& place : std::set(real.begin(), real.end())) {
      const auto is_there = [&](const std::string& own) { return places_overlap(own, place); };
      const auto offered = std::ranges::count_if(bound_, is_there);
      const auto replicas = std::ranges::count(real, place);
      if (place.empty() || offered >= replicas || std::ranges::none_of(faulted, is_there)) continue;
      found.push_back({.text = fmt::format(
                           "Agents offer only {} of the {} copies of {} in {}, so the fault may "
                           "miss a host.",
                           offered, replicas, name_, place),
                       .advice = "Enrol its host, or describe the staging system with --set.",
                       .spared_targets = {place}});
    }
  }

  std::optional<Difference> first_leader() const {
    const auto leader = run_.primaries.find(name_);
    if (!spec_.has_quorum() || leader == run_.primaries.end()) return std::nullopt;
    const std::string place = place_of_agent(leader->second, run_.deployment);
    if (place.empty() || place == spec_.quorum().first_leader()) return std::nullopt;
    return Difference{
        .text = fmt::format("The leader of {} is now in {}.", name_, place),
        .overrides = {fmt::format("components.{}.quorum.first_leader={}", name_, place)},
        .is_misplaced = !fits_into({place}, simulated_)};
  }

 private:
  bool is_at(std::size_t member, std::size_t replica) const {
    return !simulated_[replica].empty() && places_overlap(bound_[member], simulated_[replica]);
  }

  // The place of each replica, with as few changes as possible. Only a primary has a fixed number.
  Places real_places() const {
    Places real = simulated_;
    std::vector<bool> is_taken(real.size());
    std::vector<std::size_t> misplaced;
    for (std::size_t i = 0; i < bound_.size(); ++i) {
      const bool is_primary = i == 0 && spec_.writes() > 0;
      is_taken[i] = bound_[i].empty() || is_at(i, i) || is_primary;
      if (!is_taken[i]) misplaced.push_back(i);
      if (is_primary && !bound_[i].empty() && !is_at(i, i)) real[i] = bound_[i];
    }
    std::erase_if(misplaced, [&](std::size_t member) {
      for (std::size_t replica = 0; replica < real.size(); ++replica) {
        if (is_taken[replica] || !is_at(member, replica)) continue;
        is_taken[replica] = true;
        return true;
      }
      return false;
    });
    for (const std::size_t member : misplaced) {
      const auto free = std::find(is_taken.begin(), is_taken.end(), false);
      real[static_cast<std::size_t>(free - is_taken.begin())] = bound_[member];
      *free = true;
    }
    return real;
  }

  Places real_standby_places(const Places& real) const {
    Places places(spec_.standby().in().begin(), spec_.standby().in().end());
    // After a failover, the former primary is a standby.
    if (run_.primaries.contains(name_) && !real.empty() && !simulated_[0].empty() &&
        real[0] != simulated_[0]) {
      std::ranges::replace(places, real[0], simulated_[0]);
    }
    const std::string bound = place_of_agent(binding_.standby().agent(), run_.deployment);
    const auto holds_it = [&](const std::string& place) { return places_overlap(place, bound); };
    return bound.empty() || std::ranges::any_of(places, holds_it) ? places : Places{bound};
  }

  bool is_misplaced(Places real, const Places& standby) const {
    real.insert(real.end(), standby.begin(), standby.end());
    Places written = simulated_;
    written.insert(written.end(), spec_.standby().in().begin(), spec_.standby().in().end());
    return !fits_into(real, std::move(written));
  }

  std::optional<Difference> moved_copies() const {
    const Places real = real_places();
    const Places standby = real_standby_places(real);
    const std::string path = "components." + name_;
    Difference difference;
    difference.is_misplaced = is_misplaced(real, standby);
    if (real != simulated_) {
      Places known = bound_;
      std::erase(known, "");
      difference.text = fmt::format(
          "{} {} in {}, but the scenario has it in {}.",
          run_.primaries.contains(name_) ? "With its present primary, " + name_
                                         : "The deployment binds members of " + name_,
          run_.primaries.contains(name_) ? "is" : "to agents", fmt::join(known, ", "),
          simulated_[0].empty() ? "no place" : fmt::format("{}", fmt::join(simulated_, ", ")));
      if (std::ranges::contains(real, "")) return difference;
      difference.overrides.push_back(fmt::format("{}.in=[{}]", path, fmt::join(real, ", ")));
      if (spec_.replicas().least() == spec_.replicas().most() &&
          !spec_.replicas().is_fixed_group()) {
        difference.overrides.push_back(fmt::format("{}.replicas={}", path, real.size()));
      }
      if (spec_.one_place()) difference.overrides.push_back(path + ".one_place=false");
    }
    if (!std::ranges::equal(standby, spec_.standby().in())) {
      difference.text +=
          fmt::format("{}The standby of {} is in {}, but the scenario has it in {}.",
                      difference.text.empty() ? "" : " ", name_, fmt::join(standby, ", "),
                      fmt::join(spec_.standby().in(), ", "));
      difference.overrides.push_back(
          fmt::format("{}.standby.in=[{}]", path, fmt::join(standby, ", ")));
    }
    return difference.text.empty() ? std::nullopt : std::optional(difference);
  }

  const StagedRun& run_;
  const std::string& name_;
  const v1::Component& spec_;
  const v1::ComponentBinding& binding_;
  std::vector<std::string> racks_;  // by replica
  Places simulated_;                // by replica
  Places bound_;                    // by member; empty where its agent has no place
};

// A fault on all replicas of a component without a standby hits the primary wherever it is.
bool depends_on_primary(const StagedRun& run, const std::string& name) {
  const Names names(run.scenario);
  const bool has_standby = run.scenario.components().at(name).has_standby();
  return std::ranges::any_of(run.record.injections(), [&](const v1::Injection& injection) {
    const auto named = names.find(injection.target());
    // A command finds the primary by itself.
    if (!named || !commands_for(injection, run.scenario, run.deployment).empty()) return false;
    if (named->kind == Kind::software) {
      return has_standby && run.scenario.components().at(name).software() == named->whole;
    }
    const bool is_on_one = named->kind == Kind::replica || named->kind == Kind::standby;
    return named->whole == name && (is_on_one || (has_standby && named->kind == Kind::component));
  });
}

std::optional<Difference> unlocated_primary(const StagedRun& run, const std::string& name,
                                            bool is_place_hit) {
  const v1::Component& spec = run.scenario.components().at(name);
  const v1::ComponentBinding& binding = run.deployment.components().at(name);
  const bool can_move = has_primary(spec) && !binding.members().empty() &&
                        (spec.has_standby() || binding.members_size() > 1);
  if (!can_move || !binding.primary().empty() || run.primaries.contains(name) ||
      !(is_place_hit || depends_on_primary(run, name))) {
    return std::nullopt;
  }
  return Difference{
      .text = fmt::format("The primary of {} may have left agent {} in an earlier failover.", name,
                          binding.members(0).agent()),
      .advice =
          "`gameday run` finds it if the probes reach only one copy. Otherwise name a "
          "command that locates it: 'primary' in the deployment."};
}

}  // namespace

bool has_primary(const v1::Component& component) {
  return !component.has_quorum() && !component.external() && component.members().empty() &&
         (component.has_standby() || component.writes() > 0);
}

std::vector<Difference> placement_differences(const StagedRun& run) {
  const Places faulted = faulted_places(run);
  const bool is_place_hit = !faulted.empty() && !run.deployment.places().empty();
  const auto racks = first_racks(run.record);
  std::vector<Difference> found;
  for (const std::string& name : sorted_names(run.deployment.components())) {
    const v1::Component& spec = run.scenario.components().at(name);
    if (spec.external() || !spec.members().empty()) continue;
    if (is_place_hit) {
      Placement(run, name, racks).add_differences(faulted, found);
    } else if (depends_on_primary(run, name)) {
      if (auto leader = Placement(run, name, racks).first_leader())
        found.push_back(*std::move(leader));
    }
    if (auto primary = unlocated_primary(run, name, is_place_hit)) {
      found.push_back(*std::move(primary));
    }
  }
  return found;
}

void bind_primary(const std::string& agent, v1::ComponentBinding& binding) {
  if (binding.members().empty()) return;
  auto& members = *binding.mutable_members();
  const auto member = std::ranges::find(members, agent, &v1::MemberBinding::agent);
  if (member != members.end()) {
    members.SwapElements(0, static_cast<int>(member - members.begin()));
  } else if (binding.has_standby() && binding.standby().agent() == agent) {
    members[0].Swap(binding.mutable_standby());
  } else {
    members[0].set_agent(agent);
  }
}

}  // namespace chokepoint::controller
