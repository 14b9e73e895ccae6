#pragma once
// What a run does to each capability: outages, failed requests and slow answers.

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "chokepoint/v1/findings.pb.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::findings {

// Fills `capabilities`. Needs `min_outage_s`.
void add_impacts(const v1::RunRecord& record, v1::RunFindings& found);

// For each capability, the positions of the samples whose median is far above the usual one. None
// if they cover less than `min_s` together.
std::map<std::string, std::vector<std::size_t>> slow_samples(const v1::RunRecord& record,
                                                             double min_s);

// The median latency that those samples add, for each capability that has some.
std::map<std::string, double> added_latency_s(const v1::RunRecord& record, double min_s);

// Enough requests fail to mention them: one in a thousand, or as many as in `min_outage_s`.
bool loses_requests(const v1::CapabilityImpact& impact, const v1::RunFindings& found);

// Most of the failed requests fall into outages.
bool is_explained_by_outages(const v1::CapabilityImpact& impact);

}  // namespace chokepoint::findings
