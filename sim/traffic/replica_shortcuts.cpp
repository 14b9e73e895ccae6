// Limits on packets and on skipped time, so that neither hides nor invents a crash, an ejection or
// a move of connections.
//
// A crash loop is never skipped, so its cost grows with its length, and `check` cannot foresee it.
#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {
namespace {

// The share of the replicas that failures like these keep ejected on average.
double expected_ejected(const Ejection& rule, const StationWindow& seen, double seconds) {
  double ejections = 0;
  for (const PoolCounts& pool : seen.pools) {
    if (pool.failed <= 0) continue;
    const double goes_on = rule.within < kNever ? 1 - std::exp(-pool.failed / seconds * rule.within)
                                                : pool.failed / pool.judged;
    ejections += pool.failed * chance_of_series(goes_on, rule.after);
  }
  return ejections / seconds * rule.lasts / static_cast<double>(seen.pools.size());
}

double sum_of(const StationWindow& seen, double PoolCounts::*what) {
  double sum = 0;
  for (const PoolCounts& pool : seen.pools) sum += pool.*what;
  return sum;
}

}  // namespace

// The longest grain that the station allows at this rate of requests, seconds.
double Engine::State::grain_for_replicas(StationState& station, double rate) {
  constexpr double kPacketsPerEjection = 500;
  constexpr double kPacketsInMemory = 64;
  constexpr double kDeviations = 5;
  const Station& spec = station.spec;
  const double for_ejection = spec.ejection ? spec.ejection->lasts / kPacketsPerEjection : kNever;
  if (spec.crashes_above == kNever) return for_ejection;
  // A packet stays for one drawn time, so m requests in packets of p vary by the root of m * p.
  // That must be small next to the free memory.
  double inside = std::exchange(station.most_inside, 0);
  for (const PoolState& pool : station.pools) inside = std::max(inside, pool.inside);
  // A replica that has just started fills up by Little's law, and its first packets stay meanwhile.
  inside = std::max(inside, rate * station.busiest_share() * mean_of(spec.service_time));
  const double limit = spec.crashes_above;
  const double assumed = std::min(limit, inside + (limit - inside) / 4);
  const double free_memory = limit - assumed;
  const double packet = std::min(limit / kPacketsInMemory,
                                 free_memory * free_memory / (kDeviations * kDeviations * assumed));
  station.grain_fits_until = kNever;
  if (packet > 1) station.grain_fits_until = assumed;
  return std::min(for_ejection, std::max(1.0, packet) / (rate * station.busiest_share()));
}

// Whether the replicas will go on as in two windows in a row.
bool Engine::State::are_replicas_steady(std::size_t index, const Totals& before,
                                        const Totals& after) const {
  constexpr double kNegligible = 1e-3;          // share of the replicas
  constexpr double kFewEjections = 3;           // that a window needs, and as many cycles
  constexpr double kConvincingPackets = 20000;  // that show whether chance reaches a limit
  const StationState& station = stations[simulated[index]];
  const ReplicaSet& replicas = *station.replicas;
  if (replicas.has_crashed_since(window_start.time - before.time)) return false;
  const StationWindow& a = before.stations[index];
  const StationWindow& b = after.stations[index];
  const bool may_eject = station.spec.ejection && replicas.most_ejected() > 0;
  if (!may_eject && station.spec.crashes_above == kNever) return true;
  if (sum_of(b, &PoolCounts::close_calls) > 0 && packets < kConvincingPackets) return false;
  if (!may_eject) return true;
  const Ejection& rule = *station.spec.ejection;
  const auto [fewest, most] =
      std::minmax({sum_of(a, &PoolCounts::ejections), sum_of(b, &PoolCounts::ejections)});
  if (most <= 0 && station.are_replicas_calm())
    return expected_ejected(rule, b, after.time) < kNegligible;
  // Replicas come and go. Long windows hold the average of that.
  return is_over_budget() && !is_last_window_old && fewest >= kFewEjections &&
         std::min(before.time, after.time) >= kFewEjections * rule.longest;
}

// Returns for how many seconds the leap can go on before single replicas may change something.
double Engine::State::plan_replicas(Leap& planned) const {
  double lasts = kNever;
  for (std::size_t index = 0; index < simulated.size(); ++index) {
    const StationState& station = stations[simulated[index]];
    if (!station.replicas) continue;
    double moves_in = station.replicas->connections_move_in(planned.from);
    for (const ReplicaSet& view : station.other_views)
      moves_in = std::min(moves_in, view.connections_move_in(planned.from));
    planned.is_stationary &= moves_in == kNever;
    lasts = std::min(lasts, moves_in);
    if (sum_of(planned.like.stations[index], &PoolCounts::close_calls) > 0)
      lasts = std::min(lasts, std::max(planned.from - upset.outside_time, planned.like.time));
  }
  for (const Drift& drift : planned.drifts) {
    const StationState& station = stations[drift.station];
    const double room = station.spec.crashes_above - station.pools[drift.pool].inside;
    if (drift.per_second > 0) lasts = std::min(lasts, std::max(0.0, room) / drift.per_second);
  }
  return lasts;
}

}  // namespace chokepoint::sim::traffic
