#pragma once
// Conditions as clauses, and the questions that would settle them. The schema has the words.

#include <string>
#include <vector>

#include "chokepoint/v1/cause.pb.h"
#include "chokepoint/v1/scenario.pb.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// "web is under 63% busy at its peak"
std::string condition_text(const v1::Scenario& design, const v1::Precondition& condition);

// Adds the conditions with their texts.
void add_worded(const v1::Scenario& design, const std::vector<v1::Precondition>& conditions,
                google::protobuf::RepeatedPtrField<v1::Precondition>& to);

// What follows a status: "assumes that ..." with the first condition, or "would hold if ..." with
// all open questions, because only all of them together were tested. Empty without such conditions.
std::string conditions_clause(
    v1::Answer answer, const google::protobuf::RepeatedPtrField<v1::Precondition>& conditions);

// For SearchReport.condition_lines. Needs its rows and conditions.
std::vector<std::string> condition_lines(const v1::Scenario& design,
                                         const v1::SearchReport& report);

// For a doubt about a range.
std::string range_question(const v1::Scenario& design, const v1::Doubt& doubt);

}  // namespace chokepoint::sim
