// The functions that read files. They read only inside the repository.
#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <deque>
#include <system_error>

#include "import/hcl/limits.h"
#include "import/hcl/unknown.h"
#include "import/terraform/module.h"

namespace chokepoint::import::terraform {
namespace {

namespace fs = std::filesystem;
using hcl::Value;

constexpr std::uintmax_t kLargestReadFile = 1'000'000;
constexpr std::size_t kStepsPerFile = 100;

// The real path, unless it is outside the border. Such files are mostly keys, which change no
// design, so a refusal is only a remark.
std::optional<fs::path> permitted_path(const Module& module, const fs::path& path) {
  if (path.string().starts_with('~')) return std::nullopt;
  fs::path real = real_path(module.root.folder / path);
  if (is_inside(real)) return real;
  const chokepoint::Span where = module.evaluation.evaluator.position().span();
  module.evaluation.refused_reads.insert(fmt::format("{} line {}", where.file, where.line));
  return std::nullopt;
}

Value outside_repository(Module& module) {
  return module.evaluation.failed(module.root, "it reads a file outside the repository");
}

Value file_content(Module& module, const std::string& name) {
  const std::optional<fs::path> path = permitted_path(module, name);
  if (!path) return outside_repository(module);
  std::error_code error;
  if (!is_file(*path)) throw hcl::Failure("the file does not exist");
  if (fs::file_size(*path, error) > kLargestReadFile) {
    return module.evaluation.failed(module.root, "it reads a file of more than 1 MB");
  }
  Result<std::string> text = read_source_text(*path);
  if (!text) throw hcl::Failure("the file cannot be read");
  module.evaluation.evaluator.spend(text->size() / hcl::kBytesPerWeight);
  return Value::of_text(*std::move(text));
}

Value rendered(Module& module, const Value& text, const Value& values, const std::string& name) {
  if (text.is_unknown() || values.is_unknown()) {
    return hcl::derived("template", Value::Items{text, values});
  }
  hcl::Evaluator& evaluator = module.evaluation.evaluator;
  evaluator.spend(text.weight() + values.weight());
  const Result<const hcl::Expression*> parsed =
      module.evaluation.sources.expression(text.as_text(), name, true);
  if (!parsed) throw hcl::Failure("in the template, " + parsed.error().message);
  std::deque<hcl::Binding> bindings(1);
  for (const auto& [key, value] : values.members())
    bindings.push_back({key, value, &bindings.back()});
  return evaluator.evaluate(**parsed, {&module, &bindings.back()});
}

std::string pattern_of_glob(std::string_view glob) {
  std::string pattern;
  bool is_in_braces = false;
  for (; !glob.empty(); glob.remove_prefix(1)) {
    const char c = glob.front();
    if (glob.starts_with("**")) {
      pattern += glob.starts_with("**/") ? "(?:.*/)?" : ".*";
      glob.remove_prefix(glob.starts_with("**/") ? 2 : 1);
    } else if (c == '*' || c == '?') {
      pattern += c == '*' ? "[^/]*" : "[^/]";
    } else if (c == '{' || c == '}') {
      is_in_braces = c == '{';
      pattern += is_in_braces ? "(?:" : ")";
    } else if (c == ',' && is_in_braces) {
      pattern += '|';
    } else {
      pattern += c == '[' || c == ']' || c == '-' || c == '^' ? std::string(1, c)
                                                              : RE2::QuoteMeta(std::string(1, c));
    }
  }
  return pattern;
}

Value file_set(Module& module, const std::string& folder, const std::string& written) {
  // The folders before the first wildcard need no search.
  const std::string glob = fs::path(written).lexically_normal().string();
  const std::string fixed = glob.substr(0, glob.rfind('/', glob.find_first_of("*?[{")) + 1);
  const std::optional<fs::path> top = permitted_path(module, fs::path(folder) / fixed);
  if (!top) return outside_repository(module);
  const RE2 pattern(pattern_of_glob(glob.substr(fixed.size())), RE2::Quiet);
  if (!pattern.ok()) throw hcl::Failure("the pattern of fileset() is not valid");
  const bool is_deep = glob.contains("**") || glob.find('/', fixed.size()) != std::string::npos;
  Value::Items found;
  for (std::vector<fs::path> open = {*top}; !open.empty();) {
    const std::vector<fs::path> entries = entries_of(open.back());
    open.pop_back();
    for (const fs::path& entry : entries) {
      module.evaluation.evaluator.spend(kStepsPerFile / 10);
      if (!is_inside(entry)) continue;
      if (is_deep && !is_link(entry) && is_folder(entry)) open.push_back(entry);
      const std::string name = entry.lexically_relative(*top).string();
      if (RE2::FullMatch(name, pattern) && is_file(entry))
        found.push_back(Value::of_text(fixed + name));
    }
  }
  return Value::of_items(std::move(found), Value::Kind::set);
}

}  // namespace

std::optional<Value> call_file_function(Module& module, const std::string& function,
                                        const Value::Items& arguments) {
  const bool is_template = function == "templatefile" || function == "templatestring";
  if (!function.starts_with("file") && !is_template && function != "abspath" &&
      function != "pathexpand") {
    return std::nullopt;
  }
  if (arguments.size() != (is_template || function == "fileset" ? 2 : 1)) {
    throw hcl::Failure(fmt::format("{}() has the wrong number of arguments", function));
  }
  Evaluation& evaluation = module.evaluation;
  evaluation.evaluator.spend(kStepsPerFile);
  if (function == "templatestring") {
    return rendered(module, arguments[0], arguments[1],
                    evaluation.evaluator.position().span().file);
  }
  if (arguments[0].is_unknown() || (!is_template && arguments.back().is_unknown())) {
    return hcl::derived(function, arguments);
  }
  const std::string name = arguments[0].as_text();
  if (function == "pathexpand") return arguments[0];
  if (function == "abspath")
    return Value::of_text(tidy_path(real_path(module.root.folder) / name).string());
  if (function == "fileset") return file_set(module, name, arguments[1].as_text());
  if (function == "file") return file_content(module, name);
  if (function == "templatefile") {
    return rendered(module, file_content(module, name), arguments[1],
                    tidy_path(module.root.folder / name).string());
  }
  if (function == "filebase64") {
    return evaluation.evaluator.call("base64encode", {file_content(module, name)}, {});
  }
  if (function != "fileexists") return hcl::derived(function, arguments);  // a hash
  const std::optional<fs::path> path = permitted_path(module, name);
  return path ? Value::of_bool(is_file(*path)) : outside_repository(module);
}

}  // namespace chokepoint::import::terraform
