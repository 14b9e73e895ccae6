#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/cli/temporary_folder.h"
#include "tests/e2e/process.h"

namespace chokepoint::e2e {
namespace {

using cli::testing::TemporaryFolder;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

// Six million requests, each simulated by itself: long enough for a bar.
constexpr const char* kLong = R"(
scenario: long
horizon: 60s
places: {zone: {}}
components:
  web: {in: zone, replicas: 1000, capacity: 1000/s}
capabilities:
  view: {needs: [web]}
users:
  many: {rate: 100000/s, uses: view}
)";

TEST(Terminal, ShowsHowFarALongRunIs) {
  const TemporaryFolder folder;
  cli::testing::write_text(folder / "long.yaml", kLong);

  const Outcome outcome =
      chokepoint_on_terminal({.arguments = {"run", folder / "long.yaml", "--exact"}});

  EXPECT_EQ(outcome.exit, 0);
  EXPECT_THAT(outcome.out, ContainsRegex("[0-9]+%  simulated [0-9.]+ s of 1 min"));
}

TEST(Terminal, ShowsNoBarInAPipe) {
  const Outcome outcome = chokepoint({.arguments = {"run", "-", "--exact"}, .input = kLong});

  EXPECT_EQ(outcome.exit, 0);
  EXPECT_EQ(outcome.err, "");
}

TEST(Terminal, ShowsColours) {
  const Outcome outcome = chokepoint_on_terminal({.arguments = {"run", starter()}});

  EXPECT_EQ(outcome.exit, 0);
  EXPECT_THAT(outcome.out, HasSubstr("\x1b[32m2 of 2 met\x1b[0m"));
}

TEST(Terminal, ShowsNoColoursWhenAskedNotTo) {
  const Outcome outcome =
      chokepoint_on_terminal({.arguments = {"run", starter()}, .environment = {{"NO_COLOR", "1"}}});

  EXPECT_THAT(outcome.out, HasSubstr("2 of 2 met"));
  EXPECT_THAT(outcome.out, Not(::testing::ContainsRegex("\x1b\\[[0-9;]*m")));
}

TEST(Terminal, ShowsNoColoursWhereTheyMeanNothing) {
  const Outcome outcome =
      chokepoint_on_terminal({.arguments = {"run", starter()}, .environment = {{"TERM", "dumb"}}});

  EXPECT_THAT(outcome.out, Not(HasSubstr("\x1b")));
}

}  // namespace
}  // namespace chokepoint::e2e
