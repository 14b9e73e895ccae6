#pragma once
// The programs that an agent may show, and the processes that belong to each. Thread rule: one
// thread.

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "agents/system/sockets.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/topology.pb.h"
#include "infra/discovery/process.h"

namespace chokepoint::agents {

// A process with its workers, a container of Docker Compose, or a pod.
struct Program {
  discovery::Process process = {};    // its first one
  std::string network = {};           // its namespace, as discovery::network_of names it
  v1::WatchedProgram seen = {};       // without ports and calls
  std::uint32_t number = 0;           // of a Compose container
  std::map<int, int> published = {};  // ports of the host, by its own
  std::set<Endpoint> listeners = {};
  std::map<Endpoint, std::vector<std::uint64_t>> calls = {};  // the activity of each period
  std::set<const Program*> unix_servers = {};                 // that it is connected to
};

class Programs {
 public:
  // With `pods` in the configuration, only those of `pods` that it allows. Otherwise the Compose
  // containers, and the processes of this network namespace.
  Programs(const v1::AgentConfig& config, const std::vector<std::string>& pods);

  // Null if it must not be shown, or if it ended before the first call.
  Program* of(std::int32_t pid);

  // A process in each network namespace of a program, by the name of that namespace.
  const std::map<std::string, std::int32_t>& networks() const { return networks_; }
  const std::string& own_network() const { return own_network_; }

  std::deque<Program>& all() { return all_; }

 private:
  void add_compose_containers(const v1::AgentConfig& config);
  Program* add_container(std::int32_t pid, const std::string& id, const std::string& name);
  Program* find(const discovery::Process& process);

  const bool shows_host_;
  const std::string own_network_ = discovery::network_of("/proc/self");
  std::map<std::string, std::int32_t> networks_;
  std::deque<Program> all_;
  std::map<std::int32_t, Program*> containers_;  // by their first process
  std::unordered_map<std::int32_t, Program*> by_pid_;
};

}  // namespace chokepoint::agents
