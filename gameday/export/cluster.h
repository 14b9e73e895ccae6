#pragma once
// What a Kubernetes cluster runs, as `kubectl get ... -o json` prints it.

#include <map>
#include <string>
#include <vector>

#include "base/result.h"
#include "infra/kubernetes/selector.h"

namespace chokepoint::controller {

using kubernetes::kZoneLabel;

// The pods behind one name.
struct Pods {
  std::map<std::string, std::string> labels = {};  // that select them
  std::string in = {};                             // their namespace; empty: that of the experiment
  int port = 0;                                    // on which they listen; 0: unknown
  std::string address = {};                        // of their service, with its port; empty: none
  std::vector<std::string> nodes = {};             // one for each running pod, sorted
  std::string stateful_set = {};                   // whose pods they are; empty: none
  std::string protocol = {};  // that their service declares, such as http or tcp; empty: none
};

class Cluster {
 public:
  // Reads a list of services, workloads and nodes; other objects are ignored. `name` is the name of
  // the text in errors. Error (Code::invalid_input): it is no such list, or it has no workload.
  static Result<Cluster> read(const std::string& text, const std::string& name);

  // Pods of the service with this name, or else of the workload: one entry for each namespace.
  std::vector<Pods> find(const std::string& name) const;
  // Names of all services and workloads, sorted.
  std::vector<std::string> names() const;
  // Values of the label topology.kubernetes.io/zone of its nodes, sorted. Empty: the list has no
  // nodes.
  const std::vector<std::string>& zones() const { return zones_; }

 private:
  std::multimap<std::string, Pods> services_;
  std::multimap<std::string, Pods> workloads_;
  std::vector<std::string> zones_;
};

}  // namespace chokepoint::controller
