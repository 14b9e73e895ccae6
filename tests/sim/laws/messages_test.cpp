// Laws of the messages in drawn pipelines of queues.
#include <fmt/format.h>

#include <string>

#include "tests/sim/laws/drawn_pipeline.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

class Messages : public testing::TestWithParam<int> {
 protected:
  static v1::RunRecord play(const std::string& text, const RunOptions& options = {}) {
    auto records = run_forked({{.scenario = load(text), .options = options}}, 1);
    EXPECT_TRUE(records[0]) << text;
    return *std::move(records[0]);
  }

  static double of_queue(const v1::RunRecord& record, int number, const char* name) {
    return measure(record, "component", fmt::format("q{}", number), name).value_or(0);
  }

  // Two runs draw other arrivals, so their waits differ by chance.
  void expect_same_waits(const v1::RunRecord& other) const {
    const v1::RunRecord usual = play(pipeline_.text());
    for (int number = 0; number < pipeline_.queues(); ++number) {
      const double wait = of_queue(usual, number, "lag_peak");
      EXPECT_NEAR(of_queue(other, number, "lag_peak"), wait, .1 * wait + 15)
          << "q" << number << " in\n"
          << pipeline_.text();
    }
  }

  std::uint64_t seed_ = static_cast<std::uint64_t>(GetParam());
  DrawnPipeline pipeline_{seed_};
};
INSTANTIATE_TEST_SUITE_P(Drawn, Messages, testing::Range(0, 40));

TEST_P(Messages, AcceptedOnesAreDeliveredLostOrWaiting) {
  const std::string purge = GetParam() % 2 == 0 ? "  purge: {at: 8min, empty: q0}\n" : "";
  for (const bool is_exact : {false, true}) {
    const v1::RunRecord record = play(pipeline_.text() + purge, {.exact = is_exact});
    SCOPED_TRACE(pipeline_.text() + purge + (is_exact ? "exact" : ""));
    for (int number = 0; number < pipeline_.queues(); ++number) {
      const double accepted = of_queue(record, number, "messages_accepted");
      const double delivered = of_queue(record, number, "messages_delivered");
      EXPECT_GT(accepted, 0);
      EXPECT_NEAR(accepted,
                  delivered + of_queue(record, number, "messages_lost") +
                      of_queue(record, number, "messages_waiting"),
                  1);  // the measures are rounded
      // The next stage counts for itself. Skipped time extrapolates its count from a sample.
      const double received = number + 1 < pipeline_.queues()
                                  ? of_queue(record, number + 1, "messages_accepted")
                                  : measure(record, "component", "provider", "arrived").value_or(0);
      EXPECT_GE(received, (is_exact ? 1 : .95) * delivered);
    }
    const double sent = measure(record, "capability", "send", "requested").value_or(0) -
                        measure(record, "capability", "send", "failed").value_or(0);
    EXPECT_NEAR(of_queue(record, 0, "messages_accepted"), sent, .02 * sent);
  }
}

TEST_P(Messages, LimitsThatAreNeverReachedChangeNothing) {
  expect_same_waits(play(DrawnPipeline(seed_, {.has_distant_limits = true}).text()));
}

TEST_P(Messages, AChoiceOfOneAlternativeChangesNothing) {
  expect_same_waits(play(DrawnPipeline(seed_, {.has_single_choice = true}).text()));
}

TEST_P(Messages, TheDefaultAgreesWithExactTraffic) {
  expect_same_waits(play(pipeline_.text(), {.exact = true}));
}

}  // namespace
}  // namespace chokepoint::sim
