// Compose projects: a file with its override, or with one of the files that adapt it.
#include <algorithm>
#include <map>
#include <utility>

#include "import/names/words.h"
#include "import/repository/discovery.h"

namespace chokepoint::import::repository {
namespace {

const Json& compose_document(Tree& tree, const Path& file) {
  static const Json kNothing;
  const Result<std::vector<Record>>& documents = tree.documents(file);
  return documents && !documents->empty() ? documents->front().value : kNothing;
}

// The files that it includes. With `with_bases`, also those whose services it extends.
std::vector<Path> referenced_by(Tree& tree, const Path& file, bool with_bases) {
  std::vector<Path> paths;
  const Json& document = compose_document(tree, file);
  for (const Json& entry : at(document, "include")) {
    for (const Json& path : entry.is_object() ? at(entry, "path") : entry) {
      paths.push_back(joined(file.parent_path(), text(path)));
    }
  }
  for (const Json& service : at(document, "services")) {
    const std::string base = text(at(service, {"extends", "file"}));
    if (with_bases && !base.empty()) paths.push_back(joined(file.parent_path(), base));
  }
  std::erase(paths, file);
  return paths;
}

std::vector<Workload> services_of(Tree& tree, std::vector<Path> files) {
  std::map<std::string, Workload> services;
  for (std::size_t i = 0; i < files.size(); ++i) {
    for (const auto& [name, service] : at(compose_document(tree, files[i]), "services").items()) {
      services[name].name = name;
      if (service.contains("image")) services[name].image = image_name(text(at(service, "image")));
    }
    for (Path& included : referenced_by(tree, files[i], false)) {
      if (!std::ranges::contains(files, included)) files.push_back(std::move(included));
    }
  }
  std::vector<Workload> workloads;
  workloads.reserve(services.size());
  for (auto& [name, service] : services) workloads.push_back(std::move(service));
  return workloads;
}

// Whether the file only makes sense on top of the main file.
bool adapts(const Json& document, const Json& main) {
  const auto is_wired = [](const Json& service) {
    return service.contains("environment") || service.contains("env_file") ||
           service.contains("ports") || service.contains("depends_on");
  };
  const Json& services = at(document, "services");
  return std::ranges::any_of(services.items(), [&](const auto& entry) {
    const Json& service = entry.value();
    if (service.contains("extends")) return false;
    for (const auto& [key, value] : at(service, "depends_on").items()) {
      const std::string needed = value.is_string() ? text(value) : key;
      if (!services.contains(needed) && !document.contains("include")) return true;
    }
    return (!service.contains("image") && !service.contains("build")) ||
           (!is_wired(service) && is_wired(at(main, {"services", entry.key()})) &&
            services.size() < at(main, "services").size());
  });
}

bool has_name(const Path& file, const std::string& ending) {
  const std::string stem = file.stem().string();
  return stem == "compose" + ending || stem == "docker-compose" + ending;
}

bool is_main_file(const Path& file) { return has_name(file, ""); }

// Whether the files of a folder without a main file are options for the project of `main`.
bool are_add_ons(Tree& tree, const std::vector<Path>& files, const Path& main) {
  const bool is_whole = services_of(tree, {main}).size() > 2;
  return std::ranges::none_of(files, is_main_file) &&
         std::ranges::any_of(files, [&](const Path& file) {
           return is_whole || has_name(file, ".override") ||
                  adapts(compose_document(tree, file), compose_document(tree, main));
         });
}

// Beside a main file, the others are alternatives: `docker compose up` runs none of them.
void add_projects(Tree& tree, const Path& folder, const std::vector<Path>& files,
                  const std::set<Path>& referenced, std::vector<Unit>& units) {
  const auto main = std::ranges::find_if(files, is_main_file);
  const auto is_override = [&](const Path& one) {
    return has_name(one, ".override") && one.parent_path() == folder;
  };
  const Json none;
  const Json& main_document = main == files.end() ? none : compose_document(tree, *main);
  for (const Path& file : files) {
    const bool is_main = main != files.end() && file == *main;
    if (main != files.end() && is_override(file)) continue;
    Unit unit{.name = tree.relative(file),
              .source = {.format = Format::compose, .folder = folder, .files = {file}},
              .environment = environment_of_variant(tree.relative(file)),
              .is_default = is_main,
              .is_part = referenced.contains(file)};
    const Json& document = compose_document(tree, file);
    if (is_main) {
      std::ranges::copy_if(files, std::back_inserter(unit.source.files), is_override);
    } else if (main != files.end() && adapts(document, main_document)) {
      unit.source.files.insert(unit.source.files.begin(), *main);
    }
    if (words::has_word(file.stem().string(), {"deploy", "release"}) &&
        !unit.environment.is_clear) {
      unit.environment = {.label = "production", .stage = Stage::production, .is_clear = true};
    }
    if (words::has_word(unit.name, {"devcontainer"}))
      unit.environment = {.label = "devcontainer", .stage = Stage::development, .is_clear = true};
    unit.workloads = services_of(tree, unit.source.files);
    if (main != files.end() || unit.environment.is_clear) unit.variant_of = folder.string();
    units.push_back(std::move(unit));
  }
}

}  // namespace

std::vector<Unit> compose_units(Tree& tree, const SortedFiles& files) {
  std::map<Path, std::vector<Path>> folders;
  std::set<Path> referenced;
  for (const Path& file : files.compose) {
    folders[file.parent_path()].push_back(file);
    // A file for tests or development may build on the project that is deployed.
    if (environment_of_variant(tree.relative(file)).stage < Stage::unspecified) continue;
    for (Path& other : referenced_by(tree, file, true)) referenced.insert(std::move(other));
  }
  std::vector<Unit> units;
  for (auto& [folder, own] : folders) {
    for (Path above = folder; above != tree.folder() && is_below(above, tree.folder());) {
      above = above.parent_path();
      const auto outer = folders.find(above);
      if (outer == folders.end()) continue;
      const auto main = std::ranges::find_if(outer->second, is_main_file);
      if (main == outer->second.end() || !are_add_ons(tree, own, *main)) continue;
      std::ranges::move(std::exchange(own, {}), std::back_inserter(outer->second));
      break;
    }
  }
  for (const auto& [folder, own] : folders) add_projects(tree, folder, own, referenced, units);
  if (std::ranges::all_of(units, &Unit::is_part) && !units.empty()) units.front().is_part = false;
  return units;
}

}  // namespace chokepoint::import::repository
