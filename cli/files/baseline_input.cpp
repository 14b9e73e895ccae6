#include "cli/files/baseline_input.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "analysis/gate/baseline_search.h"
#include "analysis/play/experiment/stored_runs.h"
#include "base/build_id.h"
#include "base/shell.h"
#include "cli/files/stored_results.h"
#include "cli/files/unknown_files.h"
#include "import/files/named_paths.h"
#include "scenarios/loader/library.h"
#include "scenarios/loader/text_file.h"

namespace chokepoint::cli {
namespace {

using import::changes::Side;

// Messages name the revision, and not its temporary copy.
struct CopyName {
  std::string top;
  std::string revision;

  std::string in(std::string text) const {
    for (std::size_t at = 0; !top.empty() && (at = text.find(top, at)) != std::string::npos;) {
      const bool has_slash = text.compare(at + top.size(), 1, "/") == 0;
      text.replace(at, top.size() + (has_slash ? 1 : 0), revision + ":");
      at += revision.size();
    }
    return text;
  }

  // A command needs the files of the revision on disk.
  std::string in_hint(std::string hint) const {
    if (top.empty() || !hint.contains(top)) return hint;
    const std::string folder = "../baseline";
    for (std::size_t at = 0; (at = hint.find(top, at)) != std::string::npos; at += folder.size())
      hint.replace(at, top.size(), folder);
    return fmt::format(
        "give --baseline a copy, as from `git worktree add --detach {} {}`; for it, {}", folder,
        shell_quoted(revision), hint);
  }

  void in(google::protobuf::Message& message) const {
    const google::protobuf::Reflection& access = *message.GetReflection();
    std::vector<const google::protobuf::FieldDescriptor*> fields;
    if (!top.empty()) access.ListFields(message, &fields);
    for (const auto* field : fields) {
      const bool is_text = field->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_STRING;
      if (!is_text && field->message_type() == nullptr) continue;
      for (int i = 0; field->is_repeated() && i < access.FieldSize(message, field); ++i) {
        is_text ? access.SetRepeatedString(&message, field, i,
                                           in(access.GetRepeatedString(message, field, i)))
                : in(*access.MutableRepeatedMessage(&message, field, i));
      }
      if (field->is_repeated()) continue;
      is_text ? access.SetString(&message, field, in(access.GetString(message, field)))
              : in(*access.MutableMessage(&message, field));
    }
  }
};

Side side_of(const std::string& path, const RepositoryOptions& options,
             const ScenarioSource* source) {
  Side side = {.paths = {path}, .options = options};
  if (source != nullptr && source->files() != nullptr) side.facts = source->files()->facts;
  return side;
}

}  // namespace

BaselineInput::BaselineInput(const std::string& baseline, std::string design, const Io& io)
    : design_(std::move(design)),
      path_(baseline),
      name_(baseline == "-" ? "<stdin>" : baseline),
      design_options_(repository_options(io)) {
  std::error_code ignored;
  is_missing_ = path_ != "-" && library_scenario_at(path_) == nullptr &&
                !std::filesystem::exists(std::filesystem::symlink_status(path_, ignored));
  const auto checkout = import::Checkout::around(design_);
  if (!checkout && is_missing_) errors_.push_back(checkout.error());
  if (checkout && *checkout) find_revision(**checkout);
  if (checkout) design_options_.checkout = *checkout;
  design_options_.is_gate = true;
  design_options_.listing = std::make_shared<import::changes::Revision>();
  const bool is_commit = !git_.top().empty();
  design_options_.compares_files = is_importable(design_) && (is_commit || is_importable(path_));
  design_options_.compares_commits = is_commit && design_options_.compares_files;
  design_options_.accepts_gaps = design_options_.compares_files;
}

void BaselineInput::find_revision(const import::Checkout& checkout) {
  const Result<std::optional<std::string>> copied =
      git_.copy(checkout, is_missing_ ? path_ : repository::revision_before_path(path_), design_);
  if (!copied) {
    errors_.push_back(copied.error());
  } else if (const std::optional<std::string>& copy = *copied) {
    path_ = *copy;
  } else if (!is_missing_ && repository::GitRevision::exists(checkout, path_)) {
    name_ = "./" + path_;
    caveat_ = fmt::format(
        "The baseline {} is both a path and a Git revision, and the path was used. Write {} for "
        "the path, or {} for the revision.",
        shell_quoted(path_), shell_quoted(name_), shell_quoted(path_ + "^0"));
  }
}

Errors BaselineInput::open(const ScenarioSource& design, const Io& io) {
  options_ = options_for_baseline(design_options_, design_, path_);
  options_.listing = std::make_shared<import::changes::Revision>();
  if (!errors_.empty()) return errors_;
  const auto unknown = unknown_files_of(git_, name_, *design_options_.listing);
  if (!unknown) return {unknown.error()};
  unknown_ = *unknown;
  options_.preferred = design_options_.listing->units;
  // The first list of calls adds knowledge, and changes nothing that runs.
  if (design.files() != nullptr)
    options_.call_list = std::make_shared<const import::CallList>(design.files()->facts.listed);
  if (std::error_code ignored; std::filesystem::is_directory(design_, ignored))
    options_.other_folder = design_;
  const bool is_copy = !git_.top().empty();
  if (!is_copy) options_ = repository_options({io.in, io.out, io.err, &options_}, path_);
  // The copy has only the files of the commit.
  if (is_copy) options_.checkout = std::make_shared<const import::Checkout>();
  const spdlog::level::level_enum level = spdlog::get_level();
  if (is_copy) spdlog::set_level(std::max(level, spdlog::level::warn));
  Errors errors = open_path({io.in, io.out, io.err, &options_});
  spdlog::set_level(level);
  const CopyName copy{git_.top(), name_};
  for (Error& error : errors) {
    error.message = copy.in(error.message);
    error.hint = copy.in_hint(error.hint);
    if (error.where) error.where->file = copy.in(error.where->file);
    if (is_missing_ && !is_copy) {
      error.hint += std::string(error.hint.empty() ? "" : "\n") +
                    "if it is a Git revision, look for its name in `git branch --all`, or fetch it";
    }
  }
  return errors;
}

std::vector<std::string> BaselineInput::caveats() const {
  std::vector<std::string> all = {caveat_, git_.caveat()};
  std::erase(all, "");
  return all;
}

Side BaselineInput::side_of_design(const ScenarioSource& design) const {
  return side_of(design_, design_options_, &design);
}

Side BaselineInput::side() const { return side_of(path_, options_, source_ ? &*source_ : nullptr); }

Errors BaselineInput::open_path(const Io& io) {
  if (const Status named = import::check_named_path(path_, repository_options(io)); !named)
    return {named.error()};
  std::error_code ignored;
  const bool is_pipe = path_ == "-" || std::filesystem::is_fifo(path_, ignored);
  const Result<std::string> text = path_ == "-" ? read_all(io.in) : read_text_file(path_);
  if (text && upgrade::is_result(*text)) return open_result(*text);
  if (text && (text->empty() || text->contains("\"min_outage_s\""))) {
    return {Error{.message = fmt::format("the baseline {} is {}", name_,
                                         text->empty() ? "empty" : "not valid JSON"),
                  .hint = "name the old design, or store 'chokepoint search OLD --json' again"}};
  }
  if (text && is_pipe) {
    source_.emplace(name_, *text, io);
  } else {
    source_.emplace(path_, io);
  }
  return source_->load({}).errors;
}

void BaselineInput::offer_runs(sim::RunMemory& memory) const {
  for (const v1::SearchReport& report : stored_.searches())
    sim::restore_runs(report.stored_runs(), CHOKEPOINT_VERSION + build_id(), memory);
}

std::optional<bool> BaselineInput::is_exhaustive() const {
  if (source_) return std::nullopt;
  return std::ranges::none_of(stored_.searches(), &v1::SearchReport::is_abridged);
}

Finding<sim::SearchBaseline> BaselineInput::select(const std::string& variant,
                                                   sim::SearchOptions options) const {
  if (!source_) return select_stored(variant);
  const bool has_variant = std::ranges::contains(source_->load({}).variants, variant);
  const v1::Scenario design = source_->load({.variant = has_variant ? variant : ""}).scenario;
  Result<sim::SearchBaseline> baseline = sim::search_as_baseline(design, name_, std::move(options));
  if (!baseline) return baseline.error();
  CopyName{git_.top(), name_}.in(baseline->report);
  return *std::move(baseline);
}

Errors BaselineInput::open_result(const std::string& text) {
  const auto results = stored_results(text, name_);
  if (!results) return {results.error()};
  for (const upgrade::StoredResult& one : *results) {
    if (auto* review = one.as<v1::SearchReport>()) *stored_.add_searches() = std::move(*review);
  }
  if (!stored_.searches().empty()) return {};
  return {Error{.message = fmt::format("the baseline {} is not the result of a search", name_),
                .hint = "name the old design, or what 'chokepoint search --json' printed for it"}};
}

Finding<sim::SearchBaseline> BaselineInput::select_stored(const std::string& variant) const {
  const auto stored_baseline = [this](const v1::SearchReport& report) {
    sim::SearchBaseline baseline{name_, report};
    if (const auto runs = sim::decode_runs(report.stored_runs(), CHOKEPOINT_VERSION + build_id()))
      baseline.simulated = runs->design();
    return baseline;
  };
  const auto& reports = stored_.searches();
  for (const std::string& wanted : {variant, std::string()}) {
    const auto found = std::ranges::find(reports, wanted, &v1::SearchReport::variant);
    if (found != reports.end()) return stored_baseline(*found);
  }
  if (reports.size() == 1) return stored_baseline(reports[0]);
  return Error{
      .code = Code::not_found,
      .message = fmt::format("the baseline {} has only searches of other variants", name_),
      .hint = fmt::format("choose one of them, as with --variant {}", reports[0].variant())};
}

}  // namespace chokepoint::cli
