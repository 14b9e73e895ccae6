#include "import/terraform/roots.h"

#include <algorithm>
#include <map>
#include <set>
#include <system_error>
#include <utility>

#include "import/cloud/pattern.h"
#include "import/files/folder.h"
#include "import/terraform/evaluation.h"
#include "import/terraform/inputs.h"
#include "import/terraform/module.h"
#include "import/terraform/source.h"
#include "import/terraform/states.h"
#include "import/terraform/terragrunt.h"

namespace chokepoint::import::terraform {
namespace {

namespace fs = std::filesystem;

// Variable files may have any name, and a script may link one of them into the root.
std::vector<fs::path> profiles_in(const fs::path& folder) {
  std::vector<fs::path> found;
  for (const char* name : {"profiles", "vars", "tfvars", "env", "envs", "environments", "config",
                           ".env", ".envs", ".vars", ".tfvars"}) {
    for (const fs::path& file : files_in(folder / name)) {
      if (cloud::matches("*prod*|*stag*|*dev*|*mainnet*|*testnet*", file.filename().string()) &&
          !cloud::matches(".json|.yaml|.yml|.toml|.ini|.env|.sh|.tf", file.extension().string())) {
        found.push_back(file);
      }
    }
  }
  return found;
}

class RootFinder {
 public:
  std::vector<Root> find(const fs::path& top) {
    walk(tidy_path(top), false);
    add_terragrunt_units(top);
    std::ranges::sort(modules_, {}, &Root::folder);
    std::set<fs::path> called;
    std::set<fs::path> called_by_samples;
    for (const Root& module : modules_) {
      for (const fs::path& child : local_calls(module.folder)) {
        (module.is_sample ? called_by_samples : called).insert(real_path(child));
      }
    }
    std::vector<Root> roots;
    std::vector<StateOwner> owners;
    for (Root& module : modules_) {
      const ModuleSource& source = source_of(module.folder);
      const fs::path real = real_path(module.folder);
      const bool is_unit = units_.contains(module.folder);
      module.is_configured = is_unit || !source.providers.empty() || !source.backend.type.empty();
      for (const auto& [name, variable] : source.variables) {
        if (variable.find("default") == nullptr) module.required.insert(name);
      }
      module.is_broken = !sources_.module(module.folder);
      // A test may call a real root. Modules that only call each other have no other root.
      const bool is_called = called.contains(real) || (called_by_samples.contains(real) &&
                                                       (module.is_sample || !module.is_configured));
      const bool is_top_root = module.folder == tidy_path(top) && !source.backend.type.empty();
      if (is_called && !is_unit && !is_top_root) continue;
      owners.push_back({module.folder, constant_settings(source.backend)});
      roots.push_back(module);
    }
    if (roots.empty() && !modules_.empty()) roots.push_back(modules_.front());
    for (Root& root : roots) {
      std::set<fs::path> seen;
      describe(root.folder, owners, seen, root);
      if (units_.contains(root.folder)) continue;
      add_automatic_values(root);
      for (const fs::path& file : optional_variable_files(root.folder)) {
        add_variable_file(file, root);
        loose_files_.erase(file);
      }
    }
    for (Root& root : roots) {
      if (!root.variable_files.empty() || (root.has_automatic_values && root.required.empty()) ||
          root.is_sample || units_.contains(root.folder)) {
        continue;
      }
      for (const fs::path& file : loose_files_) add_variable_file(file, root);
      for (const fs::path& file : profiles_in(root.folder)) {
        const bool is_hidden = file.parent_path().filename().string().starts_with('.');
        if (is_hidden || !is_variable_file(file)) add_variable_file(file, root);
      }
      std::erase_if(root.variable_files,
                    [&](const VariableFile& file) { return !fits(file, root, roots); });
    }
    return roots;
  }

 private:
  void add_terragrunt_units(const fs::path& top) {
    std::vector<fs::path> folders;
    for (const auto& [folder, is_sample] : terragrunt_folders_) folders.push_back(folder);
    units_ = terragrunt_sources(folders, top);
    for (const auto& [folder, source] : units_) {
      std::erase_if(modules_, [&](const Root& one) { return one.folder == folder; });
      modules_.push_back(
          {.folder = folder, .is_sample = terragrunt_folders_[folder], .source = source});
    }
  }

  void add_automatic_values(Root& root) {
    for (const fs::path& file : files_in(root.folder)) {
      if (!is_automatic_file(file)) continue;
      root.has_automatic_values = true;
      const Result<const hcl::Block*> syntax = sources_.variable_file(file);
      if (!syntax) continue;
      for (const hcl::Argument& argument : (*syntax)->arguments) root.required.erase(argument.name);
    }
  }

  // A broken file is listed, so that reading it reports the error.
  void add_variable_file(const fs::path& path, Root& root) {
    if (is_example_file(path)) return;
    VariableFile file{.path = path};
    const Result<const hcl::Block*> syntax = sources_.variable_file(path);
    if (syntax) {
      for (const hcl::Argument& argument : (*syntax)->arguments) {
        if (source_of(root.folder).variables.contains(argument.name))
          file.variables.insert(argument.name);
      }
      file.foreign = (*syntax)->arguments.size() - file.variables.size();
    }
    if (!syntax || !file.variables.empty()) root.variable_files.push_back(std::move(file));
  }

  // Whether the roots together declare most variables of the file, and no other root has its name.
  bool is_shared(const fs::path& file, const Root& root, const std::vector<Root>& roots) {
    const auto is_namesake = [&](const Root& other) {
      const std::string name = other.folder.filename().string();
      return name != root.folder.filename() && (file.parent_path().filename() == name ||
                                                ("-" + plain_name(file.stem().string()) + "-")
                                                    .contains("-" + plain_name(name) + "-"));
    };
    const auto is_declared = [&](const hcl::Argument& argument) {
      return std::ranges::any_of(roots, [&](const Root& one) {
        return source_of(one.folder).variables.contains(argument.name);
      });
    };
    const Result<const hcl::Block*> syntax = sources_.variable_file(file);
    return syntax && std::ranges::none_of(roots, is_namesake) &&
           2 * std::ranges::count_if((*syntax)->arguments, is_declared) >
               std::ssize((*syntax)->arguments);
  }

  // Whether a file outside the root is meant for it.
  bool fits(const VariableFile& file, const Root& root, const std::vector<Root>& roots) {
    const auto is_required = [&](const std::string& name) { return root.required.contains(name); };
    const auto required = std::ranges::count_if(file.variables, is_required);
    if (root.has_automatic_values && required == 0) return false;
    return file.variables.size() > file.foreign || required > 1 ||
           (root.is_configured && is_shared(file.path, root, roots));
  }

  void walk(const fs::path& folder, bool is_sample) {
    const FolderListing listing = list_folder(folder);
    std::set<fs::path> folders;
    for (const fs::path& file : listing.files) {
      if (is_source_file(file)) folders.insert(tidy_path(file.parent_path()));
      if (is_terragrunt_file(file)) terragrunt_folders_[tidy_path(file.parent_path())] = is_sample;
    }
    for (const fs::path& file : listing.files) {
      const fs::path parent = tidy_path(file.parent_path());
      if (is_variable_file(file) && !is_sample && !folders.contains(parent) &&
          !terragrunt_folders_.contains(parent)) {
        loose_files_.insert(tidy_path(file));
      }
    }
    for (const fs::path& one : folders) modules_.push_back({.folder = one, .is_sample = is_sample});
    for (const auto& skipped : listing.skipped) {
      if (std::error_code ignored; !fs::is_symlink(tidy_path(skipped), ignored)) {
        walk(tidy_path(skipped), true);
      }
    }
  }

  // Empty if the module has an error.
  const ModuleSource& source_of(const fs::path& folder) {
    static const ModuleSource kNone;
    const Result<const ModuleSource*> source = sources_.module(folder);
    return source ? **source : kNone;
  }

  std::vector<fs::path> local_calls(const fs::path& folder) {
    std::vector<fs::path> children;
    if (const auto unit = units_.find(folder);
        unit != units_.end() && is_local_source(unit->second))
      children.push_back(tidy_path(folder / unit->second));
    for (const auto& [name, call] : source_of(folder).calls) {
      std::string source = call.constant("source");
      if (!is_local_source(source)) continue;
      std::ranges::replace(source, '\\', '/');
      children.push_back(local_folder(folder, source));
    }
    return children;
  }

  void describe(const fs::path& folder, const std::vector<StateOwner>& owners,
                std::set<fs::path>& seen, Root& root) {
    if (!seen.insert(real_path(folder)).second) return;
    const ModuleSource& source = source_of(folder);
    const std::vector<fs::path> children = local_calls(folder);
    root.blocks += source.calls.size() + units_.count(folder) - children.size();
    for (const auto& [type, blocks] : source.resources) root.blocks += blocks.size();
    if (const auto states = source.data.find("terraform_remote_state");
        states != source.data.end()) {
      for (const auto& [name, block] : states->second) {
        const std::optional<fs::path> owner =
            owner_of(constant_settings(block), root.folder, owners);
        if (owner && !std::ranges::contains(root.upstream, *owner)) root.upstream.push_back(*owner);
      }
    }
    for (const fs::path& child : children) describe(child, owners, seen, root);
  }

  SourceCache sources_ = {};
  std::vector<Root> modules_ = {};
  std::map<fs::path, bool> terragrunt_folders_ = {};  // whether each is a sample
  std::map<fs::path, std::string> units_ = {};        // of Terragrunt, with their sources
  std::set<fs::path> loose_files_ = {};               // variable files in no module's folder
};

}  // namespace

bool is_terragrunt_file(const fs::path& path) { return path.filename() == kTerragruntFile; }

std::vector<Root> find_roots(const fs::path& folder) { return RootFinder().find(folder); }

}  // namespace chokepoint::import::terraform
