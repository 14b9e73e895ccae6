#include "cli/files/system_files.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "base/escape.h"
#include "base/shell.h"
#include "cli/gameday/files/record_folders.h"
#include "cli/terminal/progress.h"
#include "import/draft/draft.h"
#include "import/files/checkout.h"
#include "import/files/folder.h"
#include "import/files/named_paths.h"
#include "import/terraform/roots.h"

namespace chokepoint::cli {
namespace {

// Other programs also write files of these names.
bool is_result_folder(const std::filesystem::path& folder) {
  const auto is_result = [&](const char* name) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(folder / name, ignored)) return false;
    std::string head(4096, '\0');
    std::ifstream(folder / name, std::ios::binary).read(head.data(), std::ssize(head));
    return head.contains("\"scenario\"") || head.contains("\"sweep\"");
  };
  if (is_result("record.json") || is_result("sweep.json")) return true;
  const auto is_of_results = [](const std::filesystem::path& file) {
    return file.filename() == "record.json" || file.filename() == "sweep.json" ||
           file.filename() == kMeasurementName;
  };
  std::error_code ignored;
  const auto has_entry = [&](const char* name) {
    return std::filesystem::exists(folder / name, ignored);
  };
  return std::ranges::any_of(
             std::array{"record.json", "series.csv", "sweep.json", kMeasurementName}, has_entry) &&
         std::ranges::all_of(import::files_below(folder), [&](const auto& file) {
           return is_of_results(file) || !is_importable(file);
         });
}

std::string rebased(const std::string& path, const std::string& from, const std::string& to) {
  std::error_code ignored;
  const std::filesystem::path relative = std::filesystem::relative(path, from, ignored);
  const bool is_inside = !relative.empty() && *relative.begin() != "..";
  if (!is_inside || !std::filesystem::exists(to / relative, ignored)) return path;
  return std::filesystem::absolute(to / relative, ignored).string();
}

// A baseline is often an export of the checkout, without Git. If it ends like the design's path in
// the checkout, the rest is its top. Otherwise empty.
std::filesystem::path top_of_copy(const std::string& design, const std::string& baseline) {
  std::filesystem::path inner = import::real_path(design);
  std::filesystem::path copy = import::real_path(baseline);
  const std::filesystem::path checkout = import::checkout_of(inner);
  if (checkout.empty() || !import::checkout_of(copy).empty() ||
      !import::check_named_path(baseline, {})) {
    return {};
  }
  for (; inner != checkout; inner = inner.parent_path(), copy = copy.parent_path()) {
    if (inner.filename() != copy.filename()) return {};
  }
  return copy;
}

}  // namespace

bool is_importable(const std::string& path) {
  std::error_code ignored;
  if (path == "-") return false;
  if (std::filesystem::is_directory(path, ignored)) return !is_result_folder(path);
  if (!std::filesystem::is_regular_file(path, ignored)) return false;
  std::ifstream file(path, std::ios::binary);
  return import::describes_system(path, file);
}

std::string scenario_name_of(const std::string& path) {
  std::error_code ignored;
  std::filesystem::path whole = std::filesystem::absolute(path, ignored).lexically_normal();
  if (!whole.has_filename()) whole = whole.parent_path();
  const std::string name = whole.filename().string();
  return path == "-" ? "imported" : name.substr(0, name.find('.', 1));
}

RepositoryOptions repository_options(const Io& io) {
  return io.repository == nullptr ? RepositoryOptions() : *io.repository;
}

RepositoryOptions repository_options(const Io& io, const std::string& path) {
  RepositoryOptions options = repository_options(io);
  if (options.checkout || path == "-") return options;
  if (const auto checkout = import::Checkout::around(path)) options.checkout = *checkout;
  return options;
}

RepositoryOptions options_for_baseline(RepositoryOptions options, const std::string& design,
                                       const std::string& baseline) {
  options.checkout = nullptr;
  for (std::string& file : options.values) file = rebased(file, design, baseline);
  for (std::string& unit : options.units) unit = rebased(unit, design, baseline);
  for (auto& variable : options.variables) {
    if (variable.is_file) variable.text = rebased(variable.text, design, baseline);
  }
  if (const std::filesystem::path top = top_of_copy(design, baseline); !top.empty())
    options.allowed.push_back(top.string());
  if (std::error_code ignored; !std::filesystem::is_directory(baseline, ignored)) {
    options.units.clear();
    options.values.clear();
    if (!import::terraform::is_source_file(baseline)) options.variables.clear();
  }
  return options;
}

std::string repository_flags(const RepositoryOptions& options) {
  std::string flags;
  for (const std::string& unit : options.units) flags += "--unit " + shell_quoted(unit) + " ";
  for (const std::string& file : options.values) flags += "--values " + shell_quoted(file) + " ";
  for (const std::string& folder : options.allowed)
    flags += "--allow " + shell_quoted(folder) + " ";
  for (const auto& variable : options.variables) {
    // A value may be a secret.
    const std::string name = variable.text.substr(0, variable.text.find('='));
    flags += variable.is_file ? "--var-file " + shell_quoted(variable.text) + " "
                              : "--var " + shell_quoted(name) + "=... ";
  }
  return escape_line(flags + (options.may_render ? "" : "--no-render "));
}

std::vector<std::string> choice_lines(const import::Imported& imported, std::size_t most) {
  std::vector<std::string> lines;
  lines.reserve(imported.choices.size() + imported.gaps.size() + 2);
  for (const std::string& choice : imported.choices) lines.push_back(escape_line(choice));
  for (std::size_t i = 0; i < std::min(imported.gaps.size(), most); ++i) {
    lines.push_back(escape_line(imported.gaps[i].text + "; " + imported.gaps[i].question));
  }
  if (imported.gaps.size() > most) {
    lines.back() +=
        fmt::format(" (and {} more, which 'chokepoint import' lists)", imported.gaps.size() - most);
  }
  const std::vector<std::string>& commands = imported.other_commands;
  for (std::size_t i = 0; i < std::min(commands.size(), most); ++i) {
    lines.push_back("not chosen: " + escape_line(commands[i]));
  }
  if (commands.size() > most) {
    lines.back() +=
        fmt::format("  # and {} more, which 'chokepoint import' lists", commands.size() - most);
  }
  return lines;
}

Result<import::Imported> import_paths(const std::vector<std::string>& paths, const Io& io,
                                      const std::optional<std::string>& content) {
  Result<std::string> piped = content.value_or("");
  if (!content && std::ranges::contains(paths, "-")) piped = read_all(io.in);
  if (!piped) return piped.error();
  Progress progress(io.err, "reading");
  const auto show = [&](std::uint64_t done, std::uint64_t total) {
    constexpr std::uint64_t kMegabyte = 1'000'000;
    progress.show({.done = done / kMegabyte, .total = total / kMegabyte, .unit = "MB"});
  };
  Result<import::Imported> imported =
      import::read_paths(paths, {*std::move(piped), content.has_value(), show},
                         repository_options(io, paths.empty() ? "-" : paths.front()));
  if (!imported) return imported;
  import::settle(imported->facts);
  // The lines of a baseline cannot be corrected any more.
  if (!repository_options(io).call_list) {
    for (const std::string& line : imported->facts.unapplied) spdlog::warn("{}", escape_line(line));
  }
  if (imported->facts.is_empty()) {
    std::string hint = "add traces, or manifests of the system itself";
    if (std::ranges::any_of(imported->read, import::terraform::is_source_file)) {
      hint += "; the Terraform source declares nothing that serves requests";
    }
    for (const std::string& note : imported->facts.notes) hint += "; " + note;
    for (const import::Assumption& one : imported->facts.assumptions) hint += "; " + one.text;
    return Error{.message = "these files name no components", .hint = escape_line(hint)};
  }
  return imported;
}

}  // namespace chokepoint::cli
