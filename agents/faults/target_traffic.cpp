#include "agents/faults/target_traffic.h"

#include <fcntl.h>

#include <utility>
#include <vector>

#include "agents/faults/driver.h"
#include "agents/faults/service_target.h"
#include "agents/faults/target_process.h"
#include "agents/system/network_scope.h"
#include "agents/system/privilege.h"
#include "agents/system/sockets.h"
#include "agents/targets/containers.h"
#include "agents/targets/pod_access.h"

namespace chokepoint::agents {
namespace {

Result<Descriptor> network_of_service(const v1::AgentConfig& config,
                                      const v1::ServiceTarget& service) {
  if (service.container().empty()) {
    return Descriptor(::open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC));
  }
  const Result<Container> container = find_container(config, service.container());
  if (!container) return container.error();
  return open_network_of(container->network.pid());
}

Result<TrafficCounter> count_service(const v1::AgentConfig& config, const std::string& name) {
  const Result<v1::ServiceTarget> service = allowed(config.services(), name, "service");
  if (!service) return service.error();
  if (service->speaks() == "dns") {
    return Error{.code = Code::not_found, .message = "DNS uses UDP, and callers cache its answers"};
  }
  Result<Descriptor> network = network_of_service(config, *service);
  if (!network) return network.error();
  const NetworkScope scope(*network);
  const Result<std::vector<Network>> remote = remote_addresses(config, *service);
  if (!remote) return remote.error();
  std::vector<ServerPort> ports;
  for (const Network& host : *remote) ports.push_back({.address = host, .port = service->port()});
  if (remote->empty()) ports.push_back({.address = std::nullopt, .port = service->port()});
  return TrafficCounter::start(*std::move(network), ports, !remote->empty());
}

Result<TrafficCounter> count_process(const v1::AgentConfig& config, const std::string& name) {
  const Result<v1::ProcessIdentity> process = target_process(config, name);
  if (!process) return process.error();
  std::vector<ServerPort> ports;
  for (const InetSocket& listener : listeners_of(*process)) {
    const auto& [host, port] = listener.local;
    ports.push_back(
        {.address = host.is_wildcard() ? std::nullopt : std::optional(host), .port = port});
  }
  if (ports.empty()) return Error{.code = Code::not_found, .message = "it listens on no TCP port"};
  return TrafficCounter::start(open_network_of(process->pid()), ports, false);
}

}  // namespace

Result<TrafficCounter> count_traffic(const v1::AgentConfig& config,
                                     const v1::CountedTarget& target) {
  if (Status may = may_filter_packets(); !may) return may.error();
  const std::string& name = target.has_service() ? target.service() : target.process();
  return (target.has_service() ? count_service : count_process)(with_named_target(config, name),
                                                                name);
}

}  // namespace chokepoint::agents
