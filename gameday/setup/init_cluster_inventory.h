#pragma once
// What `init --cluster` needs to know about nodes and pods, from `kubectl get ... -o json`.

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace chokepoint::controller {

struct ClusterNode {
  std::string zone = {};
  std::vector<std::string> networks = {};  // its addresses, and those of its pods
  std::string runtime = {};                // "containerd://1.7.11-k3s2"
};

// A file of a ConfigMap, as a container sees it.
struct MountedFile {
  std::string config_map = {};
  std::string path = {};
};

struct PodTemplate {
  std::string container = {};  // that serves the port; empty if the pod has only one
  std::vector<MountedFile> files = {};
  bool uses_host_network = false;
};

class ClusterInventory {
 public:
  // What is missing or malformed is left out.
  explicit ClusterInventory(const std::string& text);

  const std::map<std::string, ClusterNode>& nodes() const { return nodes_; }
  // Of the pods behind a service or workload, given as NAMESPACE/NAME.
  PodTemplate pods_of(const std::string& id, int port) const;

 private:
  struct Contents;
  std::shared_ptr<const Contents> contents_;
  std::map<std::string, ClusterNode> nodes_;
};

}  // namespace chokepoint::controller
