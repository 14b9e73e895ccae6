#pragma once
// The components that fetch the messages of a queue, and how many they work on at once. What they
// then achieve is left to the traffic.

#include <string>
#include <vector>

#include "sim/components/component.h"
#include "sim/traffic/queue_model.h"

namespace chokepoint::sim {

class Consumers {
 public:
  struct Subscriber {
    Need* need;          // null for a queue that delivers to nobody
    double usual_time;   // seconds for one message, without waits
    double variation;    // the standard deviation of that time, as a share of it
    double stated_time;  // the same by the `takes` on its usual routes

    double longest_time() const { return usual_time * (1 + 10 * variation); }  // by chance
  };

  // From now on, the queue is updated when one of them changes, or anything that they wait for.
  explicit Consumers(Component& queue);

  const std::vector<Subscriber>& all() const { return all_; }  // at least one
  // Messages per second for a queue that no user reaches. Call it before the first fault.
  double assumed_inflow() const;
  // What each can take now. `leaders`: by partition. `usual_rate`: messages per second.
  std::vector<traffic::Consumer> status(const std::vector<const Rack*>& leaders, double usual_rate,
                                        bool is_inflow_assumed) const;
  // Why that is too little.
  void add_to(Causes& causes) const;

 private:
  double catches_up() const;
  double slots_for_capacity(const Subscriber& one, double replicas) const;
  double running_replicas(const Component& consumer, const std::vector<const Rack*>& leaders) const;
  std::vector<bool> cut_off_from(const Component& consumer,
                                 const std::vector<const Rack*>& leaders) const;

  Component& queue_;
  std::vector<Subscriber> all_;
  std::vector<std::string> senders_;  // the capabilities that lead to the queue
};

}  // namespace chokepoint::sim
