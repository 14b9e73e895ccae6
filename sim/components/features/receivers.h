#pragma once
// The components that get the messages of a queue, and how many messages they can take.

#include <optional>
#include <vector>

#include "sim/components/component.h"

namespace chokepoint::sim {

// With `only_for`, a receiver gets only the messages of those capabilities.
double calls_per_message(const Component& queue, const v1::Need& need);

// Messages per second that it and its needs can do now.
double receiving_capacity(const Component& receiver);

class Receivers {
 public:
  // Those that the queue needs. From now on, it is updated when one of them changes, or anything
  // that they wait for.
  explicit Receivers(Component& queue);

  // The highest delivery rate now, as a multiple of the usual inflow.
  double take() const;
  // The most messages that are under way at once; infinity: only the rate is limited.
  double prefetch() const;
  // The threads that each take the next message as soon as they have finished one.
  struct Threads {
    double count;
    double takes;  // seconds for one message, without waits in queues
    double most;  // the limit of the rate that has other reasons, as a multiple of the usual inflow
  };
  // Nothing if no receiver has `threads`.
  std::optional<Threads> threads() const;
  // Why that is too little.
  void add_to(Causes& causes) const;

 private:
  struct Receiver {
    const Need* need;
    double calls;  // for each message
    double usual_servers;
    double usual_rate;  // messages per second
    double at_once;     // messages that it works on or waits for, at that rate
  };
  double rate(const Receiver& receiver) const;
  double take(const Receiver& receiver) const;
  double share_left(const Receiver& receiver, double rate) const;
  double unless_held_back(double succeeds) const;

  Component& queue_;
  std::vector<Receiver> receivers_;
};

}  // namespace chokepoint::sim
