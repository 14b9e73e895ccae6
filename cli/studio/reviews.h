#pragma once
// The studio's review. `name` is the scenario's file. It may answer {"error": ...}.

#include <string>

#include "chokepoint/v1/page.pb.h"
#include "cli/studio/workers.h"

namespace chokepoint::cli {

// Sends StudioReviewUpdates, one on each line, and returns the last. Stops when nobody listens.
std::string review_updates(const v1::StudioSearch& question, const std::string& name,
                           const Workers::Send& send);

}  // namespace chokepoint::cli
