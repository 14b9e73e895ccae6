// Helm. The tool gets a copy of the chart with its local dependencies, so it downloads nothing.
#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <ranges>
#include <sstream>
#include <utility>

#include "base/shell.h"
#include "import/charts/release.h"
#include "import/facts.h"
#include "import/files/encrypted.h"
#include "import/names/words.h"
#include "import/repository/chart_copy.h"
#include "import/repository/chart_lines.h"
#include "import/repository/render.h"
#include "scenarios/model/products.h"

namespace chokepoint::import::repository {
namespace {

constexpr std::size_t kMaxChartFiles = 20'000;
constexpr std::uintmax_t kMaxChartFileBytes = std::uintmax_t{5} << 20U;  // Helm's own limit
constexpr int kMaxChartDepth = 8;
constexpr std::size_t kMaxReleaseName = 53;

using charts::split_at_dots;

Json value_in(const std::string& content, const std::vector<std::string>& keys) {
  const Json document = typed_document(content);
  return charts::value_at(document, keys);
}

// The name of the workload in a template: what is left of its name without placeholders, or else
// that of its file or its release.
std::string guessed_name(const Path& file, const std::string& content, const std::string& release) {
  static const RE2 kName(R"((?m)^  name: *(.*)$)");
  static const RE2 kNoise(R"(\{\{.*?\}\}|["'\r])");
  std::string name;
  RE2::PartialMatch(content, kName, &name);
  RE2::GlobalReplace(&name, kNoise, "");
  if (!split_words(name).empty()) return name;
  for (const std::string& word : split_words(file.stem().string())) {
    if (!words::is_one_of(word, {"deployment", "deploy", "dep", "statefulset", "daemonset"})) {
      name += "-" + word;
    }
  }
  return release + name;
}

class Chart {
 public:
  Chart(Renderer& renderer, const Source& source)
      : renderer_(renderer), tree_(renderer.tree()), source_(source) {
    layers_.push_back({.content = content_of(source.folder / "values.yaml"),
                       .file = tree_.shown(source.folder / "values.yaml"),
                       .is_default = true});
    layers_.insert(layers_.end(), source.values.begin(), source.values.end());
    release_ = source.release;
    if (release_.empty()) {
      release_ = text(at(typed_document(content_of(source.folder / "Chart.yaml")), "name"));
    }
    release_ = plain_name(release_.substr(0, kMaxReleaseName));
    add_chart(source.folder, "chart", {}, 0);
  }

  Rendering render(bool is_sketch) && {
    const std::optional<Path> tool = renderer_.tool("helm");
    if (!refusal_.empty()) return unread(refusal_);
    const bool needs_tool = missing_.empty() || copy_.has_templates();
    if (needs_tool && !tool) return unread(renderer_.absence_of("helm"));
    if (tool && needs_tool && !is_sketch) {
      const auto is_unreadable = [](const Values& one) { return is_locked_file(one.file); };
      if (std::ranges::any_of(layers_, is_unreadable))
        return unread("its values are unknown", true);
      Result<std::vector<Record>> objects = run(*tool);
      if (!objects) return unread("helm failed" + described(objects.error()), true);
      result_.objects = *std::move(objects);
      result_.workloads.clear();
      add_workloads(result_.objects);
      report_repairs();
    }
    add_missing_dependencies();
    blame_encrypted_values();
    return std::move(result_);
  }

 private:
  // Helm's own errors do not show this cause.
  void blame_encrypted_values() {
    const auto has_failed = [](const Gap& gap) { return !gap.path.empty() || !gap.broken.empty(); };
    if (std::ranges::none_of(result_.gaps, has_failed)) return;
    for (const Values& values : layers_) {
      if (values.line > 0 || !is_encrypted(values.file)) continue;
      for (Gap& gap : result_.gaps) {
        if (has_failed(gap)) gap.next_step = kDecrypt;
      }
      result_.gaps.insert(result_.gaps.begin(),
                          {.text = fmt::format("{} ({})", values.file, kEncrypted),
                           .next_step = kDecrypt,
                           .is_harmless = is_platform_chart(release_),
                           .path = values.file});
    }
  }

  void add_workloads(const std::vector<Record>& objects) {
    for (const Record& object : objects) {
      if (auto workload = workload_of(object)) result_.workloads.push_back(*std::move(workload));
    }
  }

  // The place of helm's error, and any reason that is not in helm's own words.
  std::string described(const Error& error) const {
    std::string text;
    if (error.where) {
      const Path file = error.where->file;
      text = " at " + (file.is_absolute() ? tree_.shown(file) : file.string());
      if (error.where->line > 0) text += fmt::format(":{}", error.where->line);
    }
    return error.message.empty() ? text : text + ": " + error.message;
  }

  std::string template_command() const {
    std::string command = "helm template " + tree_.quoted(source_.folder);
    for (const Values& values : source_.values) {
      if (values.line == 0) command += " --values " + shell_quoted(values.file);
    }
    return command;
  }

  // Of the last gap. A chart may only lack its dependencies.
  void mark_failure(const Path& path) {
    if (!path.empty()) result_.gaps.back().path = tree_.shown(path);
    if (missing_.empty()) result_.gaps.back().broken = tree_.shown(source_.folder);
  }

  void report_repairs() {
    const std::string step = fmt::format(
        "add the values that the chart requires with --values FILE; `{}` shows the error",
        template_command());
    const bool is_harmless = is_platform_chart(release_);
    for (const Path& file : copy_.failed_templates()) {
      result_.gaps.push_back({tree_.shown(file) + " (helm fails on it)",
                              missing_.empty() ? step : fmt::format("run `{}`", download_command()),
                              makes_workload(content_of(file)) ? 1U : 0U, is_harmless});
      mark_failure(file);
    }
    if (const std::optional<Error>& lack = copy_.lack_of_values()) {
      result_.gaps.push_back({fmt::format("values that the Helm chart {} requires (helm failed{})",
                                          tree_.shown(source_.folder), described(*lack)),
                              step, 0, is_harmless});
      mark_failure({});
    }
  }

  void add_missing_dependencies() {
    const Source values{.release = release_,
                        .values = layers_,
                        .parameters = source_.parameters,
                        .parameter_lines = source_.parameter_lines,
                        .own_values = source_.own_values};
    const bool has_workloads = !result_.workloads.empty();
    for (AbsentChart chart : missing_) {
      chart.next_step = fmt::format("run `{}`", download_command());
      // A library makes the objects of the chart itself, from the values at the top.
      if (chart.name == "common" && chart.scope.size() == 1 && !has_workloads) {
        const bool is_template =
            chart.address.contains("bjw-s") || chart.address.contains("k8s-at-home");
        chart.name = is_template ? "app-template" : release_;
        chart.scope.clear();
      }
      Rendering stated = render_absent_chart(values, chart);
      for (Gap& gap : stated.gaps) {
        gap.is_harmless |= stated.objects.empty() && is_platform_chart(release_);
        if (gap.workloads > 0 && !gap.is_harmless)
          result_.workloads.push_back({.name = release_ + "-" + chart.name});
        result_.gaps.push_back(std::move(gap));
      }
      add_workloads(stated.objects);
      std::ranges::move(stated.objects, std::back_inserter(result_.objects));
    }
  }

  std::string download_command() const {
    std::string command;
    for (const Path& folder : incomplete_) {
      command +=
          (command.empty() ? "" : " && ") + ("helm dependency update " + tree_.quoted(folder));
    }
    return command;
  }

  Rendering unread(const std::string& why, bool has_run = false) {
    const std::string command = template_command();
    std::string step = fmt::format("run `{}{}{} > rendered.yaml`, and use that file",
                                   download_command(), missing_.empty() ? "" : " && ", command);
    if (has_run) {
      step = missing_.empty()
                 ? fmt::format("make `{}` work; add values that it requires with --values FILE",
                               command)
                 : fmt::format("run `{} && {}`", download_command(), command);
    }
    for (const AbsentChart& chart : missing_) {
      if (!is_platform_chart(chart.name))
        result_.workloads.push_back({.name = release_ + "-" + chart.name});
    }
    result_.is_usable = false;
    result_.gaps.push_back({fmt::format("the Helm chart {} ({})", tree_.shown(source_.folder), why),
                            step, std::max<std::size_t>(1, result_.workloads.size()),
                            is_platform_chart(release_)});
    result_.gaps.back().path = tree_.shown(source_.folder);
    if (has_run) mark_failure(source_.folder);
    if (has_run) blame_encrypted_values();
    return std::move(result_);
  }

  // Whether the values leave a dependency on. `scope` is the path of its parent's values.
  bool is_enabled(const Json& dependency, const Path& parent,
                  const std::vector<std::string>& scope) const {
    const auto flag_in = [](const std::string& content, const std::vector<std::string>& keys) {
      const Json value = value_in(content, keys);
      return value.is_boolean() ? std::optional(value.get<bool>()) : std::nullopt;
    };
    std::string conditions = text(at(dependency, "condition"));
    std::ranges::replace(conditions, ',', ' ');
    for (const Json& tag : at(dependency, "tags")) conditions += " tags." + text(tag);
    std::istringstream paths(conditions);
    for (std::string path; paths >> path;) {
      for (const std::string& parameter : std::views::reverse(source_.parameters)) {
        if (scope.empty() && parameter.starts_with(path + "="))
          return !parameter.ends_with("false");
      }
      const std::vector<std::string> keys = split_at_dots(path);
      std::vector<std::string> scoped = scope;
      scoped.insert(scoped.end(), keys.begin(), keys.end());
      for (const Values& layer : std::views::reverse(layers_)) {
        if (const std::optional<bool> flag = flag_in(layer.content, scoped)) return *flag;
      }
      if (const auto flag = flag_in(content_of(parent / "values.yaml"), keys)) return *flag;
    }
    return true;
  }

  static bool is_downloaded(const Path& folder, const std::string& name) {
    return std::ranges::any_of(entries_of(folder / "charts"), [&](const Path& entry) {
      static const RE2 kVersion(R"(-v?\d.*\.tgz)");
      const std::string file = entry.filename().string();
      if (is_folder(entry)) {
        return text(at(typed_document(content_of(entry / "Chart.yaml")), "name")) == name;
      }
      return file.starts_with(name) && RE2::FullMatch(file.substr(name.size()), kVersion);
    });
  }

  // `copy` is its folder in the sandbox.
  void add_chart(const Path& folder, const Path& copy, const std::vector<std::string>& scope,
                 int depth) {
    if (depth == kMaxChartDepth) refusal_ = "its dependencies form a circle";
    if (!refusal_.empty()) return;
    result_.used.insert(folder);
    add_files(folder, copy);
    const char* list = is_file(folder / "requirements.yaml") ? "requirements.yaml" : "Chart.yaml";
    Json document = typed_document(content_of(folder / list));
    Json kept = Json::array();
    for (const Json& dependency : at(document, "dependencies")) {
      const std::string name = text(at(dependency, "name"));
      const std::string address = text(at(dependency, "repository"));
      const Path local = joined(folder, address.substr(std::min<std::size_t>(address.size(), 7)));
      const bool is_local = address.starts_with("file://") && is_file(local / "Chart.yaml");
      if (is_local) result_.used.insert(local);
      std::vector<std::string> inner = scope;
      inner.push_back(text(at(dependency, dependency.contains("alias") ? "alias" : "name")));
      if (is_downloaded(folder, name)) {
        kept.push_back(dependency);
      } else if (is_local) {
        folders_[inner.back()] = local;
        const std::size_t known = missing_.size();
        add_chart(local, copy / "charts" / plain_name(name), inner, depth + 1);
        if (!is_enabled(dependency, folder, scope)) missing_.resize(known);
        if (missing_.size() > known) add_defaults(local / "values.yaml", inner);
        kept.push_back(dependency);
      } else if (is_enabled(dependency, folder, scope)) {
        missing_.push_back({.name = name,
                            .address = address,
                            .version = text(at(dependency, "version")),
                            .scope = inner,
                            .file = tree_.shown(folder / list),
                            .line = line_with(content_of(folder / list), "name: " + name),
                            .subject = fmt::format("the chart {}, on which {} depends", name,
                                                   tree_.shown(source_.folder))});
        copy_.add_missing_dependency(name);
        // An empty chart stands in for it, since templates may look at .Subcharts.
        Json empty = {{"name", name}, {"version", "0.0.0"}};
        kept.push_back(empty);
        if (dependency.contains("alias")) kept.back()["alias"] = at(dependency, "alias");
        empty["apiVersion"] = "v2";
        copy_.rewrite(copy / "charts" / plain_name(name) / "Chart.yaml",
                      empty.dump(1, ' ', false, Json::error_handler_t::replace));
        incomplete_.insert(folder);
      }
    }
    if (at(document, "dependencies").empty() || kept == at(document, "dependencies")) return;
    document["dependencies"] = std::move(kept);
    copy_.rewrite(copy / list, document.dump(1, ' ', false, Json::error_handler_t::replace));
  }

  // The values of a subchart, for its own dependencies.
  void add_defaults(const Path& file, const std::vector<std::string>& scope) {
    add_gap_if_invalid(tree_, file, result_.gaps);
    const Json values = nested_below(scope, typed_document(content_of(file)));
    layers_.insert(layers_.begin(), {values.dump(1, ' ', false, Json::error_handler_t::replace),
                                     tree_.shown(file),
                                     0,
                                     {},
                                     scope,
                                     true});
  }

  void add_files(const Path& folder, const Path& copy, int links = 0) {
    for (const Path& entry : entries_of(folder)) {
      const std::string name = entry.filename().string();
      if ((name.starts_with('.') && name != ".helmignore") || name == "node_modules") continue;
      const bool is_linked = is_link(entry);
      if (is_linked && !admits(entry)) {
        refusal_ = tree_.shown(entry) + " leads out of the repository";
      }
      if (++entries_ > kMaxChartFiles || links == kMaxChartDepth)
        refusal_ = "it has too many files";
      if (!refusal_.empty()) return;
      if (is_folder(entry)) add_files(entry, copy / name, links + (is_linked ? 1 : 0));
      std::error_code error;
      if (!is_file(entry) || std::filesystem::file_size(entry, error) > kMaxChartFileBytes)
        continue;
      copy_.add_file(entry, copy / name);
      if (!is_yaml(entry) || !copy.string().contains("/templates")) continue;
      const std::string content = content_of(entry);
      if (makes_workload(content)) {
        result_.workloads.push_back({.name = guessed_name(entry, content, release_)});
      }
      result_.may_have_applications |=
          content.contains("argoproj.io/") || content.contains("toolkit.fluxcd.io/");
    }
  }

  Result<std::vector<Record>> run(const Path& tool) {
    const Result<std::string> output = copy_.render(tool, release_, source_);
    if (!output) return output.error();
    const auto lines = std::make_shared<ChartLines>(copy_, tool, release_, source_);
    lines->values().add_defaults(tree_.shown(source_.folder / "values.yaml"), {});
    // Each part begins with the name of its template.
    constexpr std::string_view kStart = "---\n# Source: ";
    std::vector<Record> objects;
    for (std::size_t begin = 0, end = 0; begin < output->size(); begin = end) {
      end = std::min(output->find(fmt::format("\n{}", kStart), begin), output->size() - 1) + 1;
      const std::string part = output->substr(begin, end - begin);
      Result<std::vector<Record>> records = parse_documents(part);
      const std::string rest = part.starts_with(kStart) ? part.substr(kStart.size()) : "";
      if (!records && rest.empty()) return Error{.message = "it printed invalid YAML"};
      if (!records) {
        result_.gaps.push_back(
            {fmt::format("what the template {} makes ({})", rest.substr(0, rest.find('\n')),
                         records.error().message),
             "correct that template", makes_workload(part) ? 1U : 0U, is_platform_chart(release_)});
        mark_failure({});
        continue;
      }
      for (Record& object : *records) {
        locate(object, rest.substr(0, rest.find('\n')), *lines);
        if (is_cluster_object(object)) objects.push_back(std::move(object));
      }
    }
    return objects;
  }

  // Points the object to the value that sets its replicas, or else to its template.
  // `printed` is "shop/charts/db/templates/pods.yaml".
  void locate(Record& object, const std::string& printed, ChartLines& lines) const {
    Path file = source_.folder;
    std::vector<std::string> scope;  // of the subchart's values
    bool is_subchart = false;
    for (const Path& segment : Path(printed.substr(printed.find('/') + 1))) {
      const auto local = is_subchart ? folders_.find(segment.string()) : folders_.end();
      file = local == folders_.end() ? file / segment : local->second;
      if (is_subchart) {
        scope.push_back(segment.string());
        lines.values().add_defaults(tree_.shown(file / "values.yaml"), scope);
      }
      is_subchart = segment == "charts";
    }
    const std::string content = content_of(file);
    object.file = tree_.shown(content.empty() ? source_.folder / "Chart.yaml" : file);
    object.line = line_with(content, "kind: " + kind_of(object));
    lines.attach(object, scope);
  }

  Renderer& renderer_;
  Tree& tree_;
  const Source& source_;
  Rendering result_;
  std::string release_;
  std::vector<Values> layers_;  // with the chart's own
  ChartCopy copy_;
  std::map<std::string, Path> folders_;  // of local dependencies
  std::vector<AbsentChart> missing_;     // dependencies
  std::set<Path> incomplete_;            // the charts that lack them
  std::size_t entries_ = 0;
  std::string refusal_;
};

}  // namespace

Rendering render_chart(Renderer& renderer, const Source& source, bool is_sketch) {
  return Chart(renderer, source).render(is_sketch);
}

bool is_platform_chart(const std::string& name) {
  for (const Product* product : {&product_named(key_of(name)), &product_in(name)}) {
    const ProductRole role = product->role;
    if (role == ProductRole::telemetry || role == ProductRole::load) return true;
    if (role == ProductRole::platform) return true;
  }
  return words::has_word(
             name,
             {"crd",           "crds",        "exporter", "flux",       "flux2",      "argocd",
              "renovate",      "descheduler", "kured",    "operator",   "plugin",     "alerts",
              "monitoring",    "logging",     "logs",     "metrics",    "snapshot",   "reflector",
              "replicator",    "volsync",     "spegel",   "falco",      "goldilocks", "vpa",
              "crossplane",    "runner",      "runners",  "dashboards", "thanos",     "alloy",
              "opentelemetry", "kubecost",    "opencost", "gpu"}) ||
         words::is_one_of(name,
                          {"argo-cd", "argo-rollouts", "cloudnative-pg", "node-feature-discovery",
                           "node-problem-detector", "trust-manager", "system-upgrade-controller"});
}

}  // namespace chokepoint::import::repository
