#include "sim/components/loops.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>

#include "scenarios/model/needs.h"

namespace chokepoint::sim {
namespace {

void note_loop(const Component& component, const char* kind,
               const std::vector<std::string>& components, const std::string& text = "") {
  v1::Loop loop;
  loop.set_kind(kind);
  for (const std::string& name : components) loop.add_components(name);
  loop.set_text(text.empty() ? loop_text(component.world().scenario, kind, components) : text);
  component.world().recorder.loop(loop);
}

// "callers", unless one component makes all calls to this one.
std::string only_caller(const v1::Scenario& design, const std::string& name) {
  std::vector<std::string> callers;
  for (const auto& [caller, spec] : design.components()) {
    if (std::ranges::contains(needed_to_run(spec), name)) callers.push_back(caller);
  }
  return callers.size() == 1 ? callers.front() : "callers";
}

// Extends the path along components that are down, until it is back at its start.
bool close_circle(const Components& all, std::vector<std::string>& path,
                  std::set<std::string>& seen) {
  for (const std::string& name : needed_by(all.find(path.back()).spec())) {
    if (!all.contains(name) || all.find(name).gives() > 0) continue;
    if (name == path.front()) return true;
    if (!seen.insert(name).second) continue;
    path.push_back(name);
    if (close_circle(all, path, seen)) return true;
    path.pop_back();
  }
  return false;
}

}  // namespace

std::string loop_text(const v1::Scenario& design, std::string_view kind,
                      const std::vector<std::string>& components) {
  static const std::map<std::string_view, std::string_view> kTexts = {
      {"retries", "{0} is overloaded, so calls fail, and their retries keep it overloaded"},
      {"cold cache", "the misses of {0} overload {1}, so too few answers come in time to fill {0}"},
      {"health checks",
       "health checks remove overloaded replicas of {0}, and their load overloads the others"},
      {"restarts", "health checks restart the replicas of {0} again and again"},
      {"leases", "{0} grants leases too late, so their holders ask again and keep it overloaded"},
      {"memory",
       "{0} runs out of memory: more than {2} requests pile up in a replica, which crashes and "
       "loses all of them"},
      {"connections",
       "connections stay with the overloaded replicas of {0}, so the others cannot take their "
       "load"},
      {"ejection",
       "{4} ejected all replicas of {0} after failed requests, so every request to it fails"},
      {"halts", "each time that {0} starts, {1} is overloaded, so {0} halts again"},
      {"startup", "none can start, because each needs the next: {3} → {0}"}};
  return fmt::format(fmt::runtime(kTexts.at(kind)), components.front(), components.back(),
                     design.components().at(components.front()).crashes_above(),
                     fmt::join(components, " → "),
                     kind == "ejection" ? only_caller(design, components.front()) : "");
}

void note_retry_storm(const Component& overloaded) {
  note_loop(overloaded, "retries", {overloaded.name()});
}

void note_cold_cache(const Component& cache, const Component& overloaded) {
  note_loop(cache, "cold cache", {cache.name(), overloaded.name()});
}

void note_removal_loop(const Component& overloaded) {
  note_loop(overloaded, "health checks", {overloaded.name()});
}

void note_restart_loop(const Component& component, bool is_overloaded) {
  note_loop(component, "restarts", {component.name()},
            is_overloaded ? fmt::format("health checks restart overloaded replicas of {}, and each "
                                        "one that comes back is overloaded again",
                                        component.name())
                          : "");
}

void note_lease_storm(const Component& component) {
  note_loop(component, "leases", {component.name()});
}

void note_memory_loop(const Component& component) {
  note_loop(component, "memory", {component.name()});
}

void note_kept_connections(const Component& overloaded) {
  note_loop(overloaded, "connections", {overloaded.name()});
}

void note_ejection_loop(const Component& component) {
  note_loop(component, "ejection", {component.name()});
}

void note_halt_loop(const Component& component) {
  for (const auto& need : component.needs()) {
    if (need->to().state() != "overloaded" || !need->is_called()) continue;
    note_loop(component, "halts", {component.name(), need->to().name()});
  }
}

void note_startup_circle(const Component& component) {
  std::vector<std::string> circle = {component.name()};
  std::set<std::string> seen;
  if (!close_circle(component.others(), circle, seen)) return;
  std::ranges::rotate(circle, std::ranges::min_element(circle));
  note_loop(component, "startup", circle);
}

}  // namespace chokepoint::sim
