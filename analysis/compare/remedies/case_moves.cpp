#include "analysis/compare/remedies/case_moves.h"

#include <algorithm>
#include <iterator>

#include "analysis/design/failures/failures.h"
#include "analysis/design/failures/gray_failures.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/record/findings.h"
#include "analysis/play/outcomes/outcome.h"
#include "analysis/play/risk.h"
#include "analysis/search/fix/trust_fix.h"
#include "base/sorted.h"
#include "scenarios/model/pilot_light.h"
#include "scenarios/model/places.h"
#include "scenarios/model/zones.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

// The table of moves reads findings. A day stands for any place of its kind, so its faults enter as
// plain failures: moving away from the one that was played is no remedy.
v1::Finding finding_of_case(const PlayedCase& played, const std::set<std::string>& disturbed) {
  const v1::Scenario& design = played.job.scenario;
  const v1::Judgement& judgement = played.record.judgement();
  v1::Finding finding;
  for (const std::string& name : played.faults) {
    const v1::Fault& fault = design.faults().at(name);
    if (fault.has_busy() || !fault.in().empty()) {
      *finding.add_failures() = candidate(kinds::kFault, name);
      continue;
    }
    v1::Fault plain = fault;
    plain.clear_gray();
    for (const std::string& target : state_of(fault).of->of())
      *finding.add_failures() = effect_on(design, plain, target);
  }
  *finding.mutable_harm() = judgement.harm();
  // It holds with the assumed values, and the outage that it has is what may be too long.
  if (!is_harmful(judgement.harm()))
    add_tolerated_harm(findings::assess(played.record), *finding.mutable_harm());
  *finding.mutable_chains() = judgement.chains();
  for (const v1::Cause& cause : judgement.causes()) {
    for (const std::string& point : weak_points_of(cause)) finding.add_weak_points(point);
  }
  for (const std::string& name : sorted_names(design.components())) {
    if (disturbed.contains(name) || starts_without_replicas(design.components().at(name)))
      finding.add_affected(name);
  }
  for (const std::string& name : overloaded_in(played.record)) finding.add_overloaded(name);
  return finding;
}

// Slow or failing targets may pass their health checks, and other moves cure that.
std::vector<v1::Finding> gray_findings(const v1::Scenario& design, const v1::Finding& finding) {
  std::vector<v1::Finding> all;
  for (const v1::Candidate& failure : finding.failures()) {
    const v1::State state = kind_of(failure).state;
    if (state != v1::STATE_SLOW && state != v1::STATE_FAILING) continue;
    const std::string owner = owner_of(design, failure.name());
    const v1::Candidate crash = owner.empty() ? candidate(kinds::kPlace, failure.name())
                                              : candidate(kinds::kComponent, owner);
    for (const v1::Candidate& twin : gray_twins(design, {crash})) {
      if (kind_of(twin).state != state) continue;
      v1::Finding& gray = all.emplace_back(finding);
      gray.clear_failures();
      *gray.add_failures() = twin;
      *gray.mutable_weak_points() = finding.affected();
    }
  }
  return all;
}

}  // namespace

std::vector<Move> moves_for_case(const Design& design, const PlayedCase& played,
                                 const std::set<std::string>& disturbed) {
  const v1::Finding plain = finding_of_case(played, disturbed);
  std::vector<v1::Finding> findings = gray_findings(played.job.scenario, plain);
  findings.push_back(plain);
  std::vector<Move> moves;
  for (const v1::Finding& finding : findings)
    std::ranges::move(applicable_moves(played.job.scenario, finding, true),
                      std::back_inserter(moves));
  std::ranges::stable_sort(moves, {}, &Move::row);
  if (played.record.judgement().harm().lost_money() > 0)
    std::ranges::transform(raise_counts(design.scenario, design.load, {}).remedies,
                           std::back_inserter(moves), move_of);
  return moves;
}

std::string question_for_case(const PlayedCase& played, const std::set<std::string>& disturbed) {
  const v1::Judgement& judgement = played.record.judgement();
  if (judgement.answer() == v1::ANSWER_UNKNOWN) return judgement.reason();
  const v1::Finding finding = finding_of_case(played, disturbed);
  const auto is_lost = [&](const std::string& zone) {
    return std::ranges::any_of(
        finding.failures(), [&](const v1::Candidate& one) { return is_within(zone, one.name()); });
  };
  if (const auto zones = occupied_zones(played.job.scenario);
      !zones.empty() && std::ranges::all_of(zones, is_lost))
    return "The day hits every place of the design. Add a copy in another region, or accept this "
           "risk.";
  for (const v1::Remedy& remedy : propose_remedies(played.job.scenario, finding)) {
    if (remedy.changes().empty()) return remedy.text();
  }
  return "No standard remedy that pays makes it hold.";
}

}  // namespace chokepoint::sim
