// Open points, and the events that each can change:
// - A component without `in`, or a guessed level of a place: zones, regions and the network.
// - A region without zones: zones.
// - A component that no capability needs: the events that stop it, since a call may be missing.
// - Callers that may bypass a cache too late, or not when it returns errors: a dependency.
// - No `rollout` while other components have one: releases.
// - No `backup`, restore or `rpo`: destroyed data.
// - No `capacity`: a surge to more than twice the peak.
// - The default number of `racks`: a machine, if replicas must share a rack.
// - Errors below 1 % at the peak that exceed the `target`: "nothing fails".
// - An assumed `capacity` of needs whose callers state no `crashes_above`: a dependency and
//   traffic. This is asked last.
// - Messages that are late, but less so than kDefaultWithin, and no need with `within`: the event
//   that delays them.
// - A standby with `crashes_above`, which never runs out of memory: the event that crashed the
//   primary.
// - An untried failure, or overload that fed on itself and was too costly to repeat: its event.
// - An entry of `assumptions`: the events of its `topic` that hit what it is `about`.
#include "analysis/play/outcomes/open_questions.h"

#include <algorithm>
#include <set>
#include <utility>

#include "analysis/design/failures/data_stores.h"
#include "analysis/design/failures/disruptions.h"
#include "analysis/design/failures/events.h"
#include "analysis/design/failures/redundancy.h"
#include "analysis/design/stated_copies.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/open_points.h"
#include "analysis/judge/record/damages.h"
#include "analysis/judge/record/zones.h"
#include "analysis/play/outcomes/destroyed_data.h"
#include "analysis/play/outcomes/gray_flaws.h"
#include "analysis/play/outcomes/surges.h"
#include "base/sorted.h"
#include "scenarios/model/health_checks.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/placement.h"
#include "scenarios/model/scheduling.h"

namespace chokepoint::sim {
namespace {

// Whether a wrong assumption on this topic can change the answer for the event.
bool is_topic_of(v1::Topic topic, std::string_view event) {
  const bool needs_copies = is_place_event(event) || event == events::kMachine ||
                            event == events::kDrain || event == events::kRelease;
  switch (topic) {
    case v1::TOPIC_PLACEMENT:
      return is_place_event(event);
    case v1::TOPIC_REPLICAS:
      return needs_copies;
    case v1::TOPIC_TIMEOUTS:
      return event == events::kDependency || event == events::kGray;
    case v1::TOPIC_CAPACITY:
      return event == events::kTraffic;
    case v1::TOPIC_BACKUPS:
      return event == events::kData;
    case v1::TOPIC_REMARK:
    case v1::TOPIC_CONTROL:
      return false;
    case v1::TOPIC_UNSPECIFIED:
      return true;
    default:
      return needs_copies || event == events::kDependency || event == events::kTheft ||
             event == events::kExploit;
  }
}

// What a need (caller/callee) calls; empty for any other subject.
std::string callee_in(const v1::Scenario& design, const std::string& subject) {
  const std::size_t slash = subject.find('/');
  if (slash == std::string::npos || owner_of(design, subject).empty()) return "";
  const std::string callee = subject.substr(slash + 1);
  return design.components().contains(callee) ? callee : "";
}

// Its replicas share a rack only because they outnumber the default racks of their place.
bool has_default_racks(const v1::Scenario& design, const std::string& name) {
  const v1::Component& spec = design.components().at(name);
  return spec.spread() != v1::SPREAD_PACK &&
         std::ranges::all_of(spec.in(), [&](const std::string& in) {
           return std::ranges::all_of(places_with_racks(design, in), [&](const std::string& place) {
             return uses_default(design, place, "racks");
           });
         });
}

// What was not read could change most, and a specific point makes the sharpest question.
int sharpness_rank(const v1::Doubt& point) {
  return point.topic() == v1::TOPIC_UNREAD ? 0 : point.topic() == v1::TOPIC_UNSPECIFIED ? 2 : 1;
}

// Without a stated `rto`, an outage within a managed service's documented failover time is unknown.
std::optional<v1::Doubt> unjudged_failover(const DesignView& view, const Outcome& outcome) {
  const v1::Harm& harm = outcome.harm;
  const std::vector<std::string>& weak = outcome.weak_points;
  if (weak.empty() || view.options.default_rto != kDefaultRto || harm.is_estimate() ||
      harm.capabilities().empty() || harm.lost_writes_s() > 0 || damaged_s(harm) > 0)
    return std::nullopt;
  double slowest = 0;
  for (const std::string& name : weak) {
    if (!view.design.components().contains(name) || !is_cloud_resource(view.design, name))
      return std::nullopt;
    const v1::Component& spec = view.spec(name);
    const double takes = spec.standby().takes().to();
    if (!has_drawn_failover(spec.standby()) || takes > kSlowFailover) return std::nullopt;
    slowest = std::max(slowest, detection_time_of(spec) + takes);
  }
  const auto is_explained = [&](const v1::CapabilityHarm& one) {
    return !one.has_rto_s() && !one.until_repaired() && !one.only_for_good() &&
           !one.is_too_slow() && std::max(one.outage_s(), one.lost_s()) <= kClearFactor * slowest;
  };
  if (!std::ranges::all_of(harm.capabilities(), is_explained)) return std::nullopt;
  v1::Doubt doubt = range_doubt(weak.front(), "standby.takes");
  doubt.set_unknown(v1::UNKNOWN_RTO);
  doubt.set_amount(slowest);
  return doubt;
}

// No rule keeps the replicas from sharing a node, or from leaving it together.
std::optional<v1::Doubt> doubt_about_disruption(const DesignView& view,
                                                const v1::Candidate& failure) {
  const v1::Component& spec = view.spec(failure.name());
  const bool is_single = spec.replicas().least() == 1 && !spec.has_standby();
  const bool stops_all = disrupts_all(view.design, failure.kind(), spec);
  if (is_single || !spec.scheduling().node().empty()) return std::nullopt;
  if (failure.kind() == kinds::kNode && stops_all)
    return make_doubt(v1::UNKNOWN_NODES, v1::TOPIC_PLACEMENT, {failure.name()});
  const bool is_paced = spec.scheduling().has_disruption_budget() && waits_for_readiness(spec);
  if (failure.kind() != kinds::kDrain || blocks_drain(spec) || is_paced ||
      (spec.has_standby() && !stops_all))
    return std::nullopt;
  return make_doubt(v1::UNKNOWN_DRAIN_WAITS, v1::TOPIC_REPLICAS, {failure.name()});
}

}  // namespace

bool is_two_ended(const v1::Doubt& doubt) {
  const v1::Topic topic = doubt.topic();
  return doubt.unknown() == v1::UNKNOWN_ASSUMPTION &&
         (topic == v1::TOPIC_CALLS || topic == v1::TOPIC_REPLICAS || topic == v1::TOPIC_PLACEMENT);
}

OpenQuestions::OpenQuestions(const DesignView& view)
    : view_(view),
      design_(view.design),
      optimistic_(assumed_points(design_, v1::IF_WRONG_WORSE)),
      pessimistic_(assumed_points(design_, v1::IF_WRONG_BETTER)) {
  add_omissions();
  std::ranges::stable_sort(optimistic_, {}, sharpness_rank);
}

void OpenQuestions::add_omissions() {
  if (const std::vector<std::string> unplaced = view_.hosted_without_place(); !unplaced.empty())
    optimistic_.push_back(make_doubt(v1::UNKNOWN_PLACE, v1::TOPIC_PLACEMENT, unplaced));
  for (const std::string& place : guessed_regions(design_)) {
    const auto needs_it = [&](const std::string& capability) {
      return view_.predicted_loss(candidate(kinds::kPlace, place), capability) > 0;
    };
    if (std::ranges::any_of(view_.capabilities, needs_it))
      optimistic_.push_back(make_doubt(v1::UNKNOWN_LEVEL, v1::TOPIC_PLACEMENT, {place}));
  }
  for (const std::string& name : view_.dependencies.unused())
    optimistic_.push_back(make_doubt(v1::UNKNOWN_CALLERS, v1::TOPIC_CALLS, {name}));
}

bool OpenQuestions::is_stopped_by(const std::string& component, std::string_view event) const {
  const v1::Component& spec = design_.components().at(component);
  if (event == events::kMachine) return is_one_machine(spec) && !spec.has_standby();
  if (is_place_event(event)) return zone_count(design_, spec) == 1;
  return event == events::kDependency && (spec.external() || view_.dependencies.matters(component));
}

bool OpenQuestions::can_change(const std::string& subject, v1::Topic topic,
                               std::string_view event) const {
  if (const std::string callee = callee_in(design_, subject); !callee.empty())
    return topic == v1::TOPIC_TIMEOUTS || topic == v1::TOPIC_CAPACITY ||
           is_stopped_by(callee, event);
  const std::string owner = owner_of(design_, subject);
  if (design_.users().contains(subject)) return event == events::kTraffic;
  if (owner.empty()) return is_place_event(event);
  if (!view_.dependencies.matters(owner))
    return (topic == v1::TOPIC_CALLS || topic == v1::TOPIC_UNSPECIFIED) &&
           is_stopped_by(owner, event);
  if (topic == v1::TOPIC_CALLS) return event == events::kDependency || is_stopped_by(owner, event);
  return (event != events::kTheft && event != events::kExploit) ||
         !is_hosted(design_.components().at(owner));
}

bool OpenQuestions::can_change(const v1::Doubt& point, std::string_view event) const {
  if (!is_topic_of(point.topic(), event)) return false;
  if (point.about().empty())
    return point.topic() != v1::TOPIC_CALLS || event == events::kDependency;
  return std::ranges::any_of(point.about(), [&](const std::string& subject) {
    return can_change(subject, point.topic(), event);
  });
}

// Any failure of a place may hit what is placed by a guess, and a surge meets every capacity. Other
// failures must hit what the point is about.
bool OpenQuestions::concerns(const v1::Doubt& point, const Outcome& outcome) const {
  return std::ranges::any_of(outcome.effects, [&](const v1::Candidate& effect) {
    const std::string_view event = event_of(design_, {effect});
    const auto is_hit = [&](const std::string& subject) {
      const std::string callee = callee_in(design_, subject);
      const std::string name = callee.empty() ? owner_of(design_, subject) : callee;
      if (name.empty()) return places_overlap(subject, effect.name());
      return name == owner_of(design_, effect.name()) ||
             !seen_in(*outcome.run, name).name().empty() ||
             (is_place_event(event) && runs_in(view_.spec(name), effect.name()));
    };
    const bool is_general = point.about().empty() || event == events::kTraffic ||
                            (point.topic() == v1::TOPIC_PLACEMENT &&
                             std::ranges::any_of(point.about(), [&](const std::string& subject) {
                               return !owner_of(design_, subject).empty();
                             }));
    return can_change(point, event) && (is_general || std::ranges::any_of(point.about(), is_hit));
  });
}

std::optional<v1::Doubt> OpenQuestions::about_event(std::string_view event) const {
  const auto found = std::ranges::find_if(optimistic_, [&](const v1::Doubt& point) {
    return !is_about_waiting(design_, point) && can_change(point, event);
  });
  return found == optimistic_.end() ? std::nullopt : std::optional(*found);
}

std::vector<v1::Doubt> OpenQuestions::all_about_event(std::string_view event) const {
  std::vector<v1::Doubt> points = optimistic_;
  std::erase_if(points, [&](const v1::Doubt& point) {
    return is_about_waiting(design_, point) ? !about_waiting(event) : !can_change(point, event);
  });
  return points;
}

std::optional<v1::Doubt> OpenQuestions::about_waiting(std::string_view event) const {
  if (event != events::kDependency && event != events::kTraffic) return std::nullopt;
  const auto found = std::ranges::find_if(
      optimistic_, [&](const v1::Doubt& point) { return is_about_waiting(design_, point); });
  return found == optimistic_.end() ? std::nullopt : std::optional(*found);
}

std::optional<v1::Doubt> OpenQuestions::about_success(const Outcome& outcome) const {
  for (const v1::Candidate& failure : outcome.failures) {
    const auto fault = design_.faults().find(failure.name());
    if (failure.kind() == kinds::kFault && fault != design_.faults().end() &&
        fault->second.has_starved())
      return make_doubt(v1::UNKNOWN_UNSIMULATED, v1::TOPIC_UNSPECIFIED, {failure.name()});
  }
  for (const v1::Doubt& point : optimistic_) {
    if (!is_about_waiting(design_, point) && concerns(point, outcome)) return point;
  }
  if (std::optional<v1::Doubt> doubt = about_run(outcome)) return doubt;
  if (std::optional<v1::Doubt> doubt = doubt_about_surge(view_, outcome.failures)) return doubt;
  const auto makes_requests_wait = [&](const v1::Doubt& point, const v1::Candidate& effect) {
    const auto is_waited_for = [&](const std::string& need) {
      const std::string callee = callee_in(design_, need);
      return callee == owner_of(design_, effect.name()) ||
             !seen_in(*outcome.run, callee).name().empty();
    };
    const std::string_view event = event_of(design_, {effect});
    return event == events::kTraffic ||
           (event == events::kDependency && kind_of(effect).is_silent &&
            std::ranges::any_of(point.about(), is_waited_for));
  };
  for (const v1::Doubt& point : optimistic_) {
    for (const v1::Candidate& effect : outcome.effects) {
      if (is_about_waiting(design_, point) && makes_requests_wait(point, effect)) return point;
    }
  }
  return std::nullopt;
}

// What the run has shown is close to harm, or rests on a limit of the model.
std::optional<v1::Doubt> OpenQuestions::about_run(const Outcome& outcome) const {
  const v1::SearchRun& run = *outcome.run;
  const std::string& queue = run.delaying_queue();
  if (run.message_delay_s() > kSlowRecovery && !states_message_delay(design_, queue))
    return make_doubt(v1::UNKNOWN_MESSAGE_DELAY, v1::TOPIC_TIMEOUTS, {queue},
                      run.message_delay_s());
  // In a run, a standby never runs out of memory.
  for (const v1::SearchComponent& seen : run.components()) {
    const v1::Component& spec = view_.spec(seen.name());
    const auto crashes_it = [&](const v1::Candidate& effect) {
      return kind_of(effect).state == v1::STATE_DOWN &&
             (owner_of(design_, effect.name()) == seen.name() || runs_in(spec, effect.name()));
    };
    if (seen.lost_replicas() && spec.has_standby() && spec.has_crashes_above() &&
        std::ranges::none_of(outcome.effects, crashes_it))
      return make_doubt(v1::UNKNOWN_STANDBY_MEMORY, v1::TOPIC_CAPACITY, {seen.name()});
  }
  const std::string& target = outcome.failures.front().name();
  if (run.harm().has_risk()) return make_doubt(v1::UNKNOWN_CHANCE, v1::TOPIC_CAPACITY, {target});
  if (run.has_feedback()) return make_doubt(v1::UNKNOWN_RECOVERY, v1::TOPIC_CAPACITY, {target});
  return std::nullopt;
}

std::optional<v1::Doubt> OpenQuestions::about_kind(const Outcome& outcome) const {
  if (outcome.effects.empty()) return std::nullopt;
  const v1::Candidate& effect = outcome.effects.front();
  const auto is_same_data = [&](const v1::Candidate& other) {
    return other.kind() == kinds::kDestroyed &&
           (&other == &effect ||
            std::ranges::contains(mirrors_of(design_, effect.name()), other.name()));
  };
  if (std::ranges::all_of(outcome.effects, is_same_data))
    return doubt_about_data(view_, outcome.harm, effect.name());
  if (outcome.effects.size() > 1 || !is_harmful(outcome.harm)) return std::nullopt;
  if (is_gray(effect)) return doubt_about_gray(view_, outcome, effect);
  return is_disruption(effect.kind()) ? doubt_about_disruption(view_, effect) : std::nullopt;
}

// Callers can bypass the component, and only our defaults say that they do not do so in time.
std::optional<v1::Doubt> OpenQuestions::guessed_bypass(const v1::Candidate& failure) const {
  const v1::Component* spec = view_.find(failure.name());
  if (spec == nullptr || !spec->fail_open() || !kind_of(failure).is_like_crash) return std::nullopt;
  if (!kind_of(failure).is_silent)
    return make_doubt(v1::UNKNOWN_BYPASS, v1::TOPIC_CALLS, {failure.name()});
  std::optional<v1::Doubt> doubt;
  for (const std::string& caller : view_.direct_callers(failure.name())) {
    for (const v1::Need& need : view_.spec(caller).needs()) {
      if (need.name() != failure.name()) continue;
      if (need.has_timeout() || !uses_default(design_, caller, "timeout")) return std::nullopt;
      if (!doubt) doubt = range_doubt(caller + "/" + need.name(), "timeout");
    }
  }
  return doubt;
}

// Callers can do without the component, and only an assumed timeout makes them wait too long.
std::optional<v1::Doubt> OpenQuestions::guessed_timeout(const v1::Candidate& failure) const {
  const std::string& name = failure.name();
  const auto requires_it = [&](const std::string& capability) {
    return view_.relations.is_required(name, capability);
  };
  if (!view_.dependencies.matters(name) || failure.kind() == kinds::kEmpty) return std::nullopt;
  for (const v1::Doubt& point : pessimistic_) {
    if (point.topic() != v1::TOPIC_TIMEOUTS) continue;
    if (std::ranges::any_of(view_.capabilities, requires_it)) break;
    for (const std::string& need : point.about()) {
      const std::string callee = callee_in(design_, need);
      if (!callee.empty() && view_.dependencies.with_dependents(name).contains(callee))
        return range_doubt(need, "timeout");
    }
  }
  return std::nullopt;
}

void OpenQuestions::mark_assumed_harm(Outcome& outcome) const {
  if (!view_.relations.has_assumed_calls() || outcome.harm.capabilities_size() < 2) return;
  std::vector<v1::CapabilityHarm*> assumed;
  for (v1::CapabilityHarm& one : *outcome.harm.mutable_capabilities()) {
    const auto is_surely_needed = [&](const std::string& name) {
      return view_.relations.is_surely_needed(name, one.capability());
    };
    const auto is_assumed = [&](const v1::Candidate& effect) {
      std::vector<std::string> hit = {owner_of(design_, effect.name())};
      if (view_.is_place(effect.name()))
        hit = view_.broken_by(candidate(kinds::kPlace, effect.name()), one.capability());
      return !hit.empty() && std::ranges::none_of(hit, is_surely_needed) &&
             view_.dependencies.is_needed_for(one.capability(), hit.front());
    };
    if (std::ranges::all_of(outcome.effects, is_assumed)) assumed.push_back(&one);
  }
  if (std::ssize(assumed) == outcome.harm.capabilities_size()) return;
  for (v1::CapabilityHarm* one : assumed) one->set_is_assumed(true);
}

std::optional<v1::Doubt> OpenQuestions::guessed_call_to(const std::string& component,
                                                        const v1::Harm& harm) const {
  const auto is_stated = [&](const v1::CapabilityHarm& one) {
    return view_.relations.is_surely_needed(component, one.capability());
  };
  if (!view_.relations.has_assumed_calls() || harm.capabilities().empty() ||
      !view_.dependencies.matters(component) || std::ranges::any_of(harm.capabilities(), is_stated))
    return std::nullopt;
  const std::set<std::string> callers = view_.dependencies.with_dependents(component);
  for (const v1::Doubt& point : pessimistic_) {
    const auto leads_there = [&](const std::string& need) {
      return callers.contains(callee_in(design_, need));
    };
    if (point.topic() == v1::TOPIC_CALLS && std::ranges::any_of(point.about(), leads_there))
      return point;
  }
  return std::nullopt;
}

std::optional<v1::Doubt> OpenQuestions::guess_behind(const std::string& weak_point,
                                                     const Outcome& outcome) const {
  const std::string_view event = event_of(design_, outcome.effects);
  const std::string callee = callee_in(design_, weak_point);
  // The source shows that a single store fails with its machine or zone, regardless of callers.
  const bool needs_no_caller = (event == events::kMachine || is_place_event(event)) &&
                               is_stated_single_store(design_, weak_point);
  for (const v1::Doubt& point : pessimistic_) {
    if (needs_no_caller && point.topic() == v1::TOPIC_CALLS) continue;
    const bool names_it = std::ranges::contains(point.about(), weak_point);
    // A copy that nobody knows of would also stand in for a component that hangs.
    const bool fits = is_topic_of(point.topic(), event) ||
                      (point.topic() == v1::TOPIC_REPLICAS && event == events::kDependency);
    const bool is_general = point.about().empty() && point.topic() != v1::TOPIC_CALLS;
    if (fits && (names_it || is_general)) return point;
  }
  if (needs_no_caller) return std::nullopt;
  return guessed_call_to(callee.empty() ? owner_of(design_, weak_point) : callee, outcome.harm);
}

std::optional<v1::Doubt> OpenQuestions::guessed_place(const v1::Candidate& failure) const {
  const std::string& target = failure.name();
  if (failure.kind() == kinds::kRack && has_default_racks(design_, target))
    return make_doubt(v1::UNKNOWN_RACKS, v1::TOPIC_PLACEMENT, {target});
  if (!view_.is_place(target)) return std::nullopt;
  if (is_bare_region(design_, target) && counts_as_zone(design_, target))
    return make_doubt(v1::UNKNOWN_ZONES, v1::TOPIC_PLACEMENT, {target});
  for (const v1::Doubt& point : pessimistic_) {
    const auto holds_it = [&](const std::string& subject) {
      return owner_of(design_, subject).empty() && is_within(target, subject);
    };
    if (std::ranges::any_of(point.about(), holds_it)) return point;
  }
  return std::nullopt;
}

std::vector<v1::Precondition> OpenQuestions::better_ends(const Outcome& outcome) const {
  if (!is_harmful(outcome.harm) || !outcome.doubt || outcome.is_unconfirmed ||
      outcome.doubt->unknown() != v1::UNKNOWN_ASSUMPTION)
    return {};
  const std::optional<v1::Doubt> place =
      outcome.effects.size() == 1 ? guessed_place(outcome.effects.front()) : std::nullopt;
  std::vector<v1::Precondition> ends;
  for (const std::string& weak_point : outcome.weak_points) {
    const std::optional<v1::Doubt> guess = place ? place : guess_behind(weak_point, outcome);
    if (!guess || !is_two_ended(*guess) || view_.find(weak_point) == nullptr) return {};
    // No run shows whether the copies that are left would carry the load.
    if (guess->topic() != v1::TOPIC_CALLS && view_.spec(weak_point).has_capacity()) return {};
    v1::Precondition& one = ends.emplace_back();
    one.set_assumption(guess->assumption());
    const bool is_one_call = guess->topic() == v1::TOPIC_CALLS && guess->about_size() == 1 &&
                             !callee_in(design_, guess->about(0)).empty();
    one.set_subject(is_one_call ? guess->about(0) : weak_point);
  }
  return ends;
}

void OpenQuestions::drop_guessed_causes(Outcome& outcome) const {
  const auto is_open = [&](const std::string& weak_point) {
    const std::optional<v1::Doubt> guess = guess_behind(weak_point, outcome);
    return guess && (guess->topic() == v1::TOPIC_REPLICAS || guess->topic() == v1::TOPIC_PLACEMENT);
  };
  if (std::ranges::all_of(outcome.weak_points, is_open) ||
      std::erase_if(outcome.weak_points, is_open) == 0)
    return;
  std::erase_if(outcome.causes, [&](const v1::Cause& cause) {
    return std::ranges::all_of(weak_points_of(cause), is_open);
  });
  const std::string first = owner_of(design_, outcome.weak_points.front());
  const auto rest = std::ranges::stable_partition(
      outcome.chains, [&](const v1::Chain& chain) { return find_link(chain, first) != nullptr; });
  if (rest.begin() == outcome.chains.begin() || end_of(outcome.chains[0]) == outcome.capability)
    return;
  outcome.capability = end_of(outcome.chains[0]);
  std::stable_partition(
      outcome.harm.mutable_capabilities()->begin(), outcome.harm.mutable_capabilities()->end(),
      [&](const v1::CapabilityHarm& one) { return one.capability() == outcome.capability; });
}

std::optional<v1::Doubt> OpenQuestions::about_harm(const Outcome& outcome) const {
  if (outcome.effects.size() == 1) {
    for (const auto guess : {&OpenQuestions::guessed_place, &OpenQuestions::guessed_bypass,
                             &OpenQuestions::guessed_timeout}) {
      if (std::optional<v1::Doubt> doubt = (this->*guess)(outcome.effects.front())) return doubt;
    }
  }
  if (std::optional<v1::Doubt> doubt = unjudged_failover(view_, outcome)) return doubt;
  std::optional<v1::Doubt> first;
  for (const std::string& weak_point : outcome.weak_points) {
    std::optional<v1::Doubt> doubt = guess_behind(weak_point, outcome);
    if (!doubt) return std::nullopt;
    if (!first) first = std::move(doubt);
  }
  return first;
}

}  // namespace chokepoint::sim
