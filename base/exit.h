#pragma once
// How programs end. Scripts decide by these numbers, so they never change their meaning.

#include "base/result.h"

namespace chokepoint {

enum class Exit : int {
  met = 0,            // every expectation was met, or there was none
  missed = 1,         // at least one expectation was missed
  invalid = 2,        // wrong use of the program, or a file that is wrong or cannot be read
  aborted = 3,        // ended without a verdict: a guard, a full disk, a run that died
  not_reverted = 4,   // a fault may still be active
  interrupted = 130,  // SIGINT
};

// The one place where errors become exit codes.
Exit exit_of(Code code);

}  // namespace chokepoint
