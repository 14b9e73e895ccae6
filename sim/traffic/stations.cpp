#include <algorithm>
#include <cmath>
#include <functional>
#include <numeric>

#include "base/assert.h"
#include "sim/random/stream.h"
#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {
namespace {

constexpr double kLately = 3;   // packets, over which a full station looks back
constexpr double kFillsUp = 6;  // the more, the sooner what is free is filled; too many: not evenly

// Of the station that a visit is at.
std::uint64_t bit_of(const Visit& visit) { return std::uint64_t{1} << (visit.site->spec.to % 64); }

}  // namespace

double Recent::at(double time, double fades_in) const {
  return value * std::exp((as_of - time) / fades_in);
}

void Recent::add(double count, double time, double fades_in) {
  value = at(time, fades_in) + count;
  as_of = time;
}

// The servers that a call leads to, of a station that makes one of its calls. In front of them are
// those that fail.
Servers StationState::route(std::uint32_t call) const {
  const double failing = status.errors + status.silence;
  const std::vector<double>& shares = status.routes;
  const auto from = shares.begin() + call;
  const double before =
      shares.empty() ? (call > 0 ? 1 : 0) : std::accumulate(shares.begin(), from, 0.0);
  const double share = shares.empty() ? (call > 0 ? 0 : 1) : *from;
  return {.from = failing + (1 - failing) * before,
          .to = failing + (1 - failing) * (before + share)};
}

std::uint32_t Engine::State::take_connected(std::uint32_t visit, const Servers& servers) {
  const auto& [from, to] = servers;
  if (to <= from) return kNone;
  const bool are_last = to > 1 - kRounding;
  if (const double server = visits[visit].server; server != kAnyServer) {
    return server < to || are_last ? visit : kNone;
  }
  Stream& draws = *station_of(visits[visit]).draws;
  const std::uint32_t taken = take(visit, are_last ? 1 : (to - from) / (1 - from), draws);
  if (taken != kNone) visits[taken].server = from + (to - from) * draws.uniform();
  return taken;
}

void Engine::State::count(const Visit& visit, double Counts::*what) {
  StationTotals& totals = station_of(visit).totals;
  totals.*what += visit.count;
  if (!flows[visit.flow].is_test) totals.of_users.*what += visit.count;
}

void Engine::State::arrive(std::uint32_t visit) {
  StationState& station = station_of(visits[visit]);
  count(visits[visit], &Counts::arrived);
  if (visits[visit].is_retry) station.totals.retried += visits[visit].count;
  visits[visit].arrived = now;
  const Status& status = station.status;
  const std::uint32_t impossible = take_impossible(visit, status.impossible, *station.draws);
  if (status.ignores_impossible ? ignore(impossible, visit) : refuse(impossible, visit)) return;
  const double broken = status.errors + status.silence;
  if (broken > 0) {
    if (refuse(take_connected(visit, {.from = 0, .to = status.errors}), visit)) return;
    if (ignore(take_connected(visit, {.from = status.errors, .to = broken}), visit)) return;
    if (!station.spec.picks_one) take_connected(visit, {.from = broken, .to = 1});
  }
  if (refuse(take(visit, status.failing, *station.draws), visit)) return;
  const std::uint32_t refused =
      take(visit, 1 - admitted(station, visits[visit].count), *station.draws);
  if (refused != kNone) {
    count(visits[refused], &Counts::refused);
    answer(refused, false);
    if (refused == visit) return;
  }
  change_inside(station, visits[visit].count);
  visits[visit].is_inside = true;
  if (station.mean_service > 0 || station.rate <= 0) {
    serve(visit, longest_wait(station));
  } else {
    station.present += visits[visit].count;
    complete(visit);  // it takes no time
  }
}

bool Engine::State::refuse(std::uint32_t taken, std::uint32_t visit) {
  if (taken == kNone) return false;
  station_of(visits[taken]).totals.errored += visits[taken].count;
  answer(taken, false);
  return taken == visit;
}

bool Engine::State::ignore(std::uint32_t taken, std::uint32_t visit) {
  if (taken == kNone) return false;
  const auto& connect_timeout = visits[taken].site->spec.connect_timeout;
  if (connect_timeout) set_deadline(taken, std::max(now, visits[taken].sent + *connect_timeout));
  lose(taken);
  return taken == visit;
}

// Requests that wait for a server.
double Engine::State::waiting(const StationState& station) const {
  if (grain <= 0) return std::max(0.0, station.present - station.lane_count);
  if (station.rate <= 0) return station.present;
  if (station.rate >= kNever || station.lanes.empty()) return 0;
  return std::max(0.0, station.lanes.front() - now) * station.rate;
}

// The share of the requests that the station's limits admit. For packets it is what is free and
// soon will be, over what comes meanwhile, so that all flows and retries have the same chance.
double Engine::State::admitted(StationState& station, double count) {
  const Station& spec = station.spec;
  if (grain <= 0) {
    const bool is_full = station.inside >= station.concurrency_limit ||
                         station.present >= station.lane_count + station.queue_limit;
    if (is_full) return 0;
    return spec.shed_above < kNever && start_of_next(station) > now + spec.shed_above ? 0 : 1;
  }
  const double queue_limit = std::min(station.queue_limit, spec.shed_above * station.rate);
  const double queue = waiting(station);
  if (station.concurrency_limit >= kNever && queue <= queue_limit / 2) return 1;
  const double fades_in = kLately * grain;
  station.came.add(count, now, fades_in);
  const double came = station.came.value;
  const double fits = queue_limit - queue + station.rate * (grain / 2 + fades_in);
  double share = std::clamp(fits / came, 0.0, 1.0);
  if (station.concurrency_limit < kNever) {
    // Its mean tells whether a station is full: a large packet comes when the one before has left.
    change_inside(station, 0);
    const double is_free = station.concurrency_limit - station.mean_inside;
    const double room = kFillsUp * is_free + station.went.at(now, fades_in);
    station.admits += (std::clamp(room / came, 0.0, 1.0) - station.admits) * count / came;
    share = std::min(share, station.admits);
  }
  return share;
}

void Engine::State::change_inside(StationState& station, double count) {
  if (grain > 0 && station.concurrency_limit < kNever) {
    const double old = std::exp((station.inside_since - now) / (kLately * grain));
    station.mean_inside = old * station.mean_inside + (1 - old) * station.inside;
    station.inside_since = now;
  }
  station.inside += count;
}

// Of requests that the limits admit. Packets may fill the queue beyond its limit for a moment; with
// single requests, nobody waits for that.
double Engine::State::longest_wait(const StationState& station) const {
  return std::min(station.queue_limit / station.rate, station.spec.shed_above);
}

double Engine::State::start_of_next(StationState& station) {
  std::vector<double>& lanes = station.lanes;
  while (!lanes.empty() && lanes.front() <= now) {
    std::ranges::pop_heap(lanes, std::greater<>());
    lanes.pop_back();
  }
  const bool has_free = static_cast<double>(lanes.size()) < station.lane_count;
  return has_free ? now : lanes.front();
}

// First come, first served: nobody who comes later changes when this visit is done, so that is
// known at once.
void Engine::State::serve(std::uint32_t visit, double longest_wait) {
  StationState& station = station_of(visits[visit]);
  const double count = visits[visit].count;
  station.present += count;
  if (station.rate <= 0) {
    visits[visit].starts = kNever;
    schedule(visit, Step::served, kNever);
    return;
  }
  const Status& status = station.status;
  const double drawn = status.service_time ? *status.service_time
                                           : station.draws->duration(station.spec.service_time);
  const double work = drawn / status.speed;
  const bool is_test = flows[visits[visit].flow].is_test;  // keeps no server from anybody
  double starts = now;
  if (station.rate < kNever) {
    std::vector<double>& lanes = station.lanes;
    if (grain <= 0) {
      starts = start_of_next(station);
      if (starts > now && !is_test) {
        std::ranges::pop_heap(lanes, std::greater<>());
        lanes.pop_back();
      }
      if (!is_test) {
        lanes.push_back(starts + work * station.lane_count / status.servers);
        std::ranges::push_heap(lanes, std::greater<>());
      }
    } else {
      // All servers together, at their common rate; what was idle while the packet gathered is
      // used.
      const double mean = station.mean_service / status.speed;
      const double busy = (count * mean + std::sqrt(count) * (work - mean)) / status.servers;
      if (lanes.empty()) lanes.push_back(0);
      const double begins = std::max(lanes.front(), now - visits[visit].span);
      if (!is_test) lanes.front() = begins + busy;
      starts = std::clamp(begins + busy * (count - 1) / count, now, now + longest_wait);
    }
  }
  visits[visit].starts = starts;
  station.totals.wait_sum += count * (starts - now);
  schedule(visit, Step::served,
           starts + work * (status.service_time ? 1 : station.spec.answers_at));
}

// Its own work is done.
void Engine::State::complete(std::uint32_t visit) {
  StationState& station = station_of(visits[visit]);
  station.present -= visits[visit].count;
  count(visits[visit], &Counts::served);
  const Status& status = station.status;
  const std::uint32_t late = take(visit, status.late, *station.draws);
  if (late != kNone) schedule(late, Step::delayed, now + status.delay + status.late_by);
  if (late == visit) return;
  if (status.delay > 0) {
    schedule(visit, Step::delayed, now + status.delay);
  } else {
    go_on(visit);
  }
}

// With what it needs, unless it remembers the answer.
void Engine::State::go_on(std::uint32_t visit) {
  StationState& station = station_of(visits[visit]);
  if (station.status.hits > 0 && !calls_of(visits[visit]).empty()) {
    const std::uint32_t hit = take_remembered(visit);
    if (hit != kNone) finish(hit, true);
    if (hit == visit) return;
  }
  make_calls(visit);
}

std::uint32_t Engine::State::origin_of(std::uint32_t visit) const {
  while (visits[visit].caller != kNone) visit = visits[visit].caller;
  return visit;
}

std::uint32_t Engine::State::take_impossible(std::uint32_t visit, double share, Stream& draws) {
  if (share <= 0) return kNone;
  if (share >= 1) return visit;
  const std::uint64_t here = bit_of(visits[visit]);
  const std::uint32_t user = origin_of(visit);
  const bool is_retry = visits[visit].is_retry;
  if (is_retry && (visits[user].impossible & here) != 0) return visit;
  if (is_retry && (visits[user].possible & here) != 0) return kNone;
  const std::uint32_t taken = take(visit, share, draws);
  if (taken != visit) visits[user].possible |= here;
  if (taken != kNone) visits[origin_of(taken)].impossible |= here;
  return taken;
}

// Takes the requests whose answer the station remembers. A retry asks for the same again: what was
// missing is still missing.
std::uint32_t Engine::State::take_remembered(std::uint32_t visit) {
  const std::uint64_t here = bit_of(visits[visit]);
  const std::uint32_t user = origin_of(visit);
  if (visits[visit].is_retry && (visits[user].missed & here) != 0) return kNone;
  StationState& station = station_of(visits[visit]);
  const std::uint32_t hit = take(visit, station.status.hits, *station.draws);
  if (hit != visit) visits[user].missed |= here;
  return hit;
}

void Engine::State::finish(std::uint32_t visit, bool is_ok) {
  StationState& station = station_of(visits[visit]);
  if (is_ok) {
    station.totals.response_times.add(now - visits[visit].arrived, visits[visit].count);
  } else {
    station.totals.errored += visits[visit].count;
  }
  leave(visits[visit]);
  answer(visit, is_ok);
}

void Engine::State::leave(Visit& visit) {
  if (!visit.is_inside) return;
  StationState& station = station_of(visit);
  visit.is_inside = false;
  change_inside(station, -visit.count);
  if (visit.next == Step::served) station.present -= visit.count;
  if (grain > 0 && station.concurrency_limit < kNever) {
    station.went.add(visit.count, now, kLately * grain);
  }
}

// Nobody will answer it: the caller notices by its timeout.
void Engine::State::lose(std::uint32_t visit) {
  leave(visits[visit]);
  abandon_children(visit);
  visits[visit].next = Step::none;
  if (visits[visit].is_abandoned) free_visit(visit);
}

void Engine::State::set_status(std::uint32_t id, const Status& status) {
  CHOKEPOINT_ASSERT(status.servers >= 0, "servers are not negative");
  CHOKEPOINT_ASSERT(status.speed > 0,
                    "speed must be positive: to stop a station, set its servers to 0");
  CHOKEPOINT_ASSERT(
      status.errors >= 0 && status.silence >= 0 && status.errors + status.silence <= 1 + 1e-9,
      "shares of the requests add up to at most all");
  StationState& station = stations[id];
  const Status old = station.status;
  station.status = status;
  station.lane_count = std::ceil(status.servers);
  // Limits are those of the servers that there are. While there are none, requests wait for them.
  const double there = status.servers > 0 ? status.servers / station.spec.servers : 1;
  station.concurrency_limit = there * station.spec.concurrency_limit;
  station.queue_limit = there * station.spec.queue_limit;
  station.mean_service =
      status.service_time ? *status.service_time : mean_of(station.spec.service_time);
  const bool is_unlimited = status.servers >= kUnlimited || station.mean_service <= 0;
  station.rate = status.servers <= 0 ? 0
                 : is_unlimited      ? kNever
                                     : status.servers * status.speed / station.mean_service;
  if (status.servers == old.servers && status.speed == old.speed &&
      status.service_time == old.service_time && status.delay == old.delay &&
      status.late == old.late && status.late_by == old.late_by) {
    return;
  }

  const bool loses = status.servers < old.servers && status.service_time == old.service_time;
  const double gone = loses ? 1 - status.servers / old.servers : 0;  // share of the servers
  // A crash loses the queue, too. Where new requests are not refused, all wait, as for a new
  // leader.
  const bool loses_queue = status.errors + status.silence > old.errors + old.silence;
  const std::vector<std::uint32_t> visits_here = inside(id);
  double in_service = 0;
  for (const std::uint32_t visit : visits_here) {
    if (!waits(visits[visit]) && visits[visit].next == Step::served) {
      in_service += visits[visit].count;
    }
  }
  double servers = std::max(old.servers, in_service);  // that have not been looked at
  double gone_servers = servers * gone;
  station.lanes.clear();
  for (const std::uint32_t visit : visits_here) {
    if (waits(visits[visit])) {
      const std::uint32_t lost = take(visit, loses_queue ? gone : 0, *station.draws);
      if (lost != kNone) lose(lost);
      continue;
    }
    if (visits[visit].next == Step::delayed) {
      old_work_until = std::max(old_work_until, visits[visit].next_at);
    }
    const bool is_served = visits[visit].next == Step::served;
    const double count = visits[visit].count;
    const std::uint32_t lost =
        take(visit, is_served && gone > 0 ? gone_servers / servers : gone, *station.draws);
    if (is_served) {
      servers -= count;
      if (lost != kNone) gone_servers -= visits[lost].count;
    }
    if (lost != kNone) lose(lost);
    if (lost == visit || !is_served) continue;
    // What has begun keeps its remaining work.
    const double left = (visits[visit].next_at - now) * old.speed / status.speed;
    schedule(visit, Step::served, now + left);
    old_work_until = std::max(old_work_until, now + left);
    if (grain <= 0 && station.rate < kNever) station.lanes.push_back(now + left);
  }
  std::ranges::make_heap(station.lanes, std::greater<>());
  for (const std::uint32_t visit : visits_here) {
    if (!visits[visit].is_inside || !waits(visits[visit])) continue;
    station.present -= visits[visit].count;
    serve(visit);
  }
}

// In order of arrival.
std::vector<std::uint32_t> Engine::State::inside(std::uint32_t station) const {
  std::vector<std::uint32_t> found;
  for (std::uint32_t visit = 0; visit < visits.size(); ++visit) {
    if (visits[visit].is_inside && visits[visit].site->spec.to == station) found.push_back(visit);
  }
  std::ranges::sort(found, [this](std::uint32_t a, std::uint32_t b) {
    return visits[a].arrived != visits[b].arrived ? visits[a].arrived < visits[b].arrived : a < b;
  });
  return found;
}

bool Engine::State::waits(const Visit& visit) const {
  return visit.next == Step::served && visit.starts > now;
}

}  // namespace chokepoint::sim::traffic
