#pragma once
// Which findings a review lists, in which order, and which of them it shows together.

#include <cstddef>
#include <string>
#include <vector>

#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// A search that saves work ranks so many findings as an exhaustive one does.
inline constexpr std::size_t kFirstFindings = 3;

using FindingList = std::vector<const v1::Finding*>;

// One finding for each cause, and each that has changed against a baseline.
FindingList listed_findings(const v1::SearchReport& report);

// The confirmed findings of the first screen. With a baseline, only those that have changed.
FindingList first_findings(const v1::SearchReport& report);

// The first unconfirmed findings, as far as the confirmed ones leave room on the first screen.
FindingList questioned_findings(const v1::SearchReport& report);

// In the order of their numbers. Those that only a gate or a game day adds have none, so that they
// move no other. An abridged search may order all but its first findings differently.
FindingList numbered_findings(const v1::SearchReport& report);

// Sets `number` of each finding that has one.
void number_findings(v1::SearchReport& report);

// Null if the report has none.
const v1::Finding* finding_with_id(const v1::SearchReport& report, const std::string& id);

// A table leaves out a row that says nothing new, unless it fails for a ranked finding.
bool is_shown_row(const v1::SearchReport& report, const v1::EventVerdict& row);

}  // namespace chokepoint::sim
