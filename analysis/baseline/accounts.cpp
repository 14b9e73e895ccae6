#include "analysis/baseline/accounts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <tuple>

#include "analysis/baseline/acceptances.h"
#include "analysis/baseline/change_chains.h"
#include "analysis/baseline/edits.h"
#include "analysis/baseline/protections.h"
#include "analysis/findings/reading.h"
#include "analysis/judge/harm.h"
#include "scenarios/loader/digest.h"

namespace chokepoint::sim {
namespace {

using SourceChanges = google::protobuf::RepeatedPtrField<v1::SourceChange>;

bool changes_any(const v1::SourceChange& change, const std::set<std::string>& components) {
  return std::ranges::any_of(change.components(),
                             [&](const std::string& name) { return components.contains(name); });
}

// No failure of a component that nobody needs is tried.
void mark_unneeded(const v1::Scenario& design, const SearchBaseline& baseline,
                   const v1::SearchReport& report, SourceChanges& changes) {
  std::set<std::string> needed = needed_components(design);
  for (const std::string& name : report.unused()) needed.erase(name);
  // A part without a route is needed only while it has several copies.
  std::set<std::string> was_needed =
      baseline.design ? needed_components(*baseline.design) : std::set<std::string>();
  for (const std::string& name : baseline.report.unused()) was_needed.erase(name);
  for (v1::SourceChange& change : changes) {
    const auto exists = [&](const std::string& name) { return design.components().contains(name); };
    if (change.change_class() != v1::CHANGE_CLASS_JUDGED || change.components().empty() ||
        changes_any(change, needed) || (change.is_worse() && changes_any(change, was_needed)))
      continue;
    change.set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
    change.set_is_worse(false);
    if (!std::ranges::all_of(change.components(), exists)) continue;
    *change.mutable_text() +=
        fmt::format("{}no reviewed capability needs {}", change.text().empty() ? "" : ", but ",
                    short_list({change.components().begin(), change.components().end()}));
  }
}

// The changes of the weak points, or else of anything on the way to the users. Among several,
// those whose field a remedy would set.
std::vector<v1::SourceChange*> causes_of(const v1::Finding& finding, SourceChanges& changes) {
  std::set<std::string> weak;
  for (const std::string& point : finding.weak_points()) {
    weak.insert(point.substr(0, point.find('/')));
    weak.insert(point.substr(point.find('/') + 1));
  }
  for (const v1::Cause& cause : finding.causes()) weak.insert(cause.subject());
  std::set<std::string> affected(finding.affected().begin(), finding.affected().end());
  for (const v1::Chain& chain : finding.chains()) {
    for (const v1::ChainLink& link : chain.links()) affected.insert(link.subject());
  }
  std::vector<v1::SourceChange*> causes;
  for (const std::set<std::string>* parts : {&weak, &affected}) {
    if (!causes.empty()) break;
    for (v1::SourceChange& change : changes) {
      if (!change.fields().empty() && changes_any(change, *parts)) causes.push_back(&change);
    }
  }
  const auto is_undone = [&](const v1::SourceChange* change) {
    for (const v1::Remedy& remedy : finding.remedies()) {
      for (const v1::Change& setting : remedy.changes()) {
        const std::string path = fmt::format("{}.", fmt::join(setting.path(), "."));
        const auto sets = [&](const std::string& field) { return path.starts_with(field + "."); };
        if (std::ranges::any_of(change->fields(), sets)) return true;
      }
    }
    return false;
  };
  if (std::ranges::any_of(causes, is_undone)) std::erase_if(causes, std::not_fn(is_undone));
  return causes;
}

void link_regressions(const v1::SearchReport& report, SourceChanges& changes) {
  for (const v1::Finding& finding : report.findings()) {
    if (!is_regression(finding)) continue;
    for (v1::SourceChange* change : causes_of(finding, changes)) {
      change->add_findings(finding.id());
      change->set_is_worse(true);
      if (change->change_class() != v1::CHANGE_CLASS_BROKEN)
        change->set_change_class(v1::CHANGE_CLASS_JUDGED);
    }
  }
}

void mark_uncompared(const v1::SearchReport& report, const UncomparedFindings& uncompared,
                     SourceChanges& changes) {
  for (const v1::Finding& finding : report.findings()) {
    const auto reason = uncompared.find(finding.id());
    if (reason == uncompared.end() || is_regression(finding)) continue;
    for (v1::SourceChange* change : causes_of(finding, changes)) {
      if (change->change_class() != v1::CHANGE_CLASS_JUDGED || change->is_worse()) continue;
      change->set_change_class(v1::CHANGE_CLASS_NOT_JUDGED);
      change->set_text(reason->second);
    }
  }
}

void sort_changes(SourceChanges& changes) {
  const auto rank = [](const v1::SourceChange& one) {
    const bool is_open = one.change_class() == v1::CHANGE_CLASS_NOT_JUDGED;
    return std::tuple(!makes_worse(one), !is_open, one.has_acceptance(), one.change_class(),
                      !one.takes_away(), one.action() != v1::CHANGE_ACTION_REMOVED,
                      one.action() == v1::CHANGE_ACTION_ADDED);
  };
  std::stable_sort(changes.begin(), changes.end(),
                   [&](const auto& a, const auto& b) { return rank(a) < rank(b); });
}

std::string counted(std::ptrdiff_t count, const char* one, const char* many) {
  return fmt::format("{} {}", count, count == 1 ? one : many);
}

std::string verdict_on_findings(const v1::SearchReport& report) {
  const v1::BaselineComparison& result = report.baseline();
  const auto uncertain = std::ranges::count_if(report.findings(), [](const v1::Finding& finding) {
    return finding.baseline().state() == v1::BASELINE_STATE_UNCERTAIN;
  });
  const auto accepted = std::ranges::count_if(report.findings(), [](const v1::Finding& finding) {
    return is_regression(finding) && finding.has_acceptance();
  });
  const std::uint32_t count = result.regressions();
  return fmt::format(
      "{} new or clearly worse than in {}{}{}.",
      count == 0 ? "No finding is" : counted(count, "finding is", "findings are"), result.name(),
      accepted == 0 ? "" : fmt::format(", except {} that the team accepts", accepted),
      uncertain == 0 ? "" : fmt::format("; {} could not be decided", uncertain));
}

// Empty if no change is relevant.
std::string verdict_on_changes(const v1::SearchReport& report) {
  const std::vector<SharedEdit> edits = edits_of(report.baseline());
  const auto count = [&](const auto& test) {
    return std::ranges::count_if(
        edits, [&](const SharedEdit& edit) { return std::invoke(test, *edit.front()); });
  };
  const auto is_open = [](v1::ChangeClass wanted) {
    return [wanted](const v1::SourceChange& one) {
      return one.change_class() == wanted && !one.has_acceptance() && !makes_worse(one);
    };
  };
  std::vector<std::string> parts;
  const auto add = [&](std::ptrdiff_t number, const std::string& one, const std::string& many) {
    if (number == 0) return;
    const char* noun = !parts.empty() ? "" : number == 1 ? "change " : "changes ";
    parts.push_back(fmt::format("{} {}{}", number, noun, number == 1 ? one : many));
  };
  const auto worse = count(makes_worse);
  const bool has_other_cause = worse == 0 && report.baseline().regressions() > 0;
  add(worse, "makes things worse", "make things worse");
  add(count(is_open(v1::CHANGE_CLASS_NOT_JUDGED)), "was not judged", "were not judged");
  add(count(&v1::SourceChange::has_acceptance), "is accepted", "are accepted");
  add(count(is_open(v1::CHANGE_CLASS_JUDGED)),
      has_other_cause ? "was judged" : "was judged and is no worse",
      has_other_cause ? "were judged" : "were judged and are no worse");
  if (parts.empty()) return {};
  const std::string sentence =
      fmt::format("Since {}: {}.", report.baseline().name(), fmt::join(parts, ", "));
  const bool is_unclear = std::ranges::any_of(report.findings(), [](const v1::Finding& finding) {
    return finding.baseline().state() == v1::BASELINE_STATE_UNCERTAIN;
  });
  return has_other_cause || (is_unclear && worse == 0)
             ? verdict_on_findings(report) + " " + sentence
             : sentence;
}

void describe_removed(const std::vector<v1::SourceChange>& removed, bool may_be_renamed,
                      v1::BaselineComparison& result) {
  constexpr std::size_t kMostInHeadline = 8;
  std::vector<std::string> phrases;
  for (const v1::SourceChange& one : removed) phrases.push_back(one.text());
  if (phrases.empty()) return;
  *result.mutable_headline() +=
      fmt::format(" The change removes {}{}. The gate does not judge whether users still need {}.",
                  may_be_renamed ? "or renames " : "", short_list(phrases, kMostInHeadline),
                  phrases.size() > 1 ? "them" : "it");
  if (phrases.size() > kMostInHeadline + 1)
    result.add_caveats("Removed: " + findings::listed(phrases) + ".");
}

// Whether a component or capability has gone, and another one has come.
bool may_rename(const v1::Scenario& design, const v1::SearchReport& old,
                const std::vector<v1::SourceChange>& removed, const v1::SearchReport& report) {
  const auto is_gone = [&](const v1::SourceChange& one) {
    return !design.components().contains(one.location().resource());
  };
  const auto is_new_part = [&](const v1::Candidate& one) {
    return design.components().contains(one.name()) &&
           std::ranges::count(old.candidates(), one.name(), &v1::Candidate::name) == 0 &&
           std::ranges::count(old.unused(), one.name()) == 0;
  };
  const auto is_new_capability = [&](const v1::CapabilityCuts& one) {
    return std::ranges::count(old.capabilities(), one.capability(),
                              &v1::CapabilityCuts::capability) == 0;
  };
  return std::ranges::any_of(removed, is_gone) &&
         (std::ranges::any_of(report.candidates(), is_new_part) ||
          std::ranges::any_of(report.capabilities(), is_new_capability));
}

}  // namespace

bool makes_worse(const v1::SourceChange& change) {
  return change.is_worse() && !change.has_acceptance() &&
         change.change_class() != v1::CHANGE_CLASS_NOT_JUDGED;
}

bool fails_gate(const v1::SearchReport& report) {
  return report.baseline().regressions() > 0 ||
         std::ranges::any_of(report.baseline().changes(), [](const v1::SourceChange& change) {
           return change.is_worse() && !change.has_acceptance();
         });
}

void settle_accounts(const v1::Scenario& design, const SearchBaseline& baseline,
                     const std::vector<v1::SourceChange>& removed,
                     const UncomparedFindings& uncompared, const std::string& remarks,
                     v1::SearchReport& report) {
  v1::BaselineComparison& result = *report.mutable_baseline();
  result.set_name(baseline.name);
  result.set_compares_files(baseline.changes.has_value());
  SourceChanges& changes = *result.mutable_changes();
  // Changes of files say themselves what they remove.
  const bool may_be_renamed = may_rename(design, baseline.report, removed, report);
  const bool lists_removed = !baseline.changes || (baseline.changes->empty() && !may_be_renamed);
  const std::vector<v1::SourceChange>& listed = lists_removed ? removed : *baseline.changes;
  changes.Assign(listed.begin(), listed.end());
  mark_unneeded(design, baseline, report, changes);
  link_regressions(report, changes);
  mark_uncompared(report, uncompared, changes);
  for (v1::SourceChange& change : changes) {
    if (baseline.fails_on_unjudged && change.change_class() == v1::CHANGE_CLASS_NOT_JUDGED)
      change.set_is_worse(true);
  }
  apply_acceptances(design, baseline.accepted, current_day(), baseline.report, report,
                    baseline.accepted_earlier);
  sort_changes(changes);
  if (!lists_removed) add_change_chains(design, report);
  result.set_regressions(
      static_cast<std::uint32_t>(std::ranges::count_if(report.findings(), [](const auto& finding) {
        return is_regression(finding) && !finding.has_acceptance();
      })));
  std::string verdict = lists_removed ? "" : verdict_on_changes(report);
  if (verdict.empty()) {
    const auto model_of = [](v1::Scenario one) {
      one.clear_scenario();
      return digest_of(one);
    };
    const bool is_same = baseline.changes && baseline.design && result.regressions() == 0 &&
                         model_of(design) == model_of(*baseline.design);
    verdict = is_same ? fmt::format("Nothing relevant has changed since {}.", baseline.name)
                      : verdict_on_findings(report);
  }
  result.set_headline(verdict + remarks);
  if (lists_removed) describe_removed(removed, may_be_renamed, result);
  if (baseline.fails_on_unjudged && fails_gate(report) && result.regressions() == 0 &&
      std::ranges::none_of(changes, makes_worse))
    *result.mutable_headline() += " With --fail-on-unjudged, that fails the gate.";
}

v1::SearchReport report_on_broken_files(const std::string& scenario,
                                        const SearchBaseline& baseline) {
  v1::SearchReport report;
  report.set_scenario(scenario);
  SearchBaseline plain = baseline;
  plain.accepted.clear();  // nothing else was checked
  settle_accounts({}, plain, {}, {}, "", report);
  report.set_headline(report.baseline().headline());
  return report;
}

}  // namespace chokepoint::sim
