#include "gameday/discovery/servers.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "infra/discovery/process.h"
#include "infra/kubernetes/cluster_state.h"

namespace chokepoint::controller {
namespace {

bool is_loopback_host(const std::string& address) {
  return address.starts_with("127.") || address == "::1" || address == "0.0.0.0";
}

bool listens_at(const v1::WatchedProgram& program, const ServerAddress& server) {
  return std::ranges::any_of(program.ports(), [&](const v1::ListeningPort& one) {
    return one.port() == server.port && (one.address().empty() || one.address() == server.host);
  });
}

// Through the network of its host.
bool is_reached_on_host(const v1::WatchedProgram& program, const ServerAddress& server) {
  return program.addresses().empty()
             ? listens_at(program, server)
             : std::ranges::contains(program.ports(), server.port, &v1::ListeningPort::published);
}

bool is_reached_on_loopback(const SeenInstance& instance, const ServerAddress& server,
                            const SeenInstance* caller) {
  if (instance.program == nullptr || (caller != nullptr && caller->host != instance.host))
    return false;
  if (caller == nullptr || caller->program->addresses().empty())
    return is_reached_on_host(*instance.program, server);
  return std::ranges::equal(caller->program->addresses(), instance.program->addresses()) &&
         listens_at(*instance.program, server);
}

}  // namespace

SeenServers::SeenServers(const std::vector<WatchedHost>& hosts, const v1::ClusterState& cluster)
    : cluster_(cluster) {
  for (const WatchedHost& host : hosts) {
    for (const std::string& address : host.view.addresses()) by_address_.emplace(address, nullptr);
    for (const v1::WatchedProgram& program : host.view.programs()) {
      if (PodAddress::parse(program.container())) continue;
      SeenInstance& instance = instances_.emplace_back(SeenInstance{
          .component = discovery::valid_name(program.name()), .host = &host, .program = &program});
      instance.replica.set_agent(host.agent);
      instance.replica.set_place(host.place);
      instance.replica.set_pid(program.pid());
      instance.replica.set_container(program.container());
      for (const auto* addresses : {&program.addresses(), &host.view.addresses()}) {
        for (const std::string& address : *addresses) by_address_.emplace(address, &instance);
      }
    }
  }
  add_pods(hosts);
  add_platform();
}

// Pods on a node without an agent count too, although their calls are unknown.
void SeenServers::add_pods(const std::vector<WatchedHost>& hosts) {
  std::map<std::string, std::pair<const WatchedHost*, const v1::WatchedProgram*>> watched;
  for (const WatchedHost& host : hosts) {
    for (const v1::WatchedProgram& program : host.view.programs())
      watched[program.container()] = {&host, &program};
  }
  for (const v1::ClusterPod& pod : cluster_.pods()) {
    const kubernetes::ObjectPath workload(pod.workload());
    if (!pod.is_alive() || workload.middle == "job") continue;
    const std::string name = PodAddress{.space = pod.namespace_(), .pod = pod.name()}.name();
    const auto [host, program] = watched[name];
    SeenInstance& instance =
        instances_.emplace_back(SeenInstance{.component = discovery::valid_name(workload.last),
                                             .host = host,
                                             .program = program,
                                             .pod = &pod});
    locate(pod.node(), instance);
    instance.replica.set_container(name);
    by_address_.emplace(pod.address(), &instance);
  }
}

void SeenServers::add_platform() {
  for (const v1::PlatformPart& part : cluster_.platform()) {
    for (int i = 0; i < std::min(part.nodes_size(), part.addresses_size()); ++i) {
      if (by_address_.contains(part.addresses(i))) continue;  // in an allowed namespace
      SeenInstance& instance =
          instances_.emplace_back(SeenInstance{.component = part.name(), .platform = &part});
      locate(part.nodes(i), instance);
      by_address_.emplace(part.addresses(i), &instance);
    }
  }
}

void SeenServers::locate(const std::string& node, SeenInstance& instance) const {
  const auto found = std::ranges::find(cluster_.nodes(), node, &v1::ClusterNode::name);
  if (found == cluster_.nodes().end()) return;
  instance.replica.set_agent(found->agent());
  instance.replica.set_place(found->zone());
}

bool SeenServers::is_behind_service(const SeenInstance& instance,
                                    const std::string& address) const {
  if (instance.platform != nullptr) return instance.platform->address() == address;
  if (instance.pod == nullptr) return false;
  const auto service =
      std::ranges::find(cluster_.services(), address, &v1::ClusterService::address);
  return service != cluster_.services().end() &&
         service->namespace_() == instance.pod->namespace_() &&
         std::ranges::contains(instance.pod->services(), service->name());
}

std::vector<const SeenInstance*> SeenServers::at(const ServerAddress& server,
                                                 const SeenInstance* caller) const {
  std::vector<const SeenInstance*> found;
  for (const SeenInstance& instance : instances_) {
    if (is_loopback_host(server.host) ? is_reached_on_loopback(instance, server, caller)
                                      : is_behind_service(instance, server.host))
      found.push_back(&instance);
  }
  const auto [begin, end] = by_address_.equal_range(server.host);
  for (const auto& [address, instance] : std::ranges::subrange(begin, end)) {
    if (instance == nullptr) continue;
    const v1::WatchedProgram* program = instance->program;
    const bool is_pod = instance->pod != nullptr || instance->platform != nullptr;
    if (is_pod || (std::ranges::contains(program->addresses(), address)
                       ? listens_at(*program, server)
                       : is_reached_on_host(*program, server)))
      found.push_back(instance);
  }
  // Each host has the same addresses for its containers.
  const auto is_elsewhere = [&](const SeenInstance* one) {
    return one->pod == nullptr && one->platform == nullptr && one->host != caller->host;
  };
  if (caller != nullptr && !std::ranges::all_of(found, is_elsewhere))
    std::erase_if(found, is_elsewhere);
  return found;
}

bool SeenServers::is_inside(const std::string& address) const {
  return is_loopback_host(address) || by_address_.contains(address);
}

}  // namespace chokepoint::controller
