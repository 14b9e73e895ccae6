#pragma once
// One instance of a Terraform module: the names that its expressions read, and its outputs.

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "import/hcl/evaluator.h"
#include "import/terraform/evaluation.h"

namespace chokepoint::import::terraform {

// One of the instances that `count` or `for_each` makes of a block.
struct Repetition {
  hcl::Value key = {};        // null without both
  hcl::Binding binding = {};  // `count` or `each`
  hcl::Value doubt = {};      // unknown if it is not certain that the instance exists
  std::size_t position = 0;
  const hcl::Source* source = nullptr;  // of the number of instances
};

// The `module` block that made an instance; empty for a root.
struct Caller {
  Module* module = nullptr;
  const hcl::Block* block = nullptr;
  Repetition repetition = {};
  bool is_remote = false;
};

// Thread rule: one thread.
class Module final : public hcl::Environment, public hcl::LazyObject {
 public:
  Module(Evaluation& owner, const RootModule& root_module, const ModuleSource& source,
         std::filesystem::path path, Caller call);

  std::optional<hcl::Value> global(const std::string& name) override;
  hcl::Value call(const std::string& function, const hcl::Value::Items& arguments) override;
  hcl::Value list_of_lists(const hcl::Value& nested, const hcl::Value& flat) override;
  std::optional<hcl::Value> member(std::string_view name) override;
  std::vector<std::string> names() override;

  // Appends its resources and those of the modules that it calls.
  void expand(std::vector<Instance*>& all);
  // The same for the resources of one type. It evaluates only what decides their number.
  void collect(const std::string& type, std::vector<Instance*>& all);

  // Of a root: the object with its outputs.
  hcl::Value outputs();
  // Of a summary: its input `create`, if that is unknown; otherwise null.
  hcl::Value doubt();

  // A setting of the provider that a resource uses, or null.
  hcl::Value provider_setting(const hcl::Block& resource, const hcl::Binding* bindings,
                              const std::string& setting);

  // The outermost call of a downloaded module that it is in, or null.
  const hcl::Block* download() const;
  // module.a.module.b, with a final dot; empty for a root.
  std::string path_of_calls() const;
  const ModuleSource& source() const { return source_; }
  // Its `moved` blocks.
  const std::vector<hcl::Block>& moves() const { return source_.moves; }

  Evaluation& evaluation;
  const RootModule& root;
  const std::filesystem::path folder;
  const Caller caller;

 private:
  // All instances of a block.
  struct Group {
    Cell cell = {};
    std::vector<Instance*> resources = {};
    std::vector<Module*> modules = {};
  };

  hcl::Value evaluated(const hcl::Expression& expression);
  std::optional<hcl::Value> argument(std::string_view name);
  hcl::Value variable(const hcl::Block& block);
  std::optional<hcl::Value> blocks_of_type(const ByName<ByName<hcl::Block>>& by_type,
                                           std::string_view type);
  std::vector<Repetition> repetitions(const hcl::Block& block, hcl::Value& amount);
  hcl::Value group(const hcl::Block& block);
  hcl::Value called(const hcl::Block& block, const Repetition& repetition, Group& group);
  const ModuleSource* source_in_repository(const hcl::Block& block, const std::string& source,
                                           std::filesystem::path& path);
  hcl::Value summary_input(std::string_view name);
  hcl::Value summary_output(std::string_view name);
  bool is_switched_off();
  void note_unread_inputs();
  hcl::Value setting_via(const hcl::Expression& reference, const hcl::Binding* bindings,
                         const std::string& setting);
  hcl::Value setting_of(const std::string& provider, const hcl::Value& key,
                        const std::string& setting);

  const ModuleSource& source_;
  ByName<hcl::Value> globals_ = {};
  std::map<const void*, Cell> cells_ = {};  // by the syntax that defines the value
  ByName<Cell> inputs_ = {};                // of a summary
  std::map<const hcl::Block*, Group> groups_ = {};
  std::map<const void*, hcl::Value> types_ = {};
};

// The result of a function that reads files, or nothing for any other function.
std::optional<hcl::Value> call_file_function(Module& module, const std::string& function,
                                             const hcl::Value::Items& arguments);

}  // namespace chokepoint::import::terraform
