#include "analysis/search/review/repeated_causes.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>

#include "analysis/design/failures/events.h"
#include "analysis/design/failures/redundancy.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/open_points.h"

namespace chokepoint::sim {
namespace {

// The loss of a place, or a fault of the scenario, shows nothing but the weakness of a component.
bool has_same_cause(const v1::Scenario& scenario, const v1::Finding& wider,
                    const v1::Finding& component) {
  const bool is_fault = wider.kind() == weaknesses::kFault;
  if ((!is_fault && wider.kind() != weaknesses::kPlace) || wider.weak_points().empty() ||
      component.subject() != wider.weak_points(0))
    return false;
  const bool is_about_it = component.kind() == weaknesses::kComponent ||
                           (component.kind() == weaknesses::kData && is_fault &&
                            wider.harm().lost_writes_s() == component.harm().lost_writes_s());
  if (!is_about_it || !is_same_doubt(wider.doubt(), component.doubt())) return false;
  // Guesses stand for themselves, except for one question about one failover.
  const auto spec = scenario.components().find(wider.weak_points(0));
  if (wider.has_doubt() && (spec == scenario.components().end() || !spec->second.has_standby()))
    return false;
  return std::ranges::all_of(wider.weak_points(), [&](const std::string& name) {
    // A call to the component counts whether or not the search has played the component's hang.
    return name.ends_with("/" + component.subject()) ||
           std::ranges::contains(component.weak_points(), name) ||
           std::ranges::contains(component.overloaded(), name);
  });
}

// A fault of the scenario that hits more than the component, and stops users clearly longer.
bool is_larger_fault(const v1::Finding& wider, const v1::Finding& component) {
  return wider.kind() == weaknesses::kFault && !wider.chains().empty() &&
         wider.chains(0).links(0).subject() != component.subject() &&
         longest_outage(wider.harm()) > kClearFactor * longest_outage(component.harm());
}

// The kind of the finding or failure, and the flaw with its other party and amount.
using Pattern = std::tuple<std::string, v1::Flaw, std::string, double>;

// Equal for findings that differ only in their target, such as five caches that callers wait for.
// Nothing if the finding stands for itself.
std::optional<Pattern> pattern_of(const v1::Scenario& scenario, const v1::Finding& finding) {
  const v1::Candidate& failure = finding.failures(0);
  if (finding.failures_size() > 1 || finding.is_inherent() || finding.has_doubt())
    return std::nullopt;
  if (is_service_outage(finding)) return Pattern{finding.kind(), {}, "", 0};
  if (failure.kind() == kinds::kSurge || failure.kind() == kinds::kExploit ||
      finding.event() == events::kNetwork)
    return Pattern{failure.kind(), {}, finding.event(), 0};
  // The load of what fails moves to others, and overloads them.
  const auto& weak = finding.weak_points();
  if (is_crash(failure) && finding.event() != events::kMachine && finding.overloaded_size() == 1 &&
      !weak.empty() && weak.size() <= 2 && *weak.rbegin() == finding.overloaded(0))
    return Pattern{"", v1::FLAW_OVERLOADED, finding.overloaded(0), 0};
  if (finding.causes().empty()) return std::nullopt;
  const auto spec = scenario.components().find(failure.name());
  const v1::Cause& first = finding.causes(0);
  if (finding.event() != events::kDependency || is_crash(failure) ||
      spec == scenario.components().end() || is_single_instance(spec->second) ||
      (first.subject() != failure.name() && first.other() != failure.name()) ||
      first.flaw() == v1::FLAW_REQUIRED)
    return std::nullopt;
  return Pattern{failure.kind(), first.flaw(),
                 first.subject() == failure.name() ? first.other() : first.subject(),
                 first.amount()};
}

void mark_wider_failures(const v1::Scenario& scenario, std::vector<RankedFinding>& findings) {
  for (auto wider = findings.begin(); wider != findings.end(); ++wider) {
    const auto same = std::ranges::find_if(findings, [&](const RankedFinding& other) {
      return has_same_cause(scenario, wider->finding, other.finding);
    });
    if (same == findings.end()) continue;
    v1::Finding& cause = same->finding;
    if (is_larger_fault(wider->finding, cause)) continue;
    const bool is_free = same > wider && cause.same_cause_as().empty();
    if (is_free && wider->finding.kind() != weaknesses::kFault) {
      cause.set_same_cause_as(wider->finding.id());
      continue;
    }
    wider->finding.set_same_cause_as(cause.same_cause_as().empty() ? cause.id()
                                                                   : cause.same_cause_as());
    // The component's title says more than the fault's name.
    if (is_free) std::iter_swap(wider, same);
  }
}

void mark_equal_patterns(const v1::Scenario& scenario, std::vector<RankedFinding>& findings) {
  std::map<Pattern, std::vector<const v1::Finding*>> first_with;
  for (RankedFinding& ranked : findings) {
    const v1::Finding& finding = ranked.finding;
    const std::optional<Pattern> pattern = pattern_of(scenario, finding);
    if (!pattern || !finding.same_cause_as().empty()) continue;
    std::vector<const v1::Finding*>& earlier = first_with[*pattern];
    const auto first = std::ranges::find_if(earlier, [&](const v1::Finding* one) {
      return finding.event() != events::kNetwork || is_same_harm(one->harm(), finding.harm());
    });
    if (first == earlier.end()) {
      earlier.push_back(&finding);
      continue;
    }
    for (RankedFinding& other : findings) {
      if (&other == &ranked || other.finding.same_cause_as() == finding.id())
        other.finding.set_same_cause_as((*first)->id());
    }
  }
}

bool harms_all_of(const v1::Finding& wider, const v1::Finding& other) {
  return std::ranges::all_of(other.harm().capabilities(), [&](const v1::CapabilityHarm& one) {
    return std::ranges::contains(wider.harm().capabilities(), one.capability(),
                                 &v1::CapabilityHarm::capability);
  });
}

// The ids of lost places whose harm an earlier finding already shows as that of overheating. They
// stay weaknesses of their own, because the heat may spare some racks.
std::set<std::string> overheated_places(const v1::Scenario& scenario,
                                        const std::vector<RankedFinding>& findings) {
  std::map<std::string, const v1::Finding*> heat;  // by place
  std::set<std::string> ids;
  for (const RankedFinding& ranked : findings) {
    const v1::Finding& one = ranked.finding;
    if (!one.same_cause_as().empty()) continue;
    if (one.kind() == weaknesses::kFault && scenario.faults().contains(one.subject())) {
      for (const std::string& place : scenario.faults().at(one.subject()).hot().of())
        heat.try_emplace(place, &one);
    } else if (one.kind() == weaknesses::kPlace && heat.contains(one.subject()) &&
               harms_all_of(*heat.at(one.subject()), one)) {
      ids.insert(one.id());
    }
  }
  return ids;
}

}  // namespace

void mark_repeated_causes(const v1::Scenario& scenario, std::vector<RankedFinding>& findings) {
  mark_wider_failures(scenario, findings);
  mark_equal_patterns(scenario, findings);
  const std::set<std::string> overheated = overheated_places(scenario, findings);
  std::ranges::stable_sort(findings, {}, [&](const RankedFinding& one) {
    return std::tuple(one.finding.is_inherent(), !one.finding.same_cause_as().empty(),
                      one.lead != nullptr && one.lead->exposure.is_bystander,
                      one.finding.has_doubt(), overheated.contains(one.finding.id()));
  });
}

}  // namespace chokepoint::sim
