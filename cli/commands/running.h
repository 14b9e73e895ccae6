#pragma once
// Finds the components of a scenario among what runs: listening processes and Compose containers of
// this host, or pods of a cluster. Names match if they differ only in case, punctuation or the word
// "service".

#include <map>
#include <string>
#include <vector>

#include "base/result.h"

namespace chokepoint::cli {

struct Running {
  std::string id = {};    // for --target: a unit, NAME:PORT, PROJECT/SERVICE or NAMESPACE/NAME
  std::string what = {};  // for people: "nginx.service, port 80"
  int port = 0;           // where the agent reaches it
  // Entry in the configuration of the agent, such as `units` and "{unit: nginx.service}". Empty for
  // a process that nothing restarts.
  std::string section = {};
  std::string target = {};
  std::vector<std::string> nodes = {};  // one for each pod, sorted
  std::string url = {};  // of its port, as a controller on this host asks it; empty: unknown
};

// What runs, by import::key_of its name. A candidate without a port cannot be a target, but it
// still makes its name ambiguous.
using Candidates = std::map<std::string, std::vector<Running>>;

// Without rights to look at the processes of others, it finds fewer.
Candidates running_here();

// `file` is the output of `kubectl get ... -o json`. An empty `in_namespace` means all. Errors:
// those of reading it; not_found if it has no such namespace.
Result<Candidates> running_in_cluster(const std::string& file, const std::string& in_namespace);

}  // namespace chokepoint::cli
