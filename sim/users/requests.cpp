#include "sim/users/requests.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "base/sorted.h"
#include "scenarios/model/autoscaling.h"
#include "sim/world/curve.h"

namespace chokepoint::sim {
namespace {

constexpr double kLoadEvery = kAutoscalerPeriod;
constexpr double kLoadWindow = 60;  // seconds of requests that autoscalers go by

double last_multiple(double step, double time) { return step * std::floor(time / step); }

}  // namespace

Requests::Requests(World& world, Components& components, bool exact, bool measures_waits,
                   double demand_from)
    : world_(world), components_(components), demand_from_(demand_from) {
  for (const std::string& name : sorted_names(world.scenario.users())) {
    groups_[name] = std::make_unique<Entity>(world, name);
  }
  for (const std::string& name : sorted_names(world.scenario.capabilities())) {
    capabilities_[name] = std::make_unique<Capability>(world, components, name,
                                                       world.scenario.capabilities().at(name));
    unserved_[name];
  }
  add_alarms();
  traffic::Model model = build();
  for (Node& node : nodes_) {
    const v1::Component& spec = node.component->spec();
    if (is_autoscaled(spec)) loads_.push_back({node.component, node.station});
    // Without requests, nothing waits and no replica is hurt.
    const bool feels_requests =
        node.component->is_monitored() || node.component->has_single_replicas();
    if (spec.hits() > 0 || (feels_requests && !flows_.empty())) monitored_.push_back(&node);
  }
  model.exact = exact;
  model.measures_waits = measures_waits;
  model.judges_tails = std::ranges::any_of(world.scenario.capabilities(), [](const auto& entry) {
    return entry.second.slo().has_p95();
  });
  model.judges_tails |= !counting_alarms_.empty();
  tell_first_load(model);
  engine_ = std::make_unique<traffic::Engine>(std::move(model), world.streams);
  world.reconfigure = [this](const v1::Step& step) { reconfigure(step); };
  world.count_requests = [this](const std::string& name) { return requests_at(name); };
  world.before_updates([this] { advance(); });
  world.after_updates([this] { push(); });
}

void Requests::start() {
  for (const auto& [name, group] : groups_) follow_demand(name);
  push();
  if (!loads_.empty()) tell_load();
}

void Requests::push() {
  set_rates();
  set_delays();
  for (Node& node : nodes_) {
    const std::uint64_t version = node.component->version();
    if (std::exchange(node.pushed_version, version) == version) continue;
    const traffic::Status& status = node.component->ability().status;
    // A cache changes with time also where no request comes.
    if (node.component->spec().hits() > 0 && status != engine_->status(node.station))
      monitor_at(world_.now() + 1);
    if (!node.component->spec().has_queue()) {
      engine_->set_status(node.station, status);
      continue;
    }
    traffic::Status with_room = status;
    with_room.impossible = 0;  // the engine knows itself which messages find the queue full
    engine_->set_status(node.station, with_room);
  }
  push_queues();
  for (const Picker& picker : pickers_) engine_->set_status(picker.station, picker.status());
  for (const Connection& connection : connections_) {
    engine_->set_status(connection.station, connection.need->status());
  }
  push_client_side();
  for (const NeedCall& call : staying_calls_)
    engine_->set_stranded(call.station, call.number, call.need->stranded());
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    double met_share = 1;
    for (const auto& gate : flows_[id].gates) met_share = std::min(met_share, gate());
    const bool gets_lies = std::ranges::any_of(flows_[id].trusted, [&](const Component* one) {
      return one->lies() > 0 && one->lies() >= 1 - met_share - kRounding;
    });
    engine_->set_turned_away(id, 1 - met_share, gets_lies);
  }
  keep_judging();
}

void Requests::follow_demand(const std::string& users) {
  const v1::Curve& curve = world_.scenario.users().at(users).demand();
  const CurveStep step = step_from(curve, demand_from_ + world_.now());
  demand_[users] = std::max(0.0, step.level);  // it may round to less than nothing
  if (step.ends == kNever) return;
  world_.kernel.at(step.ends - demand_from_, [this, users] {
    advance();
    follow_demand(users);
    set_rates();
  });
}

void Requests::set_rates() {
  std::map<std::string, double> moved;  // nominal rate, by group
  for (const Flow& flow : flows_) {
    if (!flow.is_elsewhere) continue;
    const v1::Elsewhere& elsewhere = world_.scenario.users().at(flow.users).elsewhere();
    moved[flow.users] += flow.nominal_rate * elsewhere.share();
  }
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    Flow& flow = flows_[id];
    if (flow.users.empty()) {
      engine_->set_rate(id, flow.nominal_rate);
      continue;
    }
    const v1::Users& users = world_.scenario.users().at(flow.users);
    double factor = 1;
    groups_.at(flow.users)->for_each(v1::STATE_BUSY, [&](const Effect& effect) {
      factor *= effect.amount;
    });
    factor *= demand_[flow.users];
    const double left = flow.is_elsewhere ? 1 - users.elsewhere().share() : 1;
    const bool takes_them =
        users.has_elsewhere() && users.elsewhere().capability() == flow.capability;
    const double rate = flow.nominal_rate * left + (takes_them ? moved[flow.users] : 0);
    engine_->set_rate(id, rate * factor);

    if (!users.has_elsewhere() || !users.elsewhere().capability().empty()) continue;
    flow.gone_rate = flow.nominal_rate * (1 - left) * factor;
    Gone& gone = gone_[flow.users];
    const double goes = moved[flow.users] * factor;
    if (goes == gone.rate) continue;
    gone.total += gone.rate * (world_.now() - gone.since);
    gone.since = world_.now();
    gone.rate = goes;
  }
  note_rates();
  set_clients();
  keep_judging();
}

// Whatever changes the rate of other users changes the number of clients.
void Requests::set_clients() {
  for (const auto& [name, loop] : waiting_users_) {
    double rate = 0;
    for (traffic::FlowId id = 0; id < flows_.size(); ++id)
      rate += flows_[id].users == name ? engine_->rate(id) : 0;
    const v1::Users& users = world_.scenario.users().at(name);
    engine_->set_clients(loop, traffic::Clients{.count = users.clients() * (rate / users.rate()),
                                                .think = users.think()});
  }
}

// Returns the requests so far. Windows begin at the same times whether or not autoscalers have
// rested, and the traffic of a rest was steady.
double Requests::look_at(Load& load, double window_from) const {
  const double arrived = engine_->load(load.station).arrived;
  if (load.since < window_from) {
    const double rested = world_.now() - load.looked_at;
    const double part = rested > 0 ? (window_from - load.looked_at) / rested : 0;
    load.arrived = std::lerp(load.arrived_at_look, arrived, part);
    load.since = window_from;
  }
  load.looked_at = world_.now();
  return load.arrived_at_look = arrived;
}

// Tells those that scale by themselves how many requests come. Rests while traffic is steady.
void Requests::tell_load() {
  advance();
  const double now = world_.now();
  const double window_from = last_multiple(kLoadWindow, now - kLoadEvery);
  for (Load& load : loads_) {
    const double arrived = look_at(load, window_from);
    const double lasts = now - load.since;
    if (lasts < kLoadEvery) continue;
    load.component->set_offered(
        std::max((arrived - load.arrived) / lasts, gets_messages(*load.component) ? kRounding : 0));
  }
  const traffic::Engine::Steady steady = engine_->steady();
  const double rests_until = steady.since <= window_from ? std::min(steady.until, now + 3600) : now;
  tell_load_at(last_multiple(kLoadEvery, std::max(now + kLoadEvery, rests_until)));
}

void Requests::tell_load_at(double time) {
  next_load_ = time;
  world_.kernel.at(time, [this, time] {
    if (time == next_load_) tell_load();
  });
}

// Something may have changed: looks soon, also if it rested.
void Requests::keep_telling_load() {
  const double now = world_.now();
  if (next_load_ == kNever || next_load_ <= now + kLoadEvery) return;
  if (engine_->steady().until > now) return;
  for (Load& load : loads_) look_at(load, last_multiple(kLoadWindow, now));
  tell_load_at(last_multiple(kLoadEvery, now + kLoadEvery));
}

double Requests::requests_at(const std::string& name) const {
  const Component& component = components_.find(name);
  if (component.spec().called()) return engine_->load(stations_.at(&component)).arrived;
  const auto reads = [&](const auto& spec) {
    return std::ranges::any_of(spec.needs(), [&](const v1::Need& need) {
      return need.name() == name && !is_only_for_startup(need);
    });
  };
  double sum = 0;
  for (const Node& node : nodes_) {
    const v1::Component& spec = node.component->spec();
    double share = reads(spec) ? 1 : 0;
    const std::vector<double>& routes = node.component->ability().status.routes;
    for (std::size_t route = 0; route < routes.size(); ++route)
      share += spec.one_of(static_cast<int>(route)).name() == name ? routes[route] : 0;
    if (share > 0) sum += share * requests_at(node.component->name());
  }
  for (traffic::FlowId id = 0; id < flows_.size(); ++id)
    sum += reads(capabilities_.at(flows_[id].capability)->spec()) ? engine_->flow(id).requests : 0;
  return sum;
}

double Requests::gone(const std::string& users) const {
  const auto found = gone_.find(users);
  if (found == gone_.end()) return 0;
  return found->second.total + found->second.rate * (world_.now() - found->second.since);
}

UnservedTime::Counts Requests::counts_of(const std::string& capability) const {
  UnservedTime::Counts counts;
  for (const traffic::FlowId id : flows_of(capability)) {
    const traffic::FlowTotals& flow = engine_->flow(id);
    const double ended = flow.weighted_succeeded + flow.weighted_failed;
    // Clients send less while they wait, which the weights make up for.
    counts.arrived += waiting_users_.contains(flows_[id].users) ? ended : flow.requests;
    counts.ended += ended;
    counts.failed += flow.weighted_failed;
  }
  return counts;
}

bool Requests::has_clients(const std::string& capability) const {
  return std::ranges::any_of(flows_of(capability), [this](traffic::FlowId id) {
    return waiting_users_.contains(flows_[id].users);
  });
}

void Requests::note_rates() {
  for (auto& [name, unserved] : unserved_) {
    UnservedTime::Rates rates;
    for (const traffic::FlowId id : flows_of(name)) {
      (flows_[id].users.empty() ? rates.tests : rates.users) += engine_->rate(id);
      rates.gone += flows_[id].gone_rate;
    }
    if (rates != unserved.rates()) unserved.set_rates(rates, world_.now(), counts_of(name));
  }
}

double Requests::unserved_time(const std::string& capability) const {
  return unserved_.at(capability).seconds(world_.now(), counts_of(capability));
}

std::span<const traffic::FlowId> Requests::flows_of(const std::string& capability) const {
  const auto found = flows_by_capability_.find(capability);
  if (found == flows_by_capability_.end()) return {};
  return found->second;
}

traffic::FlowTotals Requests::of_capability(const std::string& capability) const {
  traffic::FlowTotals sum;
  for (const traffic::FlowId id : flows_of(capability)) {
    if (flows_[id].is_counted) sum.add(engine_->flow(id), 1);
  }
  return sum;
}

traffic::FlowTotals Requests::of_users(const std::string& users) const {
  traffic::FlowTotals sum;
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    if (flows_[id].users == users) sum.add(engine_->flow(id), 1);
  }
  return sum;
}

Requests::Duplicates Requests::duplicates_at(const Component& component) const {
  Duplicates sum;
  const auto add = [&](traffic::StationId station) {
    const traffic::StationTotals& totals = engine_->station(station);
    sum.of_users += totals.of_users.duplicated;
    sum.with_tests += totals.duplicated;
  };
  const auto& choices = component.spec().one_of();
  const auto is_idempotent = [&](const v1::Choice& one) {
    return components_.find(one.name()).spec().idempotent();
  };
  if (component.spec().idempotent() ||
      (!choices.empty() && std::ranges::all_of(choices, is_idempotent)))
    return sum;
  add(stations_.at(&component));
  for (const auto& picker : pickers_) {
    if (picker.component == &component) add(picker.station);
  }
  for (const Connection& connection : connections_) {
    if (&connection.need->to() == &component) add(connection.station);
  }
  return sum;
}

const traffic::StationTotals& Requests::of_component(const std::string& component) const {
  return engine_->station(stations_.at(&components_.find(component)));
}

}  // namespace chokepoint::sim
