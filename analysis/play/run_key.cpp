#include "analysis/play/run_key.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <tuple>

#include "scenarios/model/canonical_bytes.h"
#include "scenarios/model/incident.h"
#include "scenarios/model/wording.h"
#include "sim/users/price.h"

namespace chokepoint::sim {
namespace {

v1::Scenario deciding_parts_of(const Job& job) {
  v1::Scenario design = job.scenario;
  clear_wording(design);
  design.set_incident(is_incident(job.scenario));  // its values are no guesses
  design.clear_about();
  design.clear_variants();
  for (auto& [name, fault] : *design.mutable_faults()) {
    if (fault.has_every() && !fault.has_at() && !job.options.at_random) fault.set_every(0);
  }
  for (auto& [name, spec] : *design.mutable_components()) spec.clear_risks();
  if (!design.expect().empty()) return design;  // an expectation can test a price
  for (auto& [name, spec] : *design.mutable_components()) {
    // Only a record with all measures has one for each price.
    if (spec.has_price() && job.options.samples_components) {
      spec.mutable_price()->Clear();
    } else {
      spec.clear_price();
    }
  }
  return design;
}

}  // namespace

// The bindings make a new option a compile error.
std::string key_of_run(const Job& job) {
  const auto& [seed, fault_seed, replication, exact, measures_waits, at_random, most_samples,
               samples_components, demand_from, update_every, variant, overrides, digest, stop,
               sampler, on_work, on_stress] = job.options;
  const auto& [check_every, time_limit, extended_limit, on_recovery, linger, outage_limits,
               spare_work, on_limit, most_work] = stop;
  return fmt::format("{}", std::tuple(seed, fault_seed.value_or(seed), replication, exact,
                                      measures_waits, at_random, most_samples, samples_components,
                                      demand_from, update_every, check_every, time_limit,
                                      extended_limit, linger, outage_limits, spare_work)) +
         canonical_bytes(deciding_parts_of(job));
}

void adopt_record(const Job& job, v1::RunRecord& record) {
  *record.mutable_design() = job.scenario;
  record.set_variant(job.options.variant);
  record.mutable_overrides()->Assign(job.options.overrides.begin(), job.options.overrides.end());
  record.set_digest(job.options.digest);
  const std::map<std::string, double> prices = prices_of(job.scenario);
  for (v1::Measure& measure : *record.mutable_measures()) {
    if (measure.name() == "price_per_year") measure.set_value(prices.at(measure.subject()));
  }
}

}  // namespace chokepoint::sim
