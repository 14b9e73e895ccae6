#pragma once
// Starts agents, and finds those that run.

#include <sys/un.h>

#include <filesystem>
#include <string>
#include <vector>

#include "agents/journal/journal.h"
#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"

namespace chokepoint::agents {

enum class Life {
  service,    // this process becomes its guardian, and does not return
  temporary,  // it ends when no command needs it any more, and nothing is active
};

// Makes sure that nobody else owns the folder of the configuration, and starts an agent that does.
// Errors: conflict when another agent owns the folder, denied, unavailable.
Status start_agent(const v1::AgentConfig& config, const std::string& config_path, Life life);

// The address of the agent's socket, through its open folder: the path may be too long for one.
sockaddr_un socket_in(int folder);

// The socket of the agent that owns the folder, which nobody else must. Errors: unavailable.
Result<Descriptor> listen_in(const Journal& journal);

// Kills every process that could change something for this folder, except for those of other PID
// namespaces: for an agent that does not answer. Errors: timed_out when they do not die.
Status end_owners(const std::filesystem::path& folder);

// The folders of agents that were started with this configuration file, also if it named another
// one in 'state' then. The folder that it names now comes first.
std::vector<std::filesystem::path> folders_of(const v1::AgentConfig& config,
                                              const std::string& config_path);

}  // namespace chokepoint::agents
