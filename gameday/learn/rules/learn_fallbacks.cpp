// learn_fallbacks of learn.h. A caller with a fallback waits for a silent alternative in each
// request, and then succeeds. One with health checks leaves it after a while.
#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "base/sorted.h"
#include "gameday/learn/rules/learn.h"
#include "gameday/plan/service/median.h"
#include "gameday/plan/service/service.h"
#include "scenarios/model/alternatives.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

// What the trials of the alternatives of one choice have shown.
struct ChoiceTrials {
  std::vector<const PlayedTrial*> shown = {};
  std::size_t waits = 0;  // requests that waited for a silent one, and then succeeded
  bool survives_refusal = false;
  bool fails_on_refusal = false;
  bool fails_on_errors = false;
  bool stays = false;  // harm lasted to the end of a trial
};

void add_silence(const PlayedTrial& played, const Staging& staging, ChoiceTrials& trials) {
  for (const auto& [capability, seen] : played.seen.capabilities) {
    const double usual = staging.usual_s(capability);
    const bool do_all_wait = seen.harmed == 0 && is_slower(median_of(seen.answers_s), usual);
    trials.waits += (do_all_wait ? seen.answers_s : seen.answers_after_s).size();
    trials.stays |= do_all_wait;
  }
}

ChoiceTrials trials_of_choice(const v1::Component& choice, const Lessons& lessons) {
  ChoiceTrials trials;
  for (const PlayedTrial& one : lessons.played) {
    const v1::Trial& trial = one.trial();
    const bool is_used =
        std::ranges::contains(choice.one_of(), trial.component(), &v1::Choice::name) &&
        (choice.one_of(0).has_share() || choice.one_of(0).name() == trial.component());
    if (!is_used || (loses_one_copy(trial) && trial.copies() > 1)) continue;
    const bool fails = one.seen.failed() >= kFewestHarmed;
    if (is_refusal(trial)) {
      trials.fails_on_refusal |= fails;
      trials.survives_refusal |= !fails && stopped_packets(one, lessons.staging).of_probes > 0;
    } else if (trial.kind() == v1::Trial::KIND_ERRORS) {
      trials.fails_on_errors |= fails;
    } else if (trial.kind() == v1::Trial::KIND_SILENCE) {
      add_silence(one, lessons.staging, trials);
      trials.stays |= one.is_open_ended();
    } else {
      continue;
    }
    trials.shown.push_back(&one);
  }
  return trials;
}

void learn_fallback(const std::string& caller, const std::string& name, const ChoiceTrials& trials,
                    MeasuredModel& model) {
  const std::string path = need_path(caller, name);
  const v1::Retry stated = retries_of(model.spec(caller), need_of(model.spec(caller), name));
  const bool is_stated = falls_back(stated, model.spec(name));
  const bool has_waited = std::cmp_greater_equal(trials.waits, kFewestHarmed);
  const auto evidence = [&](const std::string& text) { return evidence_of(trials.shown, text); };
  if (trials.fails_on_refusal) {
    if (is_stated)
      model.set(path + ".retries.next_replica", "false",
                evidence("Requests failed without one alternative."));
    return;
  }
  if (!has_waited && !trials.survives_refusal) return;
  if (!is_stated) {
    model.set({{path + ".retries.attempts", "1"},
               {path + ".retries.backoff", "0s"},
               {path + ".retries.next_replica", "true"}},
              evidence("Requests that met a lost alternative went on to the next."));
  }
  if (trials.fails_on_errors && retries_errors(stated)) {
    std::vector<std::pair<std::string, std::string>> values = {{path + ".retries.errors", "false"}};
    if (!stated.statuses().empty()) values.emplace_back(path + ".retries.statuses", "null");
    model.set(values, evidence("The errors of an alternative reached users."));
  }
}

// Trials are short, so they refute only checks that should have acted within them.
void learn_choice_checks(const std::string& name, const ChoiceTrials& trials,
                         MeasuredModel& model) {
  const v1::HealthCheck check = model.spec(name).health_check();
  if (!trials.stays || check.disabled()) return;
  double longest = 0;
  for (const PlayedTrial* one : trials.shown) longest = std::max(longest, one->seen.length_s);
  const std::string text = fmt::format("Callers kept using a silent alternative of {} for {}.",
                                       name, readable_duration(longest));
  if (model.is_default(name + ".health_check.every") ||
      check.every() * check.misses() + check.timeout() < longest) {
    model.set("components." + name + ".health_check.disabled", "true",
              evidence_of(trials.shown, text));
  } else {
    model.note(text + " Its stated checks take longer; play a longer fault to test them.");
  }
}

}  // namespace

void learn_fallbacks(const Lessons& lessons, MeasuredModel& model) {
  for (const std::string& name : sorted_names(model.scenario().components())) {
    if (!offers_fallbacks(model.spec(name))) continue;
    const ChoiceTrials trials = trials_of_choice(model.spec(name), lessons);
    if (trials.shown.empty()) continue;
    if (const std::string caller = only_caller_of(name, lessons, model.scenario());
        !caller.empty()) {
      learn_fallback(caller, name, trials, model);
    } else {
      model.note(fmt::format("The probes cannot tell which caller of {} has a fallback.", name));
    }
    learn_choice_checks(name, trials, model);
  }
}

}  // namespace chokepoint::controller
