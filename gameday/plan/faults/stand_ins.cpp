// stand_in_differences of differences.h. A block at the callers starts no failover, and hides the
// copy that would take over. So the game day shows the loss of all copies, whatever the fault says.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "base/sorted.h"
#include "gameday/plan/faults/commands.h"
#include "gameday/plan/faults/differences.h"
#include "gameday/plan/faults/primitives.h"
#include "scenarios/model/names.h"
#include "scenarios/model/places.h"
#include "scenarios/model/standbys.h"

namespace chokepoint::controller {
namespace {

bool is_loss(v1::State state) { return state == v1::STATE_DOWN || state == v1::STATE_CUT_OFF; }

// No agent runs beside a copy of it.
bool is_out_of_reach(const std::string& name, const StagedRun& run) {
  const auto bound = run.deployment.components().find(name);
  return run.scenario.components().at(name).external() ||
         bound == run.deployment.components().end() ||
         (bound->second.members().empty() && bound->second.workloads().empty());
}

bool was_promoted(const std::string& standby, const v1::RunRecord& record) {
  return std::ranges::any_of(record.samples().gauges(), [&](const v1::Gauge& gauge) {
    return gauge.subject() == standby && gauge.metric() == "leading" &&
           std::ranges::contains(gauge.values(), 1);
  });
}

// Whether the simulated fault leaves callers a copy that the played one takes from them.
bool hides_other_copies(const v1::Injection& injection, const Named& named, const StagedRun& run) {
  const v1::Component& spec = run.scenario.components().at(named.whole);
  const auto is_on = [&](const std::string& target) {
    return std::ranges::any_of(run.record.injections(), [&](const v1::Injection& other) {
      return other.target() == target && other.state() == injection.state();
    });
  };
  if (named.kind == Kind::replica && spec.replicas().least() > 1) return true;
  return any_standby(spec, [&](const v1::Standby& one) {
    const std::string standby = standby_target(named.whole, one);
    return !is_on(standby) && (is_loss(injection.state()) || was_promoted(standby, run.record));
  });
}

bool is_commanded(const v1::Injection& injection, const StagedRun& run) {
  return !commands_for(injection, run.scenario, run.deployment).empty();
}

bool is_stand_in(const v1::Injection& injection, const Names& names, const StagedRun& run) {
  const std::optional<Named> named = names.find(injection.target());
  return named && (named->kind == Kind::component || named->kind == Kind::replica) &&
         !is_commanded(injection, run) && is_out_of_reach(named->whole, run) &&
         hides_other_copies(injection, *named, run) &&
         !primitives_of(injection, names, run.scenario, run.deployment).faults.empty();
}

std::string state_word(v1::State state) {
  return v1::Fault::descriptor()->FindFieldByNumber(state)->name();
}

// The targets of the fault, with all copies of those that a stand-in plays.
std::set<std::string> targets_as_played(const std::string& fault, const StagedRun& run) {
  const Names names(run.scenario);
  std::set<std::string> targets;
  for (const v1::Injection& one : run.record.injections()) {
    if (one.fault() != fault) continue;
    const std::optional<Named> named = names.find(one.target());
    if (!named || !is_stand_in(one, names, run)) {
      targets.insert(one.target());
      continue;
    }
    const std::string& name = named->whole;
    targets.insert(name);
    for (const v1::Standby* one : standbys_of(run.scenario.components().at(name)))
      targets.insert(standby_target(name, *one));
  }
  return targets;
}

Difference stand_in_for(const v1::Injection& injection, const std::string& name,
                        const StagedRun& run) {
  const v1::Fault& fault = run.scenario.faults().at(injection.fault());
  const std::set<std::string> targets = targets_as_played(injection.fault(), run);
  const std::string key = state_word(injection.state());
  const bool needs_name = !is_loss(injection.state()) || fault.frozen() || fault.has_with() ||
                          fault.share() < 1 || !fault.in().empty() || !fault.towards().empty();
  return {.text = fmt::format("Agents reach {0} only at its callers. That is a stand-in: it starts "
                              "no failover, and hits all copies of {0}.",
                              name),
          // The guards and the budget must know what will really happen.
          .overrides = {fmt::format("faults.{}.{}=[{}]", injection.fault(), key,
                                    fmt::join(targets, ", "))},
          .advice = fmt::format("To test the failover, {}.",
                                command_advice(needs_name ? "fault: " + injection.fault()
                                                          : key + ": " + injection.target())),
          .milder_faults = {injection.fault()},
          .is_stand_in = true};
}

// The loss of a place does not reach a managed service there.
void add_spared_services(const v1::Injection& injection, const StagedRun& run,
                         std::vector<Difference>& found) {
  for (const std::string& name : sorted_names(run.scenario.components())) {
    const v1::Component& spec = run.scenario.components().at(name);
    const auto plays_its_loss = [&](const v1::Injection& one) {
      return (one.target() == name || one.target().starts_with(name + "/")) &&
             is_commanded(one, run);
    };
    if (!spec.external() || !spec.has_standby() || spec.in().empty() ||
        !places_overlap(spec.in(0), injection.target()) ||
        std::ranges::any_of(run.record.injections(), plays_its_loss))
      continue;
    found.push_back(
        {.text = fmt::format("The fault in {} spares the primary of {}, so it starts no failover.",
                             injection.target(), name),
         .advice =
             fmt::format("To include it, {}, and add that fault.", command_advice("down: " + name)),
         .milder_faults = {injection.fault()}});
  }
}

}  // namespace

std::vector<Difference> stand_in_differences(const StagedRun& run) {
  const Names names(run.scenario);
  std::vector<Difference> found;
  std::set<std::pair<std::string, std::string>> seen;
  for (const v1::Injection& injection : run.record.injections()) {
    const std::optional<Named> named = names.find(injection.target());
    if (!named || !run.scenario.faults().contains(injection.fault()) ||
        is_commanded(injection, run) || !seen.emplace(injection.fault(), named->whole).second)
      continue;
    if (named->kind == Kind::place && is_loss(injection.state()) && injection.towards().empty())
      add_spared_services(injection, run, found);
    if (is_stand_in(injection, names, run))
      found.push_back(stand_in_for(injection, named->whole, run));
  }
  return found;
}

}  // namespace chokepoint::controller
