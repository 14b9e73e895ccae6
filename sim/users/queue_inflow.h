#pragma once
// The rate at which messages reach a queue. It is the users' demand, less the requests that
// fail before their call, plus retries that call it again. Within the noise, it is rather too high,
// and messages that arrive after all are added late.

namespace chokepoint::sim {

class QueueInflow {
 public:
  // Messages since the start of the run.
  struct Counts {
    double arrived = 0;
    double served = 0;
    double failed = 0;    // those of failed attempts, whether or not they arrived
    double open = 0;      // those of the requests that wait or retry now
    double repeated = 0;  // at most so many come from retries
  };
  struct QueueState {
    bool is_full = false;
    double accepts = 1;  // share of the messages
    bool operator==(const QueueState&) const = default;
  };

  // Takes the demand from now on, and returns the inflow. Both are in messages per second.
  double follow(double now, double demand, QueueState queue);
  // This and wake() can change the inflow, so call follow() after them.
  void measure(double now, const Counts& counts);
  // Ends a time of steady traffic, whose counts would hide the change that follows.
  void wake(double now, const Counts& counts);
  // Whether the inflow stays right while traffic goes on as it has since `time`.
  bool is_known_since(double time) const;

 private:
  struct Totals {
    double time = 0;
    double demanded = 0;
    double passed = 0;  // to the backlog, without late messages
    double late = 0;
    double accepted = 0;   // of the demand
    double accepting = 0;  // seconds, weighted by the accepted share
    Counts counts = {};
  };

  void advance(double now);
  void add_late_messages();
  void adjust_share();
  void adjust_repeats();

  double demand_ = 0;
  double share_ = 1;    // of the demand
  double repeats_ = 0;  // per second, beyond the demand
  QueueState queue_;
  double late_rate_ = 0;
  double withheld_ = 0;  // messages that may still arrive
  double late_ = 0;      // messages that have arrived, and that the backlog still lacks
  Totals now_;
  Totals last_look_;
  Totals window_;              // at its start
  Totals balanced_;            // when the backlog last had all that had arrived
  double measured_from_ = -1;  // start of the last whole window
};

}  // namespace chokepoint::sim
