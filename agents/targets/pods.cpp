#include "agents/targets/pods.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <string_view>
#include <vector>

#include "agents/system/process.h"
#include "agents/targets/grpc_call.h"
#include "runtime.pb.h"

namespace chokepoint::agents {
namespace {

constexpr int kPodReady = 0;  // state of a pod
constexpr int kRunning = 1;   // state of a container

constexpr const char* kDefaultContainer = "kubectl.kubernetes.io/default-container";
constexpr std::array<std::string_view, 4> kMeshProxies = {"istio-proxy", "linkerd-proxy",
                                                          "kuma-sidecar", "consul-dataplane"};

// The runtime lists pods and containers in any order.
template <class Item>
std::vector<Item> oldest_first(const google::protobuf::RepeatedPtrField<Item>& items) {
  std::vector<Item> sorted(items.begin(), items.end());
  std::sort(sorted.begin(), sorted.end(), [](const Item& one, const Item& other) {
    return std::pair(one.created_at(), one.id()) < std::pair(other.created_at(), other.id());
  });
  return sorted;
}

// Empty when neither the agent's configuration nor the pod names one.
std::string container_name(const v1::PodTarget& target, const runtime::PodSandbox& pod) {
  const auto named = pod.annotations().find(kDefaultContainer);
  return target.container().empty() && named != pod.annotations().end() ? named->second
                                                                        : target.container();
}

// Native sidecars start before the application, and the runtime does not mark them.
runtime::RunningContainer application_among(const runtime::ListContainersResponse& listed) {
  const std::vector<runtime::RunningContainer> all = oldest_first(listed.containers());
  const auto found = std::ranges::find_if(all, [](const runtime::RunningContainer& one) {
    return std::ranges::count(kMeshProxies, std::string_view(one.metadata().name())) == 0;
  });
  return found == all.end() ? all.front() : *found;
}

}  // namespace

Status Pods::ask(const std::string& method, const google::protobuf::MessageLite& request,
                 google::protobuf::MessageLite& response) const {
  Result<RuntimeSocket> socket = RuntimeSocket::connect(socket_);
  if (!socket) return socket.error();
  const Result<std::string> answer =
      grpc_call(*socket, "/runtime.v1.RuntimeService/" + method, request.SerializeAsString());
  if (!answer) return answer.error();
  if (response.ParseFromString(*answer)) return Ok{};
  return Error{.code = Code::unavailable,
               .message = fmt::format("the container runtime at {} answers {} with something else",
                                      socket_, method)};
}

Result<Container> Pods::find(const v1::PodTarget& target) const {
  runtime::ListPodSandboxRequest wanted;
  wanted.mutable_filter()->mutable_state()->set_state(kPodReady);
  auto& labels = *wanted.mutable_filter()->mutable_label_selector();
  labels["io.kubernetes.pod.namespace"] = target.namespace_();
  for (const std::string& label : target.labels()) {
    const std::size_t equals = label.find('=');
    labels[label.substr(0, equals)] = equals == std::string::npos ? "" : label.substr(equals + 1);
  }
  runtime::ListPodSandboxResponse pods;
  if (Status listed = ask("ListPodSandbox", wanted, pods); !listed) return listed.error();
  const Error none{.code = Code::not_found,
                   .message = "no container of such a pod runs on this node",
                   .hint = "compare the labels of the pod with the configuration of the agent"};
  const std::vector<runtime::PodSandbox> all = oldest_first(pods.items());
  const std::uint32_t number = std::max(target.number(), 1U);
  if (all.size() < number) return none;
  const runtime::PodSandbox& pod = all[number - 1];

  runtime::ListContainersRequest request;
  request.mutable_filter()->mutable_state()->set_state(kRunning);
  request.mutable_filter()->set_pod_sandbox_id(pod.id());
  if (const std::string name = container_name(target, pod); !name.empty()) {
    (*request.mutable_filter()->mutable_label_selector())["io.kubernetes.container.name"] = name;
  }
  runtime::ListContainersResponse containers;
  if (Status listed = ask("ListContainers", request, containers); !listed) return listed.error();
  if (containers.containers().empty()) return none;
  const runtime::RunningContainer container = application_among(containers);
  const auto process = process_of("ContainerStatus", container.id());
  if (!process) return process.error();
  const auto sandbox = process_of("PodSandboxStatus", pod.id());
  if (!sandbox) return sandbox.error();
  // CRI-O starts no process for a sandbox, unless the pod shares its process namespace.
  return Container{.id = container.id(),
                   .name = container.metadata().name(),
                   .process = *process,
                   .network = sandbox->pid() != 0 ? *sandbox : *process};
}

Result<v1::ProcessIdentity> Pods::process_of(const std::string& method,
                                             const std::string& id) const {
  runtime::StatusRequest request;
  request.set_id(id);
  request.set_verbose(true);
  runtime::StatusResponse status;
  if (Status asked = ask(method, request, status); !asked) return asked.error();
  const auto info = status.info().find("info");
  const auto shown =
      nlohmann::json::parse(info == status.info().end() ? "" : info->second, nullptr, false);
  const int pid = shown.is_object() && shown.contains("pid") && shown["pid"].is_number_integer()
                      ? shown["pid"].get<int>()
                      : 0;
  return (pid > 0 ? identify_process(pid) : std::nullopt).value_or(v1::ProcessIdentity());
}

}  // namespace chokepoint::agents
