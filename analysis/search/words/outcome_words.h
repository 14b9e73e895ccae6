#pragma once
// A failure and its harm, on one line. `default_rto` is the limit of the search for a capability
// that states none.

#include <string>

#include "analysis/design/failures/failures.h"
#include "analysis/judge/harm_words.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// Keeps a reference to the design.
HarmScope scope_of_failures(const v1::Scenario& design, const Failures& failures,
                            double default_rto);

// Sets the text of the harm that these failures do.
void describe_failure_harm(const v1::Scenario& design, const Failures& failures, double default_rto,
                           v1::Harm& harm);

// "zone-a is lost: checkout down 31 min (limit 5 min); also browse".
std::string summary_of(const v1::Scenario& design, const Failures& failures, v1::Harm harm,
                       double default_rto);
std::string summary_of(const v1::Scenario& design, const v1::Finding& finding, double default_rto);

// The same with the harm of a run, for a finding whose own harm is calculated.
std::string summary_of_run(const v1::Scenario& design, v1::Finding finding, v1::Harm played,
                           double default_rto);

// A finding has one line about its harm, under each key that has such a text.
void set_summary(const std::string& sentence, v1::Finding& finding);

// "holds: checkout down 45 s (limit 5 min)". What still fails comes first, led by `leading`.
std::string harm_after_change(const HarmScope& scope, const v1::Harm& before, v1::Harm after,
                              const std::string& leading);

}  // namespace chokepoint::sim
