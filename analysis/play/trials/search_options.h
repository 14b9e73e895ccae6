#pragma once
// What a search tries, how it judges, and how much work it may do.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/judge/judge.h"
#include "analysis/play/experiment/work_budget.h"
#include "analysis/play/ranges/limit_depth.h"
#include "analysis/play/trials/search_depth.h"
#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "sim/work_progress.h"

namespace chokepoint::sim {

class RunMemory;

// Default for SearchOptions::work_of_step.
inline constexpr double kWorkOfStep = 60;

struct SearchOptions {
  std::vector<std::string> capabilities = {};  // empty: all
  std::vector<std::string> without = {};       // names of candidates that do not fail
  std::uint32_t max_failures = 2;              // in one set
  double min_outage =
      kDefaultRto;  // seconds; shorter outages are ignored, unless an rto forbids them
  std::uint64_t seed = 1;
  std::uint32_t seeds = 1;     // runs of each set
  std::uint64_t max_runs = 0;  // 0: all that single failures need, and some spare
  unsigned workers = 1;
  OnProgress progress = {};
  // Runs beyond those that single failures need. Default: up to `max_runs`, or fewer for larger
  // designs.
  std::optional<std::uint64_t> spare_runs = {};
  // False: the rows get no conditions. Spare capacity is not tested, so no row is unknown for it.
  bool seeks_conditions = true;
  LimitDepth limits = LimitDepth::first;  // with `seeks_conditions`
  // Optional: shares runs between searches.
  std::shared_ptr<RunMemory> memory = {};
  // If not empty, the report of a long search has `stored_runs` for this version of the program.
  std::string stores_runs_for = {};
  // Also does the costly work that cannot change the rows or the first findings: see focus.h.
  bool is_exhaustive = false;
  SearchDepth depth = SearchDepth::explained;
  bool exact = false;             // see RunOptions
  bool tries_other_seeds = true;  // where chance may decide
  // The most work for each step after the answer: conditions, causes and remedies. See WorkBudget.
  double work_of_step = kWorkOfStep;
  // Optional: all runs spend it. Once it refuses, they fail with Code::timed_out.
  WorkBudget* budget = nullptr;
  // A cancelled search returns the review so far, with `is_unfinished`.
  IsCancelled is_cancelled = {};
  // Called whenever the search has learnt something. Its argument makes the review so far, which
  // takes time, and lacks the outcomes and cut sets.
  std::function<void(const std::function<v1::SearchReport()>&)> on_news = {};

  // A limit on the runs says by itself how much work the user wants.
  bool saves_work() const { return !is_exhaustive && max_runs == 0; }
  bool serves_first_screen() const { return saves_work() && depth == SearchDepth::first_screen; }
  // For a Speculation. Without a memory, runs have no keys by which they could be shared.
  unsigned speculating_workers() const { return memory ? workers : 1; }

  JudgeOptions judge_options() const { return {capabilities, min_outage}; }
};

}  // namespace chokepoint::sim
