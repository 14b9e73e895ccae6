#include "import/repository/gitops.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/boolean.h"
#include "base/shell.h"
#include "import/facts.h"
#include "import/files/named_paths.h"
#include "import/names/private_values.h"
#include "import/names/words.h"

namespace chokepoint::import::repository {
namespace {

struct RemoteChart {
  std::string address;  // of its repository; for OCI, of the chart
  std::string name;
  std::string version;
};

std::string last_segment(std::string address) {
  while (address.ends_with('/')) address.pop_back();
  if (address.ends_with(".git")) address.resize(address.size() - 4);
  return address.substr(address.find_last_of("/:") + 1);
}

// The object that a reference names; one of the same namespace wins.
const Record* find_object(const KnownObjects& known, const Json& reference, const Record& from) {
  const std::string kind = text(at(reference, "kind"));
  const std::string name = text(at(reference, "name"));
  const Record* found = nullptr;
  for (const Record* one : known) {
    if (name_of(*one) != name || kind_of(*one) != kind) continue;
    if (found == nullptr || space_of(*one) == space_of(from)) found = one;
  }
  return found;
}

// The folder of this repository that a path leads to, or an empty path.
Path local_folder(const Tree& tree, const Record& object, const std::string& written,
                  const std::string& address, const std::string& artifact = {}) {
  const std::string path = Path(written).relative_path().string();
  // Every repository has a root, so only the address tells whether it is this one.
  if (joined("/", path) == "/" && !address.empty()) {
    const std::string name = last_segment(address);
    if (!tree.top().filename().string().ends_with(name) &&
        !git_configuration_has(tree.top(), "/" + name)) {
      return {};
    }
  }
  for (const Path& root : roots_for(tree, object)) {
    for (const Path& folder : {joined(root, path), joined(root / artifact, path)}) {
      if (is_folder(folder)) return folder;
    }
  }
  return {};
}

void leave_unread(Unit& unit, const std::string& what, const std::string& next_step,
                  const std::string& product) {
  unit.source = {.space = unit.source.space};
  unit.workloads = {{.name = unit.name, .space = unit.source.space}};
  unit.gaps.push_back({what, next_step, 1, is_platform_chart(product)});
}

std::string foreign_subject(const Unit& unit, const std::string& path, const std::string& address) {
  return fmt::format("the application {} ({}{}{} is not on disk)", unit.name, path,
                     address.empty() ? "" : " of ", public_source(address));
}

void leave_foreign(Unit& unit, const std::string& path, const std::string& address) {
  leave_unread(unit, foreign_subject(unit, path, address), kExportCluster, unit.name);
}

void leave_absent(Unit& unit, const Record& object, AbsentChart chart) {
  chart.file = object.file;
  chart.line = object.line;
  unit.source = {.space = unit.source.space, .absent = std::move(chart)};
  unit.workloads = {{.name = unit.name, .space = unit.source.space}};
}

// A chart in another Git repository.
void leave_foreign_chart(Unit& unit, const Record& object, const std::string& path,
                         const std::string& address) {
  const std::string name = last_segment(path);
  const bool is_named = !words::is_one_of(name, {"", ".", "chart", "charts", "helm"});
  leave_absent(unit, object,
               {.name = is_named ? name : last_segment(address),
                .address = address,
                .subject = foreign_subject(unit, path, address),
                .next_step = kExportCluster});
}

// Uses the chart if the user has pulled it, or else only the values.
void use_pulled_chart(const Tree& tree, const Record& object, const RemoteChart& chart,
                      Unit& unit) {
  const Path folder =
      Path(kPulledCharts) / (chart.version.empty() ? "latest" : plain_name(chart.version));
  for (const Path& root : {tree.folder(), real_path(".")}) {
    const Path pulled = joined(root / folder, last_segment(chart.name));
    if (!is_file(pulled / "Chart.yaml") || !is_below(pulled, root / folder)) continue;
    unit.source.format = Format::chart;
    unit.source.folder = pulled;
    return;
  }
  const std::string address = public_source(chart.address);
  const std::string name = public_source(chart.name);
  const std::string where =
      address.starts_with("oci://")
          ? shell_quoted(address)
          : fmt::format("{} --repo {}", shell_quoted(name), shell_quoted(address));
  const bool can_pull = address.contains("://") && !chart.name.starts_with('-');
  const char* masked = !address.contains('*') ? "" : ", with your own value for *";
  const std::string version =
      chart.version.empty() ? "" : " --version " + shell_quoted(chart.version);
  leave_absent(
      unit, object,
      {.name = last_segment(chart.name),
       .address = chart.address,
       .version = chart.version,
       .subject = fmt::format("{} (the chart {} is not in this repository)", unit.name, name),
       .next_step = can_pull ? fmt::format("run `helm pull {}{} --untar --untardir {}`{}", where,
                                           version, folder.string(), masked)
                             : kExportCluster});
}

void note_missing_values(Unit& unit, const std::string& what, bool may_set_replicas) {
  if (unit.source.absent && may_set_replicas) unit.source.absent->has_all_values = false;
  unit.gaps.push_back({what, kExportCluster, 0, is_platform_chart(unit.name)});
}

void add_values_file(const Tree& tree, const Path& file, bool is_optional, Unit& unit) {
  if (is_file(file)) {
    unit.source.values.push_back({content_of(file), tree.shown(file)});
  } else if (!is_optional) {
    note_missing_values(unit,
                        fmt::format("the values {} of {} (they are not in this repository)",
                                    file.filename().string(), unit.name),
                        true);
  }
}

// `path` leads to them in the object.
void add_inline_values(const Json& values, const Record& object, const Steps& path, Unit& unit) {
  unit.source.own_values = {object.locator, path};
  if (values.empty()) return;
  unit.source.values.push_back(
      {values.is_string()
           ? text(values)
           : with_guessed_types(values).dump(1, ' ', false, Json::error_handler_t::replace),
       object.file, std::max(1U, object.line), unit.source.own_values});
}

void add_kustomize_fields(const Json& from, Excerpt written, Source& source) {
  source.written_additions = std::move(written);
  for (const char* key : {"patches", "components", "namePrefix", "nameSuffix", "replicas"}) {
    if (at(from, key).empty()) continue;
    source.additions[key] = key[0] == 'r' ? with_guessed_types(at(from, key)) : at(from, key);
  }
}

// A label such as `environment: staging`.
Environment environment_of_labels(const Json& labels) {
  for (const auto& [key, value] : labels.items()) {
    const Stage stage = environment_of(text(value)).stage;
    if (stage != Stage::unspecified && words::is_one_of(last_segment(key), {"env", "environment"}))
      return {.label = text(value), .stage = stage, .is_clear = true};
  }
  return {};
}

Unit unit_of_flux(const Tree& tree, const Record& object, const KnownObjects& known) {
  const Json& spec = at(object.value, "spec");
  Unit unit{.name = name_of(object)};
  const Record* origin = find_object(known, at(spec, "sourceRef"), object);
  const std::string address = origin == nullptr ? "" : text(at(origin->value, {"spec", "url"}));
  const std::string artifact = text(at(spec, {"sourceRef", "name"}));
  const std::string path = text(at(spec, "path"));
  const Path folder =
      local_folder(tree, object, path, artifact == "flux-system" ? "" : address, artifact);
  if (folder.empty()) {
    leave_foreign(unit, path, address);
    return unit;
  }
  unit.source = {.format = Format::kustomization,
                 .folder = folder,
                 .space = text(at(spec, "targetNamespace")),
                 .overrides_space = true,
                 .substitutes = spec.contains("postBuild")};
  add_kustomize_fields(spec, {object.locator, {{"spec"}}}, unit.source);
  for (const Json& reference : at(spec, {"postBuild", "substituteFrom"})) {
    const Record* settings = find_object(known, reference, object);
    if (settings == nullptr || kind_of(*settings) != "ConfigMap") {
      unit.gaps.push_back({fmt::format("the variables of {} in the {} {}", unit.name,
                                       text(at(reference, "kind")), text(at(reference, "name"))),
                           kExportCluster});
      continue;
    }
    for (const auto& [name, value] : at(settings->value, "data").items()) {
      unit.source.variables[name] = text(value);
    }
  }
  for (const auto& [name, value] : at(spec, {"postBuild", "substitute"}).items()) {
    unit.source.variables[name] = text(value);
  }
  return unit;
}

void add_argo_parameters(const Json& helm, const Excerpt& written, Unit& unit) {
  for (const Json& parameter : at(helm, "parameters")) {
    std::string value;
    for (const char c : text(at(parameter, "value"))) value += c == ',' ? "\\," : std::string(1, c);
    unit.source.parameters.push_back(text(at(parameter, "name")) + "=" + value);
    unit.source.parameter_lines[text(at(parameter, "name"))] =
        written.below({{"parameters"}, item_step(0, parameter), {"value"}});
  }
}

// `path` leads to the source in the object.
void add_argo_values(const Tree& tree, const Record& object, const Json& helm, Steps path,
                     Unit& unit) {
  unit.source.release = helm.contains("releaseName") ? text(at(helm, "releaseName")) : unit.name;
  const bool is_optional = parse_boolean(text(at(helm, "ignoreMissingValueFiles"))) == true;
  for (const Json& entry : at(helm, "valueFiles")) {
    const std::string written = text(entry);
    Path file = joined(unit.source.absent ? "/" : unit.source.folder, written);
    if (written.starts_with('$') || written.starts_with('/')) {  // from the root of a repository
      for (const Path& root : roots_for(tree, object)) {
        file = joined(root, written.substr(written.find('/') + 1));
        if (is_file(file)) break;
      }
    }
    // Whoever installs the parent chart names the environment in values-NAME.yaml.
    for (const char* stage : {"prod", "production"}) {
      const Path named = file.parent_path() / fmt::format("values-{}.yaml", stage);
      if (file.filename() == "values-.yaml" && is_file(named)) file = named;
    }
    add_values_file(tree, file, is_optional, unit);
  }
  path.push_back({"helm"});
  add_argo_parameters(helm, {object.locator, path}, unit);
  path.push_back(
      {helm.contains("values") && !helm.contains("valuesObject") ? "values" : "valuesObject"});
  add_inline_values(at(helm, path.back().key), object, path, unit);
}

void list_manifests(const Path& folder, bool recurses, std::vector<Path>& files) {
  for (const Path& entry : entries_of(folder)) {
    if (entry.filename().string().starts_with('.')) continue;
    if (is_file(entry) && (is_yaml(entry) || entry.extension() == ".json")) files.push_back(entry);
    if (recurses && is_folder(entry) && !is_link(entry)) {
      list_manifests(entry, true, files);
    }
  }
}

void use_argo_source(const Tree& tree, const Record& object, const Json& source, const Steps& steps,
                     Unit& unit) {
  const std::string address = text(at(source, "repoURL"));
  if (const std::string chart = text(at(source, "chart")); !chart.empty()) {
    const bool is_oci = !address.starts_with("http");
    const std::string registry = address.starts_with("oci://") ? address : "oci://" + address;
    use_pulled_chart(
        tree, object,
        {is_oci ? registry + "/" + chart : address, chart, text(at(source, "targetRevision"))},
        unit);
    return add_argo_values(tree, object, at(source, "helm"), steps, unit);
  }
  const std::string path = text(at(source, "path"));
  const Path folder = local_folder(tree, object, path, address);
  if (folder.empty() && source.contains("helm")) {
    leave_foreign_chart(unit, object, path, address);
    return add_argo_values(tree, object, at(source, "helm"), steps, unit);
  }
  if (folder.empty()) return leave_foreign(unit, path, address);
  const bool has_jsonnet = std::ranges::any_of(
      entries_of(folder), [](const Path& one) { return one.extension() == ".jsonnet"; });
  // Most plugins only wrap Helm or Kustomize.
  const bool is_wrapped = is_file(folder / "Chart.yaml") || !kustomization_in(folder).empty();
  if (source.contains("plugin") && is_wrapped) {
    unit.gaps.push_back({fmt::format("what the plugin of {} changes", unit.name), kExportCluster, 0,
                         is_platform_chart(unit.name)});
  } else if (source.contains("plugin") || has_jsonnet) {
    return leave_unread(
        unit,
        fmt::format("the application {} (it needs {})", unit.name,
                    has_jsonnet ? "Jsonnet" : "a plugin"),
        fmt::format("run `argocd app manifests {} > rendered.yaml`, and add that file",
                    shell_quoted(unit.name)),
        unit.name);
  }
  unit.source.folder = folder;
  if (is_file(folder / "Chart.yaml")) {
    unit.source.format = Format::chart;
    add_argo_values(tree, object, at(source, "helm"), steps, unit);
    for (const std::string& name : {std::string(".argocd-source"), ".argocd-source-" + unit.name}) {
      const Path file = folder / (name + ".yaml");
      add_gap_if_invalid(tree, file, unit.gaps);
      add_argo_parameters(at(typed_document(content_of(file)), "helm"),
                          whole_file(tree.shown(file)).below({{"helm"}}), unit);
    }
  } else if (!kustomization_in(folder).empty()) {
    unit.source.format = Format::kustomization;
    add_kustomize_fields(at(source, "kustomize"),
                         Excerpt{object.locator, steps}.below({{"kustomize"}}), unit.source);
  } else {
    list_manifests(folder, parse_boolean(text(at(source, {"directory", "recurse"}))) == true,
                   unit.source.files);
  }
}

void add_argo_units(const Tree& tree, const Record& object, const Json& application,
                    std::vector<Unit>& units) {
  const Json& spec = at(application, "spec");
  const Json sources =
      at(spec, "sources").is_array() ? at(spec, "sources") : Json::array({at(spec, "source")});
  const Json& destination = at(spec, "destination");
  std::string cluster = text(at(destination, "name"));
  if (cluster.empty()) cluster = text(at(destination, "server"));
  if (cluster == "in-cluster" || cluster.contains("kubernetes.default") || cluster.contains("{{")) {
    cluster.clear();
  }
  for (const Json& source : sources) {
    if (!source.contains("path") && !source.contains("chart")) continue;  // it only holds values
    Unit unit{.name = text(at(application, {"metadata", "name"})),
              .source = {.space = text(at(destination, "namespace"))}};
    Steps steps = {{"spec"}, {at(spec, "sources").is_array() ? "sources" : "source"}};
    if (at(spec, "sources").is_array())
      steps.push_back(item_step(static_cast<std::size_t>(&source - &sources.front())));
    if (&application != &object.value) steps.insert(steps.begin(), {{"spec"}, {"template"}});
    use_argo_source(tree, object, source, steps, unit);
    std::vector<Environment> named = {environment_of(cluster), environment_of(unit.source.space)};
    for (const Json& file : at(source, {"helm", "valueFiles"})) {
      named.push_back(environment_of_variant(text(file)));
    }
    named.push_back(environment_of_labels(at(application, {"metadata", "labels"})));
    for (Environment& one : named) {
      one.family.clear();
      if (one.is_clear && !one.is_retired && !unit.environment.is_clear) unit.environment = one;
    }
    unit.environment.cluster = last_segment(cluster.substr(0, cluster.rfind(":6443")));
    units.push_back(std::move(unit));
  }
}

// A HelmChart of k3s or RKE2.
Unit unit_of_rancher_chart(const Tree& tree, const Record& release) {
  const Json& spec = at(release.value, "spec");
  const std::string target = text(at(spec, "targetNamespace"));
  const std::string chart = text(at(spec, "chart"));
  Unit unit{.name = name_of(release),
            .source = {.space = target.empty() ? space_of(release) : target}};
  use_pulled_chart(tree, release,
                   {chart.starts_with("oci://") ? chart : text(at(spec, "repo")),
                    last_segment(chart), text(at(spec, "version"))},
                   unit);
  unit.source.release = unit.name;
  add_inline_values(at(spec, "valuesContent"), release, {{"spec"}, {"valuesContent"}}, unit);
  for (const auto& [name, value] : at(spec, "set").items()) {
    unit.source.parameters.push_back(name + "=" + text(value));
    unit.source.parameter_lines[name] = {release.locator, {{"spec"}, {"set"}, {name}}};
  }
  return unit;
}

}  // namespace

bool is_application(const Record& object) {
  const std::string group = group_of(object);
  return (group == "kustomize.toolkit.fluxcd.io" && kind_of(object) == "Kustomization") ||
         (group == "argoproj.io" &&
          words::is_one_of(kind_of(object), {"Application", "ApplicationSet"}));
}

bool is_helm_release(const Record& object) {
  return (kind_of(object) == "HelmRelease" && group_of(object) == "helm.toolkit.fluxcd.io") ||
         (kind_of(object) == "HelmChart" && group_of(object) == "helm.cattle.io");
}

// The named folder comes first: a baseline may be a copy inside the checkout of a newer version.
std::vector<Path> roots_for(const Tree& tree, const Record& object) {
  std::vector<Path> roots;
  for (Path folder = real_path(object.file).parent_path();
       is_below(folder, tree.folder()) && folder != tree.folder(); folder = folder.parent_path()) {
    roots.push_back(folder);
  }
  std::vector<Path> outer = {tree.folder()};
  while (outer.back() != tree.top()) outer.push_back(outer.back().parent_path());
  roots.insert(roots.end(), outer.rbegin(), outer.rend());
  std::ranges::reverse(roots);
  return roots;
}

std::vector<Unit> units_of_application(Tree& tree, const Record& object,
                                       const KnownObjects& known) {
  std::vector<Unit> units;
  if (kind_of(object) == "Kustomization") {
    units.push_back(unit_of_flux(tree, object, known));
    units.back().environment = environment_of_labels(at(object.value, {"metadata", "labels"}));
  } else if (kind_of(object) == "Application") {
    add_argo_units(tree, object, object.value, units);
  } else if (const std::optional<std::vector<Json>> all = generate_applications(tree, object)) {
    for (const Json& application : *all) add_argo_units(tree, object, application, units);
  } else {
    Unit& unit = units.emplace_back(Unit{.name = name_of(object)});
    leave_unread(
        unit,
        fmt::format("the ApplicationSet {} (only its cluster knows what it generates)", unit.name),
        kExportCluster, unit.name);
  }
  for (Unit& unit : units) {
    for (const std::string& name : {name_of(object), Path(object.file).stem().string()}) {
      if (unit.environment.label.empty() && names_test(name))
        unit.environment = {name, Stage::development, false, {}, unit.environment.cluster};
    }
  }
  return units;
}

Unit unit_of_release(Tree& tree, const Record& release, const KnownObjects& known) {
  if (kind_of(release) == "HelmChart") return unit_of_rancher_chart(tree, release);
  const Json& spec = at(release.value, "spec");
  const std::string target = text(at(spec, "targetNamespace"));
  Unit unit{.name = name_of(release),
            .source = {.space = target.empty() ? space_of(release) : target}};
  const Json& chart = at(spec, {"chart", "spec"});
  const Json& reference = chart.is_null() ? at(spec, "chartRef") : at(chart, "sourceRef");
  const Record* origin = find_object(known, reference, release);
  const Json source = origin == nullptr ? Json() : at(origin->value, "spec");
  const std::string address = text(at(source, "url"));
  const std::string name = chart.is_null() ? last_segment(address) : text(at(chart, "chart"));
  const bool is_in_git = text(at(reference, "kind")) == "GitRepository";
  const Path folder = is_in_git ? local_folder(tree, release, name, address) : Path();
  if (!folder.empty() && is_file(folder / "Chart.yaml")) {
    unit.source.format = Format::chart;
    unit.source.folder = folder;
  } else if (is_in_git) {
    leave_foreign_chart(unit, release, name, address);
  } else {
    const bool is_registry = address.starts_with("oci://") && !chart.is_null();
    const RemoteChart remote{
        is_registry       ? (Path(address) / name).string()
        : address.empty() ? text(at(reference, "name"))
                          : address,
        name.empty() ? text(at(reference, "name")) : name,
        text(chart.is_null()
                 ? at(source, {"ref", at(source, "ref").contains("tag") ? "tag" : "semver"})
                 : at(chart, "version"))};
    use_pulled_chart(tree, release, remote, unit);
  }
  unit.source.release = text(at(spec, "releaseName"));
  if (unit.source.release.empty()) {
    unit.source.release = target.empty() ? unit.name : target + "-" + unit.name;
  }
  for (const Json& entry : at(chart, "valuesFiles")) {
    Path file = joined(unit.source.absent ? "/" : unit.source.folder, text(entry));
    for (const Path& root : roots_for(tree, release)) {
      if (!is_file(file)) file = joined(root, text(entry));
    }
    add_values_file(tree, file, false, unit);
  }
  for (const Json& from : at(spec, "valuesFrom")) {
    if (from.contains("targetPath")) continue;  // a single value, usually a password
    const Record* holder = find_object(known, from, release);
    const std::string key =
        from.contains("valuesKey") ? text(at(from, "valuesKey")) : "values.yaml";
    const char* section = text(at(from, "kind")) == "Secret" ? "stringData" : "data";
    const std::string values = holder == nullptr ? "" : text(at(holder->value, {section, key}));
    if (holder != nullptr && !values.empty() && !values.starts_with("ENC[")) {
      add_inline_values(values, *holder, {{section}, {key}}, unit);
    } else if (parse_boolean(text(at(from, "optional"))) != true) {
      // Beside other values, a Secret holds only the passwords.
      note_missing_values(unit,
                          fmt::format("the values of {} in the {} {}", unit.name,
                                      text(at(from, "kind")), text(at(from, "name"))),
                          text(at(from, "kind")) != "Secret" || at(spec, "values").empty());
    }
  }
  add_inline_values(at(spec, "values"), release, {{"spec"}, {"values"}}, unit);
  return unit;
}

}  // namespace chokepoint::import::repository
