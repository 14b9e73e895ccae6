#include "analysis/search/review/row_conditions.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "analysis/judge/open_points.h"
#include "analysis/play/ranges/conditions.h"

namespace chokepoint::sim {

// Where the calls are many, spare capacity was only played for the worst failure.
RowConditions::Found RowConditions::tested(const std::vector<Failures>& sets,
                                           std::vector<v1::Precondition> spare,
                                           std::vector<v1::Precondition> others) const {
  if (headroom_.is_cheap_to_test()) {
    others.insert(others.begin(), spare.begin(), spare.end());
    spare.clear();
  }
  const std::optional<std::vector<v1::Precondition>> passed = test_(sets, others);
  if (!passed) return {.doubt = doubt_behind(others.front())};
  spare.insert(spare.end(), passed->begin(), passed->end());
  return {spare};
}

RowConditions::Found RowConditions::find(const EventRow& row, LimitDepth depth) const {
  if (!row.rests_on || row.verdict.answer() == v1::ANSWER_FAILS || row.verdict.is_inherent())
    return {};
  if (row.rests_on->empty() && row.verdict.event() == events::kTraffic)
    return tested({headroom_.surge()}, headroom_.conditions_for_surge(), {});
  std::vector<v1::Precondition> all;
  std::vector<const Outcome*> outcomes;
  for (const Outcome* one : *row.rests_on) {
    if (ranges_.may_hold(*one)) {
      outcomes.push_back(one);
      continue;
    }
    const std::vector<v1::Precondition> ends = questions_.better_ends(*one);
    if (ends.empty()) return {};
    all.insert(all.end(), ends.begin(), ends.end());
  }
  const std::optional<std::vector<v1::Precondition>> others = ranges_.conditions(outcomes, depth);
  if (!others) return {};
  const std::optional<std::vector<v1::Precondition>> spare = headroom_.conditions(
      outcomes, [&](const Outcome& outcome) { return ranges_.turning_values(outcome); }, *others);
  if (!spare) return {.doubt = make_doubt(v1::UNKNOWN_USERS, v1::TOPIC_CAPACITY, {})};
  std::vector<Failures> sets;
  sets.reserve(outcomes.size());
  for (const Outcome* one : outcomes) sets.push_back(one->failures);
  Found passed = tested(sets, *spare, *others);
  if (passed.doubt) return passed;
  all.insert(all.end(), passed.all.begin(), passed.all.end());
  if (row.verdict.event() != events::kNothing) {
    for (const v1::Doubt& point : questions_.all_about_event(row.verdict.event()))
      all.emplace_back().set_assumption(point.assumption());
  }
  return {all};
}

EventRow RowConditions::settled(EventRow row) const {
  v1::EventVerdict& verdict = row.verdict;
  if (verdict.answer() == v1::ANSWER_HOLDS) {
    const Found found = find(row, LimitDepth::first);
    row.conditions = shortened_conditions(found.all);
    if (!found.doubt) return row;
    verdict.set_answer(v1::ANSWER_UNKNOWN);
    *verdict.mutable_doubt() = *found.doubt;
    row.rests_on.reset();
  } else if (verdict.doubt().unknown() == v1::UNKNOWN_RANGE && row.outcome != nullptr &&
             !verdict.is_inherent()) {
    const v1::Doubt deciding = ranges_.deciding_doubt(*row.outcome);
    if (is_same_doubt(deciding, verdict.doubt())) return row;
    *verdict.mutable_doubt() = deciding;
    if (verdict.finding().empty())
      verdict.set_weak_point(deciding.about().empty() ? "" : deciding.about(0));
  }
  return row;
}

std::optional<std::vector<v1::Precondition>> RowConditions::conditions(const EventRow& row,
                                                                       LimitDepth depth) const {
  const auto [all, doubt] = find(row, depth);
  if (doubt) return std::nullopt;
  std::vector<v1::Precondition> found = shortened_conditions(all);
  const auto asked = std::ranges::find_if(found, [&](const v1::Precondition& one) {
    return !one.is_usual() && !one.path().empty() && one.path() == row.verdict.doubt().path();
  });
  if (asked != found.end()) std::rotate(found.begin(), asked, asked + 1);
  return found;
}

// The longest outages come first, because they have the least room.
std::optional<std::vector<v1::Precondition>> RowConditions::first_assumption(
    const EventRow& row) const {
  std::vector<const Outcome*> outcomes = row.rests_on.value_or(std::vector<const Outcome*>());
  std::erase_if(outcomes, [&](const Outcome* one) { return !ranges_.may_hold(*one); });
  std::ranges::stable_sort(outcomes, {}, [](const Outcome* one) {
    return std::pair(-one->run->longest_outage_s(), one->harm.is_estimate());
  });
  for (auto first = outcomes.begin(); first != outcomes.end(); ++first) {
    std::optional<TurningPoint> point = ranges_.first_assumption(**first);
    if (!point) continue;
    std::vector<Failures> sets;
    for (auto one = first; one != outcomes.end(); ++one) {
      if (!ranges_.is_on_paths(**one, point->guess)) continue;
      point = ranges_.narrowed(**one, *point);
      sets.push_back((*one)->failures);
    }
    std::optional<std::vector<v1::Precondition>> found =
        test_(sets, ranges_.preconditions({*point}));
    if (found) found->insert(found->end(), row.conditions.begin(), row.conditions.end());
    return found;
  }
  return row.conditions;
}

std::vector<v1::Precondition> conditions_of_review(const std::vector<EventRow>& rows) {
  std::vector<v1::Precondition> all;
  for (const EventRow& row : rows) {
    for (const v1::Precondition& one : row.conditions)
      all.emplace_back(one).add_events(row.verdict.event());
  }
  return strictest_conditions(all);
}

}  // namespace chokepoint::sim
