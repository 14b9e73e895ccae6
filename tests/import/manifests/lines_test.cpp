// The lines of facts, and the slots for patches. Each fixture also obeys a law: a quoted line is in
// its file, and another value there changes its fact. CHOKEPOINT_LINES_OF=FOLDER tries the law on a
// copy of any folder.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gmock/gmock.h>

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <random>
#include <regex>
#include <string>
#include <vector>

#include "base/subprocess.h"
#include "import/draft/draft.h"
#include "import/patch/yaml_edit.h"
#include "import/paths.h"
#include "import/repository/tool.h"
#include "scenarios/text/yaml_editor.h"

namespace chokepoint::import {
namespace {

using testing::HasSubstr;

std::string content_at(const std::string& file) {
  std::ifstream input(file, std::ios::binary);
  return {std::istreambuf_iterator<char>(input), {}};
}

void store(const std::filesystem::path& file, const std::string& content) {
  if (file.has_parent_path()) std::filesystem::create_directories(file.parent_path());
  std::ofstream(file, std::ios::binary) << content;
}

std::string deployment(const std::string& name, const std::string& count,
                       const std::string& container = "") {
  return "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: " + name + "\nspec:\n" +
         (count.empty() ? "" : "  replicas: " + count + "\n") +
         "  template:\n    spec:\n      containers:\n        - name: main\n          image: x/" +
         "app\n" + container;
}

class SourceLines : public testing::Test {
 protected:
  void SetUp() override {
    std::filesystem::create_directories(folder_.place_of("repo"));
    std::filesystem::current_path(folder_.place_of("repo"));
  }
  void TearDown() override { std::filesystem::current_path(before_); }

  static bool has_tools() { return find_on_path("helm") && find_on_path("kustomize"); }

  static Facts imported() {
    Result<Imported> read = read_paths({"."}, {});
    EXPECT_TRUE(read) << (read ? "" : read.error().message);
    if (!read) return {};
    settle(read->facts);
    return std::move(read->facts);
  }

  // The field "needs.NAME" is a call.
  static std::map<std::string, Fact> facts_of(const Component& component) {
    std::map<std::string, Fact> all = component.fields;
    for (const auto& [field, lines] : component.omitted)
      all.try_emplace(field, Fact{.value = "", .lines = lines});
    for (const auto& [callee, call] : component.calls) all["needs." + callee] = call.seen;
    return all;
  }

  static Fact fact_in(const Facts& facts, const std::string& name, const std::string& field) {
    return facts.components.contains(name) ? facts_of(facts.components.at(name))[field] : Fact();
  }

  // Such as "values.yaml:5 replicaCount=8".
  std::string first(const std::string& name, const std::string& field = "replicas") const {
    const Lines lines = fact_in(facts_, name, field).lines;
    return lines.empty() ? "" : described(lines.front());
  }

  static std::string described(const Line& line) {
    return fmt::format(
        "{}:{}{}{}{}", line.file, line.line, line.setting.empty() ? "" : " " + line.setting,
        line.value.empty() ? "" : "=" + line.value, line.is_default ? " default" : "");
  }

  // The file that a patch for 5 replicas changes, and its new text.
  std::string patched(const std::string& name) const {
    const Slot slot = fact_in(facts_, name, "replicas").lines.at(0).slot;
    const Result<std::string> text = with_yaml_value(content_at(slot.file), slot, "5");
    return text ? slot.file + "\n" + *text : "no patch";
  }

  static Facts imported_with(const std::string& file, const std::string& content) {
    const std::string original = content_at(file);
    store(file, content);
    Facts facts = imported();
    store(file, original);
    return facts;
  }

  static std::string with_line(const Line& line, const std::string& pattern,
                               const std::string& to) {
    std::vector<std::string> lines = split_lines(content_at(line.file));
    lines[line.line - 1] = std::regex_replace(lines[line.line - 1], std::regex(pattern), to);
    std::string text;
    for (const std::string& one : lines) text += one;
    return text;
  }

  void check_count(const std::string& name, const Fact& fact) {
    const Line& line = fact.lines.front();
    if (line.value.empty()) return;
    const std::string other = std::to_string(std::stoi(line.value) + 1 + random_() % 2);
    const auto expect_change = [&](const std::string& file, const std::string& content) {
      const Facts changed = imported_with(file, content);
      const Fact now = fact_in(changed, name, "replicas");
      ASSERT_FALSE(now.lines.empty()) << content;
      EXPECT_EQ(now.lines.front().value, other) << content;
      EXPECT_TRUE(now.value != fact.value || fact_in(changed, name, "standby").value != "");
      ++changes_;
    };
    if (!line.is_default)
      expect_change(line.file, with_line(line, "\\b" + line.value + "\\b", other));
    if (line.slot.format == Slot::Format::none) return;
    const Result<std::string> text = with_yaml_value(content_at(line.slot.file), line.slot, other);
    ASSERT_TRUE(text) << line.slot.file;
    expect_change(line.slot.file, *text);
  }

  // Without the callee's name in that line, the call is gone or rests on another line.
  void check_call(const std::string& name, const std::string& callee, const Line& line) {
    const std::string text = with_line(line, "([./=@\"' ])" + callee + "\\b", "$1elsewhere");
    if (text == content_at(line.file)) return;
    const Lines now = fact_in(imported_with(line.file, text), name, "needs." + callee).lines;
    EXPECT_TRUE(now.empty() || now.front() != line);
    ++changes_;
  }

  void check_law(bool prints = false) {
    facts_ = imported();
    for (const auto& [name, component] : facts_.components) {
      for (const auto& [field, fact] : facts_of(component)) {
        SCOPED_TRACE(name + " " + field);
        EXPECT_LE(fact.lines.size(), 3U);
        for (const Line& line : fact.lines) {
          if (prints) {
            fmt::print("{} {}: {} ({}) -> {}:{} {}\n", name, field, described(line), line.meaning,
                       line.slot.file, line.slot.line, fmt::join(line.slot.keys, "/"));
          }
          const std::vector<std::string> lines = split_lines(content_at(line.file));
          ASSERT_LE(line.line, lines.size()) << line.file;
          if (line.is_default || line.line == 0) continue;
          EXPECT_THAT(lines[line.line - 1], HasSubstr(line.setting)) << described(line);
          EXPECT_THAT(lines[line.line - 1], HasSubstr(line.value)) << described(line);
        }
        if (fact.lines.empty() || fact.witness < Witness::ordered || fact.lines[0].line == 0)
          continue;
        if (field == "replicas") check_count(name, fact);
        if (field.starts_with("needs.")) check_call(name, field.substr(6), fact.lines.front());
      }
    }
    if (prints) fmt::print("{} values were changed\n", changes_);
  }

 private:
  std::filesystem::path before_ = std::filesystem::current_path();
  repository::Sandbox folder_;
  Facts facts_;
  std::mt19937 random_{1};
  int changes_ = 0;
};

TEST_F(SourceLines, Manifests) {
  store("a.yaml", "\uFEFF" + std::regex_replace(deployment("web", "2 # two", R"(          env:
            - name: DB_HOST
              value: db-rw
          volumeMounts: [{name: conf, mountPath: /etc/app}]
      volumes: [{name: conf, configMap: {name: conf}}]
)"),
                                                std::regex("\n"), "\r\n"));
  store("b.yaml", deployment("api", "") + "---\n" + deployment("scaled", "9") + R"(---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: scaled},
 spec: {scaleTargetRef: {name: scaled}, maxReplicas: 9}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db}
spec: {instances: 1}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data:
  app.conf: |
    # api is near
    url = http://api:8080
)");
  check_law();
  EXPECT_EQ(first("web"), "a.yaml:6 replicas=2");
  EXPECT_EQ(first("api"), "b.yaml:1 replicas=1 default");
  EXPECT_EQ(first("scaled"), "b.yaml:24 minReplicas=1 default");
  EXPECT_EQ(first("db"), "b.yaml:30 instances=1");
  EXPECT_EQ(first("web", "needs.db"), "a.yaml:14 value");
  EXPECT_EQ(first("web", "needs.api"), "b.yaml:38");
  EXPECT_THAT(patched("web"), HasSubstr("spec:\r\n  replicas: 5 # two\r\n"));
  EXPECT_THAT(patched("api"), HasSubstr("spec:\n  replicas: 5\n  template"));
  EXPECT_THAT(patched("scaled"), HasSubstr("{name: scaled}, minReplicas: 5, maxReplicas: 9}}"));
}

TEST_F(SourceLines, Compose) {
  store("compose.yaml", R"(services:
  web:
    image: x/web
    ports: ["80:80"]
    env_file: web.env
    deploy: {replicas: 2}
    environment:
      - API_URL=http://api:80
    depends_on:
      - cache
  api: {image: x/api}
  cache: {image: redis}
  db: {image: postgres}
)");
  store("compose.override.yaml", "services:\n  web:\n    deploy:\n      replicas: 3\n");
  store("web.env", "# the database\nDB_HOST=db\n");
  check_law();
  EXPECT_EQ(first("web"), "compose.override.yaml:4 replicas=3");
  EXPECT_EQ(first("api"), "compose.yaml:11 replicas=1 default");
  EXPECT_EQ(first("web", "needs.api"), "compose.yaml:8 API_URL");
  EXPECT_EQ(first("web", "needs.cache"), "compose.yaml:10 cache");
  EXPECT_EQ(first("web", "needs.db"), "web.env:2 DB_HOST");
}

TEST_F(SourceLines, Overlays) {
  if (!has_tools()) GTEST_SKIP() << "helm or kustomize is missing";
  store("base/kustomization.yaml", "resources: [all.yaml]\n");
  std::string all = deployment("web", "1", "          envFrom: [{configMapRef: {name: conf}}]\n");
  for (const char* name : {"listed", "merged", "operated"}) all += "---\n" + deployment(name, "1");
  store("base/all.yaml", all + R"(---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: db}
spec: {instances: 1}
)");
  store("overlays/prod/merged.yaml", deployment("merged", "1"));
  store("overlays/prod/kustomization.yaml", R"(resources: [../../base]
replicas:
- name: listed
  count: 1
patches:
- path: merged.yaml
- target: {kind: Deployment, name: oper.*}
  patch: |-
    - op: replace
      path: /spec/replicas
      value: 1
configMapGenerator:
- name: conf
  literals:
  - DB_HOST=db-rw
)");
  check_law();
  EXPECT_EQ(first("web"), "base/all.yaml:6 replicas=1");
  EXPECT_EQ(first("listed"), "overlays/prod/kustomization.yaml:4 count=1");
  EXPECT_EQ(first("merged"), "overlays/prod/merged.yaml:6 replicas=1");
  EXPECT_EQ(first("operated"), "overlays/prod/kustomization.yaml:11 value=1");
  EXPECT_EQ(first("web", "needs.db"), "overlays/prod/kustomization.yaml:15 DB_HOST");
  EXPECT_THAT(patched("web"), HasSubstr("  count: 1\n- name: web\n  count: 5\npatches:"));
  EXPECT_THAT(patched("db"), HasSubstr("      value: 1\n- target:\n    kind: Cluster\n"));
}

TEST_F(SourceLines, Charts) {
  if (!has_tools()) GTEST_SKIP() << "helm or kustomize is missing";
  store("shop/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}\n");
  store("shop/values.yaml", R"(replicaCount: 1
workers:
  mail: {replicas: 1, env: {API_URL: "http://web:80"}}
  print: {replicas: 1, env: {API_URL: "http://web:80"}}
)");
  store("shop/values-prod.yaml", "# production\nworkers:\n  print:\n    replicas: 1\n");
  store("shop/templates/web.yaml",
        deployment("web", "{{ .Values.replicaCount }}") + "---\n" + deployment("fixed", "1"));
  store("shop/templates/workers.yaml",
        "{{- range $name, $one := .Values.workers }}\n---\n" +
            deployment("{{ $name }}", "{{ $one.replicas }}", R"(          env:
            {{- range $key, $value := $one.env }}
            - name: {{ $key }}
              value: {{ $value | quote }}
            {{- end }}
{{- end }}
)"));
  store("shop/charts/sub/Chart.yaml", "{apiVersion: v2, name: sub, version: 1.0.0}\n");
  store("shop/charts/sub/values.yaml", "size: 1\n");
  store("shop/charts/sub/templates/a.yaml", deployment("sub", "{{ .Values.size | int }}"));
  check_law();
  EXPECT_EQ(first("web"), "shop/values.yaml:1 replicaCount=1");
  EXPECT_EQ(first("fixed"), "shop/templates/web.yaml:18 replicas=1");
  EXPECT_EQ(first("mail"), "shop/values.yaml:3 replicas=1");
  EXPECT_EQ(first("print"), "shop/values-prod.yaml:4 replicas=1");
  EXPECT_EQ(first("sub"), "shop/charts/sub/values.yaml:1 size=1");
  EXPECT_EQ(first("print", "needs.web"), "shop/values.yaml:4 API_URL");
  const std::string production = "shop/values-prod.yaml\n# production\nworkers:\n";
  const std::string print = "  print:\n    replicas: 1\n";
  EXPECT_EQ(patched("web"), production + print + "replicaCount: 5\n");
  EXPECT_EQ(patched("mail"), production + "  mail:\n    replicas: 5\n" + print);
  EXPECT_EQ(patched("sub"), production + print + "sub:\n  size: 5\n");
}

TEST_F(SourceLines, ReleasesOfChartsThatAreNotOnDisk) {
  store("apps/all.yaml", R"(apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: notes}
spec:
  chart: {spec: {chart: app-template}}
  values:
    controllers:
      main:
        strategy: RollingUpdate
        containers:
          app:
            image: {repository: x/notes}
            env:
              API_URL: http://podinfo:80
---
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: podinfo}
spec:
  source:
    repoURL: https://charts.example.com
    chart: podinfo
    helm:
      values: |
        # two of them
        replicaCount: 2
)");
  store("helmfile.yaml", R"(releases:
  - name: dex
    chart: dex/dex
    values:
      - replicaCount: 3
)");
  check_law();
  EXPECT_EQ(first("notes"), "apps/all.yaml:8 replicas=1 default");
  EXPECT_EQ(first("podinfo"), "apps/all.yaml:26 replicaCount=2");
  EXPECT_EQ(first("dex"), "helmfile.yaml:5 replicaCount=3");
  EXPECT_EQ(first("notes", "needs.podinfo"), "apps/all.yaml:14 API_URL");
  EXPECT_THAT(patched("notes"), HasSubstr("      main:\n        replicas: 5\n        strategy:"));
}

TEST_F(SourceLines, NoPatchDoublesAStoreOrASingleton) {
  store("all.yaml", deployment("postgres", "1") + "---\n" + deployment("web", "1") +
                        "  strategy: {type: Recreate}\n");
  check_law();
  EXPECT_EQ(first("postgres"), "all.yaml:6 replicas=1");
  EXPECT_EQ(patched("postgres"), "no patch");
  EXPECT_EQ(patched("web"), "no patch");
}

TEST_F(SourceLines, AnyFolder) {
  const char* folder = std::getenv("CHOKEPOINT_LINES_OF");
  if (folder == nullptr) GTEST_SKIP() << "CHOKEPOINT_LINES_OF names no folder";
  std::filesystem::copy(folder, ".", std::filesystem::copy_options::recursive);
  check_law(true);
}

std::string edited(const std::string& text, const std::vector<std::string>& keys,
                   std::uint32_t column = 1) {
  const Result<std::string> result =
      with_yaml_value(text, {Slot::Format::yaml, "f", 1, column, keys}, "2");
  return result ? *result : "error";
}

TEST(YamlEdit, KeepsTheLayout) {
  EXPECT_EQ(edited("a: \"1\" # one", {}, 4), "a: \"2\" # one");
  EXPECT_EQ(edited("a: &n 1\nb: *n\n", {"b"}), "a: &n 1\nb: 2\n");
  EXPECT_EQ(edited("# nothing yet", {"a", "b"}), "# nothing yet\na:\n  b: 2");
  EXPECT_EQ(edited("a: ~ # none\r\nz: 1\r\n", {"a", "b"}), "a: # none\r\n  b: 2\r\nz: 1\r\n");
  EXPECT_EQ(edited("a: {}\n", {"a", "b", "c"}), "a: {b: {c: 2}}\n");
  EXPECT_EQ(edited("a: |\n  text\n\n# end\n", {"b"}), "a: |\n  text\nb: 2\n\n# end\n");
  EXPECT_EQ(edited("a: |\n  x: 1\nz: 1\n", {"a", "b"}), "a: |\n  x: 1\n  b: 2\nz: 1\n");
  EXPECT_EQ(edited("{\"a\": {\"z\": 1}}", {"a", "b"}), "{\"a\": {\"b\": 2, \"z\": 1}}");
  EXPECT_EQ(edited("{\"a\": {}}", {"a", "b"}), "{\"a\": {\"b\": 2}}");
  EXPECT_EQ(edited("\uFEFFa: 1\n", {"b"}, 4), "\uFEFFa: 1\nb: 2\n");
  EXPECT_EQ(edited("r: [{name: x, count: 1}]\n", {"r", "name=z", "count"}),
            "r: [{name: x, count: 1}, {name: z, count: 2}]\n");
  EXPECT_EQ(edited("a:\n  {{- if .x }}\n  z: {{ .y }}\n  {{- end }}\n", {"a", "b"}),
            "a:\n  b: 2\n  {{- if .x }}\n  z: {{ .y }}\n  {{- end }}\n");
}

TEST(YamlEdit, AddsKeysBesideMergeKeys) {
  const std::string base = "x: &x\n    z: 1\n";
  EXPECT_EQ(edited(base + "a:\n  <<: *x\n", {"a", "b"}), base + "a:\n  b: 2\n  <<: *x\n");
  EXPECT_EQ(edited(base + "a: &a # c\n  <<: *x\n", {"a", "b"}),
            base + "a: &a # c\n  b: 2\n  <<: *x\n");
  EXPECT_EQ(edited(base + "a:\n  <<:\n  - *x\n# end\n", {"b"}),
            base + "a:\n  <<:\n  - *x\nb: 2\n# end\n");
  EXPECT_EQ(edited(base + "r:\n- name: a\n  <<: *x\ns: 1\n", {"r", "name=a", "b"}),
            base + "r:\n- name: a\n  <<: *x\n  b: 2\ns: 1\n");
}

TEST(YamlEdit, RefusesAResultThatIsNoYaml) {
  EXPECT_FALSE(with_yaml_value("a: 1\n", {Slot::Format::yaml, "f", 1, 4, {}}, "[2"));
}

TEST(YamlEdit, RefusesASlotThatDoesNotFit) {
  EXPECT_EQ(edited("a: 1\n", {}, 2), "error");
  EXPECT_EQ(edited("a: 1\n", {"a", "b"}), "error");
  EXPECT_EQ(edited("a: [1\n", {"b"}), "error");
}

}  // namespace
}  // namespace chokepoint::import
