#include "controller/run/discovery.h"

#include <fmt/format.h>
#include <netdb.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "base/sorted.h"
#include "controller/probes/connect.h"
#include "controller/probes/one_line.h"
#include "controller/probes/websocket_client.h"
#include "controller/run/preflight.h"
#include "gameday/discovery/topology.h"
#include "gameday/plan/faults/actions.h"

namespace chokepoint::controller {
namespace {

// A job that recurs in the background seldom falls into all periods of a journey.
constexpr int kWatchRounds = 2;
constexpr std::uint32_t kMostRequestsOfPeriod = 30;
constexpr double kShortestWatchPeriod = 0.8;  // seconds
constexpr double kLongestWatchPeriod = 45;    // an agent ends a watch after a minute of silence
constexpr double kAfterLastAnswer = 0.2;      // for work that continues, such as a consumer's
constexpr double kToHearOfWatch = 30;
// A period is this much longer than an agent's work for it, which then takes under a tenth of a
// core.
constexpr double kPeriodOverWork = 12;

Result<Address> server_of_request(const v1::ProbeRequest& request) {
  if (request.has_tcp()) return parse_address(request.tcp().address());
  if (request.has_grpc_health()) return parse_address(request.grpc_health().address());
  const Result<Url> url = request.has_websocket() ? parse_websocket_url(request.websocket().url())
                          : request.has_writes()  ? parse_url(request.writes().write().http().url())
                                                  : parse_url(request.http().url());
  return url ? Result<Address>(url->address) : url.error();
}

// Empty for a command, and for a name without an address.
std::vector<ServerAddress> servers_of_request(const v1::ProbeRequest& request) {
  constexpr double kToLookUp = 5;
  const Result<Address> address = server_of_request(request);
  if (!address) return {};
  const auto endpoints = Lookup(*address).endpoints(Deadline(kToLookUp));
  std::vector<ServerAddress> servers;
  for (const Endpoint& one : endpoints ? *endpoints : std::vector<Endpoint>()) {
    std::array<char, NI_MAXHOST> host{};
    if (::getnameinfo(reinterpret_cast<const sockaddr*>(&one.address), one.size, host.data(),
                      host.size(), nullptr, 0, NI_NUMERICHOST) == 0)
      servers.push_back({host.data(), static_cast<std::uint32_t>(std::stoul(address->port))});
  }
  return servers;
}

class DiscoveryRun {
 public:
  DiscoveryRun(const v1::ClusterState& cluster, Registry& registry, const IsCancelled& is_cancelled)
      : registry_(registry), is_cancelled_(is_cancelled) {
    watched_.cluster = cluster;
  }

  Status choose_agents() {
    for (const KnownAgent& agent : registry_.all()) {
      const std::string& name = agent.hello.agent();
      if (name == kClusterAgent || (agent.hello.has_pods() && !agent.is_connected)) continue;
      if (agent.is_connected && !agent.standing.empty()) {
        return Error{.code = Code::unavailable,
                     .message = fmt::format("a fault is active on {}", name),
                     .hint = "wait until it has ended"};
      }
      if (agent.is_connected && agent.hello.discovery()) {
        places_[name] = agent.hello.places().empty() ? "" : agent.hello.places(0);
      } else {
        gaps_.push_back(name +
                        (agent.is_connected ? " does not allow discovery" : " is not connected"));
      }
    }
    if (!places_.empty()) return Ok{};
    return Error{.code = Code::denied,
                 .message = "no connected agent allows discovery",
                 .hint =
                     "write 'discovery: true' in the configuration of each agent, or set the "
                     "chart's value discovery=true"};
  }

  void add_probe(const std::string& journey, const v1::ProbeRequest& request) {
    if (!request.has_prometheus()) watched_.probes[journey] = servers_of_request(request);
  }

  Result<v1::Topology> run(const Askers& askers, double seconds) {
    const double each_s = seconds / static_cast<double>(askers.size() + 1);
    const int rounds =
        std::max(kWatchRounds, static_cast<int>(std::ceil(each_s / kLongestWatchPeriod)));
    period_s_ = std::max(kShortestWatchPeriod, each_s / rounds);
    ask(Step::start);
    Status played = Ok{};
    for (int round = 0; round < rounds && played; ++round) {
      played = play("", nullptr, round == 0);
      for (auto one = askers.begin(); one != askers.end() && played; ++one)
        played = play(one->first, one->second.get(), false);
    }
    ask(Step::end);
    if (!played) return played.error();
    v1::Topology topology = topology_of(watched_);
    for (const std::string& gap : gaps_) topology.add_gaps(gap);
    for (std::string& gap : *topology.mutable_gaps()) gap = one_line(gap);
    topology.set_watched_s(std::round(topology.watched_s()));
    return topology;
  }

 private:
  enum class Step : std::uint8_t { start, next, end };

  void pause_until(const Deadline& period, double seconds) const {
    constexpr double kLongestPause = 0.1;
    while (period.took_s() < seconds && !is_cancelled_()) {
      std::this_thread::sleep_for(
          std::chrono::duration<double>(std::min(kLongestPause, seconds - period.took_s())));
    }
  }

  // Each period but the first begins by ending the one before.
  Status play(const std::string& journey, Asker* asker, bool is_first) {
    if (!is_first) ask(Step::next);
    const double length =
        std::min(std::max(period_s_, kPeriodOverWork * work_s_), kLongestWatchPeriod);
    const double sending = length - kAfterLastAnswer;
    const Deadline period(length);
    WatchPeriod& own = watched_.periods.emplace_back(WatchPeriod{.journey = journey});
    Answer last;
    for (std::uint32_t sent = 0; asker != nullptr && sent < kMostRequestsOfPeriod &&
                                 period.took_s() < sending && !is_cancelled_();) {
      last = asker->ask();
      if (last.is_good) ++own.requests;
      pause_until(period, sending * ++sent / kMostRequestsOfPeriod);
    }
    pause_until(period, std::max(length, period.took_s() + kAfterLastAnswer));
    own.seconds = period.took_s();
    if (is_cancelled_())
      return Error{.code = Code::unavailable, .message = "the watch was cancelled"};
    if (asker == nullptr || own.requests > 0) return Ok{};
    return failing_request(fmt::format("the probe of '{}'", journey), last);
  }

  void add_pods(const std::string& agent, v1::WatchOrder& order) const {
    const auto node = std::ranges::find(watched_.cluster.nodes(), agent, &v1::ClusterNode::agent);
    if (node == watched_.cluster.nodes().end()) return;
    for (const v1::ClusterPod& pod : watched_.cluster.pods()) {
      if (pod.node() == node->name() && pod.is_alive())
        order.add_pods(PodAddress{.space = pod.namespace_(), .pod = pod.name()}.name());
    }
  }

  // An agent that fails is not asked again.
  void ask(Step step) {
    std::vector<std::pair<std::string, v1::ToAgent>> orders;
    for (const auto& [agent, place] : places_) {
      v1::ToAgent& order = orders.emplace_back(agent, v1::ToAgent()).second;
      order.set_order(fmt::format("{}/{}", id_, ++orders_));
      order.mutable_count()->set_id(id_);
      order.mutable_count()->set_is_last(step == Step::end);
      if (step == Step::start) add_pods(agent, *order.mutable_count()->mutable_watch());
    }
    const auto outcomes = registry_.ask(orders, kToHearOfWatch);
    work_s_ = 0;
    for (std::size_t i = 0; i < orders.size(); ++i) {
      const std::string& agent = orders[i].first;
      const Result<v1::OrderOutcome>& outcome = outcomes[i];
      if (!outcome || outcome->code() != v1::OUTCOME_CODE_DONE) {
        gaps_.push_back(fmt::format("{} was not watched: {}", agent,
                                    outcome ? outcome->message() : outcome.error().message));
        places_.erase(agent);
        continue;
      }
      work_s_ = std::max(work_s_, outcome->took());
      if (step == Step::end) watched_.hosts.push_back({agent, places_.at(agent), outcome->view()});
    }
  }

  Registry& registry_;
  const IsCancelled& is_cancelled_;
  const std::string id_ = fmt::format("watch-{:08x}", std::random_device()());
  std::map<std::string, std::string> places_;  // of the agents that watch
  std::vector<std::string> gaps_;
  WatchedStaging watched_;
  double period_s_ = 0;
  double work_s_ = 0;  // of the busiest agent, for its last answer
  int orders_ = 0;
};

}  // namespace

Result<v1::Topology> discover_topology(const v1::Deployment& deployment, double seconds,
                                       const v1::ControllerConfig& config,
                                       const v1::ClusterState& cluster, Registry& registry,
                                       const IsCancelled& is_cancelled) {
  const Result<Askers> askers = baseline_askers(deployment, config);
  if (!askers) return askers.error();
  DiscoveryRun discovery(cluster, registry, is_cancelled);
  if (const Status chosen = discovery.choose_agents(); !chosen) return chosen.error();
  for (const std::string& journey : sorted_names(deployment.probes())) {
    const std::string& named = deployment.probes().at(journey).request();
    discovery.add_probe(journey, config.probes().at(named.empty() ? journey : named));
  }
  Result<v1::Topology> topology = discovery.run(*askers, seconds);
  if (topology) topology->set_topology(config.controller());
  return topology;
}

}  // namespace chokepoint::controller
