#include "cli/files/output_guard.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "base/atomic_file.h"
#include "cli/files/existing_text.h"
#include "cli/files/observations.h"
#include "cli/files/system_files.h"
#include "import/files/folder.h"
#include "scenarios/loader/file_kinds.h"
#include "scenarios/loader/redact.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

Error would_replace(const fs::path& output, const std::string& what) {
  return {.code = Code::conflict,
          .message = fmt::format("the output '{}' would replace {}", output.string(), what),
          .hint = "choose another name with --out; nothing was changed"};
}

std::vector<fs::path> input_files(const std::string& input) {
  std::vector<fs::path> files = {input == "-" ? "/dev/stdin" : input};
  std::error_code error;
  for (fs::directory_iterator entry(input, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string type = entry->path().extension();
    if (type == ".json" || type == ".jsonl" || type == ".csv" || type == ".pb") {
      files.push_back(entry->path());
    }
  }
  return files;
}

}  // namespace

bool is_same_file(const fs::path& one, const fs::path& other) {
  std::error_code ignored;
  return fs::is_regular_file(one, ignored) && fs::equivalent(one, other, ignored);
}

Status check_not_input(const fs::path& output, const std::vector<std::string>& inputs) {
  for (const std::string& input : inputs) {
    for (const fs::path& file : input_files(input)) {
      if (is_same_file(output, file)) {
        return would_replace(output, fmt::format("the input '{}'", file.string()));
      }
    }
  }
  return Ok{};
}

namespace {

Status check_not_users_file(const fs::path& output, const std::vector<std::string>& inputs,
                            std::string_view signature) {
  if (Status distinct = check_not_input(output, inputs); !distinct) return distinct;
  for (const std::string& input : inputs) {  // folders are imported with all that is below them
    for (const fs::path& file : import::files_below(input)) {
      if (is_same_file(output, file) && is_importable(file))
        return would_replace(output, fmt::format("the input '{}'", file.string()));
    }
  }
  const std::string text = existing_text(output);
  const bool is_earlier_output = !signature.empty() && text.find(signature) != text.npos;
  if (is_earlier_output || text.starts_with("<!") || !is_chokepoint_yaml(text)) {
    return check_not_read_only(output);
  }
  const bool has_days = detect_file_kind(text).id == FileKind::Id::bad_days;
  return would_replace(output, has_days ? "a list of bad days" : "a scenario or a configuration");
}

// `is_own`: we wrote the file that is there now.
Status check_unnamed_output(const fs::path& folder, const std::string& name, bool is_own,
                            const std::vector<std::string>& inputs, std::string_view signature) {
  const fs::path file = folder / name;
  const bool will_move = std::ranges::any_of(kObservedKinds, [&](Observed kind) {
    return std::ranges::contains(observation_files(folder, kind), name);
  });
  if (will_move) return check_not_users_file(file, inputs, signature);
  if (Status allowed = check_output(file, inputs, signature); !allowed) return allowed;
  std::error_code ignored;
  if (is_own || !fs::is_regular_file(file, ignored) || fs::is_empty(file, ignored)) return Ok{};
  Error foreign = would_replace(file, "a file that no run wrote");
  foreign.hint = "move that file, or choose another folder; nothing was changed";
  return foreign;
}

Status check_run_files(const fs::path& folder, const std::vector<std::string>& inputs) {
  const std::vector<RunFile> files = files_of(v1::RunRecord());
  const auto contains = [&](const RunFile& file, std::string_view text) {
    return existing_text(folder / file.name).contains(text);
  };
  // The record or the header of the series identifies a run, even if the other one is damaged.
  const bool has_run = contains(files[0], "\"fingerprint\"") ||
                       contains(files[1], files[1].content) ||
                       observation_in(folder) == Observed::game_day;
  for (const RunFile& file : files) {
    if (Status allowed = check_unnamed_output(folder, file.name, has_run, inputs, {}); !allowed)
      return allowed;
  }
  return Ok{};
}

}  // namespace

Status check_output(const fs::path& output, const std::vector<std::string>& inputs,
                    std::string_view signature) {
  if (Status distinct = check_not_input(output, inputs); !distinct) return distinct;
  if (const std::optional<Observed> kind = observation_at(output))
    return would_replace(output, fmt::format("a result of a {}", name_of(*kind)));
  return check_not_users_file(output, inputs, signature);
}

Status check_page_output(const fs::path& page, const std::vector<std::string>& inputs) {
  std::error_code ignored;
  const fs::path real = fs::weakly_canonical(fs::absolute(page, ignored), ignored);
  const auto is_its_observation = [&](const fs::path& input) {
    const fs::path named = fs::canonical(input, ignored);
    return named == real.parent_path() ||
           (named.parent_path() == real.parent_path() && observation_at(named));
  };
  return real.extension() == ".html" && std::ranges::any_of(inputs, is_its_observation)
             ? check_not_users_file(page, inputs, {})
             : check_output(page, inputs);
}

Status check_result_file(const fs::path& folder, const std::string& name,
                         const std::vector<std::string>& inputs, std::string_view signature) {
  return check_unnamed_output(folder, name, has_own_signature(folder / name), inputs, signature);
}

Status check_copy_output(const fs::path& copy, const fs::path& original,
                         const std::vector<std::string>& inputs) {
  return is_same_file(copy, original) ? Ok{} : check_output(copy, inputs);
}

Status check_no_observation(const fs::path& folder) {
  const std::optional<Observed> kind = observation_in(folder);
  if (!kind) return Ok{};
  return Error{.code = Code::conflict,
               .message = fmt::format("'{}' holds a {}, which no simulation may replace",
                                      folder.string(), name_of(*kind)),
               .hint = "choose another folder with --out; nothing was changed"};
}

Status check_run_output(const fs::path& folder, const std::vector<std::string>& inputs) {
  if (folder.empty()) return Ok{};
  if (Status unused = check_no_observation(folder); !unused) return unused;
  return check_run_files(folder, inputs);
}

Status check_game_day_output(const fs::path& folder, const std::vector<std::string>& inputs) {
  if (folder.empty()) return Ok{};
  if (Status allowed = check_run_files(folder, inputs); !allowed) return allowed;
  // The plan may be the input, and `gameday start` writes it again.
  return check_result_file(folder, "plan.json", {});
}

}  // namespace chokepoint::cli
