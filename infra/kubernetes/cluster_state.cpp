#include "infra/kubernetes/cluster_state.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <chrono>
#include <map>
#include <set>
#include <sstream>

#include "base/instant.h"
#include "infra/kubernetes/platform.h"
#include "infra/kubernetes/pod_settings.h"
#include "infra/kubernetes/workloads.h"

namespace chokepoint::kubernetes {
namespace {

bool is_tcp_port(const Json& port) {
  return !port.contains("protocol") || text(at(port, "protocol")) == "TCP";
}

const Json& condition_of(const Object& object, const std::string& type) {
  static const Json kNone;
  for (const Json& one : at(object.json, {"status", "conditions"})) {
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
  boost::to_lower(kind);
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
  node.set_is_cordoned(at(object.spec(), "unschedulable") == true);
  const std::string ready = text(at(condition_of(object, "Ready"), "status"));
  node.set_is_unready(!ready.empty() && ready != "True");
  return node;
}

// The mount paths of the volumes that Kubernetes deletes with the pod.
std::set<std::string> local_data_of(const Object& pod, const Json& running) {
  std::set<std::string> paths;
  for (const Json& volume : at(pod.spec(), "volumes")) {
    if (!volume.contains("emptyDir") && !volume.contains("ephemeral")) continue;
    std::string path = text(at(volume, "name"));
    for (const Json& container : at(running, "containers")) {
      for (const Json& mount : at(container, "volumeMounts")) {
        if (at(mount, "name") == at(volume, "name")) path = text(at(mount, "mountPath"));
      }
    }
    paths.insert(path);
  }
  return paths;
}

// A container can be ready between two crashes, so after a short life it must live longer.
bool has_just_restarted(const Json& container) {
  constexpr std::chrono::seconds kMargin(10);
  constexpr std::chrono::seconds kShortLife(60);
  if (number(at(container, "restartCount")) < 1) return false;
  const auto started = parse_instant(text(at(container, {"state", "running", "startedAt"})));
  const Json& last = at(container, {"lastState", "terminated"});
  const auto born = parse_instant(text(at(last, "startedAt")));
  const auto died = parse_instant(text(at(last, "finishedAt")));
  const auto needed =
      born && died && *died - *born < kShortLife ? *died - *born + kMargin : kMargin;
  return started && std::chrono::abs(std::chrono::system_clock::now() - *started) < needed;
}

std::string trouble_of(const Object& pod) {
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Json& container : at(pod.json, {"status", list})) {
      const Json& state = at(container, "state");
      if (state.contains("waiting")) return text(at(state, {"waiting", "reason"}));
      if (number(at(state, {"terminated", "exitCode"})) != 0)
        return text(at(state, {"terminated", "reason"}));
      if (has_just_restarted(container)) return "just restarted";
    }
  }
  return text(at(pod.json, {"status", "phase"})) == "Pending" ? "Pending" : "";
}

v1::ClusterPod pod_state(const Object& object, const Json& running, const Objects& objects) {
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
                   text(at(condition_of(object, "Ready"), "status")) != "False");
  pod.set_uses_host_network(at(object.spec(), "hostNetwork") == true);
  double restarts = 0;
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Json& container : at(status, list))
      restarts += std::clamp(number(at(container, "restartCount")), 0.0, 1e6);
  }
  pod.set_has_sidecars(at(running, "containers").size() > 1);
  pod.set_restarts(static_cast<std::uint32_t>(restarts));
  pod.set_reason(trouble_of(object));
  pod.set_restarted_at(object.annotation(kRestartedAt));
  for (const std::string& path : local_data_of(object, running)) pod.add_local_data(path);
  for (v1::MountedKey& file : mounted_keys(object, objects)) *pod.add_files() = std::move(file);
  for (const std::string& server : named_servers(object, objects)) pod.add_called(server);
  return pod;
}

v1::ClusterService service_state(const Object& object) {
  v1::ClusterService service;
  service.set_namespace_(object.space);
  service.set_name(object.name);
  const std::string address = text(at(object.spec(), "clusterIP"));
  if (address != "None") service.set_address(address);
  service.set_is_alias(text(at(object.spec(), "type")) == "ExternalName");
  return service;
}

std::set<int> declared_ports(const Object& pod) {
  std::set<int> ports;
  for (const Json& container : at(pod.spec(), "containers")) {
    for (const Json& port : at(container, "ports")) {
      if (port.is_object() && is_tcp_port(port))
        ports.insert(port_number(at(port, "containerPort")));
    }
  }
  ports.erase(0);
  return ports;
}

}  // namespace

StateReader::StateReader(const Objects& objects, const std::vector<std::string>& namespaces)
    : objects_(objects) {
  state_.mutable_namespaces()->Assign(namespaces.begin(), namespaces.end());
  for (const Object* node : objects.of("Node")) *state_.add_nodes() = node_state(*node);
  state_.set_node_grace(node_grace(objects));
  for (v1::PlatformPart& part : platform_parts(objects)) *state_.add_platform() = std::move(part);
  for (const Object* object : objects.of("Service")) {
    if (!std::ranges::contains(namespaces, object->space)) continue;
    Service service{.state = &(*state_.add_services() = service_state(*object)),
                    .selector = Selector::read(at(object->spec(), "selector"))};
    for (const Json& entry : at(object->spec(), "ports")) {
      if (!entry.is_object() || !is_tcp_port(entry)) continue;
      v1::ServicePort& port = *service.state->add_ports();
      port.set_name(text(at(entry, "name")));
      port.set_port(static_cast<std::uint32_t>(port_number(at(entry, "port"))));
      service.ports.push_back(&entry);
    }
    if (!service.selector.requirements.empty()) services_.push_back(std::move(service));
  }
}

void StateReader::add_pod(Json pod) {
  add_pod(Object{.name = text(at(pod, {"metadata", "name"})),
                 .space = text(at(pod, {"metadata", "namespace"})),
                 .labels = read_labels(at(pod, {"metadata", "labels"})),
                 .json = std::move(pod)});
}

void StateReader::add_pod(const Object& object) {
  const std::string phase = text(at(object.json, {"status", "phase"}));
  if (!std::ranges::contains(state_.namespaces(), object.space) || phase == "Succeeded" ||
      phase == "Failed")
    return;
  const Json running = running_containers(object);
  v1::ClusterPod& pod = pods_[{object.name, object.space}] = pod_state(object, running, objects_);
  for (const int port : declared_ports(object)) pod.add_ports(static_cast<std::uint32_t>(port));
  for (const Service& service : services_) {
    if (service.state->namespace_() != object.space || !service.selector.matches(object.labels))
      continue;
    pod.add_services(service.state->name());
    for (int i = 0; i < service.state->ports_size(); ++i) {
      const auto target = static_cast<std::uint32_t>(target_port(*service.ports[i], running).port);
      if (target == 0) continue;
      service.state->mutable_ports(i)->set_target(target);
      served_[pod.workload()].insert(target);
    }
  }
}

v1::ClusterState StateReader::take() {
  for (auto& [name, pod] : pods_) {
    // A pod that no Service selects now, such as a standby, can take the place of one that is.
    if (const auto served = served_.find(pod.workload()); served != served_.end())
      pod.mutable_ports()->Assign(served->second.begin(), served->second.end());
    *state_.add_pods() = std::move(pod);
  }
  return std::move(state_);
}

v1::ClusterState cluster_state(const Objects& objects, const std::vector<std::string>& namespaces) {
  StateReader reader(objects, namespaces);
  for (const Object* pod : objects.of("Pod")) reader.add_pod(*pod);
  return reader.take();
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
