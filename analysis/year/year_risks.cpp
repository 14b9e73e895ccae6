#include "analysis/year/year_risks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/play/harm_ranges.h"
#include "analysis/play/risk.h"
#include "analysis/year/totals.h"
#include "sim/users/demand.h"

namespace chokepoint::sim {
namespace {

using v1::HarmRange;

constexpr std::string_view kOverlap = " + ";

// The harm of one occurrence.
HarmRange& add_harm(HarmRange::Kind kind, const std::string& capability, double per_year,
                    v1::TargetHarm& risk) {
  HarmRange& range = range_in(risk, kind, capability);
  range.set_value(range.value() + (per_year / risk.weight()));
  range.set_least(range.value());
  range.set_most(range.value());
  return range;
}

void add_lost_time(const v1::YearOfCapability& year, v1::YearOfDesign& design) {
  constexpr double kLeastLoss = 1e-9;  // a surge can fail requests without any lost time
  const double error =
      year.lost_s() > 0 ? (year.lost_high_s() - year.lost_low_s()) / 4 / year.lost_s() : 0;
  for (const v1::YearOfFault& row : year.faults()) {
    v1::TargetHarm& risk = risk_of_faults(row.faults(), design);
    if (!risk.has_weight()) risk.set_weight(row.times() > 0 ? row.times() : 1);
    const double lost = std::max(kLeastLoss, row.lost_s());
    HarmRange& range = add_harm(HarmRange::KIND_DOWNTIME, year.capability(), lost, risk);
    range.set_error(error * range.value());
    if (year.rate() > 0) range.set_surge(row.failed() / year.rate() / lost);
    if (row.has_user_share()) range.set_user_share(row.user_share());
  }
}

void add_harm_of_runs(const Term& term, v1::TargetHarm& risk) {
  if (!risk.has_weight()) risk.set_weight(term.times());
  v1::TargetHarm kinds;
  for (const TermSample& sample : term.samples()) widen_harm(sample.other_harm, kinds);
  for (const HarmRange& kind : kinds.ranges()) {
    const double amount = term.per_year(
        [&](const TermSample& one) { return range_like(one.other_harm, kind).value(); });
    if (amount > 0) add_harm(kind.kind(), kind.capability(), amount, risk);
  }
}

Journeys journeys_in(const v1::YearOfDesign& design) {
  Journeys journeys;
  for (const v1::YearOfCapability& year : design.capabilities()) {
    Journey& journey = journeys[year.capability()] = {year.rate(), year.value(), year.value_is()};
    if (year.has_budget_s()) journey.target = 1 - (year.budget_s() / kYear);
  }
  return journeys;
}

bool earns_without(const Journeys& design, const Journeys& other) {
  return std::ranges::any_of(design, [&](const auto& one) {
    return one.second.worth() > 0 &&
           (!other.contains(one.first) || !other.at(one.first).value_is.empty());
  });
}

std::string loss_doubt(const v1::YearOfDesign& design, const Journeys& own, const Journeys& first) {
  if (!design.spared().empty()) {
    return "no fault hits the new place of " +
           short_list({design.spared().begin(), design.spared().end()}) +
           "; write 'down: any zone'";
  }
  if (earns_without(own, first) || earns_without(first, own))
    return "only one of the designs has a journey that earns money";
  const bool may_cost_more = std::ranges::any_of(design.capabilities(), [](const auto& year) {
    return year.is_lower_bound() && year.value_is().empty() && year.value_lost() > 0;
  });
  return may_cost_more ? "it may lose far more" : "";
}

bool misses_stated_objective(const v1::YearOfDesign& design, const std::string& fault) {
  return std::ranges::any_of(design.capabilities(), [&](const v1::YearOfCapability& year) {
    return std::ranges::any_of(year.missed_objectives(), [&](const v1::MissedObjective& missed) {
      return missed.faults_size() == 1 && missed.faults(0) == fault;
    });
  });
}

void add_to_books(const v1::YearOfDesign& design, std::size_t position, Books& books) {
  for (v1::TargetHarm risk : design.risks()) {
    const std::string name = risk.target();
    // Overlaps are so rare that only their yearly harm can tell designs apart.
    const bool is_single = !name.empty() && !name.contains(kOverlap);
    auto day = std::ranges::find(books.days, name, &DayBook::name);
    if (day == books.days.end()) {
      day = books.days.insert(day, {.name = name,
                                    .title = name.empty() ? "nothing fails" : name,
                                    .per_year = is_single && risk.weight() > 0 ? risk.weight() : 1,
                                    .designs = std::vector<DayHarm>(books.designs.size())});
    }
    risk.clear_target();
    // A stored year has no frequency for a harmless fault.
    risk.set_weight(risk.weight() > 0 ? risk.weight() / day->per_year : 1);
    for (HarmRange& range : *risk.mutable_ranges()) {
      if (!name.empty()) range.set_misses_objective(is_single && risk.answer() != v1::ANSWER_HOLDS);
    }
    DayHarm& harm = day->designs[position];
    books.add_harm(position, risk, harm);
    harm.holds = is_single && design.spared().empty() && risk.answer() == v1::ANSWER_HOLDS;
    harm.fails = is_single && risk.answer() == v1::ANSWER_FAILS;
    harm.misses_stated_objective = misses_stated_objective(design, name);
    if (name.empty() && risk.figure().kind() != HarmRange::KIND_REFUSED_PAYOUTS)
      books.designs[position].fails_at_rest = risk.answer() == v1::ANSWER_FAILS;
  }
}

}  // namespace

v1::TargetHarm& risk_of_faults(const google::protobuf::RepeatedPtrField<std::string>& faults,
                               v1::YearOfDesign& design) {
  const std::string name = fmt::format("{}", fmt::join(faults, kOverlap));
  const auto found = std::ranges::find(*design.mutable_risks(), name, &v1::TargetHarm::target);
  v1::TargetHarm& risk = found == design.mutable_risks()->end() ? *design.add_risks() : *found;
  risk.set_target(name);
  return risk;
}

void add_risks_of_rows(v1::YearOfDesign& design) {
  for (const v1::YearOfCapability& year : design.capabilities()) add_lost_time(year, design);
  for (const v1::YearOfLostWrites& row : design.lost_writes()) {
    v1::TargetHarm& risk = risk_of_faults(row.faults(), design);
    if (!risk.has_weight()) risk.set_weight(row.times());
    add_harm(HarmRange::KIND_WRITES, "", row.lost_writes_s(), risk);
  }
  for (const v1::Judgement& judgement : design.judgements())
    risk_of_faults(judgement.faults(), design).set_answer(judgement.answer());
}

void add_risks(const v1::Scenario& scenario, const YearEstimate& year, const Background& background,
               v1::YearOfDesign& design) {
  add_risks_of_rows(design);
  (risk_of_faults({}, design) = background.risk(scenario)).set_weight(1);
  for (const Term& term : year.terms) {
    v1::Judgement judgement = term.judgement();
    const std::vector<std::string> faults = faults_of(term, year);
    judgement.mutable_faults()->Assign(faults.begin(), faults.end());
    if (term.times() <= 0) continue;
    v1::TargetHarm& risk = risk_of_faults(judgement.faults(), design);
    add_harm_of_runs(term, risk);
    for (int index = 0; index < design.capabilities_size(); ++index) {
      const auto lasts = [&](const TermSample& one) {
        return one.capabilities[static_cast<std::size_t>(index)].is_unrecovered;
      };
      if (std::ranges::any_of(term.samples(), lasts))
        range_in(risk, HarmRange::KIND_DOWNTIME, design.capabilities(index).capability())
            .set_is_open_ended(true);
    }
    describe_risk(scenario, judgement, risk);
    // `backup: never` has a line of its own.
    for (HarmRange& range : *risk.mutable_ranges()) {
      if (range.kind() == HarmRange::KIND_WRITES && loses_all_data(judgement.ledger()))
        range.set_value(0);
    }
  }
  auto& risks = *design.mutable_risks();
  risks.erase(std::remove_if(risks.begin(), risks.end(),
                             [](const v1::TargetHarm& one) {
                               return one.ranges().empty() && one.target().contains(kOverlap);
                             }),
              risks.end());
}

Books books_of_year(const v1::YearReport& report) {
  Books books{.currency = report.currency(), .is_yearly = true, .covers_year = true};
  const bool has_prices =
      std::ranges::any_of(report.designs(), [](const auto& one) { return one.price() > 0; });
  std::vector<Journeys> journeys;
  for (const v1::YearOfDesign& design : report.designs()) {
    const Journeys& own = journeys.emplace_back(journeys_in(design));
    books.designs.push_back(
        {.name = design.variant().empty() ? "base" : design.variant(),
         .title = design.title(),
         .journeys = own,
         .price = has_prices ? std::optional(design.price()) : std::nullopt,
         .price_doubt = design.price_doubt(),
         .loss_doubt = journeys.size() > 1 ? loss_doubt(design, own, journeys.front()) : ""});
  }
  books.weights = CapabilityWeights(journeys, true);
  for (std::size_t position = 0; position < journeys.size(); ++position) {
    const v1::YearOfDesign& design = report.designs(static_cast<int>(position));
    add_to_books(design, position, books);
    for (DayBook& day : books.days) {
      if (position == 0) continue;
      for (const auto& [key, entry] : day.designs.front().entries) {
        if (!design.spared().empty() ||
            (counts_requests(key.line) && !books.weights.has_group(position, key.capability)))
          day.designs[position].charge(day.designs.front(), key);
      }
    }
  }
  return books;
}

}  // namespace chokepoint::sim
