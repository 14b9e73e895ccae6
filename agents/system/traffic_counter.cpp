#include "agents/system/traffic_counter.h"

#include <fmt/format.h>
#include <sys/random.h>

#include <utility>

#include "agents/system/chain_counter.h"
#include "agents/system/network_scope.h"

namespace chokepoint::agents {
namespace {

// A base chain that sends the packets to the server, or those from it, to the chain `next`. The
// priorities are outside the NAT of this host, so a remote server has the address that callers use.
std::string selecting_chain(const std::vector<ServerPort>& ports, bool is_request, bool is_remote,
                            std::string_view next) {
  const bool is_input = is_request != is_remote;
  const char side = is_request ? 'd' : 's';
  std::string text = fmt::format(" chain {}s {{\n  type filter hook {}; policy accept;\n", next,
                                 is_input ? "input priority 150" : "output priority -150");
  for (const ServerPort& one : ports) {
    const std::string address =
        one.address ? fmt::format("{} {}addr {} ", one.address->is_v6 ? "ip6" : "ip", side,
                                  one.address->some_host())
                    : "";
    text += fmt::format("  {}tcp {}port {} goto {}\n", address, side, one.port, next);
  }
  return text + " }\n";
}

// The sets hold the clients that wait for an answer. The first data for such a client completes a
// round trip, however many packets the request and the answer have.
std::string counting_table(const std::string& name, const std::vector<ServerPort>& ports,
                           bool is_remote) {
  return fmt::format(R"(table inet {name} {{
 flags owner
 set waiting4 {{ type ipv4_addr . inet_service; flags dynamic,timeout; timeout 30s; size 65535; }}
 set waiting6 {{ type ipv6_addr . inet_service; flags dynamic,timeout; timeout 30s; size 65535; }}
 chain connections {{
  counter
 }}
 chain data {{
  counter
  update @waiting4 {{ ip saddr . tcp sport }}
  update @waiting6 {{ ip6 saddr . tcp sport }}
 }}
 chain round_trips {{
  counter
  delete @waiting4 {{ ip daddr . tcp dport }}
  delete @waiting6 {{ ip6 daddr . tcp dport }}
 }}
 chain request {{
  tcp flags & syn == syn goto connections
{empty}  goto data
 }}
 chain answer {{
{empty}  ip daddr . tcp dport @waiting4 goto round_trips
  ip6 daddr . tcp dport @waiting6 goto round_trips
 }}
{requests}{answers}}}
)",
                     fmt::arg("name", name), fmt::arg("empty", for_empty_segments("accept")),
                     fmt::arg("requests", selecting_chain(ports, true, is_remote, "request")),
                     fmt::arg("answers", selecting_chain(ports, false, is_remote, "answer")));
}

}  // namespace

// nftables cannot subtract the header's length.
std::string for_empty_segments(std::string_view rule) {
  constexpr int kShortestHeader = 5;  // words of 4 bytes
  constexpr int kLongestHeader = 15;
  constexpr int kIpv4Header = 20;
  std::string text;
  for (int words = kShortestHeader; words <= kLongestHeader; ++words) {
    text += fmt::format("  ip length {1} tcp doff {0} {3}\n  ip6 length {2} tcp doff {0} {3}\n",
                        words, kIpv4Header + 4 * words, 4 * words, rule);
  }
  return text;
}

Result<TrafficCounter> TrafficCounter::start(Descriptor network,
                                             const std::vector<ServerPort>& ports, bool is_remote) {
  const NetworkScope scope(network);
  if (!scope.is_entered()) {
    return Error{.code = Code::denied, .message = "the agent cannot enter its network"};
  }
  std::uint32_t drawn = 0;
  (void)!::getrandom(&drawn, sizeof drawn, 0);
  TrafficCounter counter;
  counter.table_ = fmt::format("chokepoint_traffic_{:08x}", drawn);
  counter.owner_ = std::make_unique<Nftables>();
  if (Status made = counter.owner_->run(counting_table(counter.table_, ports, is_remote)); !made) {
    return made.error();
  }
  counter.network_ = std::move(network);
  counter.started_ = std::chrono::steady_clock::now();
  return counter;
}

Result<v1::TrafficCount> TrafficCounter::total() const {
  const NetworkScope scope(network_);
  const auto packets = packets_in_chain(kInet, table_, "data");
  const auto round_trips = packets_in_chain(kInet, table_, "round_trips");
  const auto connections = packets_in_chain(kInet, table_, "connections");
  if (!packets || !round_trips || !connections) {
    return Error{.code = Code::unavailable, .message = "its counters cannot be read"};
  }
  v1::TrafficCount count;
  count.set_seconds(
      std::chrono::duration<double>(std::chrono::steady_clock::now() - started_).count());
  count.set_packets(*packets);
  count.set_round_trips(*round_trips);
  count.set_connections(*connections);
  return count;
}

}  // namespace chokepoint::agents
