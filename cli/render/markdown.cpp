#include "cli/render/markdown.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "analysis/gate/baseline.h"
#include "analysis/play/words/condition_words.h"
#include "analysis/search/review/listing.h"
#include "base/escape.h"
#include "cli/render/changes.h"
#include "cli/render/event_table.h"
#include "cli/render/judgement.h"
#include "cli/render/markdown_text.h"
#include "cli/render/remedy_text.h"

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

std::string markdown_detail(std::string_view label, const std::string& text) {
  return text.empty() ? "" : fmt::format("  - {}: {}\n", label, markdown_literal(text));
}

std::string markdown_finding(const v1::SearchReport& report, const v1::Finding& finding) {
  const std::string label = change_label(finding);
  std::string text = fmt::format("- **{}**{}\n", markdown_literal(finding.title()),
                                 label.empty() ? "" : " (" + label + ")");
  text += markdown_detail("Harm", finding.harm().text());
  if (!label.empty()) text += markdown_detail("Before", finding.baseline().harm().text());
  if (finding.has_acceptance())
    text += markdown_detail("Accepted", acceptance_text(finding.acceptance()));
  text += markdown_detail("Cause", finding.cause());
  text += markdown_detail("Where", origin_text(finding.location()));
  text += markdown_detail("Also if", same_cause_titles(report, finding));
  text += markdown_detail("Question", finding.question());
  text += markdown_detail("Fix", fix_and_cost(finding));
  text += markdown_detail("Then", finding.decision().then());
  for (const v1::Remedy* remedy : all_remedies(finding)) {
    if (!remedy->is_proved())
      text += markdown_detail(remedy_label(*remedy), remedy_sentence(*remedy));
  }
  for (const std::string& assumed : finding.assumptions()) {
    if (text.size() >= kMaxListBytes) return text + "  - and more, which `--json` lists\n";
    text += markdown_detail("Assumes", assumed);
  }
  return text;
}

std::string markdown_decision(const v1::SearchReport& report, const v1::Finding& finding) {
  std::string text = fmt::format("\n**{}**\n\n", markdown_literal(finding.summary()));
  const auto add = [&](const char* label, const std::string& value) {
    if (!value.empty()) text += fmt::format("- {}: {}\n", label, markdown_literal(value));
  };
  add("Why", located_cause(finding));
  add("Also if", same_cause_titles(report, finding));
  add("Fix", fix_and_cost(finding));
  add("Then", finding.decision().then());
  if (const v1::Remedy* question = open_choice(finding))
    add("Question", remedy_sentence(*question));
  for (const std::string& assumed : finding.assumptions()) {
    if (text.size() >= kMaxListBytes) return text + "- and more, which `--json` lists\n";
    add("Assumes", assumed);
  }
  return text;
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

std::string markdown_after_answer(const v1::EventVerdict& cell, bool shows_conditions) {
  const std::string outcome = markdown_cell(cell.outcome());
  const std::string clause =
      markdown_cell(sim::conditions_clause(cell.answer(), cell.conditions()));
  return (outcome.empty() ? "" : ": " + outcome) +
         (clause.empty() || !shows_conditions ? "" : "; " + clause);
}

// The last column gets its reasons, unless the columns are different variants.
std::string markdown_table(const std::vector<EventColumn>& columns, bool has_reasons) {
  const std::vector<EventRow> rows = event_rows(columns);
  if (rows.empty()) return {};
  std::string text = "\n| event |";
  std::string rule = "|---|";
  for (const EventColumn& column : columns) {
    text += fmt::format(" {} |", column.design.empty() ? "answer" : markdown_cell(column.design));
    rule += "---|";
  }
  text += (has_reasons ? " why |\n" : "\n") + rule + (has_reasons ? "---|\n" : "\n");
  for (const EventRow& row : rows) {
    text += fmt::format("| {} |", row.title);
    for (std::size_t index = 0; index < columns.size(); ++index) {
      const v1::EventVerdict* cell = row.cells[index];
      if (cell == nullptr) {
        text += " does not apply |";
        continue;
      }
      text += fmt::format(" {0}{1}{0}{2} |", cell->answer() == v1::ANSWER_HOLDS ? "" : "**",
                          judged_cell(cell->answer()).text,
                          markdown_after_answer(*cell, columns[index].shows_conditions()));
    }
    const v1::EventVerdict* last = row.cells.back();
    if (has_reasons)
      text += fmt::format(" {} |", last == nullptr ? "" : markdown_cell(located_reason(*last)));
    text += "\n";
  }
  return text;
}

std::string markdown_singles(const sim::FindingList& singles, std::size_t budget) {
  if (singles.empty()) return {};
  std::string text = "\n| single replica | its loss | where |\n|---|---|---|\n";
  std::size_t shown = 0;
  for (; shown < singles.size() && text.size() < budget; ++shown) {
    const v1::Finding& finding = *singles[shown];
    text += fmt::format("| {} | {} | {} |\n", markdown_cell(finding.single_replica()),
                        markdown_cell(sim::short_harm(finding)),
                        markdown_cell(origin_text(finding.location())));
  }
  if (shown < singles.size())
    text += fmt::format("| and {} more, which `--json` lists | | |\n", singles.size() - shown);
  return text;
}

std::string markdown_game_days(const v1::SearchReport& report) {
  if (!report.has_game_days()) return {};
  const v1::GameDayReview& review = report.game_days();
  std::string text = fmt::format("\n**{}**\n\n", markdown_literal(review.summary()));
  const auto add = [&](const std::string& line) { text += "- " + markdown_literal(line) + "\n"; };
  for (const v1::EventVerdict& row : report.events()) {
    if (row.has_game_day()) add(row.title() + ": " + row.game_day().text());
  }
  for (const std::string& one : review.ignored()) add(one);
  if (!review.next_command().empty()) add(review.next_reason() + " Run: " + review.next_command());
  return text;
}

// The lines of a diff begin with a sign, so none can end its fence.
std::string markdown_patch(const std::vector<std::string>& patch) {
  std::string text = markdown_detail("Patch", patch.front());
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
         markdown_list(open, budgets.open) + markdown_game_days(report) +
         markdown_folded("More", rest, budgets.folded);
}

std::string markdown_report(const v1::SearchReport& report, const ChangePatches& patches,
                            const ListBudgets& budgets) {
  if (report.baseline().compares_files()) return markdown_changes(report, patches, budgets);
  std::vector<std::string> open;
  std::vector<std::string> known;
  std::vector<std::string> guesses;
  const sim::FindingList singles =
      report.has_baseline() ? sim::FindingList() : sim::single_replica_findings(report);
  std::vector<std::string> single_details;
  for (const v1::Finding* finding : singles)
    single_details.push_back(markdown_finding(report, *finding));
  const sim::FindingList first = sim::first_findings(report);
  const v1::Finding* opening = report.has_baseline() || first.empty() ? nullptr : first.front();
  for (const v1::Finding* finding : sim::listed_findings(report)) {
    if (finding == opening || std::ranges::count(singles, finding) > 0) continue;
    const bool is_open = report.has_baseline() ? is_news(*finding) : finding->question().empty();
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
  return fmt::format("## Chokepoint: {}\n{}\n**Result:** {}\n",
                     markdown_literal(report.scenario() + variant),
                     opening == nullptr ? "" : markdown_decision(report, *opening),
                     markdown_literal(headline)) +
         markdown_table(event_columns(report), true) + markdown_game_days(report) +
         markdown_singles(singles, budgets.open) + markdown_list(open, budgets.open) +
         markdown_folded("Single replicas, with remedies", single_details, budgets.folded) +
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
  std::string overview;
  if (is_side_by_side) {
    overview =
        "## Chokepoint: all designs\n" + markdown_table(event_columns(reports), false) + "\n";
    if (const std::string prices = design_prices(reports); !prices.empty())
      overview += markdown_literal(prices) + "\n\n";
  }
  const bool is_review = !reports.empty() && !reports.front().baseline().compares_files();
  std::string advice = !is_review ? "" : draft_advice(reports.front(), import_command);
  if (!advice.empty()) advice = "\n" + markdown_literal(advice + " " + import_command) + "\n";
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
