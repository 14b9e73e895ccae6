#pragma once
// Which finding an id or a number names, for `run` and game days.

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "analysis/design/failures/failures.h"
#include "base/result.h"
#include "chokepoint/v1/search.pb.h"
#include "scenarios/loader/load.h"

namespace chokepoint::sim {

// Searches one design of a file. See SearchOptions::is_exhaustive.
using SearchSelection =
    std::function<Result<v1::SearchReport>(const Selection&, bool is_exhaustive)>;

struct ChosenFinding {
  Failures failures;  // its own, or those that an alias stands for
  v1::Finding finding = {};
  std::optional<Selection> found_in = {};  // only for an id
  // For readers. The heading names the finding and its id.
  std::string heading = {};
  std::vector<std::string> notes = {};
  // Only for a number: it says that a script should use the id.
  std::string script_warning = {};
};

// Absent for an id.
std::optional<std::size_t> finding_number_in(const std::string& name);

// A number counts in the selected design. An id or alias is sought without the selection's changes
// first, so that it names the same failures after a fix; then with them, and then in the base.
// Errors: not_found, and those of the search of the selected design.
Result<ChosenFinding> choose_finding(const std::string& name, const Selection& selection,
                                     const SearchSelection& search);

}  // namespace chokepoint::sim
