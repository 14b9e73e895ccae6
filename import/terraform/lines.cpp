#include "import/terraform/lines.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <utility>

#include "import/cloud/pattern.h"
#include "import/hcl/sources.h"
#include "import/terraform/inputs.h"
#include "import/terraform/roots.h"
#include "import/terraform/terragrunt.h"

namespace chokepoint::import::terraform {
namespace {

using hcl::Source;
using hcl::Value;

Slot slot_at(const hcl::Position& where, std::vector<std::string> keys) {
  if (where.file == nullptr) return {};
  return {Slot::Format::hcl, *where.file, static_cast<std::uint32_t>(where.line),
          static_cast<std::uint32_t>(where.column), std::move(keys)};
}

// Whether an argument can be inserted there. Generated blocks have no column.
bool is_editable(const hcl::Position& block) {
  return block.column > 0 && !block.file->ends_with(".json");
}

void append_sources(const Source* sources, std::size_t most, Lines& lines) {
  for (const Source* source : hcl::parts_of(sources)) {
    const auto number = static_cast<std::uint32_t>(source->where.line);
    const bool is_listed = std::ranges::any_of(lines, [&](const Line& line) {
      return line.line == number && line.setting == source->name &&
             line.file == *source->where.file;
    });
    if (is_listed || lines.size() >= most) continue;
    lines.push_back({.file = *source->where.file,
                     .line = number,
                     .setting = source->name,
                     .value = source->value,
                     .is_default = source->is_default,
                     .meaning = source->variable.empty() ? "" : "of variable " + source->variable,
                     .slot = slot_at(source->slot, source->keys)});
  }
}

Lines written_and_used(const Source* written, const Source* use) {
  Lines lines;
  append_sources(written, hcl::kMostSources - (use == nullptr ? 0 : 1), lines);
  append_sources(use, hcl::kMostSources, lines);
  return lines;
}

// The value that became the part `key` of an attribute.
std::optional<Value> part_at(const Value& whole, const std::string& key) {
  const Value value = whole.document().value_or(whole.example().value_or(whole));
  if (auto* body = dynamic_cast<Body*>(value.lazy())) return body->configured(key);
  if (value.has_members()) return value.find(key);
  if (!value.has_items() || !cloud::is_digits(key)) return std::nullopt;
  const std::size_t index = std::stoul(key);
  return index < value.items().size() ? std::optional(value.items()[index]) : std::nullopt;
}

// Sets where this environment gives an input: in its variable file, unit or module call.
void point_at_caller(Module& module, std::string_view name, Source& source) {
  const Module* caller = module.caller.module;
  const RootModule& root = module.root;
  const bool is_top = caller == nullptr || (root.is_terragrunt && caller->caller.module == nullptr);
  if (is_top && !root.is_terragrunt && root.inputs.files.empty()) return;
  source.keys = {std::string(name)};
  if (!is_top) {
    const hcl::Position& call = module.caller.block->where;
    source.slot = is_editable(call) ? call : hcl::Position();
  } else if (root.is_terragrunt) {
    source.slot = {module.evaluation.sources.name_of(tidy_path(root.folder / kTerragruntFile))};
    source.keys.insert(source.keys.begin(), "inputs");
  } else {
    const std::string& file = root.inputs.files.back();
    source.slot = {file.ends_with(".json") ? nullptr : module.evaluation.sources.name_of(file)};
  }
}

// Whether a Terragrunt unit takes this literal from a file that it shares with other units.
bool is_included_literal(const Module& module, const Value& value) {
  const Module* caller = module.caller.module;
  if (!module.root.is_terragrunt || caller == nullptr || caller->caller.module != nullptr)
    return false;
  const Source* source = value.source();
  // A value that several settings decide has no file.
  if (source == nullptr || source->where.file == nullptr || !value.is_primitive() ||
      source->value != value.as_text())
    return false;
  const std::filesystem::path file = *source->where.file;
  return !is_variable_file(file) && tidy_path(file.parent_path()) != module.root.folder;
}

// Whether it comes from a file such as terraform.tfvars, which all environments read.
bool is_common_value(const Module& module, const Value& value) {
  const std::vector<std::string>& files = module.root.inputs.files;
  const Source* source = value.source();
  return module.caller.module == nullptr && !module.root.is_terragrunt && !files.empty() &&
         source != nullptr && source->where.file != nullptr && value.is_primitive() &&
         !is_automatic_file(files.back()) && is_automatic_file(*source->where.file);
}

}  // namespace

Lines attribute_lines(Instance& instance, const cloud::KeyPath& path) {
  Value value = instance.configured(path.front());
  const Source* use = value.use();
  const Source* written = value.source();
  for (auto key = path.begin() + 1; key != path.end(); ++key) {
    const std::optional<Value> part = part_at(value, *key);
    if (!part) break;
    if (part->use() != nullptr) use = part->use();
    // A list of references is decided by what decides its length.
    const bool is_listed = part->is_unknown() && value.has_items() && written != nullptr;
    if (!is_listed) written = part->source();
    if (key->starts_with("value")) {
      const std::optional<Value> name = part_at(value, "name");
      if (name && name->source() != nullptr) use = hcl::parts_of(name->source()).front();
    }
    value = *part;
  }
  return written_and_used(written, use);
}

void add_resource_lines(Instance& instance, cloud::Resource& resource) {
  const Source* count = instance.repetition.source;
  for (const Module* module = &instance.module; count == nullptr && module != nullptr;
       module = module->caller.module) {
    count = module->caller.repetition.source;
  }
  resource.count_lines = written_and_used(count, nullptr);
  if (instance.module.download() == nullptr && is_editable(instance.block.where))
    resource.insertion = slot_at(instance.block.where, {});
  resource.is_in_download = instance.module.download() != nullptr;
  for (const std::string& name : instance.names()) {
    if (name == "description" || name == "egress") continue;
    const Value value = instance.configured(name);
    if (!value.is_null() || value.source() == nullptr) continue;
    resource.unset.push_back({.field = cloud::field_name(name),
                              .key = name,
                              .lines = written_and_used(value.source(), value.use())});
  }
}

Value sourced_input(Module& module, std::string_view name, const Value& value, bool is_given) {
  hcl::Sources& sources = module.evaluation.evaluator.sources;
  const bool is_users = module.download() == nullptr;
  if (is_given ? is_included_literal(module, value) || is_common_value(module, value) : is_users) {
    if (value.source() == nullptr || value.source()->value.empty()) return value;
    Source source = *value.source();
    point_at_caller(module, name, source);
    return value.from(sources.keep(std::move(source)));
  }
  if (is_given || module.caller.module->download() != nullptr) return value;
  // The default of a published module is in no file of the user. It may follow another input.
  const auto parts = hcl::parts_of(value.source());
  if (std::ranges::contains(parts, false, &Source::is_default)) return value;
  Source omitted{
      .where = module.caller.block->where, .name = std::string(name), .is_default = true};
  if (value.kind() == Value::Kind::boolean || value.kind() == Value::Kind::number)
    omitted.value = value.as_text();
  point_at_caller(module, name, omitted);
  return value.from(sources.keep(std::move(omitted)));
}

}  // namespace chokepoint::import::terraform
