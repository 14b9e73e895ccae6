#pragma once
// One program at a time in a folder.

#include <filesystem>

#include "base/descriptor.h"
#include "base/result.h"

namespace chokepoint::controller::pki {

// Keeps other programs that take the same lock out of a folder.
class FolderLock {
 public:
  // Waits for up to five seconds. Errors: not_found (no such folder), conflict (somebody has it),
  // denied, unavailable.
  static Result<FolderLock> take(const std::filesystem::path& folder);

 private:
  explicit FolderLock(int descriptor) : descriptor_(descriptor) {}
  Descriptor descriptor_;
};

}  // namespace chokepoint::controller::pki
