#include "analysis/search/review/review.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "analysis/design/failures/events.h"
#include "analysis/design/failures/gray_failures.h"
#include "analysis/design/failures/redundancy.h"
#include "analysis/judge/harm.h"
#include "analysis/play/trials/calm.h"
#include "analysis/search/review/repeated_causes.h"
#include "analysis/search/review/yearly_loss.h"
#include "scenarios/model/origins.h"

namespace chokepoint::sim {
namespace {

using Group = std::vector<Evidence*>;         // the lead first
using Groups = std::map<std::string, Group>;  // by id

// Single failures, and blocked starts or joint surges that are much worse than either
// failure alone.
bool is_reviewed(const Evidence& one, const std::map<Indices, const Outcome*>& by_set) {
  const Outcome& outcome = one.outcome;
  if (one.set.size() == 1)
    return is_harmful(outcome.harm) || (destroys_data(outcome.failures) && outcome.is_unconfirmed);
  const std::string& kind = outcome.failures.back().kind();
  return (kind == kinds::kRestart || kind == kinds::kSurge) && is_harmful(outcome.harm) &&
         std::ranges::all_of(one.set, [&](std::size_t index) {
           const auto alone = by_set.find({index});
           return alone == by_set.end() ||
                  2 * severity_of(alone->second->harm) < severity_of(outcome.harm);
         });
}

bool lasts_until_repaired(const Outcome& outcome) {
  const auto& harms = outcome.harm.capabilities();
  return !harms.empty() && (harms[0].until_repaired() || harms[0].only_for_good());
}

// Which of two outcomes with about equal losses comes first; the smaller does. Without users, no
// requests are lost, so the number of capabilities stands for them.
auto tie_break(const Evidence* one) {
  const int capabilities =
      one->outcome.loss.requests() > 0 ? 0 : one->outcome.harm.capabilities_size();
  return std::tuple(!lasts_until_repaired(one->outcome), -capabilities,
                    -static_cast<int>(one->exposure.likelihood), one->outcome.harm.is_estimate());
}

// What defeats the owner's redundancy leads. Facts come before guesses, and what the owner can
// hardly prevent comes last. The smaller leads.
auto tier_of(const Evidence* one) {
  const Likelihood likelihood = one->exposure.likelihood;
  return std::tuple(likelihood == Likelihood::inherent, one->exposure.is_bystander,
                    !one->outcome.is_fact(), likelihood == Likelihood::remote);
}

std::vector<v1::Loss> losses_of(const Group& group) {
  std::vector<v1::Loss> losses;
  for (const Evidence* one : group) losses.push_back(one->outcome.loss);
  return losses;
}

// Losses count only the first half hour. Of about equal ones, a clearly longer outage is worse.
std::size_t worst_in(const Group& group, const std::vector<v1::Loss>& losses) {
  const std::vector<std::size_t> equal = largest_losses(losses);
  const auto outage = [&](std::size_t index) { return longest_outage(group[index]->outcome.harm); };
  const double longest = outage(*std::ranges::max_element(equal, {}, outage));
  return *std::ranges::find_if(
      equal, [&](std::size_t index) { return kClearFactor * outage(index) >= longest; });
}

void choose_lead(Group& group) {
  Group best = group;
  const auto tier = tier_of(*std::ranges::min_element(group, {}, tier_of));
  std::erase_if(best, [&](const Evidence* one) { return tier_of(one) != tier; });
  // A replica that misbehaves is the usual case, so it stands for its zone.
  const auto is_of_zone = [](const Evidence* one) {
    return is_gray_zone(one->outcome.failures[0]);
  };
  if (!std::ranges::all_of(best, is_of_zone)) std::erase_if(best, is_of_zone);
  // A run knows more than the design alone, which assumes that nothing recovers.
  const Group all = best;
  std::erase_if(best, [&](const Evidence* one) {
    return one->outcome.harm.is_estimate() && std::ranges::any_of(all, [&](const Evidence* other) {
             return !other->outcome.harm.is_estimate() &&
                    !other->outcome.harm.capabilities().empty() &&
                    other->outcome.failures[0].name() == one->outcome.failures[0].name();
           });
  });
  std::ranges::stable_sort(best, {}, [](const Evidence* one) {
    return std::pair(one->outcome.harm.is_estimate(), -static_cast<int>(one->exposure.likelihood));
  });
  // A fault of the scenario may only last longer than the failure that it repeats.
  const auto is_written = [](const Evidence* one) {
    return one->outcome.failures[0].kind() == kinds::kFault;
  };
  const std::vector<v1::Loss> losses = losses_of(best);
  const std::size_t worst = worst_in(best, losses);
  const auto lead =
      std::ranges::find(group, best[is_written(best[worst]) ? largest_loss(losses) : worst]);
  std::rotate(group.begin(), lead, lead + 1);
}

std::size_t next_in_rank(const Group& left) {
  std::vector<v1::Loss> losses;
  for (const Evidence* one : left) losses.push_back(one->yearly_of_finding);
  return worst_in(left, losses);
}

Group in_order_of_rank(Group leads) {
  std::ranges::stable_sort(
      leads, {}, [](const Evidence* one) { return std::pair(tier_of(one), tie_break(one)); });
  Group ranked;
  for (auto from = leads.begin(); from != leads.end();) {
    const auto to = std::find_if(
        from, leads.end(), [&](const Evidence* one) { return tier_of(one) != tier_of(*from); });
    for (Group left(from, to); !left.empty();)
      std::erase(left, ranked.emplace_back(left[next_in_rank(left)]));
    from = to;
  }
  return ranked;
}

bool shares_most_weak_points(const Outcome& a, const Outcome& b) {
  const std::vector<std::string>& of_a = a.weak_points;
  const std::vector<std::string>& of_b = b.weak_points;
  const auto shared = static_cast<std::size_t>(std::ranges::count_if(
      of_a, [&](const std::string& name) { return std::ranges::contains(of_b, name); }));
  return 2 * shared > std::max(of_a.size(), of_b.size());
}

bool ends_in_same_loop(const v1::SearchRun& a, const v1::SearchRun& b) {
  return a.harm().outlasts_cause() && b.harm().outlasts_cause() && !a.loops().empty() &&
         !b.loops().empty() && a.loops(0).kind() == b.loops(0).kind();
}

// Places whose loss exposes the same weakness are one finding, named after the first zone.
void merge_alike_places(Groups& groups) {
  std::vector<std::string> ids;
  for (const auto& [id, group] : groups) {
    if (group.front()->exposure.kind == weaknesses::kPlace) ids.push_back(id);
  }
  std::ranges::stable_partition(ids, [&](const std::string& id) {
    return groups.at(id).front()->exposure.likelihood > Likelihood::rare;
  });
  std::vector<Group*> kept;
  for (const std::string& id : ids) {
    Group& group = groups.at(id);
    const Outcome& lead = group.front()->outcome;
    const auto alike = std::ranges::find_if(kept, [&](const Group* other) {
      return shares_most_weak_points(lead, other->front()->outcome) ||
             ends_in_same_loop(*lead.run, *other->front()->outcome.run);
    });
    if (alike == kept.end()) {
      kept.push_back(&group);
      continue;
    }
    for (Evidence* one : group) {
      one->exposure.subject = (*alike)->front()->exposure.subject;
      (*alike)->push_back(one);
    }
    groups.erase(id);
  }
  for (Group* group : kept) choose_lead(*group);
}

// One question covers all stores that say nothing about their backup.
bool is_same_data_loss(const Outcome& a, const Outcome& b) {
  const auto is_silent = [](const Outcome& one) {
    return one.doubt->unknown() == v1::UNKNOWN_BACKUP;
  };
  if (is_silent(a) || is_silent(b)) return is_silent(a) && is_silent(b);
  const auto is_same_flaw = [](const v1::Cause& x, const v1::Cause& y) {
    return x.flaw() == y.flaw() && x.amount() == y.amount();
  };
  return std::ranges::equal(a.causes, b.causes, is_same_flaw) && is_same_harm(a.harm, b.harm);
}

// Open questions about data are one finding only for stores with the same harm and cause.
void split_unlike_stores(Groups& groups) {
  auto all = groups.extract(std::string(weaknesses::kData));
  if (all.empty()) return;
  // Ids are frozen: the first of the most severe stores has the id without a name.
  constexpr double kAboutAsSevere = .75;
  const auto severity = [](const Evidence* one) { return severity_of(one->outcome.harm); };
  const double worst = severity(*std::ranges::max_element(all.mapped(), {}, severity));
  std::ranges::sort(all.mapped(), {}, [&](const Evidence* one) {
    return std::pair(severity(one) < kAboutAsSevere * worst, one->set);
  });
  std::vector<Group*> split;
  for (Evidence* one : all.mapped()) {
    const auto same = std::ranges::find_if(split, [&](const Group* group) {
      return is_same_data_loss(group->front()->outcome, one->outcome);
    });
    const std::string suffix = split.empty() ? "" : "/" + one->outcome.failures.front().name();
    (same != split.end() ? *same : split.emplace_back(&groups[all.key() + suffix]))->push_back(one);
  }
}

void add_affected(const FailureSpace& space, const Outcome& lead, v1::Finding& finding) {
  std::set<std::string> exposed;
  for (const std::string& name : lead.weak_points) {
    if (space.dependencies.matters(name)) exposed.merge(space.dependencies.with_dependents(name));
  }
  std::set<std::string> affected;
  for (const v1::SearchComponent& seen : lead.run->components()) {
    // A lost zone takes replicas from most components, and most of them carry on.
    const bool carries_on = seen.lost_replicas() && seen.down_s() == 0 &&
                            seen.overloaded_s() == 0 && !seen.lost_data() &&
                            !exposed.contains(seen.name());
    if (!carries_on) affected.insert(seen.name());
  }
  if (lead.harm.is_estimate()) affected.merge(exposed);
  finding.mutable_affected()->Assign(affected.begin(), affected.end());
}

// Those whose overload can explain the harm of one of the runs.
void add_overloaded(const Group& group, v1::Finding& finding) {
  std::set<std::string> names;
  for (const Evidence* one : group) {
    double lost_s = 0;
    for (const v1::CapabilityHarm& harm : one->outcome.harm.capabilities())
      lost_s = std::max(lost_s, std::min(kFailureLasts, harm.lost_s()));
    for (const v1::SearchComponent& seen : one->outcome.run->components()) {
      if (2 * seen.overloaded_s() > lost_s) names.insert(seen.name());
    }
  }
  finding.mutable_overloaded()->Assign(names.begin(), names.end());
}

bool is_as_bad(const Evidence& one, const Evidence& lead) {
  return 2 * severity_of(one.outcome.harm) >= severity_of(lead.outcome.harm) &&
         one.exposure.likelihood >= std::min(lead.exposure.likelihood, Likelihood::occasional) &&
         one.outcome.is_fact() == lead.outcome.is_fact();
}

RankedFinding finding_from(const FailureSpace& space, const std::string& id, const Group& group) {
  const Evidence& lead = *group.front();
  RankedFinding ranked{.finding = {},
                       .is_unconfirmed = lead.outcome.is_unconfirmed &&
                                         lead.outcome.failures.front().kind() != kinds::kFault};
  ranked.lead = &lead;
  v1::Finding& finding = ranked.finding;
  set_identity(finding, lead.exposure.kind, lead.exposure.subject);
  finding.set_id(id);
  finding.set_is_inherent(lead.exposure.likelihood == Likelihood::inherent);
  set_lead(space.scenario, lead.outcome, finding);
  for (const Evidence* one : group) {
    const Outcome& outcome = one->outcome;
    if (is_as_bad(*one, lead)) {
      ranked.as_bad.push_back(outcome.failures);
      for (const std::string& name : outcome.weak_points) {
        if (!outcome.harm.is_estimate() && !std::ranges::contains(finding.weak_points(), name))
          finding.add_weak_points(name);
      }
    }
    if (const auto& own = one->own_exposure; own && own->kind == weaknesses::kPlace) {
      const std::string own_id = finding_id(own->kind, own->subject);
      if (own_id != id && !std::ranges::contains(finding.aliases(), own_id))
        finding.add_aliases(own_id);
    }
    if (one == &lead) continue;
    v1::FailureSet& alike = *finding.add_alike();
    alike.mutable_failures()->Assign(outcome.failures.begin(), outcome.failures.end());
    *alike.mutable_harm() = outcome.harm;
  }
  add_affected(space, lead.outcome, finding);
  add_overloaded(group, finding);
  return ranked;
}

Groups group_evidence(const FailureSpace& space, const DesignView& view, bool lacks_headroom,
                      std::vector<Evidence>& all) {
  std::map<Indices, const Outcome*> by_set;
  for (const Evidence& one : all) by_set[one.set] = &one.outcome;
  Groups groups;
  for (Evidence& one : all) {
    one.finding.clear();
    if (!is_reviewed(one, by_set)) continue;
    if (!one.own_exposure) one.own_exposure = exposure_of(space, view, one);
    Exposure& exposure = one.exposure = *one.own_exposure;
    exposure.is_bystander = view.stakes.are_bystanders(one.outcome.weak_points);
    if (exposure.kind == weaknesses::kSurge && lacks_headroom)
      exposure.likelihood = Likelihood::zone;
    groups[finding_id(exposure.kind, exposure.subject)].push_back(&one);
  }
  for (auto& [id, group] : groups) choose_lead(group);
  split_unlike_stores(groups);
  merge_alike_places(groups);
  return groups;
}

}  // namespace

void set_lead(const v1::Scenario& design, const Outcome& lead, v1::Finding& finding) {
  finding.set_event(std::string(event_of(design, lead.failures)));
  finding.mutable_failures()->Assign(lead.failures.begin(), lead.failures.end());
  *finding.mutable_harm() = lead.harm;
  *finding.mutable_loss() = lead.loss;
  finding.set_capability(lead.capability);
  finding.mutable_chains()->Assign(lead.chains.begin(), lead.chains.end());
  finding.mutable_causes()->Assign(lead.causes.begin(), lead.causes.end());
  if (lead.doubt && !finding.is_inherent()) *finding.mutable_doubt() = *lead.doubt;
  const std::vector<std::string>& weak_points = lead.weak_points;
  finding.mutable_weak_points()->Assign(weak_points.begin(), weak_points.end());
  if (weak_points.empty()) return;
  const auto origin = design.origins().find(owner_of(design, weak_points.front()));
  if (origin != design.origins().end()) *finding.mutable_location() = location_of(origin->second);
}

std::vector<RankedFinding> ranked_findings(const FailureSpace& space, const DesignView& view,
                                           bool lacks_headroom, std::vector<Evidence>& all) {
  const Groups groups = group_evidence(space, view, lacks_headroom, all);
  Group leads;
  for (const auto& [id, group] : groups) {
    for (Evidence* one : group) one->finding = id;
    set_yearly_losses(space.scenario, group);
    leads.push_back(group.front());
  }
  std::vector<RankedFinding> findings;
  for (const Evidence* lead : in_order_of_rank(leads))
    findings.push_back(finding_from(space, lead->finding, groups.at(lead->finding)));
  mark_repeated_causes(space.scenario, findings);
  int rank = 0;
  for (const RankedFinding& ranked : findings) {
    for (Evidence* one : groups.at(ranked.finding.id())) one->rank = rank;
    ++rank;
  }
  return findings;
}

std::optional<v1::Finding> calm_finding(const DesignView& view, const Outcome& at_rest) {
  if (!is_harmful(at_rest.harm)) return std::nullopt;
  v1::Finding finding;
  set_identity(finding, weaknesses::kNothing);
  set_lead(view.design, at_rest, finding);
  for (const v1::SearchComponent& seen : at_rest.run->components()) {
    const auto needs_it = [&](const v1::CapabilityHarm& one) {
      return view.dependencies.is_needed_for(one.capability(), seen.name());
    };
    if (std::ranges::any_of(at_rest.harm.capabilities(), needs_it) &&
        is_too_busy(view.design, seen))
      finding.add_overloaded(seen.name());
  }
  return finding;
}

}  // namespace chokepoint::sim
