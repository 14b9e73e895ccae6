// The methods of Module for remote modules that are not on disk.
#include <algorithm>
#include <array>
#include <string>

#include "import/cloud/pattern.h"
#include "import/hcl/unknown.h"
#include "import/terraform/lines.h"
#include "import/terraform/module.h"
#include "import/terraform/summaries.h"

namespace chokepoint::import::terraform {

using hcl::Value;

const ModuleSource* Module::source_in_repository(const hcl::Block& block, const std::string& source,
                                                 std::filesystem::path& path) {
  const std::filesystem::path real = folder_of_git_source(root.repository, source);
  if (download() != nullptr || real.empty()) return nullptr;
  path = tidy_path(root.folder / real.lexically_relative(real_path(root.folder)));
  const Result<const ModuleSource*> found = evaluation.sources.module(path);
  if (!found || (*found)->files.empty()) return nullptr;
  // A wrapper often has the name of the foreign module that it calls.
  for (const Module* outer = this; outer != nullptr; outer = outer->caller.module) {
    if (&outer->source_ == *found) return nullptr;
  }
  const bool fits = std::ranges::all_of(block.arguments, [&](const hcl::Argument& one) {
    return (*found)->variables.contains(one.name) ||
           cloud::matches("source|count|for_each|providers|depends_on", one.name);
  });
  if (!fits) return nullptr;
  evaluation.taken_as_local.insert(path.string());
  return *found;
}

Value Module::summary_input(std::string_view name) {
  Cell& cell = inputs_.try_emplace(std::string(name)).first->second;
  return evaluation.once(cell, root, caller.block->where, [&] {
    const std::optional<Value> given = argument(name);
    const hcl::Expression* fallback = source_.defaults.find(name);
    const bool keeps_null = cloud::matches(source_.nullable_inputs, name);
    if (given && (keeps_null || !given->is_null())) return sourced_input(*this, name, *given, true);
    const Value value = fallback == nullptr ? Value() : evaluated(*fallback);
    return given ? value.like(*given) : sourced_input(*this, name, value, false);
  });
}

Value Module::summary_output(std::string_view name) {
  if (is_switched_off()) return {};
  const hcl::Block* first = nullptr;
  for (const auto& [names, output] : source_.outputs) {
    const bool is_earlier = first == nullptr || output.where.line < first->where.line;
    if (is_earlier && cloud::matches(names, name)) first = &output;
  }
  if (first != nullptr) return evaluated(*first->find("value"));
  std::string address = path_of_calls();
  address.pop_back();
  const Value cause =
      evaluation.unknown({Cause::Kind::module, &root, address}, Value::Certainty::not_empty);
  return hcl::derived(name, std::array{cause, caller.repetition.key});
}

bool Module::is_switched_off() {
  if (source_.form != ModuleSource::Form::summary) return false;
  const Value create = summary_input("create");
  return create.is_primitive() && create.as_text() == "false";
}

Value Module::doubt() {
  if (source_.form != ModuleSource::Form::summary) return {};
  Value create = summary_input("create");
  return create.is_unknown() ? create : Value();
}

void Module::note_unread_inputs() {
  for (const hcl::Argument& given : caller.block->arguments) {
    const std::string& name = given.name;
    if (!is_unread_input(source_, name)) continue;
    const Value value = summary_input(name);
    if (value.is_null() || (value.has_items() && value.items().empty())) continue;
    evaluation.unread_inputs[path_of_calls() + name] = {.root = &root, .where = download()->where};
  }
}

}  // namespace chokepoint::import::terraform
