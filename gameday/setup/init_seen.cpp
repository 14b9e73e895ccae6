#include "gameday/setup/init_seen.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <vector>

#include "base/hyphenated.h"
#include "base/sorted.h"
#include "base/split.h"
#include "infra/discovery/process.h"
#include "infra/discovery/seen_servers.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/topology.h"

namespace chokepoint::controller {
namespace {

Status check_outline_name(const std::string& flag, const std::string& name) {
  for (const std::string_view part : split(name, "/")) {
    if (discovery::valid_name(std::string(part)) == part) continue;
    return Error{.message = fmt::format(
                     "{} '{}' must have only lower-case letters, digits and dashes", flag, name),
                 .hint = "begin it with a letter, as in zone-a"};
  }
  return Ok{};
}

// Agents cannot disturb a cluster's platform, and DNS only where the owner has set that up.
std::vector<std::string> first_targets(const v1::Scenario& scenario) {
  std::set<std::string> needed;
  for (const auto& [name, capability] : scenario.capabilities())
    needed.merge(needed_for(name, scenario));
  std::erase_if(needed, [&](const std::string& name) {
    const auto origin = scenario.origins().find(name);
    const v1::Component& component = scenario.components().at(name);
    return !component.called() || component.type() == "dns" || is_direct_choice(component) ||
           (origin != scenario.origins().end() && origin->second.type() == kSeenPlatformOrigin);
  });
  return {needed.begin(), needed.end()};
}

}  // namespace

Result<v1::Scenario> outline_of(const InitArguments& arguments) {
  v1::Scenario outline;
  for (const std::string& host : arguments.hosts) {
    if (!host.contains('=')) continue;  // parse_hosts refuses it
    const std::string place = host.substr(host.find('=') + 1);
    if (const Status valid = check_outline_name("the place", place); !valid) return valid.error();
    (*outline.mutable_places())[place];
  }
  for (const std::string& probe : arguments.probes) {
    const std::string journey = probe.substr(0, probe.find('='));
    if (journey.contains('/')) continue;  // a URL without a name, which parse_probes refuses
    if (const Status valid = check_outline_name("the journey", journey); !valid)
      return valid.error();
    (*outline.mutable_capabilities())[journey];
  }
  return outline;
}

Result<std::string> seen_agent_draft(const v1::Topology& topology,
                                     const discovery::Candidates& running) {
  std::vector<discovery::SeenServer> servers;
  for (const v1::SeenComponent& component : topology.components()) {
    for (const v1::SeenReplica& replica : component.replicas()) {
      servers.push_back({.component = component.name(),
                         .product = component.product(),
                         .pid = replica.pid(),
                         .container = replica.container(),
                         .port = static_cast<int>(replica.port())});
    }
  }
  const discovery::SeenTargets seen = discovery::targets_of_seen(servers, running);
  Result<std::string> targets = discovery::draft_targets(seen.expected, seen.found, {});
  if (!targets) return targets;
  return local_agent_draft("outgoing_calls: true # to vendors\n" + *targets);
}

std::string first_days_draft(const v1::Scenario& scenario, const v1::Topology& topology) {
  Yaml days = Yaml::list().style(Yaml::Style::block);
  const auto add = [&](const std::string& name, const std::string& title, Yaml phase) {
    phase.add("for", "30s");
    days.add(Yaml::map({{"name", name}, {"title", title}, {"phases", Yaml::list().add(phase)}}));
  };
  const std::vector<std::string> targets = first_targets(scenario);
  // A delay needs a port.
  const auto is_portless = [&](const std::string& name) {
    const v1::SeenComponent* seen = find_seen(topology, name);
    return seen != nullptr && seen->address().empty() &&
           std::ranges::none_of(seen->replicas(), &v1::SeenReplica::port);
  };
  const auto is_replicated = [&](const std::string& name) {
    return scenario.components().at(name).replicas().least() > 1;
  };
  for (const std::string& name : targets) {
    if (is_portless(name)) {
      add(name + "-hangs", name + " hangs", Yaml::map({{"cut_off", name}, {"frozen", true}}));
    } else {
      add(name + "-slow", name + " is slow", Yaml::map({{"slow", name}, {"by", "200ms"}}));
    }
  }
  std::vector<std::string> servers = targets;
  std::erase_if(servers, is_portless);
  std::ranges::stable_partition(servers, is_replicated);
  for (const std::string& name : servers) {
    if (is_replicated(name)) {
      add(name + "-replica-down", "one replica of " + name + " is down",
          Yaml::map({{"down", name + "/0"}}));
    } else {
      add(name + "-down", name + " is down", Yaml::map({{"down", name}}));
    }
  }
  if (scenario.places().size() > 1) {
    for (const std::string& place : sorted_names(scenario.places()))
      add(hyphenated(place) + "-lost", place + " is lost", Yaml::map({{"down", place}}));
  }
  return "# A first list, the mildest day first. Delete the days that staging must not see yet.\n" +
         Yaml::block({{"bad_days", "first-days"}, {"days", days}}).lines();
}

}  // namespace chokepoint::controller
