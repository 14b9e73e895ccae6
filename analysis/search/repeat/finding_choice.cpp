#include "analysis/search/repeat/finding_choice.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <limits>
#include <optional>
#include <set>
#include <utility>

#include "analysis/design/failures/failure_sets.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/review/listing.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/places.h"

namespace chokepoint::sim {
namespace {

ChosenFinding chosen_as(const std::string& name, const v1::Finding& finding) {
  const std::string id = name == finding.id() ? "" : fmt::format(" (id {})", finding.id());
  return {.failures = {finding.failures().begin(), finding.failures().end()},
          .finding = finding,
          .heading = fmt::format("finding {}: {}{}", name, finding.title(), id)};
}

// The first screen of imported files counts weak parts, and several can share one finding.
bool has_numbered_parts(const v1::SearchReport& report) {
  return std::ranges::any_of(report.source_review().parts(),
                             [](const v1::WeakPart& one) { return one.number() > 0; });
}

Result<ChosenFinding> choose_by_number(const std::string& name, std::size_t number,
                                       const Selection& selection, const SearchSelection& search) {
  if (number == 0) {
    return Error{.code = Code::not_found,
                 .message = "there is no finding 0",
                 .hint = "the first has the number 1"};
  }
  const Result<v1::SearchReport> report = search(selection, number > kFirstFindings);
  if (!report) return report.error();
  const FindingList findings = numbered_findings(*report);
  if (number > findings.size()) {
    return Error{
        .code = Code::not_found,
        .message = fmt::format("there is no finding {}: the search has {}", name, findings.size()),
        .hint = "`chokepoint search FILE --all` lists them"};
  }
  ChosenFinding chosen = chosen_as(name, *findings[number - 1]);
  chosen.script_warning =
      fmt::format("numbers change with the design and the version; in a script, write --finding {}",
                  chosen.finding.id());
  if (has_numbered_parts(*report)) {
    chosen.notes.emplace_back(
        "the first screen of a folder numbers its weak parts; `search --all` has the numbers of "
        "the findings");
  }
  if (!selection.overrides.empty()) {
    chosen.notes.emplace_back(
        "a number counts in the design with the changes of --set; an id names the same failure "
        "with and without them");
  }
  return chosen;
}

// The failures of the alias's subject, if possible of its kind. Or else those of a part of it.
Failures failures_of_alias(const std::string& alias, const v1::Finding& finding) {
  const std::string subject = alias.substr(alias.find_first_of(":/") + 1);
  const auto fit = [&](const v1::FailureSet& set) {
    int best = 0;
    for (const v1::Candidate& one : set.failures()) {
      if (finding_id(one.kind(), one.name()) == alias) return 3;
      best = std::max(best, one.name() == subject ? 2 : is_within(one.name(), subject) ? 1 : 0);
    }
    return best;
  };
  const std::vector<v1::FailureSet> sets = failure_sets(finding);
  return failures_in(*std::ranges::max_element(sets, {}, fit));
}

// Adds the report's ids to `known`.
std::optional<ChosenFinding> find_by_id(const std::string& id, const v1::SearchReport& report,
                                        std::set<std::string>& known) {
  std::optional<ChosenFinding> by_alias;
  for (const v1::Finding* finding : numbered_findings(report)) {
    if (finding->id() == id) return chosen_as(id, *finding);
    known.insert(finding->id());
    if (by_alias || !std::ranges::contains(finding->aliases(), id)) continue;
    by_alias = chosen_as(id, *finding);
    by_alias->failures = failures_of_alias(id, *finding);
  }
  return by_alias;
}

std::vector<Selection> designs_to_search(const Selection& selected) {
  std::vector<std::string> variants = {selected.variant};
  if (!selected.variant.empty()) variants.emplace_back();
  std::vector<Selection> designs;
  for (const std::string& variant : variants) {
    designs.push_back({.variant = variant});
    if (!selected.overrides.empty()) designs.push_back({variant, selected.overrides});
  }
  return designs;
}

Result<ChosenFinding> choose_by_id(const std::string& id, const Selection& selected,
                                   const SearchSelection& search) {
  std::set<std::string> known;
  for (const Selection& design : designs_to_search(selected)) {
    const bool is_base_instead = design.variant != selected.variant;
    for (const bool is_exhaustive : {false, true}) {
      const Result<v1::SearchReport> report = search(design, is_exhaustive);
      if (!report && !is_base_instead && design.overrides == selected.overrides)
        return report.error();
      if (!report) break;
      if (std::optional<ChosenFinding> chosen = find_by_id(id, *report, known)) {
        chosen->found_in = design;
        if (is_base_instead) {
          chosen->notes.push_back(fmt::format(
              "the variant {} has no finding {}, so this is the base's", selected.variant, id));
        }
        return *std::move(chosen);
      }
      if (!report->is_abridged()) break;
    }
  }
  const std::string hint = hint_for_unknown(id, {known.begin(), known.end()}, "there are");
  return Error{.code = Code::not_found,
               .message = fmt::format("there is no finding '{}'", id),
               .hint = hint.empty() ? "`chokepoint search FILE --json` has their ids" : hint};
}

}  // namespace

std::optional<std::size_t> finding_number_in(const std::string& name) {
  if (name.empty() || name.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  std::size_t number = std::numeric_limits<std::size_t>::max();
  std::from_chars(name.data(), name.data() + name.size(), number);
  return number;
}

Result<ChosenFinding> choose_finding(const std::string& name, const Selection& selection,
                                     const SearchSelection& search) {
  Selection selected = selection;
  if (selected.variant == "base") selected.variant.clear();
  const std::optional<std::size_t> number = finding_number_in(name);
  return number ? choose_by_number(name, *number, selected, search)
                : choose_by_id(name, selected, search);
}

}  // namespace chokepoint::sim
