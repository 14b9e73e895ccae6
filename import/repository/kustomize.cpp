// Kustomize. The tool gets a copy of only those files that were checked, without references to
// remote resources, charts and plugins.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "import/names/private_values.h"
#include "import/names/words.h"
#include "import/repository/kustomization.h"
#include "import/repository/overlay_lines.h"
#include "import/repository/render.h"
#include "import/repository/tool.h"

namespace chokepoint::import::repository {
namespace {

constexpr std::size_t kMaxKustomizations = 2000;  // in one unit, counting each use
constexpr std::size_t kMaxOverlayDepth = 32;

bool is_remote(const std::string& reference) {
  return reference.find_first_of(":?") != std::string::npos ||
         reference.starts_with("github.com") || reference.starts_with("git@");
}

// The manifests and kustomizations that Flux finds in a folder without a kustomization.
void list_resources(const Path& root, const Path& folder, Json& resources) {
  for (const Path& entry : entries_of(folder)) {
    if (entry.filename().string().starts_with('.')) continue;
    if (is_folder(entry) && kustomization_in(entry).empty()) {
      if (!is_link(entry) && !is_file(entry / "Chart.yaml")) {
        list_resources(root, entry, resources);
      }
    } else if (is_folder(entry) || (is_yaml(entry) && content_of(entry).contains("apiVersion"))) {
      resources.push_back(entry.lexically_relative(root).string());
    }
  }
}

// All that a kustomization refers to.
class Overlay {
 public:
  Overlay(Renderer& renderer, const Source& source)
      : renderer_(renderer), tree_(renderer.tree()), source_(source) {
    visit(source.folder, source.additions);
    lines_.add_application(tree_, source.folder, source.additions, source.written_additions,
                           result_.objects.size());
  }

  Rendering render(bool is_sketch) && {
    for (std::size_t i = 0; i < result_.objects.size(); ++i) {
      std::optional<Workload> workload = workload_of(result_.objects[i]);
      if (!workload || deleted_.contains(i)) continue;
      workload->name = final_names_[i];
      result_.workloads.push_back(*std::move(workload));
    }
    std::optional<Path> tool = renderer_.tool("kustomize");
    const bool is_kubectl = !tool;
    if (is_kubectl) tool = renderer_.tool("kubectl");
    if (!needs_tool_) return unrendered();
    if (!tool) return without_tool(renderer_.absence_of("kustomize"));
    if (is_sketch) return std::move(result_);
    Result<std::vector<Record>> objects = build(*tool, is_kubectl);
    if (!objects && !result_.gaps.empty()) {
      for (auto& [folder, document] : kustomizations_) tolerate_missing_objects(folder, document);
      if (auto patched = build(*tool, is_kubectl)) objects = std::move(patched);
    }
    if (!objects) return without_tool(objects.error().message, result_.gaps.empty());
    for (Record& object : *objects) locate(object);
    result_.objects = *std::move(objects);
    return std::move(result_);
  }

 private:
  std::string command(const char* flags = "") const {
    return fmt::format("run `kubectl kustomize {}{} > rendered.yaml`, and use that file", flags,
                       tree_.quoted(source_.folder));
  }

  Rendering unrendered() {
    for (std::size_t i = 0; i < result_.objects.size(); ++i)
      lines_.attach(result_.objects[i], &result_.objects[i], i);
    return std::move(result_);
  }

  // Without patches, the sources are what runs.
  Rendering without_tool(const std::string& why, bool is_broken = false) {
    if (!has_patches_) return unrendered();
    result_.is_usable = false;
    result_.gaps.push_back(
        {fmt::format("the Kustomize overlay {} ({})", tree_.shown(source_.folder), why), command(),
         result_.workloads.size()});
    result_.gaps.back().path = tree_.shown(source_.folder);
    if (is_broken) result_.gaps.back().broken = result_.gaps.back().path;
    return std::move(result_);
  }

  void visit(const Path& folder, const Json& additions = Json::object()) {
    if (std::ranges::contains(open_, folder) || open_.size() == kMaxOverlayDepth ||
        ++visits_ > kMaxKustomizations) {
      if (std::exchange(is_endless_, true)) return;
      result_.gaps.push_back({tree_.shown(folder) + " (it includes itself, or too much)",
                              "correct the resources of its kustomization", 1});
      return;
    }
    open_.push_back(folder);
    result_.used.insert(folder);
    const Path file = kustomization_in(folder);
    const Json written = typed_document(content_of(file));
    Json document = written.is_object() ? written : Json::object();
    if (file.empty()) list_resources(folder, folder, document["resources"] = Json::array());
    if (!file.empty() && (!written.is_object() || !tree_.documents(file))) add_broken(file);
    drop_unknown_keys(file, document);
    for (const auto& [key, value] : additions.items()) {
      Json& old = document[key];
      if (old.is_array() && value.is_array()) {
        old.insert(old.end(), value.begin(), value.end());
      } else {
        old = value;
      }
    }
    const std::size_t first = result_.objects.size();
    const std::size_t remotes = remotes_;
    // The patches of a component apply to the resources of the kustomization that names it.
    const std::size_t outer_first = first_patched_;
    if (text(at(document, "kind")) != "Component") first_patched_ = first;
    accept_old_patches(document);
    add_resources(folder, document);
    add_other_files(folder, document);
    drop_plugins(folder, document);
    add_charts(folder, file, document);
    if (remotes_ > remotes) add_patched_workloads(folder, document);
    note_deleted_workloads(folder, document);
    if (!result_.gaps.empty()) note_unmatched_patches(folder, document);
    lines_.add_kustomization(tree_, folder, written, std::exchange(first_patched_, outer_first),
                             final_names_);
    for (std::size_t i = first; i < result_.objects.size(); ++i) {
      set_space(result_.objects[i], text(at(document, "namespace")), true);
      final_names_[i] =
          text(at(document, "namePrefix")) + final_names_[i] + text(at(document, "nameSuffix"));
    }
    for (const auto& [key, value] : document.items()) {
      if (value.empty()) continue;
      has_patches_ |= key.starts_with("patches") ||
                      words::is_one_of(key, {"replicas", "replacements", "transformers"});
      needs_tool_ |= !words::is_one_of(
          key, {"apiVersion", "kind", "metadata", "resources", "bases", "namespace"});
    }
    // The tool refuses a kustomization without content.
    if (!document.contains("resources") || document["resources"].empty()) {
      document["resources"] = Json::array();
      document["commonAnnotations"] = {{"chokepoint", "rendered"}};
    }
    kustomizations_[folder] = std::move(document);
    result_.used.insert(file);
    open_.pop_back();
  }

  // The tool ignores the case of keys, so it would follow references that were not checked.
  void drop_unknown_keys(const Path& file, Json& document) {
    for (auto entry = document.begin(); entry != document.end();) {
      if (is_kustomization_key(entry.key())) {
        ++entry;
        continue;
      }
      result_.gaps.push_back({fmt::format("the key {} of {}", entry.key(), tree_.shown(file)),
                              "check the spelling of that key"});
      entry = document.erase(entry);
    }
  }

  void add_broken(const Path& file) {
    Gap gap{tree_.shown(file) + " (it has no keys)", "correct that file", 1};
    if (const Result<std::vector<Record>>& documents = tree_.documents(file); !documents) {
      Error error = documents.error();
      chokepoint::Span where = error.where.value_or(chokepoint::Span{});
      where.file = tree_.shown(file);
      error.where = std::move(where);
      gap.error = std::move(error);
    }
    result_.gaps.push_back(std::move(gap));
  }

  // Whether the tool may read this file. If not, it is a gap.
  bool admit(const Path& folder, const std::string& reference, std::size_t workloads = 0) {
    const Path path = joined(folder, reference);
    const bool is_relative = Path(reference).is_relative();
    if (!is_remote(reference) && is_relative && is_file(path)) {
      // The tool loads only files below the folder, so it gets a copy there.
      Path copy = path;
      if (!is_below(path, folder) || reference.contains("..")) {
        const Path inside = Path(".chokepoint") / std::to_string(files_.size()) / path.filename();
        copy = folder / moved_[folder].try_emplace(reference, inside.string()).first->second;
      }
      files_[copy] = path;
      result_.used.insert(path);
      return true;
    }
    if (is_remote(reference)) {
      const std::string shown = public_source(reference);
      const std::string address = shown.substr(0, shown.find('?'));
      result_.gaps.push_back(
          {"the remote resource " + address, command(), workloads, is_platform_chart(address)});
      const Path file = kustomization_in(folder);
      result_.gaps.back().remote = {reference, tree_.shown(file),
                                    line_with(content_of(file), reference)};
    } else {
      result_.gaps.push_back(
          {tree_.shown(path) + " (it is missing, or outside the repository)",
           fmt::format("add that file, which the kustomization in {} names", tree_.shown(folder)),
           workloads});
      result_.gaps.back().path = tree_.shown(path);
      result_.gaps.back().broken = tree_.shown(source_.folder);
    }
    return false;
  }

  template <class Predicate>
  static void keep_entries(Json& owner, const char* key, const Predicate& is_kept) {
    if (!owner.is_object() || !owner.contains(key)) return;
    Json kept = Json::array();
    for (Json& entry : owner[key]) {
      if (is_kept(entry)) kept.push_back(std::move(entry));
    }
    owner[key] = std::move(kept);
  }

  void name_new_objects() {
    while (final_names_.size() < result_.objects.size())
      final_names_.push_back(name_of(result_.objects[final_names_.size()]));
  }

  // The published manifests of ingress-nginx are those of its chart.
  void add_resources(const Path& folder, Json& document) {
    Json charts =
        at(document, "helmCharts").is_array() ? at(document, "helmCharts") : Json::array();
    for (const char* key : {"resources", "bases", "components"}) {
      keep_entries(document, key, [&](Json& entry) {
        const std::string reference = text(entry);
        const Path path = joined(folder, reference);
        if (!is_remote(reference) && Path(reference).is_relative() &&
            !kustomization_in(path).empty()) {
          // With too many `..`, the tool would leave the copy for the files themselves.
          if (reference.contains("..")) entry = path.lexically_relative(folder).string();
          visit(path);
          return true;
        }
        if (is_remote(reference) && reference.contains("kubernetes/ingress-nginx")) {
          charts.push_back({{"name", "ingress-nginx"}, {"namespace", "ingress-nginx"}});
          return false;
        }
        remotes_ += is_remote(reference) ? 1 : 0;
        if (!admit(folder, reference, 1)) return false;
        add_manifests(tree_, path, result_);
        name_new_objects();
        return static_cast<bool>(tree_.documents(path));
      });
    }
    document["helmCharts"] = std::move(charts);
  }

  void add_other_files(const Path& folder, Json& document) {
    const auto is_admitted = [&](const Json& entry) {
      const std::string reference = text(entry.is_object() ? at(entry, "path") : entry);
      return reference.empty() || (entry.is_string() && is_inline(reference)) ||
             admit(folder, reference);
    };
    for (const char* key : {"patches", "patchesStrategicMerge", "patchesJson6902", "replacements",
                            "crds", "configurations"}) {
      keep_entries(document, key, is_admitted);
    }
    if (!is_admitted(at(document, "openapi"))) document.erase("openapi");
    for (const char* key : {"configMapGenerator", "secretGenerator"}) {
      keep_entries(document, key, [&](Json& generator) {
        if (!is_admitted(at(generator, "env"))) generator.erase("env");
        keep_entries(generator, "envs", is_admitted);
        keep_entries(generator, "files", [&](const Json& entry) {
          const std::string written = text(entry);  // KEY=PATH or PATH
          return admit(folder,
                       is_remote(written) ? written : written.substr(written.find('=') + 1));
        });
        return true;
      });
    }
  }

  // Whether these documents only configure transformers that are built into Kustomize.
  bool is_built_in(const Path& folder, const Result<std::vector<Record>>& documents) {
    return documents && !documents->empty() &&
           std::ranges::all_of(*documents, [&](const Record& one) {
             const auto is_admitted = [&](const Json& path) {
               return is_inline(text(path)) || admit(folder, text(path));
             };
             return text(at(one.value, "apiVersion")) == "builtin" &&
                    !kind_of(one).starts_with("Helm") &&
                    std::ranges::all_of(at(one.value, "path"), is_admitted) &&
                    std::ranges::all_of(at(one.value, "paths"), is_admitted);
           });
  }

  void drop_plugins(const Path& folder, Json& document) {
    document.erase("validators");
    for (const char* key : {"generators", "transformers"}) {
      keep_entries(document, key, [&](Json& entry) {
        const std::string reference = text(entry);
        const bool is_file_name = !is_inline(reference);
        if (is_file_name && !admit(folder, reference)) return false;
        if (is_built_in(folder, is_file_name ? tree_.documents(joined(folder, reference))
                                             : parse_documents(reference))) {
          if (is_file_name) return true;
          // The tool takes a text that it cannot parse as a path.
          entry = fmt::format(".chokepoint/inline-{}.yaml", generated_.size());
          generated_[folder / text(entry)] = reference;
          return true;
        }
        result_.gaps.push_back({fmt::format("the Kustomize plugins of {}", tree_.shown(folder)),
                                command("--enable-alpha-plugins ")});
        return false;
      });
    }
  }

  // The objects of charts become one more resource, so that patches apply to them.
  void add_charts(const Path& folder, const Path& file, Json& document) {
    std::vector<Record> objects;
    for (const Source& chart :
         charts_of_kustomization(tree_, file, document, command("--enable-helm "), result_)) {
      const Rendering& rendering = renderer_.render(chart);
      result_.gaps.insert(result_.gaps.end(), rendering.gaps.begin(), rendering.gaps.end());
      result_.used.insert(rendering.used.begin(), rendering.used.end());
      if (rendering.is_usable) std::ranges::copy(rendering.objects, std::back_inserter(objects));
    }
    for (const char* key : {"helmCharts", "helmChartInflationGenerator", "helmGlobals"})
      document.erase(key);
    add_generated(folder, ".chokepoint/charts.yaml", objects, document);
  }

  // A patch shows that a remote resource has this workload, and may state its replicas.
  void add_patched_workloads(const Path& folder, Json& document) {
    std::vector<Record> added;
    for (Record& patched : patched_workloads(tree_, folder, document)) {
      const auto is_it = [&](const Record& one) { return name_of(one) == name_of(patched); };
      if (!std::ranges::contains(final_names_, name_of(patched)) &&
          std::ranges::none_of(result_.objects, is_it) && std::ranges::none_of(added, is_it) &&
          !is_platform_chart(name_of(patched))) {
        added.push_back(std::move(patched));
      }
    }
    add_generated(folder, ".chokepoint/patched.yaml", added, document);
  }

  // Another unit may deploy such a workload without being a copy of this one.
  void note_deleted_workloads(const Path& folder, const Json& document) {
    for (const Record& patch : deleted_workloads(tree_, folder, document)) {
      for (std::size_t i = first_patched_; i < result_.objects.size(); ++i) {
        if (final_names_[i] == name_of(patch) && kind_of(result_.objects[i]) == kind_of(patch))
          deleted_.insert(i);
      }
    }
  }

  // A patch that names no local object may change a remote one, so the gate must list it.
  void note_unmatched_patches(const Path& folder, const Json& document) {
    for (Patch& patch : patches_of(tree_, folder, document)) {
      bool is_matched = false;
      for (std::size_t i = first_patched_; i < result_.objects.size(); ++i) {
        const Record& object = result_.objects[i];
        is_matched |= words::is_one_of(patch.kind, {"", kind_of(object)}) &&
                      words::is_one_of(patch.name, {name_of(object), final_names_[i]});
      }
      if (!is_matched) result_.gaps.back().patches.push_back(std::move(patch));
    }
  }

  void add_generated(const Path& folder, const char* name, const std::vector<Record>& objects,
                     Json& document) {
    if (objects.empty()) return;
    std::string& manifests = generated_[folder / name];
    manifests.clear();
    for (const Record& object : objects) {
      result_.objects.push_back(object);
      manifests += "---\n" + as_resource(object.value) + "\n";
    }
    name_new_objects();
    document["resources"].push_back(name);
  }

  Result<std::vector<Record>> build(const Path& tool, bool is_kubectl) const {
    Sandbox sandbox;
    for (const auto& [copy, file] : files_) sandbox.copy(file, copy);
    for (const auto& [path, content] : generated_) sandbox.write(path, content);
    for (auto [folder, document] : kustomizations_) {
      if (moved_.contains(folder)) replace_references(moved_.at(folder), document);
      sandbox.write(folder / "kustomization.yaml",
                    document.dump(1, ' ', false, Json::error_handler_t::replace));
    }
    // Kustomize's own restriction stays on: it loads no file from outside a kustomization's folder.
    const Result<std::string> output = sandbox.render(
        tool, {is_kubectl ? "kustomize" : "build", sandbox.place_of(source_.folder)});
    if (!output) {
      const std::string& reason = output.error().message;
      return Error{.message = reason.empty()
                                  ? "kustomize failed at " + place_of_error(sandbox.errors())
                                  : "kustomize failed: " + reason};
    }
    Result<std::vector<Record>> objects = parse_documents(*output);
    if (!objects) return Error{.message = "kustomize printed invalid YAML"};
    return objects;
  }

  // The last of the known files that the tool's errors name, or else the kustomization.
  std::string place_of_error(const std::string& errors) const {
    Path place = kustomization_in(source_.folder);
    std::size_t last = 0;
    for (const auto& [copy, file] : files_) {
      const std::size_t start = errors.rfind(copy.filename().string());
      if (start == std::string::npos || start + copy.filename().native().size() <= last) continue;
      last = start + copy.filename().native().size();
      place = file;
    }
    const int line = line_of_mistake(content_of(place));
    return tree_.shown(place.empty() ? source_.folder : place) +
           (line > 0 ? fmt::format(":{}", line) : "");
  }

  // Points the object to the patch that sets its replicas, or else to its source.
  void locate(Record& object) const {
    const std::string name = name_of(object);
    const Path file = kustomization_in(source_.folder);
    object.file = tree_.shown(file.empty() ? source_.folder : file);
    object.line = 0;
    const Record* found = nullptr;
    std::size_t index = 0;
    for (std::size_t i = 0; i < result_.objects.size(); ++i) {
      const Record& source = result_.objects[i];
      if (final_names_[i] != name || kind_of(source) != kind_of(object)) continue;
      if (found != nullptr && space_of(source) != space_of(object)) continue;
      found = &source;
      index = i;
      object.file = source.file;
      object.line = source.line;
    }
    lines_.attach(object, found, index);
  }

  Renderer& renderer_;
  Tree& tree_;
  const Source& source_;
  Rendering result_;
  std::vector<std::string> final_names_;  // of result_.objects, with prefixes and suffixes
  std::set<std::size_t> deleted_;         // indices of objects
  std::map<Path, Json> kustomizations_;   // as the tool gets them, by folder
  std::map<Path, Path> files_;            // that the tool gets, by their copies
  std::map<Path, std::string> generated_;
  std::map<Path, std::map<std::string, std::string>> moved_;  // references, by folder
  OverlayLines lines_;
  std::size_t first_patched_ = 0;  // of result_.objects, by the kustomization that is being visited
  std::vector<Path> open_;         // folders that are being visited
  std::size_t visits_ = 0;
  std::size_t remotes_ = 0;  // resources that were left out
  bool is_endless_ = false;
  bool needs_tool_ = false;
  bool has_patches_ = false;
};

}  // namespace

Path kustomization_in(const Path& folder) {
  for (const char* name : {"kustomization.yaml", "kustomization.yml", "Kustomization"}) {
    if (is_file(folder / name)) return folder / name;
  }
  return {};
}

Rendering render_kustomization(Renderer& renderer, const Source& source, bool is_sketch) {
  return Overlay(renderer, source).render(is_sketch);
}

}  // namespace chokepoint::import::repository
