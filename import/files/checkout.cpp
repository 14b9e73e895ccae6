#include "import/files/checkout.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/escape.h"
#include "base/split.h"
#include "base/subprocess.h"
#include "import/cloud/pattern.h"
#include "import/files/border.h"

namespace chokepoint::import {
namespace {

namespace fs = std::filesystem;

std::vector<std::string> environment_for_git() {
  // A partial clone would fetch what it lacks.
  std::vector<std::string> settings = {"GIT_ALLOW_PROTOCOL=none", "GIT_NO_LAZY_FETCH=1",
                                       "GIT_OPTIONAL_LOCKS=0", "GIT_TERMINAL_PROMPT=0"};
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view setting = *entry;
    if (!setting.starts_with("GIT_") || setting.starts_with("GIT_CONFIG"))
      settings.emplace_back(setting);
  }
  return settings;
}

// Git's first line says what is wrong, and the others often say what to do.
Error error_of_git(const std::string& printed) {
  Error error{.code = Code::unavailable, .message = {}};
  for (const std::string_view line : split(printed, "\n")) {
    if (error.message.empty()) {
      error.message = escape_line(line);
    } else {
      error.hint += (error.hint.empty() ? "" : "\n") + escape_line(line.substr(line[0] == '\t'));
    }
  }
  return error;
}

}  // namespace

Result<std::string> run_git(const fs::path& folder, const std::vector<std::string>& arguments,
                            const std::string& input, int output) {
  const std::optional<fs::path> git = find_on_path("git");
  if (!git) return Error{.code = Code::not_found, .message = "git is not installed"};
  std::vector<std::string> words = {*git, "-C", folder, "-c", "core.fsmonitor=false"};
  words.insert(words.end(), arguments.begin(), arguments.end());
  Result<SubprocessResult> run = run_subprocess(
      {.words = words, .environment = environment_for_git(), .output = output}, {.input = input});
  if (!run) return Error{.code = Code::unavailable, .message = "git cannot be started"};
  if (!run->has_succeeded) return error_of_git(run->errors);
  return std::move(run->output);
}

Result<std::shared_ptr<const Checkout>> Checkout::around(const fs::path& path) {
  const fs::path start = checkout_of(real_path(path));
  if (start.empty() || !find_on_path("git")) return std::shared_ptr<const Checkout>();
  Result<std::string> answer = run_git(start, {"rev-parse", "--show-toplevel"});
  const auto checkout = std::make_shared<Checkout>();
  if (answer) {
    checkout->top_ = real_path(answer->substr(0, answer->rfind('\n')));
    answer =
        run_git(checkout->top_, {"ls-files", "-z", "--cached", "--others", "--exclude-standard"});
  }
  if (!answer) {
    Error error = answer.error();
    error.message = fmt::format("Git refuses the checkout: {}", error.message);
    if (error.hint.empty()) error.hint = "try `git status` there, or name a folder as the baseline";
    return error;
  }
  for (std::string_view name : split(*answer, std::string_view("\0", 1))) {
    if (name.ends_with('/')) name.remove_suffix(1);  // a checkout within this one
    fs::path file = checkout->top_ / name;
    checkout->files_.insert(file);
    do {
      file = file.parent_path();
    } while (checkout->folders_.insert(file).second && file != checkout->top_);
  }
  return std::shared_ptr<const Checkout>(checkout);
}

bool Checkout::ignores(const fs::path& entry) const {
  if (!folders_.contains(entry.parent_path()) || files_.contains(entry) || folders_.contains(entry))
    return false;
  const std::string name = entry.filename();
  const auto is_named = [&](const std::string& pattern) { return cloud::matches(pattern, name); };
  const bool has_subcharts =
      name == "charts" && files_.contains(entry.parent_path() / "Chart.yaml");
  return std::ranges::none_of(kVariableFiles, is_named) && !has_subcharts &&
         !is_named("*.tgz|.terraform");
}

}  // namespace chokepoint::import
