#pragma once
// The workloads of a Kubernetes cluster, and the Services that lead to them.

#include <map>
#include <string>
#include <vector>

#include "import/records.h"

namespace chokepoint::import {

std::string name_of(const Json& object);

// Whether both objects may be in the same namespace. Manifests often leave it out.
bool share_namespace(const Json& one, const Json& other);

// Whether a selector chooses something with these labels.
bool selects(const Json& selector, const Json& labels);

// One of the workloads of a component: versions behind the same Service are one component.
struct Workload {
  std::string component = {};
  const Json* object = nullptr;     // or a Service that leads out of the cluster
  const Json* container = nullptr;  // that serves requests; the others support it
  bool is_outside() const;
  const Json& labels() const { return at(*object, {"spec", "template", "metadata", "labels"}); }
  const Json& pod() const { return at(*object, {"spec", "template", "spec"}); }
};

// Refers to the objects that it was made from.
class Cluster {
 public:
  Cluster(const std::vector<Json>& workloads, const std::vector<Json>& services);

  const std::vector<Workload>& workloads() const { return workloads_; }

  // The component that a host name leads to, or "": cart, cart.shop, cart.shop.svc.cluster.local.
  // Without a namespace, the name belongs to that of `from`.
  std::string component_at(const std::string& host, const Json& from) const;

 private:
  struct Address {
    const Json* service = nullptr;
    std::size_t workload = 0;
  };
  void add(const Json& service);
  void add_namespaces_to_names();

  std::vector<Workload> workloads_ = {};
  std::map<std::string, std::vector<Address>> addresses_ = {};  // by the name of the Service
};

}  // namespace chokepoint::import
