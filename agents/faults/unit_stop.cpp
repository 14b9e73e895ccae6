// Kills a systemd service and keeps it down, also one with Restart=always or socket activation.
// systemd starts it again, with its own settings.
#include <fmt/format.h>

#include <algorithm>

#include "agents/faults/driver.h"
#include "agents/faults/target_process.h"
#include "agents/faults/touched.h"
#include "agents/faults/unit_dependents.h"
#include "agents/system/output.h"
#include "agents/system/step.h"

namespace chokepoint::agents {
namespace {

constexpr double kAskAgain = 0.5;  // seconds; each time starts a program

Status systemctl(const std::vector<std::string>& words, const std::vector<std::string>& units) {
  std::vector<std::string> command = {"/usr/bin/systemctl"};
  command.insert(command.end(), words.begin(), words.end());
  command.emplace_back("--");
  command.insert(command.end(), units.begin(), units.end());
  step("unit: change");
  const Result<std::string> done = output_of(command);
  step("unit: changed");
  return done ? Status(Ok{}) : Status(done.error());
}

std::string state_of_unit(const std::string& unit) {
  const Result<std::string> state =
      output_of({"/usr/bin/systemctl", "show", "--property=ActiveState", "--value", "--", unit});
  return state ? *state : "";
}

Seen look_at_one_unit(const std::string& unit) {
  const std::string state = state_of_unit(unit);
  if (state == "active" || state == "reloading") return Seen::baseline;
  return state == "inactive" || state == "failed" ? Seen::injected : Seen::unknown;
}

bool is_unit_active(const std::string& unit) { return look_at_one_unit(unit) == Seen::baseline; }

class UnitStopDriver : public Driver {
 public:
  UnitStopDriver(const v1::AgentConfig& config, const v1::ProcessStop& fault)
      : unit_(config.units().at(fault.process()).unit()), name_(fault.process()) {}

  Result<Prepared> prepare(const std::string& /*unique_name*/) override {
    const Result<v1::ProcessIdentity> process = process_of_unit(unit_);
    if (!process) return process.error();
    process_ = *process;
    Prepared prepared;
    prepared.object = "process " + name_;
    prepared.undo.mutable_start_unit()->set_unit(unit_);
    prepared.plan = {fmt::format("kill {} (process {}), and keep it down", unit_, process->pid())};
    const Result<RelatedUnits> related = active_dependents(unit_);
    if (!related) return related.error();
    for (const std::string& trigger : related->triggers) {
      prepared.undo.mutable_start_unit()->add_triggers(trigger);
      prepared.plan.push_back(fmt::format("stop {}, which would start it again", trigger));
    }
    for (const std::string& dependent : related->dependents) {
      prepared.undo.mutable_start_unit()->add_dependents(dependent);
      prepared.plan.push_back(
          fmt::format("systemd also stops {}; the revert starts it again", dependent));
    }
    return prepared;
  }

  Status inject(const v1::Undo& undo, double /*lease*/) override {
    connections_.start(process_);
    if (Status killed = systemctl({"kill", "--signal=KILL"}, {unit_}); !killed) return killed;
    std::vector<std::string> units(undo.start_unit().triggers().begin(),
                                   undo.start_unit().triggers().end());
    units.push_back(unit_);
    return systemctl({"stop"}, units);
  }

  Result<double> advance(const v1::Undo& undo) override {
    if (!is_unit_active(undo.start_unit().unit())) return kAskAgain;
    return Error{.code = Code::conflict, .message = fmt::format("somebody started {}", unit_)};
  }

  std::optional<v1::Touched> touched(const v1::Undo& /*undo*/) override {
    return connections_.touched();
  }

 private:
  const std::string unit_;
  const std::string name_;
  v1::ProcessIdentity process_;
  ConnectionCounter connections_;
};

}  // namespace

std::unique_ptr<Driver> make_unit_stop(const v1::AgentConfig& config,
                                       const v1::ProcessStop& fault) {
  return std::make_unique<UnitStopDriver>(config, fault);
}

Status revert_unit(const v1::StartUnit& undo) {
  // Active units are started too: that cancels a stop job that still waits.
  std::vector<std::string> pending = {undo.unit()};
  pending.insert(pending.end(), undo.dependents().begin(), undo.dependents().end());
  // A socket does not start while its service runs, which somebody may have started.
  const std::vector<std::string> triggers(undo.triggers().begin(), undo.triggers().end());
  if (!triggers.empty() && !systemctl({"start"}, triggers)) {
    const auto is_blocked = [](const std::string& trigger) {
      return trigger.ends_with(".socket") && !is_unit_active(trigger);
    };
    if (is_unit_active(undo.unit()) && std::ranges::any_of(triggers, is_blocked))
      (void)systemctl({"stop"}, pending);
    pending.insert(pending.begin(), triggers.begin(), triggers.end());
  }
  // A unit with Requisite= fails until that other unit runs, so repeat while there is progress.
  while (true) {
    Status first_failure = Ok{};
    const std::size_t started = std::erase_if(pending, [&](const std::string& unit) {
      const Status status = systemctl({"start"}, {unit});
      if (status || is_unit_active(unit)) return true;
      if (first_failure) first_failure = status;
      return false;
    });
    if (pending.empty() || started == 0) return first_failure;
  }
}

Seen look_at_unit(const v1::StartUnit& undo) {
  const Seen target = look_at_one_unit(undo.unit());
  if (target != Seen::baseline) return target;
  const bool are_back = std::ranges::all_of(undo.triggers(), is_unit_active) &&
                        std::ranges::all_of(undo.dependents(), is_unit_active);
  return are_back ? Seen::baseline : Seen::unknown;
}

}  // namespace chokepoint::agents
