#include "agents/commands/apply.h"

#include <fmt/format.h>
#include <signal.h>
#include <sys/random.h>

#include <algorithm>
#include <chrono>
#include <list>
#include <optional>

#include "agents/core/outcome.h"
#include "agents/faults/touched.h"
#include "agents/system/ending_signals.h"
#include "base/escape.h"
#include "scenarios/loader/load.h"
#include "scenarios/model/readable.h"

namespace chokepoint::agents {
namespace {

using Clock = std::chrono::steady_clock;

std::string new_id() {
  std::uint32_t number = 0;
  (void)!::getrandom(&number, sizeof number, 0);
  return fmt::format("{:08x}", number);
}

Clock::time_point in(double seconds) {
  return Clock::now() +
         std::chrono::duration_cast<Clock::duration>(std::chrono::duration<double>(seconds));
}

void say(const std::string& line) {
  fmt::print("{}\n", escape_line(line));
  std::fflush(stdout);
}

std::string count_in(const v1::OrderOutcome& outcome) {
  const bool is_counted = outcome.has_touched() && !outcome.touched().has_is_one_time();
  return is_counted ? "; it touched " + text_of(outcome.touched()) : "";
}

void say_pending(const v1::OrderOutcome& outcome) { say(outcome.message()); }

struct Applied {
  std::string id;
  std::string object;
  bool is_answered = false;  // whether the injection is over, one way or the other
  bool is_active = false;
};

class Application {
 public:
  explicit Application(Connection& agent) : agent_(agent), signals_(ending_signals()) {}

  void inject(const v1::PrimitiveFault& wanted, const std::string& object) {
    Applied& fault = applied_.emplace_back(Applied{.id = new_id(), .object = object});
    v1::ToAgent command;
    command.mutable_inject()->set_id(fault.id);
    *command.mutable_inject()->mutable_fault() = wanted;
    agent_.send(command);
    hold(Clock::time_point::max(), [&] { return fault.is_answered; });
  }

  // Keeps alive what is active, until then or until `is_done`, a signal or a failure.
  template <class Condition>
  void hold(Clock::time_point end, Condition is_done) {
    while (may_go_on() && Clock::now() < end && !is_done()) {
      if (Clock::now() >= renewal_) renew();
      const auto left =
          std::chrono::ceil<std::chrono::milliseconds>(std::min(end, renewal_) - Clock::now());
      pollfd events[] = {agent_.event(), {.fd = signals_.number(), .events = POLLIN, .revents = 0}};
      ::poll(events, 2, static_cast<int>(std::max<long>(left.count(), 0)));
      hear();
    }
  }

  // Whether a fault is active, or is being injected.
  bool is_anything_open() const {
    return std::any_of(applied_.begin(), applied_.end(),
                       [](const Applied& fault) { return fault.is_active || !fault.is_answered; });
  }

  // The last one first. Those that are still being injected, too.
  void revert() {
    for (auto fault = applied_.rbegin(); fault != applied_.rend(); ++fault) {
      if (agent_.is_closed() || (fault->is_answered && !fault->is_active)) continue;
      v1::ToAgent command;
      command.mutable_revert()->set_id(fault->id);
      const Result<v1::OrderOutcome> outcome = agent_.ask(command, say_pending);
      if (!outcome) return fail(outcome.error());
      if (const Status reverted = status_of(*outcome); !reverted) {
        fail(reverted.error());
      } else {
        say_reverted(*fault, *outcome);
      }
    }
  }

  bool may_go_on() const { return signal_ == 0 && !failure_; }
  Exit exit() const {
    if (failure_) return report(*failure_);
    return signal_ == SIGINT ? Exit::interrupted : signal_ != 0 ? Exit::aborted : Exit::met;
  }

 private:
  void fail(const Error& error) {
    if (!failure_ || error.code == Code::not_reverted) failure_ = error;
  }

  void renew() {
    v1::ToAgent command;
    for (const Applied& fault : applied_) command.mutable_renew()->add_ids(fault.id);
    agent_.send(command);
    renewal_ = in(agent_.hello().lease() / 3);
  }

  void hear() {
    signal_ = next_signal(signals_);
    while (const auto outcome = agent_.next()) {
      for (Applied& fault : applied_) {
        if (fault.id == outcome->id()) hear(fault, *outcome);
      }
    }
    if (agent_.is_closed() && is_anything_open()) fail(agent_died());
  }

  void hear(Applied& fault, const v1::OrderOutcome& outcome) {
    if (outcome.code() == v1::OUTCOME_CODE_PENDING) return say_pending(outcome);
    fault.is_answered = true;
    fault.is_active = outcome.seen() == v1::SIGHT_INJECTED;
    if (fault.is_active) {
      say(fmt::format("{}: injected and verified after {:.0f} ms, as {}", fault.object,
                      outcome.took() * 1000, fault.id));
    } else if (outcome.code() == v1::OUTCOME_CODE_DONE) {
      say_reverted(fault, outcome);
    } else {
      Error error = status_of(outcome).error();
      if (outcome.code() == v1::OUTCOME_CODE_ENDED) {
        error.code = Code::unavailable;
        error.message =
            fmt::format("{} ended early: {}{}", fault.object, error.message, count_in(outcome));
      }
      fail(error);
    }
  }

  static void say_reverted(const Applied& fault, const v1::OrderOutcome& outcome) {
    const v1::Touched& touched = outcome.touched();
    if (touched.has_is_one_time() && touched.count() == 0) {
      say(fault.object + ": ended early");
    } else if (touched.is_one_time()) {
      say(fault.object + ": done, and cannot be undone");
    } else {
      say(fmt::format("{}: reverted and verified after {:.0f} ms{}", fault.object,
                      outcome.took() * 1000, count_in(outcome)));
    }
    if (!outcome.message().empty()) say(fmt::format("{}: {}", fault.object, outcome.message()));
  }

  Connection& agent_;
  Descriptor signals_;
  std::list<Applied> applied_;
  Clock::time_point renewal_{};
  int signal_ = 0;
  std::optional<Error> failure_;
};

}  // namespace

Exit report(const Error& error) {
  fmt::print(stderr, "chokepoint-agent: {}", format_error(error));
  return exit_of(error.code);
}

Exit apply(Connection& agent, const std::vector<v1::PrimitiveFault>& faults, bool is_dry_run) {
  std::vector<std::string> objects;
  for (const v1::PrimitiveFault& fault : faults) {
    v1::ToAgent command;
    *command.mutable_plan()->mutable_fault() = fault;
    const Result<v1::OrderOutcome> planned = agent.ask(command);
    if (!planned) return report(planned.error());
    if (const Status possible = status_of(*planned); !possible) return report(possible.error());
    const std::string& object = planned->object();
    if (std::find(objects.begin(), objects.end(), object) != objects.end()) {
      return report({.code = Code::conflict,
                     .message = fmt::format("two of the faults are on {}", object),
                     .hint = "one target can have one fault at a time; nothing was changed"});
    }
    objects.push_back(object);
    const double after = fault.after();
    fmt::print("{}{}, for {}:\n", after > 0 ? exact_duration(after) + " later, " : "", object,
               exact_duration(fault.duration()));
    for (const std::string& line : planned->plan()) fmt::print("  {}\n", escape_line(line));
  }
  std::fflush(stdout);
  if (is_dry_run) return Exit::met;

  Application application(agent);
  for (std::size_t i = 0; i < faults.size(); ++i) {
    application.hold(in(faults[i].after()), [] { return false; });
    if (application.may_go_on()) application.inject(faults[i], objects[i]);
  }
  application.hold(Clock::time_point::max(), [&] { return !application.is_anything_open(); });
  application.revert();
  return application.exit();
}

}  // namespace chokepoint::agents
