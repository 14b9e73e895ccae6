// Stations whose users each belong to some of their shards. A request draws the shards of its user
// one by one, as it needs them, and keeps them for all its calls and retries.
#include <algorithm>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {
namespace {

using ShardList = std::vector<std::uint32_t>;

Fact fact_of_shard(std::uint32_t shard) {
  return static_cast<Fact>(static_cast<std::uint32_t>(Fact::first_shard) + shard);
}

// The shards that are not drawn yet. Replicas that are alike form one group, so that a packet is
// divided only where its requests fare differently.
std::vector<ShardList> groups_without(const StationState& station, const ShardList& drawn) {
  const std::vector<Shard>& shards = station.status.shards;
  std::vector<ShardList> groups;
  for (std::uint32_t index = 0; index < shards.size(); ++index) {
    if (std::ranges::find(drawn, index) != drawn.end()) continue;
    const auto is_alike = [&](const ShardList& one) { return shards[one[0]] == shards[index]; };
    const auto alike =
        station.spec.picks_one ? groups.end() : std::ranges::find_if(groups, is_alike);
    (alike == groups.end() ? groups.emplace_back() : *alike).push_back(index);
  }
  return groups;
}

}  // namespace

// The one that it has used last comes last.
std::vector<std::uint32_t> Engine::State::shards_drawn(std::uint32_t visit) const {
  ShardList drawn;
  const std::uint32_t user = origin_of(visit);
  if (!visits[user].has_facts) return drawn;
  for (const auto& [station, fact] : facts[user]) {
    if (station != visits[visit].site->spec.to || fact < Fact::first_shard) continue;
    drawn.push_back(static_cast<std::uint32_t>(fact) -
                    static_cast<std::uint32_t>(Fact::first_shard));
  }
  return drawn;
}

void Engine::State::use_shard(std::uint32_t visit, std::uint32_t shard) {
  const std::uint32_t user = origin_of(visit);
  facts.resize(visits.size());
  if (!std::exchange(visits[user].has_facts, true)) facts[user].clear();
  const std::pair entry{visits[visit].site->spec.to, fact_of_shard(shard)};
  std::erase(facts[user], entry);
  facts[user].push_back(entry);
  visits[visit].shard = static_cast<std::uint16_t>(shard);
}

// Divides the visit over the shards, and goes on with each part. A request stays with its shard
// while that is in rotation. A retry on a new connection takes the next one of its user.
void Engine::State::choose_shard(std::uint32_t visit,
                                 const std::function<void(std::uint32_t)>& go_on_with) {
  const StationState& station = station_of(visits[visit]);
  const std::vector<Shard>& shards = station.status.shards;
  const auto rotation_of = [&](std::uint32_t shard) { return shards[shard].rotation; };
  const ShardList drawn = shards_drawn(visit);
  const bool moves = visits[visit].is_retry && visits[visit].server == kAnyServer;
  const bool stays = !moves && !drawn.empty() && rotation_of(drawn.back()) == Rotation::in;
  if (stays || drawn.size() >= station.spec.shard_size) {
    use_shard(visit, stays ? drawn.back() : std::ranges::min(drawn, {}, rotation_of));
    return go_on_with(visit);
  }
  const std::vector<ShardList> groups = groups_without(station, drawn);
  const auto users_of = [&](const ShardList& group) {
    return static_cast<double>(group.size()) * shards[group.front()].users;
  };
  double left = 0;
  for (const ShardList& group : groups) left += users_of(group);
  for (const ShardList& group : groups) {
    const double chance = &group == &groups.back() ? 1 : users_of(group) / left;
    const std::uint32_t part = take(visit, chance, *station.draws);
    left -= users_of(group);
    if (part == kNone) continue;
    const std::uint32_t shard = group[station.draws->below(group.size())];
    use_shard(part, shard);
    rotation_of(shard) == Rotation::in ? go_on_with(part) : choose_shard(part, go_on_with);
    if (part == visit) return;
  }
}

// For a station whose replicas are shards. The shard decides the path.
void Engine::State::send_to_shard(std::uint32_t visit) {
  choose_shard(visit, [this](std::uint32_t part) {
    const Shard& shard = station_of(visits[part]).status.shards[visits[part].shard];
    shard.segment == kAnySegment ? send(part, 0) : choose_path(part, shard.segment);
  });
}

// Returns whether its shard serves what is left of the visit.
bool Engine::State::reach_shard(std::uint32_t visit) {
  StationState& station = station_of(visits[visit]);
  const Shard& shard = station.status.shards[visits[visit].shard];
  if (visits[visit].server == kAnyServer) visits[visit].server = station.draws->uniform();
  switch (shard.answer) {
    case Shard::Answer::refusal:
      return !refuse(visit, visit, CallResult::refused);
    case Shard::Answer::silence:
      return !ignore(visit, visit);
    case Shard::Answer::bypass:
      if (shard.wait == kNever) return !ignore(visit, visit);
      shard.wait > 0 ? bypass(visit, shard.wait) : make_calls(visit);
      return false;
    case Shard::Answer::service:
      break;
  }
  return !refuse(take(visit, shard.errors, *station.draws), visit);
}

// For a station whose calls are shards. Requests beyond its routes do not know where to go.
void Engine::State::pick_shard(std::uint32_t visit) {
  StationState& station = station_of(visits[visit]);
  const auto count = static_cast<std::uint32_t>(station.calls.size());
  const Servers routed{.from = station.route(0).from, .to = station.route(count - 1).to};
  const double unrouted = (1 - routed.to) / std::max(kRounding, 1 - routed.from);
  const std::uint32_t lost =
      take_impossible(visit, unrouted < kRounding ? 0 : unrouted, *station.draws);
  if (lost != kNone) finish(lost, false);
  if (lost == visit) return;
  choose_shard(visit, [&](std::uint32_t part) {
    if (visits[part].server == kAnyServer)
      visits[part].server = routed.from + (1 - routed.from) * station.draws->uniform();
    visits[part].next_call = count;
    const std::uint32_t child = add_child(part, station.calls[visits[part].shard]);
    visits[child].server =
        (visits[part].server - routed.from) / std::max(kRounding, 1 - routed.from);
    attempt(child);
  });
}

}  // namespace chokepoint::sim::traffic
