#include "import/cluster.h"

#include <algorithm>
#include <cctype>
#include <set>

#include "import/facts.h"

namespace chokepoint::import {
namespace {

std::string namespace_of(const Json& object) { return text(at(object, {"metadata", "namespace"})); }

// The container that a Service leads to: the one with its port, or else the one with its name.
const Json* container_behind(const Json& service, const Json& pod) {
  const Json& containers = at(pod, "containers");
  for (const Json& port : at(service, {"spec", "ports"})) {
    const bool has_target = !at(port, "targetPort").is_null();
    const std::string target = text(at(port, has_target ? "targetPort" : "port"));
    if (target.empty()) continue;
    for (const Json& container : containers) {
      for (const Json& open : at(container, "ports")) {
        if (text(at(open, "containerPort")) == target || text(at(open, "name")) == target)
          return &container;
      }
    }
  }
  for (const Json& container : containers) {
    if (text(at(container, "name")) == name_of(service)) return &container;
  }
  return nullptr;
}

}  // namespace

std::string name_of(const Json& object) { return text(at(object, {"metadata", "name"})); }

bool share_namespace(const Json& one, const Json& other) {
  const std::string space = namespace_of(one);
  const std::string of_other = namespace_of(other);
  return space.empty() || of_other.empty() || space == of_other;
}

bool selects(const Json& selector, const Json& labels) {
  if (!selector.is_object() || selector.empty()) return false;
  return std::ranges::all_of(selector.items(),
                             [&](const auto& one) { return at(labels, one.key()) == one.value(); });
}

bool Workload::is_outside() const { return text(at(*object, "kind")) == "Service"; }

Cluster::Cluster(const std::vector<Json>& workloads, const std::vector<Json>& services) {
  for (const Json& object : workloads) {
    Workload workload{.component = plain_name(name_of(object)), .object = &object};
    const Json& containers = at(workload.pod(), "containers");
    if (containers.is_array() && !containers.empty()) workload.container = &containers.front();
    workloads_.push_back(workload);
  }
  for (const Json& service : services) add(service);
  add_namespaces_to_names();
}

void Cluster::add(const Json& service) {
  const std::string name = name_of(service);
  if (text(at(service, {"spec", "type"})) == "ExternalName") {
    addresses_[name].push_back({&service, workloads_.size()});
    workloads_.push_back({.component = plain_name(name), .object = &service});
    return;
  }
  std::vector<std::size_t> chosen;
  for (std::size_t i = 0; i < workloads_.size(); ++i) {
    Workload& workload = workloads_[i];
    if (!share_namespace(service, *workload.object) ||
        !selects(at(service, {"spec", "selector"}), workload.labels())) {
      continue;
    }
    chosen.push_back(i);
    const Json* container = container_behind(service, workload.pod());
    if (container != nullptr) workload.container = container;
  }
  if (chosen.empty()) return;
  addresses_[name].push_back({&service, chosen.front()});
  // Callers know "details", not "details-v1".
  const std::string known = plain_name(name);
  const bool is_taken = std::ranges::any_of(workloads_, [&](const Workload& other) {
    return other.component == known && share_namespace(service, *other.object);
  });
  const bool is_version =
      workloads_[chosen.front()].component.starts_with(known + "-") && !is_taken;
  if (chosen.size() == 1 && !is_version) return;
  for (const std::size_t i : chosen) workloads_[i].component = known;
}

// Only where the names alone would be the same.
void Cluster::add_namespaces_to_names() {
  std::map<std::string, std::set<std::string>> namespaces;
  for (const Workload& workload : workloads_) {
    namespaces[workload.component].insert(namespace_of(*workload.object));
  }
  for (Workload& workload : workloads_) {
    if (namespaces.at(workload.component).size() == 1) continue;
    workload.component = plain_name(workload.component + "." + namespace_of(*workload.object));
  }
}

std::string Cluster::component_at(const std::string& host, const Json& from) const {
  std::string_view rest = host;
  const auto next_label = [&] {
    const std::size_t dot = std::min(rest.find('.'), rest.size());
    const std::string label(rest.substr(0, dot));
    rest.remove_prefix(std::min(dot + 1, rest.size()));
    return label;
  };
  const std::string first = next_label();
  auto found = addresses_.find(first);
  // One pod of a StatefulSet: kafka-0.kafka
  const bool may_be_pod =
      !first.empty() && std::isdigit(static_cast<unsigned char>(first.back())) != 0;
  if (found == addresses_.end() && may_be_pod) found = addresses_.find(next_label());
  if (found == addresses_.end()) return {};
  const std::string space = rest.empty() ? namespace_of(from) : next_label();
  if (!rest.empty() && !rest.starts_with("svc")) return {};  // db.example.com
  const Address* best = nullptr;
  for (const Address& address : found->second) {
    const std::string other = namespace_of(*address.service);
    if (other == space) return workloads_[address.workload].component;
    if (other.empty() || space.empty()) best = &address;
  }
  return best == nullptr ? std::string() : workloads_[best->workload].component;
}

}  // namespace chokepoint::import
