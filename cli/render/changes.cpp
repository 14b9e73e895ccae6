#include "cli/render/changes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "analysis/baseline/baseline.h"
#include "analysis/baseline/edits.h"
#include "analysis/judge/harm.h"
#include "base/escape.h"
#include "cli/render/event_table.h"
#include "cli/render/source_review.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

std::string file_and_line(const v1::Origin& location) {
  return location.file() + (location.line() == 0 ? "" : fmt::format(":{}", location.line()));
}

std::string change_verb(const v1::SourceChange& change) {
  if (change.action() == v1::CHANGE_ACTION_ADDED) return "added";
  return change.action() == v1::CHANGE_ACTION_REMOVED ? "removed" : "changed";
}

const char* class_label(const v1::SourceChange& change) {
  if (change.has_acceptance()) return "Accepted";
  if (change.change_class() == v1::CHANGE_CLASS_BROKEN) return "Broken";
  return change.change_class() == v1::CHANGE_CLASS_NOT_JUDGED ? "Not judged" : "Worse";
}

bool share_line(const v1::SourceChange& one, const v1::SourceChange& other) {
  const auto is_plain = [](const v1::SourceChange& change) {
    return change.change_class() == v1::CHANGE_CLASS_NOT_JUDGED && !change.has_acceptance() &&
           !change.attribute().empty();
  };
  return is_plain(one) && is_plain(other) && one.text() == other.text() &&
         one.location().resource() == other.location().resource() &&
         one.location().file() == other.location().file();
}

std::string resources_text(const sim::SharedEdit& edit) {
  std::vector<std::string> names;
  for (const v1::SourceChange* one : edit) names.push_back(one->location().resource());
  return sim::short_list(names, 2);
}

// "use-api needs api (line 7); api needs db (app.tf:10)"
std::string chain_text(const v1::SourceChange& change) {
  std::vector<std::string> links;
  const std::string& file = change.location().file();
  for (const v1::SourceLine& line : change.location().lines()) {
    std::string link = line.meaning().empty() ? quoted_setting(line) : line.meaning();
    if (!line.meaning().empty() && !line.value().empty()) link = quoted_setting(line) + " " + link;
    if (line.line() > 0)
      link +=
          fmt::format(" ({}{})", line.file() == file ? "line " : line.file() + ":", line.line());
    links.push_back(std::move(link));
  }
  return fmt::format("{}", fmt::join(links, "; "));
}

// What to do, and then the lines of the diff.
std::vector<std::string> patch_lines(const v1::Patch& patch) {
  std::vector<std::string> lines = {patch.result()};
  for (const v1::Hunk& hunk : patch.hunks()) {
    const auto add = [&](const char* mark, const auto& own, const auto& others) {
      for (const std::string& line : own) {
        const std::string code = bare_code(line);
        if (!code.empty() && std::ranges::count(others, code, bare_code) == 0)
          lines.push_back(mark + code);
      }
    };
    add("- ", hunk.removed(), hunk.added());
    add("+ ", hunk.added(), hunk.removed());
  }
  return lines;
}

std::string sentence_about(const v1::SourceChange& change, const std::string& resources) {
  const bool is_broken = change.change_class() == v1::CHANGE_CLASS_BROKEN;
  std::string text =
      change.attribute().empty() ? resources : change.attribute() + " of " + resources;
  if (!is_broken) text += " " + change_verb(change);
  if (!change.text().empty()) return text + ": " + change.text();
  return text + (change.takes_away() && !change.is_worse() ? ": it may take access away" : "");
}

std::string change_details(const ChangeLine& line, Colour colour) {
  std::string text;
  const auto add = [&](std::string label, const std::string& value, Tone tone) {
    for (const std::string& part : wrap(escape_line(value), kLineWidth - label.size())) {
      text += paint(label, Tone::dim, colour) + paint(part, tone, colour) + "\n";
      label.assign(label.size(), ' ');
    }
  };
  if (!line.chain.empty()) add("  chain  ", line.chain, Tone::plain);
  for (const std::string& row : line.patch) {
    const bool is_first = &row == &line.patch.front();
    add(is_first ? "  patch  " : "         ", row,
        is_first               ? Tone::plain
        : row.starts_with('-') ? Tone::bad
                               : Tone::good);
  }
  return text;
}

void add_acceptance_lines(const v1::BaselineComparison& result, std::vector<ChangeLine>& lines) {
  for (const auto& [list, label] : {std::pair(&result.expired_acceptances(), "Expired acceptance"),
                                    {&result.unmatched_acceptances(), "Unmatched acceptance"}}) {
    for (const v1::Acceptance& one : *list) {
      const std::string about = fmt::format("{}", fmt::join(one.about(), ", "));
      lines.push_back({label, file_and_line(one.location()),
                       about + (about.empty() ? "" : ": ") + acceptance_text(one)});
    }
  }
}

}  // namespace

std::string acceptance_text(const v1::Acceptance& acceptance) {
  return (acceptance.reason().empty() ? "it gives no reason" : acceptance.reason()) +
         (acceptance.until().empty() ? "" : " (until " + acceptance.until() + ")");
}

std::string change_sentence(const v1::SourceChange& change) {
  return sentence_about(change, change.location().resource());
}

std::vector<ChangeLine> change_lines(const v1::SearchReport& report, const ChangePatches& patches) {
  const v1::BaselineComparison& result = report.baseline();
  std::vector<ChangeLine> lines;
  std::vector<const sim::SharedEdit*> firsts;  // of each line
  std::vector<std::string> harmless;
  std::set<std::string> shown;
  const std::vector<sim::SharedEdit> edits = sim::edits_of(result);
  for (const sim::SharedEdit& edit : edits) {
    const v1::SourceChange& change = *edit.front();
    const std::string resources = resources_text(edit);
    // The headline names the parts that a scenario has lost.
    const bool has_place = !change.location().type().empty();
    if (change.change_class() == v1::CHANGE_CLASS_IRRELEVANT || !has_place) continue;
    if (change.change_class() == v1::CHANGE_CLASS_JUDGED && !change.is_worse()) {
      harmless.push_back(sentence_about(change, resources));
      continue;
    }
    const auto first = std::ranges::find_if(firsts, [&](const sim::SharedEdit* one) {
      return share_line(*one->front(), change) && resources_text(*one) == resources;
    });
    if (first != firsts.end()) {
      const std::uint32_t line = change.location().line();
      lines[static_cast<std::size_t>(first - firsts.begin())].text += fmt::format(
          "; {} {}{}", change.attribute(), change_verb(change),
          line == (*first)->front()->location().line() ? "" : fmt::format(" (line {})", line));
      continue;
    }
    firsts.push_back(&edit);
    ChangeLine& line = lines.emplace_back(ChangeLine{
        class_label(change), file_and_line(change.location()), sentence_about(change, resources),
        change.is_worse() && !change.has_acceptance()});
    line.chain = chain_text(change);
    if (patches.contains(&change)) line.patch = patch_lines(patches.at(&change));
    if (change.has_acceptance()) line.text += "; " + acceptance_text(change.acceptance());
    for (const v1::Finding& finding : report.findings()) {
      const auto causes_it = [&](const v1::SourceChange* one) {
        return std::ranges::count(one->findings(), finding.id()) > 0;
      };
      if (std::ranges::any_of(edit, causes_it) && shown.insert(finding.id()).second)
        line.findings.push_back(&finding);
    }
  }
  constexpr std::size_t kMostHarmless = 5;
  if (!harmless.empty()) {
    const bool has_other_cause =
        result.regressions() > 0 && std::ranges::none_of(result.changes(), sim::makes_worse);
    lines.push_back(
        {has_other_cause ? "Judged" : "No worse", "", sim::short_list(harmless, kMostHarmless)});
  }
  add_acceptance_lines(result, lines);
  return lines;
}

std::vector<std::string> baseline_notes(const v1::SearchReport& report) {
  const v1::BaselineComparison& result = report.baseline();
  std::vector<std::string> notes;
  std::set<std::string> said;
  for (const v1::EventVerdict& row : report.events()) {
    if (std::ranges::count(result.new_unknowns(), row.event()) > 0 &&
        said.insert(row.reason()).second)
      notes.push_back("Now unknown: " + located_reason(row));
  }
  std::vector<std::string> gone;
  for (const v1::Finding& finding : result.resolved()) gone.push_back(finding.title());
  if (!gone.empty()) notes.push_back(fmt::format("No longer found: {}.", fmt::join(gone, "; ")));
  return notes;
}

std::string changes_text(const v1::SearchReport& report, const ChangePatches& patches,
                         bool shows_all, Colour colour) {
  constexpr std::size_t kMostLines = 8;
  constexpr std::size_t kMostDetailed = 3;
  constexpr std::size_t kMostWrappedLines = 3;
  const std::vector<ChangeLine> lines = change_lines(report, patches);
  const std::size_t count = shows_all ? lines.size() : std::min(lines.size(), kMostLines);
  std::string text = lines.empty() ? "" : "\n";
  std::size_t detailed = 0;
  for (const ChangeLine& line : std::span(lines).first(count)) {
    const std::string whole = escape_line(fmt::format(
        "{}{}: {}", line.label, line.where.empty() ? "" : ", " + line.where, line.text));
    const char* indent = "- ";
    for (const std::string& part :
         wrap(whole, kLineWidth - 2, shows_all ? whole.size() : kMostWrappedLines)) {
      text += std::exchange(indent, "  ") +
              paint(part, line.fails ? Tone::bad : Tone::plain, colour) + "\n";
    }
    if (shows_all || (line.fails && detailed++ < kMostDetailed))
      text += change_details(line, colour);
  }
  if (count < lines.size()) text += fmt::format("- --all shows {} more.\n", lines.size() - count);
  return text;
}

}  // namespace chokepoint::cli
