#pragma once
// The kinds of files that `check`, `explain` and `schema` know.

#include <google/protobuf/descriptor.h>

#include <span>
#include <string>
#include <string_view>

#include "base/result.h"

namespace chokepoint {

struct FileKind {
  enum class Id {
    scenario,
    deployment,
    agent,
    controller,
    sweep,
    bundle,
    primitive_fault,
    bad_days,
    baseline,
    plan
  };

  Id id;
  std::string_view name;  // also the key that names such a file, if it has one
  std::string_view title;
  const google::protobuf::Descriptor* type;
};

// The scenario comes first.
std::span<const FileKind> file_kinds();

// Error (not_found): the hint lists the kinds.
Result<const FileKind*> file_kind_named(std::string_view name);

// The kind whose top-level keys fit the text best. It is the scenario when no other one fits.
const FileKind& detect_file_kind(std::string_view text);

// Whether the text is meant as a scenario, also if it has mistakes or is still empty. Results, our
// other kinds of files and those of other programs are not.
bool is_meant_as_scenario(std::string_view text);

// The value at a path of keys and its line, as ScenarioFile::value_at; empty if it is not written.
std::string written_value(std::string_view text, const std::string& name, const FileKind& kind,
                          std::string_view path);

}  // namespace chokepoint
