#pragma once
// Results that are already there, for a report.

#include <string>

#include "base/result.h"
#include "chokepoint/v1/page.pb.h"
#include "scenarios/loader/load.h"

namespace chokepoint::cli {

// Adds what is in the folder of a run, a game day, a sweep or a measurement.
// Errors: cannot be read (as read_text_file), is none of these (Code::invalid_input).
Status add_result_folder(const std::string& folder, v1::Report& report, Errors& unshown);
// The same for what a command printed with --json. A kind that no page shows, such as a list of
// agents, goes to `unshown` instead.
Status add_results_text(const std::string& json, const std::string& path, v1::Report& report,
                        Errors& unshown);

}  // namespace chokepoint::cli
