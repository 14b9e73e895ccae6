#pragma once
// The reference of the scenario language and of all other files, made from the schema and its
// comments.

#include <string>
#include <string_view>

#include "base/result.h"
#include "scenarios/loader/file_kinds.h"

namespace chokepoint {

// Explains a field by its path, components.web.timeout, with its default and its values. A path to
// settings also lists their fields. Entries can have any name. An empty path is the scenario
// itself. A single word gets all its meanings: term of the glossary, component type, field and
// measure. Other files come after the scenario, or first if the path begins with their kind:
// agent.lease.
Result<std::string> explain(std::string_view path);

// The same, only in this kind of file.
Result<std::string> explain(std::string_view path, const FileKind& kind);

// The whole reference as a Markdown page: docs/reference/language.md.
std::string reference_page();

}  // namespace chokepoint
