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

double total_of(const std::vector<double>& values) {
  return std::accumulate(values.begin(), values.end(), 0.0);
}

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

// A failed cache keeps its usual hit ratio here, because its requests fail instead of missing.
bool Requests::set_paths(const Component& component, traffic::StationId station) {
  const Ability& now = component.ability();
  const bool passes_on = now.works > 0 || component.spec().fail_open();
  return paths_.set(station, now.status.routes, passes_on ? now.hits : component.spec().hits());
}

// The messages for `to` that one delivery of `from` causes on average, by flow. A queue does not
// wait for an optional receiver, so that one passes on only what it can do.
std::vector<double> Requests::forwarded(const Sent& from, const Sent& to, Counted counted) const {
  std::vector<double> messages(flows_.size(), 0);
  const double rate = std::max(from.unit, from.component->ability().delivers);
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    if (from.by_flow[id] <= 0) continue;
    const std::vector<double> calls = paths_.calls_to(to.station, id, counted);
    for (const auto& [need, times] : from.receivers) {
      const bool is_optional = need->spec().optional();
      if (is_optional && counted == Counted::required) continue;
      const double most = is_optional ? receiving_capacity(need->to()) / rate : kNever;
      messages[id] += std::min(times, most) * calls[stations_.at(&need->to())];
    }
    messages[id] *= from.by_flow[id] / total_of(from.by_flow);
  }
  return messages;
}

// `usual` has the users' calls per second of each station.
void Requests::add_queues(const std::vector<double>& usual) {
  std::vector<Sent> queues;
  for (const auto& [name, component] : components_.all()) {
    if (!component->spec().has_queue()) continue;
    const traffic::StationId station = stations_.at(component.get());
    Sent queue{.component = component.get(), .station = station, .usual = usual[station]};
    queue.callers = paths_.callers_of(station);
    callers_of_queues_.insert(queue.callers.begin(), queue.callers.end());
    std::vector<double> calls(usual.size(), 0);
    for (const auto& need : component->needs()) {
      if (!need->is_called()) continue;
      queue.receivers.emplace_back(need.get(), calls_per_message(*component, need->spec()));
      calls[stations_.at(&need->to())] += queue.receivers.back().second;
    }
    const auto nobody = static_cast<traffic::FlowId>(flows_.size());
    queue.calls = paths_.follow(std::move(calls), nobody);
    queues.push_back(std::move(queue));
  }
  std::map<traffic::StationId, std::size_t> positions;  // in sent_
  const std::function<std::size_t(Sent&)> add = [&](Sent& queue) {
    if (positions.contains(queue.station)) return positions.at(queue.station);
    const auto leads_here = [&](const auto& receiver) {
      const traffic::StationId id = stations_.at(&receiver.first->to());
      return id == queue.station || std::ranges::count(queue.callers, id) > 0;
    };
    for (Sent& other : queues) {
      if (std::ranges::none_of(other.receivers, leads_here)) continue;
      const std::size_t position = add(other);
      if (sent_[position].unit > 0) queue.sources.push_back({.queue = position});
    }
    set_usual_inflow(queue);
    sent_.push_back(queue);
    return positions[queue.station] = sent_.size() - 1;
  };
  for (Sent& queue : queues) add(queue);
  if (!sent_.empty()) follow_paths_to_queues();
  for (Sent& queue : sent_) queue.usual_per_request = queue.per_request;
}

void Requests::set_usual_inflow(Sent& queue) const {
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    const auto calls = [&](Counted counted) {
      if (flows_[id].users.empty()) return 0.0;
      return paths_.calls_to(queue.station, id, counted)[paths_.entry_of(id)];
    };
    queue.most_per_request.push_back(calls(Counted::possible));
    queue.by_flow.push_back(flows_[id].nominal_rate * calls(Counted::fallback));
  }
  for (const Source& source : queue.sources) {
    const Sent& from = sent_[source.queue];
    queue.usual += from.usual * total_of(forwarded(from, queue, Counted::all));
    const std::vector<double> as_fallback = forwarded(from, queue, Counted::fallback);
    for (std::size_t id = 0; id < flows_.size(); ++id)
      queue.by_flow[id] += from.unit * as_fallback[id];
  }
  const bool is_fallback = queue.usual <= 0 && !queue.component->spec().queue().has_inflow();
  queue.unit = is_fallback ? total_of(queue.by_flow) : queue.usual;
}

void Requests::follow_paths(Source& source, const Sent& queue) const {
  source.calls = total_of(forwarded(sent_[source.queue], queue, Counted::all));
  source.waits = total_of(forwarded(sent_[source.queue], queue, Counted::required)) > 0;
}

void Requests::follow_paths_to_queues() {
  for (Sent& queue : sent_) {
    queue.per_request.assign(flows_.size(), 0);
    for (Source& source : queue.sources) follow_paths(source, queue);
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
  if (has_changed) return follow_paths_to_queues();
  const auto is_optional = [](const auto& receiver) { return receiver.first->spec().optional(); };
  for (Sent& queue : sent_) {
    for (Source& source : queue.sources) {
      if (std::ranges::any_of(sent_[source.queue].receivers, is_optional))
        follow_paths(source, queue);
    }
  }
}

double Requests::rate_of(const std::vector<double>& per_request) const {
  double rate = 0;
  for (traffic::FlowId id = 0; id < flows_.size(); ++id) {
    const auto waiting = waiting_users_.find(flows_[id].users);
    const double pace = waiting == waiting_users_.end() ? 1 : waiting->second.pace;
    rate += per_request[id] * engine_->rate(id) * pace;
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
  const bool is_released = world_.now() >= queue.held_until && total_of(wanted) < kAllRoom * room;
  if (is_released) {
    queue.held_until = world_.now() + kPause;
    world_.kernel.at(queue.held_until, [this] {
      advance();
      push();
    });
  }
  const double share = std::min(room, fair_share(room, std::move(wanted)));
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
    double inflow = queue.inflow.follow(world_.now(), rate_of(queue.per_request),
                                        {.is_full = is_full, .accepts = accepts});
    for (const Source& source : queue.sources) inflow += source.offers * source.calls;
    const double by_usual_paths = std::max(queue.unit, rate_of(queue.usual_per_request));
    queue.component->set_surge(inflow / queue.unit,
                               std::max(0.0, inflow - by_usual_paths) / queue.unit);
  }
}

}  // namespace chokepoint::sim
