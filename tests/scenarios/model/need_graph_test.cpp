#include "scenarios/model/need_graph.h"

#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "scenarios/loader/load.h"

namespace chokepoint {
namespace {

class NeedGraphOfShop : public ::testing::Test {
 protected:
  double of(const std::string& name, const std::vector<double>& visits) const {
    return visits[graph_.index.at(name)];
  }

  const v1::Scenario scenario_ = load_scenario_text(R"(
scenario: shop
components:
  web: {needs: {cache: {calls: 400%}, pay: {only_for: buy}, jobs: {}, secrets: {only_for: startup}}}
  cache: {type: cache, hits: 75%, needs: db}
  pay: {one_of: [bank, wallet]}
  jobs: {type: queue, needs: worker}
  worker: {needs: db}
  db: {type: database}
  secrets: {}
  bank: {type: external}
  wallet: {type: external}
capabilities: {buy: {needs: [web, db]}, browse: {needs: web}}
)",
                                                    "shop.yaml", {})
                                     .scenario;
  const NeedGraph graph_{scenario_};
};

TEST_F(NeedGraphOfShop, MultipliesCallsAndMissesAlongEachChain) {
  const std::vector<double> visits = graph_.usual_visits(scenario_, "browse");

  EXPECT_EQ(of("cache", visits), 4);
  EXPECT_EQ(of("db", visits), 1);
  for (const char* name : {"pay", "worker", "secrets"}) EXPECT_EQ(of(name, visits), 0) << name;
}

TEST_F(NeedGraphOfShop, LetsUsersCallOnlyTheFirstOfTwoEntries) {
  const std::vector<double> visits = graph_.usual_visits(scenario_, "buy");

  EXPECT_EQ(of("db", visits), 1);
  EXPECT_EQ(of("bank", visits), 0.5);
}

TEST_F(NeedGraphOfShop, FollowsTheDeliveriesOfAQueueOnRequest) {
  const std::vector<double> visits =
      graph_.visits(graph_.entries_of(scenario_.capabilities().at("browse")),
                    [](const NeedGraph::Vertex&, const NeedGraph::Edge&) { return 1.0; });

  EXPECT_EQ(of("worker", visits), 1);
  EXPECT_EQ(of("db", visits), 2);
}

}  // namespace
}  // namespace chokepoint
