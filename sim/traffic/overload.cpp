// A system in which many requests fail. Failures, retries and paths would divide its packets
// into single requests, at all stations at once. So packets become coarse: a small one stays whole
// and meets one fate. That keeps the means, but its noise could overload a station that is nearly
// full. So it begins only after requests fail anyway, and ends when they succeed again.
#include <algorithm>
#include <cmath>
#include <cstdint>

#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {

// Called with each review of the load.
void Engine::State::review_failures() {
  constexpr double kEverySeconds = 2;
  constexpr double kEnoughAttempts = 30;
  constexpr double kBeginsAt = .2;  // share of the attempts of one flow that fail
  constexpr double kEndsAt = .05;
  constexpr std::uint64_t kFineEvents = 50'000;  // a cheaper failure keeps its fine packets
  if (largest_grain <= 0 || now < coarse.reviewed_at + kEverySeconds) return;
  coarse.reviewed_at = now;
  double worst = 0;
  for (FlowState& flow : flows) {
    const double failed = flow.totals.rejected + flow.totals.timed_out;
    const double ended = failed + flow.totals.succeeded;
    if (const double more = ended - flow.reviewed.ended; more >= kEnoughAttempts)
      flow.reviewed = {ended, failed, (failed - flow.reviewed.failed) / more};
    if (!flow.is_test && flow.rate > 0) worst = std::max(worst, flow.reviewed.share);
  }
  const bool fails = worst >= (coarse.is_on ? kEndsAt : kBeginsAt);
  if (!fails) coarse.events_before = events_made;
  if (!coarse.is_on) coarse.fails_since = now + skipped;
  // Ejection, memory, waiting clients and the short lines of replicas react to single requests.
  const auto feels_each = [this](StationId id) {
    const StationState& station = stations[id];
    return station.replicas || (station.is_split && station.totals.refused > 0 && grain <= 0);
  };
  coarse.is_on = fails && !upset.measures_drift &&
                 events_made - coarse.events_before > kFineEvents &&
                 std::ranges::none_of(simulated, feels_each) &&
                 std::ranges::none_of(loops, &LoopState::is_closed);
}

// Only a change releases a backlog at once. Long after one, it flows at the pace of the stations
// that hold it, which AnalyticModel::observe measures.
bool Engine::State::is_overload_settled() {
  constexpr double kBurstLasts = 5;  // seconds
  return coarse.is_on && !has_old_calls() &&
         now > std::max(upset.old_calls_ended_at, old_work_until) + kBurstLasts;
}

void Engine::State::choose_coarse_packet(double fewest_threads) {
  constexpr double kLargestPacket = 12;
  constexpr double kPacketsInPool = 8;
  const double most = std::min({kLargestPacket, undivided_limit, fewest_threads / kPacketsInPool});
  coarse.packet = coarse.is_on ? std::floor(most) : 0;
}

// A replica more or less. In an overload, some autoscaler is often at work, so
// windows go on through such changes. Only the next leaps are shorter.
void Engine::State::expect_resize() {
  if (!coarse.is_on) return expect_change();
  coarse.resized_at = reached;
  is_classified = false;
  if (!leap) return;
  expect_change(true);
  open_before = 0;
}

// A cache fills in about a hundred steps, and each costs a window. Only the moment of the recovery
// depends on them, so a long overload takes several at once.
double Engine::State::coarse_cache_leap(double step) const {
  constexpr double kStepsAtOnce = 5;
  constexpr double kShareOfOverload = .1;
  return std::clamp(kShareOfOverload * (now + skipped - coarse.fails_since), step,
                    kStepsAtOnce * step);
}

double Engine::State::longest_uncertain_leap() const {
  constexpr double kCoarseGrowth = 2;
  constexpr double kAfterResize = 30;  // seconds
  const double begins = now + skipped;
  if (!coarse.is_on) return begins - upset.outside_time;
  return std::min(kCoarseGrowth * (begins - upset.outside_time),
                  kAfterResize + kCoarseGrowth * (begins - coarse.resized_at));
}

}  // namespace chokepoint::sim::traffic
