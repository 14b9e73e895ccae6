#pragma once
// Repeats the harshest run of one case with other values. It needs only the case's ProbeBasis, so
// it also works after a verdict that comes from the cache.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/judge/usual.h"
#include "analysis/play/case_runner.h"
#include "analysis/play/experiment/work_budget.h"
#include "analysis/play/outcomes/outcome_judge.h"
#include "analysis/play/ranges/range_judge.h"
#include "chokepoint/v1/verdicts.pb.h"

namespace chokepoint::sim {

// `record` is the harshest run of a case, and has its design. `judgement` is its own.
v1::ProbeBasis probe_basis(const v1::RunRecord& record, const v1::Judgement& judgement,
                           const Usual& usual);

class CaseProbes {
 public:
  using Values = std::map<std::string, double>;  // by path

  // Keeps references to the job, the judge of its design, and the runner.
  CaseProbes(const Job& job, const OutcomeJudge& judge, v1::ProbeBasis basis, CaseRunner& runner);
  CaseProbes(const CaseProbes&) = delete;
  CaseProbes& operator=(const CaseProbes&) = delete;

  Outcome& outcome() { return outcome_; }
  RangeJudge& ranges() { return ranges_; }
  const TryProbes& try_probes() const { return try_probes_; }
  // With the share of the probes so far.
  v1::ProbeBasis basis() const;

  // All later probes spend it. Once it has refused one, no result that rests on them means
  // anything.
  void spend_from(WorkBudget& budget) { budget_ = &budget; }
  // Turning points take tens of runs.
  bool are_runs_costly() const;

  // The harm with these values. Absent if the run has died.
  std::optional<v1::TargetHarm> harm_with(const Values& values);

 private:
  // A probe that held, and so ran to its end.
  struct Held {
    double share_of_limit = 0;
    v1::TargetHarm harm = {};  // only with Effort::measures_harm
  };

  Job job_with(const Values& values) const;
  const Held* held_with(const Values& values);
  bool holds_in(const Probe& probe);

  const Job& job_;
  const v1::ProbeBasis basis_;
  const Usual usual_;
  CaseRunner& runner_;
  Outcome outcome_;  // points into `basis_`
  const TryProbes try_probes_;
  RangeJudge ranges_;
  WorkBudget* budget_ = nullptr;  // none while the verdict is open, which needs all its runs
  double most_work_ = 0;          // of one run
  std::map<Values, std::optional<Held>> tried_;
};

}  // namespace chokepoint::sim
