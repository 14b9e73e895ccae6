#include "import/passes/graph.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "import/names/words.h"

namespace chokepoint::import::passes {
namespace {

ReplicaCount replicas_in(const Component& component) {
  const auto* count = typed_field<ReplicaCount>(component, "replicas");
  return count == nullptr ? ReplicaCount() : *count;
}

}  // namespace

std::string field_value(const Component& component, const std::string& field) {
  const auto found = component.fields.find(field);
  return found == component.fields.end() ? std::string() : found->second.value.yaml();
}

int least_replicas(const Component& component) { return replicas_in(component).least; }

int most_replicas(const Component& component) { return replicas_in(component).most; }

NameList places_of(const Component& component) {
  const auto* places = typed_field<NameList>(component, "in");
  return places == nullptr ? NameList() : *places;
}

NameList written_places(const std::vector<std::string>& places) {
  std::map<std::string, int> counts;
  for (const std::string& place : places) ++counts[place];
  const bool is_even = std::ranges::all_of(
      counts, [&](const auto& one) { return one.second == counts.begin()->second; });
  NameList list;
  for (const auto& [place, count] : counts) {
    list.names.push_back(place);
    if (!is_even) list.weights.push_back(std::to_string(std::min(count, kMaxCounted)));
  }
  return list;
}

const Product& running_product(const Facts& facts, const std::string& name) {
  const Runtime& runtime = facts.components.at(name).runtime;
  return runtime.is_known || !runtime.product.empty() ? product_named(runtime.product)
                                                      : product_in(name);
}

bool is_proxy(const Product& product) {
  return product.role == ProductRole::balancer || product.role == ProductRole::gateway ||
         product.role == ProductRole::ingress;
}

bool is_background(const Facts& facts, const std::string& name) {
  const ProductRole role = running_product(facts, name).role;
  if (role == ProductRole::admin ||
      words::has_word(name, {"toolset", "toolbox", "recovery", "autorecovery", "watchdog", "poller",
                             "importer", "tester", "prober"}))
    return true;
  return !is_store(facts.components.at(name)) && role != ProductRole::ingress &&
         (name.ends_with("worker") || name.ends_with("scheduler") ||
          words::has_word(
              name, {"worker",  "workers",  "consumer",     "cron",   "scheduler", "sidekiq",
                     "celery",  "beat",     "jobs",         "backup", "backups",   "cleanup",
                     "cleaner", "operator", "housekeeping", "queue",  "exporter",  "controller",
                     "bot",     "sim",      "simulator",    "test",   "compactor", "cli"}));
}

bool is_application(const Facts& facts, const std::string& name) {
  const Component& component = facts.components.at(name);
  if (!component.runtime.is_known || component.fields.contains("type")) return false;
  if (component.runtime.cluster_role != ClusterRole::none) return false;
  const Product& product = running_product(facts, name);
  return (product.role == ProductRole::none || is_proxy(product)) && !is_background(facts, name);
}

bool has_traced_journeys(const Facts& facts) {
  return std::ranges::any_of(facts.journeys,
                             [](const auto& one) { return one.second.samples > 0; });
}

NameSet successors(const Component& component) {
  NameSet names;
  for (const auto& [name, call] : component.calls) names.insert(name);
  if (const auto* choices = typed_field<NameList>(component, "one_of"))
    names.insert(choices->names.begin(), choices->names.end());
  return names;
}

std::map<std::string, NameSet> callers_by_callee(const Facts& facts) {
  std::map<std::string, NameSet> callers;
  for (const auto& [name, component] : facts.components) {
    callers.try_emplace(name);
    for (const std::string& callee : successors(component)) callers[callee].insert(name);
  }
  return callers;
}

NameSet reached_by_users(const Facts& facts) {
  std::vector<std::string> open;
  for (const auto& [name, journey] : facts.journeys) open.push_back(journey.enters);
  NameSet reached;
  while (!open.empty()) {
    const auto found = facts.components.find(open.back());
    open.pop_back();
    if (found == facts.components.end() || !reached.insert(found->first).second) continue;
    for (const std::string& callee : successors(found->second)) open.push_back(callee);
  }
  return reached;
}

Call& link(Facts& facts, const std::string& caller, const std::string& callee, Witness witness,
           const Lines& lines) {
  Call& call = facts.components.at(caller).calls[callee];
  const bool is_better = witness > call.seen.witness;
  const bool is_as_good = witness >= std::min(call.seen.witness, Witness::configured);
  if (is_better || (is_as_good && call.seen.lines.empty())) call.seen.lines = lines;
  call.seen.witness = std::max(call.seen.witness, witness);
  return call;
}

void remove_components(Facts& facts, NameSet names) {
  if (names.empty()) return;
  for (const auto& [name, callers] : callers_by_callee(facts)) {
    const auto found = facts.components.find(name);
    if (found != facts.components.end() && found->second.runtime.is_placeholder &&
        std::ranges::includes(names, callers)) {
      names.insert(name);
    }
  }
  const auto is_gone = [&](const std::string& name) { return names.contains(name); };
  std::erase_if(facts.components, [&](const auto& one) { return is_gone(one.first); });
  std::erase_if(facts.journeys, [&](const auto& one) { return is_gone(one.second.enters); });
  std::erase_if(facts.clues, [&](const Clue& one) { return is_gone(one.caller); });
  std::erase_if(facts.assumptions, [&](const Assumption& one) {
    return !one.about.empty() && std::ranges::all_of(one.about, is_gone);
  });
  for (auto& [name, component] : facts.components) {
    std::erase_if(component.calls, [&](const auto& one) { return is_gone(one.first); });
    std::erase_if(component.routes, is_gone);
  }
}

void ask_about(Facts& facts, const NameSet& subjects, Assumption assumption, std::size_t shown) {
  if (subjects.empty()) return;
  NameSet names;
  for (std::string name : subjects) {
    if (const auto slash = name.find('/'); slash != std::string::npos)
      name.replace(slash, 1, " -> ");
    names.insert(name);
  }
  assumption.text += ": " + words::name_list(names, shown);
  assumption.about.assign(subjects.begin(), subjects.end());
  if (const auto at = assumption.question.find("{}"); at != std::string::npos)
    assumption.question.replace(at, 2, words::name_list(names, 3));
  facts.assumptions.push_back(std::move(assumption));
}

}  // namespace chokepoint::import::passes
