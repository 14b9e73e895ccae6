#pragma once
// The version of everything that the programs store. See docs/reference/compatibility.md.

#include <cstdint>
#include <string>

#include "base/result.h"
#include "scenarios/loader/document.h"

namespace chokepoint {

// Raise it when an older program would misread what a newer one stores.
inline constexpr std::uint32_t kFormatVersion = 2;
inline constexpr const char* kFormatVersionKey = "format_version";

// Error (Code::conflict): `found` is newer than this program. `what` names the file.
Status check_format_version(std::uint64_t found, const std::string& what);

// For a file of version 0.1. It names the command that converts it.
Error legacy_format_error(const std::string& path);

// A key that only files of version 0.1 have, or null.
const Entry* find_legacy_key(const Node& root);

// The document without its format version, which must not change any digest. Reports a document
// of another format, and returns null for it and for a null `root`.
NodePtr accept_format(const NodePtr& root, Problems& problems);

}  // namespace chokepoint
