#pragma once
// Weighs and compares what the judge has found.

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/judge/record/thresholds.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

bool is_harmful(const v1::Harm& harm);

// Most of the failed requests belong to one outage.
bool is_mostly_outage(const v1::CapabilityHarm& harm);

// Its requests succeed, and only their work is late.
bool is_only_waiting(const v1::CapabilityHarm& harm);

// Some capability is down for at least half as long as a failure lasts.
bool has_long_outage(const v1::Harm& harm);

// The length of a full outage of the capability that is about as bad, seconds.
double weight_of_harm(const v1::CapabilityHarm& harm);

// To compare runs of one failure: the length of an outage that is about as bad, seconds. Findings
// rank by loss.h.
double severity_of(const v1::Harm& harm);

// Like severity_of, but a longer outage always counts more.
double harm_total(const v1::Harm& harm);

struct HarmMargin {
  // Times must differ by more than half of this, seconds.
  double min_outage = kDefaultRto;
  // Capabilities that only one design has. They are compared with the worst one of the other.
  std::set<std::string> unmatched = {};
};

// Whether any capability, the data or the money suffers over a quarter more than in `other`.
bool is_clearly_worse(const v1::Harm& harm, const v1::Harm& other, const HarmMargin& margin);

// Neither is clearly worse than the other.
bool is_same_harm(const v1::Harm& a, const v1::Harm& b);

// "a, b, c and 4 more".
std::string short_list(std::vector<std::string> names, std::size_t most = 3);

// The same with as many names as fit into `width` bytes. Empty if none does.
std::string fitting_list(const std::vector<std::string>& names, std::size_t width);

// Its longest outage is longer than its rto, or than the default if it states none.
bool exceeds_rto(const v1::CapabilityHarm& harm);

// Its longest outage meets the stated rto, but too many requests fail in all.
bool misses_rto_by_errors(const v1::CapabilityHarm& harm);

}  // namespace chokepoint::sim
