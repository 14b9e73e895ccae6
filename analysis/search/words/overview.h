#pragma once
// The first screen of a review. It reads only the report, so it also completes a stored one.

#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// A run has confirmed a line as its cause, or a fix.
bool has_tested_change(const v1::Finding& finding);

// Something that the design does not state, and that could hide a weakness.
struct OpenQuestion {
  std::string question;
  std::string stake;  // the failure, with its harm if that is known
  const v1::Doubt* doubt;
  const v1::Origin* location;
};

// The most important comes first. They point into the report.
std::vector<OpenQuestion> open_questions(const v1::SearchReport& report);

// The questions of the findings leave room for those of the rows.
bool shows_questions_of_rows(const v1::SearchReport& report);

// Whether the first screen lists the row's event as passed.
bool is_passed(const v1::EventVerdict& row);

// Gives each failing row the cause of its finding.
void point_rows_to_findings(v1::SearchReport& report);

// Names something that the review has left out.
void add_not_judged(const std::string& clause, v1::SearchReport& report);

// Says that a step, such as "causes", has reached SearchOptions::work_of_step.
void add_bounded_step(std::string_view step, v1::SearchReport& report);

// Numbers the findings, and fills `overview`, but keeps its `load` and `not_judged`.
void add_overview(v1::SearchReport& report);

// The same, and gives the report the headline of its overview. Call it again after a change to the
// findings.
void finish_review(v1::SearchReport& report);

}  // namespace chokepoint::sim
