#pragma once
// chokepoint new: a commented scenario to start from.

#include <filesystem>
#include <string>
#include <string_view>

#include "base/result.h"
#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

struct NewArguments {
  std::string file = {};  // empty or "-": print it
  std::string from = "shop";
};

// Errors: conflict (the file exists), and those of write_file.
Status write_new_scenario(const std::filesystem::path& path, std::string_view text);

// Never overwrites: a file that exists is Exit::invalid.
Exit new_scenario(const NewArguments& arguments, const Io& io);

}  // namespace chokepoint::cli
