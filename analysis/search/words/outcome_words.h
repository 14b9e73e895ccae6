#pragma once
// What a failure does, in one sentence. Each time belongs to one capability, and titles stand in
// for names.

#include <string>

#include "analysis/design/failures/failures.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// "the standby of the database hangs".
std::string plain_title(const v1::Scenario& design, const Failures& failures);

// "If zone-a is lost, checkout stops for 31 min; browsing stops too."
std::string summary_of(const v1::Scenario& design, const Failures& failures, const v1::Harm& harm);
std::string summary_of(const v1::Scenario& design, const v1::Finding& finding);

// The same with the harm of a run, for a finding whose own harm is calculated.
std::string summary_of_run(const v1::Scenario& design, const v1::Finding& finding, v1::Harm played);

// A finding has one sentence about its harm, under each key that has such a text.
void set_summary(const std::string& sentence, v1::Finding& finding);

// "checkout stops for only 45 s". A fix also names the limit that is still missed, and
// the other capabilities that still suffer.
std::string harm_after_change(const v1::Scenario& design, const v1::Finding& finding,
                              const v1::Harm& before, const v1::Harm& after,
                              const std::string& leading, bool is_fix);

}  // namespace chokepoint::sim
