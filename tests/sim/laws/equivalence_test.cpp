// Laws that relate two runs of one drawn system.
#include <array>
#include <numeric>

#include "tests/sim/laws/drawn_company.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

constexpr std::array<std::size_t, 6> kCompanySizes = {4, 9, 20, 45, 90, 200};
constexpr double kFivePoints = .05;  // of success, as in the overload corpus

class Equivalence : public testing::TestWithParam<int> {
 protected:
  v1::RunRecord play(const std::string& fault, const RunOptions& options = {},
                     const std::string& more = "") const {
    auto records =
        run_forked({{.scenario = load(company_.text(fault, more)), .options = options}}, 1);
    EXPECT_TRUE(records[0]) << company_.text(fault, more);
    return *std::move(records[0]);
  }

  static double failed_share(const v1::RunRecord& record, double from = 60, double to = 180) {
    const auto sum = [&](const char* metric) {
      const std::vector<double> values = column(record, "use", metric);
      const auto at = [&](double time) {
        return values.begin() + std::lround(time / record.samples().step_s());
      };
      return std::accumulate(at(from), at(to), 0.);
    };
    return 1 - sum("succeeded") / sum("requested");
  }

  DrawnCompany company_{static_cast<std::uint64_t>(GetParam()),
                        kCompanySizes[GetParam() % kCompanySizes.size()]};
};
INSTANTIATE_TEST_SUITE_P(Drawn, Equivalence, testing::Range(0, 18));

TEST_P(Equivalence, ACutEqualsAnEndlessDelay) {
  const v1::RunRecord cut = play("cut_off: a, towards: b");

  EXPECT_LT(failed_share(cut, 0, 60), .01);
  EXPECT_NEAR(failed_share(cut), failed_share(play("slow: a, towards: b, by: 10min")), kFivePoints);
}

// Chance decides whether a breaker opens once more, which can cost a whole cool-down. So with
// breakers, the means of several seeds must agree; without them, single runs must.
TEST_P(Equivalence, AnIsolatedZoneEqualsAnEndlesslySlowOne) {
  constexpr std::uint64_t kSeeds = 8;
  const auto mean = [this](const std::string& fault) {
    double sum = 0;
    for (std::uint64_t seed = 1; seed <= kSeeds; ++seed)
      sum += failed_share(play(fault, {.seed = seed, .samples_components = false}));
    return sum / kSeeds;
  };

  if (company_.has_breakers()) {
    EXPECT_NEAR(mean("cut_off: a"), mean("slow: a, by: 1h"), kFivePoints)
        << company_.text("cut_off: a");
  }
  company_.remove_breakers();
  EXPECT_NEAR(failed_share(play("cut_off: a")), failed_share(play("slow: a, by: 1h")), kFivePoints)
      << company_.text("cut_off: a");
}

TEST_P(Equivalence, ALateNeedDoesAtLeastTheHarmOfOneThatIsDown) {
  const std::string late = "by: 1min, slow: " + company_.target();

  EXPECT_GE(failed_share(play(late)),
            failed_share(play("down: " + company_.target())) - kFivePoints)
      << company_.text(late);
}

TEST_P(Equivalence, UnusedComponentsChangeNothing) {
  std::string unused;
  for (int number = 0; number < 63; ++number) {  // their names sort between the others
    unused += fmt::format(
        "  c{}-idle: {{in: a, hits: 50%, threads: 1, timeout: 10ms, retries: 1, needs: c1}}\n",
        number % 3 * 100 + number);
  }

  for (const std::string& fault :
       {std::string("down: a"), "share: 30%, failing: " + company_.target()}) {
    EXPECT_EQ(measure(play(fault), "capability", "use", "failed"),
              measure(play(fault, {}, unused), "capability", "use", "failed"))
        << fault;
  }
}

TEST_P(Equivalence, TheDefaultAgreesWithExactTraffic) {
  const std::array<std::string, 5> faults = {
      "down: a", "by: 300ms, slow: " + company_.target(), "busy: people, by: 5x",
      "share: 30%, failing: " + company_.target(), "by: 10x, slow: " + company_.target() + "/0"};
  const std::string& fault = faults[GetParam() % faults.size()];
  const v1::RunRecord usual = play(fault);
  const v1::RunRecord exact = play(fault, {.exact = true});

  EXPECT_NEAR(failed_share(usual), failed_share(exact), kFivePoints) << company_.text(fault);
  EXPECT_NEAR(failed_share(usual, 180, 240), failed_share(exact, 180, 240), kFivePoints)
      << company_.text(fault);
}

TEST_P(Equivalence, ComputedPartsHaveTheLoadAndResponseTimesOfSimulatedOnes) {
  const v1::RunRecord usual = play("busy: people, by: 1.2x");
  const v1::RunRecord exact = play("busy: people, by: 1.2x", {.exact = true});
  const auto ratio = [&](const char* scope, const std::string& subject, const char* name) {
    return measure(usual, scope, subject, name).value_or(0) /
           measure(exact, scope, subject, name).value_or(0);
  };

  EXPECT_NEAR(ratio("component", "c1", "arrived"), 1, .1);
  EXPECT_NEAR(ratio("capability", "use", "response_p50"), 1, .25);
}

}  // namespace
}  // namespace chokepoint::sim
