#include "scenarios/upgrade/scenario/call_graph.h"

#include <vector>

namespace chokepoint::upgrade {
namespace {

bool names_need(const Tree& capability, const std::string& component) {
  for (const Tree& need : child(capability, "needs")) {
    if (text(need, "component") == component) return true;
  }
  return false;
}

const Tree::object_t& callees(const Design& design, const std::string& name) {
  return entries(design.settings(name), design.kind(name) == "dns" ? "answers" : "calls");
}

// The components that `start` reaches by the calls for which follows(caller, callee, call) holds.
template <class Predicate>
std::set<std::string> reachable(const Design& design, const std::string& start, Predicate follows) {
  std::set<std::string> seen = {start};
  for (std::vector<std::string> open = {start}; !open.empty();) {
    const std::string caller = open.back();
    open.pop_back();
    for (const auto& [callee, call] : callees(design, caller)) {
      if (follows(caller, callee, call) && seen.insert(callee).second) open.push_back(callee);
    }
  }
  return seen;
}

}  // namespace

CallGraph::CallGraph(const Design& design) : design_(design) {
  // Which calls a component makes depends on the requests that reach it. Each pass settles one
  // more layer of the graph.
  for (std::size_t pass = 0; pass <= entries(design.old, "components").size(); ++pass) {
    decltype(capabilities_) next;
    for (const auto& capability : entries(design.old, "capabilities")) {
      const auto is_made = [&](const std::string& caller, const std::string& callee,
                               const Tree& /*call*/) {
        return design.kind(caller) == "dns" || names_need(capability.second, callee) ||
               only_for(caller, callee).empty();
      };
      const std::string start = entry(capability.second);
      called_.insert(start);
      for (const std::string& reached : reachable(design, start, is_made))
        next[reached].insert(capability.first);
    }
    if (next == capabilities_) break;
    capabilities_ = std::move(next);
  }
  for (const auto& [name, component] : entries(design.old, "components")) {
    for (const auto& [callee, call] : callees(design, name)) called_.insert(callee);
  }
}

std::string CallGraph::entry(const Tree& capability) const {
  if (capability.contains("entry")) return text(capability, "entry");
  for (const Tree& need : child(capability, "needs")) {
    const std::string kind = design_.kind(text(need, "component"));
    if (kind == "service" || kind == "dns") return text(need, "component");
  }
  return "";
}

std::set<std::string> CallGraph::only_for(const std::string& caller,
                                          const std::string& callee) const {
  const auto arriving = capabilities_.find(caller);
  if (arriving == capabilities_.end()) return {};
  std::set<std::string> naming;
  for (const std::string& name : arriving->second) {
    if (names_need(child(child(design_.old, "capabilities"), name), callee)) naming.insert(name);
  }
  if (naming == arriving->second) naming.clear();
  return naming;
}

bool CallGraph::always_calls(const Tree& capability, const std::string& target) const {
  const auto is_mandatory = [&](const std::string& caller, const std::string& callee,
                                const Tree& call) {
    return design_.kind(caller) == "service" && !design_.settings(caller).contains("cache") &&
           !flag(call, "optional") && number(call, "per_request", 1) >= 1 &&
           (names_need(capability, callee) || only_for(caller, callee).empty());
  };
  return reachable(design_, entry(capability), is_mandatory).contains(target);
}

}  // namespace chokepoint::upgrade
