#pragma once
// The values of a root module's variables, from its files and from the command line.
//
// Later sources win: the default, terraform.tfvars, *.auto.tfvars, then --var-file and --var in
// their order. TF_VAR_ is never read, and `validation` blocks are not checked.

#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "import/hcl/evaluator.h"
#include "import/terraform/source.h"
#include "import/terraform/variables.h"

namespace chokepoint::import::terraform {

inline constexpr const char* kWorkspaceVariable = "terraform.workspace";

struct Inputs {
  ByName<hcl::Value> values = {};  // of the declared type
  std::vector<std::string> files = {};
  std::set<std::size_t> used = {};  // indices of the arguments that apply to this root
  // Variable files near the root that set some of its variables, but were not read.
  std::vector<std::string> other_files = {};

  // A file such as terraform.tfvars.example fills the variables that have no other value.
  std::string example_file = {};
  std::vector<std::string> from_example = {};
  bool may_example_decide = false;  // zones or numbers
};

// Whether the name is like terraform.tfvars.example or sample.tfvars.
bool is_example_file(const std::filesystem::path& file);
// Whether Terraform loads the file by itself if it is in the root's folder.
bool is_automatic_file(const std::filesystem::path& file);

// The variable files in and below a root's folder that Terraform does not load by itself.
std::vector<std::filesystem::path> optional_variable_files(const std::filesystem::path& folder);

// `more_files` are read before the arguments. Errors: a file or value has wrong syntax, or a value
// has the wrong type.
Result<Inputs> read_inputs(const std::filesystem::path& folder, const ModuleSource& module,
                           const Variables& arguments, SourceCache& sources,
                           hcl::Evaluator& evaluator,
                           const std::vector<std::filesystem::path>& more_files = {});

}  // namespace chokepoint::import::terraform
