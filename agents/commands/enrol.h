#pragma once
// chokepoint-agent enrol: from a bundle to a running agent.

#include <string>
#include <vector>

#include "base/exit.h"
#include "infra/discovery/allow_list.h"

namespace chokepoint::agents {

struct EnrolArguments {
  std::string bundle = {};
  std::string config = {};  // the certificates go into its folder
  std::string state = {};   // empty: the default of the configuration
  std::vector<std::string> targets = {};
  discovery::Additions additions = {};
  std::string interface = {};           // empty: the only one; "none": allow no packet faults
  std::vector<std::string> peers = {};  // empty: all
  bool hides_programs = false;          // no discovery
  bool is_confirmed = false;
  bool replaces = false;  // an existing configuration, which is kept as a backup
  bool only_writes = false;
};

// Shows the targets that it finds and asks the owner. Then writes the configuration and the
// certificates, and starts the agent. For an agent that is enrolled already, it renews only the
// certificates. Changes nothing before the confirmation.
Exit enrol(const EnrolArguments& arguments);

}  // namespace chokepoint::agents
