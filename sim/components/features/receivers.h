#pragma once
// The components that get the messages of a queue, and how many messages they can take.

#include <vector>

#include "sim/components/component.h"

namespace chokepoint::sim {

class Receivers {
 public:
  // Those that the queue needs. From now on, it is updated when one of them changes, or anything
  // that they wait for.
  explicit Receivers(Component& queue);

  // The highest delivery rate now, as a multiple of the usual inflow.
  double take() const;
  // The most messages that are under way at once; infinity: only the rate is limited.
  double prefetch() const;
  // Why that is too little.
  void add_to(Causes& causes) const;

 private:
  struct Receiver {
    const Need* need;
    double usual_servers;
    double usual_rate;  // messages per second
    double at_once;     // messages that it works on or waits for, at that rate
  };
  double rate(const Receiver& receiver) const;
  double take(const Receiver& receiver) const;

  Component& queue_;
  std::vector<Receiver> receivers_;
};

}  // namespace chokepoint::sim
