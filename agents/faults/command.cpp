// A team's own fault. The host lists its `start`, `check` and `undo`, and an order only names them.
#include <fmt/format.h>
#include <grp.h>
#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <charconv>
#include <chrono>

#include "agents/faults/command_program.h"
#include "agents/faults/driver.h"
#include "agents/faults/touched.h"
#include "agents/journal/registry.h"
#include "agents/system/failure.h"
#include "scenarios/loader/trusted_file.h"
#include "scenarios/model/command_secrets.h"

namespace chokepoint::agents {
namespace {

using CheckClock = std::chrono::steady_clock;
using ProgramWords = google::protobuf::RepeatedPtrField<std::string>;

constexpr std::chrono::seconds kCheckEvery(5);  // while the fault is in place

Status set_user(const std::string& name, v1::UndoCommand& undo) {
  uid_t number = 0;
  const char* const end = name.data() + name.size();
  const auto [rest, error] = std::from_chars(name.data(), end, number);
  const bool is_number = error == std::errc() && rest == end;
  // NOLINTNEXTLINE(concurrency-mt-unsafe): a worker has one thread
  const passwd* const known = is_number ? ::getpwuid(number) : ::getpwnam(name.c_str());
  if (known == nullptr && !is_number) {
    return Error{.code = Code::not_found,
                 .message = fmt::format("this host has no user '{}'", name),
                 .hint = "correct 'user' of the command in the agent's configuration"};
  }
  v1::ProcessSettings& settings = *undo.mutable_settings();
  settings.set_user(known != nullptr ? known->pw_uid : number);
  settings.set_group(known != nullptr ? known->pw_gid : number);
  undo.add_environment("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  undo.add_environment(fmt::format("HOME={}", known != nullptr ? known->pw_dir : "/"));
  undo.add_environment(fmt::format("USER={}", known != nullptr ? known->pw_name : name));
  constexpr int kMostGroups = 1024;
  std::vector<gid_t> groups(kMostGroups);
  int count = known != nullptr ? kMostGroups : 0;
  if (settings.user() == ::geteuid()) {
    settings.set_group(::getegid());
    count = ::getgroups(kMostGroups, groups.data());
  } else if (::geteuid() != 0) {
    return Error{.code = Code::denied,
                 .message = fmt::format("only root can run a command as the user '{}'", name),
                 .hint = "start the agent as root, or name its own user"};
  } else if (known != nullptr) {
    ::getgrouplist(known->pw_name, known->pw_gid, groups.data(), &count);
  }
  settings.mutable_groups()->Add(groups.begin(),
                                 groups.begin() + std::clamp(count, 0, kMostGroups));
  return Ok{};
}

class CommandDriver : public Driver {
 public:
  CommandDriver(const v1::AgentConfig& config, const v1::CommandFault& fault)
      : config_(config), name_(fault.command()) {}

  Result<Prepared> prepare(const std::string& unique_name) override {
    const auto target = allowed(config_.commands(), name_, "command");
    if (!target) return target.error();
    Prepared prepared;
    prepared.object = "command " + name_;
    v1::UndoCommand& undo = *prepared.undo.mutable_undo_command();
    *undo.mutable_command() = *target;
    undo.set_folder(config_.state() + "/command-" + unique_name);
    if (Status known = set_user(target->user(), undo); !known) return known.error();
    for (const auto& [key, program] : {std::pair("start", &target->start()),
                                       {"check", &target->check()},
                                       {"undo", &target->undo()}}) {
      if (program->empty()) continue;
      if (Status runnable = check_program(*program, undo); !runnable) return runnable.error();
      prepared.plan.push_back(
          fmt::format("{}, as {}: {}", key, target->user(), shown_program(*program, *target)));
    }
    if (target->one_time()) prepared.plan.emplace_back("it is a one-time action, without an undo");
    // A check that always succeeds would prove any fault.
    if (const RunResult before = run_check(undo); seen_by(before) != Seen::baseline) {
      return Error{.code = Code::conflict,
                   .message = fmt::format("the 'check' of the command {} {} ({})", name_,
                                          seen_by(before) == Seen::injected
                                              ? "sees the fault before its start"
                                              : "cannot tell whether the fault is in place",
                                          before.text),
                   .hint = "without the fault it must end with exit code 1; nothing was started"};
    }
    return prepared;
  }

  Status inject(const v1::Undo& whole, double /*lease*/) override {
    const v1::UndoCommand& undo = whole.undo_command();
    if (Status made = make_command_folder(undo); !made) return made;
    register_command(undo.folder());
    set_mark(undo, command_mark::kBegun);
    const RunResult start = run_start(undo);
    const bool is_accepted = start.exit_code == 0;
    if (start.exit_code)
      set_mark(undo, is_accepted ? command_mark::kAccepted : command_mark::kRejected);
    const Status seen = is_accepted ? await_check("start", Seen::injected, undo)
                                    : program_failure("start", start.text);
    if (!seen) {
      Error error = seen.error();
      error.message = fmt::format("command {}: {}", name_, error.message);
      return error;
    }
    set_mark(undo, command_mark::kConfirmed);
    clear_mark(undo, kStartMark);
    checked_ = CheckClock::now();
    return Ok{};
  }

  Result<double> advance(const v1::Undo& whole) override {
    const v1::UndoCommand& undo = whole.undo_command();
    if (undo.command().one_time() || CheckClock::now() < checked_ + kCheckEvery) return kNever;
    const RunResult check = run_check(undo);
    checked_ = CheckClock::now();
    if (seen_by(check) != Seen::baseline) return kNever;
    return Error{
        .code = Code::conflict,
        .message = fmt::format("the 'check' of the command {} no longer sees the fault", name_),
        .hint = "if the system ends this fault by itself, declare it as 'one_time'"};
  }

  std::optional<v1::Touched> touched(const v1::Undo& undo) override {
    return touched_by_command(undo.undo_command(), true);
  }

 private:
  static Status check_program(const ProgramWords& program, const v1::UndoCommand& undo) {
    if (::access(program.Get(0).c_str(), X_OK) != 0)
      return system_error("cannot run " + program.Get(0));
    return undo.settings().user() == 0 ? check_trusted_command(program) : Status(Ok{});
  }

  const v1::AgentConfig& config_;
  const std::string name_;
  CheckClock::time_point checked_;
};

}  // namespace

std::unique_ptr<Driver> make_command(const v1::AgentConfig& config, const v1::CommandFault& fault) {
  return std::make_unique<CommandDriver>(config, fault);
}

v1::Touched touched_by_command(const v1::UndoCommand& undo, bool was_seen) {
  v1::Touched touched = touched_of(was_seen ? 1 : 0, "checks");
  touched.set_is_one_time(undo.command().one_time());
  return touched;
}

}  // namespace chokepoint::agents
