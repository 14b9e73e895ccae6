#include "cli/commands/search_baseline.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "analysis/search/game_days/failed.h"
#include "analysis/search/words/overview.h"
#include "repository/file_gate.h"
#include "repository/gate_choice.h"

namespace chokepoint::cli {
namespace {

using Reports = Finding<std::vector<v1::SearchReport>>;
using import::changes::Comparison;

class Gate {
 public:
  Gate(const ScenarioSource& source, BaselineInput& input, SearchArguments arguments, const Io& io)
      : source_(source), input_(input), arguments_(std::move(arguments)), io_(io) {}

  Reports run(ChangePatches& patches) {
    const Errors old_errors = input_.open(source_, io_);
    const Errors new_errors = source_.is_imported() ? Errors() : source_.load({}).errors;
    repository::GateInput before{input_.side(), old_errors};
    repository::GateInput after{input_.side_of_design(source_), new_errors};
    const repository::GateChoice choice = repository::choose_gate(before, after);
    if (!choice.errors.empty()) return choice.errors;
    const bool wants_review = needs_review();
    if (const Status alike = search_alike(); !alike) return alike.error();
    Reports found = std::vector<v1::SearchReport>(1);
    if (!choice.compares_files) {
      found = compare_findings(true);
    } else {
      if (wants_review && source_.is_imported()) found = review(old_errors.empty());
      // The form of the output must not decide the verdict.
      if (!found && !names_parts()) {
        review_error_ = found.errors.front().message;
        found = std::vector<v1::SearchReport>(1);
      }
      if (!found || is_cancelled()) return found;
      patches = compare_files(
          {std::move(before.side), std::move(after.side), arguments_.is_cancelled}, found.value);
    }
    for (v1::SearchReport& report : found.value) add_caveats(report);
    return found;
  }

 private:
  const import::changes::Revision& files() const { return *input_.design_options().listing; }
  bool is_cancelled() const { return arguments_.is_cancelled && arguments_.is_cancelled(); }

  // The verdict on files does not need it, but these outputs list all findings.
  bool needs_review() const {
    return arguments_.output == Output::json || arguments_.shows_all || !arguments_.sarif.empty() ||
           names_parts();
  }

  bool names_parts() const {
    return !arguments_.game_days.empty() || !arguments_.variants.empty() ||
           !arguments_.overrides.empty() || !arguments_.capabilities.empty() ||
           !arguments_.without.empty();
  }

  // A run that only one of the two searches makes would look like a change.
  Status search_alike() {
    const bool is_exhaustive =
        input_.is_exhaustive().value_or(arguments_.is_exhaustive || arguments_.shows_all);
    if (arguments_.is_exhaustive && !is_exhaustive) {
      return Error{
          .message = "the baseline " + arguments_.baseline + " is not from an exhaustive search",
          .hint = "store it again with --exhaustive, or give the old design"};
    }
    arguments_.is_exhaustive = is_exhaustive;
    arguments_.shows_all = false;
    Result<sim::SearchOptions> options = search_options_of(arguments_, {});
    if (!options) return options.error();
    options_ = *std::move(options);
    return Ok{};
  }

  Reports review(bool has_old_design) {
    return has_old_design ? compare_findings(false) : search_designs(source_, arguments_, io_);
  }

  // Unless `decides`, the changes of the files get the acceptances and give the verdict.
  Reports compare_findings(bool decides) {
    sim::SearchOptions options = options_;
    input_.offer_runs(*arguments_.memory);
    SearchDisplay display(io_, 2 * std::max(1., static_cast<double>(arguments_.variants.size())));
    Reports found = search_designs(source_, arguments_, io_, &display);
    std::uint64_t reused = 0;
    for (v1::SearchReport& report : found.value) {
      if (is_cancelled()) break;
      display.begin("search of the baseline", .5, options);
      Finding<sim::SearchBaseline> baseline = input_.select(report.variant(), options);
      if (!baseline) return baseline.errors.front();
      if (decides) baseline.value.accepted = files().accepted;
      baseline.value.fails_on_unjudged = decides && arguments_.fails_on_unjudged;
      const Selection selection{.variant = report.variant(), .overrides = arguments_.overrides};
      const LoadResult loaded = source_.load(selection);
      display.begin("comparison with the baseline", .5, options);
      v1::SearchReport compared = report;
      std::vector<v1::Finding> observed = sim::take_game_day_findings(compared);
      sim::take_game_day_findings(baseline.value.report);
      Status done = sim::compare_with_baseline(loaded.scenario, baseline.value, options, compared);
      if (is_cancelled()) break;
      if (!done) return done.error();
      report = std::move(compared);
      if (!baseline.value.design)
        repository::add_version_caveat(baseline.value.report.version(), CHOKEPOINT_VERSION, report);
      report.mutable_baseline()->set_reused_runs(arguments_.memory->reused() - reused);
      done = explain_report(source_, selection, options, sim::Explained::first_findings, report);
      if (!done) return done.error();
      sim::put_game_day_findings(std::move(observed), report);
      sim::finish_review(report);
      reused = arguments_.memory->reused();
    }
    return found;
  }

  ChangePatches compare_files(const Comparison& comparison,
                              std::vector<v1::SearchReport>& reports) const {
    std::optional<SearchDisplay> display;
    const repository::FileGate gate{.name = {scenario_name_of(source_.name()), source_.name()},
                                    .baseline = input_.name(),
                                    .options = options_,
                                    .overrides = arguments_.overrides,
                                    .fails_on_unjudged = arguments_.fails_on_unjudged,
                                    .unknown = input_.unknown(),
                                    .on_simulation = [&](sim::SearchOptions& options) {
                                      display.emplace(io_, 1).begin(
                                          "simulation of the changed calls", 1, options);
                                    }};
    const v1::Scenario design = source_.load({.overrides = arguments_.overrides}).scenario;
    return repository::judge_changes(gate, comparison, design, reports);
  }

  void add_caveats(v1::SearchReport& report) const {
    if (!report.has_baseline()) return;
    v1::BaselineComparison& result = *report.mutable_baseline();
    for (const std::string& caveat : input_.caveats()) result.add_caveats(caveat);
    if (!review_error_.empty())
      result.add_caveats("The findings of the whole system are missing: " + review_error_ + ".");
    for (const std::string& caveat : repository::unread_file_caveats(files()))
      result.add_caveats(caveat);
  }

  const ScenarioSource& source_;
  BaselineInput& input_;
  SearchArguments arguments_;
  const Io& io_;
  sim::SearchOptions options_;
  std::string review_error_;
};

}  // namespace

Reports search_against_baseline(const ScenarioSource& source, BaselineInput& input,
                                const SearchArguments& arguments, const Io& io,
                                ChangePatches& patches) {
  return Gate(source, input, arguments, io).run(patches);
}

}  // namespace chokepoint::cli
