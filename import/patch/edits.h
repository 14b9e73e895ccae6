#pragma once
// Changes to the literals that decide how many copies a component has, and where.

#include <filesystem>
#include <map>
#include <string>
#include <vector>

#include "base/result.h"
#include "import/facts.h"
#include "import/repository/options.h"

namespace chokepoint::import {

struct Edit {
  Slot slot = {};
  std::string value = {};

  bool operator==(const Edit&) const = default;
};

using Edits = std::vector<Edit>;

// What may give the component more copies, in the order in which to try it: each literal alone, and
// then all together. A count is raised. A flag is flipped either way, because `multi_az` and
// `single_nat_gateway` point in opposite directions; only an import of the result can tell.
std::vector<Edits> proposed_edits(const Component& component);

struct PatchedFile {
  std::string before = {};
  std::string after = {};
  std::filesystem::path real = {};
  std::string name_in_diff = {};  // from the top of the checkout
};

using PatchedFiles = std::map<std::string, PatchedFile>;  // by `Slot::file`

// The folder from which a diff names its files. The arguments are those of the import.
std::filesystem::path top_of_patch(const std::vector<std::string>& paths,
                                   const repository::Options& options);

// Writes nothing. `paths` and `options` are those of the import. Of two edits of one slot, the
// later wins. Errors: a file is outside the checkout, or its layout allows no such edit.
Result<PatchedFiles> patched_files(const Edits& edits, const std::vector<std::string>& paths,
                                   const repository::Options& options);

}  // namespace chokepoint::import
