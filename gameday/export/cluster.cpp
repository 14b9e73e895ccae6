#include "gameday/export/cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "infra/kubernetes/workloads.h"

namespace chokepoint::controller {
namespace {

namespace k8s = kubernetes;

// The first port of the containers.
int port_in(const k8s::Json& pod) {
  for (const k8s::Json& container : k8s::at(pod, "containers")) {
    for (const k8s::Json& port : k8s::at(container, "ports")) {
      if (const int number = k8s::port_number(k8s::at(port, "containerPort"))) return number;
    }
  }
  return 0;
}

std::vector<std::string> nodes_of(const std::vector<const k8s::Object*>& pods) {
  std::vector<std::string> nodes;
  for (const k8s::Object* pod : pods) nodes.push_back(k8s::text(k8s::at(pod->spec(), "nodeName")));
  std::erase(nodes, "");
  std::sort(nodes.begin(), nodes.end());
  return nodes;
}

// A headless service has none.
std::string address_of(const k8s::Object& service, int port) {
  const std::string address = k8s::text(k8s::at(service.spec(), "clusterIP"));
  if (address.empty() || address == "None" || port == 0) return "";
  const bool is_v6 = address.find(':') != std::string::npos;
  return fmt::format("{}:{}", is_v6 ? "[" + address + "]" : address, port);
}

std::string stateful_set_of(const k8s::Workload& workload) {
  return workload.object->kind == "StatefulSet" ? workload.object->name : "";
}

// As Istio reads it: from `appProtocol`, or else from the start of the port's name.
std::string declared_protocol(const k8s::Json& port) {
  const std::set<std::string> known = {"http", "http2", "grpc",  "https", "tls",
                                       "tcp",  "udp",   "mongo", "mysql", "redis"};
  const std::string stated = k8s::text(k8s::at(port, "appProtocol"));
  if (stated == "kubernetes.io/h2c") return "http2";
  const std::string text = stated.empty() ? k8s::text(k8s::at(port, "name")) : stated;
  const std::string first = text.substr(0, text.find('-'));
  return known.contains(first) ? first : "";
}

Pods pods_behind(const k8s::Object& service, const k8s::Workloads& workloads) {
  const auto selector = k8s::Selector::read(k8s::at(service.spec(), "selector"));
  Pods pods{.labels = selector.exact_labels(),
            .in = service.space,
            .nodes = nodes_of(workloads.running_pods(selector, service.space))};
  const auto selected = workloads.select(selector, service.space);
  if (selected.size() == 1) pods.stateful_set = stateful_set_of(*selected[0]);
  const k8s::Json& ports = k8s::at(service.spec(), "ports");
  if (!ports.is_array() || ports.empty()) return pods;
  pods.port = k8s::target_port(ports[0], selected.empty() ? k8s::Json() : *selected[0]->pod).port;
  pods.protocol = declared_protocol(ports[0]);
  pods.address = address_of(service, k8s::port_number(k8s::at(ports[0], "port")));
  return pods;
}

}  // namespace

Result<Cluster> Cluster::read(const std::string& text, const std::string& name) {
  const std::optional<k8s::Objects> objects = k8s::parse_list(text);
  const std::string hint =
      "write it with: kubectl get deploy,sts,ds,svc,cm,hpa,pdb,ing,pods,nodes,pv,pvc -A -o json";
  if (!objects) {
    return Error{.message = name + " must be a list of Kubernetes objects, as JSON", .hint = hint};
  }
  const k8s::Workloads workloads(*objects);
  Cluster cluster;
  for (const k8s::Workload& workload : workloads.all()) {
    Pods pods{.labels = workload.selector.exact_labels(),
              .in = workload.object->space,
              .port = port_in(*workload.pod),
              .nodes = nodes_of(workloads.running_pods(workload.selector, workload.object->space)),
              .stateful_set = stateful_set_of(workload)};
    if (!pods.labels.empty()) cluster.workloads_.emplace(workload.name, std::move(pods));
  }
  for (const k8s::Object* service : objects->of("Service")) {
    Pods pods = pods_behind(*service, workloads);
    if (!pods.labels.empty()) cluster.services_.emplace(service->name, std::move(pods));
  }
  if (cluster.workloads_.empty() && cluster.services_.empty()) {
    return Error{.message = name + " must contain services or workloads", .hint = hint};
  }
  const std::set<std::string> zones = objects->zones();
  cluster.zones_.assign(zones.begin(), zones.end());
  return cluster;
}

std::vector<Pods> Cluster::find(const std::string& name) const {
  std::vector<Pods> found;
  for (const auto* all : {&services_, &workloads_}) {
    const auto [begin, end] = all->equal_range(name);
    for (auto one = begin; one != end; ++one) {
      const Pods& pods = one->second;
      if (std::ranges::find(found, pods.in, &Pods::in) == found.end()) found.push_back(pods);
    }
  }
  return found;
}

std::vector<std::string> Cluster::names() const {
  std::set<std::string> names;
  for (const auto* all : {&services_, &workloads_}) {
    for (const auto& [name, pods] : *all) names.insert(name);
  }
  return {names.begin(), names.end()};
}

}  // namespace chokepoint::controller
