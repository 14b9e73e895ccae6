#pragma once
// The way to the controller that the Helm chart has installed. It leads through the user's kubectl,
// so nothing in the cluster has to reach this machine. Whoever may read the Secret with the
// operator's certificate is an operator.

#include <memory>
#include <string>
#include <vector>

#include "base/memory_file.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/cluster.pb.h"
#include "cli/gameday/cluster/kubectl.h"

namespace chokepoint::cli {

// Where the chart puts its pods, unless its value `namespace` says otherwise.
inline constexpr const char* kChartNamespace = "chokepoint";

class ClusterLink {
 public:
  static Result<std::unique_ptr<ClusterLink>> open(const std::string& space);

  // Valid while this object lives.
  const v1::ControllerAddress& address() const { return address_; }

  // Starts the controller again on a node outside these zones and nodes, and connects to it. Its
  // history begins anew, unless it has a volume.
  Status move_out_of(const std::vector<std::string>& places, const v1::ClusterState& cluster);

 private:
  explicit ClusterLink(std::string space) : space_(std::move(space)) {}
  Status connect();

  const std::string space_;
  std::vector<MemoryFile> keys_;
  PortForward forward_;
  v1::ControllerAddress address_;
};

}  // namespace chokepoint::cli
