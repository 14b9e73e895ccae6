#include "agents/watch/programs.h"

#include <unistd.h>

#include <optional>
#include <utility>

#include "agents/targets/containers.h"
#include "agents/targets/docker.h"
#include "agents/targets/pod_access.h"
#include "infra/discovery/containers.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::agents {

Programs::Programs(const v1::AgentConfig& config, const std::vector<std::string>& pods)
    : shows_host_(!config.has_pods()) {
  if (shows_host_) {
    networks_[own_network_] = ::getpid();
    add_compose_containers(config);
  }
  for (const std::string& pod : pods) {
    if (!PodAddress::parse(pod)) continue;
    const Result<Container> container = find_container(with_named_target(config, pod), pod);
    if (container) add_container(container->process.pid(), pod, "");
  }
}

void Programs::add_compose_containers(const v1::AgentConfig& config) {
  discovery::Candidates services;
  discovery::add_containers(services);
  const Docker docker(config.docker());
  for (const auto& [key, all] : services) {
    for (const discovery::Running& service : all) {
      for (const int number : service.containers) {
        v1::ComposeTarget target;
        target.set_service(service.id);
        target.set_number(number);
        const Result<std::string> id = docker.find(target);
        const Result<Container> container = id ? docker.inspect(*id) : id.error();
        Program* const program = add_container(container ? container->process.pid() : 0, service.id,
                                               service.id.substr(service.id.find('/') + 1));
        if (program == nullptr) continue;
        program->seen.set_product(service.product);
        program->number = number;
        program->published = service.ports;
      }
    }
  }
}

Program* Programs::add_container(std::int32_t pid, const std::string& id, const std::string& name) {
  std::optional<discovery::Process> process = discovery::read_process(pid);
  if (!process) return nullptr;
  Program& program = all_.emplace_back();
  program.network = discovery::network_of(process->folder);
  program.process = *std::move(process);
  program.seen.set_name(discovery::valid_name(name));
  program.seen.set_container(id);
  networks_.try_emplace(program.network, pid);
  return containers_[pid] = &program;
}

Program* Programs::of(std::int32_t pid) {
  if (const auto known = by_pid_.find(pid); known != by_pid_.end()) return known->second;
  const std::optional<discovery::Process> process = discovery::read_process(pid);
  Program* const program = process ? find(*process) : nullptr;
  return by_pid_[pid] = program;
}

Program* Programs::find(const discovery::Process& process) {
  const std::string network = discovery::network_of(process.folder);
  if (!networks_.contains(network)) return nullptr;
  for (std::optional<discovery::Process> above = process; above && !containers_.empty();
       above = discovery::read_process(above->parent)) {
    if (containers_.contains(above->pid)) return containers_.at(above->pid);
  }
  if (network != own_network_) {
    // The sidecars of a pod share its network. The processes of a node must stay unseen.
    if (network == discovery::network_of("/proc/1")) return nullptr;
    return containers_.at(networks_.at(network));
  }
  if (!shows_host_) return nullptr;
  discovery::Process first = discovery::first_process_of(process);
  if (first.pid != process.pid) return of(first.pid);
  if (discovery::is_plumbing(first)) return nullptr;
  Program& program = all_.emplace_back();
  program.network = network;
  program.seen.set_name(discovery::program_name(first));
  program.process = std::move(first);
  return &program;
}

}  // namespace chokepoint::agents
