// A team limits or stops the requests of a component. Queues, leases, money, members and
// alternatives give these actions a meaning of their own.
#include "sim/components/component.h"
#include "sim/components/features.h"

namespace chokepoint::sim {
namespace {

class TrafficControl : public Feature {
 public:
  using Feature::Feature;

  void refine(Ability& now) override {
    const v1::Component& spec = component_.spec();
    const Effect* throttle = component_.newest(v1::STATE_THROTTLED);
    if (throttle != nullptr && !spec.has_leases()) now.status.throttle = throttle->amount;
    const Effect* pause = component_.newest(v1::STATE_PAUSED);
    const bool has_own_pause =
        spec.has_funds() || spec.has_lending() || !spec.members().empty() || !spec.one_of().empty();
    if (pause == nullptr || has_own_pause) return;
    now.limit(0, pause->why());
    now.status.throttle = 0;
    now.doing = "paused";
  }
};

}  // namespace

const MakeFeature make_traffic_control = make_feature<TrafficControl>;

}  // namespace chokepoint::sim
