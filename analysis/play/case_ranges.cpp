#include "analysis/play/case_ranges.h"

#include <algorithm>
#include <array>
#include <string>

#include "analysis/play/harm_ranges.h"
#include "analysis/play/ranges/headroom.h"
#include "scenarios/model/incident.h"

namespace chokepoint::sim {

void CaseRanges::find_guesses() {
  const v1::Judgement& judgement = judge_.judgement();
  if (probes_ || judgement.faults().empty() || judgement.answer() == v1::ANSWER_UNKNOWN) return;
  const v1::Scenario& design = view().design;
  const auto is_drawn = [&](const std::string& name) {
    return !design.faults().at(name).has_at() && !design.faults().at(name).has_when();
  };
  // What happened in an incident is no guess, unless the scenario says so.
  if (std::ranges::any_of(judgement.faults(), is_drawn) ||
      (is_incident(design) && design.ranges().empty()))
    return;
  probes_.emplace(judge_.job(), judge_.outcome_judge(),
                  probe_basis(judge_.harshest_run(), judgement, judge_.usual()), judge_.runner());
}

void CaseRanges::decide() {
  is_decided_ = true;
  find_guesses();
  if (!probes_) return;
  Outcome& outcome = probes_->outcome();
  probes_->ranges().decide(std::array{&outcome});
  if (outcome.doubt) judge_.set_doubt(*outcome.doubt);
}

void CaseRanges::narrow_question() {
  if (probes_ && probes_->outcome().doubt)
    judge_.set_doubt(probes_->ranges().deciding_doubt(probes_->outcome()));
}

v1::ProbeBasis CaseRanges::basis() const {
  v1::ProbeBasis basis = probes_ ? probes_->basis() : v1::ProbeBasis();
  basis.set_holds(judge_.answer() == v1::ANSWER_HOLDS);
  return basis;
}

v1::TargetHarm CaseRanges::harm() {
  v1::TargetHarm harm = judge_.expected_harm();
  if (judge_.runner().effort().widens_harm) find_guesses();
  if (!probes_) {
    if (judge_.answer() == v1::ANSWER_UNKNOWN) open_harm(view().design, judge_.judgement(), harm);
    return harm;
  }
  CaseProbes& probes = *probes_;
  for (const CaseProbes::Values& values : probes.ranges().extreme_values(probes.outcome())) {
    if (const std::optional<v1::TargetHarm> other = probes.harm_with(values)) {
      widen_harm(*other, harm);
      if (!is_decided_ && judge_.answer() == v1::ANSWER_HOLDS &&
          std::ranges::any_of(other->ranges(), &v1::HarmRange::misses_objective))
        decide();
    } else {
      open_harm(view().design, judge_.judgement(), harm);
    }
  }
  return harm;
}

// A stated floor, such as that of a capacity, may be too low. A surge needs spare capacity.
std::optional<std::vector<v1::Precondition>> CaseRanges::needed_capacity(WorkBudget& budget) {
  std::vector<v1::Precondition> all;
  if (!probes_) return all;
  RangeJudge& ranges = probes_->ranges();
  const Outcome& outcome = probes_->outcome();
  if (!ranges.may_hold(outcome)) return all;
  probes_->spend_from(budget);
  if (ranges.has_stated_precondition(outcome))
    all = ranges.conditions({&outcome}, LimitDepth::first).value_or(all);
  if (!std::ranges::contains(outcome.effects, kinds::kSurge, &v1::Candidate::kind)) return all;
  const auto values_of = [&](const Outcome& one) { return ranges.turning_values(one); };
  const auto spare = Headroom(view(), probes_->try_probes()).conditions({&outcome}, values_of, all);
  if (!spare) return std::nullopt;
  all.insert(all.begin(), spare->begin(), spare->end());
  return all;
}

}  // namespace chokepoint::sim
