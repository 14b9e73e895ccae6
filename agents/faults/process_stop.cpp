// Kills a process with everything that it started. The revert starts it again by the configured
// command, with the settings that it had.
#include <fcntl.h>
#include <fmt/format.h>
#include <signal.h>
#include <sys/stat.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <optional>

#include "agents/faults/driver.h"
#include "agents/faults/touched.h"
#include "agents/system/process.h"
#include "agents/system/process_settings.h"
#include "agents/system/replace_file.h"
#include "agents/system/wait.h"
#include "base/descriptor.h"
#include "scenarios/loader/trusted_file.h"

namespace chokepoint::agents {
namespace {

constexpr double kStart = 10;  // seconds, for a started process to write its PID file
constexpr double kLastWords = 0.1;

bool is_running(const v1::StartProcess& undo) {
  return static_cast<bool>(find_process(undo.pid_file(), undo.executable()));
}

bool any_left(const v1::StartProcess& undo) {
  return std::any_of(undo.processes().begin(), undo.processes().end(),
                     [](const auto& process) { return state_of(process) != ProcessState::gone; });
}

// Whether one of the killed processes still ends: the signal may have been sent just before the
// sender died. One that is frozen, or waits for a disk, dies only later.
bool is_ending(const v1::StartProcess& undo) {
  return std::any_of(undo.processes().begin(), undo.processes().end(), [](const auto& process) {
    if (state_of(process) == ProcessState::gone) return false;
    return is_doomed(process) || wait_for(process, ProcessState::gone, kLastWords);
  });
}

// Whether an earlier attempt has started it, and it runs now. The command may have ended before
// what it left behind has become the program.
bool was_begun(const v1::StartProcess& undo) {
  constexpr double kSettling = 0.5;
  const std::optional<v1::ProcessIdentity> starter = read_mark(undo.mark());
  if (!starter || starter->boot() != boot_identity()) return false;
  wait_until([&] { return is_running(undo) || state_of(*starter) == ProcessState::gone; }, kStart);
  if (wait_until([&] { return is_running(undo); }, kSettling)) return true;
  // A command that died before it wrote the PID file must not lead to a second copy.
  if (const auto orphan = orphan_of(undo.mark(), undo.executable()))
    write_pid_file(undo.pid_file(), orphan->pid(), undo.settings());
  return is_running(undo);
}

Status kill_all(const v1::StartProcess& start) {
  for (const v1::ProcessIdentity& process : start.processes()) {
    if (Status killed = kill_process(process); !killed) return killed;
  }
  return Ok{};
}

std::optional<uid_t> owner_of(const std::string& path) {
  struct stat status = {};
  if (::lstat(path.c_str(), &status) != 0) return std::nullopt;
  return status.st_uid;
}

// A PID file in a folder of ours can be written by a program without rights if it owns the file. In
// any other folder, somebody could have put another file in its place.
void give_pid_file(const v1::StartProcess& undo, uid_t from, uid_t to) {
  if (from == to) return;
  const std::filesystem::path path = undo.pid_file();
  const Descriptor folder(::open(path.parent_path().c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
  const Descriptor file(::openat(folder.number(), path.filename().c_str(),
                                 O_WRONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
  struct stat of_folder = {};
  struct stat status = {};
  const bool is_ours = ::fstat(folder.number(), &of_folder) == 0 &&
                       of_folder.st_uid == ::geteuid() &&
                       (of_folder.st_mode & (S_IWGRP | S_IWOTH)) == 0;
  if (!is_ours || ::fstat(file.number(), &status) != 0 || !S_ISREG(status.st_mode) ||
      status.st_nlink != 1 || status.st_uid != from) {
    return;
  }
  (void)!::fchown(file.number(), to, static_cast<gid_t>(-1));
}

class ProcessStopDriver : public Driver {
 public:
  ProcessStopDriver(const v1::AgentConfig& config, const v1::ProcessStop& fault)
      : config_(config), fault_(fault) {}

  Result<Prepared> prepare(const std::string& unique_name) override {
    const std::string& name = fault_.process();
    const auto target = allowed(config_.processes(), name, "process");
    if (!target) return target.error();
    if (target->restart().empty()) {
      return Error{.code = Code::denied,
                   .message = fmt::format("no restart command for {}", name),
                   .hint = "give it a 'pid_file' and a 'restart' in the agent's configuration"};
    }
    const auto process = find_process(target->pid_file(), target->executable());
    if (!process) return process.error();
    Result<v1::ProcessSettings> settings = settings_of(*process);
    if (!settings) return settings.error();
    if (settings->user() == 0) {
      if (Status trusted = check_trusted_command(target->restart()); !trusted)
        return trusted.error();
    }
    Prepared prepared;
    prepared.object = "process " + name;
    v1::StartProcess& undo = *prepared.undo.mutable_start_process();
    for (const v1::ProcessIdentity& member : family_of(*process)) {
      *undo.add_processes() = member;
      prepared.plan.push_back(
          fmt::format("kill process {} ({})", member.pid(), target->executable()));
    }
    undo.set_pid_file(target->pid_file());
    undo.set_pid_file_user(owner_of(target->pid_file()).value_or(0));
    undo.set_executable(target->executable());
    *undo.mutable_command() = target->restart();
    undo.set_mark(config_.state() + "/starting-" + unique_name);
    *undo.mutable_settings() = *std::move(settings);
    return prepared;
  }

  Status inject(const v1::Undo& undo, double /*lease*/) override {
    connections_.start(undo.start_process().processes());
    Status killed = kill_all(undo.start_process());
    killed_ = Clock::now();
    return killed;
  }

  Result<double> advance(const v1::Undo& undo) override {
    if (!is_running(undo.start_process())) return kLookAgain;
    const double after = std::chrono::duration<double>(Clock::now() - killed_).count();
    return Error{.code = Code::conflict,
                 .message = fmt::format("{} came back after {:.1f} s", fault_.process(), after),
                 .hint = "a supervisor restarts it; for a systemd service, use 'units'"};
  }

  std::optional<v1::Touched> touched(const v1::Undo& /*undo*/) override {
    return connections_.touched();
  }

 private:
  using Clock = std::chrono::steady_clock;

  const v1::AgentConfig& config_;
  const v1::ProcessStop& fault_;
  Clock::time_point killed_{};
  ConnectionCounter connections_;
};

}  // namespace

std::unique_ptr<Driver> make_process_stop(const v1::AgentConfig& config,
                                          const v1::ProcessStop& fault) {
  if (config.units().contains(fault.process())) return make_unit_stop(config, fault);
  if (config.containers().contains(fault.process())) return make_container_stop(config, fault);
  return std::make_unique<ProcessStopDriver>(config, fault);
}

// All are killed before the start: workers without their master would keep its ports. A supervisor
// may have been faster, or an earlier revert that was cut short.
Status revert_stop(const v1::StartProcess& undo) {
  // It looks twice, because a killed process may end between the first look and is_ending.
  const bool runs = (is_running(undo) && !is_ending(undo) && is_running(undo)) || was_begun(undo);
  if (!runs) {
    if (Status killed = kill_all(undo); !killed) return killed;
    const std::vector<std::string> command(undo.command().begin(), undo.command().end());
    give_pid_file(undo, undo.pid_file_user(), undo.settings().user());
    if (Status started = start_program(command, undo.mark(), undo.settings()); !started) {
      return started;
    }
    if (!wait_until([&] { return is_running(undo); }, kStart)) {
      return Error{.code = Code::not_reverted,
                   .message = fmt::format("{} was started and does not run", undo.executable()),
                   .hint = fmt::format("it must write its PID to {}", undo.pid_file())};
    }
  }
  give_pid_file(undo, undo.settings().user(), undo.pid_file_user());
  return remove_file(undo.mark());
}

Seen look_at_stop(const v1::StartProcess& undo) {
  if (is_running(undo)) return Seen::baseline;
  return any_left(undo) ? Seen::unknown : Seen::injected;
}

}  // namespace chokepoint::agents
