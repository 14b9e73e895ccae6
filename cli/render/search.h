#pragma once
// What a search found, for the terminal: the review; on request, what takes each capability down;
// several designs side by side.

#include <string>
#include <vector>

#include "chokepoint/v1/search.pb.h"
#include "cli/render/paint.h"
#include "cli/render/review.h"

namespace chokepoint::cli {

std::string cuts(const std::vector<v1::SearchReport>& reports, Screen screen,
                 bool shows_all = false, const ReviewedFile& file = {});

}  // namespace chokepoint::cli
