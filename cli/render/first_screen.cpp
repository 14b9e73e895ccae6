#include "cli/render/first_screen.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/judge/record/reading.h"
#include "analysis/search/review/listing.h"
#include "analysis/search/words/overview.h"
#include "base/escape.h"
#include "base/shell.h"
#include "cli/render/finding_text.h"
#include "cli/render/game_day_review.h"
#include "cli/render/remedy_text.h"
#include "cli/render/screen_items.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

constexpr std::ptrdiff_t kFirstScreenLines = 20;

// The order in which items get their room.
enum class Priority : std::uint8_t {
  always,
  guess,
  why,
  tested_line,
  fix,
  passed,
  load,
  second_reason,
  edit,
  first_question,
  rest,
};

class FirstScreen {
 public:
  FirstScreen(const v1::SearchReport& report, const ReviewedFile& file, Colour colour)
      : report_(report), overview_(report.overview()), file_(file), colour_(colour) {}

  std::string write() {
    add(Priority::always, review_heading(report_, file_, colour_));
    items_.end_paragraph();
    for (const std::string& id : overview_.listed()) add_listed(*sim::finding_with_id(report_, id));
    const int list = items_.end_paragraph();
    const v1::Finding* explained = sim::finding_with_id(report_, overview_.explained());
    if (explained != nullptr) add_explanation(*explained);
    items_.end_paragraph();
    add_rest();
    add_next(explained);
    items_.fit(kFirstScreenLines);
    return items_.text(0, list) +
           (report_.has_game_days() ? "\n" + game_day_review_text(report_, colour_) : "\n") +
           items_.text(list + 1);
  }

 private:
  int add(Priority priority, std::string lines, int needs = -1) {
    return items_.add(static_cast<int>(priority), std::move(lines), needs);
  }

  int add_labelled(Priority priority, const std::string& label, const std::string& text,
                   Tone tone = Tone::plain) {
    return text.empty() ? -1 : add(priority, hanging_lines(label, text, colour_, tone));
  }

  void add_listed(const v1::Finding& finding) {
    const std::string accepted = finding.has_acceptance() ? " This risk is accepted." : "";
    add(Priority::always,
        hanging_lines(number_label(finding), finding.summary() + accepted, colour_, Tone::strong));
    for (const std::string& guess : finding.guesses()) {
      if (!guesses_.insert(guess).second) continue;
      std::vector<std::string> numbers;  // of the listed findings that rest on it
      for (const std::string& id : overview_.listed()) {
        const v1::Finding& one = *sim::finding_with_id(report_, id);
        if (std::ranges::count(one.guesses(), guess) > 0)
          numbers.push_back(std::to_string(one.number()));
      }
      add_labelled(
          &guess == &finding.guesses(0) ? Priority::guess : Priority::rest,
          numbers.size() > 1 ? "   Assumed in " + findings::listed(numbers) + ": " : "   Assumed: ",
          guess, Tone::warning);
    }
  }

  void add_explanation(const v1::Finding& finding) {
    const std::string label =
        finding.number() > 0 ? fmt::format("Why {} happens: ", finding.number()) : "Why: ";
    const std::string lead = finding.reasons().empty() ? finding.cause() : finding.chain_text();
    std::string why = lead.empty()
                          ? paint(label.substr(0, label.size() - 1), Tone::dim, colour_) + "\n"
                          : hanging_lines(label, lead, colour_);
    const std::vector<std::string> reasons = reason_lines(finding, "  ", colour_);
    if (!reasons.empty()) why += reasons.front();
    const int first = lead.empty() && reasons.empty() ? -1 : add(Priority::why, std::move(why));
    const auto tested = std::ranges::find_if(finding.reasons(), &v1::Reason::has_harm);
    for (std::size_t index = 1; index < reasons.size(); ++index) {
      const bool is_first_tested = std::cmp_equal(index, tested - finding.reasons().begin());
      add(is_first_tested ? Priority::tested_line
          : index == 1    ? Priority::second_reason
                          : Priority::rest,
          reasons[index], first);
    }
    if (finding.fix().remedies().empty()) return;
    // The edit stands between the fix and its test, which share one fate.
    const int fix =
        add(Priority::fix, hanging_lines("Fix: ", fix_and_cost(finding), colour_, Tone::good));
    if (std::string edit = edit_lines(finding.fix(), "  ", colour_); !edit.empty())
      add(Priority::edit, std::move(edit), fix);
    add(Priority::fix, hanging_lines("  Tested: ", finding.decision().then(), colour_), fix);
  }

  void add_rest() {
    const std::string assumed = overview_.conditions().empty() ? "" : " " + overview_.conditions();
    const int passed = add_labelled(Priority::passed, "Passed: ", overview_.passed() + assumed);
    // What passed is true only with its exceptions.
    if (passed >= 0 && !overview_.not_ranked().empty())
      add(Priority::passed, hanging_lines("Not counted: ", overview_.not_ranked(), colour_),
          passed);
    add_labelled(Priority::always, "Not judged: ", overview_.not_judged());
    add_labelled(Priority::load, "Load: ", overview_.load());
    const int most = std::min(overview_.questions_size(), sim::most_questions_shown(overview_));
    const std::string advice = draft_advice(report_, file_.import_command);
    int first = -1;
    for (int index = 0; index < most; ++index) {
      const int item = add_labelled(index == 0 ? Priority::first_question : Priority::rest,
                                    "Question: ", overview_.questions(index), Tone::warning);
      if (index == 0) first = item;
    }
    if (first < 0 || advice.empty()) return;
    add(Priority::first_question,
        hanging_lines("", advice, colour_) +
            (file_.import_command.empty() ? "" : "  " + file_.import_command + "\n"),
        first);
  }

  // A command stays on one line, so that it can be pasted.
  void add_next(const v1::Finding* explained) {
    const std::string command = explained == nullptr ? "" : repeat_command(file_, *explained);
    if (!command.empty()) {
      add(Priority::always,
          paint(fmt::format("Reproduce {}: ", explained->number()), Tone::dim, colour_) + command +
              "\n");
    }
    const int more = static_cast<int>(overview_.weaknesses()) - overview_.listed_size();
    std::vector<std::string> parts;
    if (more > 0) parts.emplace_back("the other weaknesses");
    if (!overview_.questions().empty()) parts.emplace_back("the other questions");
    parts.emplace_back("what was not tried");
    std::string text = "add --all for " + findings::listed(parts);
    if (explained != nullptr && !explained->fix().remedies().empty() && !report_.has_fix())
      text = fmt::format("add --all for {}, or --fix NAME to save the fixes as a variant",
                         more > 0 ? "the other weaknesses" : "the details");
    add_labelled(Priority::always, "Next: ", text + ".");
  }

  const v1::SearchReport& report_;
  const v1::Overview& overview_;
  const ReviewedFile& file_;
  Colour colour_;
  ScreenItems items_;
  std::set<std::string> guesses_;  // that are said
};

}  // namespace

std::string repeat_command(const ReviewedFile& file, const v1::Finding& finding) {
  if (file.run_command.empty() || finding.number() == 0) return "";
  if (!file.is_altered) return file.run_command + " --finding " + shell_quoted(finding.id());
  std::string command = file.run_command;
  for (const v1::Candidate& failure : finding.failures())
    command += " --failure " + shell_quoted(failure.kind() + ":" + failure.name());
  return command;
}

std::string review_heading(const v1::SearchReport& report, const ReviewedFile& file,
                           Colour colour) {
  const v1::Overview& overview = report.overview();
  return hanging_lines(
      "",
      fmt::format("{}{}: {}{}{}", file.name.empty() ? report.scenario() : escape_line(file.name),
                  report.variant().empty() ? "" : ", " + report.variant(), overview.headline(),
                  overview.method().empty() ? "" : " ", overview.method()),
      colour, Tone::strong);
}

std::string list_of_weaknesses(const v1::SearchReport& report, Colour colour) {
  std::string text = review_heading(report, {}, colour) + "\n";
  for (const v1::Finding* finding : sim::first_findings(report))
    text += hanging_lines(number_label(*finding), finding->summary(), colour, Tone::strong);
  return text;
}

std::string first_screen(const v1::SearchReport& report, const ReviewedFile& file, Colour colour) {
  return FirstScreen(report, file, colour).write();
}

}  // namespace chokepoint::cli
