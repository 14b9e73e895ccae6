#pragma once
// One edit of a shared line changes many resources, and counts once.

#include <map>
#include <vector>

#include "chokepoint/v1/search.pb.h"

namespace chokepoint::sim {

// The changes with the same verdict that one edit causes, as through a template or a YAML anchor.
// New versions of several modules are one edit too.
using SharedEdit = std::vector<const v1::SourceChange*>;

// In the order of their first changes.
std::vector<SharedEdit> edits_of(const v1::BaselineComparison& result);

// For each change that makes things worse, the patch that undoes it. A patch whose lines may be
// secret has only its instruction (`Patch::result`), and no hunks.
using ChangePatches = std::map<const v1::SourceChange*, v1::Patch>;

}  // namespace chokepoint::sim
