#include "import/repository/render.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <utility>

#include "base/subprocess.h"
#include "import/files/file_kind.h"
#include "import/manifests/kinds.h"
#include "import/manifests/kubernetes.h"
#include "import/names/words.h"
#include "import/repository/tool.h"

namespace chokepoint::import::repository {
namespace {

constexpr std::size_t kMaxSubstitutedBytes = std::size_t{1} << 20U;

std::string key_of_source(const Source& source) {
  Json key = {static_cast<int>(source.format),
              source.folder.string(),
              source.space,
              source.overrides_space,
              source.release,
              source.parameters,
              source.additions,
              source.substitutes,
              source.variables};
  if (source.absent) key.push_back(source.absent->subject);
  for (const Path& file : source.files) key.push_back(file.string());
  for (const Values& values : source.values) key.push_back(values.file + "\n" + values.content);
  return key.dump(-1, ' ', false, Json::error_handler_t::replace);
}

// Flux's ${NAME} and ${NAME:=default}. An unknown name stays: its value may be in a Secret.
void substitute(Json& value, const std::map<std::string, std::string>& variables) {
  if (value.is_structured()) {
    for (Json& child : value) substitute(child, variables);
  }
  if (!value.is_string() || value.get_ref<const std::string&>().find("${") == std::string::npos) {
    return;
  }
  static const RE2 kVariable(R"((?s)(.*?)(\$\{(\w+)(:?[=-])?([^}]*)\}))");
  const std::string written = text(value);
  re2::StringPiece rest(written);
  std::string result;
  for (std::string before, whole, name, sign, fallback;
       result.size() < kMaxSubstitutedBytes &&
       RE2::Consume(&rest, kVariable, &before, &whole, &name, &sign, &fallback);) {
    const auto found = variables.find(name);
    result += before;
    result += found != variables.end() ? found->second : sign.empty() ? whole : fallback;
  }
  value = result.append(rest.data(), rest.size());
}

// Flux and Argo CD themselves, and the pods of `helm test`.
bool serves_deployment(const Record& object) {
  const Json& metadata = at(object.value, "metadata");
  const std::string whole = text(at(metadata, {"labels", "app.kubernetes.io/part-of"}));
  return ((whole == "flux" || whole == "argocd") && !group_of(object).ends_with("fluxcd.io") &&
          group_of(object) != "argoproj.io") ||
         text(at(metadata, {"annotations", "helm.sh/hook"})).starts_with("test");
}

Gap unparsed_file_gap(const std::string& file, Error error) {
  Gap gap{fmt::format("{} ({})", file, error.message), error.hint, 1};
  if (error.where && error.hint != kRenderTemplates) {
    error.where->file = file;
    gap.error = std::move(error);
  }
  if (gap.next_step.empty()) gap.next_step = "name that file too";
  return gap;
}

}  // namespace

Renderer::Renderer(Tree& tree, bool may_render) : tree_(tree), may_render_(may_render) {}

const Rendering& Renderer::render(const Source& source) {
  const auto [entry, is_new] = done_.try_emplace(key_of_source(source));
  if (is_new) entry->second = produce(source, false);
  return entry->second;
}

Rendering Renderer::sketch(const Source& source) { return produce(source, true); }

Rendering Renderer::produce(const Source& source, bool is_sketch) {
  Rendering result;
  if (source.absent) {
    result = render_absent_chart(source, *source.absent);
  } else if (source.format == Format::chart) {
    result = render_chart(*this, source, is_sketch);
  } else if (source.format == Format::kustomization) {
    result = render_kustomization(*this, source, is_sketch);
  } else {
    for (const Path& file : source.files) add_manifests(tree_, file, result);
  }
  std::erase_if(result.objects, serves_deployment);
  const bool is_counted = !result.workloads.empty();
  for (Record& object : result.objects) {
    if (source.substitutes) substitute(object.value, source.variables);
    set_space(object, source.space, source.overrides_space);
    if (is_counted) continue;
    if (std::optional<Workload> one = workload_of(object)) result.workloads.push_back(*one);
  }
  return result;
}

std::optional<Path> Renderer::tool(const std::string& name) const {
  return may_render_ ? find_on_path(name) : std::nullopt;
}

std::string Renderer::absence_of(const std::string& name) const {
  return may_render_ ? name + " is not installed" : "--no-render forbids running " + name;
}

void add_manifests(Tree& tree, const Path& file, Rendering& rendering) {
  rendering.used.insert(file);
  const Result<std::vector<Record>>& documents = tree.documents(file);
  if (documents) {
    std::ranges::copy_if(*documents, std::back_inserter(rendering.objects), is_cluster_object);
  } else if (has_importable_keys(content_of(file))) {
    rendering.gaps.push_back(unparsed_file_gap(tree.shown(file), documents.error()));
  }
}

void add_gap_if_invalid(const Tree& tree, const Path& file, std::vector<Gap>& gaps) {
  const std::string content = content_of(file);
  if (!typed_document(content).is_null()) return;
  if (const Result<std::vector<Record>> documents = parse_documents(content); !documents)
    gaps.push_back(unparsed_file_gap(tree.shown(file), documents.error()));
}

std::string kind_of(const Record& object) { return text(at(object.value, "kind")); }

std::string name_of(const Record& object) { return text(at(object.value, {"metadata", "name"})); }

std::string space_of(const Record& object) {
  return text(at(object.value, {"metadata", "namespace"}));
}

std::string group_of(const Record& object) {
  const std::string version = text(at(object.value, "apiVersion"));
  const std::size_t slash = version.find('/');
  return slash == std::string::npos ? "" : version.substr(0, slash);
}

void set_space(Record& object, const std::string& space, bool overrides) {
  const bool is_global = words::is_one_of(
      kind_of(object), {"Namespace", "Node", "PersistentVolume", "StorageClass", "IngressClass",
                        "GatewayClass", "PriorityClass", "CustomResourceDefinition"});
  if (space.empty() || is_global || !at(object.value, "metadata").is_object()) return;
  if (overrides || space_of(object).empty()) object.value["metadata"]["namespace"] = space;
}

bool is_cluster_object(const Record& object) {
  return manifests::is_kubernetes_object(object.value) &&
         !words::is_one_of(group_of(object),
                           {"skaffold", "backstage.io", "kustomize.config.k8s.io", "kpt.dev",
                            "kind.x-k8s.io", "k3d.io", "ctlptl.dev", "kubeadm.k8s.io",
                            "kubelet.config.k8s.io", "audit.k8s.io", "deploy.cloud.google.com"});
}

std::optional<Workload> workload_of(const Record& object) {
  const std::string kind = kind_of(object);
  const std::string group = group_of(object);
  const bool runs_servers =
      words::is_one_of(kind, {"Deployment", "StatefulSet", "DaemonSet", "Rollout", "CloneSet",
                              "DeploymentConfig", "ReplicationController", "HelmRelease"}) ||
      (kind == "HelmChart" && group == "helm.cattle.io") ||
      (kind == "Service" && group == "serving.knative.dev") ||
      (!group.empty() && !manifests::rows_for("operators", {.group = group, .kind = kind}).empty());
  if (!runs_servers || serves_deployment(object)) return std::nullopt;
  const Json& containers = at(object.value, {"spec", "template", "spec", "containers"});
  const bool has_image = containers.is_array() && !containers.empty();
  return Workload{name_of(object), space_of(object),
                  has_image ? image_name(text(at(containers.front(), "image"))) : "", object.file};
}

bool makes_workload(const std::string& content) {
  static const RE2 kWorkload(R"((?m)^kind: *["']?(Deployment|StatefulSet|DaemonSet|Rollout))");
  return RE2::PartialMatch(content, kWorkload);
}

std::string image_name(const std::string& image) {
  const std::string name = image.substr(image.rfind('/') + 1);
  return name.find('$') == 0 ? "" : name.substr(0, name.find_first_of(":@"));
}

}  // namespace chokepoint::import::repository
