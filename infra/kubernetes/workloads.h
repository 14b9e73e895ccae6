#pragma once
// What runs in a cluster: workloads, their pods, and the Services that select them.

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "infra/kubernetes/objects.h"

namespace chokepoint::kubernetes {

// An object with a pod template that runs permanently, or pods whose owner is not in the files.
struct Workload {
  const Object* object = nullptr;
  std::string name = {};
  const Json* pod = nullptr;  // the specification of its pods; never null
  Labels labels = {};         // of its pods
  Selector selector = {};
  std::vector<const Object*> pods = {};  // those that run
};

// Where a Service sends requests.
struct TargetPort {
  const Json* container = nullptr;  // null: no container declares the port
  int port = 0;                     // 0: unknown
};

// Resolves one entry of a Service's `ports` in the specification of a pod.
TargetPort target_port(const Json& service_port, const Json& pod);

// A number from 1 to 65535, or else 0.
int port_number(const Json& value);

// Refers to the objects that it was made from.
class Workloads {
 public:
  explicit Workloads(const Objects& objects);

  const std::vector<Workload>& all() const { return workloads_; }
  // An empty selector selects nothing, as in a Service. If no template matches, the running pods
  // decide: an operator sets a label such as role=primary only after a pod has started.
  std::vector<const Workload*> select(const Selector& selector, const std::string& space) const;
  // Leaves out pods that are pending, evicted, finished or terminating.
  std::vector<const Object*> running_pods(const Selector& selector, const std::string& space) const;

 private:
  using LabelIndex = std::map<std::pair<std::string, std::string>, std::vector<std::size_t>>;
  static std::vector<std::size_t> candidates(const LabelIndex& index, const Selector& selector,
                                             std::size_t count);
  void add(Workload workload);
  void add_controller(const Object& object, const Objects& objects);
  void add_unowned_pods();

  std::vector<Workload> workloads_ = {};
  std::vector<const Object*> pods_ = {};                   // those that run
  std::map<const Object*, std::size_t> workload_of_ = {};  // by pod
  LabelIndex workload_index_ = {};
  LabelIndex pod_index_ = {};
};

}  // namespace chokepoint::kubernetes
