#include "import/repository/kustomization.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "import/files/records.h"
#include "import/manifests/kubernetes.h"
#include "import/names/words.h"
#include "import/repository/render.h"
#include "import/repository/tree.h"
#include "import/repository/unit.h"

namespace chokepoint::import::repository {
namespace {

std::string dumped(const Json& value) {
  return value.dump(1, ' ', false, Json::error_handler_t::replace);
}

// The folder of a chart that is in the repository, or an empty path.
Path vendored_chart(const Path& home, const AbsentChart& chart) {
  for (const Path& folder : {joined(home, chart.name),
                             joined(home, chart.name + "-" + chart.version + "/" + chart.name)}) {
    if (is_file(folder / "Chart.yaml")) return folder;
  }
  return {};
}

// A patch with a target may match nothing.
void add_targeted_patches(const std::string& content, Json& patches) {
  for (std::size_t begin = 0, end = 0; begin < content.size(); begin = end + 1) {
    end = std::min(content.find("\n---", begin), content.size());
    const std::string part = content.substr(begin, end - begin) + "\n";
    const Json object = typed_document(part);
    if (!object.contains("kind")) continue;
    const Json target = {{"kind", at(object, "kind")}, {"name", at(object, {"metadata", "name"})}};
    patches.push_back({{"patch", part}, {"target", target}});
  }
}

// The patches that name a workload.
std::vector<Record> workload_patches(const Tree& tree, const Path& folder, const Json& document) {
  std::vector<Record> found;
  for (Patch& patch : patches_of(tree, folder, document)) {
    Record record{.value = std::move(patch.value), .file = patch.file, .line = patch.line};
    if (!patch.has_target && workload_of(record) && group_of(record) == "apps")
      found.push_back(std::move(record));
  }
  return found;
}

}  // namespace

bool is_kustomization_key(const std::string& key) {
  return words::is_one_of(key, {"apiVersion",
                                "kind",
                                "metadata",
                                "resources",
                                "bases",
                                "components",
                                "crds",
                                "namespace",
                                "namePrefix",
                                "nameSuffix",
                                "labels",
                                "commonLabels",
                                "commonAnnotations",
                                "images",
                                "imageTags",
                                "replicas",
                                "patches",
                                "patchesStrategicMerge",
                                "patchesJson6902",
                                "replacements",
                                "vars",
                                "configMapGenerator",
                                "secretGenerator",
                                "generatorOptions",
                                "generators",
                                "transformers",
                                "validators",
                                "configurations",
                                "openapi",
                                "sortOptions",
                                "buildMetadata",
                                "helmCharts",
                                "helmGlobals",
                                "helmChartInflationGenerator"});
}

bool is_inline(const std::string& reference) {
  return reference.contains('\n') || reference.starts_with('{');
}

std::vector<Source> charts_of_kustomization(const Tree& tree, const Path& file,
                                            const Json& document, const std::string& next_step,
                                            Rendering& rendering) {
  const Path folder = file.parent_path();
  const std::string home = text(at(document, {"helmGlobals", "chartHome"}));
  std::vector<Source> sources;
  for (const char* key : {"helmCharts", "helmChartInflationGenerator"}) {
    for (const Json& entry : at(document, key)) {
      const std::string name = text(at(entry, "name")) + text(at(entry, "chartName"));
      AbsentChart chart{.name = name,
                        .address = text(at(entry, "repo")) + text(at(entry, "chartRepoUrl")),
                        .version = text(at(entry, "version")),
                        .file = tree.shown(file),
                        .line = std::max(1U, line_with(content_of(file), "ame: " + name)),
                        .subject = fmt::format("the chart {} of {}", name, tree.shown(folder)),
                        .next_step = next_step};
      Source source{
          .folder = vendored_chart(joined(folder, home.empty() ? "charts" : home), chart),
          .space = text(at(entry, "namespace")),
          .release = entry.contains("releaseName") ? text(at(entry, "releaseName")) : name};
      const auto add_files = [&](const Json& paths) {
        for (const Json& path : paths) {
          const Path values = joined(folder, text(path));
          if (is_file(values)) {
            source.values.push_back({content_of(values), tree.shown(values)});
            rendering.used.insert(values);
          } else {
            chart.has_all_values = false;
            rendering.gaps.push_back({"values of " + chart.subject, next_step});
          }
        }
      };
      add_files(at(entry, "valuesFile"));
      const auto index = static_cast<std::size_t>(&entry - &at(document, key).front());
      source.own_values = whole_file(chart.file).below({{key}, item_step(index), {"valuesInline"}});
      if (entry.contains("valuesInline"))
        source.values.push_back(
            {dumped(at(entry, "valuesInline")), chart.file, chart.line, source.own_values});
      add_files(at(entry, "additionalValuesFiles"));
      if (source.folder.empty()) {
        source.absent = std::move(chart);
      } else {
        source.format = Format::chart;
      }
      sources.push_back(std::move(source));
    }
  }
  return sources;
}

void accept_old_patches(Json& document) {
  if (!at(document, "patches").is_array()) return;
  Json merges = at(document, "patchesStrategicMerge");
  if (!merges.is_array()) merges = Json::array();
  for (Json& entry : std::exchange(document["patches"], Json::array()))
    (entry.is_string() ? merges : document["patches"]).push_back(std::move(entry));
  if (!merges.empty()) document["patchesStrategicMerge"] = std::move(merges);
}

std::vector<Patch> patches_of(const Tree& tree, const Path& folder, const Json& document) {
  std::vector<Patch> found;
  for (const char* key : {"patchesStrategicMerge", "patches", "patchesJson6902"}) {
    for (const Json& entry : at(document, key)) {
      const std::string path = text(entry.is_object() ? at(entry, "path") : entry);
      const bool is_in_file = !path.empty() && !is_inline(path);
      const Path file = is_in_file ? joined(folder, path) : kustomization_in(folder);
      const std::string content = is_in_file ? content_of(file) : path + text(at(entry, "patch"));
      if (const Json& target = at(entry, "target"); target.is_object()) {
        const std::string name = text(at(target, "name"));
        found.push_back({text(at(target, "kind")),
                         name,
                         {{"target", target}, {"patch", typed_document(content)}},
                         tree.shown(file),
                         is_in_file ? 1 : line_with(content_of(file), "name: " + name),
                         true});
      } else if (const auto patches = parse_documents(content)) {
        for (const Record& patch : *patches) {
          found.push_back({kind_of(patch), name_of(patch), patch.value, tree.shown(file),
                           is_in_file ? patch.line : 1});
        }
      }
    }
  }
  return found;
}

std::vector<Record> patched_workloads(const Tree& tree, const Path& folder, const Json& document) {
  std::vector<Record> workloads = workload_patches(tree, folder, document);
  std::erase_if(workloads, [](const Record& patch) { return patch.value.contains("$patch"); });
  for (Record& patch : workloads) {
    Json object = {{"apiVersion", "apps/v1"}, {"kind", kind_of(patch)}};
    object["metadata"]["name"] = name_of(patch);
    if (!space_of(patch).empty()) object["metadata"]["namespace"] = space_of(patch);
    object["metadata"]["annotations"][manifests::kUnknownReplicas] = "true";
    patch.value = std::move(object);
  }
  return workloads;
}

std::vector<Record> deleted_workloads(const Tree& tree, const Path& folder, const Json& document) {
  std::vector<Record> workloads = workload_patches(tree, folder, document);
  std::erase_if(workloads,
                [](const Record& patch) { return text(at(patch.value, "$patch")) != "delete"; });
  return workloads;
}

std::string as_resource(Json object) {
  if (at(object, {"spec", "replicas"}).is_string())
    object["spec"]["replicas"] = with_guessed_types(object["spec"]["replicas"]);
  return dumped(object);
}

void replace_references(const std::map<std::string, std::string>& paths, Json& value) {
  if (value.is_structured()) {
    for (Json& child : value) replace_references(paths, child);
    return;
  }
  const std::string written = text(value);
  const std::size_t start = paths.contains(written) ? 0 : written.find('=') + 1;
  if (const auto found = paths.find(written.substr(start)); found != paths.end())
    value = written.substr(0, start) + found->second;
}

void tolerate_missing_objects(const Path& folder, Json& document) {
  Json patches = Json::array();
  for (const char* key : {"patchesStrategicMerge", "patches"}) {
    for (const Json& entry : at(document, key)) {
      const std::string path = text(entry.is_object() ? at(entry, "path") : entry);
      if (entry.contains("target")) {
        patches.push_back(entry);
      } else if (path.empty() || is_inline(path)) {
        add_targeted_patches(path + text(at(entry, "patch")), patches);
      } else {
        add_targeted_patches(content_of(joined(folder, path)), patches);
      }
    }
  }
  document["patches"] = std::move(patches);
  for (const char* key : {"patchesStrategicMerge", "replacements", "vars"}) document.erase(key);
  for (const char* key : {"configMapGenerator", "secretGenerator"}) {
    if (!at(document, key).is_array()) continue;
    Json kept = Json::array();
    for (const Json& generator : at(document, key)) {
      if (!words::is_one_of(text(at(generator, "behavior")), {"merge", "replace"}))
        kept.push_back(generator);
    }
    document[key] = std::move(kept);
  }
}

}  // namespace chokepoint::import::repository
