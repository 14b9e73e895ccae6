// learn_waits of learn.h. A ladder encloses the timeout for an answer, and its wait counts the
// attempts. A silent port shows the timeout for a connection.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>

#include "base/sorted.h"
#include "gameday/learn/correction_steps.h"
#include "gameday/learn/measure/ladder.h"
#include "gameday/learn/measure/two_digits.h"
#include "gameday/learn/new_design.h"
#include "gameday/learn/rules/learn.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

constexpr double kUsualAttempts = 3;  // at most, as the rule of Need.retries says

double middle_of(const Span& span) { return (span.least + span.most.value_or(span.least)) / 2; }

Evidence measured(std::vector<const PlayedTrial*> trials, std::string text) {
  if (trials.size() > 1)
    std::erase_if(trials, [](const auto* one) { return !one->trial().is_step(); });
  Evidence evidence = evidence_of(trials, std::move(text));
  evidence.is_counted = true;
  return evidence;
}

class CallWaits {
 public:
  // `patience` has the time that each component is known to be waited for.
  CallWaits(const Lessons& lessons, const std::string& caller, const std::string& callee,
            const std::map<std::string, double>& patience, MeasuredModel& model)
      : lessons_(lessons),
        caller_(caller),
        callee_(callee),
        path_(need_path(caller, callee)),
        capabilities_(capabilities_through(caller, callee, lessons, model.scenario())),
        patience_(patience.contains(caller) ? patience.at(caller) : 0),
        model_(model) {
    for (const std::string& capability : capabilities_) {
      if (front_of(model.scenario(), capability) == caller) patience_ = HUGE_VAL;
      // Calls go to the first alternative, and a delay of the others shows nothing.
      const auto& choices = model.spec(callee).one_of();
      Ladder one = ladder_of(lessons.played, choices.empty() ? callee : choices[0].name(),
                             capability, lessons.staging);
      const auto rank = [](const Ladder& of) {
        return std::tuple(of.cut > 0, of.passed, -of.calls);
      };
      if (one.calls > 0 && (ladder_.calls == 0 || rank(one) > rank(ladder_)))
        ladder_ = std::move(one);
    }
  }

  // Returns how long requests are known to wait for the callee.
  double learn() {
    if (capabilities_.empty()) {
      model_.note(
          fmt::format("The probes cannot tell the calls of {} to {} from those of others, so "
                      "its timeout is unknown.",
                      caller_, callee_));
      return 0;
    }
    const bool has_steps = ladder_.steps.size() > 1 || ladder_.cut > 0;
    if (ladder_.cut > 0) {
      learn_enclosed_timeout();
    } else if (has_steps) {
      set_timeout({ladder_.passed}, measured(ladder_.steps, survived_text() + "."));
    }
    learn_from_silence(has_steps);
    if (ladder_.cut > 0 && ladder_.wait.least <= ladder_.cut)
      return std::max(ladder_.passed, ladder_.wait.least);
    return ladder_.passed * ladder_.calls;
  }

 private:
  const v1::Need& need() const { return need_of(model_.spec(caller_), callee_); }

  std::string survived_text() const {
    return fmt::format("Calls from {} to {} survived a delay of {}", caller_, callee_,
                       readable_duration(ladder_.passed));
  }

  void set_timeout(const Span& span, const Evidence& evidence) {
    model_.narrow(
        path_ + ".timeout", span, evidence,
        model_.is_default(caller_ + ".timeout") ? "" : "components." + caller_ + ".timeout");
  }

  // Of one call, as far as the scenario or an agent's count says.
  std::optional<Span> known_attempts() const {
    if (!need().has_retries() && !model_.spec(caller_).has_retries()) return std::nullopt;
    const double stated = retries_of(model_.spec(caller_), need()).attempts();
    const Span retries =
        model_.stated_at(path_ + ".retries.attempts").value_or(Span{stated, stated});
    return Span{retries.least + 1, retries.most.value_or(retries.least) + 1};
  }

  // Whether the caller itself ended the wait, and not one nearer to the users.
  bool is_own(const Span& wait) const { return wait.most < patience_; }

  void learn_enclosed_timeout() {
    const Span wait = ladder_.wait;
    const double longest = wait.most.value_or(wait.least);
    const Evidence evidence = measured(
        ladder_.steps,
        fmt::format("{}. With {}, it gave up after {}.",
                    ladder_.passed > 0
                        ? survived_text()
                        : fmt::format("Calls from {} to {} survived no delay", caller_, callee_),
                    readable_duration(ladder_.cut), readable_duration(middle_of(wait))));
    // One attempt would have got its answer before the wait ended.
    Span attempts{wait.least > ladder_.cut ? 2.0 : 1.0,
                  ladder_.passed > 0 ? std::floor(longest / ladder_.passed) : 2 * kUsualAttempts};
    const std::optional<Span> known = known_attempts();
    const bool is_counted = known && is_from_trial(model_.scenario(), path_ + ".retries.attempts");
    const bool spans_calls = attempts.least > 1 && ladder_.calls > 1 &&
                             (ladder_.is_answered || wait.least <= ladder_.calls * ladder_.cut);
    const bool ends_request =
        spans_calls && !ladder_.is_answered && !(is_counted && known->least > 1);
    if (ends_request && is_own(wait) && ladder_.passed > 0) {
      // Each call was shorter than the wait, so the caller limits their sum.
      model_.narrow("components." + caller_ + ".deadline", wait, evidence);
      return;
    }
    if (!is_own(wait) || attempts.most < attempts.least || ends_request) {
      model_.note(evidence.text +
                  " That may be the limit of the whole request, so the timeout has "
                  "only a lower bound. To tell, delay the caller too, or look it up.");
      if (ladder_.passed > 0) set_timeout({ladder_.passed}, evidence);
      return;
    }
    if (spans_calls && ladder_.is_answered)
      return set_timeout({ladder_.passed, ladder_.cut}, evidence);
    if (is_counted && known->least > attempts.most) {
      // A retried connection is no retried timeout.
      if (!need().has_retries())
        model_.set(path_ + ".retries.attempts", fmt::format("{}", known->least - 1), evidence);
      model_.set(path_ + ".retries.deadline", format_duration(two_digits(middle_of(wait))),
                 evidence);
    } else if (known && known->most >= attempts.least) {
      if (is_counted) attempts.least = std::max(attempts.least, known->least);
      if (known->most > known->least || known->least > attempts.most)
        model_.narrow(path_ + ".retries.attempts", {attempts.least - 1, *attempts.most - 1},
                      evidence);
    } else if (attempts.least > 1) {
      model_.narrow(path_ + ".retries.attempts", {attempts.least - 1, *attempts.most - 1},
                    evidence);
    }
    const double most = std::min(ladder_.cut, longest / attempts.least);
    set_timeout({ladder_.passed > 0 ? ladder_.passed : most / kUsualAttempts, most}, evidence);
  }

  // The waits at a lost primary are those of its failover.
  void learn_from_silence(bool has_steps) {
    const bool is_for_connection = has_steps && (need().has_connect_timeout() ||
                                                 lessons_.staging.gets_new_connections(callee_));
    if ((ladder_.cut > 0 && !is_for_connection) || lessons_.staging.primary_of(callee_)) return;
    const std::vector<const PlayedTrial*> trials = lessons_.of(callee_, v1::Trial::KIND_SILENCE);
    std::optional<Span> wait;
    for (const PlayedTrial* one : trials) {
      for (const std::string& capability : capabilities_) {
        const CapabilitySighting& seen = one->seen.capabilities.at(capability);
        if (std::ssize(seen.first_harmed) < kFewestHarmed ||
            lessons_.staging.round_trips(callee_, capability) == 0 ||
            has_waited_for_election(model_.spec(callee_), *one, seen))
          continue;
        const Span own = waits_of(seen.first_harmed, lessons_.staging.usual_s(capability));
        wait = wait ? Span{std::min(wait->least, own.least), std::max(wait->most, own.most)} : own;
      }
    }
    if (!wait || wait->least <= 0) return;
    const bool is_like_answers =
        ladder_.cut > 0 && wait->least <= ladder_.wait.most && ladder_.wait.least <= wait->most;
    const bool has_others = lessons_.staging.copies_of(callee_).size() > 1;
    if (is_like_answers && !need().has_connect_timeout()) return;
    // Calls have survived a longer wait, so something else than their timeout ended this one.
    if (has_steps && !is_for_connection && (wait->most < ladder_.passed || !is_own(*wait))) return;
    Evidence evidence =
        evidence_of(trials, fmt::format("Requests waited {} for a silent {}.",
                                        readable_duration(middle_of(*wait)), callee_));
    Span span = *wait;
    if (!is_own(span)) span.most.reset();
    // Without another copy, a request waits for each attempt.
    if (!has_others)
      span.least /=
          known_attempts().value_or(Span{1, kUsualAttempts}).most.value_or(kUsualAttempts);
    if (is_for_connection) return model_.narrow(path_ + ".connect_timeout", span, evidence);
    if (has_steps) evidence.text = survived_text() + ". " + evidence.text;
    evidence.is_counted = has_steps;
    span.least = std::max(span.least, std::min(ladder_.passed, span.most.value_or(HUGE_VAL)));
    set_timeout(span, evidence);
  }

  const Lessons& lessons_;
  const std::string caller_;
  const std::string callee_;
  const std::string path_;
  const std::vector<std::string> capabilities_;
  double patience_;  // of the callers of the caller
  MeasuredModel& model_;
  Ladder ladder_;
};

}  // namespace

void learn_waits(const Lessons& lessons, MeasuredModel& model) {
  std::map<std::string, double> patience;
  for (const std::string& callee : callers_first(model.scenario())) {
    for (const std::string& caller : callers_of(callee, lessons, model.scenario())) {
      const double seconds = CallWaits(lessons, caller, callee, patience, model).learn();
      double& least = patience.try_emplace(callee, seconds).first->second;
      least = std::min(least, seconds);
    }
  }
}

}  // namespace chokepoint::controller
