#pragma once
// The traffic counts, watches and surveys that clients have started. Each has a worker, and ends
// with it. Never waits. Thread rule: one thread.

#include <chrono>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "agents/core/clients.h"
#include "agents/core/worker.h"
#include "chokepoint/v1/agent.pb.h"

namespace chokepoint::agents {

class Counts {
 public:
  // Both arguments must outlive this object.
  Counts(const v1::AgentConfig& config, Clients& clients) : config_(config), clients_(clients) {}

  // Carries out a CountOrder, or a SurveyOrder, which is a count with one answer.
  void take(const Clients::Command& command);
  // Passes on what workers reported, and ends the counts that nobody asks about.
  void advance();
  void watch(std::vector<pollfd>& events) const;

 private:
  struct Count {
    Worker worker;
    int client;
    std::string id;
    std::optional<std::string> order;  // not answered yet
    bool is_last = false;
    std::chrono::steady_clock::time_point asked = std::chrono::steady_clock::now();
  };

  Status start(const Clients::Command& command);
  Status read(const Clients::Command& command);
  // Whether the count goes on.
  bool hear(Count& count);

  const v1::AgentConfig& config_;
  Clients& clients_;
  std::list<Count> counts_;
};

}  // namespace chokepoint::agents
