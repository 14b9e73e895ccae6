#include "analysis/search/search.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include <algorithm>
#include <bitset>
#include <set>

#include "sim/random/stream.h"
#include "tests/analysis/review.h"
#include "tests/further.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

using ::testing::HasSubstr;
using ::testing::UnorderedElementsAre;
using NameSet = std::set<std::string>;

std::vector<NameSet> found(const v1::SearchReport& report, const std::string& capability) {
  std::vector<NameSet> sets;
  for (const v1::CapabilityCuts& cuts : report.capabilities()) {
    if (cuts.capability() != capability) continue;
    for (const v1::CutSet& set : cuts.sets()) {
      NameSet& names = sets.emplace_back();
      for (const v1::Candidate& one : set.failures()) names.insert(one.name());
    }
  }
  return sets;
}

v1::SearchReport searched(const std::string& text, SearchOptions options) {
  options.workers = 2;
  return review_of(load(text), options);
}

// The cache keeps requests away from a database that `buy` needs, too.
TEST(FailureSearch, OneCapabilityHasTheResultsThatItHasAmongAll) {
  const std::string shop = R"(
scenario: shop
components:
  web: {needs: [cache: {only_for: browse}, database: {only_for: buy}]}
  cache: {type: cache, needs: database}
  database: {type: database, capacity: 400/s}
capabilities: {browse: web, buy: web}
users: {fans: {rate: 1000/s, uses: {browse: 97%, buy: 3%}}}
)";
  const std::vector<NameSet> alone = found(searched(shop, {.capabilities = {"buy"}}), "buy");
  EXPECT_THAT(alone, UnorderedElementsAre(NameSet{"cache"}, NameSet{"database"}, NameSet{"web"}));
  EXPECT_EQ(alone, found(searched(shop, {}), "buy"));
}

// Services that are down when all of their places are, and quorums that are when half of their
// replicas are.
struct DrawnParts {
  struct Part {
    bool is_quorum;
    std::vector<int> at;
    int members;
  };
  int places = 0;
  std::vector<Part> parts;

  std::string text() const {
    std::string text = "scenario: drawn\nplaces: {";
    for (int i = 0; i < places; ++i) text += fmt::format("p{}: {{}}, ", i);
    text += "}\ncomponents:\n";
    std::string needs;
    for (std::size_t i = 0; i < parts.size(); ++i) {
      const Part& part = parts[i];
      std::vector<std::string> at;
      for (const int place : part.at) at.push_back(fmt::format("p{}", place));
      text += fmt::format("  c{}: {{in: [{}], replicas: {}{}}}\n", i, fmt::join(at, ", "),
                          part.members, part.is_quorum ? ", quorum: majority" : "");
      needs += fmt::format("c{}, ", i);
    }
    return text + "capabilities: {work: {needs: [" + needs + "]}}\n";
  }

  bool is_down(const std::bitset<8>& lost) const {
    return std::any_of(parts.begin(), parts.end(), [&](const Part& part) {
      int left = 0;
      for (int i = 0; i < part.members; ++i) {
        left +=
            lost[static_cast<std::size_t>(part.at[static_cast<std::size_t>(i) % part.at.size()])]
                ? 0
                : 1;
      }
      return part.is_quorum ? 2 * left <= part.members : left == 0;
    });
  }

  // By trying every set.
  std::vector<NameSet> minimal_cuts(std::size_t most) const {
    std::vector<std::bitset<8>> cuts;
    for (std::size_t size = 1; size <= most; ++size) {
      for (unsigned set = 0; set < 1U << static_cast<unsigned>(places); ++set) {
        const std::bitset<8> lost(set);
        const bool holds_one = std::any_of(cuts.begin(), cuts.end(),
                                           [&](const auto& cut) { return (cut & lost) == cut; });
        if (lost.count() == size && !holds_one && is_down(lost)) cuts.push_back(lost);
      }
    }
    std::vector<NameSet> names;
    for (const std::bitset<8>& cut : cuts) {
      NameSet& one = names.emplace_back();
      for (std::size_t i = 0; i < 8; ++i) {
        if (cut[i]) one.insert(fmt::format("p{}", i));
      }
    }
    return names;
  }

  std::vector<std::string> components() const {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < parts.size(); ++i) names.push_back(fmt::format("c{}", i));
    return names;
  }
};

DrawnParts drawn(std::uint64_t seed) {
  Stream stream(seed, 0, "search", "design");
  DrawnParts design{.places = 5, .parts = {}};
  for (std::uint64_t i = 0, count = 1 + stream.below(3); i < count; ++i) {
    std::vector<int> places = {0, 1, 2, 3, 4};
    for (std::size_t last = places.size(); last-- > 1;) {
      std::swap(places[last], places[stream.below(last + 1)]);
    }
    places.resize(1 + stream.below(4));
    std::sort(places.begin(), places.end());
    const bool is_quorum = stream.below(2) == 0;
    const auto members =
        is_quorum ? 3 + 2 * static_cast<int>(stream.below(2)) : static_cast<int>(places.size());
    design.parts.push_back({is_quorum, places, members});
  }
  return design;
}

TEST(FailureSearch, FindsWhatTryingEverySetFinds) {
  std::size_t sets = 0;
  const std::uint64_t designs = usual_or_further(15, 40);
  for (std::uint64_t seed = 1; seed <= designs; ++seed) {
    const DrawnParts design = drawn(seed);
    const auto cuts = design.minimal_cuts(3);
    const v1::SearchReport report =
        searched(design.text(), {.without = design.components(), .max_failures = 3});
    EXPECT_THAT(found(report, "work"), ::testing::UnorderedElementsAreArray(cuts)) << design.text();
    sets += cuts.size();
  }
  EXPECT_GT(sets, 2 * designs);
}

TEST(FailureSearch, FindsTheCutSetsOfPublishedFaultTrees) {
  // SmallTree of the SCRAM test suite: (e1 and e2) or (e3 and e4); and two of three.
  const v1::SearchReport report =
      searched(R"(scenario: trees
places: [e1, e2, e3, e4]
components:
  one: {in: [e1, e2], replicas: 2}
  other: {in: [e3, e4], replicas: 2}
  three: {in: [e1, e2, e3], replicas: 3, quorum: majority}
capabilities: {small-tree: [one, other], two-of-three: three}
)",
               {.without = {"one", "other", "three"}, .max_failures = 4});
  EXPECT_THAT(found(report, "small-tree"),
              UnorderedElementsAre(NameSet{"e1", "e2"}, NameSet{"e3", "e4"}));
  EXPECT_THAT(found(report, "two-of-three"),
              UnorderedElementsAre(NameSet{"e1", "e2"}, NameSet{"e1", "e3"}, NameSet{"e2", "e3"}));
}

constexpr const char* kHidden = R"(scenario: hidden
places: [a, b, c]
components:
  web: {in: [a, b, c], replicas: 3}
  log: {type: queue, in: [a, b], replicas: 6, queue: {copies: 2, election: 5s}}
capabilities: {read: web, pay: [web, log: {share: 100%}]}
faults:
  wedge: {when: {degraded: log}, down: log/control-plane}
)";

TEST(FailureSearch, FindsAPlaceThatALatentDefectMakesAChokepoint) {
  const SearchOptions options{.without = {"web", "log", "log/control-plane"}};
  EXPECT_THAT(found(searched(kHidden, options), "pay"),
              UnorderedElementsAre(NameSet{"a"}, NameSet{"b"}));
  std::string healthy = kHidden;
  healthy.erase(healthy.find("faults:"));
  const auto sets = found(searched(healthy, options), "pay");
  EXPECT_THAT(sets, ::testing::Not(::testing::Contains(NameSet{"a"}))) << "the log heals itself";
  EXPECT_THAT(sets, ::testing::Contains(NameSet{"a", "b"}));
}

// The cache hides most of a failure from readers, and nothing from those who book.
TEST(FailureSearch, DoesNotFailForGoodWhatAShortFailureTakesDown) {
  const v1::SearchReport report = searched(R"(scenario: hidden-by-a-cache
components: {db: {type: database}, cache: {type: cache, needs: db}}
capabilities: {book: db, read: cache}
users: {patients: {rate: 80/s, uses: {book: 20%, read: 80%}}}
)",
                                           {.without = {"cache"}, .max_failures = 1});
  for (const v1::CapabilityCuts& cuts : report.capabilities()) {
    EXPECT_EQ(cuts.sets(0).only_for_good(), cuts.capability() == "read");
    EXPECT_EQ(cuts.sets(0).is_lasting(), cuts.capability() == "read");
    EXPECT_GT(cuts.sets(0).longest_outage_s(), 29 * 60) << cuts.capability();
  }
}

TEST(FailureSearch, GivesTheSameWithAnyNumberOfWorkers) {
  SearchOptions options{.seeds = 2};
  options.workers = 1;
  const auto one = search(load(kHidden), options);
  options.workers = 4;
  const auto four = search(load(kHidden), options);
  ASSERT_TRUE(one && four);
  EXPECT_EQ(one->SerializeAsString(), four->SerializeAsString());
}

// A takeover takes a minute. Without the standby, the loss of the database lasts.
TEST(FailureSearch, FindsWhatDoesMuchMoreHarmTogether) {
  const v1::SearchReport report = searched(R"(scenario: takeover
places: [a, b]
components:
  db: {type: database, in: a, replicas: 1, standby: {in: b, takes: 90s}}
capabilities: {read: db}
)",
                                           {.without = {"a", "b", "db/standby"}});
  EXPECT_THAT(found(report, "read"), UnorderedElementsAre(NameSet{"db"}));
  const v1::SearchReport both = searched(R"(scenario: takeover
places: [a, b]
components:
  db: {type: database, in: a, replicas: 1, standby: {in: b, takes: 90s}}
capabilities: {read: db}
)",
                                         {.without = {"a", "b"}});
  EXPECT_THAT(found(both, "read"),
              UnorderedElementsAre(NameSet{"db"}, NameSet{"db", "db/standby"}));
}

TEST(FailureSearch, IgnoresShortOutages) {
  const std::string text = R"(scenario: short
places: [a]
components: {web: {in: a, replicas: 2, startup: 0s}}
capabilities: {read: web}
faults: {blip: {every: 30d, for: 90s, bad_version: web}}
)";
  const SearchOptions options{.without = {"a", "web"}};
  EXPECT_THAT(found(searched(text, options), "read"), UnorderedElementsAre(NameSet{"blip"}));
  SearchOptions patient = options;
  patient.min_outage = 100;
  EXPECT_THAT(found(searched(text, patient), "read"), UnorderedElementsAre());
}

TEST(FailureSearch, ShowsWhatTheDesignSaysWithoutRuns) {
  const v1::SearchReport report = searched(kHidden, {.max_failures = 3, .max_runs = 1});

  EXPECT_EQ(report.runs(), 1U);
  EXPECT_GT(report.sets_left_out(), 0U);
  EXPECT_THAT(found(report, "read"), UnorderedElementsAre(NameSet{"web"}, NameSet{"a", "b", "c"}));
  EXPECT_FALSE(report.capabilities(0).sets(0).is_simulated());
}

// A cache hides the loss of its database, until all that it holds is too old.
TEST(FailureSearch, TriesForGoodWhatDoesNoHarmForAWhile) {
  const v1::SearchReport report = searched(R"(scenario: cached
places: [a]
components:
  cache: {type: cache, in: a, replicas: 2, needs: db}
  db: {type: database, in: a}
capabilities: {read: cache}
)",
                                           {.without = {"a"}, .max_failures = 1});

  ASSERT_EQ(report.capabilities(0).sets_size(), 1);
  const v1::CutSet& set = report.capabilities(0).sets(0);
  EXPECT_EQ(set.failures(0).name(), "db");
  EXPECT_TRUE(set.only_for_good());
  EXPECT_TRUE(set.is_lasting());
}

TEST(FailureSearch, SaysWhatItCannotDo) {
  const auto error = [](const std::string& text, const SearchOptions& options) {
    const auto report = search(load(text), options);
    return report ? "" : report.error().message + ", " + report.error().hint;
  };
  EXPECT_THAT(error(kHidden, {.capabilities = {"reed"}}), HasSubstr("did you mean 'read'?"));
  EXPECT_THAT(error(kHidden, {.without = {"webb"}}), HasSubstr("did you mean 'web'?"));
  EXPECT_THAT(error("scenario: empty\nplaces: [a]\ncomponents: {web: {in: a}}\n", {}),
              HasSubstr("has no capabilities"));
  std::string broken = kHidden;
  broken += "  always: {when: {up: web}, down: web}\n";
  EXPECT_THAT(error(broken, {}), HasSubstr("although nothing fails"));
}

// A loss hits all replicas at once, so a fault that waits for the loss of some never begins.
TEST(FailureSearch, DoesNotFindWhatOnlyHalfAFailureWouldCause) {
  const v1::SearchReport report = searched(R"(
scenario: knock-on
places: [a, b]
components: {app: {replicas: 2, in: a, startup: 0s}, other: {replicas: 2, in: b, startup: 0s}}
capabilities: {use: other}
faults: {knock-on: {when: {degraded: app}, down: b}}
)",
                                           {});

  EXPECT_THAT(found(report, "use"), UnorderedElementsAre(NameSet{"b"}, NameSet{"other"}));
}

// At night, one of the two zones would be enough.
TEST(FailureSearch, TriesFailuresWhenMostRequestsCome) {
  const v1::SearchReport report = searched(R"(
scenario: evening
places: [a, b]
components: {web: {in: [a, b], replicas: 2, capacity: 100/s, startup: 0s}}
capabilities: {browse: web}
users:
  people: {rate: 300/s, uses: browse, demand: {period: 24h, points: [{at: 0h, level: 10%}, {at: 20h, level: 60%}, {at: 24h, level: 10%}]}}
)",
                                           {.max_failures = 1});

  EXPECT_THAT(found(report, "browse"),
              UnorderedElementsAre(NameSet{"a"}, NameSet{"b"}, NameSet{"web"}));
}

}  // namespace
}  // namespace chokepoint::sim
