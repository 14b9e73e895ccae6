#include "cli/commands/report.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <deque>
#include <filesystem>
#include <map>

#include "analysis/compare/days/series_table.h"
#include "analysis/compare/outages/replay.h"
#include "analysis/compare/recurring_faults.h"
#include "analysis/design/failures/control_graph.h"
#include "analysis/judge/playback.h"
#include "analysis/judge/record/census.h"
#include "analysis/judge/record/no_fault.h"
#include "analysis/play/experiment/draws.h"
#include "analysis/play/run/run_bands.h"
#include "analysis/search/repeat/repeat.h"
#include "analysis/search/review/variant_outcomes.h"
#include "analysis/story/story.h"
#include "base/atomic_file.h"
#include "base/escape.h"
#include "cli/commands/compare.h"
#include "cli/commands/compare_days.h"
#include "cli/commands/concentration.h"
#include "cli/commands/playing.h"
#include "cli/commands/remedies.h"
#include "cli/commands/search.h"
#include "cli/commands/year.h"
#include "cli/files/example_faults.h"
#include "cli/files/output_guard.h"
#include "cli/files/report_input.h"
#include "cli/files/scenario_source.h"
#include "cli/files/system_files.h"
#include "cli/gameday/files/record_folders.h"
#include "cli/render/page.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/progress.h"
#include "gameday/verdict/accepted/series_day.h"
#include "import/files/file_kind.h"
#include "scenarios/loader/library.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/model/example_fault.h"
#include "scenarios/model/incident.h"
#include "scenarios/upgrade/results/migration.h"

namespace chokepoint::cli {
namespace {

// Each design takes seconds and a column, so of more only the first is played in full.
constexpr std::size_t kMostUnnamedDesigns = 4;

// A text that is neither a result nor a scenario gets the errors that its name suggests.
bool is_scenario(const std::filesystem::path& file, const std::string& text) {
  if (upgrade::is_result(text)) return false;
  if (import::has_scenario_keys(text)) return true;
  return file.extension() == ".yaml" || file.extension() == ".yml";
}

// The fault that makes the first design miss an objective. Otherwise the one that costs it the most
// value in a year; where nothing has a value, time.
std::string worst_fault(const v1::YearReport& report) {
  const auto& capabilities = report.designs(0).capabilities();
  for (const v1::YearOfCapability& capability : capabilities) {
    for (const v1::MissedObjective& missed : capability.missed_objectives()) {
      if (missed.faults_size() == 1 && !missed.needs_overlap()) return missed.faults(0);
    }
  }
  const bool has_value =
      std::ranges::any_of(capabilities, [](const auto& one) { return one.value_lost() > 0; });
  std::map<std::string, double> lost;
  for (const v1::YearOfCapability& capability : capabilities) {
    const double value = capability.value_lost() / std::max(1., capability.lost_s());
    for (const v1::YearOfFault& fault : capability.faults()) {
      if (fault.faults_size() == 1)
        lost[fault.faults(0)] += fault.lost_s() * (has_value ? value : 1);
    }
  }
  const auto worst =
      std::ranges::max_element(lost, {}, [](const auto& fault) { return fault.second; });
  return worst == lost.end() ? "" : worst->first;
}

// A record does not keep the options of its run.
sim::Job job_of_record(const v1::RunRecord& run) {
  return {run.design(), {.seed = run.seed(), .demand_from = run.demand_from_s()}};
}

void add_seed_warning(const v1::RunRecord& run, v1::Report& report, const Io& io) {
  if (sim::draw_of_run(run.design(), false).empty()) return;
  const Playing playing(io);
  sim::Effort effort = playing.effort();
  effort.tries_ends = false;
  effort.warns_of_seeds = true;
  const sim::Job job = job_of_record(run);
  const auto played = sim::play({job.scenario, job.options}, sim::as_drawn(), effort);
  const std::string warning = played
                                  ? played->worst().seed_warning
                                  : "Other seeds could not be checked: " + played.error().message;
  if (!warning.empty()) (*report.mutable_seed_warnings())[run.fingerprint()] = warning;
}

void add_replays(const ScenarioSource& source, const v1::RunRecord& run, v1::Report& report,
                 const Io& io) {
  const Playing playing(io, "replay of real outages");
  auto replays = sim::replay_outages(source.load({.variant = run.variant()}).scenario,
                                     {.seed = run.seed(), .effort = playing.effort()});
  if (!replays) {
    spdlog::warn("the page has no real outages: {}", replays.error().message);
    return;
  }
  replays->set_variant(run.variant());
  *report.add_outage_reports() = *std::move(replays);
}

// An incident that hits many systems also shows which other providers could, in the base.
void add_concentration_of_market(const ScenarioSource& source, const ReportArguments& arguments,
                                 v1::Report& report, const Io& io) {
  const v1::Scenario design = source.load({}).scenario;
  if (!findings::Census::of(design)) return;
  if (auto result = concentration_of_design(design, source.name(), arguments.seed, io)) {
    *report.add_concentrations() = *std::move(result);
  } else {
    spdlog::warn("the page has no concentration: {}", result.error().message);
  }
}

// Stores runs for the map, each under the command that repeats it.
auto playback_collector(v1::Report& report) {
  return [&report](const v1::RunRecord& run) {
    (*report.mutable_playbacks())[run.reproduce()] = sim::playback_of(run);
  };
}

// A search keeps no records, so its first findings are played again. For the others, the map
// shows only the chain.
void add_finding_playbacks(const ScenarioSource& source, const SearchArguments& arguments,
                           const v1::SearchReport& search, v1::Report& report) {
  constexpr std::uint32_t kPlayedFindings = 3;
  const Selection selection{.variant = search.variant()};
  const LoadResult loaded = source.load(selection);
  const Result<sim::SearchOptions> options = search_options_of(arguments, {});
  if (!options || !loaded.errors.empty()) return;
  for (const v1::Finding& finding : search.findings()) {
    if (finding.number() == 0 || finding.number() > kPlayedFindings) continue;
    const sim::ChosenFinding chosen{{finding.failures().begin(), finding.failures().end()},
                                    finding};
    const Result<sim::RepeatedRun> repeated =
        sim::repeat_failures(loaded.scenario, source.loader(selection), chosen, *options);
    if (!repeated) continue;
    const std::string key =
        fmt::format("finding {}/{}/{}", search.scenario(), search.variant(), finding.id());
    (*report.mutable_playbacks())[key] = sim::playback_of(repeated->run.record);
  }
}

// Reviews each design; of many only the first, unless `--variant` names them. Beside a table of bad
// days, the user must ask for more than one, and for more tested fixes than the first screen of
// `search` has.
void add_searches(const ScenarioSource& source, const ReportArguments& arguments,
                  const std::vector<v1::RunRecord>& runs, v1::Report& report, const Io& io) {
  const bool has_table = !arguments.against.empty();
  const bool reviews_each = has_table
                                ? arguments.reviews_all
                                : !arguments.variants.empty() || runs.size() <= kMostUnnamedDesigns;
  if (has_table && !reviews_each && !report.searches().empty()) return;
  const std::size_t count = reviews_each ? runs.size() : 1;
  SearchArguments each{
      .seed = arguments.seed,
      .explains_only_one = has_table && !reviews_each && !arguments.seeks_all_limits,
      .limits = arguments.seeks_all_limits ? sim::LimitDepth::all : sim::LimitDepth::first};
  for (const std::string& input : arguments.inputs) {
    const auto found = has_record(input) ? game_days_in({input}) : std::vector<v1::RunRecord>();
    if (found && !found->empty()) each.game_days.push_back(input);
  }
  SearchDisplay display(io, static_cast<double>(count));
  for (std::size_t index = 0; index < count; ++index) {
    const std::string& variant = runs[index].variant();
    each.variants = {variant};
    auto found = search_designs(source, each, io, &display);
    if (found) {
      if (index == 0) add_finding_playbacks(source, each, found.value.front(), report);
      *report.add_searches() = std::move(found.value.front());
    } else {
      display.clear();
      // Without a healthy start there is nothing to search, and the rest is worth a page.
      spdlog::warn("the page has no search of {}: {}", variant.empty() ? "base" : variant,
                   found.errors.front().message);
    }
  }
}

// A page names a run after its overrides, but the user has not asked for these.
void hide_removed_examples(const v1::Scenario& base, v1::RunRecord& run) {
  auto& overrides = *run.mutable_overrides();
  for (const auto& fault : base.faults()) {
    const auto found = std::find(overrides.begin(), overrides.end(), removal_of_fault(fault.first));
    if (found != overrides.end()) overrides.erase(found);
  }
}

// The table behind the register of a scenario: that of its recurring faults, or else of the days of
// design-review. A scenario that plays faults or switches of its own opens on those, and has none,
// unless it has switches and lists the designs to rank.
Finding<v1::DesignTable> table_of_year(const ScenarioSource& source, const LoadResult& loaded,
                                       CompareArguments designs,
                                       const std::vector<v1::RunRecord>& runs, const Io& io) {
  const v1::Scenario& base = loaded.scenario;
  if (sim::has_only_recurring_faults(runs))
    return table_of_recurring_faults(source, designs, runs, io);
  if (source.is_imported() || base.capabilities().empty() || is_incident(base))
    return v1::DesignTable();
  if (base.switches().empty()) {
    if (!std::ranges::all_of(runs, findings::has_no_fault)) return v1::DesignTable();
    if (designs.variants.empty() && runs.size() > kMostUnnamedDesigns) designs.variants = {"base"};
  } else if (loaded.designs.empty() || !designs.variants.empty() || !designs.faults.empty()) {
    return v1::DesignTable();
  } else {
    designs.on_cell = nullptr;  // the story's own days bring the runs for the map
  }
  designs.against = kDesignReview;
  Finding<sim::Comparison> played = table_of_days({&source}, designs, io);
  if (!played) return played.errors;
  return played.value.table.has_risk_register() ? std::move(played.value.table) : v1::DesignTable();
}

// Its designs, its switches and what would take the designs down; on request, the year and real
// outages. An incident gets its story instead of a review.
Exit simulate(const ScenarioSource& source, const ReportArguments& arguments, v1::Report& report,
              const Io& io) {
  const LoadResult loaded = source.load({});
  if (!loaded.errors.empty()) return fail(io, loaded.errors);
  const auto& all = loaded.scenario.faults();
  std::vector<std::string> faults = arguments.faults;
  if ((arguments.has_year || is_incident(loaded.scenario)) &&
      std::ranges::any_of(all, [](const auto& one) { return one.second.has_every(); })) {
    const auto year =
        year_of_designs(source, {.variants = arguments.variants, .seed = arguments.seed}, io);
    if (!year) return fail(io, year);
    *report.add_years() = year.value;
    // A plain run would show none of these faults, so it shows the worst of them.
    const bool is_quiet = std::ranges::none_of(all, [&](const auto& one) {
      return (one.second.has_at() || one.second.has_when()) &&
             !is_example_fault(loaded.scenario, one.first);
    });
    const std::string worst = worst_fault(year.value);
    if (faults.empty() && is_quiet && !worst.empty()) faults.push_back(worst);
  }
  source.warn_of_ignored_fields(source.variants_or_all(arguments.variants));
  const CompareArguments designs{.file = source.name(),
                                 .variants = arguments.variants,
                                 .faults = faults,
                                 .seed = arguments.seed,
                                 .plays_examples = false,
                                 .seeks_all_limits = arguments.seeks_all_limits,
                                 .on_cell = playback_collector(report)};
  const auto played = simulate_designs(source, designs, io);
  if (!played) return fail(io, played);
  const std::vector<v1::RunRecord>& runs = played.value.records;
  add_comparison(played.value.assessed(), report);
  for (const v1::RunRecord& run : runs) {
    v1::RunRecord& shown = *report.add_runs() = run;
    // The run is worth showing even if one at an end of a range dies.
    const Playing playing(io, "ends of the ranges");
    if (!bands::add_run_bands(job_of_record(run), {&shown, 1}, playing.effort()))
      shown.clear_range_bands();
    hide_removed_examples(loaded.scenario, shown);
  }
  add_seed_warning(runs.front(), report, io);
  if (arguments.against.empty()) {
    const auto table = table_of_year(source, loaded, designs, runs, io);
    if (!table) return fail(io, table);
    if (!table.value.days().empty()) *report.add_design_tables() = table.value;
  }
  bool has_review = !is_incident(loaded.scenario);
  if (!loaded.scenario.switches().empty()) {
    const auto combinations = simulate_switches(source, designs, io);
    if (!combinations) return fail(io, combinations);
    std::ranges::for_each(combinations.value.records, playback_collector(report));
    v1::Story& story = *report.add_stories() = stories::story_of_switches(combinations.value);
    if (const Errors errors = add_bad_days(source, designs, story, io); !errors.empty())
      return fail(io, errors);
    // The story is that of the base, so it cannot stand for the designs that the user has named.
    if (has_review && !arguments.variants.empty()) story.set_replaces_review(false);
    has_review = !story.replaces_review();
  } else if (is_incident(loaded.scenario)) {
    *report.add_stories() = stories::story_of_designs(played.value, {});
  } else if (runs.size() > 1 && arguments.variants.empty() && arguments.against.empty() &&
             faults.empty() && !findings::has_no_fault(runs.front())) {
    // The file asks what its variants change about its scheduled faults.
    (*report.add_stories() = stories::story_of_designs(played.value, {})).set_replaces_review(true);
    has_review = arguments.inputs.size() > 1;
  }
  const bool has_capabilities = !loaded.scenario.capabilities().empty();
  if (arguments.has_outages && has_capabilities) add_replays(source, runs.front(), report, io);
  if (is_incident(loaded.scenario) && runs.front().variant().empty())
    add_concentration_of_market(source, arguments, report, io);
  if (!has_review) return Exit::met;
  if (has_capabilities || !sim::guarded_vaults(loaded.scenario).empty())
    add_searches(source, arguments, runs, report, io);
  return Exit::met;
}

// Adds a folder of results, a result, or what a scenario gives.
Exit add_input(const std::string& input, const ReportArguments& arguments, v1::Report& report,
               Errors& unshown, std::deque<ScenarioSource>& scenarios, const Io& io) {
  const auto exit_after = [&](const Status& added) {
    return added ? Exit::met : fail(io, added.error());
  };
  std::error_code ignored;
  if (input == "-" || !std::filesystem::exists(input, ignored))  // it may be in the library
    return simulate(scenarios.emplace_back(input, io), arguments, report, io);
  if (const Status named = check_result_links(input, repository_options(io)); !named)
    return fail(io, named.error());
  if (std::filesystem::is_directory(input, ignored))
    return exit_after(add_result_folder(input, report, unshown));
  const Result<std::string> text = read_text_file(input);  // only once: it may be a pipe
  if (!text) return fail(io, text.error());
  if (!is_scenario(input, *text))
    return exit_after(add_results_text(*text, input, report, unshown));
  return simulate(scenarios.emplace_back(input, *text), arguments, report, io);
}

// Replaces each folder of result folders by these.
ReportArguments with_result_subfolders(const ReportArguments& given) {
  ReportArguments arguments = given;
  arguments.inputs.clear();
  for (const std::string& input : given.inputs) {
    const std::vector<std::string> below = result_subfolders(input);
    if (below.empty()) arguments.inputs.push_back(input);
    arguments.inputs.insert(arguments.inputs.end(), below.begin(), below.end());
  }
  return arguments;
}

Finding<sim::Comparison> table_against_days(const std::deque<ScenarioSource>& scenarios,
                                            const ReportArguments& arguments, v1::Report& report,
                                            const Io& io) {
  if (scenarios.empty())
    return Error{.message = "--against needs a design", .hint = "name a scenario"};
  std::vector<const ScenarioSource*> sources;
  for (const ScenarioSource& one : scenarios) sources.push_back(&one);
  return table_of_days(sources,
                       {.variants = arguments.variants,
                        .seed = arguments.seed,
                        .against = arguments.against,
                        .seeks_all_limits = arguments.seeks_all_limits,
                        .on_cell = playback_collector(report)},
                       io);
}

// Several game days open with one table, unless their series has brought its own.
void add_overview_of_game_days(v1::Report& report) {
  int in_tables = 0;
  for (const v1::DesignTable& table : report.design_tables()) {
    for (const v1::TableDay& day : table.days()) {
      const auto column = static_cast<int>(table.observed());
      if (table.has_observed() && column >= 0 && column < day.cells_size() &&
          day.cells(column).has_judgement())
        ++in_tables;
    }
  }
  std::vector<const v1::RunRecord*> records;
  for (const v1::ObservedGameDay& day : report.game_days()) {
    if (day.has_record()) records.push_back(&day.record());
  }
  if (std::ssize(records) <= std::max(1, in_tables)) return;
  if (const v1::Series series = controller::series_of(records); !series.days().empty()) {
    *report.add_design_tables() = sim::series_table(series);
    report.mutable_design_tables()->SwapElements(0, report.design_tables_size() - 1);
  }
}

// A table of the designs in an event that is no fault of the file. Absent if --fault names none.
Result<std::optional<CompareArguments>> named_event(const ReportArguments& arguments,
                                                    const Io& io) {
  CompareArguments event{.file = arguments.inputs.front(),
                         .other_files = {arguments.inputs.begin() + 1, arguments.inputs.end()},
                         .variants = arguments.variants,
                         .faults = arguments.faults,
                         .seed = arguments.seed,
                         .against = arguments.against};
  if (Status read = resolve_fault_flag(io, false, event); !read) return read.error();
  return event.faults.size() == arguments.faults.size() ? std::nullopt : std::optional(event);
}

Exit report_from(ReportArguments arguments, const Io& io) {
  std::vector<std::string> inputs = arguments.inputs;
  inputs.push_back(arguments.against);
  if (Status allowed = check_page_output(arguments.out, inputs); !allowed) {
    return fail(io, allowed.error());
  }
  v1::Report report;
  std::vector<std::string> system_files;
  Errors unshown;
  std::deque<ScenarioSource> scenarios;
  Result<std::optional<CompareArguments>> event = named_event(arguments, io);
  if (!event) return fail(io, event.error());
  if (*event && (arguments.has_year || arguments.has_outages)) {
    return fail(
        io,
        Error{
            .message =
                "--year and --outages do not go with this --fault, which is the page's only event",
            .hint = "write two reports"});
  }
  if (*event) {
    std::vector<const ScenarioSource*> sources;
    for (const std::string& input : std::exchange(arguments.inputs, {}))
      sources.push_back(&scenarios.emplace_back(input, io));
    (*event)->on_cell = playback_collector(report);
    const auto table = table_of_days(sources, **event, io);
    if (!table) return fail(io, table);
    *report.add_design_tables() = table.value.table;
    arguments.against.clear();
  }
  for (const std::string& input : arguments.inputs) {
    if (is_importable(input)) {
      system_files.push_back(input);
    } else if (const Exit done = add_input(input, arguments, report, unshown, scenarios, io);
               done != Exit::met) {
      return done;
    }
  }
  if (!system_files.empty()) {
    const Exit done = simulate(scenarios.emplace_back(system_files, io), arguments, report, io);
    if (done != Exit::met) return done;
  }
  if (!arguments.against.empty()) {
    const auto table = table_against_days(scenarios, arguments, report, io);
    if (!table) return fail(io, table);
    *report.add_design_tables() = table.value.table;
  }
  if (!unshown.empty() && report.ByteSizeLong() == 0) return fail(io, unshown.back());
  for (const Error& why : unshown)
    spdlog::warn("left out: {}; {}", escape_line(why.message), escape_line(why.hint));
  if (arguments.has_year && report.years().empty())
    spdlog::warn("the page has no year: --year needs a scenario in which a fault has 'every'");
  if (arguments.has_outages && report.outage_reports().empty())
    spdlog::warn("--outages adds nothing: it needs a scenario with capabilities");
  // The estimate of a year counts the same faults, and their overlaps too.
  if (arguments.has_year && !report.years().empty() && arguments.against.empty()) {
    for (v1::DesignTable& table : *report.mutable_design_tables()) table.clear_risk_register();
  }
  if (arguments.prices_remedies) {
    const Errors errors = add_remedies(scenarios, arguments.against, arguments.seed, report, io);
    if (!errors.empty()) return fail(io, errors);
  }
  add_overview_of_game_days(report);
  sim::add_variant_outcomes(*report.mutable_searches());
  report.set_title(arguments.title);
  const Result<std::string> page = report_page(std::move(report));
  if (!page) return fail(io, page.error());
  if (Status written = write_file(arguments.out, *page); !written) return fail(io, written.error());
  const std::string line = fmt::format("{} ({:.1f} MB): open it in a browser\n", arguments.out,
                                       static_cast<double>(page->size()) / 1e6);
  if (Status printed = print(io.out, line); !printed) return fail(io, printed.error());
  return Exit::met;
}

}  // namespace

Exit report(const ReportArguments& arguments, const Io& io) {
  return report_from(with_result_subfolders(arguments), io);
}

}  // namespace chokepoint::cli
