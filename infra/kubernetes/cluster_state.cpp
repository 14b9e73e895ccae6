#include "infra/kubernetes/cluster_state.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <map>
#include <set>
#include <sstream>

#include "infra/kubernetes/pod_settings.h"
#include "infra/kubernetes/workloads.h"

namespace chokepoint::kubernetes {
namespace {

bool is_tcp_port(const Json& port) {
  return !port.contains("protocol") || text(at(port, "protocol")) == "TCP";
}

const Json& pod_condition(const Object& pod, const std::string& type) {
  static const Json kNone;
  for (const Json& one : at(pod.json, {"status", "conditions"})) {
    if (text(at(one, "type")) == type) return one;
  }
  return kNone;
}

// A ReplicaSet is named after its Deployment or Argo Rollout, and the hash of its template.
std::string workload_of_pod(const Object& pod) {
  std::string kind = "pod";
  std::string name = pod.name;
  for (const Json& owner : at(pod.json, {"metadata", "ownerReferences"})) {
    if (at(owner, "controller") != true) continue;
    kind = text(at(owner, "kind"));
    name = text(at(owner, "name"));
  }
  for (const auto& [label, parent] : {std::pair("pod-template-hash", "deployment"),
                                      std::pair("rollouts-pod-template-hash", "rollout")}) {
    const std::string ending = "-" + label_value(pod.labels, label);
    if (kind != "ReplicaSet" || !name.ends_with(ending)) continue;
    kind = parent;
    name.resize(name.size() - ending.size());
  }
  std::ranges::transform(kind, kind.begin(), [](unsigned char one) { return std::tolower(one); });
  return fmt::format("{}/{}/{}", pod.space, kind, name);
}

// As a specification whose `containers` include the native sidecars.
Json running_containers(const Object& pod) {
  Json all = Json::array();
  for (const Json& container : at(pod.spec(), "containers")) all.push_back(container);
  for (const Json& container : at(pod.spec(), "initContainers")) {
    if (text(at(container, "restartPolicy")) == "Always") all.push_back(container);
  }
  return {{"containers", all}};
}

v1::ClusterNode node_state(const Object& object) {
  v1::ClusterNode node;
  node.set_name(object.name);
  node.set_zone(label_value(object.labels, kZoneLabel));
  node.set_is_control_plane(object.labels.contains("node-role.kubernetes.io/control-plane"));
  return node;
}

v1::ClusterPod pod_state(const Object& object, const Objects& objects) {
  const Json& status = at(object.json, "status");
  v1::ClusterPod pod;
  pod.set_namespace_(object.space);
  pod.set_name(object.name);
  pod.set_uid(text(at(object.json, {"metadata", "uid"})));
  pod.set_workload(workload_of_pod(object));
  pod.set_node(text(at(object.spec(), "nodeName")));
  pod.set_address(text(at(status, "podIP")));
  pod.set_is_alive(!pod.node().empty() &&
                   at(object.json, {"metadata", "deletionTimestamp"}).is_null());
  pod.set_is_ready(pod.is_alive() && text(at(status, "phase")) == "Running" &&
                   text(at(pod_condition(object, "Ready"), "status")) != "False");
  pod.set_uses_host_network(at(object.spec(), "hostNetwork") == true);
  double restarts = 0;
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Json& container : at(status, list))
      restarts += std::clamp(number(at(container, "restartCount")), 0.0, 1e6);
  }
  pod.set_has_sidecars(at(running_containers(object), "containers").size() > 1);
  pod.set_restarts(static_cast<std::uint32_t>(restarts));
  for (v1::MountedKey& file : mounted_keys(object, objects)) *pod.add_files() = std::move(file);
  for (const std::string& server : named_servers(object, objects)) pod.add_called(server);
  return pod;
}

class StateReader {
 public:
  explicit StateReader(const Objects& objects) : objects_(objects) {}

  v1::ClusterState read(const std::vector<std::string>& namespaces) {
    const auto is_allowed = [&](const Object* one) {
      return std::ranges::count(namespaces, one->space) > 0;
    };
    state_.mutable_namespaces()->Assign(namespaces.begin(), namespaces.end());
    for (const Object* node : objects_.of("Node")) *state_.add_nodes() = node_state(*node);
    for (const Object* pod : objects_.of("Pod")) {
      const std::string phase = text(at(pod->json, {"status", "phase"}));
      if (!is_allowed(pod) || phase == "Succeeded" || phase == "Failed") continue;
      pods_.push_back(pod);
      *state_.add_pods() = pod_state(*pod, objects_);
    }
    for (const Object* service : objects_.of("Service")) {
      if (is_allowed(service)) add_service(*service);
    }
    for (int i = 0; i < state_.pods_size(); ++i) add_ports(*pods_[i], *state_.mutable_pods(i));
    return std::move(state_);
  }

 private:
  void add_service(const Object& object) {
    v1::ClusterService& service = *state_.add_services();
    service.set_namespace_(object.space);
    service.set_name(object.name);
    const std::string address = text(at(object.spec(), "clusterIP"));
    if (address != "None") service.set_address(address);
    service.set_is_alias(text(at(object.spec(), "type")) == "ExternalName");
    const Selector selector = Selector::read(at(object.spec(), "selector"));
    std::vector<int> selected;
    for (int i = 0; i < state_.pods_size() && !selector.requirements.empty(); ++i) {
      if (pods_[i]->space != object.space || !selector.matches(pods_[i]->labels)) continue;
      selected.push_back(i);
      state_.mutable_pods(i)->add_services(object.name);
    }
    for (const Json& entry : at(object.spec(), "ports")) {
      if (!entry.is_object() || !is_tcp_port(entry)) continue;
      v1::ServicePort& port = *service.add_ports();
      port.set_name(text(at(entry, "name")));
      port.set_port(static_cast<std::uint32_t>(port_number(at(entry, "port"))));
      for (const int i : selected) {
        const int target = target_port(entry, running_containers(*pods_[i])).port;
        if (target == 0) continue;
        port.set_target(static_cast<std::uint32_t>(target));
        served_[state_.pods(i).workload()].insert(target);
      }
    }
  }

  // A pod that no Service selects now, such as a standby, can take the place of one that is.
  void add_ports(const Object& object, v1::ClusterPod& pod) const {
    const auto served = served_.find(pod.workload());
    std::set<int> ports = served == served_.end() ? std::set<int>() : served->second;
    for (const Json& container : at(object.spec(), "containers")) {
      for (const Json& port : at(container, "ports")) {
        if (served == served_.end() && port.is_object() && is_tcp_port(port))
          ports.insert(port_number(at(port, "containerPort")));
      }
    }
    ports.erase(0);
    for (const int port : ports) pod.add_ports(static_cast<std::uint32_t>(port));
  }

  const Objects& objects_;
  v1::ClusterState state_;
  std::vector<const Object*> pods_;              // in the order of `state_`
  std::map<std::string, std::set<int>> served_;  // target ports by workload
};

}  // namespace

v1::ClusterState cluster_state(const Objects& objects, const std::vector<std::string>& namespaces) {
  return StateReader(objects).read(namespaces);
}

std::string node_key(std::string name) {
  std::ranges::replace(name, '.', '-');
  return name;
}

bool is_in_places(const v1::ClusterNode& node, const v1::PodChoice& choice) {
  return std::ranges::any_of(choice.places(), [&](const std::string& place) {
    return !place.empty() && (place == node.zone() || node_key(place) == node_key(node.name()));
  });
}

const v1::ClusterService* find_service(const v1::ClusterState& cluster, const std::string& host,
                                       const std::string& from_space) {
  std::vector<const v1::ClusterService*> found;
  for (const v1::ClusterService& service : cluster.services()) {
    const std::string full = service.name() + "." + service.namespace_();
    const bool is_near = from_space.empty() || from_space == service.namespace_();
    if (host == service.address() || host == full || host == full + ".svc" ||
        host.starts_with(full + ".svc.") || (is_near && host == service.name()))
      found.push_back(&service);
  }
  return found.size() == 1 ? found.front() : nullptr;
}

ObjectPath::ObjectPath(const std::string& text) {
  std::istringstream parts(text);
  std::getline(parts, space, '/');
  std::getline(parts, middle, '/');
  std::getline(parts, last);
}

}  // namespace chokepoint::kubernetes
