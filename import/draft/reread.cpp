#include "import/draft/reread.h"

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <system_error>

#include "import/draft/draft.h"
#include "import/draft/marks.h"
#include "import/files/border.h"
#include "import/paths.h"
#include "import/repository/options.h"
#include "import/terraform/roots.h"
#include "import/terraform/source.h"
#include "scenarios/text/yaml_editor.h"

namespace chokepoint::import {
namespace {

std::string root_key(const std::string& name) { return "root of " + name; }
std::string context_key(const std::string& name) { return "context of " + name; }
std::string removal_key(const std::string& name) { return "removed " + name; }

// One spelling for each path: relative to the working directory.
std::string shortest_path(const std::string& path) {
  return real_path(path.empty() ? "." : path).lexically_proximate(real_path(".")).string();
}

bool is_in_any(const std::string& file, const std::vector<std::string>& paths) {
  const std::filesystem::path real = real_path(file);
  return std::ranges::any_of(paths, [&](const std::string& path) {
    const std::filesystem::path rest = real.lexically_relative(real_path(path));
    return !rest.empty() && *rest.begin() != "..";
  });
}

// The folder of the chart with this template; empty for other files.
std::string chart_of_template(const std::string& file) {
  const std::string path = real_path(file).string();
  const std::size_t end = path.rfind("/templates/");
  std::error_code ignored;
  const bool is_template = end != std::string::npos &&
                           std::filesystem::exists(path.substr(0, end) + "/Chart.yaml", ignored);
  return is_template ? path.substr(0, end) : "";
}

// A whole folder that is missing may be a download that this checkout lacks.
bool is_deleted_file(const std::string& file, const Reread& reread) {
  std::error_code error;
  if (std::filesystem::exists(file, error) || error) return false;
  return reread.has_all_units ||
         std::filesystem::is_directory(real_path(file).parent_path(), error);
}

// A module that is no longer on disk gives no resources, but they still exist.
bool is_in_unread_module(const Origin& origin, const Draft& draft) {
  const std::string& address = origin.resource;
  if (!address.starts_with("module.")) return false;
  const std::string call = address.substr(0, address.find_first_of(".[", sizeof("module")));
  return std::ranges::any_of(draft.unread,
                             [&](const std::string& text) { return text.contains(call); });
}

}  // namespace

Reread reread_by(const Imported& imported, const std::vector<std::string>& paths,
                 const repository::Options& options, const std::string& out) {
  Reread reread{.files = imported.read,
                .has_all_units = imported.gaps.empty() && imported.other_commands.empty()};
  for (const std::string& path : paths) {
    if (std::error_code ignored; std::filesystem::is_directory(path, ignored))
      reread.folders.push_back(path);
  }
  if (!out.empty()) {
    reread.context = real_path(".").lexically_proximate(real_path(out).parent_path()).string();
  }
  std::set<std::string> choices(options.units.begin(), options.units.end());
  for (const std::string& file : options.values) choices.insert(shortest_path(file));
  const auto is_outside = [&](const std::string& file) {
    return !terraform::is_source_file(file) && !is_in_any(file, paths);
  };
  if (std::ranges::any_of(imported.read, is_outside)) {
    for (const std::string& folder : reread.folders) choices.insert(shortest_path(folder));
  }
  for (const std::string& choice : choices) reread.context += "\n" + choice;
  return reread;
}

std::map<std::string, Origin> origins_in(const YamlEditor& draft) {
  std::map<std::string, Origin> origins;
  const YamlEditor::Field* section = draft.find({"origins"});
  if (section == nullptr) return origins;
  for (const chokepoint::Entry& entry : section->node->entries) {
    const auto value_of = [&](const char* key) {
      const chokepoint::Entry* field = entry.value->find(key);
      return field == nullptr ? std::string() : field->value->text;
    };
    origins[entry.key] = {
        .file = value_of("file"), .resource = value_of("resource"), .type = value_of("type")};
  }
  return origins;
}

std::set<std::string> reread_components(const YamlEditor& earlier, const Marks& marks,
                                        const Draft& draft, const Reread& reread) {
  std::set<std::string> files;
  std::set<std::string> charts;  // a template that renders nothing is not among the files
  for (const std::string& file : reread.files) {
    files.insert(shortest_path(file));
    charts.insert(chart_of_template(file));
  }
  charts.erase("");
  std::set<std::string> roots;
  for (const auto& [name, root] : draft.roots) roots.insert(shortest_path(root));
  const auto is_reread = [&](const std::string& name, const Origin& origin) {
    const bool has_same_context = marks.has(context_key(name))
                                      ? marks.has(context_key(name), reread.context)
                                      : reread.context == ".";
    // Standard input may be another source each time.
    if (origin.file.empty() || origin.file == "standard input" || !has_same_context ||
        is_in_unread_module(origin, draft))
      return false;
    const bool is_in_folder = is_in_any(origin.file, reread.folders);
    if (is_in_folder && is_deleted_file(origin.file, reread)) return true;
    if (marks.has(root_key(name))) {
      return std::ranges::any_of(
          roots, [&](const std::string& root) { return marks.has(root_key(name), root); });
    }
    // Without that mark, another root may deploy the file of a module.
    if (terraform::is_source_file(origin.file) && origin.resource.starts_with("module."))
      return is_in_folder && reread.has_all_units && !roots.empty();
    return files.contains(shortest_path(origin.file)) ||
           charts.contains(chart_of_template(origin.file));
  };
  std::set<std::string> names;
  for (const auto& [name, origin] : origins_in(earlier)) {
    if (marks.has("origins." + name) && is_reread(name, origin)) names.insert(name);
  }
  return names;
}

void mark_sources(const Draft& draft, const Reread& reread, Marks& marks) {
  for (const Entry& entry : draft.entries) {
    if (entry.path.size() != 2 || entry.path[0] != "origins") continue;
    const std::string& name = entry.path[1];
    marks.erase(root_key(name));
    marks.erase(context_key(name));
    if (const auto root = draft.roots.find(name); root != draft.roots.end())
      marks.set(root_key(name), shortest_path(root->second));
    if (reread.context != ".") marks.set(context_key(name), reread.context);
  }
}

void mark_removed(const std::string& name, Marks& marks) {
  marks.erase(root_key(name));
  marks.erase(context_key(name));
  marks.set(removal_key(name), "");
}

Marks without_returned(Marks marks, const Draft& draft) {
  const Marks stored = marks;
  for (const Entry& entry : draft.entries) {
    if (entry.path.size() < 2 || !stored.has(removal_key(entry.path[1]))) continue;
    marks.erase(removal_key(entry.path[1]));
    marks.erase(dotted_path(entry.path));
  }
  return marks;
}

std::vector<std::string> source_mark_keys(const YamlEditor& earlier, const Draft& draft) {
  std::vector<std::string> keys;
  for (const auto& [name, origin] : origins_in(earlier))
    keys.insert(keys.end(), {root_key(name), context_key(name)});
  for (const Entry& entry : draft.entries) {
    if (entry.path.size() >= 2) keys.push_back(removal_key(entry.path[1]));
  }
  return keys;
}

}  // namespace chokepoint::import
