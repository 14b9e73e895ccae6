#include "infra/discovery/running.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "infra/discovery/containers.h"
#include "infra/discovery/processes.h"
#include "scenarios/model/products.h"
#include "scenarios/model/topology.h"

namespace chokepoint::discovery {

std::string product_of_program(const std::string& name) {
  // Port 53 alone is no sign: it often belongs to the host's own stub, such as systemd-resolved.
  constexpr std::array kDnsServers = {"dnsmasq",       "named",  "unbound", "coredns",
                                      "nsd",           "knotd",  "kresd",   "pdns_server",
                                      "pdns_recursor", "dnsdist"};
  const bool serves_dns =
      std::ranges::any_of(kDnsServers, [&](const char* one) { return name == one; });
  return serves_dns ? kDnsProduct : product_in(name).name;
}

Running at_port(Running running, int port) {
  const auto known = running.ports.find(port);
  const int on_host = known == running.ports.end() ? 0 : known->second;
  running.port = port;
  running.what = port == 0 ? running.label : fmt::format("{}, port {}", running.label, port);
  running.url = on_host == 0 ? "" : fmt::format("http://127.0.0.1:{}/", on_host);
  return running;
}

Running at_usual_port(const Running& running) {
  for (const auto& [port, on_host] : running.ports) {
    if (!running.product.empty() && product_at_port(port).name == running.product) {
      return at_port(running, port);
    }
  }
  return at_port(running, running.ports.empty() ? 0 : running.ports.begin()->first);
}

Candidates running_here() {
  Candidates found;
  add_processes(found);
  add_containers(found);
  return found;
}

}  // namespace chokepoint::discovery
