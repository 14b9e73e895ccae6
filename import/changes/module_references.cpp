// The references between modules whose source is in the user's files. Terraform refuses each one
// that leads nowhere, so a new one is broken too.
#include <algorithm>
#include <functional>
#include <utility>

#include "import/changes/listing.h"
#include "import/cloud/pattern.h"
#include "import/terraform/instance.h"
#include "import/terraform/roots.h"
#include "import/terraform/terragrunt.h"

namespace chokepoint::import::changes {
namespace {

using hcl::Expression;
using terraform::Module;
using terraform::ModuleSource;
using Names = std::vector<std::string>;
using OnNames = std::function<void(const Names&, const hcl::Position&)>;

constexpr std::string_view kMetaArguments = "source|version|count|for_each|providers|depends_on";

// The parts of `a.b.c`; none for other expressions.
Names names_in(const Expression& expression) {
  if (expression.kind == Expression::Kind::name) return {expression.name};
  if (expression.kind != Expression::Kind::index ||
      expression.operands[1].kind != Expression::Kind::literal)
    return {};
  Names names = names_in(expression.operands[0]);
  if (!names.empty()) names.push_back(expression.operands[1].value.text());
  return names;
}

// It leaves out what is allowed to fail.
void visit_names(const Expression& expression, const OnNames& visit) {
  if (expression.kind == Expression::Kind::call && cloud::matches("try|can", expression.name))
    return;
  if (const Names names = names_in(expression); !names.empty())
    return visit(names, expression.where);
  for (const Expression& operand : expression.operands) visit_names(operand, visit);
}

void visit_names(const hcl::Block& block, const OnNames& visit) {
  for (const hcl::Argument& argument : block.arguments) visit_names(argument.value, visit);
  for (const hcl::Block& inner : block.blocks) visit_names(inner, visit);
}

void visit_names(const ModuleSource& source, const OnNames& visit) {
  for (const auto& [name, local] : source.locals) visit_names(local.value, visit);
  for (const auto* blocks : {&source.calls, &source.outputs}) {
    for (const auto& [name, block] : *blocks) visit_names(block, visit);
  }
  for (const auto* by_type : {&source.resources, &source.data}) {
    for (const auto& [type, blocks] : *by_type) {
      for (const auto& [name, block] : blocks) visit_names(block, visit);
    }
  }
}

class ModuleReferences {
 public:
  explicit ModuleReferences(Revision& revision) : revision_(revision) {}

  void add_call(const Module& module) {
    const Module& caller = *module.caller.module;
    const hcl::Block& call = *module.caller.block;
    const ModuleSource& source = module.source();
    if (module.download() != nullptr || source.form != ModuleSource::Form::files ||
        caller.source().form != ModuleSource::Form::files ||
        !terraform::is_local_source(call.constant("source")) || !calls_.insert(&call).second)
      return;
    const std::string owner = caller.path_of_calls() + "module." + call.labels.front();
    for (const hcl::Argument& argument : call.arguments) {
      if (cloud::matches(kMetaArguments, argument.name)) continue;
      add(module.root, owner, argument.name, argument.where,
          source.variables.contains(argument.name), "the module has no such variable");
    }
    for (const auto& [name, variable] : source.variables) {
      if (variable.find("default") == nullptr && call.find(name) == nullptr)
        add(module.root, owner, name, call.where, false, "the module needs this argument");
    }
    if (call.find("count") != nullptr || call.find("for_each") != nullptr) return;
    visit_names(caller.source(), [&](const Names& names, const hcl::Position& where) {
      if (names.size() < 3 || names[0] != "module" || names[1] != call.labels.front()) return;
      add(module.root, owner, "outputs." + names[2], where, source.outputs.contains(names[2]),
          "the module has no such output");
    });
  }

  void add_dependencies(terraform::Evaluation& evaluation, const terraform::RootModule& unit) {
    const Result<const hcl::Block*> file =
        evaluation.sources.file(terraform::tidy_path(unit.folder / terraform::kTerragruntFile));
    if (!file) return;
    for (const hcl::Block& block : (*file)->blocks) {
      const bool has_stand_ins = block.find("mock_outputs") != nullptr &&
                                 block.find("mock_outputs_allowed_terraform_commands") == nullptr;
      if (block.type != "dependency" || block.labels.empty() || has_stand_ins ||
          block.find("enabled") != nullptr || block.find("skip_outputs") != nullptr)
        continue;
      const auto folder = real_path(unit.folder / block.constant("config_path"));
      const auto other = std::ranges::find(evaluation.roots, folder,
                                           [](const auto& one) { return real_path(one.folder); });
      if (other == evaluation.roots.end() || &*other == &unit || other->generated == nullptr)
        continue;
      visit_names(**file, [&](const Names& names, const hcl::Position& where) {
        if (names.size() < 4 || names[0] != "dependency" || names[1] != block.labels.front() ||
            names[2] != "outputs")
          return;
        add(unit, "dependency." + names[1], "outputs." + names[3], where,
            other->generated->outputs.contains(names[3]), "the unit has no such output");
      });
    }
  }

 private:
  void add(const terraform::RootModule& root, const std::string& owner,
           const std::string& attribute, const hcl::Position& where, bool is_found,
           const char* lack) {
    Reference use{.owner = owner,
                  .scope = root.folder.lexically_proximate(revision_.folder).string(),
                  .label = owner,
                  .origin = {where.span().file, static_cast<std::uint32_t>(where.line), owner,
                             "terraform/module"},
                  .attribute = attribute,
                  .target = attribute,
                  .lack = lack,
                  .is_local = true};
    if (is_found) use.found = {owner};
    revision_.references.push_back(std::move(use));
  }

  Revision& revision_;
  std::set<const hcl::Block*> calls_;
};

}  // namespace

void list_module_references(terraform::Evaluation& evaluation,
                            const std::vector<terraform::Instance*>& instances,
                            Revision& revision) {
  ModuleReferences references(revision);
  for (const terraform::Instance* instance : instances) {
    for (const Module* module = &instance->module; module->caller.module != nullptr;
         module = module->caller.module)
      references.add_call(*module);
  }
  for (const terraform::RootModule& root : evaluation.roots) {
    if (root.is_terragrunt) references.add_dependencies(evaluation, root);
  }
}

}  // namespace chokepoint::import::changes
