#include <algorithm>
#include <utility>
#include <vector>

#include "import/names/words.h"
#include "import/passes/graph.h"
#include "import/passes/passes.h"
#include "scenarios/model/origins.h"

namespace chokepoint::import::passes {
namespace {

constexpr std::size_t kMaxPrunedNames = 12;  // in a note

// A service that is off by default runs if a caller has its address and no alternative.
void enable_addressed(Facts& facts) {
  NameSet enabled;
  for (auto& [name, caller] : facts.components) {
    if (caller.work.count() > 0) caller.runtime.absence.clear();
    if (!caller.runtime.absence.empty()) continue;
    std::map<std::string, int> callees;  // by type
    for (const auto& [callee, call] : caller.calls) {
      ++callees[field_value(facts.components.at(callee), "type")];
    }
    for (const auto& [callee, call] : caller.calls) {
      Component& target = facts.components.at(callee);
      if (target.runtime.may_be_enabled && call.seen.witness >= Witness::configured &&
          callees[field_value(target, "type")] == 1) {
        target.runtime.absence.clear();
        enabled.insert(callee);
      }
    }
  }
  ask_about(facts, enabled,
            {.text = "assumed to run, because others have their addresses",
             .topic = v1::TOPIC_CALLS,
             .if_wrong = v1::IF_WRONG_BETTER,
             .question = "Do you deploy {}? If not, remove it from the draft."});
}

// Who waits for a migration uses the stores that it prepares.
void inherit_from_jobs(Facts& facts, const std::string& name, const NameSet& absent) {
  NameSet seen;
  for (std::vector<std::string> open = {name}; !open.empty();) {
    const NameSet callees = successors(facts.components.at(open.back()));
    const bool is_job = open.back() != name;
    open.pop_back();
    for (const std::string& callee : callees) {
      const Component& target = facts.components.at(callee);
      if (target.runtime.is_job && absent.contains(callee) && seen.insert(callee).second) {
        open.push_back(callee);
      } else if (is_job && is_store(target) && callee != name) {
        link(facts, name, callee, Witness::ordered);
      }
    }
  }
}

// A gate reports what is scaled to zero while a route or a call still leads to it.
void keep_origins_of_stopped(Facts& facts, const NameSet& dangling) {
  NameSet wanted;
  for (const std::string& need : dangling) wanted.insert(need.substr(need.find('/') + 1));
  for (const auto& [name, journey] : facts.journeys) wanted.insert(journey.enters);
  for (const std::string& name : wanted) {
    const Component& component = facts.components.at(name);
    if (component.runtime.absence != kNoReplicas) continue;
    Origin& origin = facts.stopped[name] = component.origin;
    origin.type = kStoppedOrigin;
  }
}

void remove_absent(Facts& facts) {
  enable_addressed(facts);
  std::map<std::string, NameSet> by_reason;
  NameSet absent;
  for (const auto& [name, component] : facts.components) {
    if (component.runtime.absence.empty()) continue;
    const std::string& written = component.origin.resource;  // with its namespace
    by_reason[component.runtime.absence].insert(written.substr(written.find('/') + 1));
    absent.insert(name);
  }
  NameSet dangling;
  for (const auto& [name, component] : facts.components) {
    if (absent.contains(name) || !component.runtime.is_known) continue;
    if (!is_store(component)) inherit_from_jobs(facts, name, absent);
    for (const auto& [callee, call] : component.calls) {
      if (absent.contains(callee) && call.seen.witness >= Witness::configured) {
        dangling.insert(name + "/" + callee);
      }
    }
  }
  keep_origins_of_stopped(facts, dangling);
  remove_components(facts, absent);
  for (const auto& [reason, names] : by_reason) {
    facts.notes.push_back("left out, because " + reason + ": " +
                          words::name_list(names, kMaxPrunedNames));
  }
  ask_about(facts, dangling,
            {.text = "these calls lead to something that is left out",
             .topic = v1::TOPIC_CALLS,
             .if_wrong = v1::IF_WRONG_WORSE,
             .question = "Do requests need {}? Then import the files that run the callee."});
}

void remove_surroundings(Facts& facts) {
  NameSet around;
  NameSet generators;
  bool has_system = false;
  for (const auto& [name, component] : facts.components) {
    if (component.runtime.cluster_role != ClusterRole::none) continue;
    const Product& product =
        product_named(is_surroundings(name) ? key_of(name) : component.runtime.product);
    if (product.role == ProductRole::load) {
      generators.insert(name);
    } else if (product.role == ProductRole::telemetry || product.role == ProductRole::platform) {
      around.insert(name);
    } else {
      has_system |=
          !component.fields.contains("type") && (!is_proxy(product) || component.calls.empty());
    }
  }
  if (!has_system) around.clear();  // the telemetry is the system
  // Requests may wait for what agents saw them call.
  for (const auto& [name, component] : facts.components) {
    if (component.origin.type != kSeenProgramOrigin) continue;
    for (const auto& [callee, call] : component.calls) {
      if (!call.per_request.empty() && !call.per_request.contains("")) around.erase(callee);
    }
  }
  // The files of a cloud may name them as alternatives.
  for (const auto& [name, component] : facts.components) {
    if (!component.fields.contains("one_of")) continue;
    for (const std::string& choice : successors(component)) around.erase(choice);
  }
  for (const std::string& name : around) {
    const bool is_scraper = words::has_word(
        name, {"exporter", "prometheus", "telegraf", "netdata", "datadog", "metricbeat"});
    for (const auto& [callee, call] : facts.components.at(name).calls) {
      facts.components.at(callee).runtime.serves_telemetry |= !is_scraper;
    }
  }
  // What a load generator calls is what users call.
  for (const std::string& name : generators) {
    for (const auto& [callee, call] : facts.components.at(name).calls) {
      if (call.seen.witness <= Witness::ordered) continue;
      facts.journeys.try_emplace("use-" + callee, Journey{.enters = callee, .is_published = true});
    }
  }
  around.merge(generators);
  if (around.empty()) return;
  facts.notes.push_back("left out, because users do not need it: " +
                        words::name_list(around, kMaxPrunedNames));
  remove_components(facts, std::move(around));
}

// Only another environment has the address of such a store, and this one calls another of its type.
// So no caller must be guessed for it.
void remove_stores_of_others(Facts& facts) {
  const auto callers = callers_by_callee(facts);
  NameSet called_types;
  for (const auto& [name, component] : facts.components) {
    if (!callers.at(name).empty()) called_types.insert(field_value(component, "type"));
  }
  NameSet foreign;
  for (const auto& [name, component] : facts.components) {
    const std::string& environment = component.runtime.other_environment;
    if (environment.empty() || !is_store(component) || !callers.at(name).empty() ||
        !called_types.contains(field_value(component, "type"))) {
      continue;
    }
    foreign.insert(name);
    facts.notes.push_back("left out, because only " + environment + " has its address: " + name);
  }
  remove_components(facts, std::move(foreign));
}

}  // namespace

void prune(Facts& facts) {
  remove_absent(facts);
  remove_surroundings(facts);
  remove_stores_of_others(facts);
}

}  // namespace chokepoint::import::passes
