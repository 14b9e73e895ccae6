#pragma once
// Kubernetes objects, from manifests or from `kubectl get deploy,sts,svc,cm,hpa,pods,nodes -o
// json`, with those of Istio, Linkerd and the Gateway API.

#include <map>
#include <string>
#include <vector>

#include "import/facts.h"
#include "import/records.h"

namespace chokepoint::import {

// Thread rule: one thread.
class Kubernetes {
 public:
  // Takes an object, or a list of them: whether it was one.
  bool add(const Json& object);
  bool is_empty() const { return objects_.empty(); }
  Facts facts() const;

 private:
  using Objects = std::vector<Json>;
  const Objects& of(const std::string& kind) const;

  std::map<std::string, Objects> objects_ = {};  // by kind
  std::vector<std::string> stopped_ = {};        // workloads without replicas
};

}  // namespace chokepoint::import
