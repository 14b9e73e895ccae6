#include "agents/core/hello.h"

#include "agents/local/preflight.h"
#include "base/sorted.h"

namespace chokepoint::agents {
namespace {

template <class Map>
void add_targets(v1::Hello& hello, const std::string& kind, const Map& targets) {
  for (const std::string& name : sorted_names(targets)) hello.add_targets(kind + " " + name);
}

}  // namespace

v1::Hello hello_of(const v1::AgentConfig& config, const std::string& version) {
  v1::Hello hello;
  hello.set_agent(config.agent());
  hello.set_version(version);
  *hello.mutable_places() = config.places();
  *hello.mutable_components() = config.components();
  add_targets(hello, "process", config.processes());
  add_targets(hello, "process", config.units());
  add_targets(hello, "process", config.containers());
  add_targets(hello, "file", config.files());
  add_targets(hello, "interface", config.interfaces());
  add_targets(hello, "service", config.services());
  add_targets(hello, "cgroup", config.cgroups());
  add_targets(hello, "folder", config.folders());
  hello.set_lease(config.lease());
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
