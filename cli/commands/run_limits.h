#pragma once
// What `run` and `compare` add to a verdict: the limits of written ranges, and the table of calls.

#include <cstdint>

#include "analysis/compare/range_answers.h"
#include "chokepoint/v1/briefing.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "cli/commands/run.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

// The turning points that `run` needs from `play`.
sim::LimitDepth limits_of_run(const sim::Design& design, const RunArguments& arguments);

// `record` has the verdict on the event.
Status add_range_answers(const sim::Design& design, const RunArguments& arguments,
                         const sim::AskedEvent& event, v1::RunRecord& record, const Io& io);

// Empty if its run dies.
v1::Briefing::Section calls_of_design(const v1::Scenario& design, std::uint64_t seed, const Io& io);

}  // namespace chokepoint::cli
