// Callers who keep an answer for a while ask for a new one at evenly spread times.
#include <fmt/format.h>

#include <cmath>

#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

// What a name points to is lost at 1 h, and another one takes over a second later. The share of the
// callers that still ask the old one falls evenly to nothing over the ttl.
TEST(OldAnswers, AreForgottenEvenlyOverTheTtl) {
  const auto record = simulate(R"(
scenario: old-address
horizon: 4h
components:
  old: {}
  new: {}
  name: {type: dns, one_of: [old, new], ttl: 30min, health_check: {every: 1s, misses: 1, timeout: 1ms}}
faults: {broken: {at: 1h, down: old}}
)");
  EXPECT_NEAR(*measure(record, "component", "name", "mean_level"), 1 - 15. / 240, 1e-3);
}

// Who renews every 20 minutes what is good for an hour still has it for 40 to 60.
TEST(OldAnswers, AreGoodForTheTtlLessTheTimeSinceTheRenewal) {
  const auto record = simulate(R"(
scenario: old-certificate
horizon: 4h
components:
  certificate: {type: certificate, ttl: 1h, renew: 20min}
  web: {needs: certificate}
faults: {gone: {at: 1h, down: certificate}}
)");
  EXPECT_NEAR(*measure(record, "component", "web", "mean_level"), (60. + 50) / 240, 1e-3);
}

// A failure is noticed misses - 1 periods and a timeout after the first question that it meets,
// which comes after half a period in the mean. A crashed process refuses its checks, which saves
// the timeout.
TEST(HealthCheckLaw, FailoverTakesHalfAPeriodAndTheOtherMissesInTheMean) {
  constexpr std::uint64_t kSeeds = 60;
  constexpr double kPeriod = 60;
  double choice = 0;
  double standby = 0;
  for (const v1::RunRecord& record : simulate_all(R"(
scenario: detection
horizon: 1h
components:
  old: {}
  new: {}
  name: {one_of: [old, new], health_check: {every: 60s, misses: 3, timeout: 10s}}
  db: {in: a, replicas: 1, standby: {in: b, takes: 0s}, health_check: {every: 60s, misses: 3, timeout: 10s}}
places: [a, b]
faults: {broken: {at: 20min, down: [old, a]}}
)",
                                                  kSeeds)) {
    choice += *measure(record, "component", "name", "downtime");
    standby += *measure(record, "component", "db", "downtime");
  }

  const double expected = kPeriod / 2 + 2 * kPeriod + 10;
  const double deviation = kPeriod / std::sqrt(12.) / std::sqrt(double{kSeeds});
  EXPECT_NEAR(choice / kSeeds, expected - 10, 3 * deviation);
  EXPECT_NEAR(standby / kSeeds, expected, 3 * deviation);
}

}  // namespace
}  // namespace chokepoint::sim
