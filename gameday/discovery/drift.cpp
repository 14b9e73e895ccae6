#include "gameday/discovery/drift.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/products.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/topology.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {
namespace {

using DriftNames = std::set<std::string>;

class DriftFinder {
 public:
  DriftFinder(const v1::Scenario& scenario, const v1::Topology& topology)
      : scenario_(scenario), topology_(topology), on_journeys_(seen_on_journeys(topology)) {
    for (const v1::SeenComponent& seen : topology.components()) {
      for (const std::string& name : sorted_names(scenario.components())) {
        if (is_same(seen, name)) match(seen.name(), name);
      }
    }
    match_vendors();
  }

  std::vector<v1::Drift> find() {
    const DriftNames system = seen_system();
    for (const v1::SeenComponent& seen : topology_.components()) {
      if (system.contains(seen.name()) && !known_.contains(seen.name())) add_component(seen);
    }
    for (const v1::SeenCall& call : topology_.calls()) {
      if (system.contains(call.caller()) && system.contains(call.callee()) && !call.is_guess())
        check_seen(call);
    }
    if (!topology_.gaps().empty()) return std::move(drift_);
    for (const std::string& name : sorted_names(scenario_.components())) check_written(name);
    return std::move(drift_);
  }

 private:
  const v1::Component& spec(const std::string& name) const {
    return scenario_.components().at(name);
  }

  void add(std::string text, std::string edit) {
    v1::Drift& one = drift_.emplace_back();
    one.set_text(std::move(text));
    one.set_edit(std::move(edit));
  }

  bool is_same(const v1::SeenComponent& seen, const std::string& name) const {
    return name_key(name) == name_key(seen.name()) || std::ranges::contains(seen.aliases(), name) ||
           (!seen.address().empty() && seen.address() == seen_address(scenario_, name));
  }

  void match(const std::string& seen, const std::string& name) {
    known_[seen].insert(name);
    running_.insert(name);
  }

  // The scenario may lack the address of a vendor or a managed store, or have an earlier one.
  bool may_be_at(const std::string& name, const v1::SeenComponent& outside) const {
    const std::string written = seen_address(scenario_, name);
    const auto port_of = [](const std::string& address) {
      return address.substr(address.rfind(':') + 1);
    };
    if (!written.empty()) return port_of(written) == port_of(outside.address());
    return spec(name).external() || spec(name).type() == type_of_seen(topology_, outside);
  }

  void match_vendors() {
    for (const v1::SeenCall& call : topology_.calls()) {
      const v1::SeenComponent* callee = find_seen(topology_, call.callee());
      if (callee == nullptr || callee->address().empty() || known_.contains(call.callee()) ||
          !known_.contains(call.caller()))
        continue;
      const DriftNames needs = direct_callees(*known_.at(call.caller()).begin());
      const auto same = std::ranges::find_if(needs, [&](const std::string& name) {
        return !running_.contains(name) && may_be_at(name, *callee) &&
               (callee->product() != kDnsProduct || spec(name).type() == kDnsProduct);
      });
      if (same != needs.end()) match(call.callee(), *same);
    }
  }

  // Callers really call what a cache, a choice or an absent component is drawn as calling.
  bool is_passed_through(const std::string& name) const {
    return spec(name).hits() > 0 || is_direct_choice(spec(name)) || !running_.contains(name);
  }

  template <class Follows>
  DriftNames needed_through(const std::string& name, Follows follows) const {
    DriftNames needed;
    for (std::vector<std::string> open = {name}; !open.empty();) {
      const std::vector<std::string> next = needed_by(spec(open.back()));
      open.pop_back();
      for (const std::string& one : next) {
        if (scenario_.components().contains(one) && needed.insert(one).second && follows(one))
          open.push_back(one);
      }
    }
    return needed;
  }

  DriftNames direct_callees(const std::string& name) const {
    return needed_through(name, [&](const std::string& one) { return is_passed_through(one); });
  }

  // What the scenario has, what that calls, and the consumers of its queues.
  DriftNames seen_system() const {
    DriftNames system = on_journeys_;
    for (const auto& [seen, names] : known_) system.insert(seen);
    for (const v1::SeenCall& call : topology_.calls()) {
      if (is_consuming(topology_, call, on_journeys_)) system.insert(call.caller());
    }
    system = called_from(topology_, system);
    std::erase_if(system, [&](const std::string& name) {
      const v1::SeenComponent* seen = find_seen(topology_, name);
      if (seen == nullptr) return true;
      const ProductRole role = product_named(seen->product()).role;
      // A plan adds the platform by itself, and Docker's resolver is a part of each container.
      const bool is_given = seen->is_platform() || seen->address() == "127.0.0.11:53";
      return !known_.contains(name) &&
             (is_given || role == ProductRole::telemetry || role == ProductRole::platform);
    });
    return system;
  }

  void add_component(const v1::SeenComponent& seen) {
    DriftNames places;
    for (const v1::SeenReplica& replica : seen.replicas()) {
      if (scenario_.places().contains(replica.place())) places.insert(replica.place());
    }
    const std::string type = type_of_seen(topology_, seen);
    const bool is_outside = !seen.address().empty();
    const Yaml fields =
        Yaml::non_empty({{"type", type},
                         {"external", is_outside && type != "external" ? Yaml(true) : Yaml()},
                         {"in", Yaml::list(places)},
                         {"replicas", is_outside ? Yaml() : Yaml(seen.replicas_size())}});
    add("new component " + seen.name(),
        fmt::format("components.{}={}", seen.name(), fields.line()));
  }

  DriftNames names_of(const std::string& seen) const {
    return known_.contains(seen) ? known_.at(seen) : DriftNames();
  }

  // A call against the direction of the needs cannot be written: it would close a circle.
  void check_seen(const v1::SeenCall& call) {
    const DriftNames callers = names_of(call.caller());
    const DriftNames callees = names_of(call.callee());
    for (const std::string& caller : callers) {
      for (const std::string& callee : callees) {
        if (direct_callees(caller).contains(callee) ||
            needed_through(callee, [](const std::string&) { return true; }).contains(caller))
          return;
      }
    }
    std::string from = callers.empty() ? call.caller() : *callers.begin();
    std::string to = callees.empty() ? call.callee() : *callees.begin();
    if (is_consuming(topology_, call, on_journeys_)) std::swap(from, to);
    add(fmt::format("new call {} → {}", from, to),
        fmt::format("components.{}.needs.{}={{}}", from, to));
  }

  bool was_seen(const std::string& caller, const std::string& callee) const {
    const auto has_both = [&](const auto& process) {
      return process.second.contains(caller) && process.second.contains(callee);
    };
    return std::ranges::any_of(known_, has_both) ||
           std::ranges::any_of(topology_.calls(), [&](const v1::SeenCall& call) {
             return names_of(call.caller()).contains(caller) &&
                    names_of(call.callee()).contains(callee);
           });
  }

  bool is_made_by_probes(const std::string& caller, const v1::Need& need) const {
    if (!is_called(spec(need.name()), need) || need.calls() < 1 || is_only_for_startup(need) ||
        spec(caller).has_queue() || is_passed_through(caller))
      return false;
    return std::ranges::any_of(topology_.journeys(), [&](const v1::SeenJourney& journey) {
      return journey.requests() > 0 && scenario_.capabilities().contains(journey.name()) &&
             is_for(need, journey.name()) && needed_for(journey.name(), scenario_).contains(caller);
    });
  }

  void check_written(const std::string& name) {
    const v1::Component& own = spec(name);
    if (!running_.contains(name)) {
      if (own.called() && !own.external() && !is_direct_choice(own) && !own.has_funds())
        add(name + " was not seen", fmt::format("components.{}=null", name));
      return;
    }
    for (const v1::Need& need : own.needs()) {
      const std::string& callee = need.name();
      const bool is_visible = running_.contains(callee) || !seen_address(scenario_, callee).empty();
      if (is_visible && is_made_by_probes(name, need) && !was_seen(name, callee)) {
        add(fmt::format("the call {} → {} was not seen", name, callee),
            fmt::format("components.{}.needs.{}=null", name, callee));
      }
    }
  }

  const v1::Scenario& scenario_;
  const v1::Topology& topology_;
  const DriftNames on_journeys_;
  std::map<std::string, DriftNames> known_;  // the scenario's components, by seen one
  DriftNames running_;                       // all of those
  std::vector<v1::Drift> drift_;
};

}  // namespace

std::vector<v1::Drift> drift_of(const v1::Scenario& scenario, const v1::Topology& topology) {
  return DriftFinder(scenario, topology).find();
}

}  // namespace chokepoint::controller
