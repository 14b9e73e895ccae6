#include "gameday/learn/measure/agenda.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/sorted.h"
#include "gameday/learn/measure/ladder.h"
#include "gameday/learn/measure/two_digits.h"
#include "gameday/plan/service/median.h"
#include "gameday/plan/service/service.h"
#include "gameday/plan/watch.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

v1::ListedTrial listed(const PlannedTrial& planned, const std::string& result) {
  v1::ListedTrial one;
  *one.mutable_trial() = planned.trial;
  one.set_title(planned.title);
  one.set_question(planned.question);
  one.set_result(result);
  return one;
}

std::string harm_text(const std::string& capability, const CapabilitySighting& seen) {
  if (seen.failed > 0 && seen.harmed > seen.failed) {
    return fmt::format("{} fails {} and waits in {} of {} tests", capability, seen.failed,
                       seen.harmed - seen.failed, seen.tests);
  }
  if (seen.failed > 0)
    return fmt::format("{} fails {} of {} tests", capability, seen.failed, seen.tests);
  return fmt::format("{} waits in {} of {} tests", capability, seen.harmed, seen.tests);
}

bool leaves_cluster(const v1::Trial& trial) {
  return trial.is_whole_process() && trial.copies() > 1;
}

bool has_fewer_calls(const std::string& name, const v1::Baseline& now, const Staging& staging) {
  constexpr double kNearlyAllCalls = 0.75;  // of those in the healthy system
  const auto counted = std::ranges::find(now.components(), name, &v1::ComponentBaseline::component);
  return counted != now.components().end() &&
         std::ranges::any_of(counted->calls(), [&](const v1::CallsPerRequest& one) {
           return one.round_trips() + 2 * one.uncertainty() <
                  kNearlyAllCalls * staging.round_trips(name, one.capability()).value_or(0);
         });
}

}  // namespace

bool PlayedTrial::is_open_ended() const { return seen.has_harm() && !seen.is_quiet(); }

Agenda::Agenda(const Staging& staging, std::vector<PlannedTrial> trials, double budget_s)
    : staging_(staging), budget_s_(budget_s), pending_(std::move(trials)) {}

double Agenda::used_s() const {
  double used = 0;
  for (const PlayedTrial& one : played_) used += one.seen.length_s;
  return used;
}

// Steps of load rise, and each component gets its milder trials first.
bool Agenda::is_ready(const PlannedTrial& planned) const {
  const auto first =
      std::ranges::find(pending_, planned.trial.component(),
                        [](const PlannedTrial& one) { return one.trial.component(); });
  return &*first == &planned;
}

const PlayedTrial* Agenda::stay_at(const std::string& component) const {
  const PlayedTrial* latest = nullptr;
  for (const PlayedTrial& one : played_) {
    if (one.trial().component() == component && one.trial().kind() == v1::Trial::KIND_SILENCE &&
        one.is_open_ended() && one.seen.harmed() >= kFewestHarmed)
      latest = &one;
  }
  return latest;
}

// Some trials only have to outlast an election.
double Agenda::length_for(const PlannedTrial& planned) const {
  const v1::Trial& trial = planned.trial;
  const bool seeks_leader = trial.kind() == v1::Trial::KIND_SILENCE && !planned.hits_primary &&
                            stay_at(trial.component()) != nullptr;
  if (!seeks_leader && trial.kind() != v1::Trial::KIND_MAJORITY) return trial.longest_s();
  double enough = kShortestLoss;
  for (const PlayedTrial& one : played_) {
    if (one.trial().component() != trial.component() || !loses_one_copy(one.trial())) continue;
    const double passed = one.is_open_ended() ? one.seen.stall_s() : one.seen.harm_lasts_s();
    enough = std::max(enough, 2 * passed);
  }
  return std::min(enough, trial.longest_s());
}

// The loss of one more replica tells less than that of most or all of them.
double Agenda::reserved_beside(const PlannedTrial& planned) const {
  const auto is_like_it = [&](const PlayedTrial& one) {
    return one.trial().kind() == v1::Trial::KIND_SILENCE &&
           one.trial().component() == planned.trial.component();
  };
  if (planned.trial.kind() != v1::Trial::KIND_SILENCE || planned.hits_primary ||
      std::ranges::none_of(played_, is_like_it))
    return 0;
  double seconds = 0;
  for (const PlannedTrial& one : pending_) {
    if (one.trial.kind() == v1::Trial::KIND_MAJORITY || is_refusal(one.trial))
      seconds += length_for(one);
  }
  return seconds;
}

// Users are back before a copy has caught up, and its return can harm them again.
double Agenda::rest_s() const {
  return !played_.empty() && leaves_cluster(played_.back().trial()) ? played_.back().seen.length_s
                                                                    : 0;
}

std::optional<PlannedTrial> Agenda::take_next() {
  drop_if([&](const PlannedTrial& one) {
    const bool is_due = one.trial.kind() == v1::Trial::KIND_HOST && is_ready(one);
    return is_due ? neighbour_in_the_way(one.trial) : "";
  });
  const double left = budget_s_ - used_s();
  drop_if([&](const PlannedTrial& one) {
    return length_for(one) + reserved_beside(one) <= left ? "" : "the time budget is used up";
  });
  drop_needless();
  if (pending_.empty()) return std::nullopt;
  // Time is kept for more urgent components. Most trials end early, and a long one makes others
  // needless, so each component counts with its longest.
  const auto leaves_time = [&](const PlannedTrial& planned) {
    std::map<std::string, double> longest;
    for (const PlannedTrial& other : pending_) {
      if (other.urgency >= planned.urgency) continue;
      double& seconds = longest[other.trial.component()];
      seconds = std::max(seconds, length_for(other));
    }
    double needed = length_for(planned);
    for (const auto& [component, seconds] : longest) needed += seconds;
    return needed <= left;
  };
  auto next = std::ranges::find_if(
      pending_, [&](const PlannedTrial& one) { return is_ready(one) && leaves_time(one); });
  if (next == pending_.end()) next = pending_.begin();
  PlannedTrial taken = std::move(*next);
  pending_.erase(next);
  taken.trial.set_longest_s(length_for(taken));
  return taken;
}

void Agenda::add_unplayed(const PlannedTrial& planned, const std::string& why) {
  unplayed_.push_back(listed(planned, why));
}

std::vector<std::string> Agenda::keep_allowed(const Obstacle& refusal) {
  std::map<std::string, std::string> notes;  // by component
  std::vector<PlannedTrial> kept;
  for (const PlannedTrial& one : pending_) {
    const std::string why = refusal(one);
    if (why.empty()) {
      kept.push_back(one);
    } else if (!one.port_faults.empty() && refusal(on_ports_only(one)).empty()) {
      kept.push_back(on_ports_only(one));
      notes.try_emplace(one.trial.component(),
                        fmt::format("Faults reach only the port of {}, which cannot show an "
                                    "election, a quorum or a harmless loss. Why: {}.",
                                    one.trial.component(), why));
    } else if (one.trial.kind() != v1::Trial::KIND_ERRORS) {  // only agents know who speaks HTTP
      add_unplayed(one, why);
    }
  }
  pending_ = std::move(kept);
  std::vector<std::string> texts;
  texts.reserve(notes.size());
  for (const auto& [component, text] : notes) texts.push_back(text);
  return texts;
}

// They leave no question open, so they are not listed.
void Agenda::drop_needless() {
  std::vector<PlannedTrial> kept = pending_;
  std::erase_if(kept, [&](const PlannedTrial& one) { return is_needless(one.trial); });
  pending_ = std::move(kept);
}

void Agenda::drop_if(const Obstacle& obstacle) {
  std::vector<PlannedTrial> kept;
  for (const PlannedTrial& one : pending_) {
    const std::string why = obstacle(one);
    why.empty() ? kept.push_back(one) : add_unplayed(one, why);
  }
  pending_ = std::move(kept);
}

std::string Agenda::add_played(PlannedTrial planned, const v1::ShowReply& ended) {
  const v1::GameDayOrigin& day = ended.record().game_day();
  const v1::GameDayStatus& status = ended.status();
  const v1::Trial trial = planned.trial;
  const TrialSighting seen = sighting_of(trial, day.observation(), staging_.deployment());
  if (seen.length_s > 0 && trial.burst() > 0 && day.observation().burst().empty()) {
    add_unplayed(planned,
                 fmt::format("the probe of {} sends one request at a time", trial.burst_of()));
  } else if (seen.length_s > 0) {
    if (trial.is_step()) {
      pending_.insert(pending_.begin(), planned);
      pending_.front().title = trial.component() + " answers later still";
    }
    may_have_ejected_ = seen.has_harm() || !is_short_delay(trial);
    played_.push_back({.planned = std::move(planned), .day = day, .seen = seen});
  } else {
    add_unplayed(planned, status.reason());
  }
  drop_needless();
  if (users_are_not_back(day.recovery())) {
    if (!leaves_cluster(trial) || !day.recovery().failed_before().empty())
      return text_of(day.recovery());
    return fmt::format(
        "{}. The copies of {} or their callers may not find each other again by themselves: check "
        "them, and restart what is stuck. The scenario does not predict this.",
        text_of(day.recovery()), trial.component());
  }
  const auto& never_down = staging_.deployment().guards().never_down();
  const bool is_cut_by_limit =
      day.has_guard() && !std::ranges::contains(never_down, day.guard().capability());
  const bool may_go_on = status.state() == v1::GAME_DAY_STATE_INCONCLUSIVE ||
                         (status.state() == v1::GAME_DAY_STATE_ABORTED && is_cut_by_limit);
  return may_go_on ? "" : status.reason();
}

bool Agenda::may_have_moved(const PlannedTrial& planned) const {
  return planned.hits_primary && std::ranges::any_of(played_, [&](const PlayedTrial& one) {
           const bool is_own = one.trial().component() == planned.trial.component();
           const bool was_noticed = leaves_cluster(one.trial()) && one.seen.has_harm();
           return one.trial().kind() == v1::Trial::KIND_HOST ||
                  (is_own && (one.planned.hits_primary || was_noticed ||
                              one.trial().kind() == v1::Trial::KIND_REFUSE));
         });
}

std::optional<PlannedTrial> Agenda::aim(const PlannedTrial& planned, const PrimaryLookup& lookup) {
  await_traffic(lookup);
  const std::string& name = planned.trial.component();
  if (shunned_.contains(name) && planned.trial.kind() == v1::Trial::KIND_SILENCE &&
      !planned.hits_primary) {
    add_unplayed(planned, "callers did not come back to a copy that an earlier trial had hit");
    return std::nullopt;
  }
  const std::string primary = may_have_moved(planned) ? locate_primary(planned, lookup) : "";
  if (may_have_moved(planned) && primary.empty()) return std::nullopt;
  if (planned.trial.is_step() || planned.trial.burst() > 0) return next_delay(planned, primary);
  if (!primary.empty()) return aimed_at_primary(staging_, planned, primary);
  const PlayedTrial* stay = stay_at(name);
  if (is_crash(planned.trial) && stay != nullptr) {
    const std::vector<StagedCopy> copies = staging_.copies_of(name);
    // The trial of a primary that has moved keeps its first position.
    std::size_t lost = stay->trial().copy();
    for (std::size_t i = 0; i < copies.size(); ++i) {
      if (copies[lost].member.agent() != stay->trial().agent()) lost = i;
    }
    return aimed_at_copies(staging_, planned, {lost}).value_or(planned);
  }
  if (planned.trial.kind() != v1::Trial::KIND_MAJORITY) return planned;
  const Result<v1::BaselineReply> reply = lookup.measure_baseline();
  if (!reply) return planned;
  const std::vector<StagedCopy> copies = staging_.copies_of(name, reply->baseline());
  PlannedTrial aimed = aimed_at_copies(staging_, planned, majority_of(copies)).value_or(planned);
  for (const StagedCopy& copy : copies) aimed.reach.push_back(copy.reach);
  return aimed;
}

// A caller can shun a copy for a minute after one failure. The next trial would then meet fewer
// copies or calls than it counts on.
void Agenda::await_traffic(const PrimaryLookup& lookup) {
  constexpr double kLongestEjection = 90;  // seconds
  constexpr int kMostCounts = 60;
  if (!std::exchange(may_have_ejected_, false)) return;
  const auto copies_with = [](const std::vector<StagedCopy>& copies, v1::Reach reach) {
    return std::ranges::count(copies, reach, &StagedCopy::reach);
  };
  std::vector<std::string> awaited = sorted_names(staging_.deployment().components());
  std::erase_if(awaited, [&](const std::string& name) {
    return shunned_.contains(name) || copies_with(staging_.copies_of(name), v1::REACH_REACHED) == 0;
  });
  double began = 0;
  for (int counts = 0; !awaited.empty() && counts < kMostCounts; ++counts) {
    const Result<v1::BaselineReply> reply = lookup.measure_baseline();
    if (!reply || !reply->problems().empty()) return;  // the trial's own check says why
    std::erase_if(awaited, [&](const std::string& name) {
      return !has_fewer_calls(name, reply->baseline(), staging_) &&
             copies_with(staging_.copies_of(name, reply->baseline()), v1::REACH_NOT_REACHED) <=
                 copies_with(staging_.copies_of(name), v1::REACH_NOT_REACHED);
    });
    time_return(std::ranges::contains(awaited, played_.back().trial().component()),
                reply->baseline().measured_at());
    if (counts == 0) began = reply->baseline().measured_at();
    if (counts == 0 && !awaited.empty() && lookup.on_wait) lookup.on_wait(awaited.front());
    if (reply->baseline().measured_at() - began > kLongestEjection) break;
  }
  shunned_.insert(awaited.begin(), awaited.end());
}

void Agenda::time_return(bool is_shunned, double now) {
  PlayedTrial& last = played_.back();
  if (last.day.started_at() <= 0 || (last.shunned_s && last.shunned_s->most)) return;
  const double since = now - last.day.started_at() - last.day.observation().from_s();
  if (is_shunned) {
    last.shunned_s = Span{since};
  } else if (last.shunned_s) {
    // The time of a count can be that of its start or of its end.
    const double gap = since - last.shunned_s->least;
    last.shunned_s = Span{last.shunned_s->least - gap, since + gap};
  }
}

std::string Agenda::locate_primary(const PlannedTrial& planned, const PrimaryLookup& lookup) {
  const std::string& name = planned.trial.component();
  const std::string& command = staging_.deployment().components().at(name).primary();
  std::string agent;
  if (command.empty()) {
    if (const auto reply = lookup.measure_baseline()) agent = primary_in(reply->baseline(), name);
  } else if (const auto located = lookup.locate(command)) {
    agent = located->agent();
  }
  const bool is_delay = planned.trial.kind() == v1::Trial::KIND_DELAY;
  if (!agent.empty() && (is_delay || aimed_at_primary(staging_, planned, agent))) return agent;
  add_unplayed(planned, fmt::format("the primary may have moved, and {} does not show where it is",
                                    command.empty() ? "traffic" : "the command " + command));
  return "";
}

// In a burst, each request holds its thread much longer than its usual work takes.
std::optional<PlannedTrial> Agenda::next_delay(PlannedTrial planned,
                                               const std::string& primary) const {
  constexpr double kShortestHold = 0.5;  // seconds
  constexpr double kLongestHold = 1.5;
  constexpr double kHoldPerWork = 30;
  const std::string name = planned.trial.component();
  if (planned.trial.is_step()) {
    const std::optional<double> delay_s = next_step_s(played_, name, staging_);
    return delay_s ? with_delay(staging_, std::move(planned), *delay_s, primary) : std::nullopt;
  }
  for (const std::string& capability : sorted_names(staging_.deployment().probes())) {
    const Ladder ladder = ladder_of(played_, name, capability, staging_);
    if (ladder.passed <= 0) continue;
    const double hold_s =
        std::clamp(kHoldPerWork * staging_.usual_s(capability), kShortestHold, kLongestHold);
    planned.trial.set_burst_of(capability);
    return with_delay(staging_, std::move(planned),
                      std::min(ladder.passed, two_digits(hold_s / ladder.calls)), primary);
  }
  return std::nullopt;
}

bool Agenda::is_needless(const v1::Trial& trial) const {
  if (trial.is_step() || trial.burst() > 0) {
    const auto counts_calls = [&](const PlannedTrial& one) {
      return one.trial.component() == trial.component() && is_short_delay(one.trial);
    };
    return std::ranges::none_of(pending_, counts_calls) && !next_delay({.trial = trial}, "");
  }
  if (trial.kind() == v1::Trial::KIND_HOST) {
    const auto is_its_port = [&](const v1::Trial& other) {
      return other.kind() == v1::Trial::KIND_SILENCE && other.component() == trial.component() &&
             other.copy() == trial.copy();
    };
    return std::ranges::none_of(pending_, is_its_port, &PlannedTrial::trial) &&
           std::ranges::none_of(played_, [&](const PlayedTrial& one) {
             return is_its_port(one.trial()) && one.is_open_ended();
           });
  }
  if (is_crash(trial)) {
    // A balancer can handle a silent copy, and still pass a refusal on.
    const std::string& name = trial.component();
    const v1::Component& spec = staging_.scenario.components().at(name);
    const bool is_balanced =
        !staging_.primary_of(name) && !spec.has_quorum() && !is_store(name, spec);
    return !is_balanced && stay_at(name) == nullptr &&
           std::ranges::none_of(pending_, [&](const PlannedTrial& one) {
             return one.trial.kind() == v1::Trial::KIND_SILENCE &&
                    one.trial.component() == trial.component();
           });
  }
  // After the worst answer, more copies and larger loads could tell nothing new.
  return std::ranges::any_of(played_, [&](const PlayedTrial& one) {
    if (one.trial().component() != trial.component()) return false;
    if (is_refusal(trial)) {
      return one.trial().kind() == v1::Trial::KIND_MAJORITY &&
             std::ranges::all_of(one.seen.capabilities,
                                 [](const auto& entry) { return entry.second.down_s > 0; });
    }
    if (one.trial().kind() != trial.kind()) return false;
    if (trial.kind() == v1::Trial::KIND_LOAD) return has_answer(one.trial(), one.seen);
    const bool may_meet_leader = trial.is_whole_process() && trial.copies() > 2;
    return one.is_open_ended() && !may_meet_leader &&
           trial.copy() != staging_.primary_of(trial.component());
  });
}

std::string Agenda::neighbour_in_the_way(const v1::Trial& trial) const {
  for (const std::string& name : sorted_names(staging_.deployment().components())) {
    const std::vector<StagedCopy> copies = staging_.copies_of(name);
    const auto there = std::ranges::count(
        copies, trial.agent(), [](const StagedCopy& copy) { return copy.member.agent(); });
    if (name == trial.component() || there == 0) continue;
    const bool stays =
        !staging_.primary_of(name) && std::ranges::any_of(played_, [&](const PlayedTrial& one) {
          return one.trial().component() == name && one.trial().kind() == v1::Trial::KIND_SILENCE &&
                 one.is_open_ended();
        });
    if (stays || std::cmp_equal(there, copies.size()))
      return fmt::format("harm from {} would hide the failover", name);
  }
  return "";
}

void Agenda::describe(v1::Measurement& measurement) const {
  measurement.clear_trials();
  for (const PlayedTrial& played : played_) {
    v1::ListedTrial& one = *measurement.add_trials() =
        listed(played.planned, result_text(played, staging_));
    one.set_game_day(played.day.id());
    *one.mutable_observation() = played.day.observation();
  }
  for (const PlannedTrial& planned : pending_) *measurement.add_trials() = listed(planned, "");
  for (const v1::ListedTrial& one : unplayed_) *measurement.add_trials() = one;
  *measurement.mutable_baseline() = staging_.plan.baseline();
  for (const auto& [capability, probe] : staging_.deployment().probes())
    (*measurement.mutable_probe_timeout_s())[capability] = probe.timeout();
  if (staging_.offered.load().rate() > 0) measurement.set_load_rate(staging_.offered.load().rate());
  measurement.set_fault_s(used_s());
  measurement.set_budget_s(budget_s_);
}

std::string result_text(const PlayedTrial& played, const Staging& staging) {
  const v1::Trial& trial = played.trial();
  if (trial.burst() > 0) {
    const Burst burst = burst_of(played, staging);
    return fmt::format("{} were served at once{}", burst.at_once,
                       burst.is_limit ? ", and the others waited" : "");
  }
  std::vector<std::string> parts;
  for (const auto& [capability, seen] : played.seen.capabilities) {
    const double answer = median_of(seen.answers_s);
    if (trial.is_step() && !seen.first_harmed.empty()) {
      const v1::ProbeTest& first = seen.first_harmed.front();
      parts.push_back(fmt::format("{} {} {}", capability, first.is_good() ? "takes" : "fails after",
                                  readable_duration(first.took_s())));
    } else if (is_short_delay(trial) && seen.failed == 0) {
      const double added = answer - staging.usual_s(capability);
      if (added > trial.delay_s() / 2)
        parts.push_back(fmt::format("{} takes {} longer", capability, readable_duration(added)));
    } else if (seen.harmed > 0) {
      parts.push_back(harm_text(capability, seen));
    } else if (is_slower(answer, staging.usual_s(capability))) {
      parts.push_back(fmt::format("{} takes {}", capability, readable_duration(answer)));
    }
  }
  const bool is_majority = trial.kind() == v1::Trial::KIND_MAJORITY;
  if (parts.empty()) {
    const bool is_known = has_answer(trial, played.seen) || trial.kind() == v1::Trial::KIND_LOAD ||
                          (is_majority && played.seen.is_quiet());
    return is_known ? "no harm" : "too few tests";
  }
  std::string text = fmt::to_string(fmt::join(parts, ", "));
  const bool loses_copy = loses_one_copy(trial) || is_majority;
  if (!loses_copy || trial.copies() < 2 || !played.seen.has_harm()) return text;
  return text + (played.is_open_ended()
                     ? ", to the end"
                     : "; the harm ends after " + readable_duration(played.seen.harm_lasts_s()));
}

}  // namespace chokepoint::controller
