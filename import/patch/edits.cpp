#include "import/patch/edits.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <functional>
#include <optional>
#include <tuple>
#include <utility>

#include "import/files/border.h"
#include "import/files/checkout.h"
#include "import/files/named_paths.h"
#include "import/patch/hcl_edit.h"
#include "import/patch/yaml_edit.h"

namespace chokepoint::import {
namespace {

constexpr std::size_t kLargestPatchedFile = std::size_t{4} << 20U;
constexpr int kSmallestQuorum = 3;

// The values to try in place of this one, the smallest change first. A zero is a switch that
// the owner has turned off, so it gets none.
std::vector<std::string> other_values(const std::string& value) {
  if (value == "true" || value == "false") return {value == "true" ? "false" : "true"};
  int count = 0;
  const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), count);
  std::vector<std::string> values;
  if (error != std::errc() || end != value.data() + value.size() || count <= 0) return values;
  for (int more = count + 1; more <= std::min(count + 2, kSmallestQuorum); ++more)
    values.push_back(std::to_string(more));
  return values;
}

Lines editable_lines(const Component& component) {
  Lines lines;
  const auto add = [&](const Lines& more) {
    for (const Line& line : more) {
      if (line.slot.format != Slot::Format::none && !other_values(line.value).empty() &&
          !std::ranges::contains(lines, line.slot, &Line::slot))
        lines.push_back(line);
    }
  };
  for (const char* field : {"standby", "replicas", "in", "one_place"}) {
    if (const auto fact = component.fields.find(field); fact != component.fields.end()) {
      add(fact->second.lines);
    } else if (const auto omitted = component.omitted.find(field);
               omitted != component.omitted.end()) {
      add(omitted->second);
    }
  }
  return lines;
}

Result<PatchedFile> unpatched_file(const std::string& file, const std::filesystem::path& top) {
  const std::filesystem::path real = real_path(file);
  if (!is_below(real, top)) return Error{.code = Code::denied, .message = kOutside};
  const Result<std::string> text = read_bytes(file, kLargestPatchedFile);
  if (!text) return text.error();
  return PatchedFile{*text, *text, real, real.lexically_relative(top).generic_string()};
}

}  // namespace

std::vector<Edits> proposed_edits(const Component& component) {
  const Lines lines = editable_lines(component);
  std::vector<Edits> proposals;
  Edits all;
  for (const Line& line : lines) {
    const std::vector<std::string> values = other_values(line.value);
    for (const std::string& value : values) proposals.push_back({{line.slot, value}});
    all.push_back({line.slot, values.front()});
  }
  if (all.size() > 1) proposals.push_back(std::move(all));
  return proposals;
}

std::filesystem::path top_of_patch(const std::vector<std::string>& paths,
                                   const repository::Options& options) {
  if (options.checkout) return options.checkout->top();
  std::error_code ignored;
  const std::filesystem::path start = real_path(paths.front());
  return top_of(std::filesystem::is_directory(start, ignored) ? start : start.parent_path());
}

Result<PatchedFiles> patched_files(const Edits& edits, const std::vector<std::string>& paths,
                                   const repository::Options& options) {
  const Result<std::vector<std::filesystem::path>> readable = readable_paths(paths, options);
  if (!readable) return readable.error();
  const Border border(*readable);
  Edits ordered;
  for (const Edit& edit : edits) {
    std::erase_if(ordered, [&](const Edit& earlier) { return earlier.slot == edit.slot; });
    ordered.push_back(edit);
  }
  // Slots refer to the original text. A literal moves only what follows it in its line, and a new
  // key moves the lines below it.
  std::ranges::stable_sort(ordered, std::greater<>(), [](const Edit& edit) {
    return std::tuple(edit.slot.keys.empty(), edit.slot.line, edit.slot.column);
  });
  PatchedFiles files;
  for (const auto& [slot, value] : ordered) {
    if (!files.contains(slot.file)) {
      Result<PatchedFile> file = unpatched_file(slot.file, top_of_patch(paths, options));
      if (!file) return file.error();
      files.emplace(slot.file, *std::move(file));
    }
    std::string& text = files.at(slot.file).after;
    Result<std::string> changed = slot.format == Slot::Format::hcl
                                      ? with_hcl_value(text, slot, value)
                                      : with_yaml_value(text, slot, value);
    if (!changed) return changed.error();
    text = *std::move(changed);
  }
  return files;
}

}  // namespace chokepoint::import
