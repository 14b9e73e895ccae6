#include "gameday/measure/agenda.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/sorted.h"
#include "gameday/plan/median.h"
#include "gameday/plan/service.h"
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
  if (seen.failed > 0)
    return fmt::format("{} fails {} of {} tests", capability, seen.failed, seen.tests);
  return fmt::format("{} waits in {} of {} tests", capability, seen.harmed, seen.tests);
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

std::optional<PlannedTrial> Agenda::take_next() {
  drop_if([&](const PlannedTrial& one) {
    const bool is_due = one.trial.kind() == v1::Trial::KIND_HOST && is_ready(one);
    return is_due ? neighbour_in_the_way(one.trial) : "";
  });
  const double left = budget_s_ - used_s();
  std::erase_if(pending_, [&](const PlannedTrial& one) {
    if (one.trial.longest_s() <= left) return false;
    add_unplayed(one, "the time budget is used up");
    return true;
  });
  if (pending_.empty()) return std::nullopt;
  // Time is kept for more urgent components. Most trials end early, and a long one makes others
  // needless, so each component counts with its longest.
  const auto leaves_time = [&](const PlannedTrial& planned) {
    std::map<std::string, double> longest;
    for (const PlannedTrial& other : pending_) {
      if (other.urgency >= planned.urgency) continue;
      double& seconds = longest[other.trial.component()];
      seconds = std::max(seconds, other.trial.longest_s());
    }
    double needed = planned.trial.longest_s();
    for (const auto& [component, seconds] : longest) needed += seconds;
    return needed <= left;
  };
  auto next = std::ranges::find_if(
      pending_, [&](const PlannedTrial& one) { return is_ready(one) && leaves_time(one); });
  if (next == pending_.end()) next = pending_.begin();
  PlannedTrial taken = std::move(*next);
  pending_.erase(next);
  return taken;
}

void Agenda::add_unplayed(const PlannedTrial& planned, const std::string& why) {
  unplayed_.push_back(listed(planned, why));
}

void Agenda::drop_if(const std::function<std::string(const PlannedTrial&)>& obstacle) {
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
  const TrialSighting seen = sighting_of(planned.trial, day.observation(), staging_.deployment());
  if (seen.length_s > 0) {
    played_.push_back({.planned = std::move(planned), .day = day, .seen = seen});
  } else {
    add_unplayed(planned, status.reason());
  }
  // They leave no question open, so they are not listed.
  std::vector<PlannedTrial> kept = pending_;
  std::erase_if(kept, [&](const PlannedTrial& one) { return is_needless(one.trial); });
  pending_ = std::move(kept);
  if (users_are_not_back(day.recovery())) return text_of(day.recovery());
  const auto& never_down = staging_.deployment().guards().never_down();
  const bool is_cut_by_limit =
      day.has_guard() && std::ranges::count(never_down, day.guard().capability()) == 0;
  const bool may_go_on = status.state() == v1::GAME_DAY_STATE_INCONCLUSIVE ||
                         (status.state() == v1::GAME_DAY_STATE_ABORTED && is_cut_by_limit);
  return may_go_on ? "" : status.reason();
}

bool Agenda::may_have_moved(const PlannedTrial& planned) const {
  return planned.hits_primary && std::ranges::any_of(played_, [&](const PlayedTrial& one) {
           const bool is_own = one.trial().component() == planned.trial.component();
           return one.trial().kind() == v1::Trial::KIND_HOST ||
                  (is_own &&
                   (one.planned.hits_primary || one.trial().kind() == v1::Trial::KIND_REFUSE));
         });
}

std::optional<PlannedTrial> Agenda::aim(const PlannedTrial& planned, const PrimaryLookup& lookup) {
  if (!may_have_moved(planned)) return planned;
  const std::string& name = planned.trial.component();
  const std::string& command = staging_.deployment().components().at(name).primary();
  std::string agent;
  if (command.empty()) {
    if (const auto reply = lookup.measure_baseline()) agent = primary_in(reply->baseline(), name);
  } else if (const auto located = lookup.locate(command)) {
    agent = located->agent();
  }
  std::optional<PlannedTrial> aimed = aimed_at_primary(staging_, planned, agent);
  if (!aimed) {
    add_unplayed(planned,
                 fmt::format("the primary may have moved, and {} does not show where it is",
                             command.empty() ? "traffic" : "the command " + command));
  }
  return aimed;
}

bool Agenda::is_needless(const v1::Trial& trial) const {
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
  return std::ranges::any_of(played_, [&](const PlayedTrial& one) {
    if (one.trial().kind() != trial.kind() || one.trial().component() != trial.component())
      return false;
    // After the worst answer, other copies and larger loads could tell nothing new.
    return trial.kind() == v1::Trial::KIND_LOAD
               ? has_answer(one.trial(), one.seen)
               : one.is_open_ended() && trial.copy() != staging_.primary_of(trial.component());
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
  measurement.set_fault_s(used_s());
  measurement.set_budget_s(budget_s_);
}

std::string result_text(const PlayedTrial& played, const Staging& staging) {
  const v1::Trial& trial = played.trial();
  std::vector<std::string> parts;
  for (const auto& [capability, seen] : played.seen.capabilities) {
    const double answer = median_of(seen.answers_s);
    if (is_short_delay(trial) && seen.failed == 0) {
      const double added = answer - staging.usual_s(capability);
      if (added > trial.delay_s() / 2)
        parts.push_back(fmt::format("{} takes {} longer", capability, readable_duration(added)));
    } else if (seen.harmed > 0) {
      parts.push_back(harm_text(capability, seen));
    } else if (is_slower(answer, staging.usual_s(capability))) {
      parts.push_back(fmt::format("{} takes {}", capability, readable_duration(answer)));
    }
  }
  if (parts.empty())
    return has_answer(trial, played.seen) || trial.kind() == v1::Trial::KIND_LOAD ? "no harm"
                                                                                  : "too few tests";
  std::string text = fmt::to_string(fmt::join(parts, ", "));
  const bool loses_copy =
      trial.kind() == v1::Trial::KIND_SILENCE || trial.kind() == v1::Trial::KIND_HOST;
  if (!loses_copy || trial.copies() < 2 || !played.seen.has_harm()) return text;
  return text + (played.is_open_ended() ? ", to the end"
                                        : ", for " + readable_duration(played.seen.harm_lasts_s()));
}

}  // namespace chokepoint::controller
