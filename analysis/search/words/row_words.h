#pragma once
// The table of a review in words.

#include <string>

#include "analysis/search/review/event_table.h"
#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// The row with its title, outcome and reason, and with the figures that the outcome names.
v1::EventVerdict worded_row(const SearchEvidence& found, const EventRow& row);

// For Overview.load.
std::string load_sentences(const SearchEvidence& found);

}  // namespace chokepoint::sim
