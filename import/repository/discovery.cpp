#include "import/repository/discovery.h"

#include <algorithm>

#include "import/cloud/cloudformation.h"
#include "import/files/decoded_input.h"
#include "import/files/file_kind.h"
#include "import/manifests/compose.h"
#include "import/names/words.h"
#include "import/terraform/roots.h"

namespace chokepoint::import::repository {
namespace {

// The list for a file of YAML or JSON.
std::vector<Path>& list_for(Tree& tree, const Path& file, SortedFiles& sorted) {
  const Result<std::unique_ptr<std::istream>> stream = open_file(file);
  if (!stream) return sorted.others;
  const DecodedInput decoded(**stream);
  const std::string_view head = decoded.head();
  const auto has = [&](std::string_view part) { return head.contains(part); };
  if (has("\"terraform_version\"") && has("\"type\"") && !is_yaml(file)) return sorted.states;
  const bool is_compose = words::has_word(file.filename().string(), {"compose"});
  if (!has_importable_keys(head) && !is_compose) {
    // The values of a chart may have the keys of a scenario, such as `faults`.
    const bool is_values = words::has_word(file.filename().string(), {"values"});
    if (is_yaml(file) && (is_values || !is_own_file(file, head))) sorted.settings.push_back(file);
    return sorted.others;
  }
  if (!is_yaml(file) && !has("apiVersion") && !has("AWS::") && !has("\"services\"")) {
    return sorted.others;
  }
  const Result<std::vector<Record>>& documents = tree.documents(file);
  if (!documents) return sorted.others;
  for (const Record& document : *documents) {
    if (!text(at(document.value, "kind")).empty() && document.value.contains("apiVersion")) {
      return sorted.manifests;
    }
    if (cloud::is_cloudformation(document.value)) return sorted.cloudformation;
    if (manifests::is_compose_file(document.value) && manifests::may_name_compose_file(file) &&
        !words::has_word(file.filename().string(), {"values"})) {
      return sorted.compose;
    }
  }
  if (is_yaml(file)) sorted.settings.push_back(file);
  return sorted.others;
}

}  // namespace

SortedFiles sort_files(Tree& tree, const std::vector<Path>& files) {
  SortedFiles sorted;
  for (const Path& file : files) {
    const Path folder = file.parent_path();
    if (is_kustomization(file)) {
      // Users of Flux also give this name to a file with its objects.
      if (content_of(file).contains("\nspec:")) {
        sorted.manifests.push_back(file);
      } else if (file == kustomization_in(folder)) {
        sorted.kustomizations.push_back(folder);
      }
    } else if (file.filename() == "Chart.yaml") {
      sorted.charts.push_back(folder);
    } else if (file.filename() == "values.yaml" && is_file(folder / "Chart.yaml")) {
      continue;
    } else if (terraform::is_source_file(file) || terraform::is_variable_file(file) ||
               terraform::is_terragrunt_file(file)) {
      sorted.has_terraform = true;
    } else if (has_template_extension(file)) {
      if (!has_importable_keys(content_of(file))) continue;
      if (!tree.documents(file)) {
        sorted.templates.push_back(file);
      } else if (&list_for(tree, file, sorted) == &sorted.manifests) {
        sorted.manifests.push_back(file);
      }
    } else if (!has_unreadable_name(file) &&
               words::is_one_of(extension_of(file),
                                {".yaml", ".yml", ".json", ".template", ".tfstate", ".tfplan"})) {
      list_for(tree, file, sorted).push_back(file);
    } else {
      sorted.others.push_back(file);
    }
  }
  return sorted;
}

Path find_argument(const Tree& tree, const std::string& path) {
  const Path below = joined(tree.folder(), path);
  return is_file(below) || is_folder(below) ? below : joined(real_path("."), path);
}

Environment environment_of_file(const Tree& tree, const Path& file) {
  Environment environment = environment_of(tree.relative(file.parent_path() / file.stem()), true);
  // Unlike "dev" and "test", these words name no application.
  environment.is_clear |= words::has_word(environment.label, {"production", "prod"});
  return environment;
}

}  // namespace chokepoint::import::repository
