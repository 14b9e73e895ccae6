#include "gameday/learn/measure/staging.h"

#include <algorithm>
#include <utility>

#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/service/median.h"
#include "scenarios/model/caches.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/products.h"

namespace chokepoint::controller {
namespace {

bool is_proxy(const std::string& name) {
  const ProductRole role = product_in(name).role;
  return role == ProductRole::balancer || role == ProductRole::gateway ||
         role == ProductRole::ingress ||
         std::ranges::any_of(split_words(name), [](const std::string& word) {
           return word == "proxy" || word == "lb" || word == "balancer" || word == "gateway" ||
                  word == "ingress";
         });
}

const v1::ComponentBaseline* counts_in(const v1::Baseline& baseline, const std::string& component) {
  const auto& all = baseline.components();
  const auto found = std::ranges::find(all, component, &v1::ComponentBaseline::component);
  return found == all.end() ? nullptr : &*found;
}

}  // namespace

bool is_store(const std::string& name, const v1::Component& spec) {
  const std::string type = spec.type() == "service" ? type_of_product(name) : spec.type();
  return spec.external() || type == "database" || type == "cache" || type == "queue";
}

bool may_have_quorum(const v1::Component& spec) {
  return !spec.has_standby() && spec.writes() <= 0 && !spec.has_shard_size() && !is_cache(spec);
}

const v1::ComponentBaseline* Staging::baseline_of(const std::string& component) const {
  return counts_in(plan.baseline(), component);
}

std::vector<StagedCopy> Staging::copies_of(const std::string& component) const {
  return copies_of(component, plan.baseline());
}

std::vector<StagedCopy> Staging::copies_of(const std::string& component,
                                           const v1::Baseline& baseline) const {
  const auto bound = deployment().components().find(component);
  if (bound == deployment().components().end() || scenario.components().at(component).external())
    return {};
  std::vector<StagedCopy> copies;
  for (const v1::MemberBinding& member : bound->second.members()) copies.push_back({member});
  if (bound->second.has_standby()) copies.push_back({bound->second.standby()});
  const v1::ComponentBaseline* counted = counts_in(baseline, component);
  for (StagedCopy& copy : copies) {
    copy.place = without_rack(place_of_agent(copy.member.agent(), deployment()));
    if (counted == nullptr) continue;
    for (const v1::CopyBaseline& one : counted->copies()) {
      const bool is_same = one.target().has_service()
                               ? one.target().service() == copy.member.service()
                               : one.target().process() == copy.member.process();
      if (one.caller().empty() && one.agent() == copy.member.agent() && is_same)
        copy.reach = one.reach();
    }
  }
  return copies;
}

std::vector<StagedCopy> Staging::spares_of(const std::string& component) const {
  const std::vector<StagedCopy> bound = copies_of(component);
  const v1::ComponentBaseline* counted = baseline_of(component);
  if (counted == nullptr || bound.empty()) return {};
  std::vector<StagedCopy> spares;
  for (const v1::CopyBaseline& one : counted->copies()) {
    const auto is_same = [&](const StagedCopy& copy) { return copy.member.agent() == one.agent(); };
    if (!one.caller().empty() || std::ranges::any_of(bound, is_same)) continue;
    StagedCopy& spare = spares.emplace_back();
    spare.member.set_agent(one.agent());
    spare.member.set_service(one.target().service());
  }
  return spares;
}

std::optional<std::size_t> Staging::primary_of(const std::string& component) const {
  const std::vector<StagedCopy> copies = copies_of(component);
  if (copies.size() < 2) return std::nullopt;
  // The planner binds a primary as the first member.
  const v1::Component& spec = scenario.components().at(component);
  if (spec.has_standby() && deployment().components().at(component).members_size() == 1) return 0;
  const auto idle = std::ranges::count(copies, v1::REACH_NOT_REACHED, &StagedCopy::reach);
  const auto used = std::ranges::find(copies, v1::REACH_REACHED, &StagedCopy::reach);
  if (used == copies.end() || std::cmp_not_equal(idle + 1, copies.size())) return std::nullopt;
  return static_cast<std::size_t>(used - copies.begin());
}

std::string Staging::busy_name(const std::string& component) const {
  const v1::Component& spec = scenario.components().at(component);
  return (spec.has_standby() || spec.writes() > 0 ? "the primary of " : "the busy copy of ") +
         component;
}

double Staging::usual_s(const std::string& capability) const {
  for (const v1::CapabilityBaseline& one : plan.baseline().capabilities()) {
    if (one.capability() == capability)
      return median_of({one.response_s().begin(), one.response_s().end()});
  }
  return 0;
}

std::optional<double> Staging::round_trips(const std::string& component,
                                           const std::string& capability) const {
  const v1::ComponentBaseline* counted = baseline_of(component);
  if (counted == nullptr) return std::nullopt;
  for (const v1::CallsPerRequest& one : counted->calls()) {
    if (one.capability() == capability)
      return one.round_trips() > one.uncertainty() ? one.round_trips() : 0;
  }
  return std::nullopt;
}

bool Staging::gets_new_connections(const std::string& component) const {
  const v1::ComponentBaseline* counted = baseline_of(component);
  return counted != nullptr && std::ranges::any_of(counted->calls(), [](const auto& one) {
           return 2 * one.connections() > 1;
         });
}

bool Staging::is_needed_without_calls(const std::string& component) const {
  constexpr double kHardlyAny = 0.5;
  bool is_needed = false;
  for (const auto& [capability, probe] : deployment().probes()) {
    if (round_trips(component, capability).value_or(0) >= kHardlyAny) return false;
    is_needed |= std::ranges::contains(required_by(scenario, capability), component);
  }
  return is_needed;
}

bool Staging::is_front(const std::string& component) const {
  return std::ranges::all_of(deployment().probes(), [&](const auto& probe) {
    return front_of(scenario, probe.first) == component;
  });
}

std::string primary_in(const v1::Baseline& baseline, const std::string& component) {
  const v1::ComponentBaseline* counted = counts_in(baseline, component);
  return counted == nullptr ? "" : counted->primary();
}

std::string front_of(const v1::Scenario& scenario, const std::string& capability) {
  const auto& needs = scenario.capabilities().at(capability).needs();
  const auto is_entry = [&](const v1::Need& need) {
    return scenario.components().at(need.name()).called() &&
           std::ranges::none_of(needs, [&](const v1::Need& other) {
             return std::ranges::contains(needed_to_run(scenario.components().at(other.name())),
                                          need.name());
           });
  };
  auto found = std::ranges::find_if(needs, [&](const v1::Need& need) {
    return is_entry(need) && !is_store(need.name(), scenario.components().at(need.name()));
  });
  if (found == needs.end()) found = std::ranges::find_if(needs, is_entry);
  return found == needs.end() ? "" : found->name();
}

std::vector<std::string> required_by(const v1::Scenario& scenario, const std::string& capability) {
  std::vector<std::string> found;
  const auto add = [&](const std::string& name) {
    if (scenario.components().contains(name) && !std::ranges::contains(found, name))
      found.push_back(name);
  };
  const auto add_needs = [&](const auto& needs) {
    for (const v1::Need& need : needs) {
      if (!need.optional() && is_for(need, capability)) add(need.name());
    }
  };
  add_needs(scenario.capabilities().at(capability).needs());
  for (std::size_t next = 0; next < found.size();) {
    const v1::Component& spec = scenario.components().at(found[next++]);
    if (!spec.has_queue()) add_needs(spec.needs());
    for (const v1::Choice& choice : spec.one_of()) add(choice.name());
  }
  return found;
}

std::string likely_caller(const v1::Scenario& scenario, const std::string& capability,
                          const std::string& callee) {
  std::string front = front_of(scenario, capability);
  if (!is_proxy(front) || !is_store(callee, scenario.components().at(callee))) return front;
  std::vector<std::string> services = required_by(scenario, capability);
  std::erase_if(services, [&](const std::string& name) {
    const v1::Component& spec = scenario.components().at(name);
    return name == front || !spec.called() || is_store(name, spec);
  });
  return services.size() == 1 ? services.front() : front;
}

}  // namespace chokepoint::controller
