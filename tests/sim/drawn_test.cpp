// Scenarios that nobody thought of. CHOKEPOINT_DRAWN=1000 draws others than usual.
#include <sys/resource.h>

#include <cstdlib>

#include "sim/in_children.h"
#include "tests/further.h"
#include "tests/sim/drawn_scenario.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

// What is wrong with its runs; empty: nothing. The second one has updates that nobody needs.
std::string complaint_about(std::uint64_t seed) {
  const DrawnScenario drawn(seed);
  const auto simulate = [&](std::size_t which) {
    constexpr rlimit kProcessorSeconds = {.rlim_cur = 60, .rlim_max = 60};
    setrlimit(RLIMIT_CPU, &kProcessorSeconds);
    const RunOptions options{
        .seed = seed, .at_random = seed % 2 == 0, .update_every = which == 0 ? 0 : 7.3};
    return run(drawn.scenario(), options).SerializeAsString();
  };
  std::vector<std::string> records;
  std::string complaint;
  in_children(2, 1, simulate, [&](std::size_t, const Result<std::string>& record) {
    if (record) records.push_back(*record);
    if (!record) complaint = "a run " + record.error().message;
    return static_cast<bool>(record);
  });
  if (complaint.empty() && records[0] != records[1]) complaint = "the second run is another one";
  return complaint.empty() ? "" : complaint + "\n" + drawn.in_words();
}

TEST(DrawnScenarios, RunToTheirEndAndGiveTheSameAgain) {
  const char* first = std::getenv("CHOKEPOINT_DRAWN");
  const std::uint64_t begins = first == nullptr ? 1 : std::strtoull(first, nullptr, 10);
  in_children(
      usual_or_further(60, 200), 2,
      [&](std::size_t index) { return complaint_about(begins + index); },
      [&](std::size_t index, const Result<std::string>& complaint) {
        const std::string text = complaint ? *complaint : complaint.error().message;
        EXPECT_TRUE(text.empty()) << "seed " << begins + index << ": " << text;
        return true;
      });
}

}  // namespace
}  // namespace chokepoint::sim
