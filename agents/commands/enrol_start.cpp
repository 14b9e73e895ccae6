#include "agents/commands/enrol_start.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <fstream>
#include <optional>

#include "agents/commands/connection.h"
#include "agents/commands/start.h"
#include "agents/journal/journal.h"
#include "agents/system/failure.h"
#include "agents/system/output.h"
#include "agents/system/process.h"
#include "agents/system/wait.h"
#include "base/atomic_file.h"
#include "base/shell.h"
#include "base/subprocess.h"

namespace chokepoint::agents {
namespace {

namespace fs = std::filesystem;

constexpr const char* kSystemctl = "/usr/bin/systemctl";
constexpr const char* kAgentUnit = "chokepoint-agent.service";
constexpr const char* kDetachedLog = "agent.log";
constexpr double kAgentStart = 30;  // seconds
constexpr double kAgentEnd = 60;    // seconds; it reverts its faults first

bool is_answering(const std::string& state) {
  const auto agent = Connection::find(state);
  return agent && agent->has_value();
}

bool has_faults(const fs::path& state) {
  const Result<Journal> journal = Journal::open(state);
  return journal && !journal->entries().empty();
}

bool has_agent_unit(const fs::path& config) {
  std::error_code error;
  return config == kDefaultConfig && fs::is_directory("/run/systemd/system", error) &&
         output_of({kSystemctl, "cat", kAgentUnit});
}

// Discovery sees short connections through two tracepoints, which the unit's filter forbids.
Status set_tracing(bool is_allowed) {
  const fs::path file = fmt::format("/etc/systemd/system/{}.d/discovery.conf", kAgentUnit);
  std::error_code error;
  if (is_allowed) {
    fs::create_directories(file.parent_path(), error);
    Status written =
        write_file(file, "[Service]\nSystemCallFilter=perf_event_open\n", {.mode = 0644});
    if (!written) return written;
  } else if (!fs::remove(file, error)) {
    return Ok{};
  }
  const auto reloaded = output_of({kSystemctl, "daemon-reload"});
  return reloaded ? Status(Ok{}) : reloaded.error();
}

Result<std::string> start_unit(const v1::AgentConfig& config, bool is_changed) {
  if (const Status set = set_tracing(config.discovery()); !set) return set.error();
  for (const char* verb : {"enable", is_changed ? "restart" : "start"}) {
    if (const auto done = output_of({kSystemctl, verb, kAgentUnit}); !done) return done.error();
  }
  if (wait_until([&] { return is_answering(config.state()); }, kAgentStart)) {
    return fmt::format("{} runs, and starts at each boot\n", kAgentUnit);
  }
  return Error{.code = Code::unavailable,
               .message = fmt::format("{} does not answer", kAgentUnit),
               .hint = "see why: journalctl -u chokepoint-agent"};
}

Result<std::string> start_detached(const fs::path& config, const std::string& state) {
  if (const Result<Journal> journal = Journal::open(state); !journal) return journal.error();
  const std::string log_path = fs::path(state) / kDetachedLog;
  const Descriptor log(
      ::open(log_path.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0600));
  if (!log.is_open()) return system_error("cannot write " + log_path);
  const Result<pid_t> started =
      start_subprocess({.words = {own_program(), "run", "--config", config},
                        .folder = "/",
                        .output = log.number(),
                        .errors = log.number(),
                        .is_detached = true,
                        .parent_death_signal = 0});
  if (!started) {
    return Error{.code = Code::unavailable,
                 .message = "cannot start the agent: " + started.error().message};
  }
  const pid_t child = *started;
  bool has_ended = false;
  const bool is_settled = wait_until(
      [&] {
        has_ended = ::waitpid(child, nullptr, WNOHANG) == child;
        return has_ended || is_answering(state);
      },
      kAgentStart);
  if (is_settled && !has_ended) {
    return fmt::format(
        "the agent runs with PID {0} until the next boot, or until: kill {0}\nits log is {1}\n",
        child, log_path);
  }
  return Error{.code = Code::unavailable,
               .message = has_ended ? "the agent has ended at once"
                                    : fmt::format("the agent (PID {}) does not answer", child),
               .hint = "see why: tail " + shell_quoted(log_path)};
}

// The guardian that start_detached has started, which is the only one that writes to that log.
std::optional<v1::ProcessIdentity> detached_guardian(const fs::path& state) {
  for (const v1::ProcessIdentity& process : all_processes()) {
    const fs::path folder = fmt::format("/proc/{}", process.pid());
    std::string name;
    std::getline(std::ifstream(folder / "cmdline"), name, '\0');
    std::error_code gone;
    if (name == "chokepoint-guardian" &&
        fs::equivalent(folder / "fd/1", state / kDetachedLog, gone))
      return process;
  }
  return std::nullopt;
}

// Any other agent may have a supervisor, which would compete with the new one.
Status end_detached(const fs::path& state) {
  const std::optional<v1::ProcessIdentity> guardian = detached_guardian(state);
  if (!guardian) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("the agent of {} still runs with its old targets, because "
                                        "enrol did not start it",
                                        state.string()),
                 .hint = "restart it; the new configuration is written"};
  }
  if (Status sent = send_if_there(*guardian, SIGTERM); !sent) return sent;
  if (wait_for(*guardian, ProcessState::gone, kAgentEnd)) return Ok{};
  return Error{.code = Code::timed_out,
               .message = fmt::format("the old agent (PID {}) does not end", guardian->pid()),
               .hint = "see why: tail " + shell_quoted((state / kDetachedLog).string())};
}

}  // namespace

Result<std::string> start_enrolled(const fs::path& path, const v1::AgentConfig& config,
                                   Enrolment enrolment) {
  if (has_agent_unit(path)) return start_unit(config, enrolment != Enrolment::kept);
  if (enrolment == Enrolment::replaced) {
    for (const fs::path& state : folders_of(config, path)) {
      if (!is_answering(state)) continue;
      if (Status ended = end_detached(state); !ended) return ended.error();
      fmt::print("the old agent has ended\n");
      if (state != config.state() && has_faults(state)) {
        return Error{
            .code = Code::conflict,
            .message =
                fmt::format("the old agent could not revert all faults of {}", state.string()),
            .hint = "run: chokepoint-agent revert --config " + shell_quoted(path.string())};
      }
    }
  } else if (is_answering(config.state())) {
    if (enrolment == Enrolment::kept)
      return std::string("the agent runs already, and needs no restart\n");
    return Error{.code = Code::conflict,
                 .message = fmt::format("another agent runs with the state {}", config.state()),
                 .hint = "repeat this with --replace: alone to end it, or with another --state"};
  }
  return start_detached(path, config.state());
}

}  // namespace chokepoint::agents
