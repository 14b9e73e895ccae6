// The owner's word about a call replaces each guess about it.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "base/sorted.h"
#include "import/passes/graph.h"
#include "import/passes/passes.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/origins.h"

namespace chokepoint::import::passes {
namespace {

using Kind = ListedCall::Kind;

// By its name, or else by its only other name or resource. Empty if there is none.
std::string component_named(const Facts& facts, const std::string& written) {
  std::string name = plain_name(written);
  if (facts.components.contains(name)) return name;
  std::vector<std::string> found;
  for (const auto& [other, component] : facts.components) {
    if (component.aliases.contains(name) || component.origin.resource == written ||
        key_of(other) == key_of(name))
      found.push_back(other);
  }
  return found.size() == 1 ? found.front() : "";
}

// Gives the call the names of its components. Returns whether it can be applied.
bool resolve(Facts& facts, ListedCall& listed) {
  for (std::string* name : {&listed.caller, &listed.callee}) {
    std::string found = component_named(facts, *name);
    if (found.empty() && facts.stopped.contains(plain_name(*name))) {
      facts.add_unapplied(listed.line, *name + " has no replica", "start it, or remove the line");
      return false;
    }
    if (found.empty()) {
      const std::string near = nearest(plain_name(*name), sorted_names(facts.components));
      facts.add_unapplied(listed.line, fmt::format("no part that was read is named '{}'", *name),
                          near.empty() ? "use a name that `chokepoint import` prints"
                                       : fmt::format("did you mean '{}'?", near));
      return false;
    }
    *name = std::move(found);
  }
  if (listed.caller != listed.callee) return true;
  facts.add_unapplied(listed.line, "both names mean " + listed.caller, "remove the call");
  return false;
}

// Returns whether the call is one such as `users -> web`.
bool add_entry(Facts& facts, const ListedCall& listed) {
  if (listed.caller != "users" || facts.components.contains("users") || listed.kind != Kind::needed)
    return false;
  const std::string entry = component_named(facts, listed.callee);
  if (entry.empty()) return false;
  facts.journeys["use-" + entry] = {.enters = entry, .is_published = true};
  return true;
}

// `resolve_addresses` applies the denial of a host that only a setting names.
bool denies_host(const Facts& facts, const ListedCall& listed) {
  if (listed.kind != Kind::denied) return false;
  const auto caller = facts.components.find(component_named(facts, listed.caller));
  return caller != facts.components.end() && component_named(facts, listed.callee).empty() &&
         caller->second.omitted.contains(kDeniedCallLine + plain_name(listed.callee));
}

bool is_drawn_only(const Component& component) { return !component.origin.type.contains('/'); }

// Requests of users take this way, or it is a way to the network or to a service of the cluster.
bool is_route(const Facts& facts, const Component& caller, const std::string& callee) {
  const Component& target = facts.components.at(callee);
  return caller.routes.contains(callee) || caller.cloud.role == cloud::Role::front ||
         !caller.calls.at(callee).per_request.empty() || target.cloud.role == cloud::Role::nat ||
         target.runtime.cluster_role != ClusterRole::none;
}

void confirm_arrows(Facts& facts, NameSet& decided) {
  for (auto& [name, component] : facts.components) {
    for (auto& [callee, call] : component.calls) {
      const Component& target = facts.components.at(callee);
      if (call.arrows.empty() || (is_drawn_only(component) && is_drawn_only(target))) continue;
      call.seen.witness = std::max(call.seen.witness, Witness::configured);
      call.seen.lines.insert(call.seen.lines.begin(), call.arrows.front());
      call.fields.erase("optional");
      if (const auto limit = call.fields.find("only_for");
          limit != call.fields.end() && limit->second.value == "startup")
        call.fields.erase(limit);
      decided.insert(name + "/" + callee);
    }
  }
}

// Marks each component as complete, and removes the calls that are only guessed.
void apply_complete_list(Facts& facts, NameSet& decided) {
  for (auto& [name, component] : facts.components) {
    component.omitted[kCompleteCallsLine] = {facts.listed.complete.front()};
    for (const std::string& callee : sorted_names(component.calls)) {
      // A guess that a line suggests is among the calls that the files show.
      const Fact& seen = component.calls.at(callee).seen;
      const auto has_setting = [](const Line& line) { return !line.setting.empty(); };
      if (seen.witness > Witness::assumed || std::ranges::any_of(seen.lines, has_setting) ||
          is_route(facts, component, callee))
        continue;
      component.calls.erase(callee);
      decided.insert(name + "/" + callee);
    }
  }
}

}  // namespace

void add_listed_calls(Facts& facts) {
  std::map<std::pair<std::string, std::string>, ListedCall> known;
  for (ListedCall listed : facts.listed.calls) {
    if (add_entry(facts, listed) || denies_host(facts, listed) || !resolve(facts, listed)) continue;
    const auto [first, is_new] = known.try_emplace({listed.caller, listed.callee}, listed);
    if (first->second.kind != listed.kind) {
      facts.add_unapplied(listed.line,
                          fmt::format("{}:{} says otherwise about this call",
                                      first->second.line.file, first->second.line.line),
                          "keep one of the two lines");
    }
    if (!is_new) continue;
    facts.resolved.push_back(listed);
    if (listed.kind == Kind::denied) {
      facts.components.at(listed.caller).calls.erase(listed.callee);
      facts.components.at(listed.caller).routes.erase(listed.callee);
      continue;
    }
    Call& call = link(facts, listed.caller, listed.callee, Witness::configured);
    call.bundles.insert("");
    call.arrows.clear();
    if (listed.kind == Kind::needed) {
      call.arrows = {listed.line};
    } else {
      call.fields["optional"] = {"true", Witness::configured};
      call.seen.lines = {listed.line};
    }
  }
  // Callers do not answer without a cache that an arrow says they need.
  for (const auto& [name, component] : facts.components) {
    for (const auto& [callee, call] : component.calls) {
      Component& target = facts.components.at(callee);
      if (!call.arrows.empty() && !is_drawn_only(target) && field_value(target, "type") == "cache")
        target.fields["fail_open"] = {"false", Witness::configured, 0, {call.arrows.front()}};
    }
  }
}

void enforce_listed_calls(Facts& facts) {
  NameSet decided;  // caller/callee
  confirm_arrows(facts, decided);
  for (const ListedCall& listed : facts.resolved) {
    const auto caller = facts.components.find(listed.caller);
    if (caller == facts.components.end()) continue;
    if (listed.kind == Kind::denied) {
      caller->second.calls.erase(listed.callee);
      caller->second.omitted[kDeniedCallLine + listed.callee] = {listed.line};
      if (successors(caller->second).contains(listed.callee)) {
        facts.add_unapplied(listed.line,
                            listed.callee + " is one of the targets of " + listed.caller,
                            "remove the target in your files");
      }
    } else if (!caller->second.calls.contains(listed.callee)) {
      facts.add_unapplied(listed.line, "the call closes a circle of calls",
                          "deny the call of that circle which matters least");
      continue;
    }
    decided.insert(listed.caller + "/" + listed.callee);
  }
  if (!facts.listed.complete.empty()) apply_complete_list(facts, decided);
  std::erase_if(facts.assumptions, [&](Assumption& one) {
    const bool is_about_calls = one.topic == v1::TOPIC_CALLS || one.topic == v1::TOPIC_REMARK;
    const auto is_decided = [&](const std::string& call) { return decided.contains(call); };
    return is_about_calls && std::erase_if(one.about, is_decided) > 0 && one.about.empty();
  });
}

}  // namespace chokepoint::import::passes
