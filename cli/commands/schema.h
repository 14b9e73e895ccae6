#pragma once
// chokepoint schema: the JSON Schema of scenario files, for editors.

#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

Exit schema(const Io& io);

}  // namespace chokepoint::cli
