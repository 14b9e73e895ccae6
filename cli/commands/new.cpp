#include "cli/commands/new.h"

#include <fmt/format.h>

#include <filesystem>

#include "base/atomic_file.h"
#include "base/escape.h"
#include "base/shell.h"
#include "cli/terminal/fail.h"
#include "scenarios/loader/starter.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

std::string_view template_named(const std::string& name) {
  if (name == "exchange") return exchange_template();
  return name == "bridge" ? bridge_template() : starter_scenario();
}

Status write_starter(const fs::path& path, std::string text) {
  // Its first lines are commands to try.
  constexpr std::string_view kName = "starter.yaml";
  const std::string name = escape_line(shell_quoted(path.filename().string()));
  for (std::size_t at = text.find(kName); at != std::string::npos; at = text.find(kName, at)) {
    text.replace(at, kName.size(), name);
    at += name.size();
  }
  return write_new_scenario(path, text);
}

}  // namespace

Status write_new_scenario(const fs::path& path, std::string_view text) {
  std::error_code error;
  if (fs::exists(fs::symlink_status(path, error))) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("'{}' exists already and was left as it is", path.string()),
                 .hint = "name a file that does not exist yet"};
  }
  return write_file(fs::absolute(path), text, {.exclusive = true});
}

Exit new_scenario(const NewArguments& arguments, const Io& io) {
  const std::string text(template_named(arguments.from));
  if (arguments.file.empty() || arguments.file == "-") {
    if (Status printed = print(io.out, text); !printed) return fail(io, printed.error());
    return Exit::met;
  }
  if (Status written = write_starter(arguments.file, text); !written)
    return fail(io, written.error());
  const std::string next = fmt::format(
      "wrote {0}; next: chokepoint check {0}, chokepoint run {0}\n", shell_quoted(arguments.file));
  if (Status printed = print(io.out, next); !printed) return fail(io, printed.error());
  return Exit::met;
}

}  // namespace chokepoint::cli
