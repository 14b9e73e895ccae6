#include "analysis/year/year.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "analysis/design/spared_parts.h"
#include "analysis/register/journeys.h"
#include "analysis/year/objectives.h"
#include "analysis/year/overlaps.h"
#include "analysis/year/totals.h"
#include "analysis/year/verdict.h"
#include "analysis/year/year_risks.h"
#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/placement.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/work_limits.h"
#include "sim/users/price.h"

namespace chokepoint::sim {
namespace {

// What users depend on, and no fault of a year hits: not by its name, nor by its place or software.
std::set<std::string> not_counted(const v1::Scenario& scenario) {
  std::set<std::string> hit;
  for (const auto& [name, fault] : scenario.faults()) {
    if (fault.has_every() || fault.has_when()) hit.merge(components_hit_by(fault, scenario));
  }
  std::set<std::string> names;
  for (const auto& [capability, spec] : scenario.capabilities()) {
    for (const std::string& name : needed_for(capability, scenario)) {
      if (has_replicas(scenario.components().at(name)) && !hit.contains(name)) names.insert(name);
    }
  }
  return names;
}

void add_caveat(v1::YearOfDesign& design, const char* before, const std::set<std::string>& names,
                const char* after) {
  if (!names.empty())
    design.add_caveats(fmt::format("{}{}{}", before, fmt::join(names, ", "), after));
}

void note_missing_repairs(const YearEstimate& year, v1::YearOfDesign& design) {
  std::set<std::string> unrecovered;
  std::set<std::string> unrepaired;
  for (const Term& term : year.terms) {
    const std::string faults = fmt::format("{}", fmt::join(faults_of(term, year), " with "));
    for (const TermSample& sample : term.samples()) {
      if (term.set().size() == 1 && sample.course.is_unrepaired) unrepaired.insert(faults);
      for (int c = 0; c < design.capabilities_size(); ++c) {
        if (!sample.capabilities[static_cast<std::size_t>(c)].is_unrecovered) continue;
        design.mutable_capabilities(c)->set_is_lower_bound(true);
        unrecovered.insert(faults);
      }
    }
    if (unrecovered.contains(faults)) unrepaired.erase(faults);
  }
  add_caveat(
      design, "The system does not always recover from ", unrecovered,
      ". Such an outage counts for one day, or 60 if a repair is stuck. Add a team that ends it.");
  add_caveat(design, "Replicas stay down after ", unrepaired,
             ". They count as repaired after one day.");
}

void note_uncertainty(const YearEstimate& year, v1::YearOfDesign& design) {
  constexpr double kWide = 0.2;       // of the lost time
  constexpr double kNoticeable = 60;  // seconds a year
  std::set<std::string> unexplored;
  std::set<std::string> imprecise;
  for (v1::YearOfCapability& one : *design.mutable_capabilities()) {
    if (year.remaining_overlap > std::max(kNoticeable, one.lost_s())) {
      one.set_is_lower_bound(true);
      unexplored.insert(one.capability());
    } else if (one.lost_high_s() - one.lost_s() > std::max(kNoticeable, kWide * one.lost_s())) {
      imprecise.insert(one.capability());
    }
  }
  add_caveat(design,
             "Overlaps of faults that were not simulated could more than double the loss of ",
             unexplored, ". A larger --seeds tries more.");
  add_caveat(design, "The interval is wide for ", imprecise, ". A larger --seeds narrows it.");
}

void note_assumptions(const v1::Scenario& scenario, v1::YearOfDesign& design) {
  std::set<std::string> unplaced;
  std::set<std::string> with_risks;
  for (const auto& [name, component] : scenario.components()) {
    if (!component.risks().empty()) with_risks.insert(name);
    if (is_in_unknown_place(component)) unplaced.insert(name);
  }
  add_caveat(design, "The result is the mean over the possible places of ", unplaced, ".");
  add_caveat(design, "The 'risks' of ", with_risks, " count only with --against.");
  std::set<std::string> without_backup;
  std::set<std::string> unknown_backup;
  for (const auto& [name, fault] : scenario.faults()) {
    for (const std::string& target : fault.destroyed().of()) {
      const v1::Component& spec = scenario.components().at(target);
      if (!spec.has_backup()) (spec.no_backup() ? without_backup : unknown_backup).insert(target);
    }
  }
  add_caveat(design, "A fault destroys all data of ", without_backup,
             " for good. The lost writes do not count that.");
  add_caveat(design, "The lost writes do not count the destroyed data of ", unknown_backup,
             ". State its 'backup'.");
  const std::set<std::string> missing = not_counted(scenario);
  design.mutable_not_counted()->Add(missing.begin(), missing.end());
  if (!missing.empty()) design.add_caveats(not_counted_caveat(design));
}

}  // namespace

double recurring_faults_in(const v1::Scenario& scenario) {
  return static_cast<double>(std::ranges::count_if(
      scenario.faults(), [](const auto& entry) { return entry.second.has_every(); }));
}

Result<v1::YearOfDesign> year_of(const v1::Scenario& scenario, const YearOptions& options) {
  const double faults = recurring_faults_in(scenario);
  if (faults == 0) {
    return Error{
        .message = "no fault says how often it happens",
        .hint = "add one, for example 'payment-down: {every: 60d, for: 45min, down: payment}'"};
  }
  if (faults > kMaxYearFaults) {
    return Error{
        .message = over_limit("the year has", faults, "faults with 'every'", kMaxYearFaults),
        .hint = "merge faults that have the same effect"};
  }
  const Result<Background> background = Background::measure(scenario, options);
  if (!background) return background.error();
  const Result<YearEstimate> year = estimate_year(scenario, options, *background);
  if (!year) return year.error();
  v1::YearOfDesign design;
  design.set_runs(year->runs + background->runs());
  design.set_price(price_of(scenario).value_or(0));
  if (!scenario.variant_title().empty()) design.set_title(scenario.variant_title());
  std::size_t index = 0;
  for (const std::string& name : sorted_names(scenario.capabilities())) {
    *design.add_capabilities() = year_of_capability(scenario, name, index++, *year, *background);
  }
  add_lost_writes(*year, design);
  add_fault_judgements(*year, design);
  add_risks(scenario, *year, *background, design);
  note_missing_repairs(*year, design);
  note_uncertainty(*year, design);
  note_assumptions(scenario, design);
  return design;
}

void compare_with_first(const v1::Scenario& scenario, const v1::Scenario& first,
                        v1::YearOfDesign& design) {
  design.set_price(price_beside(scenario, first));
  if (const std::string doubt = price_doubt(scenario, first); !doubt.empty())
    design.set_price_doubt(doubt);
  std::set<std::string> spared;
  for (const auto& [name, fault] : first.faults()) {
    if (!fault.has_every()) continue;
    for (const std::string& part : spared_parts(scenario, first, {fault})) {
      // Its new place may have a fault of its own, which then misses it in the first design.
      const auto hits_it_there = [&](const auto& entry) {
        return entry.second.has_every() &&
               components_hit_by(entry.second, scenario).contains(part) &&
               !components_hit_by(entry.second, first).contains(part);
      };
      if (std::ranges::none_of(scenario.faults(), hits_it_there)) spared.insert(part);
    }
  }
  design.mutable_spared()->Assign(spared.begin(), spared.end());
  add_caveat(design, "No fault hits the new place of ", spared,
             ", so this design only seems better. Write 'down: any zone'.");
}

}  // namespace chokepoint::sim
