#include "analysis/run/run_ends.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <functional>
#include <limits>
#include <sstream>
#include <string>
#include <vector>

#include "analysis/experiment/work_budget.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/open_points.h"
#include "analysis/ranges/conditions.h"
#include "analysis/ranges/range_judge.h"
#include "analysis/run/run_outcome.h"
#include "analysis/words/condition_words.h"
#include "scenarios/model/incident.h"
#include "sim/in_children.h"

namespace chokepoint::sim {
namespace {

// Turning points take tens of runs, so for an unknown answer each must be cheap. See
// RunOptions::on_work.
constexpr double kMostWorkOfOneRun = 1;
constexpr double kWorkOfConditions = 3;

// Calls `on_work` for each run, and abandons those that the budget would refuse.
std::vector<bool> holds_in_runs(const Job& job, const Usual& usual,
                                const std::vector<Probe>& probes, const WorkBudget& budget,
                                const std::function<void(double)>& on_work) {
  std::vector<bool> answers(probes.size());
  const auto work = [&](std::size_t index) {
    const v1::Scenario design = with_values(job.scenario, probes[index].values);
    double done = 0;
    RunOptions options = job.options;
    options.samples_components = false;
    options.stop.outage_limits = outage_limits(design, {});
    options.on_work = [&done](double amount) { done = amount; };
    options.stop.most_work = budget.left();
    const v1::RunRecord record = run(design, options);
    const bool holds =
        done <= budget.left() && judgement_of(design, record, usual).answer() == v1::ANSWER_HOLDS;
    return fmt::format("{:d} {}", holds, done);
  };
  in_children(probes.size(), 1, work, [&](std::size_t index, const Result<std::string>& text) {
    bool holds = false;
    double done = 0;
    if (text) std::istringstream(*text) >> holds >> done;
    answers[index] = holds;
    on_work(done);
    return true;
  });
  return answers;
}

}  // namespace

void judge_ends(const Job& job, const OutcomeJudge& judge, const v1::RunRecord& record,
                const Usual& usual, std::optional<double> work_of_step, v1::Judgement& judgement) {
  const v1::Scenario& design = job.scenario;
  // What happened in an incident is no guess, unless the scenario says so.
  if (judgement.faults().empty() || judgement.answer() == v1::ANSWER_UNKNOWN ||
      (is_incident(design) && design.ranges().empty()))
    return;
  v1::SearchRun observed;
  Outcome outcome = played_outcome(judge, record, judgement, observed);
  double most_work = 0;
  WorkBudget budget(std::numeric_limits<double>::infinity());  // the verdict needs all its runs
  const TryProbes try_probes = [&](const std::vector<Probe>& probes) {
    if (!budget.allows_more()) return std::vector<bool>(probes.size());
    return holds_in_runs(job, usual, probes, budget, [&](double work) {
      most_work = std::max(most_work, work);
      budget.accepts_run(work);
    });
  };
  const auto are_runs_costly = [&] { return most_work > kMostWorkOfOneRun; };
  RangeJudge ranges(judge.view(), try_probes, are_runs_costly);
  ranges.decide(std::array{&outcome});
  if (!outcome.doubt) {  // a stated floor, such as that of a capacity, may still be too low
    if (!work_of_step || !ranges.may_hold(outcome) || !ranges.has_stated_precondition(outcome))
      return;
    budget = WorkBudget(*work_of_step);
    std::vector<v1::Precondition> stated =
        ranges.conditions({&outcome}).value_or(std::vector<v1::Precondition>());
    if (budget.refusals() > 0)
      return set_doubt(design, make_doubt(v1::UNKNOWN_CONDITIONS, v1::TOPIC_UNSPECIFIED, {}),
                       judgement);
    std::erase_if(stated, [](const v1::Precondition& one) { return !one.is_stated(); });
    add_worded(design, stated, *judgement.mutable_conditions());
    return;
  }
  budget =
      WorkBudget(are_runs_costly() ? 0 : std::min(kWorkOfConditions, work_of_step.value_or(0)));
  const bool explores = work_of_step && ranges.may_hold(outcome) && budget.allows_more();
  const auto conditions = explores ? ranges.conditions({&outcome}) : std::nullopt;
  const bool is_cut_short = budget.refusals() > 0;
  if (conditions && !is_cut_short)
    add_worded(design, shortened_conditions(*conditions), *judgement.mutable_conditions());
  const bool has_conditions = !judgement.conditions().empty();
  set_doubt(design, has_conditions ? doubt_behind(judgement.conditions(0)) : *outcome.doubt,
            judgement);
  if (is_cut_short) {
    *judgement.mutable_reason() +=
        " Other values may decide instead; turning points take too long here (see search "
        "--exhaustive).";
  }
}

}  // namespace chokepoint::sim
