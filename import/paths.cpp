#include "import/paths.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <system_error>
#include <utility>

#include "base/escape.h"
#include "base/shell.h"
#include "import/call_list.h"
#include "import/changes/listing.h"
#include "import/draft/draft.h"
#include "import/files/encrypted.h"
#include "import/files/file_kind.h"
#include "import/names/words.h"
#include "import/passes/resolver.h"
#include "import/path_reader.h"
#include "import/read_file.h"
#include "import/repository/repository.h"
#include "import/sources.h"

namespace chokepoint::import {
namespace {

class PathReader {
 public:
  PathReader(Border& border, const Reading& reading, const repository::Options& options)
      : border_(border), reading_(reading), options_(options) {}

  Result<Imported> read(const std::vector<std::string>& paths) {
    Result<Imported> imported = read_all(paths);
    refused_.merge(border_.take_refused());
    if (imported || refused_.empty() || imported.error().hint.contains("--allow")) return imported;
    Error error = imported.error();
    error.hint += (error.hint.empty() ? "" : "\n") + escape_line(refusal_of(refused_names()));
    return error;
  }

  std::set<std::string> encrypted_gaps(const Result<Imported>& result) const {
    std::set<std::string> files;
    if (!result && result.error().hint == kDecrypt)
      files.insert(result.error().where.value_or(chokepoint::Span{}).file);
    for (const repository::Gap& gap : gaps_) {
      if (gap.next_step == kDecrypt || is_locked_file(gap.path)) files.insert(gap.path);
    }
    std::erase_if(files, [](const std::string& file) { return !is_encrypted(file); });
    return files;
  }

 private:
  Result<Imported> read_all(const std::vector<std::string>& paths) {
    start_listing(paths);
    // Sorted, so the order of arguments does not matter.
    for (const std::string& path : std::set(paths.begin(), paths.end())) {
      if (Status done = enqueue(path); !done) return done.error();
    }
    refused_ = border_.take_refused();
    if (options_.why_states.empty() && names_state())
      return read_states(paths, "the command names the state");
    if (folder_.empty() && (!options_.units.empty() || !options_.values.empty())) {
      return Error{.message = "--unit and --values need a folder",
                   .hint = "name the folder of the repository or the chart"};
    }
    for (const auto& [path, options] : queue_) {
      if (Status done = read_one(path, options); !done) return done.error();
    }
    add_found_records();
    if (Status done = read_terraform(); !done) {
      Error error = done.error();
      if (states_.empty()) return error;
      if (error.code == Code::not_found && !options_.is_gate && options_.why_states.empty())
        return read_states(paths, error.message);
      error.hint += fmt::format("\nor ignore the .tf files, and read the state: --unit {}",
                                escape_line(shell_quoted(states_.front())));
      return error;
    }
    // Documentation also draws processes and plans, so it counts only when there is nothing else.
    if (result_.read.empty() && unconverted_.empty() && gaps_.empty()) {
      for (const std::string& path : std::exchange(diagrams_, {})) {
        if (Status done = read_one(path, {.is_named = false}); !done) return done.error();
      }
    }
    result_.facts = sources_.resolve();
    result_.facts.focus = options_.focus;
    result_.facts.shows_source_hosts = options_.shows_source_hosts;
    if (Status done = add_call_lists(paths); !done) return done.error();
    mark_other_environments();
    add_refusals();
    const std::size_t components = result_.facts.components.size() + result_.facts.parties.size();
    const bool has_only_unconverted =
        components == 0 && !unconverted_.empty() && (gaps_.empty() || folder_.empty());
    add_unconverted();
    finish_listing();
    if (has_only_unconverted) return first_unconverted();
    if (Status enough =
            repository::check_coverage(gaps_, components, folder_, result_.other_commands);
        !enough && (!options_.accepts_gaps || components == 0)) {
      return enough.error();
    }
    if (result_.read.empty()) return nothing_found(paths.empty() ? "" : paths.front());
    const std::size_t known = result_.facts.assumptions.size();
    repository::report_gaps(gaps_, result_.facts);
    result_.gaps.assign(result_.facts.assumptions.begin() + static_cast<std::ptrdiff_t>(known),
                        result_.facts.assumptions.end());
    add_remarks();
    return std::move(result_);
  }

  Status add_call_lists(const std::vector<std::string>& paths) {
    const auto lists = read_call_lists(paths, result_.read, result_.facts);
    if (!lists && !options_.call_list) return lists.error();
    if (options_.call_list && (!lists || lists->empty()))
      result_.facts.listed = *options_.call_list;
    for (const auto& [path, options] : queue_) {
      if (lists && is_call_list(path) && !lists->contains(real_path(path)))
        result_.unused.push_back(path);
    }
    return Ok{};
  }

  void mark_other_environments() {
    if (other_hosts_.empty()) return;
    const Resolver resolver(result_.facts);
    for (const auto& [host, environment] : other_hosts_) {
      const std::string name = resolver.find(host);
      if (name.empty()) continue;
      Component& component = result_.facts.components.at(name);
      // Without a namespace to compare, `redis.conf` would lead to redis.
      if (!component.network.scope.empty() || host.contains('-') || host.contains(".svc")) {
        component.runtime.other_environment = environment;
      }
    }
  }

  void start_listing(const std::vector<std::string>& paths) {
    if (!options_.listing || paths.empty()) return;
    std::filesystem::path folder = paths.front();
    if (!is_folder(folder)) folder = folder.parent_path();
    *options_.listing = {.folder = (folder / ".").lexically_normal().string()};
    sources_.keep_inputs(*options_.listing);
  }

  void finish_listing() {
    if (!options_.listing) return;
    changes::Revision& revision = *options_.listing;
    changes::list_inputs(revision);
    changes::list_gaps(gaps_, revision);
    for (const auto& [what, group] : unconverted_) {
      if (group.deploying.empty()) continue;
      changes::list_unread(what, group.paths, "the import cannot read it", revision);
      revision.declarations.back().label =
          std::filesystem::path(group.paths.front()).lexically_proximate(revision.folder);
    }
    revision.files.insert(result_.read.begin(), result_.read.end());
    changes::drop_read_values(revision);
    changes::list_acceptances(revision);
    revision.is_complete = true;
  }

  static std::string refusal_of(const std::vector<std::string>& names) {
    return fmt::format("not read: {}; {}", abridged(names), kAllowOutside);
  }

  // Without those that a gap with the same next step names.
  std::vector<std::string> refused_names() const {
    std::set<std::string> names;
    for (const std::filesystem::path& path : refused_) {
      const std::filesystem::path working = real_path(".");
      const std::string whole = (working / path).lexically_normal().string();
      const std::string name = std::filesystem::path(whole).lexically_proximate(working).string();
      const bool is_reported = std::ranges::any_of(gaps_, [&](const repository::Gap& gap) {
        return (gap.text.starts_with(name + " (") || gap.text.starts_with(whole + " (")) &&
               gap.next_step.contains("--allow");
      });
      if (!is_reported) names.insert(name);
    }
    return {names.begin(), names.end()};
  }

  // What the chosen units refer to is a gap. Earlier refusals may belong to other units.
  void add_refusals() {
    std::set<std::filesystem::path> earlier = std::exchange(refused_, border_.take_refused());
    for (const std::string& name : refused_names())
      gaps_.push_back({fmt::format("{} ({})", name, kOutside), kAllowOutside});
    refused_.merge(earlier);
    if (const std::vector<std::string> names = refused_names(); !names.empty())
      result_.choices.push_back(refusal_of(names));
  }

  // Whether the user names a folder together with a state of its Terraform source.
  bool names_state() const {
    return std::ranges::any_of(queue_, [&](const auto& file) {
      return file.second.is_named && std::ranges::any_of(states_, [&](const std::string& state) {
               std::error_code ignored;
               return std::filesystem::equivalent(file.first, state, ignored);
             });
    });
  }

  // Starts again, with states in place of their source.
  Result<Imported> read_states(const std::vector<std::string>& paths, std::string why) const {
    repository::Options options = options_;
    options.why_states = std::move(why);
    return PathReader(border_, reading_, options).read(paths);
  }

  Status enqueue(const std::string& path) {
    std::error_code ignored;
    if (path == "-" || !std::filesystem::is_directory(path, ignored)) {
      if (!add_terraform_file(path)) queue_[path] = {};
      return Ok{};
    }
    if (folder_.empty()) folder_ = path;
    Result<repository::System> system = repository::find_system(path, options_);
    if (!system) return system.error();
    for (const repository::LooseFile& file : system->files) {
      const std::filesystem::path top = std::filesystem::path(path).lexically_normal();
      const bool is_at_top =
          !std::filesystem::path(file.path).lexically_relative(top).has_parent_path();
      queue_.try_emplace(
          file.path, ReadOptions{.is_named = false,
                                 .wants_diagrams = is_at_top && extension_of(file.path) != ".md"});
      loose_[file.path] = file;
    }
    std::ranges::move(system->records, std::back_inserter(found_));
    std::ranges::move(system->gaps, std::back_inserter(gaps_));
    std::ranges::move(system->samples, std::back_inserter(samples_));
    std::ranges::move(system->states, std::back_inserter(states_));
    roots_.insert(system->roots.begin(), system->roots.end());
    std::ranges::move(system->variables, std::back_inserter(variables_));
    result_.units.merge(system->units);
    for (const auto& [size, label] : system->labels) {
      if (!std::ranges::contains(result_.labels, label)) result_.labels.push_back(label);
    }
    std::ranges::move(system->rivals, std::back_inserter(result_.rivals));
    other_hosts_.merge(system->other_hosts);
    if (!system->summary.empty()) result_.choices.push_back(system->summary);
    std::ranges::move(system->other_commands, std::back_inserter(result_.other_commands));
    return Ok{};
  }

  // A file that the user also named has been read already.
  void add_found_records() {
    std::set<std::string> files;
    for (const Record& record : std::exchange(found_, {})) {
      std::error_code ignored;
      if (!done_.empty() && done_.contains(std::filesystem::canonical(record.file, ignored)))
        continue;
      if (sources_.add(record)) files.insert(record.file);
    }
    result_.read.insert(result_.read.end(), files.begin(), files.end());
  }

  // A source file stands for its root module. Returns false for other files.
  bool add_terraform_file(const std::filesystem::path& path) {
    if (!is_file(path)) return false;
    if (terraform::is_variable_file(path)) {
      variables_.push_back({true, path.string()});
      return true;
    }
    if (!terraform::is_source_file(path) && !terraform::is_terragrunt_file(path)) return false;
    roots_.insert(path.has_parent_path() ? path.parent_path() : ".");
    return true;
  }

  Status read_terraform() {
    if (roots_.empty() && !variables_.empty()) {
      roots_.insert(std::filesystem::path(variables_.front().text).parent_path() / ".");
    }
    if (roots_.empty()) {
      if (options_.variables.empty()) return Ok{};
      return Error{.message = "--var-file and --var need Terraform source, but none is chosen",
                   .hint = "name the folder of a root module"};
    }
    std::ranges::copy(options_.variables, std::back_inserter(variables_));
    Result<terraform::Evaluated> source = terraform::evaluate_roots(
        {roots_.begin(), roots_.end()}, variables_, folder_, options_.listing.get());
    const std::optional<Error> shortfall = source ? source->shortfall : std::nullopt;
    if (shortfall && !options_.accepts_gaps) source = *shortfall;
    if (source) {
      result_.read.insert(result_.read.end(), source->files.begin(), source->files.end());
      sources_.add_terraform(*std::move(source));
      return Ok{};
    }
    // Beside other units, Terraform that cannot be evaluated is one more gap.
    const Error& error = source.error();
    const bool is_alone = result_.read.empty() && gaps_.empty();
    const bool is_broken = error.code != Code::not_found;
    if (is_alone || folder_.empty() || !states_.empty() ||
        (is_broken && (options_.is_gate || !options_.variables.empty())))
      return error;
    const std::string place = is_broken && error.where && error.where->line > 0
                                  ? fmt::format("{}:{}: ", error.where->file, error.where->line)
                                  : "";
    gaps_.push_back({fmt::format("the Terraform source in {} ({}{})",
                                 abridged({roots_.begin(), roots_.end()}), place, error.message),
                     error.hint, roots_.size()});
    gaps_.back().path = roots_.size() == 1 ? roots_.begin()->string() : folder_;
    return Ok{};
  }

  Result<std::unique_ptr<std::istream>> open(const std::string& path) const {
    if (path != "-" && !reading_.is_only_piped) return open_file(path, reading_.progress);
    return std::unique_ptr<std::istream>(std::make_unique<std::istringstream>(reading_.piped));
  }

  Status read_one(const std::string& path, const ReadOptions& options) {
    std::error_code error;
    const std::filesystem::path real = std::filesystem::canonical(path, error);
    if (!error && (done_.contains(real) || is_call_list(path))) return Ok{};
    const Result<std::unique_ptr<std::istream>> stream = open(path);
    if (!stream) {
      if (options.is_named)
        return Error{.code = Code::not_found,
                     .message = fmt::format("cannot read '{}'", path),
                     .hint = "check the path"};
      gaps_.push_back({path + " (it cannot be opened)", "check the permissions of " + path, 0,
                       loose_[path].is_minor});
      return Ok{};
    }
    const Input input{path == "-" ? "standard input" : path, **stream, path != "-"};
    if (const std::optional<Rejection> rejection = read_file(input, options, sources_)) {
      // `import deploy/*.yaml` names the kustomization together with its resources.
      if (options.is_named && !is_kustomization(path)) return rejection->error;
      const std::string content = options.is_named ? "\n" + repository::content_of(path) : "";
      if (content.contains("\npatches") || content.contains("\nreplicas:")) {
        gaps_.push_back({"the patches of " + path, "name its folder instead of its files"});
      }
      return skip(path, *rejection);
    }
    done_.insert(real);
    result_.read.push_back(path);
    return Ok{};
  }

  Status skip(const std::string& path, const Rejection& rejection) {
    switch (rejection.kind) {
      case Rejection::Kind::broken:
        if (!loose_.contains(path) || (loose_.at(path).is_central && !options_.compares_files))
          return rejection.error;
        if (loose_.at(path).is_central)
          changes::list_invalid({{path, rejection.error}}, *options_.listing);
        gaps_.push_back({fmt::format("{} ({})", path, rejection.error.message),
                         rejection.error.hint, 1, loose_.at(path).is_minor});
        break;
      case Rejection::Kind::unconverted: {
        const bool is_template = rejection.error.hint == kRenderTemplates;
        Unconverted& group =
            unconverted_[is_template ? "it is a template" : rejection.error.message];
        if (rejection.deploys && may_deploy(path)) {
          group.deploying.insert(is_template ? path
                                             : std::filesystem::path(path).parent_path().string());
        }
        if (group.paths.empty() || depth(path) < depth(group.paths.front())) {
          group.error = rejection.error;
          group.paths.insert(group.paths.begin(), path);
        } else {
          group.paths.push_back(path);
        }
        break;
      }
      case Rejection::Kind::diagram:
        diagrams_.push_back(path);
        break;
      case Rejection::Kind::own:
        own_.push_back(path);
        if (is_draft(repository::content_of(path))) result_.unused.push_back(path);
        break;
      case Rejection::Kind::unrelated:
        result_.skipped.push_back(path);
    }
    return Ok{};
  }

  static std::ptrdiff_t depth(const std::string& path) { return std::ranges::count(path, '/'); }

  Error first_unconverted() const {
    Error error = unconverted_.begin()->second.error;
    for (const auto& [what, group] : unconverted_) {
      if (what == unconverted_.begin()->first) continue;
      error.hint += fmt::format(". For {}: {}", escape_line(group.paths.front()), group.error.hint);
    }
    return error;
  }

  // Whether nothing shows that a file in a format for deployments is not one of this system.
  bool may_deploy(const std::string& path) const {
    const std::filesystem::path file(path);
    std::error_code ignored;
    return loose_.contains(path) && !loose_.at(path).is_minor &&
           !words::has_word(path, {"grafana", "dashboard", "dashboards", "mixin", "alerts"}) &&
           !(file.filename() == "cdk.json" &&
             std::filesystem::exists(file.parent_path() / "cdk.out", ignored));
  }

  Error nothing_found(const std::string& folder) const {
    const std::vector<std::string>& others = own_.empty() ? samples_ : own_;
    return {.message = "the folder contains nothing that can be imported",
            .where = chokepoint::Span{.file = folder},
            .hint = others.empty() ? kImportableFormats : "name one of these: " + abridged(others)};
  }

  void remark(const std::vector<std::string>& paths, const std::string& why) {
    if (paths.empty()) return;
    result_.facts.notes.push_back(fmt::format("not read: {} ({})", abridged(paths), why));
  }

  void add_unconverted() {
    for (const auto& [what, group] : unconverted_) {
      const auto is_named = [&](const repository::Gap& gap) {
        return gap.text.starts_with(group.paths.front() + " (");
      };
      if (std::ranges::any_of(gaps_, is_named)) continue;
      if (group.deploying.empty()) {
        remark(group.paths, what + "; " + group.error.hint);
      } else {
        gaps_.push_back({fmt::format("{} ({})", abridged(group.paths), what), group.error.hint,
                         group.deploying.size()});
      }
    }
  }

  void add_remarks() {
    std::ranges::copy(result_.choices, std::back_inserter(result_.facts.notes));
    remark(diagrams_, "diagrams in documentation; name a file to import it");
    remark(samples_, "tests or examples; name a folder to import it");
  }

  struct Unconverted {
    std::vector<std::string> paths;
    Error error;                      // of the first path, which is nearest to the top
    std::set<std::string> deploying;  // files or folders that deploy a part of the system
  };

  Border& border_;
  const Reading& reading_;
  const repository::Options& options_;
  Sources sources_;
  Imported result_;
  std::string folder_;  // the first one
  std::map<std::string, ReadOptions> queue_;
  std::map<std::string, repository::LooseFile> loose_;  // those of them that are from folders
  std::vector<Record> found_;                           // of the chosen units
  std::set<std::filesystem::path> done_;
  std::vector<repository::Gap> gaps_;
  std::map<std::string, Unconverted> unconverted_;  // by format
  std::set<std::filesystem::path> roots_;           // of Terraform
  std::vector<std::string> states_;                 // of these roots; they are not read
  terraform::Variables variables_;
  std::vector<std::string> diagrams_;
  std::vector<std::string> samples_;
  std::vector<std::string> own_;
  std::map<std::string, std::string> other_hosts_;  // as in `repository::System`
  std::set<std::filesystem::path> refused_;         // by the border
};

}  // namespace

Attempt read_paths_once(const std::vector<std::string>& paths, Border& border,
                        const Reading& reading, const repository::Options& options) {
  PathReader reader(border, reading, options);
  Result<Imported> imported = reader.read(paths);
  if (!imported) imported = with_encryption_as_cause(imported.error());
  std::set<std::string> encrypted = reader.encrypted_gaps(imported);
  return {std::move(imported), std::move(encrypted)};
}

}  // namespace chokepoint::import
