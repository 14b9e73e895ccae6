#include "cli/render/markdown.h"

#include <gmock/gmock.h>

#include <string>
#include <vector>

namespace chokepoint::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr std::size_t kGitHubLimit = 65536;

std::vector<v1::SearchReport> variants_with(int variants, int findings) {
  std::vector<v1::SearchReport> reports;
  for (int variant = 0; variant < variants; ++variant) {
    v1::SearchReport& report = reports.emplace_back();
    report.set_scenario("shop");
    report.set_variant("v" + std::to_string(variant));
    for (int number = 0; number < findings; ++number) {
      v1::Finding& finding = *report.add_findings();
      finding.set_title(report.variant() + " loses " + std::to_string(number));
      finding.set_cause(std::string(300, 'c'));
      report.add_caveats(std::string(300, 'n'));
    }
  }
  return reports;
}

TEST(FindingsMarkdown, LeavesNothingOutOfAShortReport) {
  EXPECT_THAT(findings_markdown(variants_with(6, 5)), Not(HasSubstr("more")));
}

TEST(FindingsMarkdown, OpensWithTheTableBesideThatOfTheBaseline) {
  std::vector<v1::SearchReport> reports = variants_with(1, 1);
  v1::EventVerdict& before = *reports[0].mutable_baseline()->add_events();
  before.set_event("zone");
  before.set_answer(v1::ANSWER_HOLDS);
  v1::EventVerdict& now = *reports[0].add_events() = before;
  now.set_answer(v1::ANSWER_UNKNOWN);
  now.set_reason("a|b or @c|d?");
  EXPECT_THAT(findings_markdown(reports),
              HasSubstr("| event | baseline | now | why |\n|---|---|---|---|\n"
                        "| a zone is lost | holds | unknown | a\\|b or `@c\\|d?` |\n"));
}

TEST(FindingsMarkdown, SharesOneCommentAmongAllVariants) {
  const std::string text = findings_markdown(variants_with(6, 100));
  EXPECT_LE(text.size(), kGitHubLimit);
  EXPECT_THAT(text, HasSubstr("v0 loses 20"));
  EXPECT_THAT(text, HasSubstr("v5 loses 20"));
  EXPECT_THAT(text, HasSubstr("more, which `--json` lists"));
}

TEST(FindingsMarkdown, CountsTheVariantsThatDoNotFit) {
  const std::string text = findings_markdown(variants_with(600, 1));
  EXPECT_LE(text.size(), kGitHubLimit);
  EXPECT_THAT(text, HasSubstr("more variants"));
}

TEST(FindingsMarkdown, ShortensEndlessTexts) {
  std::vector<v1::SearchReport> reports = variants_with(1, 2);
  reports[0].set_headline(std::string(100'000, '*'));
  for (int i = 0; i < 5000; ++i) reports[0].mutable_findings(0)->add_assumptions("it is assumed");
  const std::string text = findings_markdown(reports);
  EXPECT_LE(text.size(), kGitHubLimit);
  EXPECT_THAT(text, HasSubstr("v0 loses 0"));
}

}  // namespace
}  // namespace chokepoint::cli
