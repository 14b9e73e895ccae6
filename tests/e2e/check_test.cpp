#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>

#include "chokepoint/v1/page.pb.h"
#include "tests/cli/temporary_folder.h"
#include "tests/e2e/process.h"
#include "tests/printed_result.h"

namespace chokepoint::e2e {
namespace {

using cli::testing::content_of;
using cli::testing::names_in;
using cli::testing::TemporaryFolder;
using cli::testing::write_text;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

std::string ten_mistakes() { return source("tests/e2e/ten_mistakes.yaml"); }

long positioned_errors(const std::string& text) {
  const std::regex error(R"(ten_mistakes\.yaml:\d+:\d+: error: )");
  return std::distance(std::sregex_iterator(text.begin(), text.end(), error), {});
}

TEST(Check, SaysThatAFileIsValidAndHowManyVariantsItHas) {
  const Outcome outcome = chokepoint({"check", starter()});

  EXPECT_EQ(outcome.exit, 0);
  EXPECT_EQ(outcome.out, starter() + ": ok (1 variant)\n");
  EXPECT_EQ(outcome.err, "");
}

TEST(Check, AcceptsTheIncidentWithItsEightVariants) {
  const Outcome outcome = chokepoint({"check", incident()});

  EXPECT_EQ(outcome.exit, 0);
  EXPECT_THAT(outcome.out, HasSubstr("ok (8 variants)"));
}

TEST(Check, ReportsTenMistakesAtOnce) {
  const Outcome outcome = chokepoint({"check", ten_mistakes()});

  EXPECT_EQ(outcome.exit, 2);
  EXPECT_EQ(outcome.out, "");
  EXPECT_EQ(positioned_errors(outcome.err), 10) << outcome.err;
}

TEST(Check, GivesMistakesAsData) {
  const Outcome outcome = chokepoint({"check", ten_mistakes(), starter(), "--json"});

  v1::Mistakes found;
  ASSERT_TRUE(parse_printed(outcome.out, &found).ok());
  EXPECT_EQ(outcome.exit, 2);
  EXPECT_EQ(outcome.err, "");
  const auto errors = std::count_if(found.mistakes().begin(), found.mistakes().end(),
                                    [](const v1::Mistake& one) { return !one.is_remark(); });
  EXPECT_EQ(errors, 10);
  EXPECT_GT(found.mistakes(0).line(), 0);
  EXPECT_THAT(found.mistakes(0).file(), HasSubstr("ten_mistakes.yaml"));
}

TEST(Check, GoesOnToTheNextFileAfterABadOne) {
  const Outcome outcome = chokepoint({"check", ten_mistakes(), starter()});

  EXPECT_EQ(outcome.exit, 2);
  EXPECT_EQ(outcome.out, starter() + ": ok (1 variant)\n");
}

TEST(Check, ReadsStandardInput) {
  const Outcome outcome = chokepoint({.arguments = {"check", "-"}, .input = content_of(starter())});

  EXPECT_EQ(outcome.exit, 0);
  EXPECT_EQ(outcome.out, "<stdin>: ok (1 variant)\n");
}

TEST(Check, NamesStandardInputInErrors) {
  const Outcome outcome = chokepoint({.arguments = {"check", "-"}, .input = "scenario: 1 2\n"});

  EXPECT_EQ(outcome.exit, 2);
  EXPECT_THAT(outcome.err, HasSubstr("<stdin>"));
}

TEST(Check, RefusesAFileThatIsNotThere) {
  const Outcome outcome = chokepoint({"check", "/no/such/file.yaml"});

  EXPECT_EQ(outcome.exit, 2);
  EXPECT_THAT(outcome.err, HasSubstr("/no/such/file.yaml"));
}

TEST(Run, WritesNothingForAFileWithTenMistakes) {
  const TemporaryFolder folder;

  const Outcome outcome = chokepoint({"run", ten_mistakes(), "--out", folder / "run"});

  EXPECT_EQ(outcome.exit, 2);
  EXPECT_EQ(outcome.out, "");
  EXPECT_EQ(positioned_errors(outcome.err), 10);
  EXPECT_THAT(names_in(folder.path()), IsEmpty());
}

// An expectation that fails anyway proves nothing about the change.
TEST(Check, FalsifiesOnlyExpectationsThatAreMetWithoutTheChange) {
  const std::string text = R"(scenario: crash
horizon: 1h
components: {db: {startup: 0s}}
capabilities: {load: db}
users: {people: {rate: 20/s, uses: load}}
faults: {crash: {at: 10min, for: 10min, down: db}}
expect: {long: {outage: load, is: LENGTH, falsified_by: [faults.crash=null]}}
)";
  const TemporaryFolder folder;
  const auto falsified = [&](const std::string& length) {
    std::string changed = text;
    changed.replace(changed.find("LENGTH"), 6, length);
    const std::string path = (folder / "crash.yaml").string();
    write_text(path, changed);
    return chokepoint({"check", "--falsify", path});
  };

  EXPECT_EQ(falsified("9min..11min").exit, 0);
  const Outcome missed = falsified("1h");
  EXPECT_EQ(missed.exit, 1);
  EXPECT_THAT(missed.out, HasSubstr("missed without any change"));
}

}  // namespace
}  // namespace chokepoint::e2e
