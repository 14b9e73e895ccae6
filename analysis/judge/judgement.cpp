#include "analysis/judge/judgement.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/judge/loss.h"
#include "analysis/judge/objectives.h"
#include "analysis/judge/record/damages.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/run_checks.h"
#include "analysis/judge/time_spans.h"
#include "base/sorted.h"
#include "scenarios/model/defects.h"
#include "scenarios/model/fault_methods.h"
#include "scenarios/model/objectives.h"
#include "scenarios/model/user_share.h"

namespace chokepoint::sim {
namespace {

// What the faults of a run did in time.
struct PlayedEvent {
  std::set<std::string> faults = {};
  bool is_endless = false;     // the run ends during a fault that has no end
  bool is_unfinished = false;  // it ends during a fault that would have ended later
};

PlayedEvent played_event(const v1::Scenario& design, const v1::RunRecord& record) {
  PlayedEvent event;
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "fault") continue;
    event.faults.insert(interval.subject());
    const auto fault = design.faults().find(interval.subject());
    if (interval.to_s() < record.horizon_s() || fault == design.faults().end()) continue;
    (fault->second.has_for_() ? event.is_unfinished : event.is_endless) = true;
  }
  for (const v1::Injection& injection : record.injections()) {
    if (design.faults().contains(injection.fault())) event.faults.insert(injection.fault());
  }
  return event;
}

// Why a run without harm proves nothing; empty if it does.
std::string doubt_about_run(const v1::Scenario& design, const v1::RunRecord& record,
                            bool ends_too_early) {
  const auto holds_funds = [](const auto& entry) {
    return entry.second.has_funds() || entry.second.has_lending();
  };
  if (design.capabilities().empty() && std::ranges::none_of(design.components(), holds_funds))
    return "The design has no 'capabilities' to judge.";
  for (const v1::Injection& injection : record.injections()) {
    const auto fault = design.faults().find(injection.fault());
    if (fault != design.faults().end() && fault->second.has_starved())
      return unsimulated_text(fault->first, fault->second);
  }
  if (ends_too_early) {
    return fmt::format("The run ends after {}, before the recovery. Set a longer horizon.",
                       findings::length_of(record.horizon_s()));
  }
  for (const std::string& name : sorted_names(design.faults())) {
    const v1::Fault& fault = design.faults().at(name);
    const v1::DrawnDuration& search = fault.how().found_in();
    if (is_standing_defect(fault) && played_event(design, record).faults.size() > 1) continue;
    if (fault.has_at() && !fault.has_for_() && !design.has_horizon() &&
        fault.how().has_found_in() &&
        fault.at() + std::max({search.to(), search.mean(), search.median()}) > record.horizon_s())
      return fmt::format(
          "The run ends before attackers find {}. Give it a 'for' beyond its 'found_in'.", name);
  }
  for (const std::string& name : sorted_names(design.capabilities())) {
    if (!gets_verdicts(design, name)) continue;
    if (const auto rpo = missed_by_measure(design, record, "rpo", name))
      return fmt::format("The lost writes of {} are {}.", name, rpo->observed());
  }
  return "";
}

}  // namespace

v1::Judgement calm_judgement_of(const v1::Scenario& design, const v1::RunRecord& calm) {
  const v1::RunFindings found = findings::assess(calm);
  v1::Judgement judgement;
  v1::Harm& harm = *judgement.mutable_harm();
  for (const v1::CapabilityImpact& impact : found.capabilities()) {
    const auto spec = design.capabilities().find(impact.capability());
    if (spec == design.capabilities().end() || !gets_verdicts(design, spec->first)) continue;
    const auto& [name, capability] = *spec;
    v1::CapabilityHarm one;
    one.set_capability(name);
    if (fails_too_often(design, name, impact.failed_share()) ||
        impact.longest_outage_s() > kDefaultRto) {
      one.set_lost_s(impact.lost_s());
      one.set_outage_s(impact.longest_outage_s());
      copy_user_share(impact, one);
    }
    if (const auto slow = missed_p95_of_run(calm, name, capability.slo())) {
      one.set_is_too_slow(true);
      one.set_p95_s(*slow);
    }
    if (one.lost_s() > 0 || one.is_too_slow()) *harm.add_capabilities() = std::move(one);
  }
  Losses(design).sort(harm);
  describe_harm({.design = design, .event_s = calm.horizon_s(), .is_calm = true}, harm);
  *judgement.mutable_ledger() = ledger_of(calm, found);
  judgement.set_answer(is_harmful(harm) ? v1::ANSWER_FAILS : v1::ANSWER_HOLDS);
  if (is_harmful(harm)) judgement.set_reason(fmt::format("Without any fault: {}.", harm.text()));
  return judgement;
}

v1::Judgement judgement_of(const v1::Scenario& design, const v1::RunRecord& record,
                           const Usual& usual) {
  const v1::RunFindings found = findings::assess(record);
  const PlayedEvent event = played_event(design, record);
  const bool is_lasting =
      std::ranges::any_of(found.capabilities(), [&](const v1::CapabilityImpact& impact) {
        const std::vector<TimeSpan> unrelated =
            unrelated_outages(record, impact.capability(), usual);
        return impact.is_lasting() && gets_verdicts(design, impact.capability()) &&
               (unrelated.empty() || unrelated.back().to_s < usual.length_s);
      });
  // Without a horizon, the run has waited for every runbook and takeover.
  const bool is_final = event.is_endless && !design.has_horizon();
  const JudgedRun for_good{.design = design, .record = record, .stopped_at = record.horizon_s()};
  const JudgedRun so_far{.design = design, .record = record, .is_cut_off = is_lasting};
  v1::Harm harm = judge_run(is_final ? for_good : so_far, found, usual);

  v1::Judgement judgement;
  if (found.has_no_fault()) {
    judgement = calm_judgement_of(design, record);
    if (judgement.answer() == v1::ANSWER_FAILS) return judgement;
    harm.clear_capabilities();
  }
  judgement.mutable_faults()->Assign(event.faults.begin(), event.faults.end());
  describe_harm(scope_of_run(design, record), harm);
  if (is_harmful(harm)) {
    judgement.set_answer(v1::ANSWER_FAILS);
    judgement.set_reason(harm.text() + ".");
  } else if (found.has_no_fault()) {
    judgement.set_answer(v1::ANSWER_UNKNOWN);
    judgement.set_reason("No fault happened in this run.");
  } else {
    const bool may_go_on = is_lasting || is_harmful(judge_run(for_good, found, usual));
    const bool is_cut_short = event.is_unfinished && design.has_horizon();
    judgement.set_reason(doubt_about_run(design, record, may_go_on || is_cut_short));
    judgement.set_answer(judgement.reason().empty() ? v1::ANSWER_HOLDS : v1::ANSWER_UNKNOWN);
  }
  *judgement.mutable_harm() = std::move(harm);
  *judgement.mutable_ledger() = ledger_of_event(record, found, usual);
  return judgement;
}

void add_tolerated_harm(const v1::RunFindings& found, v1::Harm& harm) {
  for (const v1::CapabilityImpact& impact : found.capabilities()) {
    if (impact.lost_s() <= 0 && impact.outage_s() <= 0) continue;
    auto& listed = *harm.mutable_capabilities();
    const auto known =
        std::ranges::find(listed, impact.capability(), &v1::CapabilityHarm::capability);
    v1::CapabilityHarm& one = known == listed.end() ? *listed.Add() : *known;
    one.set_capability(impact.capability());
    one.set_outage_s(impact.longest_outage_s());
    copy_user_share(impact, one);
    one.set_lost_s(impact.lost_s());
  }
  harm.set_lost_writes_s(found.lost_writes_s());
}

RunRank rank_of_run(v1::Answer answer, const v1::Harm& all_harm, double cost) {
  const double by_answer = answer == v1::ANSWER_FAILS ? 2 : answer == v1::ANSWER_HOLDS ? 0 : 1;
  // harm_total caps what data weighs.
  return {by_answer, cost, harm_total(all_harm), all_harm.lost_writes_s() + damaged_s(all_harm)};
}

RunRank rank_of_run(const v1::Judgement& judgement, const v1::RunFindings& found) {
  v1::Harm all_harm = judgement.harm();
  add_tolerated_harm(found, all_harm);
  return rank_of_run(judgement.answer(), all_harm, found.cost());
}

void keep_worse(const v1::Judgement& judgement, v1::Judgement& worst) {
  if (worst.answer() == v1::ANSWER_UNSPECIFIED ||
      rank_of_run(judgement.answer(), judgement.harm()) > rank_of_run(worst.answer(), worst.harm()))
    worst = judgement;
}

}  // namespace chokepoint::sim
