#pragma once
// Watches who calls whom on this host, in periods. Open connections come from the kernel's socket
// tables at the end of each period, and short ones from a ConnectTrace. It changes nothing. Thread
// rule: one thread.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "agents/system/socket_diag.h"
#include "agents/watch/connect_trace.h"
#include "agents/watch/programs.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/topology.pb.h"

namespace chokepoint::agents {

class HostWatch {
 public:
  // The first period begins. `config` must outlive it. For `pods`, see Programs.
  HostWatch(const v1::AgentConfig& config, const std::vector<std::string>& pods);

  // Follows new connections until `descriptor` is readable, or for `seconds`. -1 is no descriptor.
  void wait(int descriptor, double seconds);

  void end_period();

  // Of the periods that have ended. It fits into one message. Call it once.
  v1::HostView view();

 private:
  struct OpenCall {
    Program* caller = nullptr;
    std::uint32_t sent = 0;  // segments with data, at the last look
  };

  void find_owners(const std::vector<std::int32_t>& processes);
  Program* owner_of(std::uint64_t inode);
  void read_trace();
  void read_tables(bool is_first);
  void read_network(std::int32_t pid, bool is_first);
  void add_ended(const std::string& network, const TcpConnection& connection);
  void add_activity(Program& caller, const Endpoint& server, std::uint64_t amount) const;

  const v1::AgentConfig& config_;
  std::set<std::string> gaps_;
  std::optional<ConnectTrace> trace_;
  Programs programs_;
  std::map<std::string, EndedConnections> ended_;           // by network
  std::unordered_map<std::uint64_t, std::int32_t> owners_;  // by inode
  std::unordered_map<std::uint64_t, OpenCall> open_;        // by cookie
  std::set<std::int32_t> connecting_;                       // processes, in this period
  std::size_t period_ = 0;
};

}  // namespace chokepoint::agents
