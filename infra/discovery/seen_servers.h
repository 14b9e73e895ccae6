#pragma once
// The targets of a host without a scenario: the programs that an agent has seen there.

#include <string>
#include <vector>

#include "infra/discovery/choose.h"

namespace chokepoint::discovery {

// As in topology.proto.
struct SeenServer {
  std::string component = {};
  std::string product = {};
  int pid = 0;
  std::string container = {};
  int port = 0;  // that callers use; 0: the usual one of the product, or else the lowest
};

struct SeenTargets {
  Expected expected = {};
  Found found = {};
};

// Leaves out resolvers, which the whole host needs, and the servers that have ended since.
SeenTargets targets_of_seen(const std::vector<SeenServer>& servers, const Candidates& candidates);

}  // namespace chokepoint::discovery
