#pragma once
// How many of the messages that users' requests would cause really reach a queue. A request that
// fails earlier leaves none. One that is retried or served late leaves its message then.

namespace chokepoint::sim {

class QueueInflow {
 public:
  // Messages since the start of the run.
  struct Totals {
    double expected = 0;  // if every request reached the queue
    double at_risk = 0;   // those of failed attempts
    double arrived = 0;
  };

  // A multiple of the expected messages. Within the noise, it is rather too high.
  double level() const { return level_; }

  void start_window(double now, const Totals& totals);
  // Ends the window, once it is long enough. `queue_works`: no arrival is a retry after an
  // error of the queue itself.
  void measure(double now, const Totals& totals, bool queue_works);
  // Whether the level stays right while traffic goes on as it has since `time`.
  bool is_known_since(double time, double at_risk) const;

 private:
  double level_ = 1;
  double missing_ = 0;  // messages that may still arrive late
  double since_ = 0;
  Totals before_;
  double measured_from_ = -1;  // start of the last whole window
};

}  // namespace chokepoint::sim
