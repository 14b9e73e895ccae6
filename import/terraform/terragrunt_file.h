#pragma once
// Evaluates the expressions and functions of Terragrunt's files.

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "import/terraform/evaluation.h"

namespace chokepoint::import::terraform {

// One file of Terragrunt, as a unit sees it. Its members are `locals`, `inputs` and `dependency`.
class TerragruntFile final : public hcl::Environment, public hcl::LazyObject {
 public:
  struct Context {
    Evaluation& evaluation;
    const RootModule& root;
    std::filesystem::path folder;  // of the unit, or of a file that a function reads
    bool reads_dependencies = true;
    int depth = 0;
  };

  TerragruntFile(Context context, std::filesystem::path file);

  // The included files, and then this one.
  std::vector<TerragruntFile*> layers();
  std::vector<const hcl::Block*> blocks(std::string_view type) const;

  // Null if the block has no such argument.
  hcl::Value value_of(const hcl::Block& block, std::string_view name);
  hcl::Value inputs();
  bool is_skipped();

  std::optional<hcl::Value> global(const std::string& name) override;
  std::optional<hcl::Value> member(std::string_view name) override;
  std::vector<std::string> names() override { return {"locals", "inputs"}; }

  hcl::Value call(const std::string& function, const hcl::Value::Items& arguments) override;
  const std::filesystem::path& file() const { return file_; }
  const RootModule& root() const { return context_.root; }
  Evaluation& evaluation() const { return evaluation_; }
  hcl::Position where() const;

 private:
  struct Include {
    std::string name;
    std::string strategy;
    TerragruntFile* file;
  };

  class Part;
  hcl::Value evaluated(const hcl::Expression& expression);

  // An input that cannot be evaluated leaves the others known.
  hcl::Value each_alone(const hcl::Expression& expression);
  TerragruntFile& open(const std::filesystem::path& path, const std::filesystem::path& folder);
  const std::vector<Include>& includes();
  std::optional<hcl::Value> dependency(std::string_view name);
  hcl::Value find_above(const hcl::Value::Items& arguments) const;
  hcl::Value read_other(const hcl::Value::Items& arguments);

  // As JSON.
  hcl::Value read_values(const std::string& name);

  // A variable such as ENVIRONMENT has the name of the unit's folder for that. Without such a
  // folder, production comes before a default that names another stage. Otherwise null.
  hcl::Value stage_for(const std::string& variable, const std::string& fallback) const;

  // The folder of this file if it is included, or else that of the included file.
  std::filesystem::path parent_folder(const hcl::Value::Items& arguments);
  std::optional<std::filesystem::path> path_function(const std::string& name,
                                                     const hcl::Value::Items& arguments);

  std::filesystem::path file_;  // real path
  Context context_;
  Evaluation& evaluation_;
  const hcl::Block* syntax_ = nullptr;
  TerragruntFile* includer_ = nullptr;
  std::vector<Include> includes_ = {};
  bool has_includes_ = false;
  std::map<const hcl::Expression*, Cell> cells_ = {};
  Cell inputs_ = {};
  hcl::Value locals_ = {};
  hcl::Value dependencies_ = {};
};

}  // namespace chokepoint::import::terraform
