// Tells queues how many messages come: from users, and from the receivers of other queues.
#include <algorithm>
#include <functional>
#include <numeric>
#include <utility>

#include "sim/components/features/receivers.h"
#include "sim/users/requests.h"

namespace chokepoint::sim {
namespace {

using Counted = CallPaths::Counted;

bool is_full_queue(const Component& queue) { return queue.ability().status.impossible > 0; }

// The most that each gets under max-min fairness; infinity if there is enough for all.
double fair_share(double total, std::vector<double> wanted) {
  std::ranges::sort(wanted, std::greater());
  for (; !wanted.empty(); wanted.pop_back()) {
    const double share = total / static_cast<double>(wanted.size());
    if (wanted.back() > share) return share;
    total -= wanted.back();
  }
  return kNever;
}

}  // namespace

// A cache that is down passes nothing on, although it has no hits.
bool Requests::set_paths(const Component& component, traffic::StationId station) {
  const Ability& now = component.ability();
  const bool passes_on = now.works > 0 || component.spec().fail_open();
  return paths_.set(station, now.status.routes, passes_on ? now.hits : component.spec().hits());
}

// The calls of each station for one delivered message.
std::vector<double> Requests::calls_of_message(const Sent& queue, Counted counted) const {
  std::vector<double> calls(queue.calls.size(), 0);
  for (const auto& [need, times] : queue.receivers) {
    if (counted != Counted::required || !need->spec().optional())
      calls[stations_.at(&need->to())] += times;
  }
  const auto nobody = static_cast<traffic::FlowId>(flows_.size());
  return paths_.follow(std::move(calls), nobody, counted);
}

// `usual` has the users' calls per second of each station.
void Requests::add_queues(const std::vector<double>& usual) {
  std::vector<Sent> queues;
  std::vector<std::vector<double>> reaches;
  for (const auto& [name, component] : components_.all()) {
    if (!component->spec().has_queue()) continue;
    const traffic::StationId station = stations_.at(component.get());
    Sent queue{.component = component.get(), .station = station, .usual = usual[station]};
    queue.callers = paths_.callers_of(station);
    callers_of_queues_.insert(queue.callers.begin(), queue.callers.end());
    for (const auto& need : component->needs()) {
      if (need->is_called())
        queue.receivers.emplace_back(need.get(), calls_per_message(*component, need->spec()));
    }
    queue.calls.resize(usual.size());
    queue.calls = calls_of_message(queue, Counted::all);
    reaches.push_back(calls_of_message(queue, Counted::possible));
    queues.push_back(std::move(queue));
  }
  std::map<std::size_t, std::size_t> positions;  // in sent_
  const std::function<std::size_t(std::size_t)> add = [&](std::size_t number) {
    if (positions.contains(number)) return positions.at(number);
    for (std::size_t other = 0; other < queues.size(); ++other) {
      if (reaches[other][queues[number].station] > 0)
        queues[number].sources.push_back({.queue = add(other)});
    }
    sent_.push_back(queues[number]);
    return positions[number] = sent_.size() - 1;
  };
  for (std::size_t number = 0; number < queues.size(); ++number) add(number);
  if (sent_.empty()) return;
  follow_paths_to_queues();
  set_usual_inflows();
}

void Requests::set_usual_inflows() {
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    const std::vector<double> possible = paths_.of_request(id, Counted::possible);
    const std::vector<double> as_fallback = paths_.of_request(id, Counted::fallback);
    const bool is_probe = flows_[id].users.empty();
    for (Sent& queue : sent_) {
      queue.most_per_request.push_back(is_probe ? 0 : possible[queue.station]);
      queue.unit += is_probe ? 0 : flows_[id].nominal_rate * as_fallback[queue.station];
    }
  }
  for (Sent& queue : sent_) {
    std::erase_if(queue.sources, [this](const Source& one) { return sent_[one.queue].unit <= 0; });
    for (const Source& source : queue.sources) {
      const Sent& from = sent_[source.queue];
      queue.usual += from.usual * source.calls;
      queue.unit += from.unit * calls_of_message(from, Counted::fallback)[queue.station];
    }
    if (queue.usual > 0 || queue.component->spec().queue().has_inflow()) queue.unit = queue.usual;
  }
}

void Requests::follow_paths_to_queues() {
  for (Sent& queue : sent_) {
    queue.per_request.assign(flows_.size(), 0);
    for (Source& source : queue.sources) {
      source.calls = calls_of_message(sent_[source.queue], Counted::all)[queue.station];
      source.waits = calls_of_message(sent_[source.queue], Counted::required)[queue.station] > 0;
    }
  }
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    if (flows_[id].users.empty()) continue;
    const std::vector<double> calls = paths_.of_request(id);
    for (Sent& queue : sent_) queue.per_request[id] = calls[queue.station];
  }
}

// Failovers and cold caches change how many requests reach a queue.
void Requests::update_paths_to_queues() {
  bool has_changed = false;
  for (const traffic::StationId id : callers_of_queues_) {
    if (id > 0 && id <= nodes_.size()) has_changed |= set_paths(*nodes_[id - 1].component, id);
  }
  for (const Picker& picker : pickers_) {
    if (callers_of_queues_.contains(picker.station))
      has_changed |= paths_.set(picker.station, picker.component->ability().status.routes, 0);
  }
  if (has_changed) follow_paths_to_queues();
}

double Requests::rate_of(const Sent& sent) const {
  double rate = 0;
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    const auto waiting = waiting_users_.find(flows_[id].users);
    const double pace = waiting == waiting_users_.end() ? 1 : waiting->second.pace;
    rate += sent.per_request[id] * engine_->rate(id) * pace;
  }
  return rate;
}

QueueInflow::Counts Requests::inflow_counts(const Sent& queue) const {
  if (queue.component->spec().queue().has_inflow()) return {};  // it depends on no request
  if (std::ranges::none_of(queue.most_per_request, [](double calls) { return calls > 0; }))
    return {};
  QueueInflow::Counts counts{.arrived = engine_->users_arrived(queue.station),
                             .served = engine_->users_served(queue.station)};
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    const traffic::FlowTotals& flow = engine_->flow(id);
    counts.failed += queue.most_per_request[id] * (flow.rejected + flow.timed_out);
    counts.open += queue.most_per_request[id] * (flow.requests - flow.succeeded - flow.failed);
  }
  for (const traffic::StationId id : queue.callers) counts.repeated += engine_->load(id).retried;
  counts.repeated *= std::max(1.0, std::ranges::max(queue.most_per_request));
  return counts;
}

// Returns whether the inflow of every queue is known for the steady traffic.
bool Requests::measure_inflows(double steady_since) {
  for (Sent& queue : sent_) queue.inflow.measure(world_.now(), inflow_counts(queue));
  set_surges();
  return std::ranges::all_of(
      sent_, [&](const Sent& queue) { return queue.inflow.is_known_since(steady_since); });
}

// The sources of a full queue share what it accepts from them. Their offers stay, and keep it full,
// until they leave room unused. The full queue itself may be the reason for that, so without a
// pause, it could be full and not full by turns while no time passes.
void Requests::follow_sources(Sent& queue) {
  constexpr double kPause = 5;  // seconds
  constexpr double kAllRoom = .99;
  const auto is_held = [&](const Source& one) {
    return one.waits && is_full_queue(*queue.component);
  };
  const auto delivers = [this](const Source& one) {
    return sent_[one.queue].component->ability().delivers;
  };
  double room = 0;  // messages per second
  std::vector<double> wanted;
  for (const Source& source : queue.sources) {
    if (!is_held(source)) continue;
    room += (1 - queue.component->ability().status.impossible) * source.offers * source.calls;
    const bool wants_more = delivers(source) >= (1 - kRounding) * source.room;
    wanted.push_back(wants_more ? kNever : delivers(source) * source.calls);
  }
  const bool is_released = world_.now() >= queue.held_until &&
                           std::accumulate(wanted.begin(), wanted.end(), 0.0) < kAllRoom * room;
  if (is_released) {
    queue.held_until = world_.now() + kPause;
    world_.kernel.at(queue.held_until, [this] {
      advance();
      push();
    });
  }
  const double share = fair_share(room, std::move(wanted));
  for (Source& source : queue.sources) {
    source.room = is_held(source) ? share / source.calls : kNever;
    if (!is_held(source) || is_released) source.offers = delivers(source);
  }
}

// All components must be up to date.
void Requests::connect_queues() {
  update_paths_to_queues();
  std::vector<double> rooms(sent_.size(), kNever);
  for (Sent& queue : sent_) {
    follow_sources(queue);
    for (const Source& source : queue.sources)
      rooms[source.queue] = std::min(rooms[source.queue], source.room);
  }
  for (std::size_t number = 0; number < sent_.size(); ++number) {
    const Sent& queue = sent_[number];
    if (queue.unit <= 0) continue;
    Measured measured = queue.component->measured();
    measured.room = rooms[number] / queue.unit;
    queue.component->set_measured(measured);
  }
}

void Requests::set_surges() {
  for (Sent& queue : sent_) {
    if (queue.unit <= 0) continue;
    const bool is_full = is_full_queue(*queue.component);
    const traffic::Status& status = queue.component->ability().status;
    const double accepts = (1 - status.errors - status.silence) * (1 - status.impossible);
    double inflow =
        queue.inflow.follow(world_.now(), rate_of(queue), {.is_full = is_full, .accepts = accepts});
    for (const Source& source : queue.sources) inflow += source.offers * source.calls;
    queue.component->set_surge(inflow / queue.unit);
  }
}

}  // namespace chokepoint::sim
