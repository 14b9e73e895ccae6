// After a collapse in some of the runs, the answer is at best unknown, unless even the slowest
// recovery takes under a quarter of the `rto`. A failure that breaks the objectives anyway is
// repeated only if that is cheap, and by a search only if it is a fault of the scenario. The
// further runs are never exact.
#include "analysis/judge/risk.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <limits>
#include <tuple>
#include <vector>

#include "analysis/record/thresholds.h"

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
  const auto worst = std::ranges::max_element(outcomes, {}, [&](const SeedOutcome& one) {
    return std::tuple(is_bad(one), !one.holds, one.aftermath_s);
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

std::optional<v1::Risk> risk_of(std::span<const SeedOutcome> outcomes, const v1::Scenario& design) {
  const auto is_safe = [&](const SeedOutcome& one) {
    return one.holds && std::ranges::all_of(design.capabilities(), [&](const auto& entry) {
             const v1::Slo& slo = entry.second.slo();
             return kCollapseFactor * one.aftermath_s <= (slo.has_rto() ? slo.rto() : kDefaultRto);
           });
  };
  if (std::ranges::all_of(outcomes, is_safe)) return std::nullopt;
  if (std::optional<v1::Risk> collapse = risk_of_collapse(outcomes)) return collapse;
  return risk_by(outcomes, [](const SeedOutcome& one) { return !one.holds; });
}

std::optional<v1::Risk> risk_of(std::span<const v1::RunRecord> records) {
  std::vector<SeedOutcome> outcomes;
  bool is_fed_back = false;
  for (const v1::RunRecord& record : records) {
    is_fed_back = is_fed_back || has_feedback(record.design(), record);
    const bool is_cut_off = record.judgement().harm().is_cut_off() ||
                            std::ranges::any_of(record.outages(), &v1::Outage::is_lasting);
    outcomes.push_back({record.seed(), record.judgement().answer() == v1::ANSWER_HOLDS,
                        aftermath_of(record.design(), record), is_cut_off});
  }
  return is_fed_back ? risk_of(outcomes, records.front().design()) : std::nullopt;
}

std::string risk_clause(const v1::Risk& risk) {
  return fmt::format("{}in {} of {} runs", risk.is_collapse() ? "collapses " : "", risk.bad_runs(),
                     risk.runs());
}

std::string risk_sentence(const v1::Risk& risk) {
  return fmt::format("Chance decides: it {} in {} of {} runs, and {} in the others",
                     risk.is_collapse() ? "collapses" : "does not hold", risk.bad_runs(),
                     risk.runs(), risk.is_collapse() ? "recovers" : "holds");
}

}  // namespace chokepoint::sim
