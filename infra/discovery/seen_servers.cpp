#include "infra/discovery/seen_servers.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <utility>

#include "infra/discovery/allow_list.h"
#include "scenarios/model/topology.h"

namespace chokepoint::discovery {
namespace {

// A unit that has other servers too comes second to the process itself.
std::optional<Running> candidate_for(const SeenServer& server, const Candidates& candidates) {
  std::optional<Running> best;
  for (const auto& [key, all] : candidates) {
    for (const Running& running : all) {
      const bool is_it = server.container.empty()
                             ? running.pid == server.pid
                             : running.id == server.container && !running.containers.empty();
      if (is_it && (!best || best->section == "units")) best = running;
    }
  }
  return best;
}

}  // namespace

SeenTargets targets_of_seen(const std::vector<SeenServer>& servers, const Candidates& candidates) {
  SeenTargets targets;
  for (const SeenServer& server : servers) {
    std::optional<Running> running = candidate_for(server, candidates);
    const auto is_taken = [&](const auto& other) { return other.second.id == running->id; };
    if (!running || server.product == kDnsProduct || std::ranges::any_of(targets.found, is_taken))
      continue;
    if (running->has_pid_file) {  // its command line may contain secrets
      running->target.erase("restart");
      running->is_pause_only = true;
    }
    if (running->copies == 0) {
      if (running->product.empty()) running->product = server.product;
      if (server.port != 0 || running->containers.empty())
        running = server.port != 0 ? at_port(*running, server.port) : at_usual_port(*running);
    }
    std::string name = server.component;
    for (std::size_t index = 1; targets.found.contains(name); ++index)
      name = replica_name(server.component, index);
    running->component = server.component;
    targets.found.emplace(name, *std::move(running));
    v1::ExpectedComponent& expected = targets.expected[name];
    expected.set_kind("service");
    expected.set_product(server.product);
  }
  decide_processes(targets.found);
  return targets;
}

}  // namespace chokepoint::discovery
