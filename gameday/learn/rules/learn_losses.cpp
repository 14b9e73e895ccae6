// learn_losses of learn.h. The probes see only how long a lost copy harms users. Whether health
// checks, an election or the callers themselves take that time is not known.
#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "base/sorted.h"
#include "gameday/learn/new_design.h"
#include "gameday/learn/rules/learn.h"
#include "gameday/learn/rules/losses.h"
#include "scenarios/model/lost_replicas.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

using Trials = std::vector<const PlayedTrial*>;
using Values = std::vector<std::pair<std::string, std::string>>;

constexpr double kShortestCheck = 0.1;  // seconds
constexpr double kFastCheck = 1;        // seconds, also as a timeout
// Seconds in which usual health checks take a copy back: HAProxy needs two checks, 2 s apart.
constexpr double kSlowestRise = 8;
// Linux's TCP and gRPC pause for up to two minutes between two attempts to reach a peer.
constexpr double kLongestBackoff = 120;

bool has_stopped_nothing(const PlayedTrial& trial) {
  const auto is_idle = [](const v1::InjectionImpact& one) {
    return !counts_calls(one) || (one.has_count() && one.count() == 0);
  };
  return !trial.day.impacts().empty() && std::ranges::all_of(trial.day.impacts(), is_idle);
}

// A trial times how long callers stay away from a single server, but not what makes them leave.
void note_breaker(const Lessons& lessons, const std::string& name, MeasuredModel& model) {
  if (lessons.staging.copies_of(name).size() > 1) return;
  double away_s = 0;
  for (const PlayedTrial& one : lessons.played) {
    if (one.trial().component() == name && one.shunned_s)
      away_s = std::max(away_s, one.shunned_s->least - one.seen.length_s);
  }
  std::vector<std::string> callers = callers_of(name, lessons, model.scenario());
  std::erase_if(callers, [&](const std::string& one) {
    return model.spec(one).has_breaker() || need_of(model.spec(one), name).has_breaker();
  });
  if (away_s < kSlowestRise || callers.empty()) return;
  model.note(
      fmt::format("Callers skipped {} for at least {} after it was back. The variant lacks that, "
                  "so it predicts "
                  "too early a recovery. Write a 'breaker' at the need of {}.",
                  name, readable_duration(away_s), fmt::join(callers, " or ")));
}

class LossLearner {
 public:
  LossLearner(const Lessons& lessons, std::string name, MeasuredModel& model)
      : lessons_(lessons),
        name_(std::move(name)),
        path_("components." + name_),
        model_(model),
        copies_(lessons.staging.copies_of(name_)),
        primary_(lessons.staging.primary_of(name_)),
        losses_(lessons, name_) {}

  void learn() {
    if (copies_.size() < 2) return;
    const Trials hosts = lessons_.of(name_, v1::Trial::KIND_HOST);
    Trials trials;
    for (const PlayedTrial* one : lessons_.of(name_, v1::Trial::KIND_SILENCE)) {
      if (primary_ && one->trial().copy() != *primary_ && model_.spec(name_).has_standby()) {
        learn_synchronous(*one);
      } else if (one->trial().copy() == primary_ && !hosts.empty() && hosts[0]->seen.is_quiet()) {
        model_.note(
            fmt::format("The silence of {} harmed users for all of {}. The variant has the "
                        "failover after the loss of its host, which is faster.",
                        lessons_.staging.busy_name(name_), readable_duration(one->seen.length_s)));
      } else {
        trials.push_back(one);
      }
    }
    trials.insert(trials.end(), hosts.begin(), hosts.end());
    Trials open = trials;
    std::erase_if(open, [](const PlayedTrial* one) {
      return !one->is_open_ended() || one->seen.harmed() < kFewestHarmed;
    });
    if (!open.empty()) return learn_stay(open);
    const PlayedTrial* crash = losses_.crash;
    if (crash != nullptr && crash->seen.failed() >= kFewestHarmed) {
      if (crash->is_open_ended()) return learn_stay({crash});
      trials.push_back(crash);
    }
    // Only a copy that was in use and wholly lost can show that a loss is harmless.
    const bool is_quorum = model_.spec(name_).has_quorum();
    std::erase_if(trials, [&](const PlayedTrial* one) {
      const bool is_used =
          copies_[one->trial().copy()].reach == v1::REACH_REACHED && !has_stopped_nothing(*one);
      const bool is_real = one->trial().is_whole_process() && (is_used || is_quorum);
      return !one->seen.is_quiet() || (!is_real && one->seen.harmed() < kFewestHarmed);
    });
    const bool has_harm =
        std::ranges::any_of(trials, [](const PlayedTrial* one) { return one->seen.has_harm(); });
    if (has_harm && !is_quorum)
      std::erase_if(trials, [](const PlayedTrial* one) { return !one->seen.has_harm(); });
    if (trials.empty() || (!has_harm && !is_required(name_, lessons_, model_.scenario()))) return;
    if (has_harm || !primary_) return learn_recovery(trials);
    if (std::ranges::none_of(trials, [](const auto* one) { return one->planned.hits_primary; }))
      return;
    // No failover is instant, and the loss of another component can move a primary.
    model_.note(
        fmt::format("The silence of {} harmed nobody, so the fault may have missed it. "
                    "Measure it again with --only {}.",
                    lessons_.staging.busy_name(name_), name_));
  }

 private:
  std::vector<std::string> staying_callers() const {
    std::vector<std::string> callers = callers_of(name_, lessons_, model_.scenario());
    std::erase_if(callers, [&](const std::string& caller) {
      return !can_stay_with_lost(model_.spec(caller), need_of(model_.spec(caller), name_),
                                 model_.spec(name_));
    });
    return callers;
  }

  void learn_synchronous(const PlayedTrial& trial) {
    if (trial.seen.harmed() < kFewestHarmed) return;
    model_.set({{path_ + ".standby.sync", "true"},
                {path_ + ".standby.optional", trial.is_open_ended() ? "false" : "true"}},
               evidence_of({&trial}, fmt::format("A silent standby of {} harmed users.", name_)));
  }

  void learn_stay(const Trials& trials) {
    double seconds = 0;
    for (const PlayedTrial* one : trials) seconds = std::max(seconds, one->seen.harm_lasts_s());
    Evidence evidence = evidence_of(
        trials, fmt::format("A {} copy of {} still harmed users when the fault ended, after {}.",
                            trials[0] == losses_.crash ? "crashed" : "silent", name_,
                            readable_duration(seconds)));
    note_waits_for_crash();
    if (learn_stay_by_checks(trials, seconds, evidence)) return;
    if (losses_.crash != nullptr && losses_.crash->seen.is_quiet()) {
      model_.note(crash_text() +
                  " The variant has the longer harm of a silent copy, so it can be too "
                  "pessimistic for a crash" +
                  (may_have_spared_leader() ? " of a follower." : "."));
    }
    const std::vector<std::string> callers = staying_callers();
    if (callers.empty() && redirects_callers(model_.spec(name_))) {
      // Users have no `leaves_after`.
      const std::string every = path_ + ".health_check.every";
      model_.set({{every, model_.span_text(every, {.least = seconds})},
                  {path_ + ".health_check.misses", "2"}},
                 evidence);
    } else if (callers.empty() && !model_.spec(name_).health_check().disabled()) {
      model_.note(evidence.text + " The scenario has no field for that.");
    }
    evidence.text += " A caller that waits so long can also be slow to notice the return.";
    const Span late{0, std::max(kLongestBackoff, trials.back()->day.recovery().back_after_s())};
    for (const std::string& caller : callers) {
      model_.narrow(need_path(caller, name_) + ".leaves_after", {.least = seconds}, evidence);
      model_.narrow(need_path(caller, name_) + ".returns_after", late, evidence);
    }
  }

  // Simulated callers that stay with a lost leader lose all their calls, also if it refuses them.
  // Checks that wait long for a silent copy describe callers that lose only its share.
  bool learn_stay_by_checks(const Trials& trials, double seconds, Evidence evidence) {
    if (!model_.spec(name_).has_quorum() || has_own_checks()) return false;
    const bool is_crash_left = losses_.crash != nullptr && losses_.crash->seen.is_quiet();
    const bool are_answered = std::ranges::all_of(
        trials, [](const PlayedTrial* one) { return one->seen.failed() < kFewestHarmed; });
    const bool are_soon_back = std::ranges::all_of(trials, [](const PlayedTrial* one) {
      return one->day.recovery().back_after_s() < kShortestQuiet;
    });
    if (!are_answered && !(is_crash_left && losses_.do_callers_spread() && are_soon_back))
      return false;
    const std::string every = path_ + ".health_check.every";
    Span interval{.least = seconds};
    if (is_crash_left) {
      interval = {kShortestCheck, std::max(kFastCheck, losses_.crash->seen.harm_lasts_s())};
      evidence.text += " " + crash_text();
      evidence.game_days.push_back(losses_.crash->day.id());
    }
    Values values = checks(model_.span_text(every, interval), 2, {.least = seconds});
    for (const std::string& caller : staying_callers())
      values.emplace_back(need_path(caller, name_) + ".leaves_after", "0s");
    return model_.set(values, evidence);
  }

  void note_waits_for_crash() {
    if (losses_.crash == nullptr) return;
    for (const auto& [capability, seen] : losses_.crash->seen.capabilities) {
      if (std::cmp_less(seen.answers_after_s.size(), kFewestHarmed) ||
          has_waited_for_election(model_.spec(name_), *losses_.crash, seen))
        continue;
      model_.note(fmt::format(
          "{} waited up to {} while a copy of {} was down. Simulated callers notice a crash at "
          "once, so the predicted p95 is too good for it.",
          capability, readable_duration(std::ranges::max(seen.answers_after_s)), name_));
    }
  }

  // The crash repeats the loss of a silent copy, after which another one leads.
  bool may_have_spared_leader() const {
    const v1::Component& spec = model_.spec(name_);
    return (spec.has_quorum() || spec.has_standby()) &&
           losses_.crash->seen.harmed() < kFewestHarmed;
  }

  std::string crash_text() const {
    if (may_have_spared_leader())
      return fmt::format(
          "The copy of {} that was down was probably a follower, so the harm of a crashed leader "
          "was not measured.",
          name_);
    const double seconds = losses_.crash->seen.harm_lasts_s();
    return fmt::format("A copy of {} that was down harmed {}.", name_,
                       seconds > 0 ? "users for " + readable_duration(seconds) : "nobody");
  }

  void learn_recovery(Trials trials) {
    note_missing_proxy(trials);
    // The election stands for the loss of a known leader.
    const bool is_led = model_.spec(name_).has_quorum() && losses_.does_busy_copy_lead();
    if (is_led) std::erase_if(trials, [](const auto* one) { return one->planned.hits_primary; });
    if (trials.empty()) return;
    std::vector<double> times;
    for (const PlayedTrial* one : trials) times.push_back(one->seen.harm_lasts_s());
    const auto [shortest, longest] = std::ranges::minmax(times);
    const v1::Component spec = model_.spec(name_);
    Evidence evidence =
        evidence_of(trials, longest <= 0 ? fmt::format("A silent {}copy of {} harmed nobody.",
                                                       is_led ? "idle " : "", name_)
                                         : fmt::format("A lost {} of {} harmed users for {}.",
                                                       spec.has_standby() ? "primary" : "copy",
                                                       name_, durations_text(shortest, longest)));
    if (spec.fail_open() || spec.has_shard_size() || !has_replicas(spec))
      return model_.note(evidence.text);
    if (learn_ejection(trials, longest, evidence)) return;
    if (longest > 0 && !spec.has_standby())
      evidence.text += " Only that time is measured; the fields divide it up.";
    Span leaves{shortest / kCheckPhase, std::max(kFastCheck, kCheckPhase * longest)};
    if (spec.has_standby()) {
      learn_takeover(leaves, longest, evidence);
    } else if (spec.has_quorum() && is_led && longest <= 0) {
      model_.set(path_ + ".quorum.leader_only", "true", evidence);
      return;
    } else if ((learn_checks(shortest, longest, evidence) || is_led) && spec.has_quorum()) {
      leaves = {0, 0};  // the checks and the election explain all harm
    }
    for (const std::string& caller : staying_callers()) {
      const std::string path = need_path(caller, name_) + ".leaves_after";
      model_.set(path, model_.span_text(path, leaves), evidence);
    }
  }

  // Callers that leave a copy with their first failed calls, and come back long after its return,
  // go by their own requests and not by health checks.
  bool learn_ejection(const Trials& trials, double harm_s, Evidence evidence) {
    const v1::Component& spec = model_.spec(name_);
    if (primary_ || spec.has_quorum() || spec.has_standby() || has_own_checks()) return false;
    Span away{HUGE_VAL, 0};
    int harmed = 0;
    for (const PlayedTrial* one : trials) {
      double wait_s = 0;
      for (const auto& [capability, seen] : one->seen.capabilities) {
        for (const v1::ProbeTest& test : seen.first_harmed)
          wait_s = std::max(wait_s, test.took_s());
      }
      const std::optional<Span>& shunned = one->shunned_s;
      if (!shunned || !shunned->most || shunned->least < one->seen.length_s + kSlowestRise ||
          one->seen.harm_lasts_s() > wait_s + kFastCheck)
        return false;
      // The last call that fails can start the time again.
      away = {std::min(away.least, shunned->least - harm_s - wait_s),
              std::max(away.most, shunned->most)};
      harmed = std::max(harmed, one->seen.harmed());
    }
    evidence.text += fmt::format(
        " That is the wait of one call, and callers came back only after {}, so they eject it.",
        readable_duration(away.most.value_or(0)));
    const std::string path = path_ + ".ejects";
    if (spec.has_ejects() && !is_from_trial(model_.scenario(), path + ".for")) {
      model_.narrow(path + ".for", away, evidence);
      return true;
    }
    model_.set(
        {{path + ".after", model_.span_text(path + ".after", {1, static_cast<double>(harmed)})},
         {path + ".for", model_.span_text(path + ".for", away)}},
        evidence);
    return true;
  }

  // Simulated users do not try another copy, so they fail where real ones wait.
  void note_missing_proxy(const Trials& trials) {
    if (!lessons_.staging.is_front(name_)) return;
    const auto were_answered = [](const auto& entry) {
      return !entry.second.answers_after_s.empty();
    };
    if (std::ranges::none_of(trials, [&](const PlayedTrial* one) {
          return std::ranges::any_of(one->seen.capabilities, were_answered);
        }))
      return;
    model_.note(fmt::format(
        "Requests that met a silent copy of {} were answered late, but the scenario counts them as "
        "failed, so "
        "its p95 is too good. Add the proxy in front of {} as a component, and measure again.",
        name_, name_));
  }

  bool has_own_checks() const {
    return !model_.is_default(name_ + ".health_check.every") &&
           !is_from_trial(model_.scenario(), path_ + ".health_check.every");
  }

  // The time that the health checks of the scenario need. Nothing if it states none.
  std::optional<Span> detection() const {
    const v1::HealthCheck& check = model_.spec(name_).health_check();
    if (check.disabled() || !has_own_checks()) return std::nullopt;
    return Span{(check.misses() - 1) * check.every() + check.timeout(),
                check.misses() * check.every() + check.timeout()};
  }

  Values checks(const std::string& every, int misses, const Span& timeout) const {
    Values values = {{path_ + ".health_check.every", every},
                     {path_ + ".health_check.misses", std::to_string(misses)},
                     {path_ + ".health_check.timeout",
                      model_.span_text(path_ + ".health_check.timeout", timeout)}};
    if (model_.spec(name_).health_check().disabled())
      values.emplace_back(path_ + ".health_check.disabled", "false");
    return values;
  }

  // False if the stated ones stay.
  bool learn_checks(double shortest, double longest, const Evidence& evidence) {
    const std::optional<Span> stated = detection();
    // Slower callers have their own field.
    const bool is_late = stated && longest > stated->most.value_or(longest) + kFastCheck &&
                         staying_callers().empty();
    if (stated && stated->least <= shortest + kFastCheck && !is_late) return false;
    const double timeout = std::min(model_.spec(name_).health_check().timeout(), kFastCheck);
    // No check waits longer than the harm lasted, and nothing else is known about its timeout.
    const Span every{std::max(kShortestCheck, (shortest - timeout) / kUsualMisses),
                     std::max(kShortestCheck, (longest - timeout) / (kUsualMisses - 1))};
    return model_.set(checks(model_.span_text(path_ + ".health_check.every", every), kUsualMisses,
                             {timeout, std::max(timeout, shortest)}),
                      evidence);
  }

  // The takeover gets what stated health checks do not explain, or else the whole time.
  void learn_takeover(const Span& span, double observed, const Evidence& evidence) {
    const v1::Component& spec = model_.spec(name_);
    const std::optional<Span> checked = detection();
    const bool is_whole = !checked || checked->least > observed;
    const double checked_s = is_whole ? 0 : checked->least;
    const std::string takes = path_ + ".standby.takes";
    const double least = std::max(0.0, span.least - checked_s);
    Values values = {
        {takes,
         model_.span_text(takes, {least, std::max(least, span.most.value_or(0) - checked_s)})},
        {path_ + ".standby.automatic", "true"}};
    if (is_whole != spec.standby().includes_detection())
      values.emplace_back(path_ + ".standby.includes_detection", is_whole ? "true" : "false");
    if (spec.health_check().disabled())
      values.emplace_back(path_ + ".health_check.disabled", "false");
    model_.set(values, evidence);
  }

  const Lessons& lessons_;
  const std::string name_;
  const std::string path_;
  MeasuredModel& model_;
  const std::vector<StagedCopy> copies_;
  const std::optional<std::size_t> primary_;
  const Losses losses_;
};

}  // namespace

void learn_losses(const Lessons& lessons, MeasuredModel& model) {
  for (const std::string& name : sorted_names(model.scenario().components())) {
    LossLearner(lessons, name, model).learn();
    note_breaker(lessons, name, model);
  }
}

}  // namespace chokepoint::controller
