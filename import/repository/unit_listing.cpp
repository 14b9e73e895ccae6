#include "import/repository/unit_listing.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "import/changes/listing.h"
#include "import/terraform/roots.h"

namespace chokepoint::import::repository {
namespace {

bool are_twins(const Unit& one, const Unit& other) {
  const auto is_shared = [&](const Workload& own) {
    return std::ranges::any_of(other.workloads, [&](const Workload& theirs) {
      return without_stage(own.name) == without_stage(theirs.name);
    });
  };
  return (!one.variant_of.empty() && one.variant_of == other.variant_of) ||
         (!one.environment.family.empty() && one.environment.family == other.environment.family) ||
         std::ranges::any_of(one.workloads, is_shared);
}

// It is an example, or it only rehearses what another unit runs.
bool is_rehearsal(const Unit& unit, const Choice& choice) {
  const Stage stage = unit.environment.stage;
  if (!unit.environment.is_clear || stage >= Stage::unspecified) return false;
  const auto is_later_twin = [&](const Unit* other) {
    return other->environment.stage > stage && are_twins(unit, *other);
  };
  return stage == Stage::example || std::ranges::any_of(choice.chosen, is_later_twin) ||
         std::ranges::any_of(choice.deployed, is_later_twin);
}

// Without those that are, or contain, something that was `read`.
std::set<Path> own_paths(const Unit& unit, const std::set<Path>& read) {
  const Source& source = unit.source;
  std::set<Path> paths(source.files.begin(), source.files.end());
  if (source.format == Format::terraform || source.format > Format::manifests)
    paths.insert(source.folder);
  std::erase_if(paths, [&](const Path& path) {
    return std::ranges::any_of(read, [&](const Path& one) { return is_below(one, path); });
  });
  return paths;
}

// With its bases, charts and local modules.
std::set<Path> used_paths(Renderer& renderer, const Unit& unit) {
  std::set<Path> paths(unit.source.files.begin(), unit.source.files.end());
  for (const Path& folder : unit.modules) {
    for (const Path& file : entries_of(folder)) {
      if (terraform::is_source_file(file) || terraform::is_variable_file(file) ||
          terraform::is_terragrunt_file(file))
        paths.insert(file);
    }
  }
  if (!unit.is_kubernetes()) return paths;
  if (unit.source.format == Format::chart && !unit.source.absent) paths.insert(unit.source.folder);
  for (const Path& used : renderer.sketch(unit.source).used) {
    if (const Path file = is_folder(used) ? kustomization_in(used) : used; !file.empty())
      paths.insert(file);
  }
  return paths;
}

}  // namespace

std::set<Path> list_units(Renderer& renderer, const Choice& choice, changes::Revision& revision) {
  std::set<Path> read;
  std::set<Path> used;
  const auto add_used = [&](const Unit& unit) {
    used.insert(unit.source.files.begin(), unit.source.files.end());
    if (unit.source.format == Format::chart && !unit.source.absent) used.insert(unit.source.folder);
    for (const Values& values : unit.source.values) used.insert(real_path(values.file));
  };
  for (const Unit* unit : choice.chosen) {
    add_used(*unit);
    revision.units.insert(unit->id());
    read.insert(unit->source.folder);
    read.insert(unit->source.files.begin(), unit->source.files.end());
  }
  const std::set<const Unit*> deployed(choice.deployed.begin(), choice.deployed.end());
  for (const Unit* unit : choice.others) {
    const bool is_deployed = deployed.contains(unit);
    const bool is_judged = is_deployed && !is_rehearsal(*unit, choice);
    if (is_deployed) revision.other_units.insert(unit->id());
    if (is_deployed && !is_judged) revision.rehearsals.insert(unit->id());
    std::vector<std::string> paths;
    for (const Path& path : is_judged ? used_paths(renderer, *unit) : own_paths(*unit, read)) {
      paths.push_back(renderer.tree().shown(path));
      used.insert(path);
    }
    add_used(*unit);
    for (const Values& values : unit->source.values) {
      if (is_judged || values.line == 0) paths.push_back(values.file);
    }
    changes::list_other_unit(unit->id(), paths, revision);
  }
  return used;
}

}  // namespace chokepoint::import::repository
