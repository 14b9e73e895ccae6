#include "cli/gameday/render/learning.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/judge/record/reading.h"
#include "base/escape.h"
#include "base/shell.h"
#include "cli/render/paragraph.h"

namespace chokepoint::cli {
namespace {

std::string titled_block(const char* title, const std::string& body, Colour colour) {
  return body.empty() ? "" : heading(title, colour) + body;
}

std::string as_statement(std::string text) {
  if (text.empty() || text.ends_with('.')) return text;
  text[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(text[0])));
  return text + ".";
}

std::string override_lines(const v1::LearnedChange& change) {
  constexpr std::string_view kCommonStart = "components.";
  std::string lines;
  for (std::string one : change.overrides()) {
    if (one.starts_with(kCommonStart)) one.erase(0, kCommonStart.size());
    lines += paragraph(one.replace(one.find('='), 1, ": "), "      ");
  }
  return lines;
}

std::string seen_line(const v1::LearnedChange& change, const v1::Learning& learning) {
  if (!change.refutation().empty()) {
    return paragraph(
        fmt::format("{}: {}.",
                    change.replaces_stated() ? "Your scenario is contradicted by" : "Shown by",
                    change.refutation()),
        "    ");
  }
  std::vector<std::string> titles;
  for (const std::uint32_t i : change.explains())
    titles.push_back(learning.observations(static_cast<int>(i)).title());
  return titles.empty() ? ""
                        : paragraph(fmt::format("Seen in: {}.", fmt::join(titles, "; ")), "    ");
}

std::string learned_changes_text(const v1::Learning& learning) {
  std::string text;
  const auto& changes = learning.changes();
  for (int i = 0; i < changes.size(); ++i) {
    if (i == 0 || changes[i - 1].text() != changes[i].text())
      text += paragraph(as_statement(changes[i].text()), "  ");
    text += override_lines(changes[i]);
    if (i + 1 == changes.size() || changes[i + 1].text() != changes[i].text() ||
        !changes[i].refutation().empty())
      text += seen_line(changes[i], learning);
  }
  return text.empty() ? "  nothing that changes the scenario\n" : text;
}

std::string hypothesis_text(const v1::Hypothesis& hypothesis, const std::string& name,
                            const LearnedFile& design) {
  constexpr int kMostShown = 3;
  const auto& changes = hypothesis.changes();
  std::string text =
      paragraph(as_statement(fmt::format("{} would explain {}", changes[0].text(), name)), "  ") +
      override_lines(changes[0]);
  for (int i = 1; i < std::min(kMostShown, changes.size()); ++i)
    text += paragraph(fmt::format("So would {}.", changes[i].text()), "    ");
  const std::string chosen =
      shell_quoted(design.file) +
      (design.variant.empty() ? "" : " --variant " + shell_quoted(design.variant));
  const std::string command =
      hypothesis.fault().empty()
          ? fmt::format("measure {} --only {}", chosen, shell_quoted(hypothesis.component()))
          : fmt::format("run {} --fault experiment --set {}", chosen,
                        shell_quoted("faults.experiment=" + hypothesis.fault()));
  return text + (hypothesis.fault().empty() ? "    Measure it" : "    This would decide") +
         ", with your usual flags:\n      chokepoint gameday " + escape_line(command) + "\n";
}

// A model can be fitted to anything, so only a prediction is a reason for trust.
std::string trust_in_model(const v1::Learning& learning) {
  const int count = learning.observations_size();
  std::string text = fmt::format("The model predicted {} of {} observation{} before it saw them.",
                                 learning.predicted(), count, count == 1 ? "" : "s");
  if (!learning.changes().empty())
    text += fmt::format(" With the changes it fits {}, which only a new fault can confirm.",
                        learning.explained());
  const auto others =
      std::ranges::count_if(learning.observations(), &v1::TestedObservation::has_other_variant);
  if (others > 0)
    text += fmt::format(" {} of the {} come from another variant with the same changes.", others,
                        count);
  if (learning.is_exhausted())
    text += " The search was cut short; `calibrate --max-runs` lets it try more.";
  return paragraph(text);
}

std::string explanation_of_day(const v1::Learning& learning, int day, const std::string& name,
                               const LearnedFile& design) {
  const v1::TestedObservation& seen = learning.observations(day);
  if (seen.was_explained()) {
    return paragraph(
        fmt::format("Nothing needs to change for {}: new runs of the part that was played come "
                    "within the tolerance. Repeat the game day to rule out chance.",
                    name),
        "  ");
  }
  std::vector<std::string> changes;
  std::string details;
  for (const v1::LearnedChange& change : learning.changes()) {
    if (!std::ranges::contains(change.explains(), day)) continue;
    changes.push_back(change.text());
    details += override_lines(change);
  }
  std::string open;
  for (const v1::Hypothesis& one : learning.hypotheses()) {
    if (std::ranges::contains(one.changes(0).explains(), day))
      open = hypothesis_text(one, name, design);
  }
  if (changes.empty() && !open.empty()) return open;
  if (changes.empty() && !seen.is_explained()) {
    return paragraph(fmt::format("No single change explains {} ({}). Do not trust the model for "
                                 "faults of this kind, or measure them with `gameday measure`.",
                                 name, seen.differences(0)),
                     "  ");
  }
  if (changes.empty()) changes.emplace_back("the changes for the other observations");
  return paragraph(as_statement(fmt::format("{} would explain {}{}", fmt::join(changes, ", and "),
                                            seen.is_explained() ? "" : "a part of ", name)),
                   "  ") +
         details + open;
}

}  // namespace

std::string learning_text(const v1::Learning& learning, const LearnedFile& design, Colour colour) {
  std::string hypotheses;
  std::set<int> with_hypothesis;
  for (const v1::Hypothesis& one : learning.hypotheses()) {
    std::vector<std::string> titles;
    for (const std::uint32_t day : one.changes(0).explains()) {
      with_hypothesis.insert(static_cast<int>(day));
      titles.push_back(learning.observations(static_cast<int>(day)).title());
    }
    hypotheses += hypothesis_text(one, findings::listed(titles), design);
  }
  std::string rejected;
  for (const std::string& one : learning.rejected()) rejected += paragraph(one, "  ");
  std::string open;
  for (int i = 0; i < learning.observations_size(); ++i) {
    const v1::TestedObservation& seen = learning.observations(i);
    if (with_hypothesis.contains(i)) continue;
    if (!seen.is_explained()) open += paragraph(seen.title(), "  ");
    for (const std::string& difference : seen.differences())
      open += paragraph(difference, "      ");
  }
  return "\n" + trust_in_model(learning) +
         titled_block("Learned", learned_changes_text(learning), colour) +
         titled_block("Hypotheses, which are not saved", hypotheses, colour) +
         titled_block("Not adopted", rejected, colour) +
         titled_block("Not explained", open, colour);
}

std::string explanation_text(const v1::Learning& learning, const std::set<std::string>& ids,
                             const LearnedFile& design, const std::string& command, Colour colour) {
  std::string text;
  for (int i = 0; i < learning.observations_size(); ++i) {
    const v1::TestedObservation& seen = learning.observations(i);
    if (!seen.id().empty() && ids.contains(seen.id()))
      text += explanation_of_day(learning, i, ids.size() == 1 ? "this" : seen.title(), design);
  }
  if (text.empty()) return "";
  for (const v1::LearnedChange& change : learning.changes()) {
    if (!text.contains(override_lines(change)))
      text += paragraph("For other observations: " + change.text(), "  ") + override_lines(change);
  }
  text += trust_in_model(learning);
  if (!learning.changes().empty()) text += fmt::format("Save it: {}\n", escape_line(command));
  return titled_block("Why the prediction missed", text, colour);
}

}  // namespace chokepoint::cli
