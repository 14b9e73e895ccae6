#pragma once
// chokepoint init: the files of a first game day.

#include <string>
#include <vector>

#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

struct InitArguments {
  std::string file = {};           // of the scenario
  std::string folder = "gameday";  // of the drafts
  std::string cluster = {};        // output of `kubectl get ... -o json`; empty: look at this host
  std::string in_namespace = {};   // empty: all namespaces
  std::vector<std::string> targets = {};  // COMPONENT=CHOICE
};

// Drafts a harmless fault, and the configurations that it takes. They name the components that run
// on this host or in the cluster. Never overwrites: a
// file that exists is Exit::invalid, as is a scenario with errors.
Exit init(const InitArguments& arguments, const Io& io);

}  // namespace chokepoint::cli
