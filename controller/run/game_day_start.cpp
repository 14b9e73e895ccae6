// What a game day does before its first fault: the baseline, and the wait for a steady state.
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <string>

#include "controller/run/game_day.h"
#include "gameday/plan/faults/actions.h"

namespace chokepoint::controller {
namespace {

constexpr double kSteadyTick = 0.1;  // seconds
constexpr double kToSteady = 15;     // beyond what the guards ask for, and a probe's timeout

std::chrono::steady_clock::duration clock_span(double seconds) {
  return std::chrono::duration_cast<std::chrono::steady_clock::duration>(
      std::chrono::duration<double>(seconds));
}

}  // namespace

bool GameDay::has_baseline() {
  if (!options_.measure_baseline) return true;
  const auto ahead = clock_span(plan_.deployment().guards().steady_before());
  const v1::BaselineReply reply = options_.measure_baseline([&] {
    zero_ = Clock::now() + ahead;
    return !reason_to_abort().empty();
  });
  zero_ = Clock::now() + ahead;
  if (!reply.problems().empty()) return refuse(reply.problems(0).message());
  v1::GameDayNote note;
  note.set_at_s(now_s());
  *note.mutable_baseline() = reply.baseline();
  write({note});
  return true;
}

bool GameDay::has_survey() {
  if (trial_) return true;
  const auto failure = [this] {
    return std::ranges::find(before_.parts, "", &v1::SurveyedPart::name);
  };
  before_ = survey_staging(registry_, plan_);
  if (failure() != before_.parts.end()) before_ = survey_staging(registry_, plan_);
  zero_ = Clock::now() + clock_span(plan_.deployment().guards().steady_before());
  if (failure() != before_.parts.end())
    return refuse(
        fmt::format("{} cannot say what runs there: {}", failure()->agent(), failure()->problem()));
  std::vector<std::string> skipped = unsurveyed_agents(registry_, plan_.deployment());
  const std::lock_guard lock(mutex_);
  if (!before_.parts.empty()) conditions_.unsurveyed = std::move(skipped);
  return true;
}

std::string GameDay::unsteady_part() const {
  if (!progress_.down_since_s().empty()) {
    const std::string& name = progress_.down_since_s().begin()->first;
    return fmt::format("'{}' failed its steady-state check: {}", name, probe_texts_.at(name));
  }
  const std::string silent = progress_.unknown_capability();
  if (!silent.empty()) return fmt::format("'{}' failed its steady-state check", silent);
  for (const auto& prober : probers_) {
    if (const std::string awaited = prober->asker().awaits(); !awaited.empty())
      return fmt::format("'{}' failed its steady-state check: {}", prober->capability(), awaited);
  }
  return checks_ ? checks_->unsteady() : "";
}

// All capabilities are up, for as long as the guards ask for; else nothing is begun.
bool GameDay::is_steady() {
  const double wanted = plan_.deployment().guards().steady_before();
  double timeout = 0;  // a slow first answer delays all later results
  for (const auto& [name, probe] : plan_.deployment().probes()) {
    timeout = std::max(timeout, probe.timeout());
  }
  for (const auto& prober : probers_)
    timeout = std::max(timeout, 2 * prober->asker().coverage().max_age_s());
  const Clock::time_point begun = Clock::now();
  Clock::time_point steady_since = begun;
  std::string unsteady;
  while (reason_to_abort().empty()) {
    wait(kSteadyTick);
    if (load_ && !load_->early_end().empty()) {
      return refuse(fmt::format("the load command ended ({})", load_->early_end()));
    }
    const std::string now_unsteady = unsteady_part();
    const Clock::time_point now = Clock::now();
    if (!now_unsteady.empty()) {
      unsteady = now_unsteady;
      steady_since = now;
    } else if (now - steady_since >= clock_span(wanted)) {
      zero_ = now;
      if (checks_) checks_->arm();
      const std::lock_guard lock(mutex_);
      watch_.arm();
      return true;
    }
    if (now - begun > clock_span(wanted + timeout + kToSteady)) break;
    zero_ = now + clock_span(wanted);
  }
  return refuse(unsteady);
}

bool GameDay::can_check_writes() {
  if (!writes_) return true;
  const std::string unreadable = writes_->unreadable([this] {
    zero_ = Clock::now();
    return reason_to_abort().empty();
  });
  zero_ = Clock::now();
  return unreadable.empty() || refuse(unreadable);
}

std::vector<v1::OfferedLie> GameDay::planned_lies() const {
  std::vector<v1::OfferedLie> lies;
  for (const v1::PlannedInjection& planned : plan_.injections()) {
    if (planned.state() != v1::STATE_LYING) continue;
    const v1::RpcAnswer fault = primitive_fault(planned).rpc_answer();
    const v1::Hello hello = registry_.find(planned.agent()).value_or(KnownAgent()).hello;
    for (const v1::OfferedTarget& offer : hello.offers()) {
      for (const v1::OfferedLie& lie : offer.false_results()) {
        if (offer.name() == fault.service() && lie.name() == fault.false_result())
          lies.push_back(lie);
      }
    }
  }
  return lies;
}

bool GameDay::refuse(const std::string& why) {
  end_load();
  const std::string reason = reason_to_abort();
  enter(v1::GAME_DAY_STATE_REFUSED,
        fmt::format("{}; nothing was injected", reason.empty() ? why : reason));
  return false;
}

}  // namespace chokepoint::controller
