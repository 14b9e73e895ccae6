#pragma once
// The part of a case's verdict that needs other values: the ends of its ranges, and spare capacity.

#include <optional>
#include <vector>

#include "analysis/play/case_judge.h"
#include "analysis/play/case_probes.h"
#include "analysis/play/experiment/work_budget.h"

namespace chokepoint::sim {

class CaseRanges {
 public:
  // Keeps a reference to the judge, whose `judge` or `judge_for_harm` must have been called.
  explicit CaseRanges(CaseJudge& judge) : judge_(judge) {}
  CaseRanges(const CaseRanges&) = delete;
  CaseRanges& operator=(const CaseRanges&) = delete;

  // Makes the answer unknown if such a value decides it.
  void decide();
  // After `decide` has done so: asks for the value that decides.
  void narrow_question();
  // After `decide`, and before any other runs. Without its index.
  v1::ProbeBasis basis() const;

  // After `decide`, for a case that holds. The stated floors and the spare capacity that it needs,
  // not yet tested together. Absent if no capacity is enough. The result means nothing if the
  // budget has refused a run.
  std::optional<std::vector<v1::Precondition>> needed_capacity(WorkBudget& budget);

  // The harm over the seeds that were played, and at the ends. It calls `decide` if an
  // end misses an objective.
  v1::TargetHarm harm();

  const DesignView& view() const { return judge_.outcome_judge().view(); }

 private:
  void find_guesses();

  CaseJudge& judge_;
  bool is_decided_ = false;
  std::optional<CaseProbes> probes_;  // absent if no value can change the answer
};

}  // namespace chokepoint::sim
