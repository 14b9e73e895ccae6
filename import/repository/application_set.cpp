// The generators of Argo CD's ApplicationSets that need only the repository.
#include <fmt/format.h>
#include <fnmatch.h>
#include <re2/re2.h>

#include <algorithm>
#include <utility>

#include "base/boolean.h"
#include "import/facts.h"
#include "import/repository/gitops.h"

namespace chokepoint::import::repository {
namespace {

constexpr std::size_t kMaxGenerated = 2000;

using Parameters = std::map<std::string, std::string>;
using ParameterSets = std::optional<std::vector<Parameters>>;

void flatten(const Json& value, const std::string& name, Parameters& parameters) {
  if (!value.is_structured()) {
    parameters[name] = text(value);
    return;
  }
  for (const auto& [key, child] : value.items()) {
    flatten(child, name.empty() ? key : fmt::format("{}.{}", name, key), parameters);
  }
}

// Replaces {{name}}, {{.name}}, {{path[1]}} and {{index .path.segments 1}}. Others stay.
Json filled(Json value, const Parameters& parameters) {
  if (value.is_structured()) {
    for (Json& child : value) child = filled(std::move(child), parameters);
  }
  if (!value.is_string()) return value;
  static const RE2 kPlaceholder(
      R"re((?s)(.*?)(\{\{-?\s*(?:index\s+)?\.?([\w.\[\]-]+)(?:\s+"?([\w.-]+)"?)?\s*-?\}\}))re");
  const std::string written = text(value);
  re2::StringPiece rest(written);
  std::string result;
  for (std::string before, whole, name, index;
       RE2::Consume(&rest, kPlaceholder, &before, &whole, &name, &index);) {
    const auto found = parameters.find(index.empty() ? name : fmt::format("{}.{}", name, index));
    result += before;
    constexpr std::size_t kLongestValue = 65536;  // nested generators could multiply it
    const bool is_kept =
        found == parameters.end() || result.size() + found->second.size() > kLongestValue;
    result += is_kept ? whole : found->second;
  }
  return result.append(rest.data(), rest.size());
}

Parameters parameters_of_folder(const Path& folder) {
  const std::string name = folder.filename().string();
  Parameters parameters = {{"path", folder.string()},
                           {"path.path", folder.string()},
                           {"path.basename", name},
                           {"path.basenameNormalized", plain_name(name)}};
  int index = 0;
  for (const Path& segment : folder) {
    parameters[fmt::format("path[{}]", index)] = segment.string();
    parameters[fmt::format("path.segments.{}", index++)] = segment.string();
  }
  return parameters;
}

class Generators {
 public:
  Generators(Tree& tree, const Record& set) : tree_(tree), roots_(roots_for(tree, set)) {}

  ParameterSets run(const Json& generator) {
    std::vector<Parameters> sets;
    if (generator.contains("list")) {
      for (const Json& element : at(generator, {"list", "elements"})) {
        flatten(element, "", sets.emplace_back());
      }
      return sets;
    }
    // All clusters get the same, so one stands for them.
    if (generator.contains("clusters")) {
      sets.push_back({{"name", "in-cluster"}, {"nameNormalized", "in-cluster"}});
      flatten(at(generator, {"clusters", "values"}), "values", sets.back());
      flatten(at(generator, {"clusters", "selector", "matchLabels"}), "metadata.labels",
              sets.back());
      return sets;
    }
    if (generator.contains("git")) return from_git(at(generator, "git"));
    const Json& pair = at(generator, {"matrix", "generators"});
    if (!pair.is_array() || pair.size() != 2) return std::nullopt;
    const ParameterSets outer = run(pair[0]);
    if (!outer) return std::nullopt;
    for (const Parameters& first : *outer) {
      ParameterSets inner = run(filled(pair[1], first));
      if (!inner) return std::nullopt;
      produced_ += inner->size() + 1;
      if (produced_ > kMaxGenerated) return std::nullopt;
      for (Parameters& second : *inner) {
        second.insert(first.begin(), first.end());
        sets.push_back(std::move(second));
      }
    }
    return sets;
  }

 private:
  ParameterSets from_git(const Json& git) {
    for (const Path& root : roots_) {
      std::vector<Parameters> sets;
      for (const Path& path : paths_below(root)) {
        if (matches(at(git, "directories"), path, FNM_PATHNAME) && is_folder(root / path)) {
          sets.push_back(parameters_of_folder(path));
        } else if (matches(at(git, "files"), path, 0) && tree_.documents(root / path)) {
          for (const Record& document : *tree_.documents(root / path)) {
            sets.push_back(parameters_of_folder(path.parent_path()));
            sets.back()["path.filename"] = path.filename().string();
            flatten(document.value, "", sets.back());
          }
        }
      }
      for (Parameters& one : sets) flatten(filled(at(git, "values"), one), "values", one);
      if (!sets.empty()) return sets;
    }
    return std::nullopt;
  }

  static bool matches(const Json& patterns, const Path& path, int flags) {
    bool is_included = false;
    for (const Json& entry : patterns) {
      std::string pattern = text(at(entry, "path"));
      if (pattern.starts_with("./")) pattern.erase(0, 2);
      if (::fnmatch(pattern.c_str(), path.c_str(), flags) != 0) continue;
      if (parse_boolean(text(at(entry, "exclude"))) == true) return false;
      is_included = true;
    }
    return is_included;
  }

  const std::vector<Path>& paths_below(const Path& root) {
    const auto [entry, is_new] = listed_.try_emplace(root);
    for (std::vector<Path> open = {root}; is_new && !open.empty();) {
      const Path folder = std::move(open.back());
      open.pop_back();
      for (const Path& path : entries_of(folder)) {
        const std::string name = path.filename().string();
        if (name.starts_with('.') || name == "node_modules" || is_link(path)) {
          continue;
        }
        entry->second.push_back(path.lexically_relative(root));
        if (is_folder(path)) open.push_back(path);
      }
    }
    return entry->second;
  }

  Tree& tree_;
  std::vector<Path> roots_;
  std::map<Path, std::vector<Path>> listed_;
  std::size_t produced_ = 0;
};

}  // namespace

std::optional<std::vector<Json>> generate_applications(Tree& tree, const Record& set) {
  Generators generators(tree, set);
  std::vector<Json> applications;
  for (const Json& generator : at(set.value, {"spec", "generators"})) {
    const ParameterSets sets = generators.run(generator);
    if (!sets || applications.size() + sets->size() > kMaxGenerated) return std::nullopt;
    for (const Parameters& parameters : *sets) {
      applications.push_back(filled(at(set.value, {"spec", "template"}), parameters));
      const Json& source = at(applications.back(), {"spec", "source"});
      if (text(at(source, "path")).contains("{{")) return std::nullopt;
    }
  }
  return applications;
}

}  // namespace chokepoint::import::repository
