#include "import/repository/repository.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <tuple>
#include <utility>

#include "base/escape.h"
#include "base/shell.h"
#include "import/changes/listing.h"
#include "import/files/folder.h"
#include "import/passes/resolver.h"
#include "import/paths.h"
#include "import/repository/choice.h"
#include "import/repository/discovery.h"
#include "import/repository/gitops.h"
#include "import/repository/helmfile.h"
#include "import/repository/laptop.h"
#include "import/repository/loose_values.h"
#include "import/repository/unit_listing.h"

namespace chokepoint::import::repository {
namespace {

constexpr std::size_t kMaxReleaseDepth = 4;  // charts that contain HelmReleases
constexpr std::size_t kMaxReasons = 2;

std::string noun_for(const Unit& unit) {
  static constexpr std::array kNouns = {"Compose project", "CloudFormation template",
                                        "Terraform root",  "Terraform state",
                                        "manifests in",    "Helm chart",
                                        "kustomization"};
  if (!unit.parents.empty())
    return is_helmfile(*unit.parents.begin()) ? "Helmfile release" : "GitOps application";
  return kNouns.at(static_cast<std::size_t>(unit.source.format));
}

class SystemReader {
 public:
  SystemReader(const std::string& folder, Options options)
      : folder_(folder),
        tree_(folder),
        options_(std::move(options)),
        renderer_(tree_, options_.may_render) {}

  Result<System> read() && {
    if (const Status valid = check_values(); !valid) return valid.error();
    const FolderListing listing = list_folder(tree_.folder());
    SortedFiles files = sort_files(tree_, listing.files);
    const SortedFiles found = files;
    units_ = kubernetes_units(renderer_, files, options_);
    std::ranges::move(compose_units(tree_, files), std::back_inserter(units_));
    std::ranges::move(cloud_units(tree_, files, options_), std::back_inserter(units_));
    normalize_wishes();
    Result<Choice> choice = choose(units_, options_);
    if (!choice) return with_list(choice.error(), all_units());
    if (!options_.values.empty() && std::ranges::none_of(choice->chosen, takes_values)) {
      return with_list({.message = "--values needs a Helm chart, but none is chosen"}, all_units());
    }
    leave_out_laptop(*choice);
    for (const Unit* unit : choice->chosen) add_unit(*unit);
    add_releases();
    add_other_addresses(*choice);
    for (const Gap& gap : system_.gaps) {
      if (!gap.error) continue;
      if (!options_.compares_files || !gap.error->where) return *gap.error;
      changes::list_invalid({{gap.error->where->file, *gap.error}}, *options_.listing);
    }
    add_rest(listing, files.others, choice->chosen);
    add_templates(files.templates);
    summarize(*choice);
    if (options_.listing) {
      const std::set<Path> used = list_units(renderer_, *choice, *options_.listing);
      if (options_.compares_files &&
          (!options_.fixed_choice || options_.fixed_choice->takes_others))
        list_loose_values(tree_, listing.files, found, used, *options_.listing);
    }
    return std::move(system_);
  }

 private:
  static bool takes_values(const Unit* unit) {
    return unit->source.format == Format::chart && unit->parents.empty();
  }

  void leave_out_laptop(Choice& choice) {
    const auto is_local = [&](const Unit* unit) { return is_for_laptop(tree_, *unit); };
    const auto runs_servers = [&](const Unit* unit) {
      return !unit->is_cloud() && !unit->workloads.empty() && !is_local(unit);
    };
    if (!options_.units.empty() || options_.compares_files ||
        std::ranges::none_of(choice.chosen, is_local) ||
        std::ranges::any_of(choice.chosen, runs_servers)) {
      return;
    }
    const std::vector<Gap> gaps = unreadable_deployments(tree_);
    if (gaps.empty()) return;
    system_.gaps.insert(system_.gaps.end(), gaps.begin(), gaps.end());
    std::ranges::copy_if(choice.chosen, std::inserter(choice.others, choice.others.begin()),
                         is_local);
    std::erase_if(choice.chosen, is_local);
  }

  // They show what runs beside the system only for another environment.
  void add_other_addresses(const Choice& choice) {
    std::set<Path> shared;
    for (const Rendering* rendering : rendered_)
      shared.insert(rendering->used.begin(), rendering->used.end());
    for (const Unit* unit : choice.others) {
      const Environment& environment = unit->environment;
      if (rendered_.empty() || !unit->is_kubernetes() || !environment.is_clear ||
          environment.stage >= Stage::unspecified) {
        continue;
      }
      std::vector<std::string> texts = unit->source.parameters;
      for (const Values& values : unit->source.values) texts.push_back(values.content);
      if (unit->source.format != Format::chart && !unit->source.absent) {
        for (const Path& file : renderer_.sketch(unit->source).used) {
          if (!shared.contains(file) && is_file(file)) texts.push_back(content_of(file));
        }
      }
      for (const std::string& content : texts) {
        static const RE2 kHost(R"((?m)#.*$|([a-z][a-z0-9]*(?:[-.][a-z0-9]+)+))");
        re2::StringPiece rest(content);
        for (std::string host; RE2::FindAndConsume(&rest, kHost, &host);) {
          // The name of its own workload leads to its own copy.
          const auto is_own = [&](const Workload& one) { return host.starts_with(one.name); };
          if (host.empty() || std::ranges::any_of(unit->workloads, is_own)) continue;
          system_.other_hosts.try_emplace(host, environment.label);
          // The chosen files need not show the namespace of scratch-rw.data.
          if (host.find('-') < host.find('.') && std::ranges::count(host, '.') == 1 &&
              is_private_host(host))
            system_.other_hosts.try_emplace(host + ".svc", environment.label);
        }
      }
    }
  }

  Status check_values() {
    for (const std::string& argument : options_.values) {
      const Result<std::vector<Record>>& read = tree_.documents(find_argument(tree_, argument));
      if (read) continue;
      Error error = read.error();
      chokepoint::Span where = error.where.value_or(chokepoint::Span{});
      where.file = argument;
      error.where = std::move(where);
      if (error.hint.empty()) error.hint = "check the path after --values";
      return error;
    }
    return Ok{};
  }

  // A path may also start at the working folder.
  void normalize_wishes() {
    for (std::string& wanted : options_.units) {
      const Path path = find_argument(tree_, wanted);
      if (is_file(path) || is_folder(path)) {
        if (is_below(path, tree_.folder())) wanted = tree_.relative(path);
      }
    }
  }

  std::vector<const Unit*> all_units() const {
    std::vector<const Unit*> all;
    for (const Unit& unit : units_) {
      if (!unit.is_part && unit.parents.empty()) all.push_back(&unit);
    }
    return all;
  }

  std::vector<std::string> commands_for(const std::vector<const Unit*>& units,
                                        const std::vector<const Unit*>& chosen = {}) const {
    std::vector<std::string> commands;
    for (const std::string& selector : selectors_of(units, chosen)) {
      commands.push_back(escape_line(fmt::format("chokepoint {} {} --unit {}", options_.command,
                                                 shell_quoted(folder_), shell_quoted(selector))));
    }
    return commands;
  }

  Error with_list(Error error, const std::vector<const Unit*>& units) const {
    error.where = chokepoint::Span{.file = folder_};
    error.hint = units.empty()
                     ? "this folder has no deployable units; leave out the flag"
                     : fmt::format("choose one:\n  {}", fmt::join(commands_for(units), "\n  "));
    return error;
  }

  void add_unit(const Unit& unit) {
    system_.units.insert(unit.name);
    const bool is_root = unit.source.format == Format::terraform;
    system_.labels.emplace(unit.workloads.size(),
                           is_root ? tree_.relative(unit.source.folder) : unit.name);
    for (const Path& folder : unit.source.upstream)
      system_.labels.emplace(0, tree_.relative(folder));
    system_.gaps.insert(system_.gaps.end(), unit.gaps.begin(), unit.gaps.end());
    if (unit.is_kubernetes()) return add_objects(unit.source);
    for (const std::string& state : unit.states)
      system_.states.push_back(tree_.shown(joined(tree_.folder(), state)));
    if (unit.source.format == Format::terraform) return add_root(unit.source);
    for (const Path& file : unit.source.files) {
      if (!taken_.insert(file).second) continue;
      if (unit.is_cloud()) {
        system_.files.push_back({.path = tree_.shown(file), .is_central = true});
        continue;
      }
      for (Record record : *tree_.documents(file)) {
        record.is_chosen = true;
        record.project = unit.source.folder.string();
        if (!options_.other_folder.empty())
          record.namesake = joined(options_.other_folder, tree_.relative(file)).string();
        system_.records.push_back(std::move(record));
      }
    }
  }

  // An object that a better unit has defined stays as it is.
  void add_objects(const Source& source) {
    const Rendering& rendering = renderer_.render(source);
    if (!rendered_.insert(&rendering).second) return;
    system_.gaps.insert(system_.gaps.end(), rendering.gaps.begin(), rendering.gaps.end());
    if (!rendering.is_usable) return;
    if (options_.listing) {
      for (const Path& file : rendering.used) options_.listing->files.insert(tree_.shown(file));
      for (const Values& values : source.values) options_.listing->files.insert(values.file);
      if (const Path templates = source.folder / "templates";
          source.format == Format::chart && is_folder(templates)) {
        std::vector paths = {tree_.shown(templates), tree_.shown(source.folder / "values.yaml")};
        // Values outside the chart may be meant for other charts too.
        for (const Values& values : source.values) {
          if (values.line == 0 && is_below(real_path(values.file), source.folder))
            paths.push_back(values.file);
        }
        changes::list_templates(tree_.relative(templates), paths, *options_.listing);
      }
    }
    for (const Record& object : rendering.objects) {
      const auto [owner, is_new] = owners_.try_emplace(
          {group_of(object), kind_of(object), space_of(object), name_of(object)}, &rendering);
      if (owner->second != &rendering && !name_of(object).empty()) continue;
      known_.push_back(&object);
      if (options_.listing && (is_helm_release(object) || is_application(object)))
        changes::list_deployer(object, *options_.listing);
      if (is_helm_release(object)) {
        releases_.push_back(&object);
      } else if (!is_application(object)) {
        system_.records.push_back(object);
      }
    }
  }

  void add_releases() {
    for (std::size_t depth = 0; depth < kMaxReleaseDepth; ++depth) {
      for (const Record* release : std::exchange(releases_, {})) {
        const Unit unit = unit_of_release(tree_, *release, known_);
        system_.gaps.insert(system_.gaps.end(), unit.gaps.begin(), unit.gaps.end());
        if (unit.source.format == Format::chart || unit.source.absent) add_objects(unit.source);
      }
    }
    for (const Record* release : releases_) {
      system_.gaps.push_back(
          {name_of(*release) + " (its charts nest too deeply)", kExportCluster, 1});
    }
  }

  // A root is read with those whose state it reads.
  void add_root(const Source& source) {
    for (const Path& file : source.files) {
      system_.variables.push_back({true, tree_.shown(file), tree_.shown(source.folder)});
    }
    for (const std::string& parameter : source.parameters) {
      system_.variables.push_back({false, parameter, tree_.shown(source.folder)});
    }
    system_.roots.emplace_back(tree_.shown(source.folder));
    for (const Path& folder : source.upstream) system_.roots.emplace_back(tree_.shown(folder));
  }

  bool is_minor(const Path& path) const {
    const Environment environment = environment_of_file(tree_, path);
    return environment.is_clear && environment.stage < Stage::unspecified &&
           !labels_.contains(environment.label);
  }

  void add_rest(const FolderListing& listing, const std::vector<Path>& others,
                const std::vector<const Unit*>& chosen) {
    std::set<Path> central = {tree_.folder()};
    for (const Unit* unit : chosen) {
      central.insert(unit->source.folder);
      if (!unit->environment.label.empty()) labels_.insert(unit->environment.label);
    }
    for (const Path& file : others) {
      system_.files.push_back({tree_.shown(file), !chosen.empty() && is_minor(file),
                               chosen.empty() || central.contains(file.parent_path())});
    }
    for (const Path& folder : listing.skipped) system_.samples.push_back(tree_.shown(folder) + "/");
    const auto add_gaps = [&](const std::vector<Path>& paths, const char* why, const char* step) {
      for (const Path& path : paths) {
        system_.gaps.push_back({fmt::format("{} ({})", tree_.shown(path), why),
                                fmt::format(fmt::runtime(step), tree_.quoted(path)), 0,
                                is_minor(path)});
      }
    };
    add_gaps(listing.unreadable, "it cannot be opened", "check the permissions of {}");
    add_gaps(listing.broken_links, "the link leads nowhere", "repair or remove the link {}");
    add_gaps(listing.outside_links, "the link leads out of the folder", "name {}/ too");
    for (const Path& link : listing.refused_links) {
      std::error_code ignored;
      const bool is_to_folder = std::filesystem::is_directory(link, ignored);
      add_gaps({link}, "the link leads out of the repository",
               is_to_folder
                   ? "if you trust it, name {}/ too, and allow its target with --allow FOLDER"
                   : kAllowOutside);
    }
  }

  void add_templates(const std::vector<Path>& files) {
    for (const Path& file : files) {
      // What a root fills in with templatefile() is small beside what it builds.
      const bool is_filled = std::ranges::any_of(units_, [&](const Unit& unit) {
        return unit.source.format == Format::terraform && system_.units.contains(unit.name) &&
               unit.letters.contains(letters_of(file.filename().string()));
      });
      system_.gaps.push_back({tree_.shown(file) + " (it is a template)",
                              "render the templates, and name the result too",
                              !is_filled && makes_workload(content_of(file)) ? 1U : 0U,
                              is_minor(file)});
      system_.gaps.back().path = tree_.shown(file);
    }
  }

  std::string label_of(const Unit& unit) const {
    if (!unit.parents.empty()) return unit.name;
    const Source& source = unit.source;
    std::vector<std::string> names;
    if (unit.is_compose()) {
      for (const Path& file : source.files) names.push_back(tree_.shown(file));
    } else if (source.format == Format::chart || source.format == Format::terraform) {
      names.push_back(tree_.shown(source.folder));
      for (const Values& values : source.values) names.push_back(values.file);
      if (unit.is_cloud()) std::ranges::copy(source.parameters, std::back_inserter(names));
      for (const Path& file : source.files) names.push_back(tree_.shown(file));
    } else {
      names.push_back(tree_.shown(joined(tree_.folder(), unit.name)));
    }
    return fmt::format("{}", fmt::join(names, " with "));
  }

  void summarize(const Choice& choice) {
    std::vector<const Unit*> others;
    for (const Unit* unit : choice.others) {
      const bool has_content = !unit->workloads.empty() || unit->is_cloud();
      if (has_content) others.push_back(unit);
    }
    system_.other_commands = commands_for(others, choice.chosen);
    system_.rivals = selectors_of(choice.rivals, choice.chosen);
    std::map<std::string, std::vector<std::string>> by_noun;
    bool is_obvious = others.empty() && options_.units.empty();
    for (const Unit* unit : choice.chosen) {
      is_obvious &= unit->is_default && unit->parents.empty() && unit->source.parameters.empty();
      if (unit->workloads.empty() && unit->is_kubernetes()) continue;
      by_noun[noun_for(*unit)].push_back(label_of(*unit));
    }
    if (is_obvious || by_noun.empty()) return;
    std::vector<std::string> parts;
    for (const auto& [noun, names] : by_noun) {
      const bool is_plural = names.size() > 1 && !noun.ends_with(" in");
      parts.push_back(fmt::format("the {}{} {}", noun, is_plural ? "s" : "", abridged(names)));
    }
    std::string place;
    for (const Unit* unit : choice.chosen) {
      const Environment& environment = unit->environment;
      if (place.empty() && !unit->parents.empty() && environment.is_clear) {
        place = environment.cluster.empty() ? environment.label : environment.cluster;
      }
    }
    system_.summary =
        fmt::format("reading {}{}", place.empty() ? "" : place + ": ", fmt::join(parts, "; "));
    if (!others.empty() && !choice.reasons.empty()) {
      std::vector<std::string> reasons = choice.reasons;
      reasons.resize(std::min(reasons.size(), kMaxReasons));
      system_.summary += fmt::format(" ({})", fmt::join(reasons, "; "));
    }
    const bool ignores_source = std::ranges::any_of(units_, [&](const Unit& root) {
      return std::ranges::any_of(
          root.states, [&](const std::string& state) { return system_.units.contains(state); });
    });
    if (ignores_source) {
      system_.summary += fmt::format(
          "; edits of its .tf files are ignored, because {}",
          options_.why_states.empty() ? "--unit chooses the state" : options_.why_states);
    }
  }

  std::string folder_;
  Tree tree_;
  Options options_;
  Renderer renderer_;
  std::vector<Unit> units_;
  System system_;
  std::set<Path> taken_;
  std::set<const Rendering*> rendered_;
  std::map<std::array<std::string, 4>, const Rendering*> owners_;  // by the identity of an object
  KnownObjects known_;
  std::vector<const Record*> releases_;  // that are not rendered yet
  std::set<std::string> labels_;         // of the chosen units
};

}  // namespace

Result<System> find_system(const std::string& folder, const Options& options) {
  return SystemReader(folder, options).read();
}

}  // namespace chokepoint::import::repository
