#include "import/files/named_paths.h"

#include <re2/re2.h>

#include <algorithm>
#include <system_error>

#include "import/files/border.h"
#include "import/files/decoded_input.h"
#include "import/terraform/roots.h"
#include "scenarios/model/origins.h"

namespace chokepoint::import {
namespace {

namespace fs = std::filesystem;

bool names_folder(const std::string& path) {
  std::error_code ignored;
  return path != "-" && fs::is_directory(path, ignored);
}

// It exists, but nobody can tell where: its links lead to a pipe, or through a very long path.
bool has_unknown_end(const fs::path& path) {
  std::error_code error;
  return fs::exists(path, error) && fs::canonical(path, error).empty();
}

bool names_root_module(const std::string& path) {
  return terraform::is_source_file(path) || terraform::is_terragrunt_file(path);
}

// A pipe can be read only once, and has no files beside it.
bool names_compose_file(const std::string& path) {
  static const RE2 kKey(R"((?m)^["']?(services|include)["']?\s*:|\bservices["']?\s*:\s*\{)",
                        RE2::Latin1);
  const Border alone({path});
  if (!is_file(path)) return false;
  const Result<std::unique_ptr<std::istream>> file = open_file(path);
  if (!file) return false;
  const DecodedInput decoded(**file);
  return RE2::PartialMatch(std::string(decoded.head()), kKey);
}

// The files after --values and --var-file. Their paths may also start at a named folder.
std::vector<std::string> files_of_flags(const std::vector<std::string>& paths,
                                        const repository::Options& options) {
  std::vector<std::string> written = options.values;
  for (const terraform::VariableArgument& variable : options.variables) {
    if (variable.is_file) written.push_back(variable.text);
  }
  std::vector<fs::path> starts = {""};
  for (const std::string& path : paths)
    starts.push_back(names_folder(path) ? fs::path(path) : fs::path(path).parent_path());
  std::vector<std::string> files;
  for (const std::string& file : written) {
    for (const fs::path& start : starts) {
      std::error_code ignored;
      if (fs::exists(start / file, ignored) && !names_folder(start / file))
        files.push_back(start / file);
    }
  }
  return files;
}

}  // namespace

Status check_named_path(const std::string& path, const repository::Options& options) {
  fs::path folder = real_path(".");
  for (const fs::path& part : fs::path(path)) {
    const fs::path next = folder / part;
    if (const fs::path checkout = checkout_of(folder); !checkout.empty() && is_link(next)) {
      std::vector<fs::path> readable(options.allowed.begin(), options.allowed.end());
      readable.push_back(checkout);
      const Border border(readable);
      if (has_unknown_end(path) || (!is_inside(next) && !is_inside(path))) {
        return Error{.message = "the link leads out of the repository",
                     .where = chokepoint::Span{.file = path},
                     .hint = kAllowOutside};
      }
    }
    folder = real_path(next);
  }
  return Ok{};
}

Result<std::vector<fs::path>> readable_paths(const std::vector<std::string>& paths,
                                             const repository::Options& options) {
  std::vector<fs::path> readable(options.allowed.begin(), options.allowed.end());
  // Alone, a variable file stands for the root module beside it.
  const bool has_root =
      std::ranges::any_of(paths, names_folder) || std::ranges::any_of(paths, names_root_module);
  for (const std::string& path : paths) {
    if (path == "-") continue;
    if (const Status checked = check_named_path(path, options); !checked) return checked.error();
    readable.emplace_back(path);
    if (names_folder(path)) {
      readable.push_back(top_of(real_path(path)));
    } else if (names_root_module(path) || (!has_root && terraform::is_variable_file(path)) ||
               names_compose_file(path)) {
      readable.push_back(top_of(real_path(fs::path(path).parent_path())));
    } else if (const fs::path list = fs::path(path).parent_path() / kCallListName; !is_link(list)) {
      readable.push_back(list);
    }
  }
  for (const std::string& file : files_of_flags(paths, options)) {
    if (const Status checked = check_named_path(file, options); !checked) return checked.error();
    readable.emplace_back(file);
  }
  if (!is_link(kPulledCharts)) readable.emplace_back(kPulledCharts);
  return readable;
}

}  // namespace chokepoint::import
