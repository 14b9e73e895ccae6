#pragma once
// A staging system for tests, and records as the simulator writes them.

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "chokepoint/v1/record.pb.h"
#include "scenarios/loader/load_deployment.h"
#include "tests/scenarios/loader/scenario_text.h"

namespace chokepoint::controller {

// With a component for each kind of binding.
inline constexpr const char* kStaged = R"(
scenario: shop
horizon: 1h
places: [zone-a, zone-b, zone-c]
components:
  web: {in: [zone-a, zone-b], replicas: 4, needs: [db, shutters]}
  db: {in: [zone-a, zone-b], replicas: 2, standby: zone-b, software: postgres-15}
  shutters: {called: false, needs: db, halts_after: 10s, restarts: false}
  features: {type: config}
  name: {type: dns}
  rpc: {type: external}
  events: {type: queue, in: zone-a, replicas: 3}
  treasury: {funds: 1MEUR}
capabilities: {buy: web}
users: {customers: {rate: 10/s, uses: buy}}
teams:
  team:
    watches: {down: buy}
    runbook:
      find-cause: {takes: 5min}
      repair: {after: find-cause, repair: db}
      rebuild: {after: find-cause, rebuild: db, in: [zone-a, zone-b], share: 50%}
      scale: {after: find-cause, scale: web, by: 2}
      reopen: {after: rebuild, restart: shutters}
)";

inline constexpr const char* kDeployment = R"(
deployment: staging
places:
  zone-a: {agents: [a1, a2], interface: uplink, networks: [10.0.1.0/24]}
  zone-b: {agents: [b1], interface: eth, networks: [10.0.2.0/24]}
  zone-b/rack-9: {agents: [b9], interface: eth}
components:
  db:
    members: [{agent: a1, process: db, cgroup: db, cores: 200%}, {agent: b1, process: db}]
    standby: {agent: a2, process: copy}
  shutters: {members: [{agent: nodes/b1, process: shutters, interface: shutters}]}
  features: {files: [{agent: a1, file: map, entries: 200}]}
  name: {resolvers: [{agent: a2, service: resolver}]}
  rpc: {members: [{agent: b1, service: node, false_result: no-balance}]}
  events: {control_plane: {agent: b1, process: planner}}
probes: {buy: {every: 500ms}}
budget: {buy: {outage: 1min}}
)";

inline v1::Scenario staged_scenario() { return loaded(kStaged); }

inline v1::Deployment staged_deployment() {
  const LoadedDeployment read =
      load_deployment_text(kDeployment, "staging.yaml", staged_scenario());
  EXPECT_TRUE(read.errors.empty()) << format_errors(read.errors);
  return read.deployment;
}

inline v1::RunRecord record_of_an_hour() {
  v1::RunRecord record;
  record.set_scenario("shop");
  record.set_horizon_s(3600);
  record.set_seed(1);
  return record;
}

// Something that a fault does to a target.
struct Hit {
  v1::State state = v1::STATE_DOWN;
  std::string target = {};
  double amount = 1;
  double factor = 0;
  std::string towards = {};
  std::string fault = "f";
};

inline void begin(v1::RunRecord& record, double at, const Hit& hit, bool is_reverted = false) {
  v1::Injection& injection = *record.add_injections();
  injection.set_at_s(at);
  injection.set_state(hit.state);
  injection.set_target(hit.target);
  injection.set_amount(hit.amount);
  injection.set_factor(hit.factor);
  injection.set_towards(hit.towards);
  injection.set_fault(hit.fault);
  injection.set_is_reverted(is_reverted);
}

inline void end(v1::RunRecord& record, double at, const Hit& hit) { begin(record, at, hit, true); }

inline void add_down(v1::RunRecord& record, const std::string& capability, double from, double to) {
  v1::Interval& interval = *record.add_intervals();
  interval.set_scope("capability");
  interval.set_subject(capability);
  interval.set_state("down");
  interval.set_from_s(from);
  interval.set_to_s(to);
  v1::Measure& measure = *record.add_measures();
  measure.set_scope("capability");
  measure.set_subject(capability);
  measure.set_name("outage");
  measure.set_value(to - from);
  measure.set_unit(v1::UNIT_DURATION);
}

}  // namespace chokepoint::controller
