#include "cli/render/changes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "analysis/baseline/baseline.h"
#include "analysis/judge/harm.h"
#include "base/escape.h"
#include "cli/render/event_table.h"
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

// The changes of other resources that the same edit causes.
using Echoes = std::map<const v1::SourceChange*, std::vector<const v1::SourceChange*>>;

Echoes echoes_of(const v1::BaselineComparison& result) {
  Echoes echoes;
  std::vector<const v1::SourceChange*> firsts;
  for (const v1::SourceChange& change : result.changes()) {
    const auto repeats = [&](const v1::SourceChange* one) {
      return sim::is_same_edit(*one, change);
    };
    const auto first = std::ranges::find_if(firsts, [&](const v1::SourceChange* one) {
      return repeats(one) && one->change_class() == change.change_class() &&
             one->is_worse() == change.is_worse() && one->text() == change.text() &&
             one->has_acceptance() == change.has_acceptance() &&
             std::ranges::all_of(echoes.at(one), repeats);
    });
    if (first != firsts.end()) {
      echoes.at(*first).push_back(&change);
    } else {
      firsts.push_back(&change);
      echoes.try_emplace(&change);
    }
  }
  return echoes;
}

std::string resources_text(const v1::SourceChange& change,
                           const std::vector<const v1::SourceChange*>& echoes) {
  std::vector<std::string> names = {change.location().resource()};
  for (const v1::SourceChange* one : echoes) names.push_back(one->location().resource());
  return sim::short_list(names, 2);
}

std::string sentence_about(const v1::SourceChange& change, const std::string& resources) {
  const bool is_broken = change.change_class() == v1::CHANGE_CLASS_BROKEN;
  std::string text =
      change.attribute().empty() ? resources : change.attribute() + " of " + resources;
  if (!is_broken) text += " " + change_verb(change);
  if (!change.text().empty()) return text + ": " + change.text();
  return text + (change.takes_away() && !change.is_worse() ? ": it may take access away" : "");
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

std::vector<ChangeLine> change_lines(const v1::SearchReport& report) {
  const v1::BaselineComparison& result = report.baseline();
  std::vector<ChangeLine> lines;
  std::vector<const v1::SourceChange*> firsts;  // of each line
  std::vector<std::string> harmless;
  std::set<std::string> shown;
  const Echoes echoes = echoes_of(result);
  for (const v1::SourceChange& change : result.changes()) {
    if (!echoes.contains(&change)) continue;
    const std::vector<const v1::SourceChange*>& others = echoes.at(&change);
    const std::string resources = resources_text(change, others);
    // The headline names the parts that a scenario has lost.
    const bool has_place = !change.location().type().empty();
    if (change.change_class() == v1::CHANGE_CLASS_IRRELEVANT || !has_place) continue;
    if (change.change_class() == v1::CHANGE_CLASS_JUDGED && !change.is_worse()) {
      harmless.push_back(sentence_about(change, resources));
      continue;
    }
    const auto first = std::ranges::find_if(firsts, [&](const v1::SourceChange* one) {
      return share_line(*one, change) && resources_text(*one, echoes.at(one)) == resources;
    });
    if (first != firsts.end()) {
      const std::uint32_t line = change.location().line();
      lines[static_cast<std::size_t>(first - firsts.begin())].text +=
          fmt::format("; {} {}{}", change.attribute(), change_verb(change),
                      line == (*first)->location().line() ? "" : fmt::format(" (line {})", line));
      continue;
    }
    firsts.push_back(&change);
    ChangeLine& line = lines.emplace_back(ChangeLine{
        class_label(change), file_and_line(change.location()), sentence_about(change, resources),
        change.is_worse() && !change.has_acceptance()});
    if (change.has_acceptance()) line.text += "; " + acceptance_text(change.acceptance());
    for (const v1::Finding& finding : report.findings()) {
      const auto causes_it = [&](const v1::SourceChange* one) {
        return std::ranges::count(one->findings(), finding.id()) > 0;
      };
      if ((causes_it(&change) || std::ranges::any_of(others, causes_it)) &&
          shown.insert(finding.id()).second)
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

std::string changes_text(const v1::SearchReport& report, bool shows_all, Colour colour) {
  constexpr std::size_t kMostLines = 8;
  constexpr std::size_t kMostWrappedLines = 3;
  const std::vector<ChangeLine> lines = change_lines(report);
  const std::size_t count = shows_all ? lines.size() : std::min(lines.size(), kMostLines);
  std::string text = lines.empty() ? "" : "\n";
  for (const ChangeLine& line : std::span(lines).first(count)) {
    const std::string whole = escape_line(fmt::format(
        "{}{}: {}", line.label, line.where.empty() ? "" : ", " + line.where, line.text));
    const char* indent = "- ";
    for (const std::string& part :
         wrap(whole, kLineWidth - 2, shows_all ? whole.size() : kMostWrappedLines)) {
      text += std::exchange(indent, "  ") +
              paint(part, line.fails ? Tone::bad : Tone::plain, colour) + "\n";
    }
  }
  if (count < lines.size()) text += fmt::format("- --all shows {} more.\n", lines.size() - count);
  return text;
}

}  // namespace chokepoint::cli
