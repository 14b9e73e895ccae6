// In 0.1 only `calls` sent requests. Today a need does too, unless it has a `share` or its target
// has `called: false`. The conversion must not add that load.
#include <utility>

#include "scenarios/upgrade/scenario/sections.h"

namespace chokepoint::upgrade {
namespace {

std::string need_target(const Design& design, const Tree& need) {
  const std::string target = text(need, "component");
  if (need.contains("gate")) return design.gate_name(target, text(need, "gate"));
  return need.contains("at_least") ? target : design.first_stage(target);
}

// Whether the need names a reader of a configuration that no fault of the design breaks.
bool survives_bad_versions(const Design& design, const Tree& need) {
  const Tree& config = design.settings(text(need, "component"));
  const Tree& reader = child(child(config, "readers"), text(need, "part"));
  bool has_bad_version = false;
  for (const auto& [name, fault] : entries(design.old, "faults")) {
    const Tree& bad = child(fault, "bad_config");
    if (text(bad, "component") != text(need, "component")) continue;
    if (reader.is_null() || breaks_reader(bad, config, reader)) return false;
    for (const Tree& other : child(config, "readers"))
      has_bad_version |= breaks_reader(bad, config, other);
  }
  return has_bad_version;
}

Tree least_share(const Tree& need) {
  return {{"share", number(need, "at_least") > 0 ? text(need, "at_least") : kAnyShare}};
}

std::pair<std::string, Tree> convert_need(Design& design, const CallGraph& calls,
                                          const std::string& owner, const Tree& need) {
  const std::string target = need_target(design, need);
  const std::string kind = design.kind(text(need, "component"));
  if (survives_bad_versions(design, need)) return {target, Tree{{"optional", "true"}}};
  const bool is_all_or_nothing = need.contains("at_least") || kind == "quorum" || kind == "chain" ||
                                 design.kind(owner) == "log";
  const Tree fields = is_all_or_nothing ? least_share(need) : Tree::object();
  const bool adds_load =
      !is_all_or_nothing && (calls.is_called(target) || kind == "dns" || kind == "log");
  if (adds_load || child(design.settings(owner), "calls").contains(target)) {
    return {design.add_observer(target + "-state", target, fields), Tree::object()};
  }
  return {target, fields};
}

}  // namespace

std::string need_name(Design& design, const CallGraph& calls, const std::string& owner,
                      const Tree& need) {
  return convert_need(design, calls, owner, need).first;
}

Tree convert_needs(Design& design, const CallGraph& calls, const std::string& name) {
  Tree needs;
  for (const auto& [callee, call] : entries(design.settings(name), "calls")) {
    Tree& need = needs[design.first_stage(callee)] = Tree::object();
    for (const std::string& capability : calls.only_for(name, callee))
      need["only_for"].push_back(capability);
    copy(call, need,
         {"timeout", "retry>retries", "per_request>calls", "optional", "breaker",
          "connect_timeout"});
  }
  for (const Tree* list :
       {&child(design.component(name), "needs"), &child(design.settings(name), "renews_with")}) {
    for (const Tree& need : *list) {
      const auto [target, fields] = convert_need(design, calls, name, need);
      if (!needs.contains(target) || !fields.contains("optional")) needs[target] = fields;
    }
  }
  return needs;
}

Tree convert_capability(Design& design, const CallGraph& calls, const std::string& name,
                        const Tree& old) {
  Tree needs;
  if (const std::string entry = calls.entry(old); !entry.empty()) needs[entry] = Tree::object();
  for (const Tree& need : child(old, "needs")) {
    const std::string target = need_target(design, need);
    const bool is_implied =
        calls.always_calls(old, target) || design.kind(text(need, "component")) == "gated";
    if (survives_bad_versions(design, need)) {
      needs[design.add_observer(target + "-" + text(need, "part"), target,
                                {{"optional", "true"}})] = Tree::object();
    } else if (is_implied && !need.contains("at_least")) {
      needs[target] = Tree::object();
    } else if (needs.contains(target)) {
      needs[design.add_observer(target + "-state", target, least_share(need))] = Tree::object();
    } else {
      needs[target] = least_share(need);
    }
  }
  for (const char* threshold : {"down_below", "degraded_below"}) {
    if (!old.contains(threshold)) continue;
    design.note("capabilities." + name + "." + threshold,
                "dropped; a capability is now down below 50% of successful requests, and degraded "
                "below 99%");
  }
  Tree out = {{"needs", needs}};
  copy(old, out, {"value"});
  return out;
}

}  // namespace chokepoint::upgrade
