#include "import/repository/chart_copy.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "base/result.h"
#include "import/charts/release.h"
#include "import/files/records.h"
#include "import/names/words.h"
#include "import/passes/addresses.h"
#include "import/repository/render.h"
#include "import/repository/tool.h"
#include "import/repository/tree.h"
#include "import/repository/unit.h"

namespace chokepoint::import::repository {
namespace {

constexpr int kMaxChartRepairs = 12;
constexpr const char* kHelperFile = "chart/templates/_chokepoint.tpl";

// A cluster has these, but `helm template` reports no kinds by itself.
constexpr const char* kUsualKinds =
    "--api-versions=policy/v1/PodDisruptionBudget,networking.k8s.io/v1/Ingress,"
    "autoscaling/v2/HorizontalPodAutoscaler,apps/v1/Deployment";

// Stand-ins for the helpers of library charts such as Bitnami's, by a pattern of their name.
constexpr auto kHelpers = std::to_array<std::pair<const char*, const char*>>({
    {R"(names\.dependency\.fullname)", "{{ .context.Release.Name }}-{{ .chartName }}"},
    {"fullname",
     "{{ $name := default .Chart.Name .Values.nameOverride }}{{ default (contains $name "
     ".Release.Name | ternary .Release.Name (printf \"%s-%s\" .Release.Name $name)) "
     ".Values.fullnameOverride }}"},
    {"namespace", "{{ .Release.Namespace }}"},
    {R"(\.(name|chart))", "{{ default .Chart.Name .Values.nameOverride }}"},
    {R"([lL]abels(\.standard)?)",
     "{{ $top := default . .context }}app.kubernetes.io/name: {{ $top.Chart.Name }}\n"
     "app.kubernetes.io/instance: {{ $top.Release.Name }}"},
    {R"(tplvalues\.render)",
     "{{ tpl (kindIs \"string\" .value | ternary .value (toYaml .value)) .context }}"},
    {R"(tplvalues\.merge)",
     "{{ $all := dict }}{{ range .values }}{{ if kindIs \"map\" . }}{{ $all = merge $all . }}"
     "{{ end }}{{ end }}{{ toYaml $all }}"},
    {R"(images\.image)", "{{ .imageRoot.repository }}"},
    {R"(affinities\.pods)",
     "{{ if .type }}requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: "
     "kubernetes.io/hostname, labelSelector: {matchLabels: {app.kubernetes.io/instance: "
     "{{ .context.Release.Name }} }}}]{{ end }}"},
    {R"(ingress\.backend)", "service: {name: {{ .serviceName }} }"},
    {R"(ingress\.supports\w+)", "true"},
    {R"(storage\.class)", "storageClassName: {{ default \"\" .persistence.storageClass | quote }}"},
    {"kubeVersion", "{{ .Capabilities.KubeVersion.Version }}"},
    {R"(policy\.apiVersion)", "policy/v1"},
    {R"((deployment|statefulset|daemonset)\.apiVersion)", "apps/v1"},
    {"apiVersion", "v1"},
});

bool is_template(const Path& copy) { return copy.string().contains("/templates/"); }

// These make no object that runs, and often fail.
bool is_left_out(const Path& copy) {
  // A schema changes no object, and may refer to the network.
  return copy.filename() == "values.schema.json" || copy.filename() == "NOTES.txt" ||
         (copy.string().contains("/templates/tests/") && is_yaml(copy));
}

// A placeholder for each text that only `test` has. Switches and numbers would change the design.
Json missing_texts(const Json& test, const Json& defaults) {
  Json missing = Json::object();
  if (!test.is_object()) return missing;
  for (const auto& [key, value] : test.items()) {
    const Json& known = at(defaults, key);
    if (value.is_string() && text(known).empty() && !known.is_structured()) {
      missing[key] = passes::is_address_name(key) ? Json("$UNSET") : value;
    } else if (Json inner = missing_texts(value, known); !inner.empty()) {
      missing[key] = std::move(inner);
    }
  }
  return missing;
}

}  // namespace

bool ChartCopy::has_templates() const {
  return std::ranges::any_of(files_, [](const auto& one) {
    return (is_template(one.first) && !is_left_out(one.first)) || one.first.extension() == ".tgz";
  });
}

std::string ChartCopy::text_of(const Path& copy) const {
  return rewritten_.contains(copy) ? rewritten_.at(copy) : content_of(files_.at(copy));
}

Result<std::string> ChartCopy::render(const Path& tool, const std::string& release,
                                      const Source& source) {
  Sandbox sandbox;
  for (const auto& [copy, file] : files_) {
    if (!is_left_out(copy)) sandbox.copy(file, copy);
  }
  std::vector<std::string> arguments = {"template", release, "./chart", kUsualKinds,
                                        "--values=sections.yaml"};
  if (!source.space.empty()) arguments.push_back("--namespace=" + source.space);
  for (std::size_t i = 0; i < source.values.size(); ++i) {
    const std::string name = fmt::format("values-{}.yaml", i + 1);
    sandbox.write(name, source.values[i].content);
    arguments.push_back("--values=" + name);
  }
  for (const std::string& one : source.parameters) arguments.push_back("--set=" + one);
  std::optional<Error> first;
  for (int repairs = 0;; ++repairs) {
    for (const auto& [copy, content] : rewritten_) sandbox.write(copy, content);
    sandbox.write("sections.yaml", sections_.dump());
    Result<std::string> output = sandbox.render(tool, arguments);
    if (output) return output;
    Error error = output.error();
    error.where = place_of_error(sandbox.errors(), source);
    if (!first) first = error;
    if (repairs == kMaxChartRepairs || output.error().code == Code::timed_out) return *first;
    const std::string& errors = sandbox.errors();
    if (errors.contains("no template") && define_missing_helpers()) continue;
    if ((errors.contains("execution error") &&
         (relax_checks(errors, false) || relax_checks(errors, true))) ||
        add_section(errors) || borrow_test_values()) {
      if (!lack_of_values_) lack_of_values_ = std::move(error);
    } else if (!drop_template(errors)) {
      return *first;
    }
  }
}

// Only names of known files and numbers of their lines are taken from helm's text.
std::optional<chokepoint::Span> ChartCopy::place_of_error(const std::string& errors,
                                                          const Source& source) const {
  static const RE2 kTemplate(R"(/((?:charts/[^/\s]+/)*templates/[^\s:"')]+)(?::(\d{1,6}))?)");
  static const RE2 kLayer(R"(\bvalues-(\d{1,6})\.yaml)");
  static const RE2 kDefinition(R"(\b((?:values|Chart|requirements)\.yaml))");
  std::string name;
  if (std::string line;
      RE2::PartialMatch(errors, kTemplate, &name, &line) && files_.contains(Path("chart") / name)) {
    const Path& file = files_.at(Path("chart") / name);
    const int number = line.empty() ? 0 : std::stoi(line);
    const bool exists = number <= std::ranges::count(content_of(file), '\n') + 1;
    return chokepoint::Span{.file = file.string(), .line = exists ? number : 0};
  }
  if (std::size_t layer = 0;
      RE2::PartialMatch(errors, kLayer, &layer) && layer > 0 && layer <= source.values.size()) {
    const Values& values = source.values[layer - 1];
    return chokepoint::Span{
        .file = values.file,
        .line = values.line > 0 ? static_cast<int>(values.line) : line_of_mistake(values.content)};
  }
  if (!RE2::PartialMatch(errors, kDefinition, &name)) return std::nullopt;
  // It may be the file of a subchart.
  for (const auto& [copy, file] : files_) {
    const int line = copy.filename() == name ? line_of_mistake(content_of(file)) : 0;
    if (line > 0) return chokepoint::Span{.file = file.string(), .line = line};
  }
  return chokepoint::Span{.file = (source.folder / name).string()};
}

bool ChartCopy::define_missing_helpers() {
  if (missing_.empty() || rewritten_.contains(kHelperFile)) return false;
  static const RE2 kHelper(R"re(\b(define|include|template)\s+"([\w./-]+)")re");
  std::set<std::string> used;
  std::set<std::string> defined;
  for (const auto& [copy, file] : files_) {
    if (!is_template(copy) && copy.filename() != "values.yaml") continue;
    const std::string content = text_of(copy);
    re2::StringPiece rest(content);
    for (std::string verb, name; RE2::FindAndConsume(&rest, kHelper, &verb, &name);)
      (verb == "define" ? defined : used).insert(name);
  }
  std::string& helpers = rewritten_[kHelperFile];
  for (const std::string& name : used) {
    if (defined.contains(name) || name.contains('/')) continue;
    const auto* const known = std::ranges::find_if(kHelpers, [&](const auto& one) {
      return RE2::PartialMatch(name, fmt::format("(?:{})$", one.first));
    });
    std::string body = known == kHelpers.end() ? "" : known->second;
    const std::string owner = name.substr(0, name.find('.'));
    if (name.ends_with("fullname") && owner != "common" && missing_.contains(owner))
      body = "{{ .Release.Name }}-" + owner;
    helpers += "{{ define \"" + name + "\" }}" + body + "{{ end }}\n";
  }
  return true;
}

// A required value that is missing becomes a placeholder, and `fail` prints nothing. The
// placeholder would also replace false and 0, so the checks of helpers' arguments stay unless `all`
// is set.
bool ChartCopy::relax_checks(const std::string& errors, bool all) {
  static const RE2 kCheck(R"re((required\s+"((?:[^"\\]|\\.)+)")(\s+\(?\$?\w*\.Values)?)re");
  static const RE2 kWithText(R"re((\{\{-?|[|(=])(\s*)required\s+(?:"(?:[^"\\]|\\.)*"|`[^`]*`))re");
  static const RE2 kRequired(R"((\{\{-?|[|(=])(\s*)required(\s+[($]))");
  static const RE2 kFail(R"((\{\{-?|[|(])(\s*)fail([\s)}]))");
  bool has_changed = false;
  for (const auto& [copy, file] : files_) {
    if (!is_template(copy) || is_left_out(copy)) continue;
    std::string content = text_of(copy);
    int changes = RE2::GlobalReplace(&content, kFail, R"(\1\2and ""\3)");
    const std::string written = content;
    re2::StringPiece rest(written);
    for (std::string check, message, value;
         RE2::FindAndConsume(&rest, kCheck, &check, &message, &value);) {
      if (value.empty() && !errors.contains(message)) continue;
      const std::size_t start = content.find(check);
      if (start == std::string::npos) continue;
      content.replace(start, check.size(), R"(default "$UNSET")");
      ++changes;
    }
    if (all) {
      changes += RE2::GlobalReplace(&content, kWithText, R"(\1\2default "$UNSET")");
      changes += RE2::GlobalReplace(&content, kRequired, R"(\1\2default\3)");
    }
    if (changes == 0) continue;
    rewritten_[copy] = std::move(content);
    has_changed = true;
  }
  return has_changed;
}

// A template has looked into a section that no values have.
bool ChartCopy::add_section(const std::string& errors) {
  static const RE2 kNoSection(R"(\.Values\.((?:\w+\.){1,16})\w+>:\s+nil pointer)");
  std::string path;
  if (!RE2::PartialMatch(errors, kNoSection, &path)) return false;
  const charts::Keys keys = charts::split_at_dots(path);
  if (charts::value_at(sections_, keys).is_object()) return false;
  charts::merge_values(sections_, nested_below(keys, Json::object()));
  return true;
}

// The chart's own tests must give it all that it requires.
bool ChartCopy::borrow_test_values() {
  if (std::exchange(has_borrowed_, true) || !files_.contains("chart/values.yaml")) return false;
  std::vector<Path> tests;
  for (const auto& [copy, file] : files_) {
    if (copy.parent_path() == "chart/ci" && is_yaml(copy)) tests.push_back(copy);
  }
  if (tests.empty()) return false;
  const Path test = std::ranges::min(tests, {}, [](const Path& one) {
    const std::string name = one.filename().string();
    return std::tuple(!words::has_word(name, {"default", "basic"}),
                      !words::has_word(name, {"minimal"}), name.size());
  });
  const Json borrowed =
      missing_texts(typed_document(text_of(test)), typed_document(text_of("chart/values.yaml")));
  charts::merge_values(sections_, borrowed);
  return !borrowed.empty();
}

bool ChartCopy::drop_template(const std::string& errors) {
  static const RE2 kTemplate(R"(/((?:charts/[^/\s]+/)*templates/[^\s:"')]+))");
  re2::StringPiece rest(errors);
  for (std::string name; RE2::FindAndConsume(&rest, kTemplate, &name);) {
    const Path copy = Path("chart") / name;
    if (copy.filename().string().starts_with('_') || !files_.contains(copy) ||
        text_of(copy).empty()) {
      continue;
    }
    rewritten_[copy] = "";
    failed_.push_back(files_.at(copy));
    return true;
  }
  return false;
}

}  // namespace chokepoint::import::repository
