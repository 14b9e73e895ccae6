#pragma once
// The reference of the scenario language, made from the schema and its comments.

#include <string>
#include <string_view>

#include "base/result.h"

namespace chokepoint {

// Explains a field by its path, components.web.timeout, with its default and its values. A path to
// settings also lists their fields. Entries can have any name. An empty path is the scenario
// itself. A single word can also be the name of any field or of a component type.
Result<std::string> explain(std::string_view path);

// The whole reference as a Markdown page: docs/reference.md.
std::string reference_page();

}  // namespace chokepoint
