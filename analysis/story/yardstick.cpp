#include "analysis/story/yardstick.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>

#include "analysis/judge/record/impact.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/sentence.h"
#include "scenarios/model/user_share.h"

namespace chokepoint::stories {
namespace {

// Smaller differences come from the timing of single requests.
constexpr double kClearDifference = 0.01;

struct KindWords {
  v1::Statement::Kind kind;
  v1::Unit unit;
  std::string heading;   // before an amount
  std::string unharmed;  // instead of both
  std::string zero;      // instead of the amount
};

// In the order of Yardstick::Kind. The words for an outage follow the capability's title,
// and those for a census its noun.
const std::array<KindWords, 10> kKindWords = {{
    {v1::Statement::KIND_LOST_MONEY, v1::UNIT_MONEY, "the loss of funds is", "no funds are stolen",
     "no loss"},
    {v1::Statement::KIND_LOST_WRITES, v1::UNIT_NONE, "all data is lost in", "no store is lost",
     "no store"},
    {v1::Statement::KIND_LOST_MONEY, v1::UNIT_MONEY, "the lenders' bad debt is",
     "lenders lose nothing", "no bad debt"},
    {v1::Statement::KIND_OUTAGE, v1::UNIT_NONE, " that stop", "", ""},
    {v1::Statement::KIND_OUTAGE, v1::UNIT_DURATION, " is down for", " stays up", "no outage"},
    {v1::Statement::KIND_LOST_WRITES, v1::UNIT_DURATION, "the lost writes cover",
     "no writes are lost", "no loss"},
    {},  // each damage has its own words
    {v1::Statement::KIND_PARTIAL_FAILURE, v1::UNIT_NONE, "the number of failed requests is",
     "no request fails", "0"},
    {v1::Statement::KIND_LATE_MESSAGES, v1::UNIT_DURATION, "messages are late by up to",
     "no messages are late", "no delay"},
    {v1::Statement::KIND_SLOW_ANSWERS, v1::UNIT_DURATION, "answers are slow for",
     "no answers are slow", "no slow answers"},
}};

KindWords words_of(const Yardstick& yardstick) {
  const sim::Damage* damage = yardstick.damage();
  if (damage == nullptr) return kKindWords.at(static_cast<std::size_t>(yardstick.kind()));
  const std::string none = std::string("no ") + damage->title;
  return {damage->statement, v1::UNIT_DURATION, std::string(damage->noun) + " lasts",
          "there is " + none, none};
}

double bad_debt_in(const v1::RunRecord& record) {
  double sum = 0;
  for (const v1::Measure& one : record.measures())
    sum += one.name() == "bad_debt" ? one.value() : 0;
  return sum;
}

}  // namespace

bool fails_in_part(const Run& run, const std::string& capability) {
  return std::ranges::any_of(run.record->judgement().harm().capabilities(),
                             [&](const auto& harm) {
                               return harm.capability() == capability && harm.lost_s() > 0;
                             }) &&
         std::ranges::any_of(run.found.capabilities(), [&](const v1::CapabilityImpact& impact) {
           return impact.capability() == capability && !findings::is_explained_by_outages(impact);
         });
}

Runs pointers_to(const std::vector<Run>& runs) {
  Runs pointers(runs.size());
  std::ranges::transform(runs, pointers.begin(), [](const Run& run) { return &run; });
  return pointers;
}

std::vector<Yardstick> Yardstick::all_for(const Runs& runs) {
  std::vector<std::string> capabilities;
  for (const Run* run : runs) {
    for (const v1::CapabilityImpact& impact : run->found.capabilities()) {
      if (!std::ranges::contains(capabilities, impact.capability()))
        capabilities.push_back(impact.capability());
    }
  }
  const auto& specs = runs.front()->record->design().capabilities();
  std::ranges::stable_sort(capabilities, {}, [&](const std::string& name) {
    const bool is_featured = specs.contains(name) && specs.at(name).featured();
    return std::pair(!is_featured, !has_title(specs, name));
  });
  std::vector<Yardstick> all = {Yardstick(Kind::lost_funds), Yardstick(Kind::lost_data),
                                Yardstick(Kind::bad_debt)};
  if (std::optional<findings::Census> census =
          findings::Census::of(runs.front()->record->design())) {
    all.push_back(Yardstick(Kind::stopped_members, census->whole));
    all.back().census_ = *std::move(census);
  }
  for (const std::string& name : capabilities) all.push_back(Yardstick(Kind::outage, name));
  all.push_back(Yardstick(Kind::lost_writes));
  for (const sim::Damage& damage : sim::kDamages) {
    all.push_back(Yardstick(Kind::damage));
    all.back().damage_ = &damage;
  }
  for (const Kind kind : {Kind::failed_requests, Kind::late_messages, Kind::slow_answers})
    all.push_back(Yardstick(kind));
  return all;
}

std::optional<Yardstick> Yardstick::lead_for(const Runs& runs) {
  const Run& first = *runs.front();
  const auto merit = [&](const Yardstick& one) {
    const bool differs = std::ranges::any_of(
        runs, [&](const Run* run) { return one.is_less(*run, first) || one.is_less(first, *run); });
    // An outage that no design shortens is the story, however the failed requests vary.
    const bool is_side_effect = one.kind_ >= Kind::failed_requests;
    if (one.is_notable(first)) return is_side_effect ? (differs ? 3 : 2) : (differs ? 5 : 4);
    return differs ? 1 : 0;
  };
  const std::vector<Yardstick> all = all_for(runs);
  const Yardstick& best = *std::ranges::max_element(all, {}, merit);
  return merit(best) > 0 ? std::optional(best) : std::nullopt;
}

v1::Unit Yardstick::unit() const { return words_of(*this).unit; }

const v1::CapabilityImpact* Yardstick::impact_in(const Run& run) const {
  const auto& all = run.found.capabilities();
  const auto impact = std::ranges::find(all, capability_, &v1::CapabilityImpact::capability);
  return impact == all.end() ? nullptr : &*impact;
}

std::optional<double> Yardstick::amount(const Run& run) const {
  const v1::RunFindings& found = run.found;
  switch (kind_) {
    case Kind::lost_funds:
      return found.lost_funds();
    case Kind::bad_debt:
      return bad_debt_in(*run.record);
    case Kind::lost_data:
      return found.without_data_size();
    case Kind::stopped_members:
      return census_.stopped(found).size();
    case Kind::outage:
      if (const auto* impact = impact_in(run))
        return fails_in_part(run, capability_) ? impact->lost_s()
                                               : impact->outage_s() * users_hit(*impact);
      return std::nullopt;
    case Kind::lost_writes:
      return found.lost_writes_s();
    case Kind::damage:
      return damage_->found.get(found);
    case Kind::failed_requests:
      return std::round(found.failed());
    case Kind::late_messages:
      return found.message_delay_s();
    case Kind::slow_answers:
      return found.slow_s();
  }
  return std::nullopt;
}

bool Yardstick::is_notable(const Run& run) const {
  if (amount(run).value_or(0) <= 0) return false;
  return kind_ != Kind::failed_requests ||
         std::ranges::any_of(run.found.capabilities(), [&](const v1::CapabilityImpact& one) {
           return findings::loses_requests(one, run.found);
         });
}

bool Yardstick::is_less(const Run& run, const Run& other) const {
  const std::optional<double> own = amount(run);
  return own && is_notable(other) && *own < (1 - kClearDifference) * amount(other).value_or(0) &&
         amount_text(run) != amount_text(other);
}

std::string Yardstick::heading(const Run& run) const {
  if (kind_ == Kind::stopped_members) return census_.noun + words_of(*this).heading;
  return title_in(run.record->design().capabilities(), capability_) + words_of(*this).heading;
}

std::string Yardstick::amount_text(const Run& run) const {
  if (kind_ == Kind::stopped_members) return census_.count(run.found);
  const std::optional<double> harm = amount(run);
  if (!harm) return "-";
  if (*harm <= 0) return words_of(*this).zero;
  if (kind_ == Kind::lost_data) {
    std::vector<std::string> stores;
    for (const std::string& name : run.found.without_data())
      stores.push_back(title_in(run.record->design().components(), name));
    return findings::listed(stores);
  }
  const v1::CapabilityImpact* impact = impact_in(run);
  if (impact == nullptr) return findings::reading(*harm, unit(), run.record->currency());
  if (fails_in_part(run, capability_)) return "errors equal to " + findings::length_of(*harm);
  return (impact->is_lasting() ? "at least " : "") + findings::length_of(impact->outage_s()) +
         for_users_hit(*impact);
}

v1::Statement Yardstick::statement(const Run& run, bool is_sentence) const {
  const auto& capabilities = run.record->design().capabilities();
  const auto opening = [&](const std::string& words) {
    if (!is_sentence) return title_in(capabilities, capability_) + words;
    return kind_ == Kind::outage ? subject_in(capabilities, capability_) + words
                                 : with_capital(words);
  };
  const char* const end = is_sentence ? "." : "";
  const KindWords words = words_of(*this);
  const std::optional<double> harm = amount(run);
  if (kind_ == Kind::stopped_members) {
    const bool stops = harm.value_or(0) > 0;
    return findings::Sentence(stops ? words.kind : v1::Statement::KIND_UNHARMED,
                              stops ? v1::SEVERITY_CRITICAL : v1::SEVERITY_NONE)
        .words(census_.clause(run.found) + end)
        .build();
  }
  if (harm.value_or(0) <= 0) {
    return findings::Sentence(v1::Statement::KIND_UNHARMED, v1::SEVERITY_NONE)
        .words(opening(harm ? words.unharmed : " is not part of this design") + end)
        .build();
  }
  if (fails_in_part(run, capability_)) {
    findings::Sentence errors(v1::Statement::KIND_PARTIAL_FAILURE, v1::SEVERITY_CRITICAL);
    errors.words(opening(" has failed requests equal to an outage of "));
    return errors.duration(harm.value_or(0)).words(end).build();
  }
  findings::Sentence sentence(words.kind, v1::SEVERITY_CRITICAL);
  sentence.words(opening(words.heading) + " ");
  if (const v1::CapabilityImpact* impact = impact_in(run)) {
    sentence.words(impact->is_lasting() ? "at least " : "").duration(impact->outage_s());
    sentence.words(for_users_hit(*impact));
  } else if (kind_ == Kind::lost_data) {
    sentence.words(amount_text(run));
  } else {
    sentence.quantity(harm.value_or(0), unit(), run.record->currency());
  }
  return sentence.words(end).build();
}

std::string Yardstick::clause(const Run& run) const { return statement(run, false).text(); }

v1::Statement Yardstick::result(const Run& run) const { return statement(run, true); }

}  // namespace chokepoint::stories
