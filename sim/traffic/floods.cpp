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
    usual = round_ == 0 ? present[id] : std::min(usual, present[id]);
  }
}

void AnalyticModel::ignore_held_up() {
  if (round_ == 0 || has_new_paths_) note_usual_responses();
  for (StationModel& model : models_) model.held_up = 0;
}

void AnalyticModel::count_held_up(double grain) {
  ignore_held_up();
  for (const FlowState& flow : flows_) {
    if (flow.is_test) continue;
    StationModel& entry = models_[flow.entry.spec.to];
    entry.held_up += beyond_usual(flow.open, flow.rate * (entry.usual_response + grain));
  }
  for (const StationId id : graph_.reached()) {
    // A request inside is also open above, unless its caller has left, so the two do not add up.
    const double requests = std::max(models_[id].held_up, held_up_in(id, grain));
    if (requests <= 0) continue;
    const double misses =
        stations_[id].spec.uncached.empty() ? requests * (1 - stations_[id].hits()) : requests;
    for (const CallSite& site : stations_[id].calls)
      models_[site.spec.to].held_up += misses * site.spec.per_request;
  }
}

double AnalyticModel::held_up_in(StationId id, double grain) const {
  double inside = stations_[id].kept_while_frozen + stations_[id].thawed;
  for (const PoolState& pool : stations_[id].pools) inside += pool.inside;
  if (inside <= 0) return 0;
  return beyond_usual(inside, graph_.rate(id) * (models_[id].usual_response + grain));
}

// Whether the requests that are held up would reach one of its limits, or wait noticeably.
bool AnalyticModel::may_flood(StationId id) const {
  constexpr double kNoticedWait = 1;  // seconds
  const StationState& station = stations_[id];
  const StationModel& model = models_[id];
  const Station& spec = station.spec;
  const double servers = station.status.servers;
  const double burst = model.held_up;
  if (burst <= 0 || servers <= 0) return false;
  const double running = servers / spec.servers;
  const double memory = spec.crashes_above / model.share;
  const double threads = std::min(spec.concurrency_limit * running, memory);
  const double throughput = std::min({station.capacity(), station.rate_limit,
                                      threads / std::max(model.usual_response, kRounding)});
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
