#include "gameday/discovery/drift.h"

#include <gmock/gmock.h>
#include <google/protobuf/text_format.h>

#include <string>
#include <vector>

#include "tests/scenarios/loader/scenario_text.h"

namespace chokepoint::controller {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

constexpr const char* kDrawnShop = R"(
scenario: shop
places: [a]
components:
  cdn: {type: cdn, needs: web}
  web: {needs: [cache, broker, payment]}
  cache: {type: cache, needs: db}
  db: {type: database}
  broker: {type: queue, needs: mailer}
  mailer: {}
  payment: {type: external}
capabilities: {buy: cdn}
users: {people: {rate: 5/s, uses: buy}}
)";
constexpr const char* kSeenShop = R"(
  journeys {name: "buy" entry: "web" requests: 60}
  components {name: "web" replicas {}} components {name: "cache" replicas {}} components {name: "db" replicas {}}
  components {name: "broker" product: "rabbitmq" replicas {}}
  components {name: "vendor-1" address: "192.0.2.1:443"}
  components {name: "client" replicas {}} calls {caller: "client" callee: "web"}
  components {name: "jaeger" product: "otelcol" replicas {}} calls {caller: "web" callee: "jaeger"}
  calls {caller: "web" callee: "cache"} calls {caller: "web" callee: "db"} calls {caller: "web" callee: "vendor-1"})";
constexpr const char* kSeenMailer = R"(
  components {name: "mailer" replicas {}} calls {caller: "mailer" callee: "broker"}
  calls {caller: "web" callee: "broker"})";

std::vector<std::string> edits_for(const std::string& more,
                                   const std::vector<std::string>& overrides = {}) {
  v1::Topology topology;
  EXPECT_TRUE(google::protobuf::TextFormat::ParseFromString(kSeenShop + more, &topology));
  std::vector<std::string> edits;
  for (const v1::Drift& one : drift_of(loaded(kDrawnShop, {.overrides = overrides}), topology))
    edits.push_back(one.edit());
  return edits;
}

TEST(Drift, IsNoneForAScenarioAsPeopleDrawIt) { EXPECT_THAT(edits_for(kSeenMailer), IsEmpty()); }

TEST(Drift, HasEditsThatEndIt) {
  const std::string more = std::string(kSeenMailer) + R"(
    components {name: "redis" product: "redis" replicas {place: "a"}} calls {caller: "web" callee: "redis"}
    components {name: "audit" replicas {}} calls {caller: "audit" callee: "broker"})";
  const std::vector<std::string> edits = edits_for(more);
  EXPECT_THAT(edits, ElementsAre("components.redis={type: cache, in: [a], replicas: 1}",
                                 "components.audit={replicas: 1}", "components.web.needs.redis={}",
                                 "components.broker.needs.audit={}"));
  EXPECT_THAT(edits_for(more, edits), IsEmpty());
}

TEST(Drift, NamesWhatHasVanishedUnlessAHostWasNotWatched) {
  EXPECT_THAT(edits_for(""),
              ElementsAre("components.mailer=null", "components.web.needs.broker=null"));
  EXPECT_THAT(edits_for(" gaps: 'b is not connected'"), IsEmpty());
}

}  // namespace
}  // namespace chokepoint::controller
