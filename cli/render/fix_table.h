#pragma once
// The result of `search --fix --against`, in the form that a report shows.

#include "chokepoint/v1/bad_days.pb.h"

namespace chokepoint::cli {

// Its columns are the design before and after the changes, and its remarks name them.
v1::DesignTable table_of_fix(const v1::DaysFix& report);

}  // namespace chokepoint::cli
