#include "cli/commands/compare.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "analysis/compare/bad_days.h"
#include "analysis/compare/played_faults.h"
#include "analysis/compare/remedy_table.h"
#include "analysis/compare/story.h"
#include "analysis/days/variant_table.h"
#include "analysis/judge/objectives.h"
#include "analysis/record/no_fault.h"
#include "analysis/run/judged_runs.h"
#include "base/processors.h"
#include "cli/commands/compare_days.h"
#include "cli/commands/compare_reviews.h"
#include "cli/files/example_faults.h"
#include "cli/files/game_day_files.h"
#include "cli/files/output_guard.h"
#include "cli/files/record_folders.h"
#include "cli/files/scenario_source.h"
#include "cli/render/comparison.h"
#include "cli/render/design_prices.h"
#include "cli/render/design_table.h"
#include "cli/render/designs.h"
#include "cli/render/gameday_result.h"
#include "cli/render/json.h"
#include "cli/render/judgement.h"
#include "cli/render/told_story.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/verdict_exit.h"
#include "gameday/compare/verdicts.h"
#include "scenarios/loader/digest.h"
#include "scenarios/model/design_name.h"
#include "scenarios/upgrade/results/result.h"
#include "sim/run.h"

namespace chokepoint::cli {
namespace {

using Records = std::vector<v1::RunRecord>;

unsigned compare_workers() { return usable_processors(); }

// Runs to do, and the commands that repeat them.
struct DesignRuns {
  std::vector<sim::Job> jobs;
  std::vector<RunArguments> commands;

  Errors add(const ScenarioSource& source, const CompareArguments& arguments,
             const std::string& variant, std::vector<std::string> faults) {
    Selection selection{.variant = variant == "base" ? "" : variant,
                        .overrides = arguments.overrides};
    if (const DesignName name = DesignName::parse(variant); !name.switches.empty()) {
      // A switch may remove a fault.
      const auto has = [&](const std::string& design, const std::string& fault) {
        return source.load({design, arguments.overrides}).scenario.faults().contains(fault);
      };
      std::erase_if(faults, [&](const std::string& fault) {
        return has(name.variant, fault) && !has(variant, fault);
      });
    }
    if (!arguments.plays_examples) {
      for (const std::string& fault : example_faults(source, selection, faults))
        selection.overrides.push_back(removal_of_fault(fault));
    }
    const std::vector<std::string> overrides = selection.overrides;
    LoadResult loaded = source.load_with_faults(selection, faults, arguments.seed);
    if (!loaded.errors.empty()) return std::move(loaded.errors);
    commands.push_back({.file = arguments.file,
                        .variant = selection.variant,
                        .overrides = overrides,
                        .faults = faults,
                        .seed = arguments.seed});
    jobs.push_back({.scenario = std::move(loaded.scenario),
                    .options = {.seed = arguments.seed,
                                .variant = selection.variant,
                                .overrides = selection.overrides,
                                .digest = std::move(loaded.digest)}});
    return {};
  }

  // Moves the designs into their records.
  void complete(Records& records) {
    for (std::size_t i = 0; i < jobs.size(); ++i) {
      records[i].set_version(CHOKEPOINT_VERSION);
      records[i].set_reproduce(reproduce_command(commands[i]));
      *records[i].mutable_design() = std::move(jobs[i].scenario);
    }
  }
};

void judge_designs(Records& records, Progress& progress) {
  progress.set_label("runs for the verdict");
  sim::add_judgements(
      records,
      {.workers = compare_workers(), .progress = progress.callback(), .tries_other_seeds = true});
}

Finding<Records> simulate(const std::vector<sim::Job>& jobs, Progress& progress) {
  Records records;
  for (Result<v1::RunRecord>& result :
       sim::run_forked(jobs, compare_workers(), progress.callback())) {
    if (!result) return result.error();
    records.push_back(*std::move(result));
  }
  return records;
}

// Without a horizon, a run ends when all is well again. So that all designs cover the same time,
// the others get the length of the longest run as horizon. Returns their positions.
std::vector<std::size_t> lengthen(std::vector<sim::Job>& jobs, const Records& records) {
  double longest = 0;
  for (const v1::RunRecord& record : records) longest = std::max(longest, record.horizon_s());
  std::vector<std::size_t> changed;
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    v1::Scenario& scenario = jobs[i].scenario;
    if (scenario.has_horizon() || records[i].horizon_s() >= longest) continue;
    scenario.set_horizon(longest);
    jobs[i].options.digest = digest_of(scenario);
    changed.push_back(i);
  }
  return changed;
}

std::string horizon_of(const v1::Scenario& scenario) {
  return fmt::format("horizon={}s", scenario.horizon());
}

std::string shown(const Records& records, Output output, const Io& io) {
  switch (output) {
    case Output::text:
      return designs(records, colour_for(io.out)) + design_prices_text(records);
    case Output::details:
      return comparison(records, colour_for(io.out)) +
             design_judgements(records, colour_for(io.out)) +
             no_fault_notice(records, colour_for(io.out)) + design_prices_text(records);
    case Output::json:
      return records_json(records);
  }
  return {};
}

VerdictExit exit_for(const Records& records, const CompareArguments& arguments) {
  VerdictExit exit(arguments.fails_on_system);
  for (const v1::RunRecord& record : records) {
    exit.add(record);
    for (const v1::FaultResult& one : record.played_faults().results())
      exit.add(one.outcome(), one.answer());
  }
  return exit;
}

// No fault happened or is scheduled, and some design has faults that happen only on request.
bool needs_each_fault(const Records& records) {
  const auto is_quiet = [](const v1::RunRecord& record) {
    return findings::has_no_fault(record) &&
           std::ranges::none_of(record.design().faults(),
                                [](const auto& fault) { return fault.second.has_at(); });
  };
  const auto has_choice = [](const v1::RunRecord& record) {
    return !findings::untimed_faults(record.design()).empty();
  };
  return std::ranges::all_of(records, is_quiet) && std::ranges::any_of(records, has_choice);
}

// Runs each design with each of its faults, as `run --fault` does. Returns the worst run of each
// design, with the results of all.
Finding<Records> play_each_fault(const ScenarioSource& source, const CompareArguments& arguments,
                                 const Records& calm, sim::VariantTable& table, const Io& io) {
  constexpr std::size_t kBatch = 64;  // runs whose designs and records are in memory at once
  std::vector<sim::PlayedDesign> designs;
  std::vector<v1::Judgement> at_peak;
  std::vector<std::pair<std::size_t, std::string>> wanted;  // design and fault
  designs.reserve(calm.size());
  for (const v1::RunRecord& record : calm)
    designs.emplace_back(record, at_peak.emplace_back(sim::judge_at_peak(record)));
  for (const std::size_t design : table.order()) {
    for (std::string& fault : findings::untimed_faults(calm[design].design()))
      wanted.emplace_back(design, std::move(fault));
  }
  table.add_calm(calm, at_peak);
  for (std::size_t first = 0; first < wanted.size(); first += kBatch) {
    const std::size_t end = std::min(wanted.size(), first + kBatch);
    DesignRuns runs;
    for (std::size_t i = first; i < end; ++i) {
      const auto& [design, fault] = wanted[i];
      if (Errors errors = runs.add(source, arguments, calm[design].variant(), {fault});
          !errors.empty())
        return errors;
    }
    Progress progress(io.err, wanted.size() <= kBatch
                                  ? std::string("faults")
                                  : fmt::format("faults, {} of {} done", first, wanted.size()));
    Finding<Records> records = simulate(runs.jobs, progress);
    if (!records) return records;
    runs.complete(records.value);
    judge_designs(records.value, progress);
    for (std::size_t i = first; i < end; ++i) {
      const auto& [design, fault] = wanted[i];
      table.add(fault, static_cast<int>(design), records.value[i - first]);
      designs[design].add(fault, std::move(records.value[i - first]));
    }
  }
  Records worst;
  for (const sim::PlayedDesign& design : designs) worst.push_back(design.worst_record());
  return worst;
}

Exit compare_in_each_fault(const ScenarioSource& source, const CompareArguments& arguments,
                           const Records& calm, const Io& io) {
  sim::VariantTable builder(arguments.file, calm);
  const Finding<Records> played = play_each_fault(source, arguments, calm, builder, io);
  if (!played) return fail(io, played);
  const v1::DesignTable table = std::move(builder).finish();
  const VerdictExit exit = exit_for(played.value, arguments);
  const Colour colour = colour_for(io.out);
  const bool has_details = arguments.output == Output::details;
  std::string text = arguments.output == Output::json
                         ? records_json(played.value)
                         : design_table_text(table, has_details, colour) + exit.notice();
  if (has_details) text += "\nWhen nothing fails:\n" + comparison(calm, colour);
  const Status written = write_table_outputs(table, text, arguments, io);
  return written ? exit.code() : fail(io, written.error());
}

// One row, for the faults that the runs have played together.
v1::DesignTable table_of_runs(const Records& runs, const CompareArguments& arguments) {
  if (arguments.markdown.empty() && arguments.junit.empty()) return {};
  sim::VariantTable builder(arguments.file, runs);
  const auto& faults = runs.front().judgement().faults();
  const std::string day = faults.size() == 1 ? faults[0] : "as written";
  for (const std::size_t design : builder.order())
    builder.add(day, static_cast<int>(design), runs[design]);
  return std::move(builder).finish();
}

bool holds_result(const std::string& path) {
  std::error_code ignored;
  return has_record(path) || upgrade::is_result(existing_text(path)) ||
         std::filesystem::exists(std::filesystem::path(path) / "plan.json", ignored);
}

bool names_game_day(const CompareArguments& arguments) {
  if (arguments.other_files.size() != 1 || !arguments.against.empty()) return false;
  // A pipe cannot be read twice, so the other file decides. Two pipes hold a plan and a record.
  std::vector<std::string> files = {arguments.file, arguments.other_files.front()};
  std::error_code ignored;
  std::erase_if(files, [&](const auto& path) { return std::filesystem::is_fifo(path, ignored); });
  return files.empty() || std::ranges::any_of(files, holds_result);
}

Status check_table_outputs(const CompareArguments& arguments) {
  std::vector<std::string> inputs = arguments.other_files;
  inputs.insert(inputs.end(), {arguments.file, arguments.against});
  const bool is_piped = arguments.markdown == "-" || arguments.junit == "-";
  if ((!arguments.junit.empty() && arguments.junit == arguments.markdown) ||
      (is_piped && arguments.output == Output::json))
    return Error{.message = "two outputs have the same destination",
                 .hint = "give --markdown and --junit a file each"};
  for (const std::string& file : {arguments.markdown, arguments.junit}) {
    if (file.empty() || file == "-") continue;
    if (Status allowed = check_output(file, inputs); !allowed) return allowed;
  }
  return Ok{};
}

Exit compare_game_day(const CompareArguments& arguments, const Io& io) {
  if (arguments.tells_story) {
    return fail(io, Error{.message = "--story does not apply to a game day",
                          .hint = "omit it, or name only the scenario"});
  }
  if (!arguments.variants.empty() || !arguments.overrides.empty() || !arguments.faults.empty()) {
    return fail(io, Error{.message = "--variant, --set and --fault do not apply to a game day",
                          .hint = "omit them: the record names its design"});
  }
  if (!arguments.markdown.empty() || !arguments.junit.empty() || arguments.fails_on_system) {
    return fail(
        io, Error{.message = "--markdown, --junit and --fail-on do not apply to a stored game day",
                  .hint = "omit them; `gameday run` has --junit and --fail-on"});
  }
  const Result<Predicted> predicted = predicted_in(arguments.file);
  if (!predicted) return fail(io, predicted.error());
  const Result<v1::RunRecord> record = record_in(arguments.other_files.front());
  if (!record) return fail(io, record.error());
  if (Status same = controller::check_same_design(predicted->prediction, *record); !same) {
    return fail(io, same.error());
  }
  const v1::Comparison comparison =
      controller::compare_with_game_day(predicted->prediction, *record, predicted->needed);
  const Exit exit = comparison.is_whole() ? exit_of(comparison.outcome())
                    : controller::was_decided_early(*record)
                        ? Exit::missed
                        : std::max(Exit::aborted, exit_of(record->outcome()));
  const GameDayResult result{*record, comparison, predicted->prediction.injections,
                             predicted->range_bands, exit};
  const std::string text = arguments.output == Output::json
                               ? message_json(comparison)
                               : result_screen(result, /*has_details=*/true, colour_for(io.out));
  if (Status printed = print(io.out, text); !printed) return fail(io, printed.error());
  return exit;
}

// As simulate_designs, but it judges each run without further ones.
Finding<Records> play_designs(const ScenarioSource& source, const CompareArguments& arguments,
                              Progress& progress) {
  DesignRuns runs;
  for (const std::string& variant : source.variants_or_all(arguments.variants)) {
    if (Errors errors = runs.add(source, arguments, variant, arguments.faults); !errors.empty())
      return errors;
  }
  auto& [jobs, commands] = runs;

  Finding<Records> records = simulate(jobs, progress);
  if (!records) return records;
  const std::vector<std::size_t> shorter = lengthen(jobs, records.value);
  std::vector<sim::Job> again;
  for (const std::size_t index : shorter) again.push_back(jobs[index]);
  progress.set_label("designs, to equal length");
  Finding<Records> longer = simulate(again, progress);
  if (!longer) return longer;
  for (std::size_t i = 0; i < shorter.size(); ++i) {
    records.value[shorter[i]] = std::move(longer.value[i]);
    RunArguments& command = commands[shorter[i]];
    // The date of a fault can depend on the horizon, so all changes are named.
    command.faults.clear();
    command.overrides = jobs[shorter[i]].options.overrides;
    command.overrides.push_back(horizon_of(jobs[shorter[i]].scenario));
  }
  runs.complete(records.value);
  for (v1::RunRecord& record : records.value)
    sim::set_judgement(sim::judgement_of(record.design(), record, {}), record);
  return records;
}

// Only those that can be played with all switches: a team may name the fault of another day.
std::vector<stories::BadDay> playable_days(const ScenarioSource& source,
                                           const CompareArguments& arguments,
                                           const v1::Scenario& base) {
  if (!arguments.faults.empty()) return {stories::whole_run(base)};
  stories::NamedDesigns variants;
  for (const std::string& name : source.load({}).variants)
    variants.emplace_back(name, source.load({name, arguments.overrides}).scenario);
  const auto is_unplayable = [&](const stories::BadDay& day) {
    Selection all{stories::designs_on(day, base).back().text(), arguments.overrides};
    all.overrides.insert(all.overrides.end(), day.overrides.begin(), day.overrides.end());
    return !source.load(all).errors.empty();
  };
  std::vector<stories::BadDay> days = stories::bad_days_of(base, variants);
  const auto is_unplayable_date = [&](const stories::BadDay& day) {
    return day.variant.empty() && is_unplayable(day);
  };
  if (std::ranges::any_of(days, is_unplayable_date)) return {stories::whole_run(base)};
  std::erase_if(days, is_unplayable);
  return days;
}

// Where no fault is scheduled, the story is that of the first design's worst fault.
Exit tell_story(const ScenarioSource& source, CompareArguments arguments, const Io& io) {
  const auto play = [&](const char* label) {
    Progress progress(io.err, label);
    return play_designs(source, arguments, progress);
  };
  Finding<Records> designs = play("designs");
  if (designs && needs_each_fault(designs.value)) {
    const Records first = {designs.value.front()};
    sim::VariantTable unused(arguments.file, first);
    const Finding<Records> worst = play_each_fault(source, arguments, first, unused, io);
    if (!worst) return fail(io, worst);
    const auto& played = worst.value.front().judgement().faults();
    for (std::string& fault : findings::untimed_faults(designs.value.front().design())) {
      if (std::ranges::count(played, fault) > 0) arguments.faults.push_back(std::move(fault));
    }
    designs = play("designs");
  }
  if (!designs) return fail(io, designs);
  Progress judging(io.err);
  judge_designs(designs.value, judging);
  judging.clear();
  const bool has_all_designs = arguments.variants.empty();
  // A variant that contradicts a switch has no result without that guess.
  arguments.variants = stories::designs_without_guesses(designs.value);
  std::erase_if(arguments.variants, [&](const std::string& name) {
    return !source.load({name, arguments.overrides}).errors.empty();
  });
  const Finding<Records> others = arguments.variants.empty()
                                      ? Finding<Records>(Records())
                                      : play("designs without an assumption");
  if (!others) return fail(io, others);
  v1::Story story = stories::story_of_designs(designs.value, others.value);
  if (has_all_designs) {
    if (const Errors errors = add_bad_days(source, arguments, story, io); !errors.empty())
      return fail(io, errors);
  }
  const Colour colour = colour_for(io.out);
  const std::string text = arguments.output == Output::json
                               ? message_json(story)
                               : told_story(story, designs.value.front(), colour) +
                                     no_fault_notice(designs.value, colour);
  if (Status printed = print(io.out, text); !printed) return fail(io, printed.error());
  return exit_for(designs.value, arguments).code();
}

}  // namespace

Finding<Records> simulate_designs(const ScenarioSource& source, const CompareArguments& arguments,
                                  const Io& io) {
  Progress progress(io.err, "designs");
  Finding<Records> records = play_designs(source, arguments, progress);
  if (records) judge_designs(records.value, progress);
  return records;
}

Finding<v1::DesignTable> table_of_recurring_faults(const ScenarioSource& source,
                                                   const CompareArguments& arguments,
                                                   const Records& runs, const Io& io) {
  if (!needs_each_fault(runs)) return v1::DesignTable();
  sim::VariantTable builder(arguments.file, runs);
  const Finding<Records> played = play_each_fault(source, arguments, runs, builder, io);
  if (!played) return played.errors;
  return std::move(builder).finish();
}

Finding<Records> simulate_switches(const ScenarioSource& source, CompareArguments arguments,
                                   const Io& io) {
  arguments.variants.clear();
  for (const DesignName& name : switch_combinations(source.load({}).scenario))
    arguments.variants.push_back(name.text());
  Progress progress(io.err, "combinations of switches");
  return play_designs(source, arguments, progress);
}

Errors add_bad_days(const ScenarioSource& source, const CompareArguments& arguments,
                    v1::Story& story, const Io& io) {
  const v1::Scenario base = source.load({"", arguments.overrides}).scenario;
  if (std::ranges::all_of(base.switches(), &v1::Switch::has_guess)) return {};
  const std::vector<stories::BadDay> days = playable_days(source, arguments, base);
  if (days.size() < 2 && base.switches_size() <= kMaxCombinedSwitches) return {};
  for (const stories::BadDay& day : days) {
    CompareArguments of_day = arguments;
    of_day.overrides.insert(of_day.overrides.end(), day.overrides.begin(), day.overrides.end());
    of_day.variants.clear();
    for (const DesignName& name : stories::designs_on(day, base))
      of_day.variants.push_back(name.text());
    Progress progress(io.err, fmt::format("bad day {} of {}", story.days_size() + 1, days.size()));
    const Finding<Records> runs = play_designs(source, of_day, progress);
    if (!runs) return runs.errors;
    stories::add_bad_day(day.title, runs.value, story);
  }
  return {};
}

Exit compare(const CompareArguments& arguments, const Io& io) {
  if (names_game_day(arguments)) return compare_game_day(arguments, io);
  if (const Status allowed = check_table_outputs(arguments); !allowed)
    return fail(io, allowed.error());
  if (!arguments.other_files.empty() || !arguments.against.empty())
    return compare_days(arguments, io);
  const ScenarioSource source(arguments.file, io);
  source.warn_of_ignored_fields(source.variants_or_all(arguments.variants), arguments.overrides);
  if (arguments.tells_story) return tell_story(source, arguments, io);
  const Finding<Records> runs = simulate_designs(source, arguments, io);
  if (!runs) return fail(io, runs);
  if (needs_each_fault(runs.value)) return compare_in_each_fault(source, arguments, runs.value, io);
  std::string text = compared_reviews(source, arguments, runs.value, io);
  const Exit exit = exit_for(runs.value, arguments).code();
  // The runs are shown too if they decide the exit code, or were asked for.
  if (text.empty() || arguments.output == Output::details || exit != Exit::met)
    text = shown(runs.value, arguments.output, io) + (text.empty() ? "" : "\n") + text;
  const Status written =
      write_table_outputs(table_of_runs(runs.value, arguments), text, arguments, io);
  return written ? exit : fail(io, written.error());
}

}  // namespace chokepoint::cli
