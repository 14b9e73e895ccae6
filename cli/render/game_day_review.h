#pragma once
// What game days say about the answers of a review. Empty if it was given none.

#include <string>

#include "chokepoint/v1/search.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

// Ends with an empty line. `label` goes before the first line.
std::string game_day_review_text(const v1::SearchReport& report, Colour colour,
                                 const std::string& label = "");

}  // namespace chokepoint::cli
