// `operators` become `teams`.
#include <algorithm>
#include <cmath>
#include <map>

#include "scenarios/upgrade/scenario/sections.h"

namespace chokepoint::upgrade {
namespace {

// The fields that replace an action. Some actions need a second step.
struct Action {
  Tree first = Tree::object();
  Tree second = {};
};

Action convert_resume(const Design& design, const std::string& target) {
  const std::string kind = design.kind(target);
  if (kind == "log") return {.first = {{"repair", target + "/control-plane"}}};
  if (kind == "dns" || kind == "vault" || kind == "lender") return {.first = {{"restart", target}}};
  for (const auto& [name, fault] : entries(design.old, "faults")) {
    if (text(child(fault, "control_plane_stall"), "component") == target)
      return {.first = {{"repair", name}}};
  }
  return {};
}

Action convert_action(Design& design, const std::string& path, const std::string& kind,
                      const Tree& old) {
  static const std::map<std::string, std::string> verbs = {{"reassign", "rebuild"},
                                                           {"revert", "repair"},
                                                           {"publish", "repair"},
                                                           {"cancel", "pause"},
                                                           {"shed", "empty"}};
  const std::string target = text(old, "component", text(old, "fault"));
  const Tree& settings = design.settings(target);
  if (kind == "resume" && design.kind(target) == "config") {
    design.note(path, "'resume' dropped; a repaired configuration stays good");
  }
  if (kind == "resume") return convert_resume(design, target);
  Action action;
  action.first[verbs.contains(kind) ? verbs.at(kind) : kind] = target;
  copy(old, action.first, {"at>in", "add>by"});
  if (kind == "throttle") {
    copy(old, action.first, {"to>by"});
  } else if (kind == "bypass") {
    for (const Tree& need : child(design.component(target), "needs")) {
      if (text(need, "component") != text(old, "need")) continue;
      action.first["bypass"] =
          design.first_stage(target) + "/" + need_name(design, CallGraph(design), target, need);
    }
  } else if (kind == "rebuild" && old.contains("members")) {
    action.first["share"] = quantity(
        std::min(1.0, number(old, "members") / number(settings, "members", 1)), v1::UNIT_RATIO);
    design.note(path, "'members' is now a share of the lost replicas, so fewer may be rebuilt");
  } else if (kind == "reassign") {
    const double copying =
        number(settings, "stored_per_broker", 100e9) / number(settings, "copy_limit", 200e6);
    action.second["takes"] = quantity(std::round(copying), v1::UNIT_DURATION);
    design.note(path, "ends with a fixed time for copying 'stored_per_broker' at 'copy_limit'");
    if (number(old, "share", 1) < 1) {  // any rebuild would give all partitions a leader
      action.first = Tree::object();
      design.note(path,
                  "repairs nothing, because a 'share' of the partitions can no longer be moved");
    }
  } else if (kind == "publish") {
    if (settings.contains("failover")) action.second["pause"] = target;
    if (old.contains("to"))
      design.note(path, "'to' dropped; a team can only restore the usual answers");
  }
  return action;
}

}  // namespace

Tree convert_team(Design& design, const std::string& name, const Tree& old) {
  Tree out = {{"watches", convert_condition(design, child(old, "watches"))}};
  copy(old, out, {"detection", "people"});
  constexpr int kMostPeople = 1000;
  if (number(old, "people") > kMostPeople) {
    out["people"] = std::to_string(kMostPeople);
    design.note("operators." + name + ".people", "lowered to the new maximum");
  }
  Tree& runbook = out["runbook"];
  for (const auto& [key, old_step] : entries(old, "runbook")) {
    Tree step = Tree::object();
    copy(old_step, step, {"after", "takes"});
    if (old_step.contains("when"))
      step["when"] = convert_condition(design, child(old_step, "when"));
    Action action;
    for (const auto& [kind, fields] : old_step.items()) {
      if (!step.contains(kind))
        action = convert_action(design, "operators." + name + ".runbook." + key, kind, fields);
    }
    step.update(action.first);
    if (!action.second.is_null()) {  // the last step keeps the name that others wait for
      std::string first = key + "-start";
      while (child(old, "runbook").contains(first)) first += "-2";
      runbook[first] = step;
      step = {{"after", first}};
      step.update(action.second);
    }
    runbook[key] = step;
  }
  return out;
}

}  // namespace chokepoint::upgrade
