// Data that a fault destroys on all copies, and its restore from a backup.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "scenarios/loader/stated_ranges.h"
#include "sim/components/component.h"
#include "sim/components/features.h"

namespace chokepoint::sim {
namespace {

// The processes keep running and pass their health checks, so no standby takes over. A team's
// restore copies the backup to one rack, and then the component starts. `restore` is the time for
// all of that without a team.
class Destruction : public Feature {
 public:
  using Feature::Feature;

  void refine(Ability& now) override {
    const Effect* fault = component_.newest(v1::STATE_DESTROYED);
    if (fault == nullptr) {
      destroyed_at_.reset();
      return;
    }
    if (!destroyed_at_) record_loss(fault->why());
    if (!destroyed_at_ || fault->since > *destroyed_at_) begin(fault->since);
    if (is_busy() && copy_ == Copy::missing) start_copy();
    const auto startup = [this] {
      return component_.world().draw_duration(component_.name() + " restore",
                                              component_.spec().startup(), component_.draws());
    };
    const bool is_due =
        restore_.rings(component_, goes_on(), [this] { return component_.spec().restore(); });
    if (is_due || startup_.rings(component_, copy_ == Copy::done, startup)) {
      component_.note(v1::DATA_EVENT_RESTORED);
      component_.world().repair(component_, v1::STATE_DESTROYED);
      destroyed_at_.reset();
      return;
    }
    now.limit(0, component_.causes_of(v1::STATE_DESTROYED));
    now.status = {.servers = traffic::kUnlimited, .errors = 1};
    now.doing = is_busy() || goes_on() ? "restoring" : "without data";
  }

  bool is_busy() const override {
    return component_.has(v1::STATE_DESTROYED) && component_.has(v1::STATE_REBUILT) &&
           !component_.spec().no_backup();
  }

  bool goes_on() const override {
    const v1::Component& spec = component_.spec();
    return spec.has_restore() && spec.restore() < kNeverSeconds && !spec.no_backup() &&
           component_.has(v1::STATE_DESTROYED);
  }

 private:
  enum class Copy : std::uint8_t { missing, running, done };

  void record_loss(const std::string& fault) {
    component_.note(component_.spec().no_backup() ? v1::DATA_EVENT_GONE : v1::DATA_EVENT_DESTROYED,
                    fault);
    component_.lose_data(component_.spec().backup());
  }

  // A further destruction also takes what has been restored so far.
  void begin(double time) {
    destroyed_at_ = time;
    copy_ = Copy::missing;
    startup_ = restore_ = {};
  }

  // Waits for a rack that is in reach. A failed copy is repeated.
  void start_copy() {
    std::vector<const Rack*> racks = component_.answers_from();
    for (const auto& replica : component_.replicas()) {
      if (replica->is_powered()) racks.push_back(replica->rack());
    }
    const auto target = std::ranges::find_if(
        racks, [](const Rack* rack) { return rack == nullptr || rack->is_in_reach(); });
    if (target == racks.end()) return;
    const double bytes = component_.spec().data();
    if (*target == nullptr || bytes <= 0) {  // without a place there is no network to model
      copy_ = Copy::done;
      return;
    }
    copy_ = Copy::running;
    World& world = component_.world();
    world.kernel.spawn(component_.name() + "/restore",
                       [this, &world, bytes, rack = (*target)->id(), round = destroyed_at_] {
                         const bool is_done = world.kernel.send(kOutside, rack, bytes);
                         if (round != destroyed_at_) return;
                         copy_ = is_done ? Copy::done : Copy::missing;
                         world.touch(component_);
                       });
  }

  std::optional<double> destroyed_at_;  // the last time; empty while the data is there
  Copy copy_ = Copy::missing;
  HoldTimer startup_;
  HoldTimer restore_;
};

}  // namespace

const MakeFeature make_destruction = make_feature<Destruction>;

}  // namespace chokepoint::sim
