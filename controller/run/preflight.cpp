#include "controller/run/preflight.h"

#include <fmt/format.h>

#include <algorithm>
#include <future>
#include <optional>
#include <random>
#include <set>

#include "base/sorted.h"
#include "controller/probes/command_run.h"
#include "controller/probes/one_line.h"
#include "controller/run/injections.h"
#include "controller/run/load_generator.h"
#include "gameday/plan/faults/actions.h"

namespace chokepoint::controller {
namespace {

constexpr double kToAnswer = 10;      // seconds that agents have to say what they would do
constexpr double kToLook = 45;        // seconds to list thousands of pods, or for a command's check
constexpr double kLongestTrial = 12;  // seconds for one test of try_requests
constexpr std::size_t kMostSaid = 8;  // mistakes of a plan that are told one by one
constexpr std::size_t kLongestMistake = 400;  // bytes: all of them go into headers of 8 kB
constexpr std::size_t kMostProblems = 1000;   // in a reply

Code code_of(v1::OutcomeCode code) {
  switch (code) {
    case v1::OUTCOME_CODE_NOT_FOUND:
      return Code::not_found;
    case v1::OUTCOME_CODE_CONFLICT:
      return Code::conflict;
    case v1::OUTCOME_CODE_DENIED:
      return Code::denied;
    case v1::OUTCOME_CODE_UNAVAILABLE:
      return Code::unavailable;
    case v1::OUTCOME_CODE_TIMED_OUT:
      return Code::timed_out;
    case v1::OUTCOME_CODE_NOT_REVERTED:
    case v1::OUTCOME_CODE_PENDING:
      return Code::not_reverted;
    case v1::OUTCOME_CODE_UNSPECIFIED:
    case v1::OUTCOME_CODE_DONE:
    case v1::OUTCOME_CODE_INVALID_INPUT:
    case v1::OUTCOME_CODE_ENDED:
    case v1::OutcomeCode_INT_MIN_SENTINEL_DO_NOT_USE_:
    case v1::OutcomeCode_INT_MAX_SENTINEL_DO_NOT_USE_:
      return Code::invalid_input;
  }
  return Code::invalid_input;
}

std::optional<Error> try_request(const std::string& what, const v1::Probe& probe, Asker& asker) {
  Answer answer = asker.ask();
  if (!answer.is_good && probe.failures() > 1) answer = asker.ask();
  if (answer.is_good) return std::nullopt;
  return failing_request(what, answer);
}

}  // namespace

Error failing_request(const std::string& what, const Answer& answer) {
  return {
      .code = Code::unavailable,
      .message = fmt::format("{} fails: {}", what, answer.text),
      .hint = "repair the staging system, or the request in the configuration of the controller"};
}

Previews ask_for_previews(Registry& registry, const std::string& id, const v1::GameDayPlan& plan) {
  std::vector<std::pair<std::string, v1::ToAgent>> orders;
  std::random_device random;
  const unsigned turn = random();  // agents answer an order that they know from memory
  for (const v1::PlannedInjection& planned : plan.injections()) {
    v1::ToAgent order;
    order.set_order(fmt::format("{}-{}/plan-{:08x}", id, planned.id(), turn));
    set_fault(planned, *order.mutable_plan());
    orders.emplace_back(planned.agent(), order);
  }
  const bool must_look = plan.deployment().has_cluster() || !plan.deployment().commands().empty();
  const auto outcomes = registry.ask(orders, must_look ? kToLook : kToAnswer);
  Previews previews;
  std::set<std::string> missing;
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    const v1::PlannedInjection& planned = plan.injections(static_cast<int>(i));
    if (!outcomes[i]) {
      if (missing.insert(planned.agent()).second) previews.errors.push_back(outcomes[i].error());
      continue;
    }
    if (outcomes[i]->code() != v1::OUTCOME_CODE_DONE) {
      previews.errors.push_back({.code = code_of(outcomes[i]->code()),
                                 .message = fmt::format("{} on {}: {}", planned.id(),
                                                        planned.agent(), outcomes[i]->message()),
                                 .hint = outcomes[i]->hint()});
      continue;
    }
    v1::InjectionPreview& preview = previews.accepted.emplace_back();
    preview.set_id(planned.id());
    preview.set_object(outcomes[i]->object());
    preview.set_bytes(outcomes[i]->bytes());
    *preview.mutable_lines() = outcomes[i]->plan();
  }
  return previews;
}

PlanRequests prepare_requests(const v1::Deployment& deployment,
                              const v1::ControllerConfig& config) {
  PlanRequests requests;
  const auto prepare = [&](const auto& probes, Askers& askers) {
    for (const std::string& name : sorted_names(probes)) {
      auto asker = make_asker(name, probes.at(name), config);
      if (asker) {
        askers[name] = *std::move(asker);
      } else {
        requests.errors.push_back(asker.error());
      }
    }
  };
  prepare(deployment.probes(), requests.probes);
  prepare(deployment.guards().checks(), requests.checks);
  if (!config.has_load()) return requests;
  if (Status runnable = check_command(config.load().command()); !runnable) {
    requests.errors.push_back({.code = runnable.error().code,
                               .message = "the load command: " + runnable.error().message,
                               .hint = "correct 'load' in the configuration of the controller"});
  }
  return requests;
}

std::vector<Error> try_requests(const v1::Deployment& deployment, const PlanRequests& requests) {
  std::vector<std::future<std::optional<Error>>> trials;
  const auto start = [&](const char* kind, const auto& probes, const Askers& askers) {
    for (const auto& [name, asker] : askers) {
      if (probes.at(name).timeout() > kLongestTrial) continue;
      trials.push_back(std::async(std::launch::async, try_request,
                                  fmt::format("the {} '{}'", kind, name),
                                  std::cref(probes.at(name)), std::ref(*asker)));
    }
  };
  start("probe of", deployment.probes(), requests.probes);
  start("check", deployment.guards().checks(), requests.checks);
  std::vector<Error> errors;
  for (auto& trial : trials) {
    if (auto error = trial.get()) errors.push_back(*std::move(error));
  }
  return errors;
}

Status check_load_step(const v1::Trial& trial, double other_load,
                       const v1::ControllerConfig& config) {
  constexpr std::uint32_t kLargestBurst = 64;  // each request takes a thread
  if (trial.burst() > kLargestBurst) {
    return Error{.code = Code::denied,
                 .message = fmt::format("a burst of {} requests is not allowed", trial.burst()),
                 .hint = fmt::format("send at most {}", kLargestBurst)};
  }
  if (trial.kind() != v1::Trial::KIND_LOAD) return Ok{};
  const double most = most_load(config.load());
  // The load command gets the rate as an argument, and may read a tiny one as "no limit".
  const bool is_allowed = most > 0 && trial.rate() >= config.load().rate() && trial.rate() <= most;
  if (is_allowed && trial.rate() + other_load <= most) return Ok{};
  if (is_allowed) {
    return Error{
        .code = Code::denied,
        .message = fmt::format("other game days send {:g}/s already; the most for all is {:g}/s",
                               other_load, most),
        .hint = "wait until they have ended"};
  }
  return Error{
      .code = Code::denied,
      .message = fmt::format("a load of {:g}/s is not allowed; only {:g}/s to {:g}/s is",
                             trial.rate(), config.load().rate(), most),
      .hint = "set 'rate' and 'max_rate' of 'load' in the configuration of the controller"};
}

Error all_of(const std::vector<Error>& errors) {
  Error one;
  one.code = errors.front().code;
  for (std::size_t i = 0; i < std::min(errors.size(), kMostSaid); ++i) {
    one.message += (i == 0 ? "" : "\n") + one_line(errors[i].message, kLongestMistake);
    const std::string hint = one_line(errors[i].hint, kLongestMistake);
    if (!hint.empty() && !one.hint.contains(hint)) {
      one.hint += (one.hint.empty() ? "" : "\n") + hint;
    }
  }
  if (errors.size() > kMostSaid) {
    one.message += fmt::format("\nand {} more", errors.size() - kMostSaid);
  }
  return one;
}

v1::CheckReply check_reply(const std::vector<Error>& errors) {
  v1::CheckReply reply;
  for (std::size_t i = 0; i < std::min(errors.size(), kMostProblems); ++i) {
    v1::PlanProblem& problem = *reply.add_problems();
    problem.set_message(one_line(errors[i].message, kLongestMistake));
    problem.set_hint(one_line(errors[i].hint, kLongestMistake));
  }
  if (errors.size() > kMostProblems) {
    reply.add_problems()->set_message(fmt::format("and {} more", errors.size() - kMostProblems));
  }
  return reply;
}

}  // namespace chokepoint::controller
