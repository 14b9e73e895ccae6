// A window holds few rare failures, or none, and skipped time multiplies that chance. So such a
// leap is only as long as the requests seen so far justify, and the next window is twice as large.
#include <algorithm>

#include "sim/traffic/state.h"

namespace chokepoint::sim::traffic {
namespace {

constexpr double kSecondsPerRequest = .1;  // of skipped time, for each request that was simulated
constexpr double kEnoughFailures = 400;    // to know their share within 5 %
constexpr double kMostRequests = 400'000;

// Retries may hide such failures from all users of a window.
bool fails_now_and_then(const StationWindow& seen) {
  const StationTotals& totals = seen.totals;
  const double failed = totals.errored + totals.refused + totals.wasted;
  return failed > kRounding && failed < (1 - kRareFailures) * totals.arrived;
}

}  // namespace

double Engine::State::longest_leap_with_rare_failures(const Totals& like) const {
  double requests = 0;
  double failed = 0;
  for (FlowId id = 0; id < flows.size(); ++id) {
    if (flows[id].feed != nullptr) continue;  // failed deliveries are repeated
    const FlowTotals& flow = like.flows[id];
    if (flow.failed > kRareFailures * flow.requests) return kNever;
    requests += flow.requests;
    failed += flow.failed;
  }
  // One lost answer decides a verdict, so it counts before a window has seen any.
  const auto loses_answers = [](const StationState& one) { return one.status.lost_answers > 0; };
  const bool may_fail = failed > kRounding || std::ranges::any_of(stations, loses_answers) ||
                        std::ranges::any_of(like.stations, fails_now_and_then);
  if (!may_fail || failed >= kEnoughFailures || requests >= kMostRequests) return kNever;
  return std::max(kSecondsPerRequest * requests, like.time);
}

}  // namespace chokepoint::sim::traffic
