#include "gameday/discovery/topology.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <functional>
#include <iterator>
#include <map>
#include <ranges>
#include <set>
#include <tuple>
#include <utility>

#include "infra/discovery/process.h"
#include "scenarios/model/products.h"
#include "scenarios/model/topology.h"

namespace chokepoint::controller {
namespace {

using SeenNames = std::set<std::string>;

// The calls of all replicas of one component to another.
struct SeenTraffic {
  std::vector<double> activity = {};  // by period
  bool is_counted = true;             // false for a Unix socket
  bool is_local = true;
  std::uint32_t outside_port = 0;  // of a server that no agent watches
  // That server is on a watched host. It may be a tunnel or a hidden container, or not exist.
  bool is_doubtful = false;
};

// What other replicas and components send to one replica.
struct SeenLoad {
  double calls = 0;
  int peers = 0;
  std::map<std::uint32_t, double> by_port = {};
};

// Whether the journey's requests raise the traffic in each of its periods, by a call for every
// second request and beyond chance. If other traffic would hide a call for each request, it counts
// as raised.
bool is_raised(const SeenTraffic& traffic, const std::string& journey,
               const std::vector<WatchPeriod>& periods) {
  constexpr double kDeviations = 3;
  if (!std::ranges::contains(periods, journey, &WatchPeriod::journey)) return false;
  if (!traffic.is_counted) return true;
  double idle = 0;
  double idle_s = 0;
  for (std::size_t i = 0; i < periods.size(); ++i) {
    if (!periods[i].journey.empty()) continue;
    idle += traffic.activity[i];
    idle_s += periods[i].seconds;
  }
  for (std::size_t i = 0; i < periods.size(); ++i) {
    if (periods[i].journey != journey) continue;
    const double share = idle_s > 0 ? periods[i].seconds / idle_s : 0;
    const double noise = kDeviations * std::sqrt(idle * share * (1 + share));
    const double requests = periods[i].requests;
    if (2 * noise <= requests && traffic.activity[i] - (idle * share) < requests / 2) return false;
  }
  return true;
}

class TopologyJoin {
 public:
  explicit TopologyJoin(const WatchedStaging& watch)
      : watch_(watch), servers_(watch.hosts, watch.cluster) {}

  v1::Topology join() {
    for (const SeenInstance& instance : servers_.all()) {
      by_component_[instance.component].push_back(&instance);
      if (instance.program == nullptr) continue;
      for (const v1::OutgoingCall& call : instance.program->calls()) add_call(instance, call);
    }
    for (const auto& [name, instances] : by_component_) add_component(name, instances);
    for (const auto& [name, component] : components_) *topology_.add_components() = component;
    for (const auto& [ends, traffic] : traffic_) write_call(ends.first, ends.second, traffic);
    for (const auto& [journey, servers] : watch_.probes) add_journey(journey, servers);
    drop_unconnected();
    for (const WatchPeriod& period : watch_.periods)
      topology_.set_watched_s(topology_.watched_s() + period.seconds);
    for (const WatchedHost& host : watch_.hosts) {
      for (const std::string& gap : host.view.gaps())
        topology_.add_gaps(fmt::format("on {}, {}", host.agent, gap));
    }
    return std::move(topology_);
  }

 private:
  std::vector<const SeenInstance*> callees_of(const SeenInstance& caller,
                                              const v1::OutgoingCall& call) const {
    if (call.pid() == 0) return servers_.at({call.address(), call.port()}, &caller);
    for (const SeenInstance& one : servers_.all()) {
      if (one.host == caller.host && one.program != nullptr && one.program->pid() == call.pid())
        return {&one};
    }
    return {};
  }

  // A client tries ::1 before it reaches a server at 127.0.0.1.
  bool is_refused_variant(const SeenInstance& caller, const v1::OutgoingCall& call) const {
    return call.address() == "::1" && !servers_.at({"127.0.0.1", call.port()}, &caller).empty();
  }

  void add_call(const SeenInstance& caller, const v1::OutgoingCall& call) {
    const std::vector<const SeenInstance*> callees = callees_of(caller, call);
    if (callees.empty() && call.pid() == 0 && !is_refused_variant(caller, call)) {
      SeenTraffic& traffic = add_traffic(caller.component, add_outside(call), call);
      traffic.is_local = false;
      traffic.outside_port = call.port();
      traffic.is_doubtful = servers_.is_inside(call.address());
    }
    SeenNames counted;
    for (const SeenInstance* callee : callees) {
      if (callee == &caller) continue;
      SeenLoad& load = loads_[callee];
      if (callee->component == caller.component) {
        ++load.peers;
        continue;
      }
      const double calls = std::ranges::fold_left(call.activity(), 1.0, std::plus());
      load.calls += calls;
      if (call.pid() == 0) load.by_port[own_port(*callee, call.port())] += calls;
      if (counted.insert(callee->component).second)
        add_traffic(caller.component, callee->component, call);
      traffic_[{caller.component, callee->component}].is_local &=
          callee->host == caller.host && callee->replica.container().empty();
    }
  }

  // Callers may use a port of the host that leads to it.
  static std::uint32_t own_port(const SeenInstance& instance, std::uint32_t port) {
    if (instance.program == nullptr) return port;
    const auto& ports = instance.program->ports();
    if (std::ranges::contains(ports, port, &v1::ListeningPort::port)) return port;
    const auto published = std::ranges::find(ports, port, &v1::ListeningPort::published);
    return published == ports.end() ? port : published->port();
  }

  SeenTraffic& add_traffic(const std::string& caller, const std::string& callee,
                           const v1::OutgoingCall& call) {
    SeenTraffic& traffic = traffic_[{caller, callee}];
    traffic.activity.resize(watch_.periods.size());
    traffic.is_counted &= call.pid() == 0;
    for (int i = 0; i < call.activity_size() && std::cmp_less(i, traffic.activity.size()); ++i)
      traffic.activity[i] += static_cast<double>(call.activity(i));
    return traffic;
  }

  // Returns its name.
  std::string add_outside(const v1::OutgoingCall& call) {
    constexpr std::uint32_t kOfDns = 53;
    const std::string product =
        call.port() == kOfDns ? kDnsProduct : product_at_port(static_cast<int>(call.port())).name;
    std::string name = discovery::valid_name(
        !call.component().empty() ? call.component()
        : product.empty()         ? fmt::format("vendor-{}-{}", call.address(), call.port())
                                  : fmt::format("{}-{}", product, call.address()));
    v1::SeenComponent& component = components_[name];
    component.set_name(name);
    component.set_product(product);
    component.set_address(ServerAddress{call.address(), call.port()}.text());
    return name;
  }

  // A primary gets the calls, and its standbys connect to it.
  void add_component(const std::string& name, std::vector<const SeenInstance*> instances) {
    v1::SeenComponent& component = components_[name] = {};
    component.set_name(name);
    std::ranges::stable_sort(instances, std::greater(), [&](const SeenInstance* one) {
      return std::pair(loads_[one].calls, loads_[one].peers);
    });
    SeenNames aliases;
    for (const SeenInstance* instance : instances) {
      const SeenLoad& load = loads_[instance];
      v1::SeenReplica& replica = *component.add_replicas() = instance->replica;
      if (!load.by_port.empty()) {
        replica.set_port(std::ranges::max_element(load.by_port, {}, [](const auto& one) {
                           return one.second;
                         })->first);
      }
      if (load.peers > 0) component.set_is_cluster(true);
      if (instance->platform != nullptr) {
        component.set_is_platform(true);
        if (instance->platform->role() == v1::PlatformPart::ROLE_DNS)
          component.set_product(kDnsProduct);
      }
      if (instance->program == nullptr) continue;
      if (component.product().empty()) component.set_product(instance->program->product());
      for (const std::string& alias : instance->program->components()) aliases.insert(alias);
    }
    aliases.erase(name);
    component.mutable_aliases()->Assign(aliases.begin(), aliases.end());
  }

  // A vendor may have several addresses, each with a part of the calls.
  bool is_part_of_raised(const std::string& caller, const SeenTraffic& traffic,
                         const std::string& journey) const {
    if (traffic.outside_port == 0) return false;
    SeenTraffic all{.activity = std::vector<double>(watch_.periods.size())};
    for (const auto& [ends, other] : traffic_) {
      if (ends.first == caller && other.outside_port == traffic.outside_port &&
          !is_raised(other, journey, watch_.periods))
        std::ranges::transform(other.activity, all.activity, all.activity.begin(), std::plus());
    }
    double rise = 0;
    for (const auto& [period, activity] : std::views::zip(watch_.periods, traffic.activity)) {
      if (period.journey.empty()) rise -= activity;
      if (period.journey == journey) rise += activity;
    }
    return rise > 0 && is_raised(all, journey, watch_.periods);
  }

  void write_call(const std::string& caller, const std::string& callee,
                  const SeenTraffic& traffic) {
    v1::SeenCall call;
    call.set_caller(caller);
    call.set_callee(callee);
    call.set_is_local(traffic.is_local);
    for (const auto& [journey, servers] : watch_.probes) {
      if (is_raised(traffic, journey, watch_.periods) ||
          is_part_of_raised(caller, traffic, journey))
        call.add_journeys(journey);
    }
    if (!traffic.is_doubtful || !call.journeys().empty()) *topology_.add_calls() = std::move(call);
  }

  bool any_program(const std::string& name,
                   const std::function<bool(const v1::WatchedProgram&)>& matches) const {
    const auto instances = by_component_.find(name);
    return instances != by_component_.end() &&
           std::ranges::any_of(instances->second, [&](const SeenInstance* one) {
             return one->program != nullptr && matches(*one->program);
           });
  }

  // The servers that work for the journey, although no call to them was seen.
  std::vector<std::string> first_workers(const std::string& journey) const {
    SeenNames callers;
    SeenNames callees;
    for (const v1::SeenCall& call : topology_.calls()) {
      if (!std::ranges::contains(call.journeys(), journey)) continue;
      callers.insert(call.caller());
      callees.insert(call.callee());
    }
    std::vector<std::string> first;
    std::ranges::set_difference(callers, callees, std::back_inserter(first));
    std::erase_if(first, [&](const std::string& name) {
      return !any_program(name, [](const v1::WatchedProgram& program) {
        return !program.ports().empty() || program.has_unix_listener();
      });
    });
    return first;
  }

  void add_journey(const std::string& name, const std::vector<ServerAddress>& servers) {
    v1::SeenJourney journey;
    journey.set_name(name);
    for (const WatchPeriod& period : watch_.periods) {
      if (period.journey == name) journey.set_requests(journey.requests() + period.requests);
    }
    for (const ServerAddress& server : servers) {
      const std::vector<const SeenInstance*> found = servers_.at(server, nullptr);
      if (!journey.entry().empty()) break;
      for (const SeenInstance* instance : found | std::views::reverse)
        set_entry(*instance, server.port, journey);
    }
    const std::vector<std::string> first = first_workers(name);
    if (journey.entry().empty() && !first.empty()) {
      journey.set_entry(first.front());
      journey.set_is_guess(true);
    }
    if (journey.entry().empty()) return;
    const SeenNames reached = called_from(topology_, {journey.entry()});
    const bool is_routed = components_.at(journey.entry()).is_platform();
    for (const std::string& worker : first) {
      if (!reached.contains(worker) &&
          (is_routed || any_program(worker, &v1::WatchedProgram::has_unix_listener)))
        guess_call(journey, worker);
    }
    *topology_.add_journeys() = std::move(journey);
  }

  // Faults on the entry must hit the port of the probe, unless other callers use another.
  void set_entry(const SeenInstance& instance, std::uint32_t port, v1::SeenJourney& journey) {
    journey.set_entry(instance.component);
    auto& component = *std::ranges::find(*topology_.mutable_components(), instance.component,
                                         &v1::SeenComponent::name);
    for (v1::SeenReplica& replica : *component.mutable_replicas()) {
      if (replica.port() == 0 && replica.pid() == instance.replica.pid() &&
          replica.agent() == instance.replica.agent() &&
          replica.container() == instance.replica.container())
        replica.set_port(own_port(instance, port));
    }
  }

  void guess_call(const v1::SeenJourney& journey, const std::string& callee) {
    v1::SeenCall& call = *topology_.add_calls();
    call.set_caller(journey.entry());
    call.set_callee(callee);
    call.set_is_guess(true);
    for (const auto& [name, servers] : watch_.probes) call.add_journeys(name);
  }

  // The clients of a resolver, a vendor or an entry need not belong to the system, nor do its
  // tools.
  bool joins_system(const v1::SeenCall& call) const {
    const v1::SeenComponent& callee = components_.at(call.callee());
    const ProductRole role = product_named(components_.at(call.caller()).product()).role;
    return callee.address().empty() && callee.product() != kDnsProduct &&
           !std::ranges::contains(topology_.journeys(), call.callee(), &v1::SeenJourney::entry) &&
           role != ProductRole::telemetry && role != ProductRole::admin &&
           role != ProductRole::load;
  }

  void drop_unconnected() {
    SeenNames kept;
    for (const v1::SeenJourney& journey : topology_.journeys()) kept.insert(journey.entry());
    for (const SeenInstance& one : servers_.all()) {
      if (one.pod != nullptr || (one.program != nullptr && !one.program->components().empty()))
        kept.insert(one.component);
    }
    for (std::size_t before = 0; before != kept.size();) {
      before = kept.size();
      kept = called_from(topology_, kept);
      for (const v1::SeenCall& call : topology_.calls()) {
        if (kept.contains(call.callee()) && joins_system(call)) kept.insert(call.caller());
      }
    }
    auto& components = *topology_.mutable_components();
    components.erase(std::remove_if(components.begin(), components.end(),
                                    [&](const auto& one) { return !kept.contains(one.name()); }),
                     components.end());
    auto& calls = *topology_.mutable_calls();
    calls.erase(std::remove_if(calls.begin(), calls.end(),
                               [&](const auto& one) { return !kept.contains(one.caller()); }),
                calls.end());
    std::sort(calls.begin(), calls.end(), [](const v1::SeenCall& one, const v1::SeenCall& other) {
      return std::tie(one.caller(), one.callee()) < std::tie(other.caller(), other.callee());
    });
  }

  const WatchedStaging& watch_;
  const SeenServers servers_;
  std::map<std::string, std::vector<const SeenInstance*>> by_component_;
  std::map<std::pair<std::string, std::string>, SeenTraffic> traffic_;  // by caller and callee
  std::map<const SeenInstance*, SeenLoad> loads_;
  std::map<std::string, v1::SeenComponent> components_;
  v1::Topology topology_;
};

}  // namespace

v1::Topology topology_of(const WatchedStaging& watch) { return TopologyJoin(watch).join(); }

}  // namespace chokepoint::controller
