#include "import/control/collector.h"

#include "import/control/authorities.h"
#include "import/control/graph.h"
#include "import/control/vaults.h"
#include "import/control/warp_route.h"

namespace chokepoint::import::control {

bool has_control_keys(std::string_view head) {
  return has_discovery_keys(head) || has_route_keys(head);
}

Result<bool> Collector::add(const Record& record) {
  if (is_discovery(record.value)) {
    if (Status added = discoveries_.add(record); !added) return added.error();
    return true;
  }
  if (!is_warp_route(record.value)) return false;
  if (Status checked = check_warp_route(record); !checked) return checked.error();
  routes_.push_back(record);
  return true;
}

void Collector::merge_into(Facts& facts) const {
  Graph graph;
  Authorities authorities(discoveries_, graph);
  add_discovered_vaults(discoveries_, authorities, graph);
  for (const Record& route : routes_) add_warp_route(route, discoveries_, authorities, graph);
  authorities.add_cancellers();
  add_parties(graph, discoveries_.projects.size() + routes_.size() > 1, facts);
}

}  // namespace chokepoint::import::control
