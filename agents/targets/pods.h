#pragma once
// What the agent asks of the container runtime of a Kubernetes node (containerd, CRI-O), through
// the Container Runtime Interface. It can find containers; only the kubelet starts and ends them.
// Thread rule: one thread. Errors: those of RuntimeSocket, and as said below.

#include <string>

#include "agents/targets/container.h"
#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"

namespace google::protobuf {
class MessageLite;
}

namespace chokepoint::agents {

class Pods {
 public:
  explicit Pods(std::string socket) : socket_(std::move(socket)) {}

  // The running container of this pod on this node. Errors: not_found.
  Result<Container> find(const v1::PodTarget& target) const;

 private:
  Status ask(const std::string& method, const google::protobuf::MessageLite& request,
             google::protobuf::MessageLite& response) const;
  // The first process of a container or pod, by the method that tells its status.
  Result<v1::ProcessIdentity> process_of(const std::string& method, const std::string& id) const;

  std::string socket_;
};

}  // namespace chokepoint::agents
