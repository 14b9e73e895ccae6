#include "import/terraform/terragrunt.h"

#include <algorithm>
#include <optional>
#include <set>
#include <system_error>
#include <utility>

#include "import/hcl/limits.h"
#include "import/hcl/unknown.h"
#include "import/terraform/module.h"
#include "import/terraform/roots.h"
#include "import/terraform/summaries.h"
#include "import/terraform/terragrunt_file.h"

namespace chokepoint::import::terraform {
namespace {

namespace fs = std::filesystem;
using hcl::Value;

TerragruntFile& configuration_of(Evaluation& evaluation, const RootModule& root,
                                 bool reads_dependencies) {
  const fs::path folder = real_path(root.folder);
  return evaluation.make<TerragruntFile>(
      TerragruntFile::Context{evaluation, root, folder, reads_dependencies},
      folder / kTerragruntFile);
}

// The value is null if no file of the unit has a source.
std::pair<Value, hcl::Position> written_source(TerragruntFile& unit) {
  std::pair<Value, hcl::Position> written;
  for (TerragruntFile* layer : unit.layers()) {
    for (const hcl::Block* block : layer->blocks("terraform")) {
      if (const hcl::Expression* source = block->find("source"))
        written = {layer->value_of(*block, "source"), source->where};
    }
  }
  return written;
}

// Terragrunt writes the version into the query of the source: ?ref=v1.2 or ?version=1.2.
void add_version(TerragruntFile& unit, hcl::Block& call) {
  const auto [source, where] = written_source(unit);
  const std::size_t query = source.is_null() ? std::string::npos : source.text().find('?');
  if (query == std::string::npos) return;
  call.arguments.push_back(
      {"version", where, {.where = where, .value = Value::of_text(source.text().substr(query))}});
}

// As in a `module` block; empty if it is unknown. Nothing if the unit deploys no module.
std::optional<std::string> module_source(TerragruntFile& unit) {
  const fs::path folder = unit.file().parent_path();
  const Value written = written_source(unit).first;
  if (unit.is_skipped()) return std::nullopt;
  if (written.is_null()) {
    return std::ranges::any_of(files_in(folder), is_source_file) ? std::optional<std::string>(".")
                                                                 : std::nullopt;
  }
  std::string source = written.text().substr(0, written.text().find('?'));
  if (hcl::has_marks(source)) return "";
  if (const fs::path own = folder_of_git_source(unit.root().repository, source);
      !own.empty() && summary_of(source) == nullptr) {
    unit.evaluation().taken_as_local.insert(
        own.lexically_relative(unit.root().repository).string());
    source = own.string();
  }
  if (!source.starts_with('/') && !source.starts_with('.')) return source;
  if (!admits(folder / source)) return "";
  return "./" + tidy_path(folder / source).lexically_relative(folder).string();
}

// The variable files of its `extra_arguments` that are in the repository.
std::vector<fs::path> extra_variable_files(TerragruntFile& unit, const RootModule& root) {
  constexpr std::string_view kFlag = "-var-file=";
  std::vector<fs::path> files;
  const auto add = [&](const Value& list, std::string_view prefix) {
    for (const Value& item : list.has_items() ? list.items() : Value::Items()) {
      if (item.is_unknown() || !item.text().starts_with(prefix)) continue;
      const fs::path written = root.folder / item.text().substr(prefix.size());
      if (!is_file(written)) continue;
      const fs::path path = real_path(written);
      files.push_back(tidy_path(root.folder / path.lexically_relative(real_path(root.folder))));
    }
  };
  for (TerragruntFile* layer : unit.layers()) {
    for (const hcl::Block* block : layer->blocks("terraform")) {
      for (const hcl::Block& extra : block->blocks) {
        if (extra.type != "extra_arguments") continue;
        add(layer->value_of(extra, "arguments"), kFlag);
        add(layer->value_of(extra, "required_var_files"), "");
        add(layer->value_of(extra, "optional_var_files"), "");
      }
    }
  }
  return files;
}

// Its lines count from the start of a string, so it takes the line of the `generate` block.
void move_to_line(hcl::Block& block, const hcl::Position& generator) {
  block.where = {generator.file, generator.line, 0};
}

void remove_blocks_of(const std::string& file, ModuleSource& source) {
  const auto is_in_it = [&](const auto& entry) { return entry.second.where.span().file == file; };
  std::erase_if(source.locals, is_in_it);
  for (auto* blocks : {&source.variables, &source.outputs, &source.calls, &source.providers})
    std::erase_if(*blocks, is_in_it);
  for (auto* by_type : {&source.resources, &source.data, &source.ephemeral}) {
    for (auto& [type, blocks] : *by_type) std::erase_if(blocks, is_in_it);
  }
}

// A summary has no place for generated blocks, but their providers name its region.
void add_generated_blocks(TerragruntFile& unit, bool only_providers, ModuleSource& source) {
  for (TerragruntFile* layer : unit.layers()) {
    for (const hcl::Block* block : layer->blocks("generate")) {
      const std::string contents = layer->value_of(*block, "contents").text();
      Result<hcl::Block> file = hcl::parse_file(contents, *block->where.file);
      if (!file) continue;
      const auto own =
          std::ranges::find(source.files, fs::path(block->constant("path")),
                            [](const std::string& name) { return fs::path(name).filename(); });
      if (own != source.files.end()) {
        // The module's own file has the right lines.
        const Result<std::string> text = read_source_text(*own);
        if (block->constant("if_exists") == "skip" || (text && *text == contents)) continue;
        remove_blocks_of(*own, source);
      }
      for (hcl::Block& inner : file->blocks) {
        move_to_line(inner, block->where);
        if (inner.type == "provider" || !only_providers)
          or_stop(add_block(std::move(inner), true, source));
      }
    }
  }
}

}  // namespace

std::map<fs::path, std::string> terragrunt_sources(const std::vector<fs::path>& folders,
                                                   const fs::path& top) {
  std::map<fs::path, std::string> sources;
  std::set<fs::path> included;
  const Variables none;
  const ModuleSource empty;
  for (const fs::path& folder : folders) {
    Evaluation evaluation({top}, none);
    RootModule root{.folder = folder, .repository = repository_of(folder, {top})};
    root.module = &evaluation.make<Module>(evaluation, root, empty, folder, Caller());
    // Reading a broken unit reports its error.
    try {
      TerragruntFile& unit = configuration_of(evaluation, root, false);
      for (const TerragruntFile* layer : unit.layers()) {
        if (layer != &unit) included.insert(layer->file());
      }
      if (const std::optional<std::string> source = module_source(unit)) sources[folder] = *source;
    } catch (const Stop&) {
      sources[folder].clear();
    } catch (const hcl::Refusal&) {
      sources[folder].clear();
    }
  }
  std::erase_if(sources, [&](const auto& one) {
    return included.contains(real_path(one.first / kTerragruntFile));
  });
  return sources;
}

void read_terragrunt(Evaluation& evaluation, const Variables& arguments, RootModule& root,
                     ModuleSource& source) {
  TerragruntFile& unit = configuration_of(evaluation, root, true);
  const std::optional<std::string> module = module_source(unit);
  if (!module) return;
  const ModuleSource* callee = is_local_source(*module)
                                   ? or_stop(evaluation.sources.module(root.folder / *module))
                                   : summary_of(*module);
  const bool is_on_disk = callee != nullptr && !callee->files.empty();
  if (is_on_disk) {
    auto& whole = evaluation.make<ModuleSource>(*callee);
    add_generated_blocks(unit, false, whole);
    callee = root.generated = &whole;
  }
  root.inputs = or_stop(read_inputs(root.folder, callee != nullptr ? *callee : source, arguments,
                                    evaluation.sources, evaluation.evaluator,
                                    extra_variable_files(unit, root)));
  Value inputs = unit.member("inputs").value_or(Value());
  if (inputs.has_members()) {
    // Terragrunt passes its inputs as environment variables, which all files override.
    for (const auto& [name, value] : inputs.members()) root.inputs.values.try_emplace(name, value);
  }
  const hcl::Position where = unit.where();
  for (const auto& [name, value] : root.inputs.values)
    source.variables[name] = {.type = "variable", .labels = {name}, .where = where};
  if (!inputs.is_unknown()) inputs = Value::of_members(root.inputs.values);
  if (!is_on_disk) add_generated_blocks(unit, true, source);
  const std::string name = plain_name(unit.file().parent_path().filename().string());
  source.calls[name] = {
      .type = "module",
      .labels = {name},
      .where = where,
      .arguments = {{"source", where, {.where = where, .value = Value::of_text(*module)}},
                    {kAllInputs, where, {.where = where, .value = inputs}}}};
  add_version(unit, source.calls[name]);
}

}  // namespace chokepoint::import::terraform
