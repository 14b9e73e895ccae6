#pragma once
// Imports files and folders.

#include <functional>
#include <istream>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "import/facts.h"
#include "import/repository/options.h"

namespace chokepoint::import {

// Opens a path, or "-" for standard input. The stream has failed if that is not possible.
using OpenFile = std::function<std::unique_ptr<std::istream>(const std::string& path)>;

struct Imported {
  Facts facts = {};
  std::vector<std::string> read = {};     // files
  std::vector<std::string> skipped = {};  // files in folders that describe no system
  std::set<std::string> units = {};       // the names of the chosen ones
  std::vector<std::string> choices = {};  // for each folder, which units were read, and why
  std::vector<Assumption> gaps = {};      // files and units that were not read, the largest first
  std::vector<std::string> other_commands = {};  // that read the other units
};

// Each named file must be usable. Of each folder, the units of one system are read
// (repository/repository.h). Errors: a broken file of an importable format; nothing to import; most
// of the system was not read.
Result<Imported> read_paths(const std::vector<std::string>& paths, const OpenFile& open,
                            const repository::Options& options = {});

// Whether a file is meant for the import rather than as a scenario. Consumes the stream.
bool describes_system(const std::string& name, std::istream& stream);

// Whether it is meant as a Hyperlane warp route or a discovery file of L2BEAT. Consumes the stream.
bool describes_control(const std::string& name, std::istream& stream);

// "a, b, c and 4 more"
std::string abridged(std::vector<std::string> names);

}  // namespace chokepoint::import
