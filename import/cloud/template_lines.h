#pragma once
// Finds the lines of the properties of CloudFormation resources, and of the parameters behind them.

#include <map>
#include <string>
#include <vector>

#include "import/cloud/intrinsics.h"
#include "import/lines/outline.h"

namespace chokepoint::import::cloud {

// Thread rule: one thread.
class TemplateLines {
 public:
  // Of the value at `path` below the properties of a resource. None if they are unknown.
  Lines of_property(const Stack& stack, const std::string& resource, const KeyPath& path);

 private:
  Lines at_path(const Stack& stack, const KeyPath& path);
  Lines of_parameter(const Stack& stack, const std::string& name);

  std::map<const Record*, OutlinedFile> files_ = {};
};

}  // namespace chokepoint::import::cloud
