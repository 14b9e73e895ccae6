#include "agents/watch/host_view.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "agents/faults/target_process.h"
#include "agents/faults/timed_rules.h"
#include "agents/system/address.h"
#include "base/sorted.h"
#include "infra/discovery/interfaces.h"
#include "infra/discovery/running.h"
#include "scenarios/model/products.h"
#include "scenarios/model/topology.h"

namespace chokepoint::agents {
namespace {

using Shown = std::vector<Program*>;

// A message between the agent's processes has at most 128 kB.
constexpr std::size_t kLargestView = 100'000;

bool has_port(const Program& program, std::uint32_t port) {
  return std::ranges::contains(program.listeners, port, &Endpoint::port);
}

std::uint16_t lowest_port(const Program& program) {
  return std::ranges::min(program.listeners, {}, &Endpoint::port).port;
}

// The calls of a process that has ended, such as `curl` in a loop, are those of its parent.
void hand_calls_to_parents(Programs& programs) {
  // The list grows when a parent is looked up.
  for (std::size_t i = 0; i < programs.all().size(); ++i) {  // NOLINT(modernize-loop-convert)
    Program& ended = programs.all()[i];
    if (!ended.seen.container().empty() || discovery::read_process(ended.process.pid)) continue;
    ended.listeners.clear();
    ended.unix_servers.clear();
    const auto calls = std::exchange(ended.calls, {});
    Program* const parent = ended.process.parent > 1 ? programs.of(ended.process.parent) : nullptr;
    if (parent == nullptr) continue;
    for (const auto& [server, activity] : calls) {
      std::vector<std::uint64_t>& sum = parent->calls[server];
      sum.resize(std::max(sum.size(), activity.size()));
      std::ranges::transform(activity, sum, sum.begin(), std::plus());
    }
  }
}

// Java and Erlang do not show what they run, so their ports decide.
void set_product(Program& program) {
  v1::WatchedProgram& seen = program.seen;
  const std::string own = discovery::program_name(program.process);
  const bool is_container = !seen.container().empty();
  if (seen.product().empty()) seen.set_product(discovery::product_of_program(own));
  if (has_port(program, kDnsPort)) seen.set_product(kDnsProduct);
  const bool is_runtime = own == "java" || own == "beam-smp";
  const bool may_be_sentinel = product_named(seen.product()).protocol == "redis";
  for (const Endpoint& listener : program.listeners) {
    const Product& usual = product_at_port(listener.port);
    const bool is_sentinel = may_be_sentinel && usual.role == ProductRole::failover;
    if (usual.name.empty() ||
        !(is_sentinel || (seen.product().empty() && (is_runtime || is_container))))
      continue;
    seen.set_product(usual.name);
    if (!is_container) seen.set_name(usual.name);
    return;
  }
}

bool calls_program(const Program& caller, const Program& callee) {
  return std::ranges::any_of(caller.calls, [&](const auto& call) {
    return has_port(callee, call.first.port) && is_local_address(call.first.host);
  });
}

std::string arguments_without_numbers(const Program& program) {
  std::error_code error;
  std::string text = std::filesystem::read_symlink(program.process.folder / "cwd", error);
  for (const std::string& word : program.process.command) text += " " + word;
  std::erase_if(text, [](unsigned char letter) { return std::isdigit(letter) != 0; });
  return text;
}

bool are_replicas(const Program& one, const Program& other) {
  const Product& product = product_named(one.seen.product());
  const bool are_connected = calls_program(one, other) || calls_program(other, one);
  if (!product.type.empty() || product.role == ProductRole::failover) return are_connected;
  return !are_connected && arguments_without_numbers(one) == arguments_without_numbers(other);
}

void tell_namesakes_apart(const Shown& shown) {
  constexpr std::size_t kMostCompared = 64;
  std::map<std::string, Shown> servers;  // by name
  for (Program* program : shown) {
    if (program->seen.container().empty() && !program->listeners.empty())
      servers[program->seen.name()].push_back(program);
  }
  std::map<std::string, std::set<std::string>> services;  // of Compose, by name
  for (const Program* program : shown) {
    if (program->number != 0) services[program->seen.name()].insert(program->seen.container());
  }
  for (Program* program : shown) {
    v1::WatchedProgram& seen = program->seen;
    if (program->number != 0 && services[seen.name()].size() > 1) {
      seen.set_name(discovery::valid_name(seen.container()));
    } else if (seen.container().empty() && program->listeners.empty() &&
               servers.contains(seen.name())) {
      seen.set_name(seen.name() + "-worker");
    }
  }
  for (auto& [name, namesakes] : servers) {
    if (namesakes.size() > kMostCompared) continue;
    std::ranges::sort(namesakes, {}, [](const Program* one) { return lowest_port(*one); });
    std::vector<Shown> groups;
    for (Program* program : namesakes) {
      const auto group = std::ranges::find_if(groups, [&](const Shown& members) {
        return std::ranges::any_of(
            members, [&](const Program* one) { return are_replicas(*one, *program); });
      });
      (group == groups.end() ? groups.emplace_back() : *group).push_back(program);
    }
    if (groups.size() == 1) continue;
    for (const Shown& group : groups) {
      for (Program* program : group)
        program->seen.set_name(fmt::format("{}-{}", name, lowest_port(*group.front())));
    }
  }
}

template <class Target>
std::string component_of_target(const std::string& name, const Target& target) {
  return target.component().empty() ? name : target.component();
}

// Gives programs the components of the targets that lead to them.
class TargetLabels {
 public:
  TargetLabels(Programs& programs, const Shown& shown, const v1::AgentConfig& config)
      : programs_(programs), shown_(shown), config_(config) {}

  void add() {
    for (const std::string& name : sorted_names(config_.containers())) {
      const v1::ComposeTarget& target = config_.containers().at(name).compose();
      label(component_of_target(name, config_.containers().at(name)), [&](const Program& one) {
        return one.seen.container() == target.service() && one.number == target.number();
      });
    }
    for (const std::string& name : sorted_names(config_.services())) {
      const v1::ServiceTarget& service = config_.services().at(name);
      if (service.address().empty() && service.container().empty())
        label_port(component_of_target(name, service), service.port());
    }
    for (const std::string& name : sorted_names(config_.processes())) {
      const v1::ProcessTarget& target = config_.processes().at(name);
      const std::string& component = component_of_target(name, target);
      target.port() != 0 ? label_port(component, target.port()) : label_process(component, name);
    }
    for (const std::string& name : sorted_names(config_.units()))
      label_process(component_of_target(name, config_.units().at(name)), name);
  }

 private:
  template <class Matches>
  void label(const std::string& component, Matches matches) {
    for (Program* program : shown_) {
      if (!matches(*program) || std::ranges::contains(program->seen.components(), component))
        continue;
      if (program->seen.components().empty()) program->seen.set_name(component);
      program->seen.add_components(component);
    }
  }

  void label_port(const std::string& component, std::uint32_t port) {
    label(component, [&](const Program& one) {
      return one.network == programs_.own_network() && has_port(one, port);
    });
  }

  void label_process(const std::string& component, const std::string& target) {
    const Result<v1::ProcessIdentity> process = target_process(config_, target);
    const Program* const program = process ? programs_.of(process->pid()) : nullptr;
    label(component, [&](const Program& one) { return &one == program; });
  }

  Programs& programs_;
  const Shown& shown_;
  const v1::AgentConfig& config_;
};

// The components of the `services` that run elsewhere, by address.
std::map<Endpoint, std::string> remote_components(const v1::AgentConfig& config) {
  constexpr unsigned kToResolve = 2;  // seconds
  std::map<Endpoint, std::string> components;
  for (const std::string& name : sorted_names(config.services())) {
    const v1::ServiceTarget& service = config.services().at(name);
    if (service.address().empty()) continue;
    const Result<std::vector<Network>> hosts = resolve(service.address(), kToResolve);
    for (const Network& host : hosts ? *hosts : std::vector<Network>()) {
      components[{.host = host, .port = static_cast<std::uint16_t>(service.port())}] =
          component_of_target(name, service);
    }
  }
  return components;
}

// Desktops connect everything to their bus and display, so only servers and stores count.
bool is_unix_server(const Program& program) {
  return !program.listeners.empty() || !product_named(program.seen.product()).type.empty();
}

v1::WatchedProgram watched(const Program& program, const std::map<Endpoint, std::string>& remote,
                           std::size_t periods) {
  v1::WatchedProgram seen = program.seen;
  seen.set_pid(program.process.pid);
  for (const auto& [host, port] : program.listeners) {
    v1::ListeningPort& listener = *seen.add_ports();
    if (!host.is_wildcard()) listener.set_address(host.some_host());
    listener.set_port(port);
    if (program.published.contains(port)) listener.set_published(program.published.at(port));
  }
  for (const auto& [server, activity] : program.calls) {
    v1::OutgoingCall& call = *seen.add_calls();
    call.set_address(server.host.some_host());
    call.set_port(server.port);
    call.mutable_activity()->Assign(activity.begin(), activity.end());
    call.mutable_activity()->Resize(static_cast<int>(periods), 0);
    if (remote.contains(server)) call.set_component(remote.at(server));
  }
  for (const Program* server : program.unix_servers) {
    if (is_unix_server(*server)) seen.add_calls()->set_pid(server->process.pid);
  }
  return seen;
}

}  // namespace

v1::HostView view_of(Programs& programs, const v1::AgentConfig& config, std::size_t periods) {
  hand_calls_to_parents(programs);
  for (Program& program : programs.all()) set_product(program);
  Shown shown;
  for (Program& program : programs.all()) {
    const bool calls_server = std::ranges::any_of(
        program.unix_servers, [](const Program* one) { return is_unix_server(*one); });
    if (!program.seen.container().empty() || !program.listeners.empty() || !program.calls.empty() ||
        calls_server || (program.seen.has_unix_listener() && is_unix_server(program)))
      shown.push_back(&program);
  }
  std::ranges::sort(shown, {}, [](const Program* one) {
    return std::pair(one->listeners.empty(), one->process.pid);
  });
  tell_namesakes_apart(shown);
  TargetLabels(programs, shown, config).add();

  v1::HostView view;
  for (const discovery::HostInterface& interface : discovery::host_interfaces())
    view.mutable_addresses()->Add(interface.addresses.begin(), interface.addresses.end());
  const std::map<Endpoint, std::string> remote = remote_components(config);
  std::size_t bytes = view.ByteSizeLong();
  std::size_t left_out = 0;
  for (const Program* program : shown) {
    v1::WatchedProgram seen = watched(*program, remote, periods);
    bytes += seen.ByteSizeLong() + sizeof(std::uint32_t);
    if (bytes > kLargestView) {
      ++left_out;
    } else {
      *view.add_programs() = std::move(seen);
    }
  }
  const auto is_composed = [](const auto& target) { return target.second.has_compose(); };
  if (std::ranges::any_of(config.containers(), is_composed) &&
      std::ranges::none_of(shown, &Program::number))
    view.add_gaps("`docker ps` shows no container of Compose");
  if (left_out > 0) view.add_gaps(fmt::format("{} programs are left out, of too many", left_out));
  return view;
}

}  // namespace chokepoint::agents
