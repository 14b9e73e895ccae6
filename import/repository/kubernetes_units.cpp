// Charts with their values, overlays, folders of manifests, and what Flux and Argo CD deploy.
#include <algorithm>
#include <deque>
#include <map>
#include <utility>

#include "import/names/words.h"
#include "import/repository/discovery.h"
#include "import/repository/gitops.h"
#include "import/repository/helmfile.h"

namespace chokepoint::import::repository {
namespace {

constexpr std::size_t kMaxApplications = 5000;

std::ptrdiff_t depth_of(const Path& path) { return std::distance(path.begin(), path.end()); }

bool share_a_key(const Json& one, const Json& other) {
  return one.is_object() && std::ranges::any_of(one.items(), [&](const auto& entry) {
           return other.contains(entry.key());
         });
}

// A bare pod whose image is only on the developer's machine.
bool is_local_pod(const Record& object) {
  return kind_of(object) == "Pod" &&
         std::ranges::any_of(at(object.value, {"spec", "containers"}), [](const Json& one) {
           return text(at(one, "imagePullPolicy")) == "Never";
         });
}

class KubernetesFinder {
 public:
  KubernetesFinder(Renderer& renderer, SortedFiles& files, const Options& options)
      : renderer_(renderer), tree_(renderer.tree()), files_(files), options_(options) {}

  std::vector<Unit> find() && {
    std::vector<Unit> releases = read_helmfiles();
    add_kustomizations();
    add_charts();
    add_folders();
    add_applications();
    for (Unit& release : releases) add_release(std::move(release));
    const auto is_used = [&](const Path& file) { return used_.contains(file); };
    std::erase_if(files_.others, is_used);
    std::erase_if(files_.compose, is_used);
    return {std::make_move_iterator(units_.begin()), std::make_move_iterator(units_.end())};
  }

 private:
  Unit& add(const Path& path, Source source, Environment environment) {
    return units_.emplace_back(Unit{.name = tree_.relative(path),
                                    .source = std::move(source),
                                    .environment = std::move(environment)});
  }

  void mark_used(const Unit& unit, const Rendering& rendering) {
    for (const Path& path : rendering.used) {
      if (path != unit.source.folder) used_.insert(path);
    }
  }

  static void describe(Unit& unit, const Rendering& rendering) {
    if (unit.workloads.empty()) unit.workloads = rendering.workloads;
    unit.is_readable = rendering.is_usable;
  }

  void note_applications(const Unit& unit, const Rendering& rendering) {
    const auto points_elsewhere = [](const Record& one) {
      return is_application(one) || is_helm_release(one);
    };
    if (rendering.may_have_applications ||
        std::ranges::any_of(rendering.objects, points_elsewhere)) {
      deploying_.insert(&unit);
    }
  }

  // The outer ones come first, since they may include the others. Flux and Argo CD are often
  // installed by a Helmfile for the first start.
  std::vector<Unit> read_helmfiles() {
    std::vector<Path> files;
    std::ranges::copy_if(files_.others, std::back_inserter(files), is_helmfile);
    std::ranges::stable_sort(files, {}, depth_of);
    std::vector<Unit> releases;
    for (const Path& file : files) {
      if (words::has_word(tree_.relative(file), {"bootstrap"})) used_.insert(file);
      if (used_.contains(file)) continue;
      std::ranges::move(helmfile_units(tree_, file, used_), std::back_inserter(releases));
    }
    return releases;
  }

  void add_release(Unit release) {
    describe(release, renderer_.sketch(release.source));
    units_.push_back(std::move(release));
  }

  // The folder named "base" above a path, or an empty path.
  Path base_above(const Path& path) const {
    for (Path above = path.parent_path();
         above != tree_.folder() && is_below(above, tree_.folder()); above = above.parent_path()) {
      if (above.filename() == "base" || above.filename() == "bases") return above;
    }
    return {};
  }

  void add_kustomizations() {
    std::set<Path> libraries;  // folders of bases that kustomizations outside them use
    for (const Path& folder : files_.kustomizations) {
      Unit& unit = add(folder, {.format = Format::kustomization, .folder = folder},
                       environment_of(tree_.relative(folder)));
      const Rendering sketch = renderer_.sketch(unit.source);
      describe(unit, sketch);
      if (unit.environment.stage != Stage::example) mark_used(unit, sketch);
      note_applications(unit, sketch);
      for (const Path& path : sketch.used) {
        const Path base = base_above(path);
        if (!base.empty() && !is_below(folder, base) && unit.environment.stage != Stage::example)
          libraries.insert(base);
      }
      unit.is_part =
          text(at(typed_document(content_of(kustomization_in(folder))), "kind")) == "Component";
    }
    for (Unit& unit : units_) {
      unit.is_part |= used_.contains(unit.source.folder);
      unit.is_unlisted = libraries.contains(base_above(unit.source.folder));
    }
  }

  // The chart that a file of values is for, or an empty path.
  Path owner_of(const Path& file) const {
    const std::string relative = tree_.relative(file);
    const bool is_named = words::has_word(relative, {"values"});
    const Environment environment = environment_of_variant(relative);
    if (used_.contains(file) || words::has_word(file.filename().string(), {"secret", "secrets"}) ||
        (!is_named && !environment.is_clear)) {
      return {};
    }
    std::vector<Path> by_name;
    std::vector<Path> nearby;
    for (const Path& chart : files_.charts) {
      const std::string name = chart.filename().string();
      if (is_below(file, chart) && (is_named || chart != tree_.folder())) return chart;
      if (relative.contains(name)) by_name.push_back(chart);
      if (is_below(file, chart.parent_path()) || files_.charts.size() == 1) nearby.push_back(chart);
    }
    std::ranges::stable_sort(by_name, {}, [](const Path& one) { return one.native().size(); });
    if (by_name.empty() && nearby.size() != 1) return {};
    const Path chart = by_name.empty() ? nearby.front() : by_name.back();
    return share_a_key(typed_document(content_of(file)),
                       typed_document(content_of(chart / "values.yaml")))
               ? chart
               : Path();
  }

  // The values of the command line: a file inside a chart is only for that chart.
  std::vector<Values> given_values(const Path& chart) const {
    std::vector<Values> values;
    for (const std::string& argument : options_.values) {
      const Path file = find_argument(tree_, argument);
      const bool is_for_another =
          !is_below(file, chart) && std::ranges::any_of(files_.charts, [&](const Path& other) {
            return is_below(file, other);
          });
      if (!is_for_another) values.push_back({content_of(file), tree_.shown(file)});
    }
    return values;
  }

  void add_charts() {
    std::map<Path, std::vector<Path>> variants;
    for (const Path& file : files_.charts.empty() ? std::vector<Path>() : files_.settings) {
      if (const Path chart = owner_of(file); !chart.empty()) variants[chart].push_back(file);
    }
    const std::size_t first = units_.size();
    std::map<Path, Rendering> sketches;
    for (const Path& chart : files_.charts) {
      if (text(at(typed_document(content_of(chart / "Chart.yaml")), "type")) == "library") continue;
      const Source source{.format = Format::chart, .folder = chart, .values = given_values(chart)};
      mark_used(add(chart, source, environment_of(tree_.relative(chart))),
                sketches[chart] = renderer_.sketch(source));
      for (const Path& file : variants[chart]) {
        used_.insert(file);
        Source variant = source;
        variant.values.insert(variant.values.begin(), {content_of(file), tree_.shown(file)});
        Unit& unit = add(file, variant, environment_of_variant(tree_.relative(file)));
        unit.is_default = false;
        unit.is_part = !source.values.empty();
      }
    }
    // One rendering, with the most important values, names the workloads of all variants.
    std::map<Path, const Unit*> best;
    for (std::size_t i = first; i < units_.size(); ++i) {
      Unit& unit = units_[i];
      unit.is_part |= used_.contains(unit.source.folder);
      unit.variant_of = unit.source.folder.string();
      const Unit*& one = best[unit.source.folder];
      if (one == nullptr || (!unit.is_part && unit.environment.stage > one->environment.stage)) {
        one = &unit;
      }
    }
    for (std::size_t i = first; i < units_.size(); ++i) {
      Unit& unit = units_[i];
      const Unit& model = *best.at(unit.source.folder);
      const Rendering& sketch = sketches.at(unit.source.folder);
      describe(unit, model.is_part ? sketch : renderer_.render(model.source));
      note_applications(unit, sketch);
    }
  }

  // A folder is one unit, unless its files define the same workloads or name environments.
  void add_folders() {
    std::map<Path, std::vector<Path>> folders;
    for (const Path& file : files_.manifests) {
      if (!used_.contains(file)) folders[file.parent_path()].push_back(file);
    }
    for (const auto& [folder, files] : folders) {
      std::vector<Unit> singles;
      std::map<std::string, const Path*> seen;
      bool has_copies = false;
      for (const Path& file : files) {
        Unit& unit = singles.emplace_back(Unit{.name = tree_.relative(file),
                                               .source = {.folder = folder, .files = {file}},
                                               .environment = environment_of_file(tree_, file)});
        std::vector<std::string> keys = {unit.environment.family};
        for (const Workload& one : renderer_.sketch(unit.source).workloads) {
          keys.push_back(without_stage(one.name));
        }
        for (const std::string& key : keys) {
          has_copies |= !key.empty() && seen.try_emplace(key, &file).first->second != &file;
        }
      }
      if (!has_copies) {
        singles = {{.name = tree_.relative(folder),
                    .source = {.folder = folder, .files = files},
                    .environment = environment_of(tree_.relative(folder))}};
      }
      // Its kustomization does not list these files.
      const bool is_unlisted = std::ranges::contains(files_.kustomizations, folder);
      for (Unit& single : singles) {
        Unit& unit = units_.emplace_back(std::move(single));
        const Rendering sketch = renderer_.sketch(unit.source);
        describe(unit, sketch);
        note_applications(unit, sketch);
        unit.is_part = words::has_word(folder.filename().string(), {"patch", "patches"}) &&
                       folder != tree_.folder();
        unit.is_unlisted = is_unlisted && !deploying_.contains(&unit);
        if (is_unlisted) unit.name = tree_.relative(unit.source.files.front());
        if (files_.has_terraform && unit.workloads.empty() &&
            std::ranges::any_of(sketch.objects, is_local_pod))
          unit.environment = {.stage = Stage::example, .is_clear = true};
        // One saved object is a note or a log, and no export of a cluster.
        unit.is_observed =
            unit.workloads.size() > 1 && std::ranges::any_of(sketch.objects, [](const Record& one) {
              return !at(one.value, {"status", "observedGeneration"}).is_null();
            });
      }
    }
  }

  // Follows Flux and Argo CD from the outermost units. What they deploy is no unit of its own.
  void add_applications() {
    std::vector<Unit*> roots;
    for (Unit& unit : units_) {
      if (!unit.is_part && deploying_.contains(&unit)) roots.push_back(&unit);
    }
    const std::size_t plain = units_.size();
    std::map<const Unit*, std::set<Path>> reached;
    std::map<const Unit*, std::vector<Unit>> children;
    // Of two roots that deploy each other, the outer one stays.
    std::ranges::stable_sort(roots, {},
                             [](const Unit* one) { return depth_of(one->source.folder); });
    const auto deploys = [&](const Unit* root, const Unit& other) {
      const Source& source = other.source;
      return reached[root].contains(source.files.empty() ? source.folder : source.files.front());
    };
    for (Unit* root : roots) {
      const auto deploys_it = [&](const Unit* other) { return deploys(other, *root); };
      if (std::ranges::none_of(roots, deploys_it)) children[root] = follow(*root, reached[root]);
    }
    std::set<Path> managed;
    for (std::size_t i = 0; i < roots.size(); ++i) {
      for (std::size_t j = 0; j < roots.size(); ++j) {
        roots[i]->is_part |= j != i && deploys(roots[j], *roots[i]);
      }
      if (roots[i]->is_part) continue;
      managed.insert(reached.at(roots[i]).begin(), reached.at(roots[i]).end());
      roots[i]->is_managed = !children[roots[i]].empty();
      for (Unit& child : children[roots[i]]) units_.push_back(std::move(child));
    }
    for (std::size_t i = 0; i < plain; ++i) {
      Unit& unit = units_[i];
      if (unit.is_part || unit.is_managed) continue;
      const Source& source = unit.source;
      const auto is_managed = [&](const Path& path) { return managed.contains(path); };
      unit.is_part = source.files.empty() ? is_managed(source.folder)
                                          : std::ranges::all_of(source.files, is_managed);
      if (unit.is_part && is_undeployed_production(unit)) unit.is_part = false;
    }
    // An application that was taken out of the list of its parent folder.
    for (Unit& unit : units_) {
      if (unit.is_part || !unit.parents.empty()) continue;
      for (Path above = unit.source.folder;
           above != tree_.folder() && is_below(above, tree_.folder());) {
        above = above.parent_path();
        unit.is_unlisted |= managed.contains(above) && !kustomization_in(above).empty();
      }
    }
    std::set<std::string> unlisted;
    for (Unit& unit : units_) {
      if (unit.is_unlisted && unit.is_managed && unit.parents.empty()) unlisted.insert(unit.name);
      unit.is_unlisted |= std::ranges::any_of(
          unit.parents, [&](const std::string& parent) { return unlisted.contains(parent); });
    }
    used_.merge(managed);
  }

  // A chart with production values, of which the applications that were read deploy only others.
  bool is_undeployed_production(const Unit& unit) const {
    if (unit.source.format != Format::chart || unit.is_default ||
        unit.environment.stage != Stage::production) {
      return false;
    }
    return std::ranges::none_of(units_,
                                [&](const Unit& other) {
                                  const auto is_own = [&](const Values& one) {
                                    return one.file == unit.source.values.front().file;
                                  };
                                  return other.is_managed &&
                                         other.source.folder == unit.source.folder &&
                                         (other.environment.stage == Stage::production ||
                                          std::ranges::any_of(other.source.values, is_own));
                                }) &&
           std::ranges::any_of(units_, [&](const Unit& other) {
             return other.is_synced && other.source.folder == unit.source.folder;
           });
  }

  // By its own name and by its folder.
  bool is_production(const Unit& application) const {
    return environment_of(application.name).stage == Stage::production &&
           environment_of(tree_.relative(application.source.folder)).stage == Stage::production;
  }

  // All units that a root deploys, directly or not.
  std::vector<Unit> follow(Unit& root, std::set<Path>& reached) {
    std::deque<Unit> found;
    KnownObjects known;
    std::set<std::string> seen;
    for (std::size_t next = 0; next <= found.size(); ++next) {
      Unit& parent = next == 0 ? root : found[next - 1];
      const Rendering& rendering = survey(parent.source);
      if (next > 0) describe(found[next - 1], rendering);
      if (next > 0) reached.insert(rendering.used.begin(), rendering.used.end());
      for (const Record& object : rendering.objects) known.push_back(&object);
      std::vector<Unit> children;
      for (const Record& object : rendering.objects) {
        if (is_helm_release(object))
          reached.insert(unit_of_release(tree_, object, known).source.folder);
        if (!is_application(object) ||
            !seen.insert(object.value.dump(-1, ' ', false, Json::error_handler_t::replace))
                 .second) {
          continue;
        }
        std::ranges::move(units_of_application(tree_, object, known), std::back_inserter(children));
      }
      const Stage stage = parent.environment.stage;
      if ((stage == Stage::development || stage == Stage::staging) &&
          std::ranges::any_of(children, [&](const Unit& one) { return is_production(one); })) {
        parent.environment = {.cluster = parent.environment.cluster};  // it hosts all environments
      }
      for (Unit& child : children) {
        inherit(child, parent);
        if (++applications_ == kMaxApplications) {
          child.gaps.push_back({"more applications than the limit",
                                "name a folder with fewer applications", kMaxApplications});
        }
        if (applications_ <= kMaxApplications) found.push_back(std::move(child));
      }
    }
    return {std::make_move_iterator(found.begin()), std::make_move_iterator(found.end())};
  }

  // Runs a tool only if the unit may deploy further applications.
  const Rendering& survey(const Source& source) {
    const Rendering& sketch = sketches_.emplace_back(renderer_.sketch(source));
    const bool has_applications =
        sketch.may_have_applications || std::ranges::any_of(sketch.objects, is_application);
    return has_applications ? renderer_.render(source) : sketch;
  }

  // The environment is that of the parent, or else that of the child's destination, path or name.
  void inherit(Unit& child, const Unit& parent) const {
    std::string cluster = child.environment.cluster;
    if (cluster.empty()) cluster = parent.environment.cluster;
    Environment by_path;
    if (!child.source.folder.empty()) by_path = environment_of(tree_.relative(child.source.folder));
    Environment by_name = environment_of(child.name);
    Environment by_parent = parent.environment;
    by_parent.family.clear();
    if (!by_parent.is_clear) by_parent = {};
    for (const Environment* one : {&by_path, &by_name}) {
      if (one->is_retired) continue;  // its parent still deploys it
      if (child.environment.label.empty() || (one->is_clear && !child.environment.is_clear)) {
        child.environment = *one;
      }
    }
    if (by_parent.is_clear &&
        (!child.environment.is_clear || by_parent.stage < Stage::unspecified ||
         child.environment.stage == Stage::unspecified)) {
      child.environment = by_parent;
    }
    child.environment.is_clear |= names_test(child.environment.label);
    child.environment.cluster = cluster;
    child.is_managed = true;
    child.is_synced = !child.source.folder.empty();
    child.parents = parent.parents;
    child.parents.insert(parent.name);
  }

  Renderer& renderer_;
  Tree& tree_;
  SortedFiles& files_;
  const Options& options_;
  std::deque<Unit> units_;
  std::set<Path> used_;              // by another unit
  std::set<const Unit*> deploying_;  // they may have objects of Flux or Argo CD
  std::deque<Rendering> sketches_;
  std::size_t applications_ = 0;
};

}  // namespace

std::vector<Unit> kubernetes_units(Renderer& renderer, SortedFiles& files, const Options& options) {
  return KubernetesFinder(renderer, files, options).find();
}

}  // namespace chokepoint::import::repository
