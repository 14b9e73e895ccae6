// Terraform roots with their variable files, states, plans and CloudFormation templates.
#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "import/cloud/catalog.h"
#include "import/names/words.h"
#include "import/repository/discovery.h"
#include "import/terraform/module_content.h"
#include "import/terraform/roots.h"
#include "import/terraform/summaries.h"

namespace chokepoint::import::repository {
namespace {

// `type` is that of a resource, or the source of a module.
void note_cloud_type(const std::string& type, Unit& unit) {
  static const RE2 kNetwork(
      "aws_vpc$|google_compute_network$|azurerm_virtual_network$|AWS::EC2::VPC$|/vpc/aws");
  static const RE2 kCluster(
      "eks_cluster$|container_cluster$|kubernetes_cluster$|AWS::EKS::Cluster|/eks/aws$|"
      "kubernetes-engine/google($|//modules/.*cluster)|/aks/azurerm|managedcluster/azurerm|"
      "lke_cluster$|k8s_cluster$|containerengine_cluster$|vultr_kubernetes$");
  static const RE2 kServices(
      "aws_ecs_service|aws_apprunner_service|beanstalk_environment|cloud_run\\w*_service$|"
      "azurerm_\\w*(web_app|container_app|app_service)$|AWS::ECS::Service|AWS::AppRunner::Service|"
      "AWS::ElasticBeanstalk::Environment|/ecs/aws|/cloud-run/google|digitalocean_app$");
  static const RE2 kBackends(
      "lambda_function$|::Function$|autoscaling_group$|AutoScalingGroup$|aws_db_instance$|"
      "rds_cluster$|AWS::RDS::DB(Instance|Cluster)$|sql_database_instance$|/rds[\\w-]*/aws|"
      "/sql-db/google|/lambda/aws|/autoscaling/aws|database_cluster$|_flexible_server$|"
      "mysql_db_system$|mssql_database$|_scale_set$|instance_group_manager$");
  static const RE2 kCompute(
      "lambda_function$|::Function$|^aws_instance$|compute_instance$|EC2::Instance$|virtual_"
      "machine$|/ec2-instance/aws|/lambda/"
      "aws|^hcloud_server$|_droplet$|^linode_instance$|^vultr_instance$|"
      "^oci_core_instance$|^alicloud_instance$|instance_server$|compute_instance_v2$|^proxmox_vm_"
      "qemu$|"
      "environment_vm$|^libvirt_domain$");
  unit.has_network |= RE2::PartialMatch(type, kNetwork);
  unit.has_cluster |= RE2::PartialMatch(type, kCluster);
  unit.has_services |= RE2::PartialMatch(type, kServices);
  unit.has_backends |= RE2::PartialMatch(type, kBackends);
  unit.has_compute |= unit.has_services || RE2::PartialMatch(type, kCompute);
}

struct Scan {
  std::set<Path> folders = {};
  std::string text = {};  // of their source files
  bool has_balancer = false;
  bool may_hide_servers = false;  // in a module that is not on disk
};

void scan_module(const Path& folder, Scan& scan, Unit& unit);

// `call` is the name of the module's block, if it has one.
void scan_source(const Path& folder, const std::string& source, const std::string& call, Scan& scan,
                 Unit& unit) {
  if (source.starts_with('.')) return scan_module(joined(folder, source), scan, unit);
  if (std::ranges::count(source, '/') < 2) return;  // a provider
  const std::string address = terraform::registry_address(source);
  note_cloud_type(address.empty() ? source : address, unit);
  unit.workloads.push_back({.name = source.substr(0, source.find('?'))});
  if (terraform::summary_of(source) != nullptr || terraform::is_supporting_module(source)) return;
  const std::string content = terraform::content_of_absent_module(source, call);
  unit.has_backends |= content == "database";
  scan.may_hide_servers |= content.empty();
}

bool is_balancer(const std::string& type) {
  const cloud::Kind kind(cloud::Resource{.type = type});
  return kind.role() == cloud::Role::front && kind.is_zonal();
}

// A look at the text is enough to tell copies of a system from its layers.
void scan_module(const Path& folder, Scan& scan, Unit& unit) {
  static const RE2 kBlock(
      R"re((?m)^\s*(?:resource\s+"([\w-]+)"\s+"([\w-]+)"|source\s*=\s*"([^"]+)")re"
      R"re(|module\s+"([\w-]+)"))re");
  if (!scan.folders.insert(folder).second || scan.folders.size() > 200) return;
  for (const Path& file : entries_of(folder)) {
    if (!terraform::is_source_file(file)) continue;
    const std::string content = content_of(file);
    scan.text += content;
    re2::StringPiece rest(content);
    std::string call;
    for (std::string type, name, source, module;
         RE2::FindAndConsume(&rest, kBlock, &type, &name, &source, &module);) {
      if (!module.empty()) {
        call = module;
      } else if (type.empty()) {
        scan_source(folder, source, std::exchange(call, ""), scan, unit);
      } else {
        scan.has_balancer |= is_balancer(type);
        note_cloud_type(type, unit);
        unit.workloads.push_back({.name = type + "." + name});
      }
    }
  }
}

// A file without the usual extension may have its environment there: profiles/values.prod.
Environment environment_of_values(const Tree& tree, const Path& file) {
  const bool is_usual = terraform::is_variable_file(file);
  return environment_of_variant(tree.relative(file) + (is_usual ? "" : ".tfvars"));
}

// The lists of variable files with which a root may be applied; the last file names each. Files of
// one environment belong together unless they set the same variable. Shared files, such as
// common.tfvars, come first in each list.
std::vector<std::vector<Path>> deployments_of(const Tree& tree, const terraform::Root& root) {
  std::vector<Path> shared;
  std::map<std::string, std::vector<const terraform::VariableFile*>> by_label;
  for (const terraform::VariableFile& file : root.variable_files) {
    const Environment environment = environment_of_values(tree, file.path);
    if (environment.stage == Stage::example && !root.is_sample) continue;
    // A root that runs on its defaults does not borrow the test values of other roots.
    if (environment.stage < Stage::unspecified && root.required.empty() &&
        file.variables.size() <= file.foreign && !is_below(file.path, root.folder))
      continue;
    const bool is_shared =
        words::has_word(file.path.stem().string(), {"common", "shared", "global", "base"}) &&
        environment.label == environment_of(tree.relative(root.folder)).label;
    if (is_shared) {
      shared.push_back(file.path);
    } else {
      by_label[environment.label].push_back(&file);
    }
  }
  std::vector<std::vector<Path>> deployments;
  for (auto& [label, files] : by_label) {
    // Outside the root, the other files of an environment are for other roots.
    if (!label.empty() && !is_below(files.front()->path, root.folder)) {
      files = {*std::ranges::max_element(files, {}, [](const terraform::VariableFile* one) {
        return std::ssize(one->variables) - static_cast<std::ptrdiff_t>(one->foreign);
      })};
    }
    std::set<std::string> variables;
    std::size_t assignments = 0;
    for (const terraform::VariableFile* file : files) {
      variables.insert(file->variables.begin(), file->variables.end());
      assignments += file->variables.size();
    }
    for (const terraform::VariableFile* file : files) {
      if (file == files.front() || assignments > variables.size()) deployments.push_back(shared);
      deployments.back().push_back(file->path);
    }
  }
  if (deployments.empty() && !shared.empty()) deployments.push_back(shared);
  return deployments;
}

// How the text of a root spells production, or "".
std::string production_name(const std::string& text) {
  static const RE2 kName(
      R"re((?m)(?:[=!]=\s*"|^\s*"?)(production|prod|prd)(?:"\s*(?:[?)&|]|$)|"?\s*[=:][^=]))re");
  static const RE2 kNetwork(R"re(\.(?:workspace|env\w*|stage)\s*[=!]=\s*"(mainnet)")re");
  std::string name;
  if (!RE2::PartialMatch(text, kName, &name)) RE2::PartialMatch(text, kNetwork, &name);
  return name;
}

// Whether the root itself gives this variable a default that names development or staging.
bool defaults_to_other_stage(const terraform::Root& root, const std::string& variable) {
  const RE2 default_of(
      fmt::format(R"re(variable\s+"{}"\s*\{{[^{{}}]*?default\s*=\s*"([\w-]+)")re", variable));
  return std::ranges::any_of(entries_of(root.folder), [&](const Path& file) {
    std::string value;
    return terraform::is_source_file(file) &&
           RE2::PartialMatch(content_of(file), default_of, &value) &&
           environment_of(value).stage < Stage::unspecified;
  });
}

// A root that keeps its settings by workspace or by a variable is reviewed with those for
// production. `chosen` is the name that the other roots have for it, or "".
std::vector<std::string> production_settings(const terraform::Root& root, const std::string& text,
                                             const std::string& chosen) {
  static const RE2 kSelects(
      R"re([\[,]\s*terraform\.workspace|=\s*(\w+\()?terraform\.workspace\)?\s*\n|workspace\s*[=!]=\s*"pr)re");
  static const RE2 kIsTemporary(R"re(terraform\.workspace\s*[=!]=\s*"default")re");
  const std::string own = production_name(text);
  const std::string& name = own.empty() ? chosen : own;
  std::vector<std::string> settings;
  if (is_file(root.folder / ".terraform/environment")) return settings;
  const bool selects = !own.empty() && RE2::PartialMatch(text, kSelects);
  if (!selects && RE2::PartialMatch(text, kIsTemporary)) {
    settings.emplace_back("terraform.workspace=default");
  } else if (selects || (!chosen.empty() && text.contains("terraform.workspace"))) {
    settings.push_back("terraform.workspace=" + name);
  }
  if (name.empty() || root.has_automatic_values || !root.variable_files.empty()) return settings;
  for (const char* variable : {"env", "env_name", "environment", "environment_name", "stage"}) {
    if (root.required.contains(variable) ||
        (!own.empty() && defaults_to_other_stage(root, variable)))
      settings.push_back(fmt::format("{}={}", variable, name));
  }
  return settings;
}

Scan scan_root(const terraform::Root& root, Unit& unit) {
  Scan scan;
  scan_module(root.folder, scan, unit);
  if (!root.source.empty()) scan_source(root.folder, root.source, "", scan, unit);
  // Without a machine that could run Compose, a balancer's targets are in those modules.
  unit.has_backends |= scan.has_balancer && scan.may_hide_servers && !unit.has_compute;
  unit.letters = letters_of(scan.text);
  unit.modules = scan.folders;
  return scan;
}

bool may_be_production(const terraform::Root& root, const Environment& environment) {
  return root.source.empty() && (root.is_sample || environment.stage >= Stage::unspecified);
}

// The name for production that the first root chooses by itself, or "".
std::string chosen_production(const Tree& tree, const std::vector<terraform::Root>& roots) {
  for (const terraform::Root& root : roots) {
    if (roots.size() < 2 || root.is_sample ||
        !may_be_production(root, environment_of(tree.relative(root.folder))))
      continue;
    Unit ignored;
    for (const std::string& setting :
         production_settings(root, scan_root(root, ignored).text, "")) {
      if (!setting.ends_with("=default")) return setting.substr(setting.find('=') + 1);
    }
    for (const terraform::VariableFile& file : root.variable_files) {
      const std::string label = environment_of_values(tree, file.path).label;
      if (words::is_one_of(label, {"production", "prod", "prd", "mainnet"})) return label;
    }
  }
  return {};
}

// Beside ops/prod, a folder such as ops/training with the same resources is an environment too.
void label_siblings(std::vector<Unit>& units) {
  const auto names_of = [](const Unit& unit) {
    std::set<std::string> names;
    for (const Workload& workload : unit.workloads) names.insert(workload.name);
    return names;
  };
  for (const Unit& known : units) {
    const std::string& family = known.environment.family;
    const std::size_t star = family.find('*');
    if (known.environment.stage != Stage::production || !known.environment.is_clear ||
        star == std::string::npos) {
      continue;
    }
    const std::set<std::string> theirs = names_of(known);
    const std::string_view rest = std::string_view(family).substr(star + 1);
    for (Unit& unit : units) {
      const std::string& name = unit.name;
      if (!unit.environment.label.empty() || name.size() <= star + rest.size() ||
          !name.starts_with(family.substr(0, star)) || !name.ends_with(rest)) {
        continue;
      }
      const std::string label = name.substr(star, name.size() - star - rest.size());
      const std::set<std::string> own = names_of(unit);
      const auto common =
          std::ranges::count_if(own, [&](const std::string& one) { return theirs.contains(one); });
      const bool is_region = without_region(label).empty() || words::has_word(label, {"dr"});
      if (label.contains('/') || is_region || common * 2 <= std::ssize(own)) continue;
      unit.environment = {
          .label = label, .stage = Stage::staging, .is_clear = true, .family = family};
    }
  }
}

// Whether a state in the folder of no root may be that of this one.
bool may_have_state(const Unit& root, const Unit& state) {
  if (root.environment.stage < std::min(state.environment.stage, Stage::unspecified)) return false;
  const auto kinds_of = [](const Unit& unit) {
    return std::array{unit.has_network, unit.has_cluster, unit.has_compute, unit.has_backends};
  };
  const auto own = kinds_of(root);
  const auto theirs = kinds_of(state);
  for (std::size_t i = 0; i < own.size(); ++i) {
    if (own[i] && theirs[i]) return true;
  }
  // A remote module may create anything.
  return own == theirs || std::ranges::any_of(root.workloads, [](const Workload& one) {
           return one.name.contains('/');
         });
}

void link_states(const std::vector<terraform::Root>& roots, std::vector<Unit>& units) {
  for (const Unit& state : units) {
    if (state.source.format != Format::state) continue;
    const bool is_in_root =
        std::ranges::contains(roots, state.source.folder, &terraform::Root::folder);
    for (Unit& unit : units) {
      if (unit.source.format != Format::terraform) continue;
      const auto root = std::ranges::find(roots, unit.source.folder, &terraform::Root::folder);
      if (root->blocks == 0 && !root->is_broken && unit.workloads.empty()) continue;
      if (is_in_root ? unit.source.folder == state.source.folder : may_have_state(unit, state))
        unit.states.insert(state.name);
    }
  }
}

void add_roots(Tree& tree, const Options& options, std::vector<Unit>& units) {
  const std::vector<terraform::Root> roots = terraform::find_roots(tree.folder());
  const auto is_empty = [](const terraform::Root& one) {
    return one.blocks == 0 && !one.is_broken;
  };
  const auto is_in_modules = [&](const terraform::Root& one) {
    return one.source.empty() && !one.has_automatic_values &&
           words::has_word(tree.relative(one.folder), {"module", "modules"});
  };
  const bool has_configured = std::ranges::any_of(roots, [&](const terraform::Root& one) {
    return one.is_configured && !one.is_sample && !is_empty(one);
  });
  const bool has_terragrunt =
      std::ranges::any_of(roots, [](const terraform::Root& one) { return !one.source.empty(); });
  const auto is_library = [&](const terraform::Root& one) {
    const bool lacks_values =
        !one.required.empty() && !one.has_automatic_values && one.variable_files.empty();
    return !one.is_configured && !one.is_sample &&
           (is_in_modules(one) || has_terragrunt ||
            (lacks_values && has_configured && one.folder != tree.folder()));
  };
  // An example shows how the modules of a library fit together.
  const bool has_deployed = std::ranges::any_of(
      roots, [&](const auto& one) { return !is_library(one) && !is_empty(one); });
  const bool has_samples = std::ranges::any_of(roots, &terraform::Root::is_sample);
  const bool has_given_files =
      std::ranges::any_of(options.variables, &terraform::VariableArgument::is_file);
  const auto is_example = [&](const terraform::Root& one) {
    return one.is_sample &&
           words::has_word(tree.relative(one.folder), {"example", "examples", "samples"});
  };
  const bool is_one_module =
      !std::ranges::contains(roots, tree.folder(), &terraform::Root::folder) && !has_configured;
  const bool has_examples = std::ranges::any_of(roots, is_example);
  // A root that has lost all its resources is still applied, and then deletes them.
  const auto may_delete = [&](const terraform::Root& one) {
    return options.compares_files && one.is_configured;
  };
  const std::string production = chosen_production(tree, roots);
  for (const terraform::Root& root : roots) {
    Unit unit{
        .name = tree.relative(root.folder),
        .source = {.format = Format::terraform, .folder = root.folder, .upstream = root.upstream},
        .environment = environment_of(tree.relative(root.folder)),
        .variant_of = root.folder.string(),
        .is_part = has_deployed && ((is_empty(root) && !may_delete(root)) || is_library(root) ||
                                    (has_samples && !root.is_sample && is_in_modules(root)))};
    if (root.is_sample) unit.environment = {.stage = Stage::example, .is_clear = true};
    const Scan scan = scan_root(root, unit);
    if (may_be_production(root, unit.environment))
      unit.source.parameters = production_settings(root, scan.text, production);
    // If the repository is one module, an example that calls it is the system.
    if (root.is_sample && is_one_module && scan.folders.contains(tree.folder()) &&
        !words::has_word(unit.name, {"existing", "byo", "byob", "external"})) {
      unit.environment = {};
    }
    // Each example is a whole system.
    if (root.is_sample && options.units.size() < 2) unit.variant_of = "examples of Terraform";
    unit.is_part |= root.is_sample && has_examples && !is_example(root);
    if (has_given_files) unit.source.parameters.clear();
    std::erase_if(unit.source.parameters, [&](const std::string& own) {
      return std::ranges::any_of(options.variables, [&](const terraform::VariableArgument& given) {
        return given.text.starts_with(own.substr(0, own.find('=') + 1));
      });
    });
    bool has_deployments = false;
    for (std::vector<Path>& paths : deployments_of(tree, root)) {
      if (has_given_files) break;
      Unit variant = unit;
      variant.name = tree.relative(paths.back());
      if (!is_below(paths.back(), root.folder)) variant.root = unit.name;
      variant.source.files = std::move(paths);
      variant.is_default = false;
      if (!root.is_sample) {
        const Environment own = environment_of_values(tree, variant.source.files.back());
        // A file from elsewhere does not turn staging/ into production.
        const bool keeps_stage = !variant.root.empty() && unit.environment.is_clear &&
                                 unit.environment.stage < std::min(own.stage, Stage::unspecified);
        if (!keeps_stage && (!own.label.empty() || own.stage != Stage::unspecified))
          variant.environment = own;
      }
      if (!root.is_sample && variant.environment.stage < Stage::unspecified)
        variant.source.parameters.clear();
      has_deployments = true;
      units.push_back(std::move(variant));
    }
    // Nobody applies such a root without one of its files.
    unit.is_part |= has_deployments && !is_file(root.folder / "terraform.tfvars");
    units.push_back(std::move(unit));
  }
  link_states(roots, units);
}

}  // namespace

std::vector<Unit> cloud_units(Tree& tree, const SortedFiles& files, const Options& options) {
  std::vector<Unit> units;
  const auto add_file = [&](Format format, const Path& file) -> Unit& {
    return units.emplace_back(
        Unit{.name = tree.relative(file),
             .source = {.format = format, .folder = file.parent_path(), .files = {file}},
             .environment = environment_of_file(tree, file)});
  };
  for (const Path& file : files.states) {
    static const RE2 kType(R"re("type":\s*"([a-z0-9]+_\w+)")re");
    Unit& unit = add_file(Format::state, file);
    unit.is_observed = true;
    const std::string content = content_of(file);
    std::set<std::string> types;
    re2::StringPiece rest(content);
    for (std::string type; RE2::FindAndConsume(&rest, kType, &type);) types.insert(type);
    for (const std::string& type : types) note_cloud_type(type, unit);
  }
  for (const Path& file : files.cloudformation) {
    Unit& unit = add_file(Format::cloudformation, file);
    unit.letters = letters_of(content_of(file));
    for (const Record& document : *tree.documents(file)) {
      for (const auto& [name, resource] : at(document.value, "Resources").items()) {
        note_cloud_type(text(at(resource, "Type")), unit);
        unit.workloads.push_back({.name = name});
      }
    }
  }
  if (files.has_terraform) add_roots(tree, options, units);
  label_siblings(units);
  // Samples often deploy one application to several platforms, each in a folder of that name.
  const bool has_cluster = std::ranges::any_of(units, &Unit::has_cluster);
  for (Unit& unit : units) {
    unit.is_other_platform =
        !has_cluster && words::has_word(unit.name, {"ec2", "ecs", "fargate", "lambda", "serverless",
                                                    "apprunner", "beanstalk", "cloudrun"});
  }
  return units;
}

}  // namespace chokepoint::import::repository
