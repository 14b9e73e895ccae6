#include "gameday/setup/init_cluster_inventory.h"

#include <algorithm>

#include "base/boolean.h"
#include "kubernetes/workloads.h"

namespace chokepoint::controller {
namespace {

namespace k8s = kubernetes;

ClusterNode describe_node(const k8s::Object& object) {
  ClusterNode node{.zone = k8s::label_value(object.labels, k8s::kZoneLabel),
                   .runtime = k8s::text(
                       k8s::at(object.json, {"status", "nodeInfo", "containerRuntimeVersion"}))};
  for (const k8s::Json& entry : k8s::at(object.json, {"status", "addresses"})) {
    const std::string address = k8s::text(k8s::at(entry, "address"));
    if (k8s::text(k8s::at(entry, "type")) != "InternalIP" || address.empty()) continue;
    node.networks.push_back(address + (address.find(':') == std::string::npos ? "/32" : "/128"));
  }
  const k8s::Json& ranges = k8s::at(object.spec(), "podCIDRs");
  for (const k8s::Json& range : ranges) node.networks.push_back(k8s::text(range));
  if (ranges.empty()) node.networks.push_back(k8s::text(k8s::at(object.spec(), "podCIDR")));
  std::erase(node.networks, "");
  return node;
}

std::string name_field(const k8s::Json& value) { return k8s::text(k8s::at(value, "name")); }

// The one that declares the port, or else the one with this name, or else the first that is not
// the proxy of a mesh.
const k8s::Json* serving_container(const k8s::Json& pod, const std::string& name, int port) {
  const k8s::Json* best = nullptr;
  int best_rank = -1;
  for (const k8s::Json& container : k8s::at(pod, "containers")) {
    const k8s::Json& ports = k8s::at(container, "ports");
    const bool has_port = std::any_of(ports.begin(), ports.end(), [&](const k8s::Json& one) {
      return k8s::port_number(k8s::at(one, "containerPort")) == port;
    });
    const int rank = (has_port ? 4 : 0) + (name_field(container) == name ? 2 : 0) +
                     (name_field(container).ends_with("-proxy") ? 0 : 1);
    if (rank <= best_rank) continue;
    best = &container;
    best_rank = rank;
  }
  return best;
}

bool has_sidecars(const k8s::Json& pod) {
  const k8s::Json& early = k8s::at(pod, "initContainers");
  return k8s::at(pod, "containers").size() > 1 ||
         std::any_of(early.begin(), early.end(), [](const k8s::Json& container) {
           return k8s::text(k8s::at(container, "restartPolicy")) == "Always";
         });
}

// Paths within the volume.
std::vector<MountedFile> files_of_volume(const k8s::Json& volume, const k8s::Objects& objects,
                                         const std::string& space) {
  std::vector<const k8s::Json*> sources = {&k8s::at(volume, "configMap")};
  for (const k8s::Json& source : k8s::at(volume, {"projected", "sources"})) {
    sources.push_back(&k8s::at(source, "configMap"));
  }
  std::vector<MountedFile> files;
  for (const k8s::Json* source : sources) {
    const std::string name = name_field(*source);
    const k8s::Json& items = k8s::at(*source, "items");
    for (const k8s::Json& item : items) files.push_back({name, k8s::text(k8s::at(item, "path"))});
    const k8s::Object* map = objects.find("ConfigMap", name, space);
    if (!items.empty() || map == nullptr || !k8s::at(map->json, "data").is_object()) continue;
    for (const auto& entry : k8s::at(map->json, "data").items()) {
      files.push_back({name, entry.key()});
    }
  }
  return files;
}

std::vector<MountedFile> mounted_files(const k8s::Json& pod, const k8s::Json& container,
                                       const k8s::Objects& objects, const std::string& space) {
  std::vector<MountedFile> files;
  for (const k8s::Json& mount : k8s::at(container, "volumeMounts")) {
    const std::string point = k8s::text(k8s::at(mount, "mountPath"));
    const std::string only = k8s::text(k8s::at(mount, "subPath"));
    const std::string folder = point.ends_with('/') ? point : point + "/";
    for (const k8s::Json& volume : k8s::at(pod, "volumes")) {
      if (name_field(volume) != name_field(mount)) continue;
      for (const MountedFile& file : files_of_volume(volume, objects, space)) {
        if (only.empty()) files.push_back({file.config_map, folder + file.path});
        if (!only.empty() && only == file.path) files.push_back({file.config_map, point});
      }
    }
  }
  return files;
}

}  // namespace

struct ClusterInventory::Contents {
  explicit Contents(const std::string& text)
      : objects(k8s::parse_list(text).value_or(k8s::Objects())), workloads(objects) {}

  // A running pod also shows what admission controllers have added.
  const k8s::Json* pod_spec(const std::string& space, const std::string& name) const {
    std::vector<const k8s::Workload*> found;
    if (const k8s::Object* service = objects.find("Service", name, space)) {
      found = workloads.select(k8s::Selector::read(k8s::at(service->spec(), "selector")), space);
    }
    for (const k8s::Workload& workload : workloads.all()) {
      if (workload.name == name && workload.object->may_be_in(space)) found.push_back(&workload);
    }
    for (const k8s::Workload* workload : found) {
      for (const k8s::Object* pod : workload->pods) {
        if (!k8s::at(pod->spec(), "containers").empty()) return &pod->spec();
      }
    }
    return found.empty() ? nullptr : found.front()->pod;
  }

  k8s::Objects objects;
  k8s::Workloads workloads;
};

ClusterInventory::ClusterInventory(const std::string& text)
    : contents_(std::make_shared<const Contents>(text)) {
  for (const k8s::Object* node : contents_->objects.of("Node")) {
    nodes_[node->name] = describe_node(*node);
  }
}

PodTemplate ClusterInventory::pods_of(const std::string& id, int port) const {
  const std::string space = id.substr(0, id.find('/'));
  const std::string name = id.substr(id.find('/') + 1);
  const k8s::Json* pod = contents_->pod_spec(space, name);
  const k8s::Json* container = pod == nullptr ? nullptr : serving_container(*pod, name, port);
  if (container == nullptr) return {};
  return {.container = has_sidecars(*pod) ? name_field(*container) : "",
          .files = mounted_files(*pod, *container, contents_->objects, space),
          .uses_host_network = parse_boolean(k8s::text(k8s::at(*pod, "hostNetwork"))) == true};
}

}  // namespace chokepoint::controller
