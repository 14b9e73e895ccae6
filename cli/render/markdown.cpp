#include "cli/render/markdown.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "analysis/briefing/events.h"
#include "analysis/briefing/finding.h"
#include "analysis/briefing/review.h"
#include "analysis/gate/baseline.h"
#include "analysis/search/review/listing.h"
#include "base/escape.h"
#include "cli/render/briefing_markdown.h"
#include "cli/render/changes.h"
#include "cli/render/markdown_text.h"

namespace chokepoint::cli {
namespace {

// GitHub limits a comment to 65,536 characters. The rest is for what a workflow adds.
constexpr std::size_t kMaxCommentBytes = 64000;
constexpr std::size_t kMaxListBytes = 12000;

// A list ends after the item that reaches its budget.
struct ListBudgets {
  std::size_t open = kMaxListBytes;
  std::size_t folded = kMaxListBytes;
};

std::string markdown_finding(const v1::SearchReport& report, const v1::Finding& finding) {
  return section_markdown(briefing::finding_section(report, finding));
}

std::string markdown_paragraph(const v1::Briefing::Section& section) {
  const std::string text = section_markdown(section);
  return text.empty() ? "" : "\n" + text;
}

std::string markdown_list(const std::vector<std::string>& items, std::size_t budget) {
  std::string text;
  std::size_t shown = 0;
  while (shown < items.size() && text.size() < budget) text += items[shown++];
  if (shown < items.size()) {
    text += fmt::format("- and {} more, which `--json` lists\n", items.size() - shown);
  }
  return text.empty() ? text : "\n" + text;
}

std::string markdown_folded(std::string_view title, const std::vector<std::string>& items,
                            std::size_t budget) {
  if (items.empty()) return {};
  return fmt::format("\n<details><summary>{} ({})</summary>\n{}\n</details>\n", title, items.size(),
                     markdown_list(items, budget));
}

// The lines of a diff begin with a sign, so none can end its fence.
std::string markdown_patch(const std::vector<std::string>& patch) {
  std::string text = fmt::format("  - Patch: {}\n", markdown_literal(patch.front()));
  if (patch.size() == 1) return text;
  text += "    ```diff\n";
  for (const std::string& line : std::span(patch).subspan(1))
    text += "    " + shortened_literal(line) + "\n";
  return text + "    ```\n";
}

std::string markdown_change(const ChangeLine& line) {
  const std::string where = line.where.empty() ? "" : " " + code_span(escape_line(line.where));
  std::string text = fmt::format("- {0}{1}{0}{2}: {3}\n", line.fails ? "**" : "", line.label, where,
                                 markdown_literal(line.text));
  if (!line.fails) return text;
  for (const std::string& failure : line.failures)
    text += "  - " + markdown_literal(failure) + "\n";
  for (const std::vector<std::string>& patch : line.patches) text += markdown_patch(patch);
  return text;
}

// The change, and not the review of the whole design.
std::string markdown_changes(const v1::SearchReport& report, const ChangePatches& patches,
                             const ListBudgets& budgets) {
  constexpr std::size_t kMostOpenLines = 10;
  const v1::BaselineComparison& result = report.baseline();
  std::vector<std::string> open;
  std::vector<std::string> rest;
  std::set<const v1::Finding*> shown;
  for (const ChangeLine& line : change_lines(report, patches)) {
    (open.size() < kMostOpenLines || line.fails ? open : rest).push_back(markdown_change(line));
    shown.insert(line.findings.begin(), line.findings.end());
  }
  for (const v1::Finding* finding : sim::listed_findings(report)) {
    if ((sim::is_regression(*finding) || finding->has_game_day()) && !shown.contains(finding))
      open.insert(open.begin(), markdown_finding(report, *finding));
  }
  for (const std::string& caveat : result.caveats())
    rest.push_back(fmt::format("- Note: {}\n", markdown_literal(caveat)));
  const std::string variant = report.variant().empty() ? "" : ", variant " + report.variant();
  return fmt::format("**Chokepoint, {}:** {}\n", markdown_literal(report.scenario() + variant),
                     markdown_literal(result.headline())) +
         markdown_list(open, budgets.open) +
         markdown_paragraph(briefing::game_days_section(report)) +
         markdown_folded("More", rest, budgets.folded);
}

std::string markdown_report(const v1::SearchReport& report, const ChangePatches& patches,
                            const ListBudgets& budgets) {
  if (report.baseline().compares_files()) return markdown_changes(report, patches, budgets);
  std::vector<std::string> open;
  std::vector<std::string> known;
  std::vector<std::string> guesses;
  for (const v1::Finding* finding : sim::listed_findings(report)) {
    const bool is_open =
        report.has_baseline() ? briefing::is_news(*finding) : finding->question().empty();
    (is_open                 ? open
     : report.has_baseline() ? known
                             : guesses)
        .push_back(markdown_finding(report, *finding));
  }
  for (const ChangeLine& line : change_lines(report)) open.push_back(markdown_change(line));
  std::vector<std::string> resolved;
  for (const v1::Finding& finding : report.baseline().resolved()) {
    resolved.push_back(fmt::format("- **{}**\n", markdown_literal(finding.title())));
  }
  std::vector<std::string> caveats;
  for (const auto* list : {&report.baseline().caveats(), &report.caveats()}) {
    for (const std::string& caveat : *list) {
      caveats.push_back(fmt::format("- Note: {}\n", markdown_literal(caveat)));
    }
  }
  const std::string variant = report.variant().empty() ? "" : ", variant " + report.variant();
  const std::string& headline =
      report.has_baseline() ? report.baseline().headline() : report.headline();
  return fmt::format("## Chokepoint: {}\n\n**Result:** {}\n",
                     markdown_literal(report.scenario() + variant), markdown_literal(headline)) +
         markdown_list(open, budgets.open) +
         markdown_paragraph(briefing::events_section(report, true)) +
         markdown_paragraph(briefing::game_days_section(report)) +
         markdown_folded("Unknown", guesses, budgets.folded) +
         markdown_folded("No longer found", resolved, budgets.folded) +
         markdown_folded("Not worse than in the baseline", known, budgets.folded) +
         markdown_folded("Assumed or left out", caveats, budgets.folded);
}

// Appends reports while they fit, and returns their number.
std::size_t append_reports(const std::vector<v1::SearchReport>& reports,
                           const ChangePatches& patches, const ListBudgets& budgets,
                           std::string& text) {
  std::size_t shown = 0;
  for (; shown < reports.size(); ++shown) {
    const std::string next =
        (shown == 0 ? "" : "\n") + markdown_report(reports[shown], patches, budgets);
    if (text.size() + next.size() > kMaxCommentBytes) break;
    text += next;
  }
  return shown;
}

}  // namespace

// Shortens the folded lists first, then the open ones. Only then does it leave out variants.
std::string findings_markdown(const std::vector<v1::SearchReport>& reports,
                              const std::string& import_command, const ChangePatches& patches) {
  constexpr std::size_t kMostDesigns = 8;
  const bool is_side_by_side = reports.size() > 1 && reports.size() <= kMostDesigns;
  const std::string overview = is_side_by_side
                                   ? "## Chokepoint: all designs\n" +
                                         sections_markdown(briefing::designs_review(reports)) + "\n"
                                   : "";
  const bool is_review = !reports.empty() && !reports.front().baseline().compares_files();
  const std::string advice =
      is_review ? markdown_paragraph(briefing::draft_section(reports.front(), import_command)) : "";
  for (ListBudgets budgets;;) {
    std::string text = overview;
    const std::size_t shown = append_reports(reports, patches, budgets, text);
    if (shown == reports.size()) return text + advice;
    if (budgets.open == 0) {
      return text + fmt::format("\n**Not shown:** {} more variants, which `--json` lists\n",
                                reports.size() - shown);
    }
    std::size_t& budget = budgets.folded > 0 ? budgets.folded : budgets.open;
    budget = budget * 3 / 4;
  }
}

}  // namespace chokepoint::cli
