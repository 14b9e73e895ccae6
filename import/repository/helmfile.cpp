#include "import/repository/helmfile.h"

#include <fmt/format.h>
#include <fnmatch.h>
#include <re2/re2.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/boolean.h"
#include "base/shell.h"
#include "import/charts/release.h"
#include "import/files/records.h"
#include "import/names/words.h"
#include "import/repository/environment.h"
#include "import/repository/go_template.h"
#include "import/repository/tree.h"
#include "import/repository/unit.h"

namespace chokepoint::import::repository {
namespace {

constexpr std::size_t kMaxHelmfiles = 500;  // in one environment

std::size_t count_charts(const std::string& content) {
  std::size_t count = 0;
  for (auto at = content.find("  chart:"); at != std::string::npos;
       at = content.find("  chart:", at + 1))
    ++count;
  return count;
}

// Reads a Helmfile, with its bases and the Helmfiles below it, for one environment.
class HelmfileReader {
 public:
  HelmfileReader(const Tree& tree, const Path& top, std::string environment, std::set<Path>& used)
      : tree_(tree), top_(top), environment_(std::move(environment)), used_(used) {
    read_state(top, Json::object());
  }

  const std::set<std::string>& environments() const { return environments_; }

  std::vector<Unit> units() && {
    if (!is_complete_ && !units_.empty())
      units_.front().gaps.push_back({"some templates of " + tree_.shown(top_), next_step(), lost_});
    return std::move(units_);
  }

 private:
  std::string next_step() const {
    return fmt::format("run `helmfile -f {}{} template > rendered.yaml`, and use that file",
                       tree_.quoted(top_),
                       environment_ == "default" ? "" : " -e " + shell_quoted(environment_));
  }

  Json context_of(const Json& values, const Json& release = {}) const {
    Json context = {{"Values", values}, {"StateValues", values}};
    context["Environment"] = {{"Name", environment_}, {"Values", values}};
    context["Release"] = {{"Name", at(release, "name")}, {"Namespace", at(release, "namespace")}};
    // Templates of releases are evaluated later, for each release.
    if (release.is_null())
      context["Release"] = {{"Name", "{{.Release.Name}}"}, {"Namespace", "{{.Release.Namespace}}"}};
    return context;
  }

  std::vector<Path> files_matching(const Path& folder, const std::string& pattern) {
    std::vector<Path> found = {folder};
    for (const Path& segment : Path(pattern)) {
      for (const Path& parent : std::exchange(found, {})) {
        if (!segment.string().contains('*')) {
          found.push_back(joined(parent, segment.string()));
          continue;
        }
        if (found.size() > kMaxHelmfiles) continue;
        for (const Path& entry : entries_of(parent)) {
          if (::fnmatch(segment.c_str(), entry.filename().c_str(), 0) == 0) found.push_back(entry);
        }
      }
    }
    std::erase_if(found, [&](const Path& file) { return !is_file(file); });
    used_.insert(found.begin(), found.end());
    return found;
  }

  // Appends the layers that a list of files and mappings has. Returns whether all were read.
  bool add_layers(const Path& file, const Json& entries, const Json& context,
                  std::vector<Values>& layers, const Excerpt& written = {}) {
    bool has_all = true;
    for (const Json& entry : entries) {
      if (entry.is_object()) {
        const std::string content = entry.dump(1, ' ', false, Json::error_handler_t::replace);
        layers.push_back(
            {content, tree_.shown(file), line_of_release_,
             written.below({item_step(static_cast<std::size_t>(&entry - &entries.front()))})});
        continue;
      }
      const std::string path = expand_template(text(entry), context).text;
      has_all &= !path.contains("$UNSET");
      const std::vector<Path> files = files_matching(file.parent_path(), path);
      has_all &= !files.empty();
      for (const Path& one : files) {
        Expansion values{content_of(one)};
        if (one.extension() == ".gotmpl") values = expand_template(values.text, context);
        const bool is_valid = static_cast<bool>(parse_documents(values.text));
        has_all &= values.is_complete && is_valid;
        if (is_valid) layers.push_back({values.text, tree_.shown(one)});
      }
    }
    is_complete_ &= has_all;
    return has_all;
  }

  void merge_state_values(const Path& file, const Json& entries, Json& values) {
    std::vector<Values> layers;
    add_layers(file, entries, context_of(values), layers);
    for (const Values& layer : layers) charts::merge_values(values, typed_document(layer.content));
  }

  // Each part between lines with --- sees the values of the earlier ones.
  void merge_parts(const Path& owner, const Path& file, Json& state, Json& values) {
    if (++files_ > kMaxHelmfiles || !open_.insert(file).second) {
      is_complete_ = false;
      return;
    }
    const std::string content = content_of(file);
    for (std::size_t begin = 0, end = 0; begin < content.size(); begin = end + 1) {
      end = std::min(content.find("\n---", begin), content.size());
      const std::string written = content.substr(begin, end - begin) + "\n";
      const Json first = typed_document(expand_template(written, context_of(values)).text);
      for (const Json& base : at(first, "bases")) {
        for (const Path& one : files_matching(owner.parent_path(), text(base)))
          merge_parts(owner, one, state, values);
      }
      merge_state_values(owner, at(first, "values"), values);
      merge_state_values(owner, at(first, {"environments", environment_, "values"}), values);
      const Expansion part = expand_template(written, context_of(values));
      const Json document = typed_document(part.text);
      is_complete_ &= part.is_complete && static_cast<bool>(parse_documents(part.text));
      lost_ +=
          count_charts(written) - std::min(count_charts(written), at(document, "releases").size());
      for (const auto& entry : at(document, "environments").items())
        environments_.insert(entry.key());
      for (const char* list : {"releases", "repositories", "helmfiles"}) {
        for (const Json& entry : at(document, list)) state[list].push_back(entry);
      }
      charts::merge_values(state["templates"], at(document, "templates"));
    }
    open_.erase(file);
  }

  void read_state(const Path& file, Json values) {
    if (!read_.insert(file).second) return;
    Json state = Json::object();
    merge_parts(file, file, state, values);
    for (const Json& written : at(state, "releases")) {
      Json release = Json::object();
      for (const Json& parent : at(written, "inherit"))
        charts::merge_values(release, at(state, {"templates", text(at(parent, "template"))}));
      charts::merge_values(release, written);
      add_release(file, release, state, values);
    }
    for (const Json& entry : at(state, "helmfiles")) {
      Json own = values;
      merge_state_values(file, at(entry, "values"), own);
      const std::string path = text(entry.is_object() ? at(entry, "path") : entry);
      const std::vector<Path> files = files_matching(file.parent_path(), path);
      is_complete_ &= !files.empty();
      for (const Path& one : files) read_state(one, own);
    }
  }

  void add_release(const Path& file, const Json& release, const Json& state, const Json& values) {
    const Json context = context_of(values, release);
    const Json& condition =
        charts::value_at(values, charts::split_at_dots(text(at(release, "condition"))));
    const std::string name = text(at(release, "name"));
    if (name.empty() || parse_boolean(text(at(release, "installed"))) == false ||
        parse_boolean(text(condition)) == false) {
      return;
    }
    line_of_release_ = std::max(1U, line_with(content_of(file), "name: " + name));
    Unit unit{.name = name,
              .source = {.space = text(at(release, "namespace")), .release = name},
              .is_managed = true,
              .parents = {tree_.relative(top_)}};
    Source& source = unit.source;
    const Excerpt written =
        whole_file(tree_.shown(file)).below({{"releases"}, item_step(0, release)});
    const bool has_all = add_layers(file, at(release, "values"), context, source.values,
                                    written.below({{"values"}}));
    for (const char* key : {"strategicMergePatches", "jsonPatches", "transformers", "postRenderer",
                            "valuesTemplate", "setTemplate", "setString"}) {
      if (!at(release, key).empty())
        unit.gaps.push_back({fmt::format("the {} of {}", key, name), next_step()});
    }
    for (const Json& entry : at(release, "set")) {
      source.parameter_lines[text(at(entry, "name"))] =
          written.below({{"set"}, item_step(0, entry), {"value"}});
      if (!text(at(entry, "value")).empty())
        source.parameters.push_back(text(at(entry, "name")) + "=" + text(at(entry, "value")));
    }
    const std::string chart = expand_template(text(at(release, "chart")), context).text;
    static const RE2 kArchive(R"(-v?\d[\w.+-]*\.tgz$)");
    std::string chart_name = Path(chart.substr(0, chart.find_first_of("?#"))).filename().string();
    RE2::Replace(&chart_name, kArchive, "");
    const Path folder = joined(file.parent_path(), chart);
    const bool is_local = !chart.empty() && is_folder(folder);
    if (is_local) {
      source.format = is_file(folder / "Chart.yaml") ? Format::chart : Format::kustomization;
      source.folder = folder;
      used_.insert(folder);
    } else {
      source.absent = AbsentChart{
          .name = chart_name,
          .address = address_of(chart, state),
          .version = text(at(release, "version")),
          .has_all_values = has_all,
          .file = tree_.shown(file),
          .line = line_of_release_,
          .subject = fmt::format("{} (the chart {} is not in this repository)", name, chart_name),
          .next_step = next_step()};
      unit.workloads = {{.name = name, .space = source.space}};
    }
    unit.environment = environment_of(environment_ == "default" ? tree_.relative(top_.parent_path())
                                                                : "environments/" + environment_);
    unit.environment.family.clear();
    unit.variant_of = fmt::format("{}#{}/{}", top_.string(), source.space, name);
    units_.push_back(std::move(unit));
  }

  static std::string address_of(const std::string& chart, const Json& state) {
    for (const Json& repository : at(state, "repositories")) {
      if (chart.starts_with(text(at(repository, "name")) + "/")) return text(at(repository, "url"));
    }
    return chart;
  }

  const Tree& tree_;
  Path top_;
  std::string environment_;
  std::set<Path>& used_;
  std::vector<Unit> units_;
  std::set<std::string> environments_;
  std::set<Path> read_;
  std::set<Path> open_;
  std::size_t files_ = 0;
  std::size_t lost_ = 0;  // releases that are written, but were not read
  std::uint32_t line_of_release_ = 1;
  bool is_complete_ = true;
};

}  // namespace

bool is_helmfile(const Path& file) {
  return words::is_one_of(file.filename().string(),
                          {"helmfile.yaml", "helmfile.yml", "helmfile.yaml.gotmpl"}) ||
         (file.parent_path().filename() == "helmfile.d" && is_yaml(file));
}

std::vector<Unit> helmfile_units(const Tree& tree, const Path& file, std::set<Path>& used) {
  constexpr std::size_t kMaxEnvironments = 50;
  const HelmfileReader plain(tree, file, "default", used);
  std::set<std::string> environments = plain.environments();
  if (environments.empty()) environments.insert("default");
  // Beside production, the default environment is for developers.
  if (std::ranges::any_of(environments, [](const std::string& name) {
        return environment_of(name).stage == Stage::production;
      })) {
    environments.erase("default");
  }
  if (environments.size() > kMaxEnvironments) return {};
  std::vector<Unit> units;
  for (const std::string& name : environments) {
    for (Unit& unit : HelmfileReader(tree, file, name, used).units())
      units.push_back(std::move(unit));
  }
  if (!units.empty()) used.insert(file);
  return units;
}

}  // namespace chokepoint::import::repository
