#pragma once
// From a YAML file to a Scenario message. The only way in: whatever passes here is complete
// (defaults filled in), consistent (no dangling name, no impossible quorum) and needs no further
// check. Touches no network, clock or machine besides reading the file. Thread rule: no shared
// state.

#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/loader/stated_values.h"

namespace chokepoint {

// All mistakes of one file, in order of position; never empty when returned.
using Errors = std::vector<Error>;

// How many mistakes of one file are reported at most.
inline constexpr std::size_t kMaxErrors = 20;

// Which design of the file is wanted.
struct Selection {
  // "" is the base. Switches follow after plus signs: base+standby, or three-zones+standby+log.
  std::string variant = {};
  // path=value, as for --set: faults.a.at=3min. overrides.h says how paths and values are written.
  std::vector<std::string> overrides = {};
  bool lists_ignored = false;  // and the changed meanings, also with overrides or switches
};

struct LoadResult {
  v1::Scenario scenario = {};  // merged, complete, `variants` emptied; only if errors is empty
  std::string digest = {};     // 16 hex digits: hash of the merged scenario
  std::vector<std::string> variants = {};  // names of the file's variants, sorted
  std::vector<std::string> designs = {};   // the field of that name, which `scenario` lacks
  Errors errors = {};
  // What the design leaves to optimistic defaults (remarks.h); not looked for after overrides.
  Errors remarks = {};
  // The written fields that do nothing (ignored_fields.h). They are among the remarks too.
  Errors ignored = {};
  // What an earlier release read differently (changed_meanings.h). Also among the remarks.
  Errors changed_meanings = {};
};

// Reads, merges and checks. Errors: unreadable file (Code::unavailable or not_found), anything
// wrong in it (Code::invalid_input), an unknown variant or a --set path that leads nowhere
// (not_found). The base and every variant are checked, whichever is selected.
LoadResult load_scenario(const std::filesystem::path& path, const Selection& selection = {});

// The same for a text; `name` stands in for the file's name in errors.
LoadResult load_scenario_text(std::string_view text, const std::string& name,
                              const Selection& selection = {});

// A file that many selections are loaded from: read, and checked with all its variants, once.
// Thread rule: one thread at a time.
class ScenarioFile {
 public:
  ScenarioFile(std::string_view text, const std::string& name);
  ~ScenarioFile();
  ScenarioFile(ScenarioFile&&) noexcept;
  ScenarioFile& operator=(ScenarioFile&&) = delete;

  // What is wrong whatever is selected.
  const Errors& errors() const;
  // As load_scenario does.
  LoadResult load(const Selection& selection);
  // The value at a path of the base, and where it is written: "5s (shop.yaml:10)". Empty if that is
  // nowhere, also in no type. Error: an entry that does not exist (Code::not_found).
  Result<std::string> value_at(std::string_view path) const;
  // "base+standby" for the switch "standby". Any other name stays.
  std::string full_name(const std::string& variant) const;
  // The line that defines a component of this design; 0 if there is none.
  unsigned line_of_component(const std::string& variant, std::string_view name) const;

  // What this design states. It must load without errors.
  StatedValues stated_values(const Selection& selection) const;

 private:
  class Parts;
  std::unique_ptr<Parts> parts_;
};

// `file:line:column: error: ...`, the source line, a caret, the hint; ends with a newline.
std::string format_error(const Error& error);
std::string format_errors(const Errors& errors);
// The same, as warnings.
std::string format_remarks(const Errors& remarks);

}  // namespace chokepoint
