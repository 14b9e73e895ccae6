#include "gameday/measure/sighting.h"

#include <algorithm>
#include <cmath>

namespace chokepoint::controller {
namespace {

constexpr int kFewestTimes = 4;        // for a response time or a wait
constexpr double kShortestQuiet = 3;   // seconds
constexpr double kChance = 0.01;       // that all quiet tests miss a copy that is still in use
constexpr double kAtTimeout = 0.95;    // share of the probe's timeout
constexpr double kMissingTest = 1.75;  // intervals between two starts

int quiet_tests_for(const v1::Trial& trial) {
  if (trial.copies() < 2) return kFewestTests;
  const double missed = 1 - 1.0 / trial.copies();
  return std::max(kFewestTests, static_cast<int>(std::ceil(std::log(kChance) / std::log(missed))));
}

struct Window {
  double from_s = 0;
  double to_s = 0;
  bool may_lack_tests = false;  // that still hang
};

std::vector<const v1::ProbeTest*> tests_in(const Window& window, const std::string& capability,
                                           const v1::TrialObservation& seen) {
  std::vector<const v1::ProbeTest*> tests;
  for (const v1::ProbeTest& test : seen.tests()) {
    if (test.capability() == capability && test.at_s() >= window.from_s &&
        test.at_s() < window.to_s)
      tests.push_back(&test);
  }
  std::ranges::stable_sort(tests, {}, &v1::ProbeTest::at_s);
  return tests;
}

CapabilitySighting sight(const std::vector<const v1::ProbeTest*>& tests, const Window& window,
                         const v1::Probe& probe, double slow_s, int quiet_tests) {
  CapabilitySighting seen;
  int quiet = 0;
  double quiet_since = window.from_s;
  double due = window.from_s + kMissingTest * probe.every();  // the next test has begun by then
  for (const v1::ProbeTest* test : tests) {
    const bool is_harmed = !test->is_good() || test->took_s() > slow_s;
    const bool is_inside = test->at_s() + test->took_s() <= window.to_s;
    // A test that has not ended yet leaves a gap, and may turn out harmed.
    if (window.may_lack_tests && test->at_s() > due) {
      quiet = 0;
      quiet_since = test->at_s();
    }
    due = test->at_s() + std::max(kMissingTest * probe.every(), test->took_s() + probe.every());
    ++seen.tests;
    if (test->is_good() && is_inside) seen.answers_s.push_back(test->took_s());
    if (!is_harmed) {
      quiet += is_inside ? 1 : 0;
      continue;
    }
    ++seen.harmed;
    seen.failed += test->is_good() ? 0 : 1;
    quiet = 0;
    quiet_since = std::min(test->at_s() + probe.every(), window.to_s);
    seen.harm_lasts_s = quiet_since - window.from_s;
    if (!is_inside || test->took_s() >= kAtTimeout * probe.timeout()) {
      seen.cut_short_s =
          std::max(seen.cut_short_s, std::min(test->took_s(), window.to_s - test->at_s()));
    } else {
      (test->is_good() ? seen.answers_after_s : seen.errors_after_s).push_back(test->took_s());
    }
  }
  std::ranges::sort(seen.answers_s);
  seen.is_quiet = quiet >= quiet_tests && window.to_s - quiet_since >= kShortestQuiet &&
                  window.to_s < due + slow_s;
  return seen;
}

}  // namespace

bool TrialSighting::has_harm() const {
  return std::ranges::any_of(capabilities, [](const auto& one) { return one.second.harmed > 0; });
}

bool TrialSighting::is_quiet() const {
  return length_s > 0 &&
         std::ranges::all_of(capabilities, [](const auto& one) { return one.second.is_quiet; });
}

double TrialSighting::harm_lasts_s() const {
  double longest = 0;
  for (const auto& [name, one] : capabilities) longest = std::max(longest, one.harm_lasts_s);
  return longest;
}

TrialSighting sighting_of(const v1::Trial& trial, const v1::TrialObservation& seen,
                          const v1::Deployment& deployment, double now_s) {
  if (!seen.has_from_s()) return {};
  // An abort can end the record while tests hang. Under load, the probes themselves can be late.
  const Window window{.from_s = seen.from_s(),
                      .to_s = seen.has_to_s() ? seen.to_s() : now_s,
                      .may_lack_tests = !seen.has_to_s() || trial.kind() != v1::Trial::KIND_LOAD};
  TrialSighting sighting{.length_s = std::max(0.0, window.to_s - window.from_s)};
  for (const auto& [name, slow_s] : trial.slow_s()) {
    const auto probe = deployment.probes().find(name);
    if (probe == deployment.probes().end()) continue;
    sighting.capabilities[name] =
        sight(tests_in(window, name, seen), window, probe->second, slow_s, quiet_tests_for(trial));
  }
  return sighting;
}

bool has_answer(const v1::Trial& trial, const TrialSighting& sighting) {
  if (sighting.length_s <= 0) return false;
  const auto each_has = [&](int tests) {
    return std::ranges::all_of(sighting.capabilities,
                               [&](const auto& one) { return one.second.tests >= tests; });
  };
  if (trial.kind() == v1::Trial::KIND_LOAD) {
    return std::ranges::any_of(sighting.capabilities,
                               [](const auto& one) { return one.second.harmed >= kFewestTimes; });
  }
  if (trial.kind() == v1::Trial::KIND_DELAY || trial.kind() == v1::Trial::KIND_REFUSE)
    return each_has(kFewestTests);
  if (trial.copies() > 1) return sighting.is_quiet();
  // Nothing can take over, so only the waits are of interest.
  return std::ranges::all_of(sighting.capabilities, [](const auto& one) {
    return one.second.is_quiet || one.second.harmed >= kFewestTimes;
  });
}

}  // namespace chokepoint::controller
