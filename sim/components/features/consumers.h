#pragma once
// The components that fetch the messages of a queue, and how many they work on at once. What they
// then achieve is left to the traffic.

#include <vector>

#include "sim/components/component.h"
#include "sim/traffic/queue_model.h"

namespace chokepoint::sim {

class Consumers {
 public:
  struct Subscriber {
    Need* need;         // null for a queue that delivers to nobody
    double usual_time;  // seconds for one message, without waits
    double variation;   // the standard deviation of that time, as a share of it
    // Messages per second that its dependencies can do, with all replicas of their autoscalers.
    double capacity_behind;
  };

  // From now on, the queue is updated when one of them changes, or anything that they wait for.
  explicit Consumers(Component& queue);

  const std::vector<Subscriber>& all() const { return all_; }  // at least one
  // Messages per second for a queue that no user reaches. Call it before the first fault.
  double assumed_inflow() const;
  // What each can take now. `usual_rate`: messages per second.
  std::vector<traffic::Consumer> status(double usual_rate, bool is_inflow_assumed) const;
  // Why that is too little.
  void add_to(Causes& causes) const;

 private:
  double catches_up() const;
  double running_replicas(const Component& consumer) const;

  Component& queue_;
  std::vector<Subscriber> all_;
};

}  // namespace chokepoint::sim
