#pragma once
// How a game day stands: its notes, folded into one message. The same for one that runs, one that
// is over and one that is only planned. Thread rule: one thread.

#include <limits>
#include <map>
#include <string>

#include "chokepoint/v1/game_day.pb.h"
#include "controller/run/guards.h"
#include "controller/store/store.h"

namespace chokepoint::controller {

class Progress {
 public:
  explicit Progress(const StoredGameDay& game_day);

  void apply(const v1::GameDayNote& note);
  // The count of an active fault so far, from a heartbeat. It is not an event.
  void update_count(const std::string& id, const v1::Touched& touched);
  // Gives a note without a count the latest one. Zero so far says nothing about the total.
  void fill_count(v1::InjectionNote& note) const;

  v1::GameDayState state() const { return status_.state(); }
  // As of a moment of the game day; at the last note when it is over.
  v1::GameDayStatus status(double at_s) const;
  // Capabilities that are down, and since when.
  const std::map<std::string, double>& down_since_s() const { return down_since_s_; }
  // Capabilities that are up and serve worse than predicted.
  const std::map<std::string, Poor>& poor() const { return poor_; }
  // Capabilities whose probe has not told anything yet.
  std::string unknown_capability() const;
  const v1::GameDayPlan& plan() const { return plan_; }

 private:
  void take(const v1::SampleNote& sample, double at_s);

  v1::GameDayPlan plan_;
  v1::GameDayStatus status_;
  std::map<std::string, double> down_since_s_;
  std::map<std::string, Poor> poor_;
  std::map<std::string, LatestService> services_;
  std::map<std::string, bool> is_known_;
  std::map<std::string, int> by_id_;  // where an injection is in the status
  double first_fault_s_ = std::numeric_limits<double>::infinity();
  double last_s_ = 0;
};

}  // namespace chokepoint::controller
