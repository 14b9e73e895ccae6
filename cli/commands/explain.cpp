#include "cli/commands/explain.h"

#include <fmt/format.h>

#include "cli/files/scenario_source.h"
#include "cli/terminal/fail.h"
#include "scenarios/loader/explain.h"

namespace chokepoint::cli {

Exit explain(const ExplainArguments& arguments, const Io& io) {
  if (arguments.is_all) {
    if (Status printed = print(io.out, reference_page()); !printed)
      return fail(io, printed.error());
    return Exit::met;
  }
  const std::string path = arguments.words.empty() ? "" : arguments.words.back();
  std::string text;
  if (arguments.words.size() > 1) {
    const Result<std::string> value = ScenarioSource(arguments.words.front(), io).value_at(path);
    if (!value) return fail(io, value.error());
    if (!value->empty()) text = fmt::format("{} = {}\n\n", path, *value);
  }
  const Result<std::string> explained = chokepoint::explain(path);
  if (!explained) return fail(io, explained.error());
  if (Status printed = print(io.out, text + *explained); !printed) return fail(io, printed.error());
  return Exit::met;
}

}  // namespace chokepoint::cli
