#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "analysis/search/search.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

std::vector<std::string> causes_of(const std::string& components) {
  const v1::Scenario design =
      load("scenario: test\nplaces: [zone-a, zone-b]\ncomponents: {" + components +
           "}\ncapabilities: {api: web}\nusers: {people: {rate: 20/s, uses: api}}\n");
  const Result<v1::SearchReport> report = search(design, {.spare_runs = 0});
  std::vector<std::string> causes;
  if (!report) return {report.error().message};
  for (const v1::Finding& finding : report->findings()) causes.push_back(finding.cause());
  return causes;
}

TEST(Causes, StandAloneAndAgreeInNumber) {
  const std::string db = "db-1: {type: database, in: zone-a}";
  EXPECT_THAT(causes_of("web: {in: [zone-a, zone-b], needs: db-1}, " + db),
              testing::Contains("db-1 runs only in zone-a."));
  EXPECT_THAT(causes_of("web: {in: [zone-a, zone-b], needs: [db-1, db-2]}, " + db +
                        ", db-2: {type: database, in: zone-a}"),
              testing::Contains("db-1 and db-2 run only in zone-a."));
}

TEST(Causes, AreOnlyTheChainWhereTheStructureHasNoFlaw) {
  const std::vector<std::string> causes = causes_of(
      "web: {in: [zone-a, zone-b], needs: dns}, dns: {one_of: [east, west], ttl: 5min}, "
      "east: {type: external}, west: {type: external}");
  EXPECT_THAT(causes, testing::Contains("api → web → dns → east"));
}

}  // namespace
}  // namespace chokepoint::sim
