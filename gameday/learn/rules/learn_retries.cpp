// learn_retries of learn.h. Proxies such as HAProxy and nginx retry a failed connection, and pass
// an error on. So only a trial with errors can show that errors are retried.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "gameday/learn/measure/two_digits.h"
#include "gameday/learn/new_design.h"
#include "gameday/learn/rules/learn.h"
#include "scenarios/model/calls.h"
#include "scenarios/model/http_errors.h"

namespace chokepoint::controller {
namespace {

using Trials = std::vector<const PlayedTrial*>;

constexpr double kAboutWhole = 0.25;  // attempts
constexpr double kMostAttempts = 20;

// Of the only caller of a component.
class RetryLearner {
 public:
  RetryLearner(const Lessons& lessons, std::string caller, std::string callee, MeasuredModel& model)
      : lessons_(lessons),
        caller_(std::move(caller)),
        callee_(std::move(callee)),
        path_(need_path(caller_, callee_) + ".retries"),
        model_(model),
        stated_(stated_retries()) {}

  void learn_attempts() {
    if (lessons_.staging.copies_of(callee_).size() < 2) return count_refused_attempts();
    if (need().optional() || lessons_.staging.primary_of(callee_)) return;
    Trials trials = lessons_.of(callee_, v1::Trial::KIND_SILENCE);
    const v1::Component& spec = model_.spec(callee_);
    int failed = 0;
    std::size_t answered = 0;
    for (const PlayedTrial* one : trials) {
      for (const auto& [capability, seen] : one->seen.capabilities) {
        // A test that only the probe gave up on says nothing about what the caller does next.
        failed += static_cast<int>(seen.errors_after_s.size());
        answered += has_waited_for_election(spec, *one, seen) ? 0 : seen.answers_after_s.size();
      }
    }
    const Trials crashes = lessons_.of(callee_, is_crash);
    // Callers that stayed with the silent copy have no check that could spare them a crashed one.
    const bool has_stayed = std::ranges::any_of(trials, &PlayedTrial::is_open_ended);
    if (!has_stayed && !crashes.empty() && crashes[0]->seen.failed() >= kFewestHarmed) {
      trials = crashes;
      failed = crashes[0]->seen.failed();
      answered = 0;
    }
    const bool hides_crash = has_stayed && !crashes.empty() && !spec.has_quorum() &&
                             crashes[0]->seen.is_quiet() && crashes[0]->seen.failed() == 0;
    if (hides_crash && failed == 0) trials = crashes;
    if (failed >= kFewestHarmed &&
        (stated_.next_replica() || std::cmp_greater_equal(failed, answered))) {
      model_.set(
          path_ + ".attempts", "0",
          evidence_of(trials,
                      fmt::format("Requests failed although other copies of {} worked.", callee_)));
    } else if (failed == 0 && (hides_crash || std::cmp_greater_equal(answered, kFewestHarmed)) &&
               !stated_.next_replica()) {
      std::vector<std::pair<std::string, std::string>> values = {
          {path_ + ".attempts", std::to_string(std::max(1U, stated_.attempts()))}};
      // It changes nothing beside a quorum.
      if (!spec.has_quorum()) values.emplace_back(path_ + ".next_replica", "true");
      model_.set(values,
                 evidence_of(trials, fmt::format("Requests that met a lost copy of {} got an "
                                                 "answer from another.",
                                                 callee_)));
    }
  }

  void learn_errors() {
    const Span attempts = model_.stated_at(path_ + ".attempts").value_or(Span());
    if (retries().attempts() == 0 && attempts.most.value_or(0) <= 0) return;
    const Trials trials = lessons_.of(callee_, v1::Trial::KIND_ERRORS);
    const std::optional<bool> seen = trials.empty() ? std::nullopt : retries_errors(*trials[0]);
    if (seen) {
      write_errors(*seen, evidence_of(trials, fmt::format("Errors of {} were {}retried.", callee_,
                                                          *seen ? "" : "not ")));
    } else if (is_from_trial(model_.scenario(), path_ + ".attempts") && !retries().has_errors()) {
      // Without the field, a scenario says that they are.
      write_errors(
          stated_.errors(),
          {.text = stated_.has_errors()
                       ? fmt::format("The scenario says whether {} retries errors.", caller_)
                       : fmt::format(
                             "No trial showed that errors of {} are retried, so they count "
                             "as final.{}",
                             callee_,
                             trials.empty() ? " If it speaks HTTP, enrol it with --http." : "")});
    }
  }

 private:
  const v1::Need& need() const { return need_of(model_.spec(caller_), callee_); }
  const v1::Retry& retries() const { return retries_of(model_.spec(caller_), need()); }

  v1::Retry stated_retries() const {
    const v1::Component& written = lessons_.staging.scenario.components().at(caller_);
    const auto need = std::ranges::find(written.needs(), callee_, &v1::Need::name);
    return need == written.needs().end() ? written.retries() : retries_of(written, *need);
  }

  void write_errors(bool are_retried, const Evidence& evidence) {
    std::vector<std::pair<std::string, std::string>> values;
    // The retries of a need replace those of its caller.
    if (!need().has_retries()) {
      if (are_retried == chokepoint::retries_errors(stated_)) return;
      values.emplace_back(path_ + ".attempts", std::to_string(stated_.attempts()));
      if (stated_.next_replica()) values.emplace_back(path_ + ".next_replica", "true");
    }
    if (!need().retries().statuses().empty()) {
      if (are_retried == chokepoint::retries_errors(stated_)) return;
      values.emplace_back(path_ + ".statuses", "null");
    }
    values.emplace_back(path_ + ".errors", are_retried ? "true" : "false");
    model_.set(values, evidence);
  }

  // Nothing if too few calls of the probes got an error.
  std::optional<bool> retries_errors(const PlayedTrial& trial) const {
    if (trial.trial().agent().empty()) {
      const std::optional<double> attempts = attempts_in(trial);
      return attempts ? std::optional(*attempts > 1 + kAboutWhole) : std::nullopt;
    }
    if (trial.seen.failed() >= kFewestHarmed) return false;
    // The calls of the probes may have passed the fault.
    if (std::ranges::any_of(trial.day.impacts(),
                            [](const auto& one) { return one.spared_connections() > 0; }))
      return std::nullopt;
    const bool has_met_errors = !lessons_.staging.offered.has_load() &&
                                stopped_packets(trial, lessons_.staging).of_probes >= kFewestHarmed;
    const bool are_hidden = trial.seen.failed() == 0 && has_answer(trial.trial(), trial.seen) &&
                            is_required(callee_, lessons_, model_.scenario());
    return has_met_errors && are_hidden ? std::optional(true) : std::nullopt;
  }

  bool are_errors_retried_elsewhere() const {
    return std::ranges::any_of(model_.scenario().components(), [&](const auto& entry) {
      return std::ranges::any_of(entry.second.needs(), [&](const v1::Need& other) {
        const v1::Retry& outer = retries_of(entry.second, other);
        return other.name() == caller_ && outer.attempts() > 0 && chokepoint::retries_errors(outer);
      });
    });
  }

  // For each request, in a trial in which an agent counted each attempt and let none succeed.
  std::optional<double> attempts_in(const PlayedTrial& trial) const {
    if (lessons_.staging.offered.has_load() || are_errors_retried_elsewhere()) return std::nullopt;
    // A count of connections includes the idle ones of a pool.
    const auto counts_attempts = [](const v1::InjectionImpact& one) {
      return counts_calls(one) && one.unit() != "connections";
    };
    if (std::ranges::none_of(trial.day.impacts(), counts_attempts)) return std::nullopt;
    double calls = 0;
    for (const auto& [capability, seen] : trial.seen.capabilities) {
      const std::optional<double> trips = lessons_.staging.round_trips(callee_, capability);
      if (!trips || (need().optional() && calls_per_request(need(), capability) > 1))
        return std::nullopt;
      calls += *trips > 0 ? seen.tests : 0;
    }
    const StoppedPackets stopped = stopped_packets(trial, lessons_.staging);
    if (calls <= 0 || stopped.background > kAboutWhole * calls) return std::nullopt;
    const double attempts = stopped.of_probes / calls;
    if (attempts < 1 - kAboutWhole || attempts > kMostAttempts) return std::nullopt;
    return attempts;
  }

  void count_refused_attempts() {
    const Trials trials = lessons_.of(callee_, is_refusal);
    const std::optional<double> attempts = trials.empty() ? std::nullopt : attempts_in(*trials[0]);
    if (!attempts) return;
    const Span span{std::floor(*attempts + kAboutWhole) - 1,
                    std::ceil(*attempts - kAboutWhole) - 1};
    const std::string text =
        *span.most == 0
            ? fmt::format("Refused calls to {} were not retried.", callee_)
            : fmt::format("Agents counted {:g} connection attempts to {} for each request.",
                          two_digits(*attempts), callee_);
    Evidence evidence = evidence_of(trials, text);
    evidence.is_counted = true;
    model_.narrow(path_ + ".attempts", span, evidence);
  }

  const Lessons& lessons_;
  const std::string caller_;
  const std::string callee_;
  const std::string path_;
  MeasuredModel& model_;
  const v1::Retry stated_;  // before this measurement
};

}  // namespace

void learn_retries(const Lessons& lessons, MeasuredModel& model) {
  for (const std::string& name : callers_first(model.scenario())) {
    if (std::string caller = only_caller_of(name, lessons, model.scenario()); !caller.empty())
      RetryLearner(lessons, std::move(caller), name, model).learn_attempts();
  }
}

// Callees first, because errors that only count as final may have multiplied their attempts.
void learn_retried_errors(const Lessons& lessons, MeasuredModel& model) {
  std::vector<std::string> names = callers_first(model.scenario());
  std::ranges::reverse(names);
  for (const std::string& name : names) {
    if (std::string caller = only_caller_of(name, lessons, model.scenario()); !caller.empty())
      RetryLearner(lessons, std::move(caller), name, model).learn_errors();
  }
}

}  // namespace chokepoint::controller
