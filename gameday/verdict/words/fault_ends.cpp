#include "gameday/verdict/words/fault_ends.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "gameday/plan/faults/actions.h"
#include "gameday/plan/states.h"
#include "gameday/plan/watch.h"

namespace chokepoint::controller::words {
namespace {

struct FaultEnd {
  v1::InjectionProgress last;
  std::string fault;
  std::string text;
  bool was_injected = false;
};

// Only the events have the orders that no agent confirmed.
std::map<std::string, FaultEnd> fault_ends(const v1::RunRecord& record) {
  std::map<std::string, FaultEnd> ends;  // by the id of the injection
  for (const v1::Event& event : record.events()) {
    if (!event.has_injection()) continue;
    const v1::InjectionProgress& progress = event.injection();
    FaultEnd& end = ends[progress.id()];
    end = {.last = progress,
           .fault = event.subject(),
           .text = event.text(),
           .was_injected = end.was_injected || progress.step() == v1::INJECTION_STEP_INJECTED};
  }
  return ends;
}

// A paused process resumes without the connections that a new one would open.
bool has_imitated_crash(const v1::RunRecord& record) {
  return std::ranges::contains(record.injections(), v1::STATE_DOWN, &v1::Injection::state) &&
         std::ranges::any_of(record.game_day().impacts(), [](const v1::InjectionImpact& one) {
           return one.action().contains("paused");
         });
}

}  // namespace

Items active_fault_alarm(const v1::RunRecord& record) {
  constexpr std::size_t kMostErrors = 3;
  if (record.outcome() != v1::OUTCOME_NOT_REVERTED) return {};
  std::set<std::string> agents;
  Items errors;
  for (const auto& [id, end] : fault_ends(record)) {
    if (is_out(end.last.step())) agents.insert(end.last.agent());
    if (end.last.step() == v1::INJECTION_STEP_UNKNOWN && errors.size() < kMostErrors)
      errors.push_back(item(end.text, v1::Briefing::TONE_BAD));
  }
  const std::string advice =
      agents == std::set<std::string>{kClusterAgent}
          ? "a fault may still be active in the cluster. Leases end it, and the next controller "
            "restores changed objects. That is done when `kubectl get nodes,configmaps -A -l "
            "chokepoint-undo` lists nothing. Nobody has checked that all pods are back: see "
            "`kubectl get pods -A`."
          : fmt::format(
                "a fault may still be active{}{}. On each host, run `chokepoint-agent status`, "
                "then `chokepoint-agent revert`.",
                agents.empty() ? "" : " on ",
                some_of({agents.begin(), agents.end()}, agents.size()));
  errors.insert(errors.begin(), item(advice, v1::Briefing::TONE_BAD));
  return errors;
}

Items ended_faults(const v1::RunRecord& record) {
  std::set<std::string> done;
  std::set<std::string> unseen;
  bool has_revert = false;
  for (const auto& [id, end] : fault_ends(record)) {
    const v1::InjectionStep step = end.last.step();
    if (is_out(step)) return {};
    if (step == v1::INJECTION_STEP_DONE) done.insert(end.fault);
    if (step == v1::INJECTION_STEP_ENDED && !end.was_injected) unseen.insert(end.fault);
    has_revert = has_revert || step == v1::INJECTION_STEP_REVERTED ||
                 (step == v1::INJECTION_STEP_ENDED && end.was_injected);
  }
  Items items;
  if (!done.empty()) {
    items.push_back(item(fmt::format("the one-time action of {} is done, and cannot be undone",
                                     some_of({done.begin(), done.end()}))));
  }
  if (!unseen.empty()) {
    items.push_back(item(fmt::format("{} ended before its agent had seen it in place",
                                     some_of({unseen.begin(), unseen.end()}))));
  }
  const v1::GameDayOrigin& day = record.game_day();
  if (!day.aftermath().not_back().empty()) {
    items.push_back(
        item("the faults have ended, but staging is not as before", v1::Briefing::TONE_BAD));
  } else if (has_revert) {
    items.push_back(
        item(fmt::format("the agents have verified each {}revert{}", done.empty() ? "" : "other ",
                         day.has_aftermath() ? ", and everything is running again" : "")));
  }
  if (users_are_not_back(day.recovery()) && has_imitated_crash(record)) {
    items.push_back(
        item("the crash was only a pause that cut connections; if a restart brings users back, "
             "play it again with a unit or container that agents may kill"));
  }
  return items;
}

}  // namespace chokepoint::controller::words
