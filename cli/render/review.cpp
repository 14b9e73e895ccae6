#include "cli/render/review.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <limits>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "analysis/failures/failures.h"
#include "analysis/judge/harm.h"
#include "analysis/remedies/finding_fixes.h"
#include "analysis/review/event_table.h"
#include "analysis/review/identity.h"
#include "analysis/review/listing.h"
#include "analysis/trust/theft_words.h"
#include "analysis/words/titles.h"
#include "cli/render/changes.h"
#include "cli/render/event_table.h"
#include "cli/render/finding_rows.h"
#include "cli/render/game_day_review.h"
#include "cli/render/remedy_text.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

constexpr std::ptrdiff_t kScreenLines = 40;
constexpr std::ptrdiff_t kReviewLines = 37;  // leaves room for the prompt and an import's notes
constexpr std::size_t kLabelWidth = 12;
constexpr std::size_t kUnlimited = std::numeric_limits<std::size_t>::max();

// How much of a review is shown.
struct ReviewDetail {
  std::size_t findings;
  std::size_t remedies;   // 0: only the first finding shows its fix; above 1: assumptions too
  std::size_t lines;      // of each of its fields
  std::size_t row_lines;  // of each row of the table
  std::size_t questions;
  std::size_t singles;  // rows of the table of single replicas
};

constexpr ReviewDetail kFullDetail = {kUnlimited, kUnlimited, kUnlimited,
                                      kUnlimited, kUnlimited, 0};
constexpr ReviewDetail kLeastDetail = {1, 0, 1, 1, 0, 3};

// The first that fits the screen is chosen.
constexpr std::array<ReviewDetail, 10> kDetails = {{{5, 3, 4, 4, 3, 20},
                                                    {5, 1, 3, 3, 3, 12},
                                                    {4, 1, 2, 3, 3, 12},
                                                    {3, 1, 2, 3, 2, 10},
                                                    {3, 1, 2, 2, 1, 8},
                                                    {3, 1, 1, 2, 1, 8},
                                                    {3, 0, 1, 2, 1, 6},
                                                    {2, 0, 1, 2, 0, 6},
                                                    {1, 0, 1, 2, 0, 6},
                                                    {1, 0, 1, 2, 0, 3}}};

// Wraps the text, and indents further lines as far as the label reaches.
std::string hanging_lines(std::string label, std::string_view text, Colour colour,
                          Tone tone = Tone::plain, std::size_t most_lines = kUnlimited) {
  std::string lines;
  for (const std::string& line : wrap(text, kLineWidth - label.size(), most_lines)) {
    lines += paint(label, Tone::dim, colour) + paint(line, tone, colour) + "\n";
    label.assign(label.size(), ' ');
  }
  return lines;
}

// As many whole clauses of a sentence as fit into so many lines of a field, and at least one.
std::string first_clauses(std::string sentence, std::size_t most_lines) {
  while (wrap(sentence, kLineWidth - kLabelWidth).size() > most_lines) {
    const std::size_t last = sentence.rfind("; ");
    if (last == std::string::npos) break;
    sentence.replace(last, std::string::npos, ".");
  }
  return sentence;
}

bool has_proposal(const v1::Finding& finding) {
  return std::ranges::any_of(finding.remedies(),
                             [](const v1::Remedy& one) { return !one.changes().empty(); });
}

std::string design_name(const v1::SearchReport& report) {
  return report.scenario() + (report.variant().empty() ? "" : ", " + report.variant());
}

class ReviewWriter {
 public:
  ReviewWriter(const v1::SearchReport& report, const ReviewDetail& detail, Colour colour)
      : report_(report),
        numbered_(sim::numbered_findings(report)),
        detail_(detail),
        shows_all_(detail.findings == kUnlimited),
        colour_(colour) {}

  std::string write() {
    for (const v1::EventVerdict& row : report_.events()) {
      if (!row.is_inherent()) said_.insert(row.reason());
    }
    const v1::Finding* opening = sim::opening_finding(report_);
    if (opening != nullptr) add_decision(*opening);
    text_ +=
        hanging_lines("", design_name(report_) + ": " + report_.summary(), colour_, Tone::strong);
    text_ += "\n" +
             event_table_text({{"", &report_.events(), &report_}}, detail_.row_lines, colour_) +
             "\n";
    text_ += game_day_review_text(report_, colour_);
    sim::FindingList listed = sim::listed_findings(report_);
    // Guesses are shown as findings only where there are no facts.
    const bool has_facts = std::ranges::any_of(report_.findings(), [](const v1::Finding& one) {
      return sim::is_distinct_weakness(one) && !sim::is_service_outage(one);
    });
    const std::string services = shows_all_ ? "" : sim::service_outages_text(report_);
    if (!services.empty()) {
      std::erase_if(listed, [](const v1::Finding* one) {
        return sim::is_service_outage(*one) && one->question().empty();
      });
    }
    const char* more = listed.empty() ? "" : " These need your answer:";
    if (std::ranges::none_of(report_.findings(), sim::is_distinct_weakness)) {
      text_ += hanging_lines("", report_.headline() + more, colour_, Tone::strong);
    } else if (!has_facts && !services.empty()) {
      text_ += hanging_lines("", std::string("No weakness of your own parts is confirmed.") + more,
                             colour_, Tone::strong);
    }
    if (!shows_all_) singles_ = sim::single_replica_findings(report_);
    if (!shows_all_ && opening != nullptr) {
      std::erase(listed, opening);
      shown_ = 1;
    }
    add_findings(listed,
                 [&](const v1::Finding& one) { return !has_facts || one.question().empty(); });
    if (has_items_) text_ += "\n";
    if (!services.empty()) add_note(services);
    add_questions(listed);
    std::erase_if(listed, [&](const v1::Finding* one) { return is_in_table(*one); });
    add_rest(listed);
    return text_;
  }

  std::string write_against_baseline(const ChangePatches& patches) {
    const v1::BaselineComparison& baseline = report_.baseline();
    const std::string variant = report_.variant().empty() ? "" : report_.variant() + ": ";
    text_ = hanging_lines("", variant + baseline.headline(), colour_, Tone::strong);
    text_ += changes_text(report_, patches, shows_all_, colour_) + "\n";
    if (!report_.events().empty() && (!baseline.compares_files() || shows_all_))
      text_ += event_table_text(event_columns(report_), detail_.row_lines, colour_) + "\n";
    text_ += game_day_review_text(report_, colour_);
    sim::FindingList listed = sim::listed_findings(report_);
    add_findings(listed, is_news);
    if (shown_ > 0) text_ += "\n";
    for (const std::string& note : baseline_notes(report_)) add_note(note);
    for (const std::string& caveat : baseline.caveats()) add_note(caveat);
    const auto changed = std::ranges::count_if(
        listed, [](const v1::Finding* one) { return !change_label(*one).empty(); });
    if (changed > 0) add_note(fmt::format("--all shows {} more that changed.", changed));
    if (const auto known = std::ssize(listed) - changed; known > 0)
      add_note(fmt::format("--all shows {} finding{} that the baseline has too.", known,
                           known == 1 ? "" : "s"));
    if (shows_all_) add_caveats();
    return text_;
  }

  std::string write_fix() {
    const v1::Fix& fix = report_.fix();
    if (fix.remedies().empty()) {
      const std::string verdict =
          fix.moves_tried() == 0 ? "No remedy applies"
                                 : fmt::format("No remedy helps ({} simulated)", fix.moves_tried());
      return verdict + ", so no variant was added.\n\n";
    }
    text_ = hanging_lines("",
                          fmt::format("Remedies proved by simulation ({} of {} tried):",
                                      fix.remedies_size(), fix.moves_tried()),
                          colour_, Tone::strong);
    for (const v1::Remedy& remedy : fix.remedies()) add_note(remedy_sentence(remedy));
    text_ += hanging_lines("", fix.cost_text(), colour_) + "\n";
    add_outcomes(false);
    add_outcomes(true);
    const auto add_names = [&](const char* lead, const auto& names) {
      if (names.empty()) return;
      text_ +=
          "\n" + hanging_lines("", fmt::format("{}: {}.", lead, fmt::join(names, ", ")), colour_);
    };
    add_names("The variant drops expectations that describe the old design",
              fix.removed_expectations());
    add_names("The variant misses expectations", fix.missed_expectations());
    return text_ + "\nWhat remains:\n";
  }

 private:
  void add_outcomes(bool are_side_effects) {
    constexpr int kOutcomesOnFirstScreen = 8;
    int count = 0;
    for (const v1::FixOutcome& outcome : report_.fix().outcomes()) {
      if (outcome.is_side_effect() != are_side_effects) continue;
      if (++count > kOutcomesOnFirstScreen && !shows_all_) continue;
      text_ += hanging_lines(are_side_effects ? "Side effect: " : "", outcome.title(), colour_,
                             Tone::strong);
      add_field("before", outcome.before().text());
      add_field("after", outcome.after().text(), are_side_effects ? Tone::bad : Tone::good);
    }
    if (count > kOutcomesOnFirstScreen && !shows_all_) {
      text_ += fmt::format("… and {} more (--all)\n", count - kOutcomesOnFirstScreen);
    }
  }

  void add_field(const char* label, std::string_view value, Tone tone = Tone::plain,
                 std::size_t least_lines = 2) {
    text_ += hanging_lines(fmt::format("{:<{}}", std::string("   ") + label, kLabelWidth), value,
                           colour_, tone, std::max(least_lines, detail_.lines));
  }
  void add_note(std::string_view note) {
    text_ +=
        hanging_lines("- ", note, colour_, Tone::plain, std::max<std::size_t>(2, detail_.lines));
  }

  bool is_in_table(const v1::Finding& finding) const {
    return !singles_.empty() && !finding.single_replica().empty();
  }

  // Removes from the list those that it shows in full. The table of single replicas stands in the
  // place of the first of them, and is never left out.
  template <class IsWanted>
  void add_findings(sim::FindingList& listed, const IsWanted& is_wanted) {
    std::erase_if(listed, [&](const v1::Finding* finding) {
      if (is_in_table(*finding)) {
        if (!has_table_) add_single_replicas();
        return false;
      }
      const bool is_shown = shows_all_ || (shown_ < detail_.findings && is_wanted(*finding));
      if (is_shown) add_finding(*finding);
      return is_shown;
    });
    if (!singles_.empty() && !has_table_) add_single_replicas();
  }

  void add_single_replicas() {
    has_table_ = true;
    start_item();
    ++shown_;
    text_ +=
        hanging_lines("", fmt::format("If one of {} single replicas is lost:", singles_.size()),
                      colour_, Tone::strong);
    const std::size_t rows =
        singles_.size() > detail_.singles + 1 ? detail_.singles : singles_.size();
    text_ += single_replica_rows(std::span(singles_).first(rows), numbered_, colour_);
    std::vector<std::string> others;
    for (const v1::Finding* finding : std::span(singles_).subspan(rows))
      others.push_back(finding->single_replica());
    if (!others.empty()) add_field("also", fmt::format("{}", fmt::join(others, ", ")));
    const auto fixed = std::ranges::find_if(singles_, &v1::Finding::has_fix);
    if (fixed != singles_.end() && *fixed != sim::opening_finding(report_) && detail_.remedies > 0)
      add_fix(**fixed, false);
  }

  void start_item() {
    if (std::exchange(has_items_, true) && detail_.remedies > 1) text_ += "\n";
  }

  // A fix is never cut off, because its end names what it costs or takes for granted. Its result
  // goes without saying if no harm is left.
  void add_fix(const v1::Finding& finding, bool is_opening) {
    if (const v1::Remedy* question = open_choice(finding))
      add_field("ask", remedy_sentence(*question), Tone::good, is_opening ? kUnlimited : 2);
    if (finding.fix().remedies().empty()) return;
    add_field("fix", fix_and_cost(finding), Tone::good, kUnlimited);
    if (is_opening || finding.has_theft() || sim::is_harmful(finding.fix().outcomes(0).after()))
      add_field("then", finding.decision().then(), Tone::plain, kUnlimited);
  }

  void add_all_remedies(const v1::Finding& finding) {
    for (const v1::Remedy* remedy : all_remedies(finding)) {
      if (remedy->is_proved()) add_field("fix", remedy_sentence(*remedy), Tone::good);
    }
    if (!finding.decision().cost().empty()) add_field("cost", finding.decision().cost());
    if (!finding.decision().then().empty()) add_field("then", finding.decision().then());
    for (const v1::Remedy* remedy : all_remedies(finding)) {
      if (!remedy->is_proved())
        add_field(remedy->changes().empty() ? "ask" : "untested", remedy_sentence(*remedy));
    }
  }

  void add_assumptions(const v1::Finding& finding) {
    std::size_t count = 1;
    for (const std::string& assumption : finding.assumptions()) {
      if (count < detail_.remedies && (said_.insert(assumption).second || shows_all_)) {
        add_field("assumes", assumption, Tone::warning);
        ++count;
      }
    }
  }

  // With `shows_all`, the finding follows in full.
  void add_decision(const v1::Finding& finding) {
    constexpr std::size_t kLinesOfCause = 3;
    const bool has_what = !finding.decision().what().empty();
    // Readers take an opening without a number for the first finding.
    const bool is_first = !numbered_.empty() && numbered_.front() == &finding;
    text_ += hanging_lines(is_first ? "" : number_label(numbered_, finding),
                           has_what ? finding.decision().what() : finding.title(), colour_,
                           Tone::strong) +
             "\n";
    if (!has_what) add_field("harm", finding.harm().text(), Tone::bad, kLinesOfCause);
    if (const std::string why = located_cause(finding); !why.empty())
      add_field("why", why, Tone::plain, kUnlimited);
    if (const std::string also = same_cause_titles(report_, finding);
        !also.empty() && detail_.lines > 1 && !shows_all_)
      add_field("also if", also);
    if (finding.has_theft() && !shows_all_) add_theft_fields(finding);
    add_fix(finding, true);
    if (!shows_all_) add_assumptions(finding);
    text_ += "\n";
  }

  void add_theft_fields(const v1::Finding& finding) {
    if (const std::string others = sim::other_ways_text(finding); !others.empty())
      add_field("also if", others);
    const std::string freeze = sim::freeze_text(*sim::count_of(report_, finding.theft().vaults(0)));
    if (!freeze.empty() && said_.insert(freeze).second) add_field("freeze", freeze);
  }

  void add_finding(const v1::Finding& finding) {
    start_item();
    const bool is_guess = !finding.question().empty();
    const std::string title = finding.title() + (is_guess ? ", unconfirmed" : "");
    const std::string where = origin_text(finding.location());
    const std::string label = number_label(numbered_, finding);
    ++shown_;
    const bool fits =
        !where.empty() && label.size() + width_of(title) + width_of(where) + 3 <= kLineWidth;
    text_ += hanging_lines(label, fits ? fmt::format("{} ({})", title, where) : title, colour_,
                           Tone::strong, detail_.lines);
    add_field("harm", first_clauses(finding.harm().text(), detail_.lines), Tone::bad);
    if (const std::string change = change_label(finding); !change.empty()) {
      const std::string& before = finding.baseline().harm().text();
      add_field("change", before.empty() ? change : change + "; before: " + before, Tone::warning);
    }
    if (finding.has_acceptance()) add_field("accepted", acceptance_text(finding.acceptance()));
    if (!finding.cause().empty()) add_field("cause", first_clauses(finding.cause(), detail_.lines));
    if (!fits && !where.empty()) add_field("where", where);
    if (const std::string also = same_cause_titles(report_, finding);
        !also.empty() && detail_.lines > 1)
      add_field("also if", also);
    if (finding.has_theft()) add_theft_fields(finding);
    if (is_guess && (said_.insert(finding.question()).second || shows_all_))
      add_field("ask", finding.question(), Tone::warning);
    if (shows_all_) {
      add_all_remedies(finding);
    } else if (detail_.remedies > 0) {
      add_fix(finding, false);
    }
    if (!is_guess) add_assumptions(finding);
  }

  // For the events about which the table asks nothing.
  void add_questions(const std::vector<const v1::Finding*>& listed) {
    std::size_t count = 0;
    for (const v1::Finding* finding : listed) {
      const v1::EventVerdict* row = sim::row_of(report_, finding->event());
      const bool is_asked = row != nullptr && row->answer() == v1::ANSWER_UNKNOWN;
      if (finding->question().empty() || is_asked || count == detail_.questions ||
          !said_.insert(finding->question()).second)
        continue;
      add_note("Open question: " + finding->question());
      ++count;
    }
  }

  void add_rest(const std::vector<const v1::Finding*>& listed) {
    if (!shows_all_ && !report_.vaults().empty()) add_note(sim::kSeparatePartiesNote);
    if (!report_.has_fix() && std::ranges::any_of(report_.findings(), has_proposal))
      add_note("--fix NAME tests all remedies together, and adds those that help as a variant.");
    if (shows_all_) {
      add_caveats();
    } else if (!report_.unused().empty()) {
      constexpr std::size_t kMostUnused = 8;
      add_note(fmt::format(
          "Not judged, because no capability needs them: {}.",
          sim::short_list({report_.unused().begin(), report_.unused().end()}, kMostUnused)));
    }
    std::vector<std::string> names;
    for (const v1::Finding& finding : report_.findings()) {
      if (!finding.is_inherent() || finding.has_theft()) continue;
      const std::string& name = finding.failures(0).name();
      const bool is_ranked_too =
          std::ranges::count(report_.findings(), "component:" + name, &v1::Finding::id) > 0 &&
          finding.failures(0).kind() != sim::kinds::kComponent;
      if (!is_ranked_too) names.push_back(name);
    }
    if (!names.empty()) {
      add_note(fmt::format("Not ranked: losing all of {} at once.",
                           sim::any_of_list(names, shows_all_ ? names.size() : 2)));
    }
    if (shows_all_) return;
    const std::string count = report_.is_abridged() ? "" : fmt::format("{} ", listed.size());
    const char* plural = listed.size() > 1 || count.empty() ? "s" : "";
    const std::string more = listed.empty() ? "" : fmt::format("{}more finding{}, ", count, plural);
    add_note(fmt::format(
        "--all shows {}{}, and all assumptions.", more,
        report_.candidates().empty() ? "what freezes each vault" : "pairs of failures"));
  }

  void add_caveats() {
    for (const std::string& caveat : report_.caveats()) add_note(caveat);
  }

  const v1::SearchReport& report_;
  sim::FindingList numbered_;
  ReviewDetail detail_;
  bool shows_all_;
  Colour colour_;
  std::set<std::string> said_;  // questions and assumptions
  std::size_t shown_ = 0;       // findings
  sim::FindingList singles_;
  bool has_table_ = false;  // of the single replicas
  bool has_items_ = false;  // numbered ones
  std::string text_;
};

std::string fitted_review(const v1::SearchReport& report, bool shows_all, Colour colour,
                          const std::string& import_command, const auto& write) {
  const bool hides_questions =
      !shows_all && report.has_baseline() && report.baseline().new_unknowns().empty();
  std::string advice = hides_questions ? "" : draft_advice(report, import_command);
  if (!advice.empty()) advice = hanging_lines("- ", advice, colour);
  if (!advice.empty() && !import_command.empty()) advice += "  " + import_command + "\n";
  if (shows_all) return write({report, kFullDetail, colour}) + advice;
  std::string text;
  for (const ReviewDetail& detail : kDetails) {
    text = write({report, detail, colour}) + advice;
    if (std::ranges::count(text, '\n') <= kReviewLines) break;
  }
  if (std::ranges::count(text, '\n') <= kScreenLines) return text;
  return write({report, kLeastDetail, colour}) + advice;
}

}  // namespace

std::string review_text(const v1::SearchReport& report, bool shows_all, Colour colour,
                        const std::string& import_command) {
  return fitted_review(report, shows_all, colour, import_command,
                       [](ReviewWriter one) { return one.write(); });
}

std::string designs_review_text(const std::vector<v1::SearchReport>& reports, Colour colour) {
  const std::vector<EventColumn> columns = event_columns(reports);
  std::string text =
      paint(fmt::format("{}: {} designs", reports.front().scenario(), reports.size()), Tone::strong,
            colour) +
      "\n\n" + event_table_text(columns, kUnlimited, colour) + "\n";
  if (const std::string prices = design_prices(reports); !prices.empty())
    text += hanging_lines("", prices, colour) + "\n";
  for (std::size_t index = 0; index < reports.size(); ++index)
    text += game_day_review_text(reports[index], colour, columns[index].design + ": ");
  for (std::size_t index = 0; index < reports.size(); ++index)
    text += hanging_lines("", columns[index].design + ": " + reports[index].headline(), colour);
  return text;
}

std::string baseline_text(const v1::SearchReport& report, bool shows_all, Colour colour,
                          const std::string& import_command, const ChangePatches& patches) {
  return fitted_review(report, shows_all, colour, import_command,
                       [&](ReviewWriter one) { return one.write_against_baseline(patches); });
}

std::string fix_text(const v1::SearchReport& report, bool shows_all, Colour colour,
                     const std::string& import_command) {
  const ReviewDetail& detail = shows_all ? kFullDetail : kDetails.front();
  return ReviewWriter(report, detail, colour).write_fix() +
         review_text(report, shows_all, colour, import_command);
}

}  // namespace chokepoint::cli
