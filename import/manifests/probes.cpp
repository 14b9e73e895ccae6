#include "import/manifests/probes.h"

#include <fmt/format.h>

#include <algorithm>
#include <ctime>

#include "infra/kubernetes/platform.h"

namespace chokepoint::import::manifests {
namespace {

constexpr int kUsualStartup = 60;  // seconds, as the schema assumes
constexpr int kLongestStartup = 3600;
constexpr int kMaxMisses = 100;  // of the schema

int divide_up(int dividend, int divisor) { return (dividend + divisor - 1) / divisor; }

struct Probe {
  int period;
  int failures;
  int successes;
  int timeout;
  int delay;

  explicit Probe(const Json& probe)
      : period(field(probe, "periodSeconds", 10)),
        failures(field(probe, "failureThreshold", 3)),
        successes(field(probe, "successThreshold", 1)),
        timeout(field(probe, "timeoutSeconds", 1)),
        delay(field(probe, "initialDelaySeconds", 0)) {}

  static int field(const Json& probe, const char* name, int otherwise) {
    const double value = number(at(probe, name));
    return value >= 1 ? static_cast<int>(std::min(value, 10'000.0)) : otherwise;
  }

  int window() const { return period * failures; }

  std::string timing() const {
    const int every = period * divide_up(failures, kMaxMisses);
    return fmt::format(
        "every: {}s, misses: {}, timeout: {}s{}", every, divide_up(window(), every), timeout,
        successes > 1 ? fmt::format(", hits: {}", std::min(successes, kMaxMisses)) : "");
  }
};

// A scenario has one check. It restarts a replica if the liveness probe has failed by then too.
void add_health_check(const Json& container, const char* grace, Component& component) {
  const Json& readiness = at(container, "readinessProbe");
  const Json& liveness = at(container, "livenessProbe");
  if (!readiness.is_object() && !liveness.is_object()) {
    component.runtime.node_loss_check = HealthCheck{.node_grace = grace};
    return;
  }
  component.runtime.has_readiness_probe |= readiness.is_object();
  const Probe probe(readiness.is_object() ? readiness : liveness);
  const bool waits_in_line = liveness.contains("httpGet") || liveness.contains("grpc");
  HealthCheck check{.timing = probe.timing(),
                    .restarts = waits_in_line && Probe(liveness).window() <= probe.window() &&
                                Probe(liveness).timeout <= probe.timeout};
  Facts::add(component.fields, "health_check", {check, Witness::configured});
  check.node_grace = grace;
  component.runtime.node_loss_check = std::move(check);
}

// A pod is not ready before its initial delay. The limit of a probe says nothing about a start.
void add_startup(const Json& container, Fields& fields) {
  const int least = std::max(Probe(at(container, "startupProbe")).delay,
                             Probe(at(container, "readinessProbe")).delay);
  if (least > kUsualStartup)
    Facts::add(fields, "startup", {fmt::format("{}s", least), Witness::hinted});
}

// Seconds since 1970 of 2026-01-31T12:00:00Z; 0 for anything else.
double epoch_seconds(const Json& date) {
  std::tm parts = {};
  return strptime(text(date).c_str(), "%Y-%m-%dT%H:%M:%SZ", &parts) == nullptr
             ? 0
             : static_cast<double>(timegm(&parts));
}

void add_observed_startup(const Unit& unit, Fields& fields) {
  Spread starts;
  for (const kubernetes::Object* pod : unit.workload.pods) {
    for (const Json& condition : at(pod->json, {"status", "conditions"})) {
      if (text(at(condition, "type")) != "Ready" || text(at(condition, "status")) != "True")
        continue;
      const double length = epoch_seconds(at(condition, "lastTransitionTime")) -
                            epoch_seconds(at(pod->json, {"status", "startTime"}));
      if (length > 0 && length < kLongestStartup) starts.add(length);
    }
  }
  if (starts.count() == 0) return;
  fields["startup"] = {fmt::format("{:.0f}s", std::max(1.0, starts.quantile(0.5))),
                       Witness::configured, starts.count()};
}

}  // namespace

void add_probes(const Unit& unit, const kubernetes::Objects& objects, Component& component) {
  static const Json kNoContainer;
  const Json& container = unit.container == nullptr ? kNoContainer : *unit.container;
  add_health_check(container, kubernetes::node_grace(objects), component);
  add_startup(container, component.fields);
  add_observed_startup(unit, component.fields);
}

}  // namespace chokepoint::import::manifests
