#include "sim/components/features/shards.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "scenarios/model/shards.h"
#include "sim/components/component.h"
#include "sim/components/features.h"

namespace chokepoint::sim {
namespace {

using traffic::Rotation;
using traffic::Shard;

// Each replica is a shard. Its failures then hit its own users, and no longer a share of all.
class ReplicaShards : public Feature {
 public:
  explicit ReplicaShards(Component& component) : Feature(component), spec_(component.spec()) {
    if (spec_.in().empty()) return;
    // Any new border in the network renames the segments.
    for (const auto& place : component.places().all()) {
      for (Rack* rack : place->racks()) {
        if (&rack->place() == place.get()) component.observe(*rack);
      }
    }
  }

  void refine(Ability& now) override {
    traffic::Status& status = now.status;
    if (status.servers <= 0) return;  // all users fare alike
    for (const auto& replica : component_.replicas()) {
      status.shards.push_back(shard_of(*replica));
      if (status.shards.back().rotation == Rotation::drained)
        now.causes.add(replica->rack()->place_with(v1::STATE_DRAINED));
    }
    status.errors = status.faulty = status.silence = status.failing = 0;
    const std::vector<double> loads = loads_of(status.shards, spec_.shard_size());
    for (std::size_t index = 0; index < loads.size(); ++index) {
      const Shard& shard = status.shards[index];
      if (shard.answer == Shard::Answer::bypass) {
        status.bypassed += loads[index];
      } else {
        status.fails_at_shards +=
            loads[index] * (shard.answer == Shard::Answer::service ? shard.errors : 1);
      }
    }
  }

  void describe(traffic::Station& station) const override {
    station.shard_size = spec_.shard_size();
    station.least_connections = false;
  }

 private:
  Shard shard_of(const Replica& replica) const {
    Shard shard{.users = 1 / static_cast<double>(component_.replicas().size()),
                .pool = static_cast<std::uint16_t>(replica.pool())};
    if (replica.is_left_out()) {
      shard.rotation = Rotation::out;
    } else if (replica.is_drained_shard()) {
      shard.rotation = Rotation::drained;
    }
    if (replica.is_serving() && !replica.is_left_out()) {
      shard.errors = replica.errors();
      if (component_.places().has_delays())
        shard.segment = component_.places().segment_of(replica.rack());
    } else if (spec_.fail_open()) {
      shard.answer = Shard::Answer::bypass;
      if (replica.is_silent() && !replica.is_left_out())
        shard.wait = spec_.has_bypass_after() ? spec_.bypass_after() : kNever;
    } else {
      const bool hangs = replica.is_silent() && !replica.is_left_out();
      shard.answer = hangs ? Shard::Answer::silence : Shard::Answer::refusal;
    }
    return shard;
  }

  const v1::Component& spec_;
};

}  // namespace

// A user takes the best of its shards. So a shard gets requests from the users who have no better
// one, and those divide evenly over the shards that are as good.
std::vector<double> loads_of(const std::vector<Shard>& shards, std::uint32_t size) {
  const auto all = static_cast<double>(shards.size());
  std::vector<double> loads(shards.size(), 0);
  double worse = 0;
  for (const Rotation rotation : {Rotation::out, Rotation::drained, Rotation::in}) {
    const auto alike = static_cast<double>(std::ranges::count(shards, rotation, &Shard::rotation));
    const double users = users_within(worse + alike, all, size) - users_within(worse, all, size);
    worse += alike;
    for (std::size_t index = 0; index < shards.size(); ++index) {
      if (shards[index].rotation == rotation)
        loads[index] = size == 1 ? shards[index].users : users / alike;
    }
  }
  return loads;
}

const MakeFeature make_replica_shards = make_feature<ReplicaShards>;

}  // namespace chokepoint::sim
