#include "import/terraform/module.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <functional>
#include <iterator>
#include <utility>

#include "base/secrets.h"
#include "base/split.h"
#include "import/cloud/pattern.h"
#include "import/hcl/limits.h"
#include "import/hcl/types.h"
#include "import/hcl/unknown.h"
#include "import/terraform/instance.h"
#include "import/terraform/lines.h"
#include "import/terraform/summaries.h"

namespace chokepoint::import::terraform {
namespace {

using hcl::Value;

// Shorter texts occur in too many ordinary values.
constexpr std::size_t kShortestSensitive = 4;
constexpr std::size_t kShortestCredential = 8;

// `var`, `local` and the like, which are never used as a whole.
class Namespace final : public hcl::LazyObject {
 public:
  using Lookup = std::function<std::optional<Value>(std::string_view)>;
  explicit Namespace(Lookup lookup) : lookup_(std::move(lookup)) {}

  std::optional<Value> member(std::string_view name) override { return lookup_(name); }
  std::vector<std::string> names() override { return {}; }

 private:
  Lookup lookup_;
};

template <class T, class Compute>
Value namespace_of(Evaluation& evaluation, const ByName<T>& definitions, Compute compute) {
  return Value::of_lazy(evaluation.make<Namespace>(
      [&definitions, compute](std::string_view name) -> std::optional<Value> {
        const auto found = definitions.find(name);
        if (found == definitions.end()) return std::nullopt;
        return compute(found->second);
      }));
}

void add_secrets(const Value& value, std::size_t shortest, std::set<std::string>& secrets) {
  if (value.has_items()) {
    for (const Value& item : value.items()) add_secrets(item, shortest, secrets);
  } else if (value.has_members() && value.lazy() == nullptr) {
    for (const auto& [key, member] : value.members()) add_secrets(member, shortest, secrets);
  } else if (!value.is_unknown() && value.text().size() >= shortest) {
    secrets.insert(value.text());
  }
}

// A variable such as `service_key` or `secret_name` holds a name.
bool is_secret_variable(const std::string& name) {
  const std::string plain = cloud::field_name(name);
  return is_credential_name(name) && !cloud::matches("*name|*id|*arn|*path", plain) &&
         (!plain.ends_with("key") ||
          cloud::matches("*apikey|*accesskey|*secretkey|*privatekey|*licensekey", plain));
}

hcl::Binding each_binding(const Value& key, const Value& value) {
  return {"each", Value::of_members({{"key", key}, {"value", value}})};
}

}  // namespace

Module::Module(Evaluation& owner, const RootModule& root_module, const ModuleSource& source,
               std::filesystem::path path, Caller call)
    : evaluation(owner),
      root(root_module),
      folder(std::move(path)),
      caller(std::move(call)),
      source_(source) {
  if (download() == nullptr) evaluation.files.insert(source.files.begin(), source.files.end());
  Dialect& dialect = evaluation.dialects[root.folder];
  dialect.needs_0_11 |= source.dialect.needs_0_11;
  dialect.needs_0_12 |= source.dialect.needs_0_12;
}

Value Module::list_of_lists(const Value& nested, const Value& flat) {
  evaluation.dialects[root.folder].has_interpolated_list = true;
  const ListReading reading = evaluation.readings[root.folder];
  if (reading != ListReading::open) return reading == ListReading::flat ? flat : nested;
  const Value doubt = evaluation.failed(
      root, "Terraform 0.11 flattens this list, and later versions do not; set required_version");
  return hcl::derived("flatten", std::array{doubt, flat}, flat.example().value_or(flat));
}

const hcl::Block* Module::download() const {
  if (caller.module == nullptr) return nullptr;
  const hcl::Block* outer = caller.module->download();
  return outer == nullptr && caller.is_remote ? caller.block : outer;
}

std::string Module::path_of_calls() const {
  if (caller.module == nullptr) return {};
  return caller.module->path_of_calls() + "module." + caller.block->labels.front() + ".";
}

Value Module::evaluated(const hcl::Expression& expression) {
  return evaluation.once(cells_[&expression], root, expression.where,
                         [&] { return evaluation.evaluator.evaluate(expression, {this}); });
}

std::optional<Value> Module::global(const std::string& name) {
  if (const auto known = globals_.find(name); known != globals_.end()) return known->second;
  Value value;
  if (name == "var" && source_.form == ModuleSource::Form::summary) {
    value = Value::of_lazy(evaluation.make<Namespace>(
        [this](std::string_view input) { return std::optional(summary_input(input)); }));
  } else if (name == "var") {
    value = namespace_of(evaluation, source_.variables, [this](const hcl::Block& block) {
      return evaluation.once(cells_[&block], root, block.where, [&] { return variable(block); });
    });
  } else if (name == "local") {
    value = namespace_of(evaluation, source_.locals,
                         [this](const hcl::Argument& local) { return evaluated(local.value); });
  } else if (name == "module") {
    value = namespace_of(evaluation, source_.calls, std::bind_front(&Module::group, this));
  } else if (name == "data" || name == "resource" || name == "ephemeral") {
    const auto* by_type = name == "data"       ? &source_.data
                          : name == "resource" ? &source_.resources
                                               : &source_.ephemeral;
    value = Value::of_lazy(evaluation.make<Namespace>(
        [this, by_type](std::string_view type) { return blocks_of_type(*by_type, type); }));
  } else if (name == "path") {
    const std::filesystem::path top = real_path(root.folder);
    value = Value::of_members(
        {{"module", Value::of_text(source_.real_folder.lexically_relative(top).string())},
         {"root", Value::of_text(".")},
         {"cwd", Value::of_text(top.string())}});
  } else if (name == "terraform" || name == "tofu") {
    const auto given = root.inputs.values.find(kWorkspaceVariable);
    value = Value::of_members(
        {{"workspace", given != root.inputs.values.end()
                           ? given->second
                           : evaluation.unknown({Cause::Kind::variable, &root, kWorkspaceVariable},
                                                Value::Certainty::text)}});
  } else {
    return blocks_of_type(source_.resources, name);
  }
  return globals_[name] = value;
}

std::optional<Value> Module::blocks_of_type(const ByName<ByName<hcl::Block>>& by_type,
                                            std::string_view type) {
  const auto found = by_type.find(type);
  if (found == by_type.end()) return std::nullopt;
  Value& blocks = types_[&found->second];
  if (blocks.is_null()) {
    blocks = namespace_of(evaluation, found->second, std::bind_front(&Module::group, this));
  }
  return blocks;
}

Value Module::call(const std::string& function, const Value::Items& arguments) {
  if (std::optional<Value> result = call_file_function(*this, function, arguments)) return *result;
  Value::Items inputs = arguments;
  inputs.push_back(evaluation.failed(root, fmt::format("{}() is not evaluated", function)));
  return hcl::derived(function, inputs);
}

// What the `module` block gives to this input.
std::optional<Value> Module::argument(std::string_view name) {
  if (const hcl::Expression* written = caller.block->find(name)) {
    return evaluation.evaluator.evaluate(*written, {caller.module, &caller.repetition.binding})
        .used_at(written->source.get());
  }
  const hcl::Expression* all = caller.block->find(kAllInputs);
  if (all == nullptr || caller.module->source_.form == ModuleSource::Form::files)
    return std::nullopt;
  const Value object = evaluation.once(cells_[all], root, all->where, [&] {
    return evaluation.evaluator.evaluate(*all, {caller.module, &caller.repetition.binding});
  });
  return hcl::element_of(object, Value::of_text(std::string(name)));
}

Value Module::variable(const hcl::Block& block) {
  hcl::Evaluator& evaluator = evaluation.evaluator;
  const std::string& name = block.labels.front();
  std::optional<Value> value;
  if (caller.module == nullptr) {
    const auto given = root.inputs.values.find(name);
    if (given != root.inputs.values.end()) value = given->second;
  } else {
    value = argument(name);
  }
  const hcl::Position where = value ? evaluator.position() : block.where;
  const hcl::Expression* fallback = block.find("default");
  if (fallback != nullptr &&
      (!value || (value->is_null() && block.constant("nullable") == "false"))) {
    value = sourced_input(*this, name, evaluator.evaluate(*fallback, {}), false);
  } else if (value) {
    value = sourced_input(*this, name, *value, true);
  }
  if (!value && caller.module != nullptr &&
      caller.module->source_.form != ModuleSource::Form::terragrunt) {
    evaluator.move_to(caller.block->where);
    throw hcl::Failure(fmt::format("the module needs the argument '{}'", name));
  }
  if (!value) {
    value = evaluation.unknown({Cause::Kind::variable, &root, name}, Value::Certainty::not_null);
  }
  if (const hcl::Expression* constraint = block.find("type"); constraint && !value->is_null()) {
    const hcl::Type type = hcl::type_of(*constraint, evaluator);
    evaluator.move_to(where);
    value = hcl::converted(*value, type);
  }
  evaluator.spend(value->weight());
  if (block.constant("sensitive") == "true" || block.constant("ephemeral") == "true") {
    add_secrets(*value, kShortestSensitive, evaluation.secrets);
  } else if (value->is_primitive() && is_secret_variable(name)) {
    add_secrets(*value, kShortestCredential, evaluation.secrets);
  }
  return *value;
}

std::optional<Value> Module::member(std::string_view name) {
  if (source_.form == ModuleSource::Form::summary) return summary_output(name);
  const auto output = source_.outputs.find(name);
  if (output == source_.outputs.end()) return std::nullopt;
  const hcl::Expression* expression = output->second.find("value");
  return expression == nullptr ? Value() : evaluated(*expression);
}

std::vector<std::string> Module::names() {
  std::vector<std::string> all;
  for (const auto& [label, output] : source_.outputs) {
    for (const std::string_view name : split(label, "|")) {
      if (name.find('*') == name.npos) all.emplace_back(name);
    }
  }
  return all;
}

Value Module::outputs() {
  const bool is_unit = source_.form == ModuleSource::Form::terragrunt && !source_.calls.empty();
  return is_unit ? group(source_.calls.begin()->second) : Value::of_lazy(*this);
}

// An unknown `amount` gives the instances of its example, or else one that stands for all.
std::vector<Repetition> Module::repetitions(const hcl::Block& block, Value& amount) {
  const hcl::Expression* count = block.find("count");
  const hcl::Expression* for_each = block.find("for_each");
  const bool is_module = block.type == "module";
  if (count == nullptr && for_each == nullptr) {
    evaluation.count_instances(1, is_module);
    return {Repetition()};
  }
  std::vector<Repetition> all;
  const hcl::Expression& expression = count != nullptr ? *count : *for_each;
  amount = evaluation.guarded(root, [&] {
    Value value = evaluation.evaluator.evaluate(expression, {this});
    evaluation.evaluator.move_to(expression.where);
    const Value shown = value.example().value_or(value);
    if (shown.is_unknown()) return value;
    // Terraform 0.11 also counted with true and false.
    if (count != nullptr && shown.kind() == Value::Kind::boolean)
      return Value::of_number(shown.as_bool() ? 1 : 0).like(value);
    if (count != nullptr ? shown.as_integer() < 0 : !shown.has_items() && !shown.has_members()) {
      throw hcl::Failure(count != nullptr ? "the count is negative"
                                          : "for_each needs a map or set");
    }
    return value;
  });
  const Value doubt = amount.is_unknown() ? amount : Value();
  evaluation.evaluator.move_to(expression.where);
  if (count != nullptr) {
    const std::optional<Value> shown = amount.example();
    const auto size = shown ? static_cast<std::size_t>(shown->as_integer()) : 1;
    evaluation.count_instances(size, is_module);
    for (std::size_t i = 0; i < size; ++i) {
      const Value index = Value::of_number(static_cast<double>(i));
      all.push_back(
          {index, {"count", Value::of_members({{"index", index}})}, doubt, 0, amount.source()});
    }
    return all;
  }
  const auto entries = hcl::entries_of(amount);
  evaluation.count_instances(entries.size(), is_module);
  for (const auto& [position, value] : entries) {
    // A conditional makes an empty list a set, and so may it do with any other list.
    const bool is_listed = position.kind() != Value::Kind::string && !position.is_unknown();
    const Value key = value.is_primitive() && is_listed ? Value::of_text(value.as_text())
                      : value.is_unknown() && is_listed ? value
                      : position.is_primitive() || position.is_unknown()
                          ? Value::of_text(position.as_text())
                          : Value::of_text(std::to_string(all.size()));
    all.push_back({key, each_binding(key, value), doubt, all.size(), amount.source()});
  }
  return all;
}

Value Module::group(const hcl::Block& block) {
  Group& all = groups_[&block];
  return evaluation.once(all.cell, root, block.where, [&] {
    all.resources.clear();
    all.modules.clear();
    Value amount;
    Value::Items items;
    Value::Members members;
    for (const Repetition& repetition : repetitions(block, amount)) {
      if (block.type == "module") {
        items.push_back(called(block, repetition, all));
      } else {
        all.resources.push_back(&evaluation.make<Instance>(*this, block, repetition));
        items.push_back(Value::of_lazy(*all.resources.back()));
      }
      if (repetition.binding.name == "each") members[repetition.key.text()] = items.back();
    }
    if (amount.is_null()) return items.front();
    Value whole = block.find("count") != nullptr ? Value::of_items(std::move(items))
                                                 : Value::of_members(std::move(members));
    if (!amount.is_unknown()) return whole.from(amount.source());
    // The marks of a module's outputs would need all of them, and some may need this value.
    const Value marks = hcl::derived(
        "instances", std::array{hcl::causes_of(amount), block.type == "module" ? Value() : whole});
    const bool is_complete = amount.example() || block.type == "module";
    return Value::of_unknown(marks.text(), Value::Certainty::not_empty,
                             is_complete ? std::optional(whole) : std::nullopt);
  });
}

Value Module::called(const hcl::Block& block, const Repetition& repetition, Group& group) {
  const hcl::Expression* written = block.find("source");
  if (written == nullptr) {
    throw Stop{{.message = "this module block has no source",
                .where = block.where.span(),
                .hint = "add source = \"./FOLDER\""}};
  }
  const Value given = evaluated(*written);
  std::string source = given.kind() == Value::Kind::string ? given.text() : "";
  std::string key = block.labels.front();
  int depth = 0;
  for (const Module* outer = this; outer->caller.module != nullptr; outer = outer->caller.module) {
    key.insert(0, outer->caller.block->labels.front() + ".");
    ++depth;
  }
  const bool is_local = is_local_source(source);
  const auto installed = root.installed.find(key);
  std::ranges::replace(source, '\\', '/');
  const bool is_installed = installed != root.installed.end() &&
                            !installed->second.is_outdated(source, block.constant("version"));
  std::filesystem::path path = is_local       ? local_folder(folder, source)
                               : is_installed ? installed->second.folder
                                              : "";
  const bool is_downloaded = !is_local || download() != nullptr;
  const ModuleSource* child =
      path.empty() ? nullptr : or_stop(evaluation.sources.module(path, is_downloaded));
  if (child != nullptr && child->files.empty()) child = nullptr;
  if (child != nullptr && caller.module == nullptr && root.generated != nullptr)
    child = root.generated;
  bool is_remote = !is_local;
  if (child == nullptr && is_remote) {
    child = summary_of(source);
    if (child != nullptr && source_.form != ModuleSource::Form::summary)
      evaluation.summarized.insert(registry_address(source));
    if (child == nullptr) {
      child = source_in_repository(block, source, path);
      is_remote = false;
    }
  }
  evaluation.calls.emplace_back(&evaluation.make<Caller>(Caller{this, &block, repetition}),
                                child == nullptr || is_remote);
  if (child == nullptr) {
    const std::string address = path_of_calls() + "module." + block.labels.front();
    evaluation.unread[root.folder.string() + '\0' + address] = {
        &root, source, download() != nullptr ? download()->where : block.where};
    const Value cause =
        evaluation.unknown({Cause::Kind::module, &root, address}, Value::Certainty::not_empty);
    return hcl::derived("module", std::array{cause, repetition.key, caller.repetition.key});
  }
  for (const Module* outer = this; outer != nullptr; outer = outer->caller.module) {
    if (&outer->source_ != child && depth < kDeepestModule) continue;
    throw Stop{
        {.message = depth < kDeepestModule
                        ? "with this block, a module calls itself"
                        : fmt::format("modules are nested more than {} deep", kDeepestModule),
         .where = block.where.span(),
         .hint = "check its source"}};
  }
  group.modules.push_back(&evaluation.make<Module>(evaluation, root, *child, path,
                                                   Caller{this, &block, repetition, is_remote}));
  return Value::of_lazy(*group.modules.back());
}

void Module::collect(const std::string& type, std::vector<Instance*>& all) {
  if (is_switched_off()) return;
  if (const auto own = source_.resources.find(type); own != source_.resources.end()) {
    for (const auto& [name, block] : own->second) {
      group(block);
      std::ranges::copy(groups_[&block].resources, std::back_inserter(all));
    }
  }
  for (const auto& [name, block] : source_.calls) {
    evaluation.evaluator.spend(1);
    group(block);
    for (Module* child : groups_[&block].modules) child->collect(type, all);
  }
}

void Module::expand(std::vector<Instance*>& all) {
  if (is_switched_off()) return;
  if (source_.form == ModuleSource::Form::summary) note_unread_inputs();
  // The user's cycles and huge values are refused even if no resource reads them.
  if (download() == nullptr) {
    for (const auto& [name, local] : source_.locals) evaluated(local.value);
  }
  for (const auto* by_type : {&source_.data, &source_.resources}) {
    for (const auto& [type, blocks] : *by_type) {
      for (const auto& [name, block] : blocks) {
        group(block);
        for (Instance* instance : groups_[&block].resources) {
          // This may add the root that owns the state.
          if (type == "terraform_remote_state") instance->member("outputs");
          all.push_back(instance);
        }
      }
    }
  }
  for (const auto& [name, block] : source_.calls) {
    group(block);
    for (Module* child : groups_[&block].modules) child->expand(all);
  }
}

Value Module::provider_setting(const hcl::Block& resource, const hcl::Binding* bindings,
                               const std::string& setting) {
  if (const hcl::Expression* reference = resource.find("provider")) {
    return setting_via(*reference, bindings, setting);
  }
  const std::string& type = resource.labels.front();
  return setting_of(type.substr(0, type.find('_')), {}, setting);
}

// `aws.west`, or with OpenTofu's `for_each` of providers, `aws.by_region[KEY]`.
Value Module::setting_via(const hcl::Expression& reference, const hcl::Binding* bindings,
                          const std::string& setting) {
  const bool has_key = reference.kind == hcl::Expression::Kind::index &&
                       reference.operands[0].kind == hcl::Expression::Kind::index;
  if (!has_key) return setting_of(hcl::dotted_name(reference), {}, setting);
  const Value key = evaluation.evaluator.evaluate(reference.operands[1], {this, bindings});
  return setting_of(hcl::dotted_name(reference.operands[0]), key, setting);
}

Value Module::setting_of(const std::string& provider, const Value& key,
                         const std::string& setting) {
  if (source_.form == ModuleSource::Form::summary && setting == "region") {
    if (Value region = summary_input(setting); !region.is_null()) return region;
  }
  const auto own = source_.providers.find(provider);
  const hcl::Expression* expression =
      own == source_.providers.end() ? nullptr : own->second.find(setting);
  if (expression != nullptr) {
    const hcl::Expression* for_each = own->second.find("for_each");
    if (for_each == nullptr) return evaluated(*expression);
    const Value all = evaluated(*for_each);
    const hcl::Binding each = each_binding(key, hcl::element_of(all, key).value_or(key));
    return evaluation.evaluator.evaluate(*expression, {this, &each});
  }
  if (caller.module == nullptr) return {};
  const hcl::Expression* passed = caller.block->find("providers");
  if (passed != nullptr && passed->kind == hcl::Expression::Kind::object) {
    for (std::size_t i = 0; i < passed->operands.size(); i += 2) {
      if (hcl::dotted_name(passed->operands[i]) != provider) continue;
      return caller.module->setting_via(passed->operands[i + 1], &caller.repetition.binding,
                                        setting);
    }
  }
  return caller.module->setting_of(provider, key, setting);
}

}  // namespace chokepoint::import::terraform
