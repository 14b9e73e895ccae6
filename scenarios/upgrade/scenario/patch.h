#pragma once
// Differences between converted designs. Variants and --set changes are not translated field by
// field: they are applied to the old design, and the two conversions are compared.

#include <map>
#include <string>

#include "scenarios/upgrade/tree.h"

namespace chokepoint::upgrade {

// The tree in the short forms that people write: ranges, and lists of names.
Tree shorten(const Tree& tree, const std::string& path = "");

// The variant that turns `base` into `changed`.
Tree make_patch(const Tree& base, const Tree& changed, const std::string& path = "");

// A patch of `base` as values by the paths of --set.
std::map<std::string, Tree> patch_leaves(const Tree& base, const Tree& patch);

// The longest path with which all these paths begin; may be empty.
std::string common_path(const std::map<std::string, Tree>& leaves);

// Null when the path leads nowhere.
const Tree& at_path(const Tree& tree, const std::string& path);

}  // namespace chokepoint::upgrade
