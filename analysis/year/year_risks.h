#pragma once
// The estimate of a year as risks, which the books of analysis/register add up.

#include <string>

#include "analysis/register/books.h"
#include "analysis/year/background.h"
#include "analysis/year/estimator.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/year.pb.h"

namespace chokepoint::sim {

// The risk of these faults; without any, that of the calm year. Adds it if it is missing.
v1::TargetHarm& risk_of_faults(const google::protobuf::RepeatedPtrField<std::string>& faults,
                               v1::YearOfDesign& design);

// From the rows of its lost time and lost writes, and its judgements.
void add_risks_of_rows(v1::YearOfDesign& design);

// The same, with the harm that only the runs show, and with causes.
void add_risks(const v1::Scenario& scenario, const YearEstimate& year, const Background& background,
               v1::YearOfDesign& design);

Books books_of_year(const v1::YearReport& report);

}  // namespace chokepoint::sim
