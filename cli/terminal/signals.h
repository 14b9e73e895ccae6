#pragma once
// What signals do to the program. Interrupted (SIGINT, SIGTERM, SIGHUP), it removes what it has
// begun and not finished, says so, and ends with 128 + the signal: 130 for SIGINT. A broken
// invariant (SIGABRT) removes it, too, and so does running out of memory.

#include "base/interrupts.h"

namespace chokepoint::cli {

// Call once, at the start. From then on a file that grows too large (SIGXFSZ) is an error of the
// write that made it so, and no longer the end of the program.
void handle_signals();

}  // namespace chokepoint::cli
