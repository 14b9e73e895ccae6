#include "analysis/search/thefts/theft_rows.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/design/failures/control_graph.h"
#include "analysis/design/failures/events.h"
#include "analysis/design/remedies/remedies.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/words/theft_words.h"
#include "base/sorted.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/places.h"

namespace chokepoint::sim {
namespace {

// The component or one of its members.
bool has_place_or_software(const v1::Component& spec, const std::string& name) {
  const auto has_it = [&](const auto& part) {
    return part.software() == name || std::ranges::any_of(part.in(), [&](const std::string& place) {
             return places_overlap(place, name);
           });
  };
  return has_it(spec) || std::ranges::any_of(spec.members(), has_it);
}

// The question of an assumption that may hide a source, a place or a power behind the vault.
std::string hidden_trust_question(const v1::Scenario& scenario, const std::string& vault) {
  const std::set<std::string> behind = behind_funds(scenario, vault);
  for (const std::string& name : sorted_names(scenario.assumptions())) {
    const v1::Assumption& open = scenario.assumptions().at(name);
    const auto is_behind = [&](const std::string& subject) {
      const std::string owner = owner_of(scenario, subject);
      if (!owner.empty()) return behind.contains(owner) && open.topic() != v1::TOPIC_CONTROL;
      return std::ranges::any_of(behind, [&](const std::string& one) {
        return has_place_or_software(scenario.components().at(one), subject);
      });
    };
    if (open.if_wrong() != v1::IF_WRONG_BETTER &&
        (can_concern_trust(open) || (open.topic() == v1::TOPIC_CONTROL && !open.about().empty())) &&
        (open.about().empty() || std::ranges::any_of(open.about(), is_behind)))
      return open.question().empty() ? open.text() : open.question();
  }
  return "";
}

// Why fewer compromises may be enough.
std::string question_about_count(const v1::SearchReport& report, const v1::Theft& theft) {
  for (const std::string& vault : theft.vaults()) {
    const v1::VaultCount& count = *count_of(report, vault);
    if (!count.questions().empty() && !count.theft().is_limited()) return count.questions(0);
  }
  return "Too many keys are shared to find the smallest set in time.";
}

std::string theft_row_title(const std::vector<std::string>& vaults) {
  constexpr std::size_t kLongestName = 32;
  std::string name = vaults.front();
  if (name.size() > kLongestName) name = name.substr(0, kLongestName - 3) + "...";
  return "theft from " + name + (vaults.size() > 1 ? fmt::format(" +{}", vaults.size() - 1) : "");
}

v1::EventVerdict row_for_theft(const v1::Scenario& scenario, const v1::SearchReport& report,
                               const v1::Finding& finding) {
  const v1::Theft& theft = finding.theft();
  const unsigned demanded = demanded_compromises(scenario, theft);
  v1::EventVerdict row;
  *row.mutable_theft() = theft;
  row.set_finding(finding.id());
  row.set_weak_point(finding.weak_points(0));
  if (finding.has_location()) *row.mutable_location() = finding.location();
  row.set_failures(1 + static_cast<unsigned>(finding.alike_size()));
  row.set_simulated(row.failures());
  const std::string objective = demanded > 0 ? fmt::format(" (objective {})", demanded) : "";
  row.set_outcome((finding.is_inherent()
                       ? "needs " + compromises_text(theft.at_least(), theft.compromises())
                       : theft_outcome(theft, scenario.currency())) +
                  objective);
  std::string question = finding.question();
  if (question.empty() &&
      theft.at_least() < (finding.is_inherent() ? demanded : theft.compromises()))
    question = question_about_count(report, theft);
  for (const std::string& vault : theft.vaults()) {
    if (question.empty() && finding.is_inherent())
      question = hidden_trust_question(scenario, vault);
  }
  if (!finding.is_inherent() && finding.question().empty()) {
    row.set_answer(v1::ANSWER_FAILS);
    row.set_reason(question.empty() ? finding.title() : "the exact count is unknown. " + question);
  } else {
    row.set_answer(question.empty() ? v1::ANSWER_HOLDS : v1::ANSWER_UNKNOWN);
    row.set_reason(question);
  }
  return row;
}

// For the vaults that no known set takes. Those with the same question share a row.
std::vector<v1::EventVerdict> rows_without_set(const v1::Scenario& scenario,
                                               const v1::SearchReport& report) {
  std::vector<v1::EventVerdict> rows;
  for (const v1::VaultCount& count : report.vaults()) {
    if (!count.has_theft() || count.theft().has_at_most()) continue;
    const unsigned least = count.theft().at_least();
    const bool is_enough = count.has_min_compromises() && least >= count.min_compromises();
    const std::string question =
        is_enough ? hidden_trust_question(scenario, count.vault()) : count.questions(0);
    const std::string outcome =
        least > 1 ? fmt::format("needs at least {} compromises", least) : "";
    auto row = std::ranges::find_if(rows, [&](const v1::EventVerdict& one) {
      return one.reason() == question && one.outcome() == outcome;
    });
    if (row == rows.end()) {
      row = rows.emplace(rows.end());
      row->set_answer(question.empty() ? v1::ANSWER_HOLDS : v1::ANSWER_UNKNOWN);
      row->set_reason(question);
      row->set_outcome(outcome);
      row->set_weak_point(count.vault());
      row->mutable_theft()->set_at_least(least);
      const auto origin = scenario.origins().find(count.vault());
      if (origin != scenario.origins().end())
        *row->mutable_location() = location_of(origin->second);
    }
    row->mutable_theft()->add_vaults(count.vault());
  }
  v1::EventVerdict unstated;
  for (const std::string& name : sorted_names(scenario.components())) {
    const v1::Component& spec = scenario.components().at(name);
    const v1::VaultCount* count = count_of(report, name);
    if (spec.has_funds() && spec.funds().released_by().empty() &&
        spec.funds().controlled_by().empty() && (count == nullptr || !count->has_theft()))
      unstated.mutable_theft()->add_vaults(name);
  }
  if (!unstated.has_theft()) return rows;
  unstated.set_answer(v1::ANSWER_UNKNOWN);
  unstated.set_reason("Who can move these funds? State 'released_by' or 'controlled_by'.");
  unstated.set_weak_point(unstated.theft().vaults(0));
  rows.push_back(std::move(unstated));
  return rows;
}

void add_theft_rows(const v1::Scenario& scenario, const TheftReview& review,
                    v1::SearchReport& report) {
  std::vector<v1::EventVerdict> rows;
  for (const v1::Finding& finding : review.findings)
    rows.push_back(row_for_theft(scenario, report, finding));
  for (v1::EventVerdict& row : rows_without_set(scenario, report)) rows.push_back(std::move(row));
  std::ranges::stable_sort(rows, {}, [](const v1::EventVerdict& row) {
    return std::pair(row.answer() != v1::ANSWER_FAILS, row.answer() == v1::ANSWER_HOLDS);
  });
  auto& table = *report.mutable_events();
  const auto position = std::ranges::find_if(table,
                                             [](const v1::EventVerdict& row) {
                                               return row.event() == events::kExploit ||
                                                      row.event() == events::kFault;
                                             }) -
                        table.begin();
  std::map<std::string, int> seen;  // rows by first vault
  for (v1::EventVerdict& row : rows) {
    const std::vector<std::string> vaults(row.theft().vaults().begin(), row.theft().vaults().end());
    const std::string number =
        ++seen[vaults.front()] > 1 ? std::to_string(seen[vaults.front()]) : "";
    row.set_title(theft_row_title(vaults) + (number.empty() ? "" : ", way " + number));
    row.set_event(&row == &rows.front() &&
                          !std::ranges::contains(table, events::kTheft, &v1::EventVerdict::event)
                      ? std::string(events::kTheft)
                      : fmt::format("{}:{}{}{}", events::kTheft, vaults.front(),
                                    number.empty() ? "" : ":", number));
    *table.Add() = row;
  }
  std::rotate(table.pointer_begin() + position, table.pointer_end() - std::ssize(rows),
              table.pointer_end());
}

}  // namespace

void add_thefts(const v1::Scenario& scenario, const TheftReview& review, v1::SearchReport& report) {
  if (review.vaults.empty()) return;
  report.mutable_vaults()->Assign(review.vaults.begin(), review.vaults.end());
  report.set_runs(report.runs() + review.runs);
  add_theft_rows(scenario, review, report);
  auto& findings = *report.mutable_findings();
  for (const v1::Finding& finding : review.findings) {
    v1::Finding& added = *findings.Add() = finding;
    for (const v1::Remedy& remedy : propose_remedies(scenario, finding))
      *added.add_remedies() = remedy;
  }
  std::stable_sort(findings.pointer_begin(), findings.pointer_end(),
                   [](const auto* a, const auto* b) {
                     const auto rank = [](const v1::Finding& one) {
                       if (one.kind() == weaknesses::kNothing) return 0;
                       if (one.is_inherent()) return 3;
                       return one.has_theft() && one.question().empty() ? 1 : 2;
                     };
                     return rank(*a) < rank(*b);
                   });
  report.add_caveats(kSeparatePartiesNote);
  for (const v1::VaultCount& count : report.vaults()) {
    if (const std::string text = freeze_text(count); !text.empty())
      report.add_caveats(count.vault() + ": " + text);
  }
}

}  // namespace chokepoint::sim
