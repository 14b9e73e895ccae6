// Requests that hang, queue or wait for a retry may all go on at once. Queueing theory knows no
// such burst, so a station that they could fill must be simulated before they reach it.
#include <algorithm>
#include <cmath>
#include <ranges>
#include <vector>

#include "sim/traffic/analytic.h"

namespace chokepoint::sim::traffic {
namespace {

// The open requests that neither Little's law nor chance explains.
double beyond_usual(double open, double usual) {
  return std::max(0.0, open - 2 * usual - 5 * std::sqrt(usual) - 2);
}

// Requests per second.
double capacity_of(const StationState& station) {
  const Status& status = station.status;
  return station.mean_service > 0 ? status.servers * status.speed / station.mean_service : kNever;
}

}  // namespace

void AnalyticModel::note_usual_responses() {
  std::vector<double> present(models_.size());
  for (const CallGraph::Node& node : std::views::reverse(graph_.nodes())) {
    const StationModel& model = models_[node.station];
    double seconds = model.service.mean * stations_[node.station].spec.answers_at;
    for (const CallGraph::Edge& edge : node.edges) {
      double call = present[edge.site->spec.to];
      for (const PathDelay& path : edge.site->delays)
        call += path.round_trip < kNever ? path.share * path.round_trip : 0;
      seconds += node.misses * edge.calls * std::min(call, edge.site->timeout());
    }
    present[node.station] = std::max(present[node.station], seconds);
  }
  for (const StationId id : graph_.reached()) {
    double& usual = models_[id].usual_response;
    usual = round_ == 1 ? present[id] : std::min(usual, present[id]);
  }
}

void AnalyticModel::count_held_up(double grain) {
  if (round_ == 1 || has_new_paths_) note_usual_responses();
  for (StationModel& model : models_) model.held_up = {};
  for (const FlowState& flow : flows_) {
    if (flow.is_test) continue;
    StationModel& entry = models_[flow.entry.spec.to];
    entry.held_up.all += beyond_usual(flow.open, flow.rate * (entry.usual_response + grain));
    entry.held_up.at_once = entry.held_up.all;
  }
  for (const StationId id : graph_.reached()) {
    const HeldUp passed = passed_on(id, grain);
    if (passed.all <= 0) continue;
    for (const CallSite& site : stations_[id].calls) {
      const double calls = (1 - stations_[id].hits()) * site.spec.per_request;
      if (calls <= 0) continue;
      HeldUp& below = models_[site.spec.to].held_up;
      below.all += calls * passed.all;
      below.at_once += calls * passed.at_once;
      below.rate += calls * passed.rate;
    }
  }
}

// What waits in the station or above it. A request inside is also open above, unless its caller has
// left, so the two counts do not add up.
AnalyticModel::HeldUp AnalyticModel::passed_on(StationId id, double grain) const {
  const StationState& station = stations_[id];
  const HeldUp& above = models_[id].held_up;
  double queued = station.kept_while_frozen;
  double calling = 0;
  for (const PoolState& pool : station.pools) {
    queued += pool.parked + pool.present;
    calling += pool.inside - pool.parked - pool.present;
  }
  if (above.all + queued + calling <= 0) return {};
  const double usual = graph_.rate(id) * (models_[id].usual_response + grain);
  const bool has_queue = above.at_once > 0 || beyond_usual(queued, usual) > 0;
  const double spare = std::max(0.0, capacity_of(station) - graph_.rate(id));
  return {.all = std::max(above.all, beyond_usual(queued + calling, usual)),
          .at_once = beyond_usual(calling, usual),
          .rate = has_queue ? spare : std::min(spare, above.rate)};
}

// Whether the requests that are held up would reach one of its limits, or wait noticeably.
bool AnalyticModel::may_flood(StationId id) const {
  constexpr double kNoticedWait = 1;  // seconds
  const StationState& station = stations_[id];
  const StationModel& model = models_[id];
  const Station& spec = station.spec;
  const double servers = station.status.servers;
  if (model.held_up.all <= 0 || servers <= 0) return false;
  const double running = servers / spec.servers;
  const double memory = spec.crashes_above / model.share;
  const double threads = std::min(spec.concurrency_limit * running, memory);
  const double throughput = std::min({capacity_of(station), station.rate_limit,
                                      threads / std::max(model.usual_response, kRounding)});
  const bool keeps_pace = graph_.rate(id) + model.held_up.rate < throughput;
  const double burst = keeps_pace ? model.held_up.at_once : model.held_up.all;
  if (burst <= 0) return false;

  const double room = std::min(
      {(spec.concurrency_limit + spec.backlog) * running, servers + spec.queue_limit, memory});
  if (burst + graph_.rate(id) * model.usual_response > room) return true;
  if (station.rate_limit < kNever && burst > station.burst) return true;
  double allowed = std::min(kNoticedWait, spec.shed_above);
  if (spec.monitored_wait > 0) allowed = std::min(allowed, spec.monitored_wait);
  for (const CallSite* site : model.callers) allowed = std::min(allowed, site->timeout() / 2);
  return burst > allowed * throughput;
}

}  // namespace chokepoint::sim::traffic
