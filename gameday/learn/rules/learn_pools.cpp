// learn_pools of learn.h. A delay holds back answers on the network, so the limit that a burst
// meets is that of a caller: its threads, or its connections to the delayed component.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>

#include "gameday/learn/measure/ladder.h"
#include "gameday/learn/new_design.h"
#include "gameday/learn/rules/learn.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/replicas.h"

namespace chokepoint::controller {
namespace {

struct SeenBurst {
  const PlayedTrial* trial = nullptr;
  Burst burst = {};
  std::string caller = {};
};

// Other requests can take some places in each wave.
int with_others(int at_once) { return at_once + std::max(1, at_once / 8); }

bool is_clearly_more(int one, int other) { return one > with_others(other); }

std::map<std::string, SeenBurst> bursts_by_callee(const Lessons& lessons,
                                                  const v1::Scenario& scenario) {
  std::map<std::string, SeenBurst> bursts;
  for (const PlayedTrial& one : lessons.played) {
    const std::string& callee = one.trial().component();
    for (const std::string& caller : callers_of(callee, lessons, scenario)) {
      if (one.trial().burst() > 0 &&
          std::ranges::contains(capabilities_through(caller, callee, lessons, scenario),
                                one.trial().burst_of()))
        bursts[callee] = {&one, burst_of(one, lessons.staging), caller};
    }
  }
  return bursts;
}

enum class Limit : std::uint8_t { threads, pool, unknown };

// Threads hold up every request of the caller, and a pool only those that need it.
Limit kind_of_limit(const SeenBurst& seen, const std::map<std::string, SeenBurst>& bursts,
                    const Lessons& lessons, const v1::Scenario& scenario) {
  const v1::Trial& trial = seen.trial->trial();
  Limit kind = Limit::unknown;
  for (const auto& [callee, other] : bursts) {
    if (other.caller != seen.caller || callee == trial.component()) continue;
    if (is_clearly_more(other.burst.at_once, seen.burst.at_once)) return Limit::pool;
    if (!is_clearly_more(seen.burst.at_once, other.burst.at_once)) kind = Limit::threads;
  }
  if (kind != Limit::unknown) return kind;
  for (const auto& [capability, tests] : seen.trial->seen.capabilities) {
    const std::set<std::string> needed = needed_for(capability, scenario);
    if (!needed.contains(seen.caller) || needed.contains(trial.component())) continue;
    const double held_s = lessons.staging.usual_s(capability) + trial.delay_s() / 4;
    if (tests.harmed > 0 || (!tests.answers_s.empty() && tests.answers_s.back() > held_s))
      return Limit::threads;
    if (tests.tests >= kFewestHarmed) kind = Limit::pool;
  }
  return kind;
}

}  // namespace

void learn_pools(const Lessons& lessons, MeasuredModel& model) {
  const std::map<std::string, SeenBurst> bursts = bursts_by_callee(lessons, model.scenario());
  for (const auto& entry : bursts) {
    const auto& [callee, seen] = entry;
    const int at_once = seen.burst.at_once;
    const std::string& caller = seen.caller;
    const auto replicas_of = [&](const std::string& name) {
      return std::max(1.0, static_cast<double>(lessons.staging.copies_of(name).size()));
    };
    Evidence evidence = evidence_of(
        {seen.trial}, fmt::format("Of {} requests at once, {} were waiting for {} together{}.",
                                  seen.trial->trial().burst(), at_once, callee,
                                  seen.burst.is_limit ? ", and the others queued" : ""));
    evidence.is_counted = true;
    if (!seen.burst.is_limit) {
      const double least = std::ceil(at_once / replicas_of(caller));
      const std::string path = "components." + caller + ".threads";
      if (const auto stated = model.stated_at(path); stated && stated->least < least)
        model.narrow(path, {least}, evidence);
      continue;
    }
    const auto outer = bursts.find(caller);
    if (outer != bursts.end() && !is_clearly_more(outer->second.burst.at_once, at_once)) continue;
    if (outer == bursts.end() &&
        front_of(model.scenario(), seen.trial->trial().burst_of()) != caller) {
      model.note(
          fmt::format("{0} The limit may be that of {1}, or of a component before it. A burst "
                      "under a delay of {1} would tell: measure with --only {1} --only {2}.",
                      evidence.text, caller, callee));
      continue;
    }
    Limit kind = kind_of_limit(seen, bursts, lessons, model.scenario());
    const auto stated = model.stated_at("components." + caller + ".threads");
    if (kind == Limit::unknown && stated &&
        !is_from_trial(model.scenario(), "components." + caller + ".threads") &&
        stated->least * replicas_of(caller) > with_others(at_once))
      kind = Limit::pool;
    if (kind == Limit::unknown) {
      model.note(
          fmt::format("{0} That is either the 'threads' of {1}, or its pool of connections, which "
                      "a scenario writes as 'threads' of {2}. No probe tells them apart: look it "
                      "up, or add a probe that needs {1} but not {2}.",
                      evidence.text, caller, callee));
      continue;
    }
    const bool is_pool = kind == Limit::pool;
    const std::string& owner = is_pool ? callee : caller;
    if (is_pool)
      evidence.text += fmt::format(
          " {} can serve more, so this is its pool of "
          "connections, which a scenario writes at {}.",
          caller, callee);
    if (!has_replicas(model.spec(owner)) || model.spec(owner).external()) {
      model.note(evidence.text);
      continue;
    }
    const double replicas = lessons.staging.primary_of(owner) ? 1 : replicas_of(owner);
    const double least = std::ceil(at_once / replicas);
    if (replicas > 1)
      evidence.text += fmt::format(" The value is for each of {} replicas.", replicas);
    model.narrow("components." + owner + ".threads",
                 {least, std::max(least, std::floor(with_others(at_once) / replicas))}, evidence);
  }
}

}  // namespace chokepoint::controller
