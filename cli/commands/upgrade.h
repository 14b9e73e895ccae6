#pragma once
// chokepoint upgrade: converts a file or results folder of version 0.1.

#include <string>

#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

struct UpgradeArguments {
  std::string input;
  std::string out;
  std::string scenario;
};

// Replaces no file. Exit::missed when the new file is written, but needs corrections to load.
Exit upgrade_files(const UpgradeArguments& arguments, const Io& io);

}  // namespace chokepoint::cli
