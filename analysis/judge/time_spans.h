#pragma once
// Response times and errors during a part of a run, from its samples. The measures of a whole run
// depend on its length: days without a fault hide a slow half hour.

#include <optional>
#include <string>

#include "chokepoint/v1/record.pb.h"

namespace chokepoint::sim {

struct TimeSpan {
  double from_s = 0;
  double to_s = 0;
};

// From shortly before the first fault until shortly after the last. Empty without a fault.
TimeSpan span_of_faults(const v1::RunRecord& record);

// If the samples show that over 5 % of the answers in this time took longer than `limit_s`: the
// largest p95 of any of them.
std::optional<double> missed_p95_in(const v1::RunRecord& record, const std::string& capability,
                                    double limit_s, TimeSpan span);

// The same during each fault of `faults`, and during all of them: until it ends, or until answers
// are fast again.
std::optional<double> missed_p95(const v1::RunRecord& record, const std::string& capability,
                                 double limit_s, const v1::RunRecord& faults);

// The largest p95 of any sample that has enough answers for one, or else that of the whole run.
double largest_p95(const v1::RunRecord& record, const std::string& capability);

// For a run without faults: the largest p95 that a run with a harmless fault may show. The wider
// its response times are spread, the more the percentile varies by chance.
double usual_p95(const v1::RunRecord& calm, const std::string& capability);

// The share of the requests that fail in the samples that begin in this time.
double failed_share_in(const v1::RunRecord& record, const std::string& capability, TimeSpan span);

}  // namespace chokepoint::sim
