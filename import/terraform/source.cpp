#include "import/terraform/source.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <system_error>
#include <utility>

#include "base/encoding.h"
#include "import/hcl/sources.h"
#include "import/terraform/module.h"
#include "import/terraform/roots.h"
#include "scenarios/loader/document.h"

namespace chokepoint::import::terraform {
namespace {

namespace fs = std::filesystem;

fs::path without_json(const fs::path& path) {
  return path.extension() == ".json" ? path.stem() : path.filename();
}

bool is_override_file(const fs::path& path) {
  const std::string stem = without_json(path).stem().string();
  return stem == "override" || stem.ends_with("_override");
}

// The source files in the order in which they apply. OpenTofu reads x.tofu in place of x.tf.
std::vector<fs::path> source_files_in(const fs::path& folder) {
  const std::vector<fs::path> all = files_in(folder);
  std::vector<fs::path> files;
  for (const fs::path& file : all) {
    const fs::path name = without_json(file);
    const std::string twin =
        name.stem().string() + (file.extension() == ".json" ? ".tofu.json" : ".tofu");
    const bool is_replaced =
        name.extension() == ".tf" && std::ranges::binary_search(all, file.parent_path() / twin);
    if (is_source_file(file) && !is_replaced) files.push_back(file);
  }
  std::ranges::stable_partition(files,
                                [](const fs::path& file) { return !is_override_file(file); });
  return files;
}

const std::string& nested_type(const hcl::Block& block) {
  return block.type == "dynamic" && !block.labels.empty() ? block.labels.front() : block.type;
}

// An argument replaces its namesake, and nested blocks replace all of their type.
void apply_override(hcl::Block& base, hcl::Block change) {
  std::set<std::string> names;
  for (const hcl::Argument& argument : change.arguments) names.insert(argument.name);
  for (const hcl::Block& block : change.blocks) names.insert(nested_type(block));
  std::erase_if(base.arguments, [&](const auto& one) { return names.contains(one.name); });
  std::erase_if(base.blocks, [&](const auto& one) { return names.contains(nested_type(one)); });
  std::ranges::move(change.arguments, std::back_inserter(base.arguments));
  std::ranges::move(change.blocks, std::back_inserter(base.blocks));
}

Error defined_twice(const std::string& name, const hcl::Position& first,
                    const hcl::Position& second) {
  return {.message =
              fmt::format("'{}' is already defined at {}:{}", name, first.span().file, first.line),
          .where = second.span(),
          .hint = "rename or remove one of them"};
}

Status add_locals(hcl::Block block, bool is_override, ModuleSource& module) {
  for (hcl::Argument& local : block.arguments) {
    const auto [entry, is_new] = module.locals.try_emplace(local.name);
    if (!is_new && !is_override) return defined_twice(local.name, entry->second.where, local.where);
    entry->second = std::move(local);
  }
  return Ok{};
}

}  // namespace

Status add_block(hcl::Block block, bool is_override, ModuleSource& module) {
  if (block.type == "locals") return add_locals(std::move(block), is_override, module);
  if (block.type == "moved") {
    module.moves.push_back(std::move(block));
    return Ok{};
  }
  if (block.type == "terraform") {
    for (hcl::Block& inner : block.blocks) {
      if (inner.type == "backend" || inner.type == "cloud") module.backend = std::move(inner);
    }
    return Ok{};
  }
  auto* by_type = block.type == "resource"    ? &module.resources
                  : block.type == "data"      ? &module.data
                  : block.type == "ephemeral" ? &module.ephemeral
                                              : nullptr;
  auto* by_name = block.type == "variable"   ? &module.variables
                  : block.type == "output"   ? &module.outputs
                  : block.type == "module"   ? &module.calls
                  : block.type == "provider" ? &module.providers
                                             : nullptr;
  if (by_type == nullptr && by_name == nullptr) return Ok{};
  if (block.labels.size() != (by_type == nullptr ? 1 : 2)) {
    return Error{.message = fmt::format("a {} block needs {}", block.type,
                                        by_type == nullptr ? "one name" : "a type and a name"),
                 .where = block.where.span(),
                 .hint = fmt::format("write it as {} {}\"NAME\" {{", block.type,
                                     by_type == nullptr ? "" : "\"TYPE\" ")};
  }
  if (by_type != nullptr) by_name = &(*by_type)[block.labels.front()];
  const std::string alias = block.type == "provider" ? block.constant("alias") : "";
  const std::string name = block.labels.back() + (alias.empty() ? "" : "." + alias);
  const auto [entry, is_new] = by_name->try_emplace(name);
  if (is_new) {
    entry->second = std::move(block);
  } else if (is_override) {
    apply_override(entry->second, std::move(block));
  } else {
    return defined_twice(name, entry->second.where, block.where);
  }
  return Ok{};
}

bool is_source_file(const fs::path& path) {
  const fs::path extension = without_json(path).extension();
  return extension == ".tf" || extension == ".tofu";
}

bool is_variable_file(const fs::path& path) { return without_json(path).extension() == ".tfvars"; }

fs::path tidy_path(const fs::path& path) {
  const fs::path normal = path.lexically_normal();
  if (normal.empty()) return ".";
  return normal.has_filename() ? normal : normal.parent_path();
}

fs::path local_folder(const fs::path& caller, const std::string& source) {
  fs::path written = tidy_path(caller / source);
  std::error_code error;
  if (fs::exists(written, error)) return written;
  fs::path found;
  for (const fs::path& part : written) {
    fs::path next = found / part;
    if (!fs::exists(next, error) && is_inside(found)) {
      for (const fs::path& entry : entries_of(found.empty() ? "." : found)) {
        const fs::path name = entry.filename();
        if (boost::to_lower_copy(name.string()) == boost::to_lower_copy(part.string()))
          next = found / name;
      }
    }
    found = std::move(next);
  }
  return found;
}

fs::path folder_of_git_source(const fs::path& repository, const std::string& source) {
  static const RE2 kFolder(
      R"((?:git::|git@|github\.com/|bitbucket\.org/).*[^:]//([\w./-]+)(?:\?.*)?)");
  std::string inner;
  if (!RE2::FullMatch(source, kFolder, &inner)) return {};
  const fs::path real = real_path(repository / inner);
  const bool is_module = is_below(real, repository) && real != repository &&
                         std::ranges::any_of(files_in(real), is_source_file);
  return is_module ? real : fs::path();
}

bool is_local_source(const std::string& source) {
  return source == "." || source == ".." || source.starts_with("./") || source.starts_with("../") ||
         source.starts_with(".\\") || source.starts_with("..\\");
}

Result<std::string> read_source_text(const fs::path& path) {
  Result<std::string> bytes = read_bytes(path, kMaxBytes);
  if (!bytes) return bytes;
  return decode_text(*std::move(bytes), Decoding::lenient);
}

std::vector<fs::path> files_in(const fs::path& folder) {
  std::vector<fs::path> files;
  for (const fs::path& entry : entries_of(folder)) {
    std::error_code ignored;
    if (!fs::is_regular_file(entry, ignored) || entry.filename().string().starts_with('.'))
      continue;
    // Only a refused file of Terraform is worth a report.
    const bool is_wanted = is_source_file(entry) || is_variable_file(entry);
    if (!is_link(entry) || (is_wanted ? admits(entry) : is_inside(entry)))
      files.push_back(entry.lexically_normal());
  }
  std::ranges::sort(files);
  return files;
}

Result<hcl::Block> SourceCache::parsed(const fs::path& path) {
  const Result<std::string> text = read_source_text(path);
  if (!text) {
    return Error{
        .message = text.error().message, .where = text.error().where, .hint = text.error().hint};
  }
  const std::string& name = *name_of(path);
  if (path.extension() != ".json") return hcl::parse_file(*text, name);
  return is_source_file(path) ? hcl::parse_json_module(*text, name)
                              : hcl::parse_json_values(*text, name);
}

Result<const ModuleSource*> SourceCache::module(const fs::path& folder, bool is_downloaded) {
  ModuleSource module{.real_folder = real_path(folder)};
  if (const auto known = modules_.find(module.real_folder); known != modules_.end()) {
    return &known->second;
  }
  for (const fs::path& path : source_files_in(folder)) {
    Result<hcl::Block> file = parsed(path);
    if (!file) return file.error();
    if (!file->arguments.empty()) {
      return Error{.message = "an argument must be inside a block",
                   .where = file->arguments.front().where.span(),
                   .hint = "the values of variables belong in a .tfvars file"};
    }
    module.files.push_back(path.string());
    if (!is_downloaded) hcl::attach_sources(*file);
    note_dialect(*file, module.dialect);
    const bool is_override = is_override_file(path);
    for (hcl::Block& block : file->blocks) {
      if (Status added = add_block(std::move(block), is_override, module); !added)
        return added.error();
    }
  }
  const fs::path key = module.real_folder;
  return &modules_.emplace(key, std::move(module)).first->second;
}

Result<const hcl::Block*> SourceCache::file(const fs::path& path) {
  if (const auto known = files_.find(path); known != files_.end()) return &known->second;
  Result<hcl::Block> syntax = parsed(path);
  if (!syntax) return syntax.error();
  hcl::attach_sources(*syntax);
  return &files_.emplace(path, *std::move(syntax)).first->second;
}

Result<const hcl::Block*> SourceCache::variable_file(const fs::path& path) {
  Result<const hcl::Block*> syntax = file(path);
  if (syntax && !(*syntax)->blocks.empty()) {
    return Error{.message = "a variable file must not contain blocks",
                 .where = (*syntax)->blocks.front().where.span(),
                 .hint = "write NAME = VALUE"};
  }
  return syntax;
}

Result<const hcl::Expression*> SourceCache::expression(const std::string& text,
                                                       const std::string& name, bool is_template) {
  const std::string key = name + '\0' + text;
  if (const auto known = expressions_.find(key); known != expressions_.end()) return &known->second;
  const std::string& file = *names_.insert(name).first;
  Result<hcl::Expression> parsed =
      is_template ? hcl::parse_template(text, file) : hcl::parse_expression(text, file);
  if (!parsed) return parsed.error();
  return &expressions_.emplace(key, *std::move(parsed)).first->second;
}

}  // namespace chokepoint::import::terraform
