#include "infra/kubernetes/workloads.h"

#include <algorithm>
#include <numeric>
#include <set>

namespace chokepoint::kubernetes {
namespace {

struct Owner {
  std::string kind;
  std::string name;
};

Owner owner_of(const Object& object) {
  const Json& owners = at(object.json, {"metadata", "ownerReferences"});
  if (!owners.is_array() || owners.empty()) return {};
  return {text(at(owners[0], "kind")), text(at(owners[0], "name"))};
}

// A pod's owner as people know it: the Deployment, not its ReplicaSet.
std::string workload_name(const Object& pod) {
  const Owner owner = owner_of(pod);
  if (owner.name.empty() || owner.kind == "Node") return pod.name;
  const bool has_hash = owner.kind == "ReplicaSet" && pod.labels.contains("pod-template-hash");
  return has_hash ? owner.name.substr(0, owner.name.rfind('-')) : owner.name;
}

bool is_controller(const Object& object) {
  static const std::set<std::string> kKinds = {
      "Deployment",       "StatefulSet", "DaemonSet",      "ReplicaSet",           "Rollout",
      "DeploymentConfig", "CloneSet",    "KnativeService", "ReplicationController"};
  return kKinds.contains(object.kind);
}

bool is_running(const Object& pod) {
  const std::string phase = text(at(pod.json, {"status", "phase"}));
  return (phase.empty() || phase == "Running") &&
         at(pod.json, {"metadata", "deletionTimestamp"}).is_null();
}

// The object whose pod template a Rollout uses, or null.
const Object* referenced_by(const Object& rollout, const Objects& objects) {
  const Json& reference = at(rollout.spec(), "workloadRef");
  return objects.find(text(at(reference, "kind")), text(at(reference, "name")), rollout.space);
}

}  // namespace

int port_number(const Json& value) {
  const double port = number(value);
  return port >= 1 && port <= 65535 ? static_cast<int>(port) : 0;
}

TargetPort target_port(const Json& service_port, const Json& pod) {
  const Json& target =
      at(service_port, service_port.contains("targetPort") ? "targetPort" : "port");
  const std::string wanted = text(target);
  if (wanted.empty()) return {};
  for (const Json& container : at(pod, "containers")) {
    for (const Json& port : at(container, "ports")) {
      if (text(at(port, "containerPort")) == wanted || text(at(port, "name")) == wanted) {
        return {&container, port_number(at(port, "containerPort"))};
      }
    }
  }
  return {nullptr, port_number(target)};
}

Workloads::Workloads(const Objects& objects) {
  for (const Object* pod : objects.of("Pod")) {
    if (!is_running(*pod) || owner_of(*pod).kind == "Job") continue;
    for (const auto& label : pod->labels) pod_index_[label].push_back(pods_.size());
    pods_.push_back(pod);
  }
  std::set<const Object*> templates;
  for (const Object* one : objects.of("Rollout")) templates.insert(referenced_by(*one, objects));
  for (const Object* object : objects.all()) {
    if (!is_controller(*object) || templates.contains(object)) continue;
    const Owner owner = owner_of(*object);
    const Object* parent = objects.find(owner.kind, owner.name, object->space);
    if (parent == nullptr || !is_controller(*parent)) add_controller(*object, objects);
  }
  add_unowned_pods();
}

void Workloads::add(Workload workload) {
  for (const auto& label : workload.labels) workload_index_[label].push_back(workloads_.size());
  for (const Object* pod : workload.pods) workload_of_.emplace(pod, workloads_.size());
  workloads_.push_back(std::move(workload));
}

void Workloads::add_controller(const Object& object, const Objects& objects) {
  const Object* referenced = referenced_by(object, objects);
  const Json& spec = (referenced == nullptr ? object : *referenced).spec();
  const Json& labels = at(spec, {"template", "metadata", "labels"});
  Workload workload{
      .object = &object,
      .name = object.name,
      .pod = &at(spec, {"template", "spec"}),
      .labels = read_labels(labels),
      .selector = Selector::read(spec.contains("selector") ? at(spec, "selector") : labels)};
  workload.labels.merge(workload.selector.exact_labels());
  workload.pods = running_pods(workload.selector, object.space);
  // Selectors may overlap, as those of a Deployment and its canary do.
  std::erase_if(workload.pods, [&](const Object* pod) {
    const Object* owner = objects.find(object.kind, workload_name(*pod), object.space);
    return owner != nullptr && owner != &object && !owner_of(*pod).name.empty();
  });
  add(std::move(workload));
}

void Workloads::add_unowned_pods() {
  std::map<std::pair<std::string, std::string>, std::vector<const Object*>> groups;
  for (const Object* pod : pods_) {
    const std::string restarts = text(at(pod->spec(), "restartPolicy"));
    const bool runs_once = restarts == "Never" || restarts == "OnFailure";
    if (workload_of_.contains(pod) || runs_once || !pod->annotation("helm.sh/hook").empty())
      continue;
    groups[{workload_name(*pod), pod->space}].push_back(pod);
  }
  for (const auto& [key, pods] : groups) {
    const Object* first = pods.front();
    add({first, key.first, &first->spec(), first->labels, {}, pods});
  }
}

std::vector<std::size_t> Workloads::candidates(const LabelIndex& index, const Selector& selector,
                                               std::size_t count) {
  if (selector.requirements.empty()) return {};
  const std::vector<std::size_t>* fewest = nullptr;
  for (const auto& label : selector.exact_labels()) {
    const auto found = index.find(label);
    if (found == index.end()) return {};
    if (fewest == nullptr || found->second.size() < fewest->size()) fewest = &found->second;
  }
  if (fewest != nullptr) return *fewest;
  std::vector<std::size_t> all(count);
  std::iota(all.begin(), all.end(), 0);
  return all;
}

std::vector<const Workload*> Workloads::select(const Selector& selector,
                                               const std::string& space) const {
  std::vector<const Workload*> found;
  for (const std::size_t index : candidates(workload_index_, selector, workloads_.size())) {
    const Workload& one = workloads_[index];
    if (one.object->may_be_in(space) && selector.matches(one.labels)) found.push_back(&one);
  }
  if (!found.empty()) return found;
  for (const Object* pod : running_pods(selector, space)) {
    const auto owner = workload_of_.find(pod);
    if (owner != workload_of_.end() && !std::ranges::contains(found, &workloads_[owner->second]))
      found.push_back(&workloads_[owner->second]);
  }
  return found;
}

std::vector<const Object*> Workloads::running_pods(const Selector& selector,
                                                   const std::string& space) const {
  std::vector<const Object*> found;
  for (const std::size_t index : candidates(pod_index_, selector, pods_.size())) {
    const Object* pod = pods_[index];
    if (pod->may_be_in(space) && selector.matches(pod->labels)) found.push_back(pod);
  }
  return found;
}

}  // namespace chokepoint::kubernetes
