// Faults that name their method in `with`.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "gameday/plan/faults/actions.h"
#include "gameday/plan/faults/reduce.h"
#include "scenarios/loader/load.h"
#include "scenarios/loader/load_message.h"
#include "scenarios/loader/rules.h"
#include "scenarios/model/fault_methods.h"
#include "tests/gameday/plan/plan_sources.h"

namespace chokepoint::controller {
namespace {

std::string shop_with_fault(std::string_view fault) {
  return fmt::format(R"(
scenario: shop
places: [a, b]
components:
  web: {{in: a, replicas: 2, needs: [db, features, name, payment]}}
  db: {{in: b, replicas: 1}}
  cache: {{replicas: 1}}
  payment: {{type: external}}
  features: {{type: config}}
  name: {{type: dns}}
capabilities: {{buy: web}}
faults: {{f: {{at: 1s, for: 1min, {}}}}}
)",
                     fault);
}

constexpr const char* kHostsOfShop = R"(
deployment: staging
places: {a: {agents: [a], interface: uplink}, b: {agents: [b], interface: uplink}}
components:
  web:
    members:
      - {agent: a, process: web-1, service: web-1, stale: true, calls: {payment: pay}}
      - {agent: a, process: web-2, service: web-2, calls: {payment: pay}}
  db: {members: [{agent: b, interface: db, cgroup: db-group}]}
  cache: {members: [{agent: b, cgroup: cache}]}
  features: {files: [{agent: a, file: features}]}
  name: {resolvers: [{agent: a, service: resolver}]}
commands: [{plays: {new_version: web}, agent: a, command: deploy}]
probes: {buy: {}}
)";

std::vector<v1::PlannedInjection> injections_of_fault(std::string_view text) {
  const v1::Scenario scenario = loaded(shop_with_fault(text));
  const LoadedDeployment bound = load_deployment_text(kHostsOfShop, "d.yaml", scenario);
  EXPECT_TRUE(bound.errors.empty()) << format_errors(bound.errors);
  const v1::Fault& fault = scenario.faults().at("f");
  const auto* field = v1::Fault::descriptor()->FindFieldByNumber(fault.state_case());
  const bool is_factor = fault.by().unit() == v1::UNIT_RATIO;
  v1::RunRecord record = record_of_an_hour();
  const Hit hit{
      .state = static_cast<v1::State>(fault.state_case()),
      .target = dynamic_cast<const v1::Names&>(v1::Fault::GetReflection()->GetMessage(fault, field))
                    .of(0),
      .amount = fault.has_slow() ? fault.by().value() : fault.share(),
      .factor = is_factor ? fault.by().value() : 1};
  begin(record, 1, hit);
  end(record, 61, hit);
  return reduce(record, scenario, bound.deployment, 1).injections;
}

std::vector<std::string> bodies_of_fault(std::string_view text) {
  std::vector<std::string> bodies;
  for (const v1::PlannedInjection& one : injections_of_fault(text))
    bodies.push_back(one.fault().substr(one.fault().find('\n') + 1));
  return bodies;
}

TEST(FaultMethods, LetADayPlayEachKindOfPrimitiveFault) {
  std::set<int> played;
  for (const char* text : {"down: web",
                           "down: db",
                           "down: payment",
                           "cut_off: db",
                           "cut_off: web, frozen: true",
                           "cut_off: cache, frozen: true",
                           "slow: a, by: 1s",
                           "slow: web, by: 1s",
                           "slow: db, by: 3x",
                           "failing: web",
                           "failing: name",
                           "lying: web",
                           "bad_version: features",
                           "new_version: web",
                           "failing: web, with: connection_reset",
                           "failing: payment, with: response_loss",
                           "slow: web/payment, by: 1s, with: http_delay",
                           "slow: web/0, by: 1s, with: stream_delay",
                           "down: features, with: file_denied",
                           "starved: web, with: cpu_load, by: 2",
                           "starved: web, with: memory_load, by: 1GB",
                           "starved: db, with: memory_limit, by: 256MB",
                           "starved: db, with: disk_fill",
                           "starved: payment, with: stream_bandwidth, by: 1Mbit/s",
                           "starved: db, with: packet_bandwidth, by: 1Mbit/s"}) {
    for (const v1::PlannedInjection& one : injections_of_fault(text)) {
      v1::PrimitiveFault fault;
      EXPECT_THAT(load_message_text(one.fault(), text, fault, ""), testing::IsEmpty()) << text;
      played.insert(fault.kind_case());
    }
  }
  const auto* kinds = v1::PrimitiveFault::descriptor()->FindOneofByName("kind");
  for (int i = 0; i < kinds->field_count(); ++i)
    EXPECT_TRUE(played.contains(kinds->field(i)->number())) << kinds->field(i)->name();
}

TEST(FaultMethods, AreThoseOfTheSchema) {
  std::vector<std::string> names;
  for (const FaultMethod& one : kFaultMethods) names.emplace_back(one.name);
  EXPECT_THAT(rule_of(v1::Fault::descriptor()->FindFieldByName("with")).one_of(),
              testing::ElementsAreArray(names));
}

TEST(FaultMethods, LoadAHostOnceAndLimitEachProcess) {
  EXPECT_THAT(bodies_of_fault("starved: web, with: cpu_load, by: 2"),
              testing::ElementsAre("cpu_load: {cores: 2}\n"));
  EXPECT_THAT(bodies_of_fault("starved: web, with: memory_limit, by: 256MB"),
              testing::ElementsAre("memory_limit: {cgroup: 'web-1', bytes: 256MB}\n",
                                   "memory_limit: {cgroup: 'web-2', bytes: 256MB}\n"));
}

TEST(FaultMethods, LoseTheAnswersOfAVendorAtItsCallers) {
  EXPECT_THAT(bodies_of_fault("failing: payment, share: 30%, with: response_loss"),
              testing::ElementsAre("response_loss: {service: 'pay', share: 30%}\n"));
}

TEST(FaultMethods, RefuseWhatDoesNotFit) {
  for (const auto& [text, error] : std::vector<std::pair<const char*, const char*>>{
           {"starved: web", "nothing says what it lacks"},
           {"starved: web, with: cpu_load", "'by' is missing"},
           {"starved: web, with: memory_limit, by: 2s", "'by' does not fit memory_limit"},
           {"starved: web/db, with: disk_fill", "disk_fill cannot hit 'web/db'"},
           {"starved: payment, with: cpu_load, by: 2", "on your own hosts"},
           {"down: web, with: cpu_load", "cpu_load only goes with 'starved'"},
           {"slow: web, by: 3x, with: http_delay", "'by' does not fit http_delay"},
           {"failing: web/0, with: response_loss", "response_loss cannot hit 'web/0'"},
           {"failing: web, status: 429, with: response_loss", "'status' does not go with"},
           {"down: web, with: file_denied", "name a configuration"}}) {
    EXPECT_THAT(format_errors(load_scenario_text(shop_with_fault(text), "shop.yaml", {}).errors),
                testing::HasSubstr(error));
  }
}

}  // namespace
}  // namespace chokepoint::controller
