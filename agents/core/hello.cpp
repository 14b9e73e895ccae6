#include "agents/core/hello.h"

#include <algorithm>

#include "agents/core/offers.h"
#include "agents/local/preflight.h"
#include "base/sorted.h"

namespace chokepoint::agents {
namespace {

template <class Map>
void add_targets(v1::Hello& hello, const std::string& kind, const Map& targets) {
  for (const std::string& name : sorted_names(targets)) hello.add_targets(kind + " " + name);
}

// The agent on a node is called AGENT/NODE, with dashes for the dots of the node's name.
void add_place_of_node(v1::Hello& hello, const v1::AgentConfig& config) {
  for (const std::string& node : sorted_names(config.node_places())) {
    std::string ending = "/" + node;
    std::ranges::replace(ending, '.', '-');
    const std::string& place = config.node_places().at(node);
    if (config.agent().ends_with(ending) && std::ranges::count(hello.places(), place) == 0) {
      hello.add_places(place);
    }
  }
}

}  // namespace

v1::Hello hello_of(const v1::AgentConfig& config, const std::string& version) {
  v1::Hello hello;
  hello.set_agent(config.agent());
  hello.set_version(version);
  *hello.mutable_places() = config.places();
  add_place_of_node(hello, config);
  *hello.mutable_components() = config.components();
  add_targets(hello, "process", config.processes());
  add_targets(hello, "process", config.units());
  add_targets(hello, "process", config.containers());
  add_targets(hello, "file", config.files());
  add_targets(hello, "interface", config.interfaces());
  add_targets(hello, "service", config.services());
  add_targets(hello, "cgroup", config.cgroups());
  add_targets(hello, "folder", config.folders());
  add_targets(hello, "command", config.commands());
  add_offers(hello, config);
  hello.set_lease(config.lease());
  hello.set_discovery(config.discovery());
  hello.set_outgoing_calls(config.outgoing_calls());
  if (config.has_pods()) *hello.mutable_pods() = config.pods();
  return hello;
}

void add_capabilities(v1::Hello& hello) {
  for (const Capability& capability : preflight()) {
    v1::HostCapability& told = *hello.add_capabilities();
    told.set_fault(capability.fault);
    told.set_works(capability.works);
    told.set_remark(capability.remark);
  }
}

}  // namespace chokepoint::agents
