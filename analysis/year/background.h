#pragma once
// The requests that fail without any fault, for example at a daily peak.

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "analysis/judge/judge.h"
#include "analysis/play/event.h"
#include "analysis/year/year.h"
#include "base/result.h"
#include "chokepoint/v1/record.pb.h"
#include "chokepoint/v1/risk.pb.h"

namespace chokepoint::sim {

class Background {
 public:
  // Simulates one cycle of the demand; with more seeds if requests fail.
  static Result<Background> measure(const v1::Scenario& scenario, const YearOptions& options);

  // Requests that fail between two dates of the demand.
  double failed(const std::string& capability, double from, double to) const;
  // Half the 95 % confidence interval of that number, as a share of it.
  double relative_error(const std::string& capability) const;
  // Its answers take longer than its `p95`.
  bool is_slow(const std::string& capability) const { return capabilities_.at(capability).is_slow; }
  // What would also have happened without the faults of this run.
  Usual usual_in(const v1::RunRecord& record, double demand_from) const;
  // No request fails, and no capability is too slow.
  bool is_harmless() const;
  // The whole calm year: its failed requests, and the payouts that it refuses.
  v1::TargetHarm risk(const v1::Scenario& scenario) const;

  std::size_t runs() const { return runs_; }

 private:
  struct Failures {
    std::vector<double> cumulative = {0};  // at the start of each sample, summed over the runs
    std::vector<double> by_run = {};
    double by_chance = 0;  // so many requests of a run may fail without meaning anything
    bool is_slow = false;
    bool is_slow_at_peak = false;
    double p95_s = 0;  // see usual_p95
  };

  void add(const v1::Scenario& scenario, const v1::RunRecord& record);
  Status measure_payouts(const v1::Scenario& scenario, const YearOptions& options);
  bool fails(const Failures& failures) const;
  double failed_until(const Failures& failures, double date) const;

  double lead_ = 0;  // from this date on, the demand repeats after `cycle_`
  double cycle_ = 0;
  double step_ = 1;
  std::size_t runs_ = 0;
  std::map<std::string, Failures> capabilities_;
  std::string flaw_;
  v1::HarmRange refused_payouts_;
};

// Background::risk for a table of designs. `calm` is a short run without faults, with its design.
// Where that already shows a year without harm, no run is made.
Result<v1::TargetHarm> calm_year(const v1::RunRecord& calm, const Effort& effort);

}  // namespace chokepoint::sim
