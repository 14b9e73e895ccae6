#pragma once
// chokepoint studio: edit a scenario and see what it does, in a browser.

#include <string>

#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

struct StudioArguments {
  std::string file = {};
  int port = 0;  // 0: a free one
};

// Serves until it is interrupted; then Exit::met. As fail() says when it cannot.
Exit studio(const StudioArguments& arguments, const Io& io);

}  // namespace chokepoint::cli
