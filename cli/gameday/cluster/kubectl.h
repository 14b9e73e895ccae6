#pragma once
// The user's kubectl, with its current context.

#include <sys/types.h>

#include <string>
#include <vector>

#include "base/result.h"

namespace chokepoint::cli {

using KubectlWords = std::vector<std::string>;

// Runs it to its end, and gives its standard output. Errors: not_found without a kubectl;
// unavailable, with its last complaint.
Result<std::string> kubectl(const KubectlWords& words, const std::string& input = "");

// `kubectl port-forward`, on a free port of the loopback interface. It ends with this object, and
// with the calling thread. Ctrl-C does not end it: the command still has to abort its game day.
class PortForward {
 public:
  PortForward() = default;
  PortForward(const PortForward&) = delete;
  PortForward& operator=(const PortForward&) = delete;
  ~PortForward() { stop(); }

  // Ends an earlier one. Gives the local HOST:PORT. Errors: as for kubectl().
  Result<std::string> start(const std::string& space, const std::string& target, int port);

 private:
  void stop();

  pid_t process_ = -1;
};

}  // namespace chokepoint::cli
