#include "gameday/export/cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

namespace chokepoint::controller {
namespace {

using Json = nlohmann::json;

// The value at a path of keys, or null if one of them is missing.
const Json& at(const Json& object, std::initializer_list<const char*> path) {
  static const Json none;
  const Json* here = &object;
  for (const char* key : path) {
    if (!here->is_object() || !here->contains(key)) return none;
    here = &(*here)[key];
  }
  return *here;
}

std::string text_of(const Json& value) { return value.is_string() ? value.get<std::string>() : ""; }

std::map<std::string, std::string> labels_of(const Json& value) {
  std::map<std::string, std::string> labels;
  if (!value.is_object()) return labels;
  for (const auto& [key, text] : value.items()) labels[key] = text_of(text);
  return labels;
}

// The first port of the containers, or the one with this name.
int port_in(const Json& pod, const std::string& name) {
  const Json& containers = at(pod, {"spec", "containers"});
  if (!containers.is_array()) return 0;
  for (const Json& container : containers) {
    const Json& ports = at(container, {"ports"});
    if (!ports.is_array()) continue;
    for (const Json& port : ports) {
      const Json& number = at(port, {"containerPort"});
      const bool is_it = name.empty() || text_of(at(port, {"name"})) == name;
      if (is_it && number.is_number_integer()) return number.get<int>();
    }
  }
  return 0;
}

bool is_workload(const std::string& kind) { return kind == "Deployment" || kind.ends_with("Set"); }

// Whether they are pods with these labels, in the namespace of the object.
bool selects(const Pods& pods, const Json& object, const Json& with) {
  const auto labels = labels_of(with);
  return text_of(at(object, {"metadata", "namespace"})) == pods.in &&
         std::includes(labels.begin(), labels.end(), pods.labels.begin(), pods.labels.end());
}

std::vector<std::string> nodes_of(const Pods& pods, const Json& items) {
  std::vector<std::string> nodes;
  for (const Json& item : items) {
    const bool is_running =
        text_of(at(item, {"kind"})) == "Pod" && text_of(at(item, {"status", "phase"})) == "Running";
    if (is_running && selects(pods, item, at(item, {"metadata", "labels"}))) {
      nodes.push_back(text_of(at(item, {"spec", "nodeName"})));
    }
  }
  std::sort(nodes.begin(), nodes.end());
  return nodes;
}

// A headless service has none.
std::string address_of(const Json& service) {
  const std::string address = text_of(at(service, {"spec", "clusterIP"}));
  const Json& ports = at(service, {"spec", "ports"});
  if (address.empty() || address == "None" || !ports.is_array() || ports.empty()) return "";
  const Json& port = at(ports[0], {"port"});
  if (!port.is_number_integer()) return "";
  const bool is_v6 = address.find(':') != std::string::npos;
  return fmt::format("{}:{}", is_v6 ? "[" + address + "]" : address, port.get<int>());
}

// A service sends requests to a port of its pods, by number or by name. Without either, it is the
// port of the service itself.
int port_of(const Json& service, const Pods& pods, const Json& items) {
  const Json& ports = at(service, {"spec", "ports"});
  if (!ports.is_array() || ports.empty()) return 0;
  const Json& target = at(ports[0], {"targetPort"});
  if (target.is_number_integer()) return target.get<int>();
  if (target.is_string()) {
    for (const Json& item : items) {
      const Json& pod = at(item, {"spec", "template"});
      if (!is_workload(text_of(at(item, {"kind"})))) continue;
      if (selects(pods, item, at(pod, {"metadata", "labels"}))) {
        return port_in(pod, text_of(target));
      }
    }
    return 0;
  }
  const Json& port = at(ports[0], {"port"});
  return port.is_number_integer() ? port.get<int>() : 0;
}

}  // namespace

Result<Cluster> Cluster::read(const std::string& text, const std::string& name) {
  const Json list = Json::parse(text, nullptr, /*allow_exceptions=*/false);
  const Json& items = at(list, {"items"});
  const std::string hint =
      "write it with: kubectl get deploy,sts,svc,cm,hpa,ing,pods,nodes -A -o json";
  if (!items.is_array()) {
    return Error{.message = name + " must be a list of Kubernetes objects, as JSON", .hint = hint};
  }
  Cluster cluster;
  std::set<std::string> zones;
  for (const Json& item : items) {
    const std::string kind = text_of(at(item, {"kind"}));
    const std::string called = text_of(at(item, {"metadata", "name"}));
    Pods pods{.in = text_of(at(item, {"metadata", "namespace"}))};
    if (is_workload(kind)) {
      pods.labels = labels_of(at(item, {"spec", "selector", "matchLabels"}));
      pods.port = port_in(at(item, {"spec", "template"}), "");
      pods.nodes = nodes_of(pods, items);
      if (!pods.labels.empty()) cluster.workloads_.emplace(called, std::move(pods));
    } else if (kind == "Service") {
      pods.labels = labels_of(at(item, {"spec", "selector"}));
      pods.port = port_of(item, pods, items);
      pods.address = address_of(item);
      pods.nodes = nodes_of(pods, items);
      if (!pods.labels.empty()) cluster.services_.emplace(called, std::move(pods));
    } else if (kind == "Node") {
      const std::string zone = text_of(at(item, {"metadata", "labels", kZoneLabel}));
      if (!zone.empty()) zones.insert(zone);
    }
  }
  if (cluster.workloads_.empty() && cluster.services_.empty()) {
    return Error{.message = name + " must contain services or workloads", .hint = hint};
  }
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
