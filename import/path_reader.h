#pragma once
// One attempt of `read_paths`.

#include <set>
#include <string>
#include <vector>

#include "import/paths.h"

namespace chokepoint::import {

struct Attempt {
  Result<Imported> imported = Imported();
  std::set<std::string> encrypted = {};  // files that it could not read
};

Attempt read_paths_once(const std::vector<std::string>& paths, Border& border,
                        const Reading& reading, const repository::Options& options);

}  // namespace chokepoint::import
