#include "analysis/judge/record/zones.h"

#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <tuple>

#include "analysis/search/search.h"
#include "scenarios/loader/load.h"
#include "scenarios/model/places.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

std::string text_with_places(const std::string& places, const std::string& in) {
  return "scenario: test\nplaces: " + places + "\ncomponents: {web: {in: " + in +
         ", replicas: 4}}\ncapabilities: {buy: web}\n";
}

TEST(Zones, FollowUsualNames) {
  for (const auto& [place, zone, is_guess] : {
           std::tuple("dc/row-1", "dc", false),
           std::tuple("dc/rack-1", "dc", false),
           std::tuple("frankfurt/server-1", "frankfurt", false),
           std::tuple("eu/a/hall-1/row-2", "eu/a", false),
           std::tuple("aws/us-east-1/use1-az4/hall-1", "aws/us-east-1/use1-az4", false),
           std::tuple("aws/us-east-1/blue/left", "aws/us-east-1/blue", false),
           std::tuple("gcp/europe-west1/europe-west1-b", "gcp/europe-west1/europe-west1-b", false),
           std::tuple("hetzner/falkenstein", "hetzner/falkenstein", false),
           std::tuple("azure/swedencentral/blue", "azure/swedencentral/blue", false),
           std::tuple("azure/atlantis/atlantis-2", "azure/atlantis/atlantis-2", false),
           std::tuple("uksouth/uksouth-1/aks-pool-0", "uksouth/uksouth-1", false),
           std::tuple("region-1/region-1-x/left", "region-1/region-1-x", false),
           std::tuple("multi-region/us-east-1/blue/left", "multi-region/us-east-1/blue", false),
           std::tuple("campus/campus-1", "campus/campus-1", true),
           std::tuple("east", "east", false),
           std::tuple("campus/north", "campus/north", true),
       }) {
    const Zone found =
        zone_of(load(text_with_places(std::string("[") + place + "]", place)), place);
    EXPECT_EQ(found.path, zone) << place;
    EXPECT_EQ(found.is_guess, is_guess) << place;
  }
}

TEST(Zones, AreNotRegionsBecauseTheyRepeatTheNameOfOne) {
  for (const std::string place :
       {"azure/unknown-region/unknown-region-1", "aws/us-east-1/us-east-1-wl1-bos-wlz-1",
        "openstack/region-one/region-one-x", "eu-region/west-of-region"}) {
    const v1::Scenario design = load(text_with_places("[" + place + "]", place));
    EXPECT_FALSE(is_bare_region(design, place)) << place;
    EXPECT_EQ(zone_of(design, place).path, place);
  }
  for (const std::string place : {"region-a", "aws/us-east-1", "multi-region/us-east-1"})
    EXPECT_TRUE(is_bare_region(load(text_with_places("[" + place + "]", place)), place)) << place;
}

TEST(Zones, FollowAStatedLevelWhateverTheNames) {
  for (const std::string name : {"row", "zone", "north", "us-east-1a"}) {
    const std::string below = "x/" + name + "-1: {}, x/" + name + "-2: {}}";
    const v1::Scenario site = load(text_with_places("{x: {level: zone}, " + below, "x"));
    const v1::Scenario region = load(text_with_places("{x: {level: region}, " + below, "x"));
    EXPECT_TRUE(is_single_zone(site, "x")) << name;
    EXPECT_FALSE(is_single_zone(region, "x")) << name;
    EXPECT_THAT(guessed_regions(region), testing::IsEmpty());
    EXPECT_EQ(places_with_racks(site, "x").size(), 2U) << "a level adds no racks";
  }
  const v1::Scenario halls =
      load(text_with_places("{x/a: {level: inside_zone}, x/b: {level: inside_zone}}", "x"));
  EXPECT_EQ(zone_of(halls, "x/a").path, "x");
}

TEST(Zones, KeepASearchFromClearingAGuess) {
  const auto searched = [](const std::string& places) {
    return *search(load(text_with_places(places, "campus")), {.max_failures = 1, .spare_runs = 0});
  };
  const v1::SearchReport guessed = searched("[campus/north, campus/south]");
  const auto zone_lost = [](const v1::SearchReport& report) {
    const auto row = std::ranges::find(report.events(), "zone", &v1::EventVerdict::event);
    return row == report.events().end() ? v1::ANSWER_UNSPECIFIED : row->answer();
  };
  EXPECT_EQ(zone_lost(guessed), v1::ANSWER_UNKNOWN);
  EXPECT_THAT(guessed.caveats(), testing::Contains(testing::HasSubstr("campus: {level: region}")));
  EXPECT_EQ(zone_lost(searched("{campus: {level: region}, campus/north: {}, campus/south: {}}")),
            v1::ANSWER_HOLDS);
  EXPECT_EQ(zone_lost(searched("{campus: {level: zone}, campus/north: {}, campus/south: {}}")),
            v1::ANSWER_FAILS);
}

TEST(Zones, RefuseLevelsThatContradictEachOther) {
  for (const auto& [places, message] :
       {std::pair("{x: {level: zone}, x/y: {level: region}}", "needs a smaller level than 'x'"),
        std::pair("{x: {level: inside_zone}}", "no place is above 'x'")}) {
    const LoadResult loaded = load_scenario_text(text_with_places(places, "x"), "test.yaml");
    ASSERT_EQ(loaded.errors.size(), 1U) << places;
    EXPECT_THAT(loaded.errors.front().message, testing::HasSubstr(message));
  }
}

}  // namespace
}  // namespace chokepoint::sim
