// After a collapse in some of the runs, the answer is at best unknown, unless even the slowest
// recovery takes under a quarter of the `rto`.

#include "analysis/judge/risk.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <limits>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/thresholds.h"
#include "scenarios/model/objectives.h"

namespace chokepoint::sim {
namespace {

// Overload takes its replicas away, and so overloads the others.
bool loses_replicas_to_load(const v1::Component& spec) {
  return spec.health_check().restarts() || spec.health_check().queued() ||
         spec.has_crashes_above() || spec.has_ejects();
}

template <class IsBad>
std::optional<v1::Risk> risk_by(std::span<const SeedOutcome> outcomes, const IsBad& is_bad) {
  const auto bad = static_cast<std::size_t>(std::ranges::count_if(outcomes, is_bad));
  if (bad == 0 || bad == outcomes.size()) return std::nullopt;
  v1::Risk risk;
  risk.set_runs(static_cast<std::uint32_t>(outcomes.size()));
  risk.set_bad_runs(static_cast<std::uint32_t>(bad));
  const bool is_fed_back = std::ranges::any_of(outcomes, &SeedOutcome::has_feedback);
  const auto worst = std::ranges::max_element(outcomes, {}, [&](const SeedOutcome& one) {
    return std::tuple(is_bad(one), !one.holds, is_fed_back ? one.aftermath_s : 0, one.is_cut_off,
                      one.share_of_limit);
  });
  risk.set_seed(worst->seed);
  return risk;
}

std::optional<v1::Risk> risk_of_collapse(std::span<const SeedOutcome> outcomes) {
  double fastest = std::numeric_limits<double>::infinity();
  for (const SeedOutcome& one : outcomes) {
    if (!one.is_cut_off) fastest = std::min(fastest, one.aftermath_s);
  }
  const double limit = std::max(kCollapseFactor * fastest, fastest + kCollapseMargin);
  const auto has_collapsed = [&](const SeedOutcome& one) { return one.aftermath_s > limit; };
  // A run that was cut off before the limit shows neither a collapse nor a recovery.
  std::vector<SeedOutcome> decided(outcomes.begin(), outcomes.end());
  std::erase_if(decided,
                [&](const SeedOutcome& one) { return one.is_cut_off && !has_collapsed(one); });
  std::optional<v1::Risk> risk = risk_by(decided, has_collapsed);
  if (risk) risk->set_is_collapse(true);
  return risk;
}

// Harm of another kind, such as lost funds, is beyond any limit.
double share_with(const v1::Harm& harm, double share_of_limit) {
  const bool is_unmeasured =
      share_of_limit < 1 ||
      std::ranges::any_of(harm.capabilities(), &v1::CapabilityHarm::until_repaired);
  return is_harmful(harm) && is_unmeasured ? std::numeric_limits<double>::infinity()
                                           : share_of_limit;
}

const char* missed_objective(const v1::Harm& harm) {
  const auto has = [&](const auto& is_missed) {
    return std::ranges::any_of(harm.capabilities(), is_missed);
  };
  if (harm.lost_money() > 0) return "loses funds";
  if (has([](const auto& one) { return one.has_rto_s() || exceeds_rto(one); }))
    return "misses its rto";
  if (has(&v1::CapabilityHarm::is_too_slow)) return "misses its p95";
  return harm.lost_writes_s() > 0 ? "misses its rpo" : "misses its objectives";
}

}  // namespace

bool has_feedback(const v1::Scenario& design, const v1::RunRecord& record) {
  for (const v1::Outage& outage : record.outages()) {
    // No load feeds a circle of needs for starting.
    if (std::ranges::count(outage.loops(), "startup", &v1::Loop::kind) < outage.loops_size())
      return true;
  }
  return std::ranges::any_of(record.intervals(), [&](const v1::Interval& interval) {
    if (interval.scope() != "component" || interval.state() != "overloaded") return false;
    const auto spec = design.components().find(interval.subject());
    return spec != design.components().end() && loses_replicas_to_load(spec->second);
  });
}

double end_of_faults(const v1::Scenario& design, const v1::RunRecord& record) {
  double ended = 0;
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "fault") continue;
    const auto fault = design.faults().find(interval.subject());
    if (fault == design.faults().end() || !fault->second.has_when())
      ended = std::max(ended, interval.to_s());
  }
  return ended;
}

double aftermath_of(const v1::Scenario& design, const v1::RunRecord& record) {
  double impaired_until = 0;
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() == "capability" && interval.state() != "up")
      impaired_until = std::max(impaired_until, interval.to_s());
  }
  return std::max(0.0, impaired_until - end_of_faults(design, record));
}

double impaired_aftermath_of(const v1::Scenario& design, const v1::RunRecord& record) {
  const double ended = end_of_faults(design, record);
  struct Aftermath {
    double seconds = 0;
    double until_s = 0;
  };
  std::map<std::string, Aftermath> by_capability;
  double most = 0;
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "capability" || interval.state() == "up" || interval.to_s() <= ended)
      continue;
    Aftermath& own =
        by_capability.try_emplace(interval.subject(), Aftermath{0, ended}).first->second;
    const bool had_recovered = interval.from_s() - own.until_s >= kCollapseMargin;
    own.seconds += interval.to_s() - (had_recovered ? interval.from_s() : own.until_s);
    own.until_s = interval.to_s();
    most = std::max(most, own.seconds);
  }
  return most;
}

SeedOutcome seed_outcome_of(const v1::RunRecord& record, const v1::Judgement& judgement,
                            const Usual& usual) {
  const v1::Scenario& design = record.design();
  const v1::RunFindings found = findings::assess(record);
  const auto is_retried_overload = [](const v1::Interval& interval) {
    return interval.state() == "overloaded" && interval.cause() == "retries";
  };
  const v1::Harm& harm = judgement.harm();
  return {.seed = record.seed(),
          .holds = !is_harmful(harm),
          .aftermath_s = impaired_aftermath_of(design, record),
          .is_cut_off =
              harm.is_cut_off() || std::ranges::any_of(record.outages(), &v1::Outage::is_lasting),
          .share_of_limit = share_with(harm, share_of_limit({design, record}, found, usual)),
          .has_failed_requests = has_failed_requests(found),
          .has_feedback = has_feedback(design, record),
          .has_retried_overload = std::ranges::any_of(record.intervals(), is_retried_overload)};
}

SeedOutcome seed_outcome_of(const v1::SearchRun& run, std::uint64_t seed) {
  return {.seed = seed,
          .holds = !is_harmful(run.harm()),
          .aftermath_s = run.aftermath_s(),
          .is_cut_off = run.harm().is_cut_off(),
          .share_of_limit = share_with(run.harm(), run.share_of_limit()),
          .has_failed_requests = run.has_failed_requests(),
          .has_feedback = run.has_feedback()};
}

bool has_failed_requests(const v1::RunFindings& found) {
  return std::ranges::any_of(found.capabilities(),
                             [](const v1::CapabilityImpact& one) { return one.lost_s() > 0; });
}

std::uint64_t harshest_seed(std::span<const SeedOutcome> outcomes) {
  return std::ranges::max_element(outcomes, {}, &SeedOutcome::share_of_limit)->seed;
}

std::optional<v1::Risk> risk_of(std::span<const SeedOutcome> outcomes, const v1::Scenario& design) {
  const auto is_safe = [&](const SeedOutcome& one) {
    return one.holds && std::ranges::all_of(design.capabilities(), [&](const auto& entry) {
             const v1::Slo slo = objectives_of(design, entry.second);
             return kCollapseFactor * one.aftermath_s <= (slo.has_rto() ? slo.rto() : kDefaultRto);
           });
  };
  if (std::ranges::all_of(outcomes, is_safe)) return std::nullopt;
  if (std::ranges::any_of(outcomes, &SeedOutcome::has_feedback)) {
    std::optional<v1::Risk> collapse = risk_of_collapse(outcomes);
    // A collapse within the objectives must not hide a run that misses them.
    if (collapse && (std::ranges::all_of(outcomes, &SeedOutcome::holds) ||
                     !std::ranges::find(outcomes, collapse->seed(), &SeedOutcome::seed)->holds))
      return collapse;
  }
  return risk_by(outcomes, [](const SeedOutcome& one) { return !one.holds; });
}

std::optional<v1::Risk> risk_of(std::span<const v1::RunRecord> records) {
  std::vector<SeedOutcome> outcomes;
  for (const v1::RunRecord& record : records)
    outcomes.push_back(seed_outcome_of(record, record.judgement(), {}));
  return risk_of(outcomes, records.front().design());
}

std::string risk_clause(const v1::Harm& harm) {
  const v1::Risk& risk = harm.risk();
  return fmt::format("{} in {} of {} runs",
                     risk.is_collapse() ? "collapses" : missed_objective(harm), risk.bad_runs(),
                     risk.runs());
}

std::string risk_sentence(const v1::Harm& harm) {
  return fmt::format("Chance decides: it {}, and {} in the others", risk_clause(harm),
                     harm.risk().is_collapse() ? "recovers" : "holds");
}

}  // namespace chokepoint::sim
