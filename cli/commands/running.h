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
  std::string what = {};  // for people: "nginx.service, port 80"
  int port = 0;           // where the agent reaches it
  // Entry in the configuration of the agent, such as `units` and "{unit: nginx.service}". Empty for
  // a process that nothing restarts.
  std::string section = {};
  std::string target = {};
  std::vector<std::string> nodes = {};  // one for each pod, sorted
  std::string url = {};  // of its port, as a controller on this host asks it; empty: unknown
};

// By name of the component. Without rights to look at the processes of others, it finds fewer.
std::map<std::string, Running> running_here(const std::vector<std::string>& components);

// `file` is the output of `kubectl get ... -o json`. Errors: those of reading it.
Result<std::map<std::string, Running>> running_in_cluster(
    const std::vector<std::string>& components, const std::string& file);

}  // namespace chokepoint::cli
