#include "scenarios/model/names.h"

#include <gmock/gmock.h>

#include "scenarios/loader/load.h"

namespace chokepoint {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::Not;

class NamesTest : public ::testing::Test {
 protected:
  std::optional<Kind> kind_of(std::string_view name) const {
    const auto named = names_.find(name);
    return named ? std::optional(named->kind) : std::nullopt;
  }

  const v1::Scenario scenario_ = load_scenario_text(R"(
scenario: names
places: {eu/zone-a: {racks: 3}}
components:
  web: {in: eu, replicas: 2..4, needs: [db, orders]}
  db: {type: database, standby: eu/zone-a}
  orders: {type: queue}
  signers: {members: [anna, bert: {software: geth}], quorum: 2}
capabilities: {buy: web}
users: {shoppers: {rate: 1/s, uses: buy}}
faults: {cut: {at: 1min, down: eu/zone-a}}
teams: {on-call: {watches: {down: buy}, runbook: {look: {takes: 5min}}}}
)",
                                                    "names.yaml")
                                     .scenario;
  const Names names_{scenario_};
};

TEST_F(NamesTest, FindsWhatANameStandsFor) {
  EXPECT_EQ(kind_of("eu"), Kind::place);
  EXPECT_EQ(kind_of("eu/zone-a"), Kind::place);
  EXPECT_EQ(kind_of("web"), Kind::component);
  EXPECT_EQ(kind_of("buy"), Kind::capability);
  EXPECT_EQ(kind_of("shoppers"), Kind::users);
  EXPECT_EQ(kind_of("cut"), Kind::fault);
  EXPECT_EQ(kind_of("on-call"), Kind::team);
  EXPECT_EQ(kind_of("on-call/look"), Kind::step);
  EXPECT_EQ(kind_of("geth"), Kind::software);
}

TEST_F(NamesTest, FindsPartsOfComponentsAndPlaces) {
  EXPECT_EQ(kind_of("eu/zone-a/rack-2"), Kind::rack);
  EXPECT_EQ(names_.find("eu/zone-a/rack-2")->number, 2U);
  EXPECT_EQ(kind_of("web/db"), Kind::need);
  EXPECT_EQ(kind_of("db/standby"), Kind::standby);
  EXPECT_EQ(kind_of("orders/control-plane"), Kind::control_plane);
  EXPECT_EQ(kind_of("signers/anna"), Kind::member);
  EXPECT_EQ(kind_of("web/1"), Kind::replica);
  EXPECT_EQ(names_.find("web/1")->whole, "web");
}

TEST_F(NamesTest, FindsNothingThatIsNotThere) {
  for (const char* name : {"", "/", "webb", "web/", "web/2", "web/standby", "web/control-plane",
                           "eu/zone-a/rack-3", "eu/rack-0", "on-call/sleep", "web/db/x"}) {
    EXPECT_EQ(kind_of(name), std::nullopt) << name;
  }
}

TEST_F(NamesTest, OffersPartsForAPartAndNamesForAName) {
  EXPECT_THAT(names_.like("web/dbb"), ElementsAre("web/db", "web/orders", "web/0"));
  EXPECT_THAT(names_.like("webb"), Contains("web"));
  EXPECT_THAT(names_.like("webb"), Not(Contains("web/db")));
}

TEST(Names, KnowWhatIsCalledAlike) {
  v1::Scenario scenario;
  (*scenario.mutable_components())["pay"];
  (*scenario.mutable_capabilities())["pay"];
  (*scenario.mutable_places())["pay/here"];

  const Names names(scenario);

  ASSERT_EQ(names.clashes().size(), 2U);
  EXPECT_EQ(names.clashes()[0].name, "pay");
  EXPECT_THAT(Names(v1::Scenario()).clashes(), IsEmpty());
}

}  // namespace
}  // namespace chokepoint
