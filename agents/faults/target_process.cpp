#include "agents/faults/target_process.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <vector>

#include "agents/faults/driver.h"
#include "agents/system/output.h"
#include "agents/system/port_owner.h"
#include "agents/system/process.h"
#include "agents/targets/containers.h"
#include "infra/discovery/processes.h"

namespace chokepoint::agents {
namespace {

Result<v1::ProcessIdentity> find_program(const v1::ProcessTarget& target) {
  std::vector<discovery::Process> all = discovery::portless_processes(target.program());
  std::error_code error;
  const std::string executable = std::filesystem::weakly_canonical(target.executable(), error);
  std::erase_if(all, [&](const discovery::Process& one) { return one.executable != executable; });
  if (all.size() > 1 && target.number() == 0) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("{} processes run {}", all.size(), target.program()),
                 .hint = "give each its own entry in 'processes', with a 'number'"};
  }
  const std::size_t index = std::max(target.number(), 1U) - 1;
  if (const auto found = index < all.size() ? identify_process(all[index].pid) : std::nullopt)
    return *found;
  return Error{.code = Code::not_found,
               .message = fmt::format("{} does not run the program {}", target.executable(),
                                      target.program()),
               .hint = "start it first; only root sees the processes of other users"};
}

}  // namespace

Result<v1::ProcessIdentity> target_process(const v1::AgentConfig& config, const std::string& name) {
  const auto unit = config.units().find(name);
  if (unit != config.units().end()) return process_of_unit(unit->second.unit());
  if (config.containers().contains(name)) {
    const Result<Container> container = find_container(config, name);
    if (!container) return container.error();
    if (container->process.pid() != 0) return container->process;
    return Error{.code = Code::not_found,
                 .message = fmt::format("the container '{}' does not run", name),
                 .hint = "start it first; nothing was changed"};
  }
  const auto target = allowed(config.processes(), name, "process");
  if (!target) return target.error();
  if (!target->program().empty()) return find_program(*target);
  if (target->port() != 0) return find_port_owner(target->port(), target->executable());
  return find_process(target->pid_file(), target->executable());
}

Result<v1::ProcessIdentity> foreign_process(const v1::AgentConfig& config,
                                            const std::string& name) {
  Result<v1::ProcessIdentity> process = target_process(config, name);
  if (!process) return process;
  if (process->pid() != 1 && std::ranges::count(pids_of_family(*process), ::getpid()) == 0) {
    return process;
  }
  return Error{
      .code = Code::denied,
      .message = fmt::format("the agent itself runs under {} (process {})", name, process->pid()),
      .hint = "it could not revert the fault; nothing was changed"};
}

Result<v1::ProcessIdentity> process_of_unit(const std::string& unit) {
  const Result<std::string> pid =
      output_of({"/usr/bin/systemctl", "show", "--property=MainPID", "--value", "--", unit});
  if (!pid) return pid.error();
  const int number = std::atoi(pid->c_str());
  const auto process = number > 0 ? identify_process(number) : std::nullopt;
  if (process) return *process;
  return Error{.code = Code::not_found,
               .message = fmt::format("{} does not run", unit),
               .hint = "start it first: systemctl start " + unit};
}

}  // namespace chokepoint::agents
