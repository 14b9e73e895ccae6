#include "gameday/plan/primitives.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "base/sorted.h"
#include "scenarios/model/quantity.h"

namespace chokepoint::controller {
namespace {

using Members = std::vector<v1::MemberBinding>;
using Networks = std::vector<std::string>;

constexpr double kFewestCores = 0.01;

Primitives none(std::string why) { return {.why_none = std::move(why)}; }

std::string percent(double share) { return format_quantity(share, v1::UNIT_RATIO); }

// What a state does to one process, cgroup or service. Empty: the binding lacks what it takes.
std::string body_for(v1::State state, const v1::Injection& injection, Kind kind,
                     const v1::MemberBinding& on) {
  const std::string process = on.process().empty() ? "" : in_quotes(on.process());
  const std::string service = on.service().empty() ? "" : in_quotes(on.service());
  const bool is_paused = kind == Kind::control_plane;
  if (state == v1::STATE_DOWN && !is_paused && !on.interface().empty()) {
    return fmt::format("packet_reject: {{interface: {}}}", in_quotes(on.interface()));
  }
  if (state == v1::STATE_DOWN && !process.empty()) {
    return fmt::format("{}: {{process: {}}}", is_paused ? "process_pause" : "process_stop",
                       process);
  }
  if (state == v1::STATE_SLOW && injection.factor() > 1 && !on.cgroup().empty()) {
    return fmt::format("cpu_limit: {{cgroup: {}, cores: {}}}", in_quotes(on.cgroup()),
                       percent(std::max(kFewestCores, on.cores() / injection.factor())));
  }
  if (state == v1::STATE_SLOW && injection.amount() > 0 && !service.empty()) {
    return fmt::format("stream_delay: {{service: {}, delay: {}}}", service,
                       format_duration(injection.amount()));
  }
  if (state == v1::STATE_FAILING && !service.empty()) {
    return fmt::format("http_abort: {{service: {}, share: {}}}", service,
                       percent(injection.amount()));
  }
  if (state == v1::STATE_LYING && !service.empty() && !on.false_result().empty()) {
    return fmt::format("rpc_answer: {{service: {}, false_result: {}}}", service,
                       in_quotes(on.false_result()));
  }
  return "";
}

std::string_view lacks(v1::State state, const v1::Injection& injection) {
  if (state == v1::STATE_DOWN) return "the deployment binds no process or interface to it";
  if (state == v1::STATE_LYING) return "the deployment binds no service with a false result";
  if (state == v1::STATE_SLOW && injection.factor() > 1) {
    return "the deployment binds no control group to it";
  }
  return "the deployment binds no service to it";
}

// What the deployment binds to a component, or to a part of it.
Members members_of(const Named& named, const v1::Deployment& deployment) {
  const auto bound = deployment.components().find(named.whole);
  if (bound == deployment.components().end()) return {};
  const v1::ComponentBinding& binding = bound->second;
  const auto number = static_cast<int>(named.number);
  if (named.kind == Kind::component) return {binding.members().begin(), binding.members().end()};
  if (named.kind == Kind::replica && number < binding.members_size()) {
    return {binding.members(number)};
  }
  if (named.kind == Kind::standby && binding.has_standby()) return {binding.standby()};
  if (named.kind == Kind::control_plane && binding.has_control_plane()) {
    return {binding.control_plane()};
  }
  return {};
}

// The same of all that a target stands for: members are numbered as they are written, and software
// is what several components run.
Members members_of(const Named& named, const v1::Scenario& scenario,
                   const v1::Deployment& deployment) {
  if (named.kind == Kind::member) {
    const auto& all = scenario.components().at(named.whole).members();
    const auto found = std::find_if(all.begin(), all.end(), [&](const v1::Party& member) {
      return member.name() == named.part;
    });
    const auto number = static_cast<std::uint32_t>(found - all.begin());
    return members_of({.kind = Kind::replica, .whole = named.whole, .number = number}, deployment);
  }
  if (named.kind != Kind::software) return members_of(named, deployment);
  Members all;
  for (const std::string& component : sorted_names(scenario.components())) {
    if (scenario.components().at(component).software() != named.whole) continue;
    const Members found = members_of({.kind = Kind::component, .whole = component}, deployment);
    all.insert(all.end(), found.begin(), found.end());
  }
  return all;
}

// A bad version outgrows the files that are bound to the component.
Primitives bad_version(const std::string& component, const v1::Deployment& deployment) {
  Primitives made;
  const auto bound = deployment.components().find(component);
  if (bound == deployment.components().end() || bound->second.files().empty()) {
    return none("the deployment binds no file to it");
  }
  for (const v1::FileBinding& file : bound->second.files()) {
    made.faults.push_back({file.agent(), fmt::format("config_bloat: {{file: {}, entries: {}}}\n",
                                                     in_quotes(file.file()), file.entries())});
  }
  return made;
}

// Resolvers give no record, or give it late.
Primitives dns_answers(const v1::Injection& injection, const v1::ComponentBinding& bound) {
  const std::string answer =
      injection.state() == v1::STATE_SLOW
          ? fmt::format("slow, delay: {}", format_duration(injection.amount()))
          : "empty";
  Primitives made;
  for (const v1::MemberBinding& resolver : bound.resolvers()) {
    made.faults.push_back(
        {resolver.agent(), fmt::format("dns_answer: {{service: {}, answer: {}}}\n",
                                       in_quotes(resolver.service()), answer)});
  }
  return made;
}

// Whether two places are one, or one of them is part of the other.
bool overlap(std::string_view one, std::string_view other) {
  if (one.size() > other.size()) std::swap(one, other);
  return other.starts_with(one) && (other.size() == one.size() || other[one.size()] == '/');
}

Networks networks_of(const std::string& place, const v1::Deployment& deployment) {
  const auto there = deployment.places().find(place);
  if (there == deployment.places().end()) return {};
  return {there->second.networks().begin(), there->second.networks().end()};
}

// Of every other place that is bound, and of those outside.
Networks networks_beyond(const std::string& place, const v1::Deployment& deployment) {
  Networks all;
  for (const std::string& other : sorted_names(deployment.places())) {
    if (overlap(other, place)) continue;
    for (std::string& network : networks_of(other, deployment)) all.push_back(std::move(network));
  }
  all.insert(all.end(), deployment.outside().begin(), deployment.outside().end());
  return all;
}

// A place that is cut off, or far away. A delay needs its peers written down, or it would also
// delay what hosts of the place send each other.
Primitives on_network(const v1::Injection& injection, const v1::Deployment& deployment) {
  const auto here = deployment.places().find(injection.target());
  if (here == deployment.places().end()) return none("no agent stands for this place");
  const bool is_slow = injection.state() == v1::STATE_SLOW;
  Networks peers;
  if (!injection.towards().empty()) {
    peers = networks_of(injection.towards(), deployment);
  } else if (is_slow) {
    peers = networks_beyond(injection.target(), deployment);
  }
  if (peers.empty() && (is_slow || !injection.towards().empty())) {
    return none(fmt::format("the deployment has no networks for {}",
                            injection.towards().empty() ? "other places" : injection.towards()));
  }
  std::string more;
  if (!peers.empty()) {
    for (std::string& network : peers) network = in_quotes(network);
    more = fmt::format(", peers: [{}]", fmt::join(peers, ", "));
  }
  if (is_slow) more += ", direction: both, delay: " + format_duration(injection.amount());
  Primitives made;
  for (const std::string& agent : here->second.agents()) {
    made.faults.push_back(
        {agent, fmt::format("{}: {{interface: {}{}}}\n", is_slow ? "packet_delay" : "packet_loss",
                            in_quotes(here->second.interface()), more)});
  }
  return made;
}

}  // namespace

std::string in_quotes(const std::string& text) {
  std::string all = "'";
  for (const char letter : text) all += letter == '\'' ? "''" : std::string(1, letter);
  return all + "'";
}

Primitives primitives_of(const v1::Injection& injection, const Names& names,
                         const v1::Scenario& scenario, const v1::Deployment& deployment) {
  const auto named = names.find(injection.target());
  if (!named) return none("the scenario does not name it");
  const bool is_place = named->kind == Kind::place || named->kind == Kind::rack;
  const v1::State state = injection.state();
  switch (state) {
    case v1::STATE_HOT:
      return none("agents switch off hosts, not cooling");
    case v1::STATE_BUSY:
      return none("a load generator must send these requests");
    case v1::STATE_EMPTY:
      return none("agents empty no caches and queues");
    case v1::STATE_ROBBED:
      return none("a staging system holds no money");
    case v1::STATE_BAD_VERSION:
      return bad_version(named->whole, deployment);
    case v1::STATE_CUT_OFF:
      return is_place ? on_network(injection, deployment) : none("agents cut off only places");
    case v1::STATE_SLOW:
      if (is_place) return on_network(injection, deployment);
      break;
    default:
      break;
  }
  if (named->kind == Kind::team) return none("agents do not keep people away");
  if (named->kind == Kind::need) return none("agents change processes, not a single need");
  if (state == v1::STATE_LYING && !injection.towards().empty()) {
    return none("agents cannot choose who is lied to");
  }
  const auto bound = deployment.components().find(named->whole);
  if (bound != deployment.components().end() && bound->second.resolvers_size() > 0) {
    return dns_answers(injection, bound->second);
  }
  Primitives made;
  for (const v1::MemberBinding& member : members_of(*named, scenario, deployment)) {
    const std::string body = body_for(state, injection, named->kind, member);
    if (!body.empty()) made.faults.push_back({member.agent(), body + "\n"});
  }
  return made.faults.empty() ? none(std::string(lacks(state, injection))) : made;
}

}  // namespace chokepoint::controller
