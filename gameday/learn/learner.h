#pragma once
// The one place where observations change a design. Rules and searches only propose changes. The
// learner simulates the test set with them, and refuses any that breaks an observation.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/comparison.pb.h"
#include "chokepoint/v1/learning.pb.h"
#include "gameday/learn/candidate.h"
#include "gameday/learn/parameter.h"
#include "gameday/learn/test_set.h"

namespace chokepoint::controller {

inline constexpr std::size_t kUsualRunLimit = 3000;

struct LearningEffort {
  std::uint32_t seeds = 10;  // before an observation counts as missed
  // The search stops after so many runs. Checking its result takes a few more.
  std::size_t most_runs = kUsualRunLimit;
};

class Learner {
 public:
  // The design must load. `tests` outlives the learner.
  Learner(TestSet& tests, LearningEffort effort);

  // Takes the proposals of rules that fill in unknown values. One that contradicts a stated value
  // must explain an observation which that value does not, unless it was measured directly.
  void adopt(const std::vector<Candidate>& proposals);
  // Corrects processing times, if the healthy system refutes them.
  void explain_healthy_system();
  // Searches for changes on the path of each missed observation, or only of those with these IDs,
  // and narrows learned ranges. A change is kept only if no other explains as much.
  void explain_misses(const std::set<std::string>& ids = {});
  // Fits only these numbers. Fails if no value in a range gives a valid scenario.
  Result<std::vector<v1::FittedParameter>> fit(const std::vector<FreeParameter>& parameters);

  Overrides overrides() const { return overrides_of(steps_); }
  v1::Learning result();

 private:
  struct Step {
    Candidate change = {};
    std::optional<Range> range = {};  // of the values that explain as much
    std::set<std::size_t> explains = {};
    std::string refutation = {};
  };
  using Steps = std::vector<Step>;

  // A design beside the present one.
  struct Assessment {
    Steps steps = {};
    std::optional<std::size_t> broken = {};  // the first observation that it breaks
    int gain = 0;                            // in explained capabilities of observations
    double excess = 0;                       // change in the error of the missed figures
  };

  // A candidate, and how it fits the observation that it is to explain.
  struct Screened {
    Candidate change = {};
    ObservationFit fit = {};
  };

  // A change that explains a miss and breaks nothing.
  struct Explanation {
    Screened screened = {};
    Assessment assessment = {};
  };

  static Overrides overrides_of(const Steps& steps);
  // The change replaces earlier values at its paths.
  static Steps with_step(Steps steps, const Candidate& change);
  static Steps without_step(Steps steps, std::size_t index);

  // learner.cpp: what is kept.
  // For a first look at an observation that one run has missed.
  std::uint32_t few_runs() const { return std::min(3U, effort_.seeds); }
  // False if the user has cancelled the work.
  bool report_progress(const std::string& title);
  // Also false at the work limit.
  bool may_go_on(const std::string& title);
  bool is_stated(const std::string& path) const;
  bool repeats_stated(const std::string& change);
  bool contradicts_stated(const Candidate& change);
  // A day that ended early shows whether calls fail, but not how long anything takes.
  bool can_show(std::size_t observation, const Candidate& change) const;
  // The observations whose faults meet the component or the call that it changes.
  std::vector<std::size_t> near(const Candidate& change) const;
  // With as many runs as it takes to match the present fit.
  ObservationFit refit(const Overrides& changes, std::size_t observation);
  bool is_broken(const Overrides& changes, std::size_t observation);
  std::optional<Candidate> times_for(const Steps& steps);
  // Fits the processing times again if the steps break the healthy system.
  Assessment assess(Steps steps, const std::vector<std::size_t>& observations);
  void accept(Steps steps);
  Steps without_ignored(Steps steps);
  void reject(const Candidate& proposal, const std::string& reason);
  // Notes that the step explains an observation which has this fit without it.
  void credit(Step& step, std::size_t observation, const ObservationFit& without) const;
  v1::Hypothesis hypothesis_of(std::size_t target, const std::vector<Candidate>& changes);
  // Takes back each change that no observation needs, unless a rule has filled in an unknown value.
  void prune();

  // search.cpp: what is tried.
  std::vector<std::size_t> search_order();
  std::optional<Screened> bisect(const Steps& steps, const Candidate& change, std::size_t target,
                                 std::uint32_t runs);
  std::vector<Screened> screen(std::size_t target);
  // A value between the present one and the candidate's, which has gone too far for `objector`.
  std::optional<Candidate> smaller_step(const Screened& overshot, std::size_t target,
                                        std::size_t objector);
  // A range from the present value to the candidate's, for a time that varies.
  std::optional<Candidate> spanning(Candidate change);
  // The observations that count for or against a change which is to explain the target.
  std::vector<std::size_t> witnesses(const Candidate& change, std::size_t target) const;
  // Those that explain the most, the most plausible first.
  std::vector<Explanation> explanations_of(std::size_t target);
  // Pairs of a switch and another value of the same number, which explain as much.
  std::vector<Candidate> rivals_of(const Explanation& found, std::size_t target);
  // True if it has changed the design.
  bool explain(std::size_t target);

  // value_ranges.cpp: which values explain as much.
  double edge_towards(const Candidate& change, double end);
  Range range_around(const Candidate& change);
  void keep_range(const Candidate& change, const Range& range);
  std::optional<Candidate> scan(const Candidate& change);
  // Drops the part of a learned range that an observation contradicts.
  void narrow(const v1::ValueRange& learned);
  void narrow_learned_ranges();

  TestSet& tests_;
  LearningEffort effort_;
  v1::Scenario written_;
  std::set<std::string> stated_;  // paths
  std::vector<std::size_t> all_;
  std::optional<std::size_t> healthy_;
  bool fits_times_ = true;
  std::set<Overrides> accepted_;  // by the search
  // By observation.
  std::vector<std::set<std::string>> involved_;  // the components that are hit, and their callers
  std::vector<ObservationFit> before_;
  std::vector<ObservationFit> fits_;
  Steps steps_;
  std::vector<std::pair<Candidate, std::string>> rejected_;  // with the reason
  std::map<std::size_t, std::vector<Candidate>>
      hypotheses_;  // by the observation that they explain
  bool is_exhausted_ = false;
};

}  // namespace chokepoint::controller
