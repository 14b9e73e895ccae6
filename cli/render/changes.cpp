#include "cli/render/changes.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "analysis/briefing/events.h"
#include "analysis/briefing/finding.h"
#include "analysis/gate/baseline.h"
#include "analysis/judge/harm.h"
#include "base/escape.h"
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

std::string resources_text(const sim::SharedEdit& edit) {
  std::vector<std::string> names;
  for (const v1::SourceChange* one : edit) names.push_back(one->location().resource());
  return sim::short_list(names, 2);
}

// What to do, and then the lines of the diff.
std::vector<std::string> patch_lines(const v1::Patch& patch) {
  std::vector<std::string> lines = {patch.result()};
  for (const v1::Hunk& hunk : patch.hunks()) {
    const auto add = [&](const char* mark, const auto& own, const auto& others) {
      for (const std::string& line : own) {
        const std::string code = bare_code(line);
        if (!code.empty() && !std::ranges::contains(others, code, bare_code))
          lines.push_back(mark + code);
      }
    };
    add("- ", hunk.removed(), hunk.added());
    add("+ ", hunk.added(), hunk.removed());
  }
  return lines;
}

using Failures = std::vector<std::string>;

template <class Item>
void add_once(std::vector<Item>& items, Item item) {
  constexpr std::size_t kMostItems = 100;  // the text names only a few
  if (items.size() < kMostItems && !std::ranges::contains(items, item))
    items.push_back(std::move(item));
}

// "web and api", and "replicas 3 → 1"
std::pair<std::string, std::string> entry_of(const sim::SharedEdit& edit) {
  std::vector<std::string> names;
  std::set<std::string> seen;
  for (const v1::SourceChange* change : edit) {
    for (const v1::ProtectionChange& one : change->protections()) {
      if (seen.insert(one.component()).second) names.push_back(one.component());
    }
  }
  return {sim::short_list(names, 3), edit.front()->text()};
}

std::string sentence_about(const sim::SharedEdit& edit) {
  const v1::SourceChange& change = *edit.front();
  if (!change.protections().empty() && change.change_class() == v1::CHANGE_CLASS_JUDGED) {
    const auto [names, protections] = entry_of(edit);
    return names + ": " + protections;
  }
  const std::string resources = resources_text(edit);
  const bool is_broken = change.change_class() == v1::CHANGE_CLASS_BROKEN;
  std::string text =
      change.attribute().empty() ? resources : change.attribute() + " of " + resources;
  if (!is_broken) text += " " + change_verb(change);
  if (!change.text().empty()) return text + ": " + change.text();
  return text + (change.takes_away() && !change.is_worse() ? ": it may take access away" : "");
}

std::vector<const v1::Finding*> findings_of(const v1::SearchReport& report,
                                            const sim::SharedEdit& edit) {
  std::set<std::string> ids;
  for (const v1::SourceChange* one : edit)
    ids.insert(one->findings().begin(), one->findings().end());
  std::vector<const v1::Finding*> findings;
  for (const v1::Finding& finding : report.findings()) {
    if (ids.contains(finding.id())) findings.push_back(&finding);
  }
  return findings;
}

// Only a change that a simulation has judged shows findings, because they may name other parts.
void add_failures(const v1::SearchReport& report, const sim::SharedEdit& edit, Failures& failures) {
  constexpr std::size_t kMostFindings = 3;
  const v1::SourceChange& change = *edit.front();
  for (const v1::ProtectionChange& one : change.protections()) {
    if (!one.failure().empty()) add_once(failures, one.failure());
  }
  if (!change.protections().empty() || change.change_class() != v1::CHANGE_CLASS_JUDGED) return;
  for (const v1::Finding* finding : findings_of(report, edit)) {
    if (failures.size() < kMostFindings) add_once(failures, finding->summary());
  }
}

class LineWriter {
 public:
  LineWriter(const v1::SearchReport& report, const ChangePatches& patches, bool shows_all)
      : report_(report), patches_(patches), shows_all_(shows_all) {}

  void add(const sim::SharedEdit& edit) {
    const v1::SourceChange& change = *edit.front();
    // The headline names the parts that a scenario has lost.
    if (change.change_class() == v1::CHANGE_CLASS_IRRELEVANT || change.location().type().empty())
      return;
    const bool is_judged = change.change_class() == v1::CHANGE_CLASS_JUDGED;
    if (is_judged && !change.protections().empty() && join_entry(edit)) return;
    if (is_judged && !change.is_worse()) {
      (change.protections().empty() ? harmless_ : entries_).push_back(sentence_about(edit));
    } else if (is_plain(change)) {
      const std::string where = file_and_line(change.location());
      unjudged_.push_back(sentence_about(edit) + (where.empty() ? "" : " (" + where + ")"));
    } else {
      add_line(edit);
    }
  }

  std::vector<ChangeLine> lines() && {
    if (!unjudged_.empty()) lines_.push_back({"Not judged", "", listed(unjudged_)});
    entries_.insert(entries_.end(), harmless_.begin(), harmless_.end());
    if (!entries_.empty()) {
      const v1::BaselineComparison& result = report_.baseline();
      const bool has_other_cause =
          result.regressions() > 0 && std::ranges::none_of(result.changes(), sim::makes_worse);
      lines_.push_back({has_other_cause ? "Judged" : "No worse", "", listed(entries_)});
    }
    return std::move(lines_);
  }

 private:
  using EntryKey = std::tuple<std::string, std::string, std::string, bool>;

  bool is_plain(const v1::SourceChange& change) const {
    return !shows_all_ && change.change_class() == v1::CHANGE_CLASS_NOT_JUDGED &&
           !change.is_worse() && !change.has_acceptance() && !change.removes() &&
           !change.takes_away();
  }

  std::string listed(const std::vector<std::string>& items) const {
    constexpr std::size_t kMostListed = 3;
    const std::size_t count = shows_all_ ? items.size() : std::min(items.size(), kMostListed);
    const std::string rest =
        count < items.size() ? fmt::format("; and {} more", items.size() - count) : "";
    return fmt::format("{}{}", fmt::join(std::span(items).first(count), "; "), rest);
  }

  static EntryKey key_of(const sim::SharedEdit& edit) {
    const v1::Origin& origin = edit.front()->protections(0).origin();
    return {entry_of(edit).first, origin.file(), origin.resource(), edit.front()->has_acceptance()};
  }

  void add_details(const sim::SharedEdit& edit, ChangeLine& line) const {
    if (!edit.front()->findings().empty())
      std::ranges::copy(findings_of(report_, edit), std::back_inserter(line.findings));
    add_failures(report_, edit, line.failures);
    if (patches_.contains(edit.front()))
      add_once(line.patches, patch_lines(patches_.at(edit.front())));
  }

  // Returns whether its component has a line already.
  bool join_entry(const sim::SharedEdit& edit) {
    const auto position = positions_.find(key_of(edit));
    if (position == positions_.end()) return false;
    ChangeLine& line = lines_[position->second];
    const std::string where = file_and_line(edit.front()->location());
    line.text += "; " + edit.front()->text() + (where == line.where ? "" : " (" + where + ")");
    add_details(edit, line);
    return true;
  }

  void add_line(const sim::SharedEdit& edit) {
    const v1::SourceChange& change = *edit.front();
    if (!change.protections().empty() && change.change_class() == v1::CHANGE_CLASS_JUDGED)
      positions_[key_of(edit)] = lines_.size();
    ChangeLine& line = lines_.emplace_back(
        ChangeLine{class_label(change), file_and_line(change.location()), sentence_about(edit),
                   change.is_worse() && !change.has_acceptance()});
    if (change.has_acceptance()) line.text += "; " + briefing::acceptance_text(change.acceptance());
    add_details(edit, line);
  }

  const v1::SearchReport& report_;
  const ChangePatches& patches_;
  bool shows_all_;
  std::vector<ChangeLine> lines_;
  std::map<EntryKey, std::size_t> positions_;  // in `lines_`
  std::vector<std::string> unjudged_;
  std::vector<std::string> entries_;   // that are no worse
  std::vector<std::string> harmless_;  // other changes
};

std::string change_details(const ChangeLine& line, Colour colour) {
  std::string text;
  const auto add = [&](std::string label, const std::string& value, Tone tone) {
    for (const std::string& part : wrap(escape_line(value), kLineWidth - label.size())) {
      text += paint(label, Tone::dim, colour) + paint(part, tone, colour) + "\n";
      label.assign(label.size(), ' ');
    }
  };
  for (const std::string& failure : line.failures) add("  ", failure, Tone::plain);
  for (const std::vector<std::string>& patch : line.patches) {
    add("  patch  ", patch.front(), Tone::plain);
    for (const std::string& row : std::span(patch).subspan(1))
      add("         ", row, row.starts_with('-') ? Tone::bad : Tone::good);
  }
  return text;
}

void add_acceptance_lines(const v1::BaselineComparison& result, std::vector<ChangeLine>& lines) {
  for (const auto& [list, label] : {std::pair(&result.expired_acceptances(), "Expired acceptance"),
                                    {&result.unmatched_acceptances(), "Unmatched acceptance"}}) {
    for (const v1::Acceptance& one : *list) {
      const std::string about = fmt::format("{}", fmt::join(one.about(), ", "));
      lines.push_back({label, file_and_line(one.location()),
                       about + (about.empty() ? "" : ": ") + briefing::acceptance_text(one)});
    }
  }
}

}  // namespace

std::string edit_message(const v1::SearchReport& report, const sim::SharedEdit& edit) {
  Failures failures;
  add_failures(report, edit, failures);
  std::string text = sentence_about(edit) + (failures.empty() ? "" : ".");
  for (const std::string& failure : failures) text += " " + failure;
  return text;
}

std::vector<ChangeLine> change_lines(const v1::SearchReport& report, const ChangePatches& patches,
                                     bool shows_all) {
  LineWriter writer(report, patches, shows_all);
  for (const sim::SharedEdit& edit : sim::edits_of(report.baseline())) writer.add(edit);
  std::vector<ChangeLine> lines = std::move(writer).lines();
  add_acceptance_lines(report.baseline(), lines);
  return lines;
}

std::vector<std::string> baseline_notes(const v1::SearchReport& report) {
  const v1::BaselineComparison& result = report.baseline();
  std::vector<std::string> notes;
  std::set<std::string> said;
  for (const v1::EventVerdict& row : report.events()) {
    if (std::ranges::contains(result.new_unknowns(), row.event()) &&
        said.insert(row.reason()).second)
      notes.push_back("Now unknown: " + briefing::located_reason(row));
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
  const std::vector<ChangeLine> lines = change_lines(report, patches, shows_all);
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
