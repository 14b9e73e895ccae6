#include "analysis/register/risks.h"

#include <algorithm>
#include <array>

#include "analysis/play/harm_ranges.h"
#include "analysis/play/words/doubt_words.h"
#include "sim/users/demand.h"

namespace chokepoint::sim {
namespace {

using v1::AccountLine;

std::optional<MissingValue> missing_value_of(const v1::TargetHarm& harm) {
  const v1::Doubt& doubt = harm.doubt();
  constexpr std::array kOfObjectives = {v1::UNKNOWN_RPO, v1::UNKNOWN_RTO,
                                        v1::UNKNOWN_MESSAGE_DELAY};
  std::optional<MissingValue> missing;
  if (const std::string field = missing_field(doubt); !field.empty()) {
    missing = {field,
               {doubt.about().begin(), doubt.about().end()},
               !std::ranges::contains(kOfObjectives, doubt.unknown())};
  }
  const bool awaits_restore =
      missing && missing->changes_harm && doubt.topic() == v1::TOPIC_BACKUPS;
  if (!awaits_restore && std::ranges::any_of(harm.ranges(), &v1::HarmRange::is_open_ended))
    return MissingValue();
  return missing;
}

}  // namespace

double YearlyRisk::amount(LineKind line) const {
  const auto of = [this](LineKind one) { return amounts.contains(one) ? amounts.at(one) : 0; };
  return of(line) + (line == AccountLine::KIND_FUNDS ? of(AccountLine::KIND_DOWNTIME_COST) : 0);
}

bool YearlyRisk::is_open_on(LineKind line) const {
  constexpr double kMinorShare = .1;
  const bool is_mostly_theft =
      line == AccountLine::KIND_FUNDS && missing && missing->field.empty() &&
      amount(AccountLine::KIND_DOWNTIME_COST) < kMinorShare * amount(AccountLine::KIND_FUNDS);
  return is_open() && !is_mostly_theft;
}

std::vector<YearlyRisk> risks_of(const Books& books, std::size_t design) {
  std::vector<YearlyRisk> all;
  for (std::size_t position = 0; position < books.days.size(); ++position) {
    const DayBook& day = books.days[position];
    const DayHarm& own = day.designs[design];
    std::map<std::string, std::size_t> by_target;
    for (const v1::TargetHarm& harm : own.risks) {
      if (!by_target.try_emplace(harm.target(), all.size()).second) continue;
      all.push_back(
          {.day = position,
           .harm = &harm,
           .times = day.per_year * (harm.has_weight() ? harm.weight() : 1),
           .is_guessed = day.frequency != DayBook::Frequency::stated && harm.stated_by().empty(),
           .missing = missing_value_of(harm)});
    }
    for (const auto& [key, entry] : own.entries) {
      if (key.line == AccountLine::KIND_USER_SHARE) continue;
      for (const TargetHit& hit : entry)
        all[by_target.at(hit.target)].amounts[key.line] +=
            books.factor(day, key) * hit.weight * hit.value();
    }
    for (const auto& [journey, entry] : own.downtime) {
      for (const TargetHit& hit : entry) {
        YearlyRisk& risk = all[by_target.at(hit.target)];
        risk.lost_s[journey] += day.per_year * hit.weight * hit.value();
        risk.failed_s[journey] += day.per_year * hit.weight * hit.value() * surge_of(hit.range);
      }
    }
  }
  return all;
}

std::vector<std::string> missing_subjects(const Books& books,
                                          const std::vector<const YearlyRisk*>& risks) {
  std::vector<std::string> all;
  for (const YearlyRisk* risk : risks) {
    const MissingValue missing = risk->missing.value_or(MissingValue());
    for (const std::string& one :
         missing.field.empty() ? std::vector{books.days[risk->day].name} : missing.subjects) {
      if (!std::ranges::contains(all, one)) all.push_back(one);
    }
  }
  return all;
}

double lost_time_of(const std::vector<YearlyRisk>& risks, const std::string& journey) {
  double sum = 0;
  for (const YearlyRisk& risk : risks)
    sum += risk.lost_s.contains(journey) ? risk.lost_s.at(journey) : 0;
  return std::min(sum, kYear);
}

std::optional<double> error_budget(const Journey& journey) {
  return journey.target ? std::optional((1 - *journey.target) * kYear) : std::nullopt;
}

}  // namespace chokepoint::sim
