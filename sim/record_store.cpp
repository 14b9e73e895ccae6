#include "sim/record_store.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstddef>
#include <iomanip>
#include <limits>
#include <map>
#include <sstream>
#include <utility>

#include "base/assert.h"
#include "scenarios/model/canonical_bytes.h"

namespace chokepoint::sim {
namespace {

const RecordStore* g_record_store = nullptr;

// A record, with what its run has told the callbacks.
struct FinishedRun {
  v1::RunRecord record;
  double work = 0;
  bool has_recovered = false;
  bool has_met_limit = false;
  std::map<std::string, double> failing_shares;
};

std::string encode_finished(const FinishedRun& run) {
  std::ostringstream bytes;
  bytes.precision(std::numeric_limits<double>::max_digits10);
  bytes << run.work << ' ' << run.has_recovered << ' ' << run.has_met_limit << ' '
        << run.failing_shares.size();
  for (const auto& [name, share] : run.failing_shares)
    bytes << ' ' << std::quoted(name) << ' ' << share;
  bytes << '\n' << run.record.SerializeAsString();
  return std::move(bytes).str();
}

bool decode_finished(std::string text, FinishedRun& run) {
  std::istringstream bytes(std::move(text));
  std::size_t shares = 0;
  bytes >> run.work >> run.has_recovered >> run.has_met_limit >> shares;
  for (std::string name; shares > 0 && bytes >> std::quoted(name); --shares)
    bytes >> run.failing_shares[name];
  return bytes.get() == '\n' && run.record.ParseFromIstream(&bytes);
}

}  // namespace

// The bindings make a new option a compile error here.
std::string key_of_run(const v1::Scenario& scenario, const RunOptions& options) {
  const auto& [seed, fault_seed, replication, exact, measures_waits, at_random, most_samples,
               samples_components, demand_from, update_every, variant, overrides, digest, stop,
               sampler, on_work, on_stress] = options;
  const auto& [check_every, time_limit, extended_limit, on_recovery, linger, outage_limits,
               spare_work, on_limit, most_work] = stop;
  return fmt::format("{}",
                     std::tuple(seed, fault_seed.value_or(seed), replication, exact, measures_waits,
                                at_random, most_samples, samples_components, demand_from,
                                update_every, variant, overrides, digest, check_every, time_limit,
                                extended_limit, linger, outage_limits, spare_work)) +
         canonical_bytes(scenario);
}

RecordStore::RecordStore() {
  CHOKEPOINT_ASSERT(g_record_store == nullptr, "there is one store of records at a time");
  g_record_store = this;
}

RecordStore::~RecordStore() { g_record_store = nullptr; }

v1::RunRecord stored_or_simulated(const v1::Scenario& scenario, const RunOptions& options,
                                  const std::function<v1::RunRecord(const RunOptions&)>& simulate) {
  // A sampler has no key, and a search keeps the summaries of its own runs.
  if (g_record_store == nullptr || options.sampler || options.on_stress) return simulate(options);
  const std::string key = key_of_run(scenario, options);
  FinishedRun run;
  if (!decode_finished(g_record_store->load(key).value_or(""), run)) {
    run = {};
    RunOptions watched = options;
    watched.on_work = [&](double work) { run.work = work; };
    watched.stop.on_recovery = [&] { run.has_recovered = true; };
    watched.stop.on_limit = [&](std::map<std::string, double> shares) {
      run.has_met_limit = true;
      run.failing_shares = std::move(shares);
    };
    run.record = simulate(watched);
    if (run.work <= options.stop.most_work) g_record_store->save(key, encode_finished(run));
  }
  if (run.has_recovered && options.stop.on_recovery) options.stop.on_recovery();
  if (run.has_met_limit && options.stop.on_limit) options.stop.on_limit(run.failing_shares);
  if (options.on_work) options.on_work(run.work);
  return std::move(run.record);
}

}  // namespace chokepoint::sim
