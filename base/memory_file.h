#pragma once
// A file in memory, which ends with its object. It keeps secrets off the disk.

#include <string>
#include <string_view>

#include "base/descriptor.h"

namespace chokepoint {

class MemoryFile {
 public:
  explicit MemoryFile(std::string_view content = {});

  // Its position is the start of the file. -1 if the file could not be made.
  int descriptor() const { return file_.number(); }
  std::string path() const;
  std::string content() const;

 private:
  Descriptor file_;
};

}  // namespace chokepoint
