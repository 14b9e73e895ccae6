#include "agents/system/output.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "base/subprocess.h"

namespace chokepoint::agents {

Result<std::string> output_of(const std::vector<std::string>& command) {
  const Result<SubprocessResult> run = run_subprocess({.words = command}, {.merges_errors = true});
  std::string said = run ? run->output : run.error().message;
  said.erase(said.find_last_not_of('\n') + 1);
  if (run && run->has_succeeded) return said;
  return Error{.code = Code::unavailable,
               .message = fmt::format("'{}' failed: {}", fmt::join(command, " "),
                                      said.substr(said.rfind('\n') + 1))};
}

}  // namespace chokepoint::agents
