#include "analysis/search/review/yearly_loss.h"

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <utility>

#include "analysis/design/failures/events.h"
#include "analysis/design/failures/failures.h"
#include "analysis/design/failures/kinds.h"
#include "analysis/design/failures/target_kinds.h"
#include "analysis/judge/loss.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/register/frequency.h"
#include "base/assert.h"
#include "scenarios/loader/library.h"
#include "scenarios/loader/load_bad_days.h"
#include "sim/random/stream.h"
#include "sim/users/demand.h"

namespace chokepoint::sim {
namespace {

const v1::BadDay& review_day(std::string_view name) {
  static const v1::BadDays kList = [] {
    v1::BadDays list;
    const Errors errors = load_bad_days((*find_in_library(kDesignReview))->text, "", list);
    CHOKEPOINT_ASSERT(errors.empty(), "the library's list is valid");
    return list;
  }();
  const auto day = std::ranges::find(kList.days(), name, &v1::BadDay::name);
  CHOKEPOINT_ASSERT(day != kList.days().end(), "design-review has the day");
  return *day;
}

std::string_view day_of_component(const v1::Component& spec, std::string_view kind) {
  const bool is_slow = kind == kinds::kSlow || kind == kinds::kBriefSlowdown;
  const bool has_errors = kind == kinds::kErrors;
  switch (main_kind_of(spec).value_or(TargetKind::service)) {
    case TargetKind::cdn:
      return "cdn-fails";
    case TargetKind::cache:
      return "cache-hangs";
    case TargetKind::database:
      return is_slow ? "database-slow" : "database-fails";
    case TargetKind::certificate:
      return "certificate-expires";
    case TargetKind::dns:
      return "dns-fails";
    case TargetKind::config:
      return "config-bloat";
    case TargetKind::vendor:
      return has_errors ? "wrong-answers" : "vendor-hangs";
    default:
      return is_slow ? "costly-requests" : has_errors ? "config-change" : "dormant-defect";
  }
}

// Planned changes, such as drains, come as often as bad releases.
std::string_view day_like(const v1::Scenario& design, const v1::Candidate& failure) {
  static const std::map<std::string_view, std::string_view> kByKind = {
      {kinds::kSoftware, "software-bug"},
      {kinds::kEmpty, "cache-cold"},
      {kinds::kSurge, "surge"},
      {kinds::kLying, "vendor-lies"},
      {kinds::kExploit, "contract-flaw"},
      {kinds::kDestroyed, "data-lost"},
      {kinds::kSlowReplica, "machine-slow"},
      {kinds::kFailingReplica, "machine-fails"},
      {kinds::kSlowZone, "zone-slow"},
      {kinds::kFailingZone, "zone-slow"},
      {kinds::kMember, "machine-lost"},
      {kinds::kRestart, "machine-lost"},
      {kinds::kDrain, "bad-release"},
      {kinds::kRelease, "bad-release"}};
  if (const auto known = kByKind.find(failure.kind()); known != kByKind.end()) return known->second;
  const std::string_view event = event_of(design, {failure});
  if (event == events::kMachine) return "machine-lost";
  if (event == events::kZone) return "zone-lost";
  if (event == events::kRegion) return "region-lost";
  if (event == events::kNetwork) return failure.kind() == kinds::kCutOff ? "zone-cut" : "zone-slow";
  const auto spec = design.components().find(owner_of(design, failure.name()));
  if (spec == design.components().end()) return "software-bug";
  if (failure.kind() == kinds::kBadVersion && main_kind_of(spec->second) != TargetKind::config)
    return "bad-release";
  return day_of_component(spec->second, failure.kind());
}

struct Recurrence {
  std::string day;
  double times = 0;   // a year
  double length = 0;  // until the repair
};

Recurrence recurrence_of(const v1::Scenario& design, const v1::Candidate& failure) {
  if (failure.kind() == kinds::kFault) {
    const v1::Fault& fault = design.faults().at(failure.name());
    const double length = fault.has_for_() ? mean_of(fault.for_()) : kAssumedRepair;
    // Its run has its own length. Without `every`, it counts once a year.
    return {failure.name(),
            fault.has_every() ? fault.chance() * kYear / (fault.every() + length) : 1, length};
  }
  const v1::BadDay& day = review_day(day_like(design, failure));
  Recurrence usual{day.name(), kYear / day.every(),
                   length_of_day(day) > 0 ? length_of_day(day) : kAssumedRepair};
  const auto spec = design.components().find(owner_of(design, failure.name()));
  if (spec == design.components().end()) return usual;
  usual.times = stated_frequency(spec->second, day).value_or(usual.times);
  // A search tries one of several like replicas.
  if (day.name().starts_with("machine-") && failure.name() == spec->first + "/0")
    usual.times *= std::max(1U, spec->second.replicas().least());
  return usual;
}

// A loss covers only the first kFailureLasts of its harm.
double stretch_of(const v1::Harm& harm, double length) {
  if (harm.capabilities().empty()) return 1;
  const v1::CapabilityHarm& worst = harm.capabilities(0);
  constexpr double kLeast = .01;  // a real failure may be longer than its day
  if (worst.until_repaired() || worst.only_for_good())
    return std::max(kLeast, (length - worst.onset_s()) / kFailureLasts);
  if (harm.outlasts_cause() && harm.is_cut_off()) return kAssumedRepair / kFailureLasts;
  return std::max(1.0, worst.lost_s() / kFailureLasts);
}

void add_loss(const v1::Loss& loss, double factor, v1::Loss& sum) {
  sum.set_money(sum.money() + (factor * loss.money()));
  sum.set_requests(sum.requests() + (factor * loss.requests()));
  sum.set_seconds(sum.seconds() + (factor * loss.seconds()));
}

}  // namespace

void set_yearly_losses(const v1::Scenario& design, std::span<Evidence* const> finding) {
  std::map<std::string, v1::Loss> by_risk;
  for (Evidence* one : finding) {
    const Outcome& outcome = one->outcome;
    Recurrence all = recurrence_of(design, outcome.failures.front());
    std::string risk = all.day + " " + outcome.failures.front().name();
    // Further failures must overlap, in either order.
    for (const v1::Candidate& failure : std::span(outcome.failures).subspan(1)) {
      const Recurrence next = recurrence_of(design, failure);
      const double both = all.length + next.length;
      all.times *= next.times * both / kYear;
      all.length *= next.length / both;
      risk += " " + next.day + " " + failure.name();
    }
    one->yearly.Clear();
    add_loss(outcome.loss, all.times * stretch_of(outcome.harm, all.length), one->yearly);
    v1::Loss& largest = by_risk[risk];
    if (largest_loss({largest, one->yearly}) == 1) largest = one->yearly;
  }
  v1::Loss total;
  for (const auto& [risk, loss] : by_risk) add_loss(loss, 1, total);
  for (Evidence* one : finding) one->yearly_of_finding = total;
}

}  // namespace chokepoint::sim
