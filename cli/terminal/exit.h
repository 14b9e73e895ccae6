#pragma once
// How a run's outcome becomes an exit code; errors have theirs in base/exit.h.

#include "base/exit.h"
#include "chokepoint/v1/record.pb.h"

namespace chokepoint::cli {

using chokepoint::Exit;
using chokepoint::exit_of;

// What a finished run ends with. A record without an outcome is a run that came to no verdict.
Exit exit_of(v1::Outcome outcome);

}  // namespace chokepoint::cli
