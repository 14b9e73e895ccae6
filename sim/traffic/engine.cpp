#include "sim/traffic/engine.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <utility>

#include "base/assert.h"
#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {
namespace {

constexpr double kAlonePerSecond = 250;  // up to that many, each request travels alone

}  // namespace

std::vector<StationId> in_call_order(const Model& model) {
  enum class Mark { open, entered, left };
  std::vector<Mark> marks(model.stations.size(), Mark::open);
  std::vector<StationId> order;
  const std::function<void(StationId)> enter = [&](StationId station) {
    CHOKEPOINT_ASSERT(station < marks.size(), "calls go to stations of the model");
    if (marks[station] == Mark::left) return;
    CHOKEPOINT_ASSERT(marks[station] == Mark::open, "calls form no cycle");
    marks[station] = Mark::entered;
    for (const Call& call : model.stations[station].calls) enter(call.to);
    marks[station] = Mark::left;
    order.push_back(station);
  };
  for (StationId station = 0; station < model.stations.size(); ++station) enter(station);
  std::ranges::reverse(order);
  return order;
}

Engine::State::State(Model model, const Streams& streams)
    : is_exact(model.exact), arrivals(model.arrivals) {
  in_call_order(model);  // asserts
  double shortest = 10;
  double usual_rate = 0;
  stations.resize(model.stations.size());
  for (std::uint32_t id = 0; id < stations.size(); ++id) {
    StationState& station = stations[id];
    station.spec = std::move(model.stations[id]);
    station.draws = streams.stream(station.spec.name, "service");
    for (const Call& call : station.spec.calls) {
      station.calls.push_back({.spec = call});
      // What a call that may fail takes too long is less important.
      const double weight = call.optional ? 5 : 1;
      shortest = std::min(
          {shortest, weight * call.timeout, weight * call.connect_timeout.value_or(kNever)});
    }
    set_status(id, {.servers = station.spec.servers});
    double& queue_limit = station.spec.queue_limit;
    if (queue_limit >= kNever) queue_limit = std::max(1.0, kLongestQueue * station.rate);
    station.queue_limit = queue_limit;
    const double limit =
        std::min(station.spec.concurrency_limit, station.spec.queue_limit + station.status.servers);
    shortest = std::min({shortest, 5 * limit / station.rate, 5 * station.spec.shed_above});
  }
  flows.resize(model.flows.size());
  for (std::uint32_t id = 0; id < flows.size(); ++id) {
    const Flow& spec = model.flows[id];
    CHOKEPOINT_ASSERT(spec.entry < stations.size(), "flows enter stations of the model");
    flows[id].entry.spec = {.to = spec.entry, .timeout = spec.patience, .retry = spec.retry};
    flows[id].is_test = spec.is_test;
    flows[id].arrivals = streams.stream(spec.name, "arrivals");
    flows[id].draws = streams.stream(spec.name, "requests");
    shortest = std::min(shortest, spec.patience);
    usual_rate += spec.usual_rate;
  }
  for (StationState& station : stations) {
    for (CallSite& site : station.calls) sites.push_back(&site);
    for (FlowId flow = 0; flow < flows.size(); ++flow) {
      std::vector<CallSite*>& made = calls_made.emplace_back();
      for (CallSite& site : station.calls) {
        if (site.spec.is_for(flow)) made.push_back(&site);
      }
    }
  }
  for (FlowState& flow : flows) sites.push_back(&flow.entry);
  for (std::uint32_t number = 0; number < sites.size(); ++number) sites[number]->number = number;
  grain = is_exact || usual_rate <= kAlonePerSecond ? 0 : shortest / 12;
}

// The next packet of a flow begins to gather.
void Engine::State::gather(std::uint32_t id) {
  FlowState& flow = flows[id];
  flow.gathering = kNone;
  if (flow.rate <= 0) return;
  const double count = flow.rate * grain < 2 ? 1 : std::floor(flow.rate * grain);
  double spread = arrivals == Arrivals::regular ? 1 : flow.arrivals->exponential(1);
  if (count > 1) spread = 1 + (spread - 1) / std::sqrt(count);
  const double gap = count / flow.rate * spread;
  const std::uint32_t visit = make_visit();
  Visit& made = visits[visit];
  made.site = &flow.entry;
  made.flow = id;
  made.count = count;
  made.span = count > 1 ? gap : 0;
  schedule(visit, Step::gathered, now + gap);
  flow.gathering = visit;
  flow.gathering_since = now;
}

// What has gathered is sent off; a single request that is not there yet comes sooner or later.
void Engine::State::set_rate(std::uint32_t id, double rate) {
  FlowState& flow = flows[id];
  const double old_rate = std::exchange(flow.rate, rate);
  const std::uint32_t visit = flow.gathering;
  if (visit == kNone) {
    gather(id);
    return;
  }
  Visit& next = visits[visit];
  if (next.count <= 1 && rate > 0) {
    schedule(visit, Step::gathered, now + (next.next_at - now) * old_rate / rate);
    return;
  }
  const double gathered = (now - flow.gathering_since) / (next.next_at - flow.gathering_since);
  next.span *= gathered;
  const std::uint32_t sent = next.count > 1 ? take(visit, gathered, *flow.arrivals) : kNone;
  if (sent != visit) free_visit(visit);
  gather(id);
  if (sent != kNone) begin_request(sent);
}

void Engine::State::begin_request(std::uint32_t visit) {
  visits[visit].next = Step::none;
  visits[visit].asked = now;
  visits[visit].window = window_number;
  totals_of(visits[visit]).requests += visits[visit].count;
  open_requests += visits[visit].count;
  attempt(visit);
  look_for_leap();
}

void Engine::State::handle(const Event& event) {
  if (event.visit == kNone) {
    check_timeouts(*sites[event.use]);
    return;
  }
  Visit& visit = visits[event.visit];
  if (visit.use != event.use) return;
  if (visit.next == Step::none || visit.next_at > now) {
    if (visit.deadline <= now) time_out(event.visit);
    return;
  }
  switch (std::exchange(visit.next, Step::none)) {
    case Step::none:
      return;
    case Step::gathered:
      gather(visit.flow);
      begin_request(event.visit);
      return;
    case Step::attempt:
      attempt(event.visit);
      return;
    case Step::arrival:
      arrive(event.visit);
      return;
    case Step::served:
      complete(event.visit);
      return;
    case Step::delayed:
      go_on(event.visit);
      return;
    case Step::answer:
      answer(event.visit, visit.has_succeeded);
      return;
  }
}

void Engine::State::advance(double to) {
  CHOKEPOINT_ASSERT(to >= reached, "time goes forward");
  reached = to;
  while (true) {
    if (leap) {
      skip_to(std::min(to, leap->until));
      if (leap->until >= to) return;
      Totals seen = std::move(leap->like);  // the more is seen, the better rare failures are known
      look_again();
      last_window = std::move(seen);
    }
    if (events.empty() || events.next_time() + skipped >= to) break;
    const Event event = events.take();
    now = event.time;
    handle(event);
  }
  now = std::max(now, to - skipped);
}

Engine::Engine(Model model, const Streams& streams)
    : state_(std::make_unique<State>(std::move(model), streams)) {}

Engine::~Engine() = default;

void Engine::advance(double now) { state_->advance(now); }

double Engine::now() const { return state_->reached; }

void Engine::set_status(StationId station, const Status& status) {
  if (status == state_->stations[station].status) return;
  state_->expect_change();
  state_->set_status(station, status);
}

const Status& Engine::status(StationId station) const { return state_->stations[station].status; }

void Engine::set_rate(FlowId flow, double per_second) {
  CHOKEPOINT_ASSERT(per_second >= 0, "rates are not negative");
  if (per_second == state_->flows[flow].rate) return;
  state_->expect_change();
  state_->set_rate(flow, per_second);
}

double Engine::rate(FlowId flow) const { return state_->flows[flow].rate; }

void Engine::set_turned_away(FlowId flow, double share) {
  if (share == state_->flows[flow].turned_away) return;
  state_->expect_change();
  state_->flows[flow].turned_away = share;
}

void Engine::set_call_delays(StationId station, std::uint32_t call,
                             const std::vector<PathDelay>& delays) {
  std::vector<PathDelay>& old = state_->stations[station].calls.at(call).delays;
  if (delays == old) return;
  state_->expect_change();
  old = delays;
}

void Engine::set_entry_delays(FlowId flow, const std::vector<PathDelay>& delays) {
  if (delays == state_->flows[flow].entry.delays) return;
  state_->expect_change();
  state_->flows[flow].entry.delays = delays;
}

const FlowTotals& Engine::flow(FlowId flow) const { return state_->flows[flow].totals; }

const Row& Engine::row(FlowId flow) const { return state_->flows[flow].row; }

const StationTotals& Engine::station(StationId station) const {
  return state_->stations[station].totals;
}

double Engine::queue_length(StationId station) const {
  return state_->waiting(state_->stations[station]);
}

Engine::Steady Engine::steady() const {
  const std::optional<Leap>& leap = state_->leap;
  return leap ? Steady{leap->from, leap->until} : Steady{now(), now()};
}

}  // namespace chokepoint::sim::traffic
