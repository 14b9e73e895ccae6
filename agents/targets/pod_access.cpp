#include "agents/targets/pod_access.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <filesystem>
#include <optional>

#include "agents/faults/timed_rules.h"
#include "agents/system/address.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::agents {
namespace {

constexpr double kLargestConfigMap = 1 << 20;  // bytes

// Distributions with their own runtime come first: Docker may run another containerd beside it.
constexpr std::array kRuntimeSockets = {"k3s/containerd/containerd.sock", "k0s/containerd.sock",
                                        "crio/crio.sock", "containerd/containerd.sock"};

// The servers of this host have their own targets, and SSH and DNS are always spared.
bool is_other_server(const ServerAddress& server) {
  constexpr std::uint32_t kOfSsh = 22;
  const Result<Network> host = parse_network(server.host);
  return host && !host->is_wildcard() && !is_local_address(host->unmapped()) &&
         server.port != kOfSsh && server.port != kDnsPort;
}

}  // namespace

v1::AgentConfig with_named_target(const v1::AgentConfig& config, const std::string& name) {
  v1::AgentConfig extended = config;
  if (const std::optional<CallAddress> call = CallAddress::parse(name);
      call && config.outgoing_calls() && is_other_server(call->server)) {
    v1::ServiceTarget& service = (*extended.mutable_services())[name];
    service.set_address(call->server.host);
    service.set_port(call->server.port);
    service.set_speaks("tcp");
    service.set_container(call->container);
  }
  const std::optional<PodAddress> address = PodAddress::parse(name);
  if (!address || !std::ranges::contains(config.pods().namespaces(), address->space))
    return extended;
  const std::string container = address->whole_pod().name();
  v1::PodTarget& pod = *(*extended.mutable_containers())[container].mutable_pod();
  pod.set_namespace_(address->space);
  pod.add_labels("io.kubernetes.pod.name=" + address->pod);
  pod.set_container(address->container);
  if (!address->path.empty()) {
    v1::FileTarget& file = (*extended.mutable_files())[name];
    file.set_path(address->path);
    file.set_container(container);
    file.set_format("auto");
    file.set_largest(kLargestConfigMap);
  } else if (address->port) {
    v1::ServiceTarget& service = (*extended.mutable_services())[name];
    service.set_port(*address->port);
    service.set_address(address->host);
    service.set_speaks("http");  // the proxy lets all other protocols pass
    service.set_container(container);
  } else {
    v1::InterfaceTarget& network = (*extended.mutable_interfaces())[name];
    network.set_interface("*");
    network.add_peers("0.0.0.0/0");
    network.add_peers("::/0");
    network.set_container(container);
  }
  return extended;
}

std::string runtime_socket_of(const v1::AgentConfig& config) {
  const std::filesystem::path folder = config.kubernetes();
  std::error_code error;
  if (!std::filesystem::is_directory(folder, error)) return folder;
  const auto* const found = std::ranges::find_if(
      kRuntimeSockets, [&](const char* path) { return is_socket(folder / path, error); });
  return folder / (found == kRuntimeSockets.end() ? kRuntimeSockets.back() : *found);
}

}  // namespace chokepoint::agents
