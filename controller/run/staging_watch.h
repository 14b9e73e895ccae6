#pragma once
// Whether staging is back and stable after the last revert. A process in a crash loop looks well
// most of the time, so a part that has restarted must keep running for a while. If nothing has
// restarted, one good survey is enough. All times are seconds of the game day. Thread rule: one
// thread.

#include <map>
#include <set>
#include <string>

#include "controller/run/staging_survey.h"

namespace chokepoint::controller {

class StagingWatch {
 public:
  StagingWatch(const v1::GameDayPlan& plan, Survey before, double reverted_s);

  void look(const Survey& now, double at_s);
  // All is back, or the time for that has passed.
  bool is_over() const { return is_over_; }
  const v1::Aftermath& result() const { return result_; }

 private:
  struct Restarts {
    std::set<std::string> known;  // ids of starts
    int count = 0;                // of the surveys that showed a new one
    double latest_s = 0;
  };

  // Returns whether the part has restarted since the previous survey.
  bool note_starts(const Survey::Key& part, const Survey& now, double at_s);
  double stable_after_s(const std::string& agent, const Restarts& restarts) const;

  Survey before_;
  double until_s_;
  double watch_after_s_;
  bool needs_stability_;
  std::set<std::string> restarting_agents_;  // their faults are expected to cause a restart
  std::map<Survey::Key, Restarts> restarts_;
  bool is_over_ = false;
  v1::Aftermath result_;
};

}  // namespace chokepoint::controller
