#include "analysis/search/words/row_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "analysis/design/failures/dependencies.h"
#include "analysis/design/failures/events.h"
#include "analysis/design/failures/gray_failures.h"
#include "analysis/design/failures/redundancy.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/planned_work.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/risk.h"
#include "analysis/play/words/condition_words.h"
#include "analysis/play/words/doubt_words.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/review/listing.h"
#include "base/sorted.h"
#include "scenarios/model/health_checks.h"
#include "scenarios/model/objectives.h"
#include "scenarios/model/user_share.h"

namespace chokepoint::sim {
namespace {

// The row of releases also has bad versions, which are failures.
bool is_planned(const FailureSpace& space, const v1::EventVerdict& row) {
  return row.event() == events::kDrain ||
         (row.event() == events::kRelease &&
          std::ranges::count(space.candidates, kinds::kBadVersion, &v1::Candidate::kind) == 0);
}

// Another seed would give another time.
bool waits_for_drawn_failover(const v1::Scenario& design, const v1::SearchRun& result) {
  return std::ranges::any_of(result.components(), [&](const v1::SearchComponent& seen) {
    const auto spec = design.components().find(seen.name());
    return seen.down_s() > 0 && spec != design.components().end() &&
           fails_over_by_itself(spec->second) && has_drawn_failover(spec->second);
  });
}

std::string back_in(const FailureSpace& space, const v1::SearchRun& result,
                    const std::string& capability, double seconds, bool is_planned) {
  const bool is_lower_bound = !result.harm().capabilities().empty() && result.harm().is_cut_off();
  const bool is_drawn = !is_lower_bound && waits_for_drawn_failover(space.scenario, result);
  const double usual = space.options.min_outage;
  const double by_default = is_planned ? planned_outage_limit(usual) : usual;
  const v1::Slo slo = objectives_of(space.scenario, space.scenario.capabilities().at(capability));
  const bool is_stated = slo.has_rto();
  return fmt::format("{} is {} {} ({}{}rto {})", capability,
                     is_lower_bound ? "down for at least" : "back in", findings::length_of(seconds),
                     is_drawn ? "in one random run, " : "", is_stated ? "" : "default ",
                     findings::length_of(is_stated ? slo.rto() : by_default));
}

std::string lost_writes_text(const v1::Scenario& design, double seconds, bool is_allowed) {
  std::optional<double> rpo;
  for (const auto& [name, spec] : design.capabilities()) {
    const v1::Slo slo = objectives_of(design, spec);
    if (slo.has_rpo() && (!is_allowed || slo.rpo() >= seconds))
      rpo = std::min(rpo.value_or(slo.rpo()), slo.rpo());
  }
  return fmt::format("loses {} of writes ({})", findings::length_of(seconds),
                     rpo ? "rpo " + findings::length_of(*rpo) : "no rpo stated");
}

// What users see of the worst capability.
std::string users_outcome(const FailureSpace& space, const v1::SearchRun& result,
                          v1::EventVerdict& row) {
  const v1::Harm& harm = result.harm();
  const v1::CapabilityHarm& worst = harm.capabilities(0);
  if (harm.is_extrapolated()) {
    return fmt::format("{} ({})",
                       is_mostly_outage(worst) ? "down" + for_users_hit(worst) : "errors",
                       kNotPlayedToEnd);
  }
  const bool is_surge = row.event() == events::kTraffic;
  const char* open_end = is_surge                ? "as long as it lasts"
                         : harm.loses_all_data() ? "for good"
                                                 : "until it is repaired";
  if (harm.outlasts_cause() && !harm.loses_all_data() && row.event() != events::kData)
    open_end = is_surge ? "until long after it ends" : "until long after the repair";
  const bool is_open_ended =
      worst.until_repaired() || (harm.is_estimate() && has_long_outage(harm));
  row.set_until_repaired(is_open_ended || worst.only_for_good());
  const std::string users = for_users_hit(worst);
  if (worst.only_for_good() || is_mostly_outage(worst)) copy_user_share(worst, row);
  if (worst.only_for_good()) return fmt::format("down{} unless it is repaired in time", users);
  if (is_only_waiting(worst)) {
    return fmt::format("work waits {}",
                       is_open_ended ? open_end : "for " + findings::length_of(worst.waits_s()));
  }
  if (is_mostly_outage(worst)) {
    if (is_open_ended) return fmt::format("down{} {}", users, open_end);
    row.set_recovery_s(worst.outage_s());
    if (misses_rto_by_errors(worst)) {
      return fmt::format("errors of {} equal to {} of downtime (rto {})", worst.capability(),
                         findings::length_of(worst.lost_s()), findings::length_of(worst.rto_s()));
    }
    return back_in(space, result, worst.capability(), worst.outage_s(), is_planned(space, row)) +
           users;
  }
  if (worst.lost_s() <= 0) {
    const double objective = space.scenario.capabilities().at(worst.capability()).slo().p95();
    return fmt::format("p95 of {} (objective {})",
                       findings::reading(worst.p95_s(), v1::UNIT_DURATION),
                       findings::reading(objective, v1::UNIT_DURATION));
  }
  if (!is_open_ended)
    return fmt::format("errors of {} equal to {} of downtime", worst.capability(),
                       findings::length_of(worst.lost_s()));
  return fmt::format("{}% of requests fail {}",
                     std::round(100 * std::min(1.0, worst.lost_s() / kFailureLasts)), open_end);
}

// Fills `outcome`, `recovery_s`, `until_repaired` and `lost_writes_s`.
void describe_outcome(const FailureSpace& space, const v1::SearchRun& result,
                      v1::EventVerdict& row) {
  const v1::Harm& harm = result.harm();
  std::vector<std::string> parts;
  if (harm.lost_money() > 0) {
    parts.push_back(
        "loses " + findings::reading(harm.lost_money(), v1::UNIT_MONEY, space.scenario.currency()));
  } else if (!harm.capabilities().empty()) {
    parts.push_back(users_outcome(space, result, row));
  } else if (harm.blocks_drain()) {
    parts.emplace_back("the drain never ends");
  } else if (result.longest_outage_s() > 0) {
    row.set_recovery_s(result.longest_outage_s());
    copy_user_share(result, row);
    parts.push_back(back_in(space, result, result.longest_outage_of(), result.longest_outage_s(),
                            is_planned(space, row)) +
                    for_users_hit(result));
  } else if (row.event() == events::kTheft || row.event() == events::kExploit) {
    parts.emplace_back("no funds are lost");
  } else {
    row.set_recovery_s(0);
    parts.emplace_back("no outage");
  }
  row.set_lost_writes_s(std::max(harm.lost_writes_s(), result.lost_writes_s()));
  if (row.lost_writes_s() > 0)
    parts.push_back(
        lost_writes_text(space.scenario, row.lost_writes_s(), harm.lost_writes_s() <= 0));
  if (harm.loses_all_data()) parts.emplace_back("loses all data");
  if (harm.split_brain_s() > 0) parts.emplace_back("split brain");
  if (harm.has_risk()) parts.push_back(risk_clause(harm));
  row.set_outcome(fmt::format("{}", fmt::join(parts, ", ")));
}

void add_load_limit(const BreakingLoad& load, v1::EventVerdict& row) {
  if (load.is_lower_bound && load.factor <= 1) return;  // no run has shown anything
  // Near a collapse, chance can let a higher load pass.
  if (row.answer() == v1::ANSWER_FAILS && load.factor >= kSurgeFactor) return;
  row.set_load_factor(load.factor);
  if (load.factor < 1) return;
  const std::string limit =
      load.factor > 1 ? fmt::format("{} {:g} times the peak",
                                    load.is_lower_bound ? "at least" : "up to", load.factor)
                      : "only the peak";
  if (row.answer() == v1::ANSWER_FAILS) {
    row.set_outcome(fmt::format("{}; carries {}", row.outcome(), limit));
  } else if (row.answer() == v1::ANSWER_HOLDS) {
    row.set_outcome(load.is_lower_bound ? limit
                                        : fmt::format("{}, limited by {}", limit, load.bottleneck));
  }
}

std::string calm_outcome(const v1::Scenario& design, const v1::CapabilityHarm& harm) {
  const v1::Slo& slo = design.capabilities().at(harm.capability()).slo();
  if (harm.is_too_slow()) {
    return fmt::format("the p95 of {} is {} (objective {})", harm.capability(),
                       findings::reading(harm.p95_s(), v1::UNIT_DURATION),
                       findings::reading(slo.p95(), v1::UNIT_DURATION));
  }
  return fmt::format(
      "{} of {} requests fail ({})",
      findings::reading(harm.lost_s() / kFailureLasts, v1::UNIT_RATIO), harm.capability(),
      slo.target() > 0
          ? "target " + findings::reading(slo.target(), v1::UNIT_RATIO)
          : "default limit " + findings::reading(kSustainedErrorShare, v1::UNIT_RATIO));
}

void describe_calm(const SearchEvidence& found, v1::EventVerdict& row) {
  const v1::Scenario& design = found.space.scenario;
  if (row.answer() == v1::ANSWER_FAILS) {
    const v1::Finding& calm = found.findings.front().finding;
    row.set_outcome(calm_outcome(design, calm.harm().capabilities(0)));
    return;
  }
  for (const std::string& name : sorted_names(found.baseline.failed_shares())) {
    const double share = found.baseline.failed_shares().at(name);
    row.set_outcome(fmt::format("{} of {} requests fail at the peak",
                                findings::reading(share, v1::UNIT_RATIO), name));
    const v1::Capability& spec = design.capabilities().at(name);
    if (spec.has_slo() && share > 1 - spec.slo().target()) return;
  }
}

}  // namespace

v1::EventVerdict worded_row(const SearchEvidence& found, const EventRow& row) {
  const v1::Scenario& design = found.space.scenario;
  v1::EventVerdict verdict = row.verdict;
  verdict.set_title(
      std::string(std::ranges::find(kEventKinds, verdict.event(), &EventKind::id)->title));
  if (verdict.event() == events::kNothing) {
    describe_calm(found, verdict);
  } else if (verdict.answer() == v1::ANSWER_FAILS) {
    v1::SearchRun run = *row.outcome->run;
    *run.mutable_harm() = row.outcome->harm;
    describe_outcome(found.space, run, verdict);
  } else if (verdict.answer() == v1::ANSWER_HOLDS) {
    describe_outcome(found.space, row.worst_harmless, verdict);
    if (!row.exceptions.empty())
      verdict.set_reason("unless all replicas of " + any_of_list(row.exceptions, 2) + " fail");
  } else if (verdict.event() == events::kData && row.outcome != nullptr &&
             row.outcome->run->lost_writes_s() > 0) {
    verdict.set_lost_writes_s(row.outcome->run->lost_writes_s());
    verdict.set_outcome(
        fmt::format("loses up to {} of writes", findings::length_of(verdict.lost_writes_s())));
  }
  add_worded(design, row.conditions, *verdict.mutable_conditions());
  if (verdict.doubt().unknown() == v1::UNKNOWN_UNFINISHED) {
    verdict.set_outcome(verdict.untried() > 0       ? fmt::format("{} of {} failures not tried",
                                                                  verdict.untried(), verdict.failures())
                        : found.baseline.has_harm() ? "no harm so far; unstated values not tried"
                                                    : "not tried");
  } else if (verdict.has_doubt()) {
    verdict.set_reason(
        row.outcome == nullptr
            ? question_of(design, verdict.doubt())
            : question_of(design, verdict.doubt(), row.outcome->failures, row.outcome->harm));
  }
  if (verdict.event() == events::kTraffic && found.load) add_load_limit(*found.load, verdict);
  return verdict;
}

std::string load_sentences(const SearchEvidence& found) {
  if (!found.load || found.load->factor < 1) return "";
  const BreakingLoad& load = *found.load;
  const std::vector<std::string> unlimited = found.judge.view().hosted_components(
      [](const v1::Component& spec) { return (mechanisms_of(spec) & mechanisms::kLimits) == 0; });
  if (load.is_lower_bound && load.factor <= 1) {
    return unlimited.empty()
               ? ""
               : fmt::format("its limit is unknown, because no capacity is stated for {}.",
                             short_list(unlimited, 2));
  }
  const std::string carried =
      load.factor > 1
          ? fmt::format("{} {:g} times", load.is_lower_bound ? "at least" : "up to", load.factor)
          : "little more than";
  std::string text = fmt::format(
      "{} {} its peak.",
      load.is_lower_bound && !unlimited.empty() ? "its stated limits allow" : "it carries",
      carried);
  if (unlimited.empty()) return text;
  return unlimited.size() == 1
             ? fmt::format("{} No capacity is stated for {}.", text, unlimited.front())
             : fmt::format("{} {} components have no capacity set.", text, unlimited.size());
}

}  // namespace chokepoint::sim
