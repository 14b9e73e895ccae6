#include "cli/commands/library.h"

#include <fmt/format.h>

#include <string_view>

#include "base/escape.h"
#include "base/shell.h"
#include "cli/commands/new.h"
#include "cli/render/library.h"
#include "cli/terminal/fail.h"
#include "scenarios/loader/library.h"

namespace chokepoint::cli {
namespace {

Result<std::string> library_output(const LibraryArguments& arguments, Colour colour) {
  if (arguments.name.empty()) {
    return arguments.is_json ? library_json(library()) : library_text(library(), colour);
  }
  const Result<const LibraryScenario*> found = find_in_library(arguments.name);
  if (!found) return found.error();
  const LibraryScenario& scenario = **found;
  if (arguments.is_json) return library_scenario_json(scenario);
  if (arguments.out.empty() || arguments.out == "-") return std::string(scenario.text);
  if (Status written = write_new_scenario(arguments.out, scenario.text); !written) {
    return written.error();
  }
  if (scenario.kind == library_bad_days().kind) {
    return fmt::format("wrote {0}; next: chokepoint compare DESIGN --against {0}\n",
                       escape_line(shell_quoted(arguments.out)));
  }
  return fmt::format("wrote {0}; next: chokepoint run {0}, chokepoint studio {0}\n",
                     escape_line(shell_quoted(arguments.out)));
}

}  // namespace

Exit show_library(const LibraryArguments& arguments, const Io& io) {
  const Result<std::string> text = library_output(arguments, colour_for(io.out));
  if (!text) return fail(io, text.error());
  const Status printed = print(io.out, *text);
  return printed ? Exit::met : fail(io, printed.error());
}

}  // namespace chokepoint::cli
