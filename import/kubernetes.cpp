#include "import/kubernetes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "import/addresses.h"
#include "import/cluster.h"
#include "import/containers.h"
#include "import/mesh.h"

namespace chokepoint::import {
namespace {

const std::set<std::string> kWorkloads = {"Deployment", "StatefulSet", "DaemonSet", "Rollout"};
const std::set<std::string> kOthers = {
    "Service", "ConfigMap", "Secret",         "HorizontalPodAutoscaler", "Pod",
    "Node",    "Ingress",   "VirtualService", "DestinationRule",         "HTTPRoute"};

constexpr double kUsualStartup = 60;  // seconds, as the schema assumes

Fact configured(std::string value) { return {std::move(value), Witness::configured}; }

void add_probe(const Json& container, Fields& fields) {
  const Json& probe = at(container, "readinessProbe");
  if (!probe.is_object()) return;
  fields["health_check"] = configured(fmt::format(
      "{{every: {:g}s, misses: {:g}, timeout: {:g}s}}", number(at(probe, "periodSeconds"), 10),
      number(at(probe, "failureThreshold"), 3), number(at(probe, "timeoutSeconds"), 1)));
  // Requests arrive after the first check. A short wait does not say how long a start takes.
  const double wait = number(at(probe, "initialDelaySeconds"));
  if (wait > kUsualStartup)
    Facts::add(fields, "startup", {fmt::format("{:.0f}s", wait), Witness::hinted});
}

std::vector<std::string> volumes_of(const Json& container) {
  std::vector<std::string> folders;
  for (const Json& mount : at(container, "volumeMounts")) {
    folders.push_back(text(at(mount, "mountPath")));
  }
  return folders;
}

// An autoscaler keeps a share of the CPU time that the pods ask for.
void add_autoscaler(const Json& autoscaler, Fields& fields) {
  const Json& spec = at(autoscaler, "spec");
  const double least = std::max(1.0, number(at(spec, "minReplicas"), 1));
  const double most = std::max(least, number(at(spec, "maxReplicas"), least));
  if (most <= least) return;
  fields["replicas"] = configured(fmt::format("{:.0f}..{:.0f}", least, most));
  double load = number(at(spec, "targetCPUUtilizationPercentage"));
  for (const Json& metric : at(spec, "metrics")) {
    const Json& resource = at(metric, "resource");
    if (text(at(resource, "name")) == "cpu")
      load = number(at(resource, {"target", "averageUtilization"}));
  }
  if (load >= 1) fields["load"] = configured(fmt::format("{:.0f}%", std::min(load, 100.0)));
}

// Whether the scheduler puts the pods into different zones.
bool is_spread(const Json& pod) {
  const auto is_by_zone = [](const Json& rule) {
    return text(at(rule, "topologyKey")) == "topology.kubernetes.io/zone";
  };
  return std::ranges::any_of(at(pod, "topologySpreadConstraints"), is_by_zone) ||
         std::ranges::any_of(at(pod, {"affinity", "podAntiAffinity",
                                      "requiredDuringSchedulingIgnoredDuringExecution"}),
                             is_by_zone);
}

// The data of ConfigMaps or Secrets in the namespace of a workload, by name.
std::map<std::string, const Json*> data_in(const std::vector<Json>& objects, const char* field,
                                           const Json& workload) {
  std::map<std::string, const Json*> data;
  for (const Json& object : objects) {
    if (share_namespace(object, workload)) data[name_of(object)] = &at(object, field);
  }
  return data;
}

// Its own settings, and those that it reads from ConfigMaps and Secrets.
std::vector<Setting> settings_of(const Json& pod, const std::map<std::string, const Json*>& maps,
                                 const std::map<std::string, const Json*>& secrets) {
  static const Json kNothing;
  const auto data_of = [](const auto& objects, const Json& name) -> const Json& {
    const auto found = objects.find(text(name));
    return found == objects.end() ? kNothing : *found->second;
  };
  std::vector<Setting> settings;
  const auto add_all = [&](const Json& data, bool is_environment) {
    if (!data.is_object()) return;
    for (const auto& entry : data.items()) {
      settings.push_back({is_environment ? entry.key() : std::string(), text(entry.value())});
    }
  };
  for (const Json& container : at(pod, "containers")) {
    for (const Json& variable : at(container, "env")) {
      Setting setting{text(at(variable, "name")), text(at(variable, "value"))};
      const Json& map = at(variable, {"valueFrom", "configMapKeyRef"});
      const Json& secret = at(variable, {"valueFrom", "secretKeyRef"});
      if (map.is_object())
        setting.value = text(at(data_of(maps, at(map, "name")), text(at(map, "key"))));
      if (secret.is_object()) {
        setting.value = text(at(data_of(secrets, at(secret, "name")), text(at(secret, "key"))));
        setting.origin = text(at(secret, "name")) + "/" + text(at(secret, "key"));
      }
      settings.push_back(std::move(setting));
    }
    for (const Json& source : at(container, "envFrom")) {
      add_all(data_of(maps, at(source, {"configMapRef", "name"})), true);
      add_all(data_of(secrets, at(source, {"secretRef", "name"})), true);
    }
    for (const char* part : {"command", "args"}) {
      for (const Json& word : at(container, part)) settings.push_back({{}, text(word)});
    }
  }
  for (const Json& volume : at(pod, "volumes")) {
    add_all(data_of(maps, at(volume, {"configMap", "name"})), false);
  }
  return settings;
}

// Seconds since 1970 of 2026-01-31T12:00:00Z; 0 for anything else.
double seconds_of(const Json& date) {
  std::tm parts = {};
  return strptime(text(date).c_str(), "%Y-%m-%dT%H:%M:%SZ", &parts) == nullptr
             ? 0
             : static_cast<double>(timegm(&parts));
}

// Where the pods of a component run, and how long they needed to start.
void add_pods(const std::vector<Json>& pods, const std::map<std::string, std::string>& zones,
              const Workload& workload, Facts& facts) {
  std::set<std::string> places;
  Spread starts;
  std::uint64_t running = 0;
  for (const Json& pod : pods) {
    if (!share_namespace(pod, *workload.object) ||
        !selects(at(*workload.object, {"spec", "selector", "matchLabels"}),
                 at(pod, {"metadata", "labels"}))) {
      continue;
    }
    ++running;
    const auto zone = zones.find(text(at(pod, {"spec", "nodeName"})));
    if (zone != zones.end()) places.insert(zone->second);
    for (const Json& condition : at(pod, {"status", "conditions"})) {
      if (text(at(condition, "type")) != "Ready" || text(at(condition, "status")) != "True")
        continue;
      const double length = seconds_of(at(condition, "lastTransitionTime")) -
                            seconds_of(at(pod, {"status", "startTime"}));
      if (length > 0 && length < 3600) starts.add(length);
    }
  }
  Fields& fields = facts.components[workload.component].fields;
  if (!places.empty()) {
    const std::string list = fmt::format("{}", fmt::join(places, ", "));
    fields["in"] = {places.size() == 1 ? list : "[" + list + "]", Witness::configured, running};
    facts.places.merge(places);
  }
  if (starts.count() > 0) {
    fields["startup"] = {fmt::format("{:.0f}s", std::max(1.0, starts.quantile(0.5))),
                         Witness::configured, starts.count()};
  }
}

std::map<std::string, std::string> zones_of(const std::vector<Json>& nodes) {
  std::map<std::string, std::string> zones;
  for (const Json& node : nodes) {
    const Json& labels = at(node, {"metadata", "labels"});
    const std::string zone = text(at(labels, "topology.kubernetes.io/zone"));
    const std::string region = text(at(labels, "topology.kubernetes.io/region"));
    if (zone.empty()) continue;
    zones[name_of(node)] =
        region.empty() ? plain_name(zone) : plain_name(region) + "/" + plain_name(zone);
  }
  return zones;
}

// What users reach: an Ingress, a route, or a Service that is open to the outside.
std::set<std::string> entries_of(const Cluster& cluster, const std::vector<Json>& services,
                                 const std::vector<Json>& ingresses) {
  std::set<std::string> entries;
  for (const Json& ingress : ingresses) {
    const auto add = [&](const Json& backend) {
      entries.insert(cluster.component_at(text(at(backend, {"service", "name"})), ingress));
    };
    add(at(ingress, {"spec", "defaultBackend"}));
    for (const Json& rule : at(ingress, {"spec", "rules"})) {
      for (const Json& path : at(rule, {"http", "paths"})) {
        add(at(path, "backend"));
      }
    }
  }
  for (const Json& service : services) {
    const std::string type = text(at(service, {"spec", "type"}));
    if (type == "LoadBalancer" || type == "NodePort")
      entries.insert(cluster.component_at(name_of(service), service));
  }
  entries.erase("");
  return entries;
}

}  // namespace

const Kubernetes::Objects& Kubernetes::of(const std::string& kind) const {
  static const Objects kNone;
  const auto found = objects_.find(kind);
  return found == objects_.end() ? kNone : found->second;
}

bool Kubernetes::add(const Json& object) {
  const std::string kind = text(at(object, "kind"));
  if (kind.empty() || at(object, "apiVersion").is_null()) return false;
  // The cluster's own programs, such as its DNS.
  if (text(at(object, {"metadata", "namespace"})).starts_with("kube-")) return true;
  for (const Json& item : at(object, "items")) add(item);
  if (kWorkloads.contains(kind)) {
    if (number(at(object, {"spec", "replicas"}), 1) > 0) {
      objects_["workload"].push_back(object);
    } else {
      stopped_.push_back(name_of(object));
    }
  }
  if (kOthers.contains(kind)) objects_[kind].push_back(object);
  return true;
}

Facts Kubernetes::facts() const {
  Facts facts;
  const Cluster cluster(of("workload"), of("Service"));
  const std::map<std::string, std::string> zones = zones_of(of("Node"));
  std::map<std::string, double> replicas;
  for (const Workload& workload : cluster.workloads()) {
    const Json& object = *workload.object;
    Fields& fields = facts.components[workload.component].fields;
    if (workload.is_outside()) {
      add_outside(text(at(object, {"spec", "externalName"})), name_of(object), fields);
      continue;
    }
    double& count = replicas[workload.component];
    count +=
        number(at(object, {"status", "replicas"}), number(at(object, {"spec", "replicas"}), 1));
    fields["replicas"] = configured(fmt::format("{:.0f}", std::max(1.0, count)));
    if (count > 1 && is_spread(workload.pod())) {
      Facts::add(fields, "in", {"[zone-1, zone-2]", Witness::hinted});
    }
    for (const Json& autoscaler : of("HorizontalPodAutoscaler")) {
      if (share_namespace(autoscaler, object) &&
          text(at(autoscaler, {"spec", "scaleTargetRef", "name"})) == name_of(object)) {
        add_autoscaler(autoscaler, fields);
      }
    }
    if (workload.container != nullptr) {
      add_product(text(at(*workload.container, "image")), volumes_of(*workload.container), fields);
      add_probe(*workload.container, fields);
    }
    add_pods(of("Pod"), zones, workload, facts);
  }
  const auto component_at = [&](const std::string& host, const Json& from) {
    return cluster.component_at(host, from);
  };
  for (const Workload& workload : cluster.workloads()) {
    const Json& object = *workload.object;
    add_addressed_calls(
        workload.component,
        settings_of(workload.pod(), data_in(of("ConfigMap"), "data", object),
                    data_in(of("Secret"), "stringData", object)),
        [&](const std::string& host) { return component_at(host, object); }, facts);
  }
  add_mesh({of("VirtualService"), of("HTTPRoute"), of("DestinationRule"), of("Service")},
           component_at, facts);
  for (const std::string& entry : entries_of(cluster, of("Service"), of("Ingress"))) {
    facts.journeys["use-" + entry] = {.enters = entry, .is_published = true};
  }
  if (!stopped_.empty()) {
    facts.notes.push_back(
        fmt::format("left out, because it has no replicas: {}", fmt::join(stopped_, ", ")));
  }
  return facts;
}

}  // namespace chokepoint::import
