#include "cli/commands/calibrate.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "analysis/record/played_design.h"
#include "analysis/run/run_bands.h"
#include "base/atomic_file.h"
#include "base/processors.h"
#include "cli/files/game_day_files.h"
#include "cli/files/output_guard.h"
#include "cli/files/record_folders.h"
#include "cli/render/calibration.h"
#include "cli/render/json.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/progress.h"
#include "gameday/calibrate/calibrate.h"
#include "gameday/calibrate/new_design.h"
#include "gameday/calibrate/played_part.h"
#include "gameday/plan/bands.h"
#include "scenarios/loader/library.h"
#include "scenarios/loader/load.h"
#include "sim/run.h"

namespace chokepoint::cli {
namespace {

using controller::Calibrated;
using controller::Calibrating;
using controller::Runs;

// A variant with its overrides: what is simulated for a record.
struct Design {
  std::string variant;
  std::vector<std::string> overrides;
  std::optional<std::uint64_t> fault_seed = {};
  controller::PlayedPart part = {};

  bool operator==(const Design&) const = default;
};

Design design_of(const v1::RunRecord& record) {
  Design design{record.variant(), {record.overrides().begin(), record.overrides().end()}};
  design.part = controller::played_part(record);
  if (record.has_game_day()) design.fault_seed = record.seed();
  if (record.has_fault_seed()) design.fault_seed = record.fault_seed();
  return design;
}

class Calibration {
 public:
  Calibration(const CalibrateArguments& arguments, const Io& io)
      : arguments_(arguments), io_(io), progress_(io.err) {}

  Exit go() {
    if (const Exit read = read_all_files(); read != Exit::met) return read;
    if (Status room = make_room(); !room) return fail(io_, room.error());
    calibrating_.simulate = [this](const std::vector<std::string>& changes) {
      return simulate({designs_.begin(), designs_.begin() + recorded_}, changes);
    };
    if (has_ranges_) {
      calibrating_.simulate_over_ranges = [this](const std::vector<std::string>& changes) {
        return simulate({designs_.begin(), designs_.begin() + recorded_}, changes, true);
      };
    }
    calibrating_.progress = [this](std::size_t count, double best) {
      progress_.set_label(fmt::format("{} sets tried, best score {:.3f}", count, best));
    };
    Result<Calibrated> calibrated = controller::calibrate(calibrating_);
    progress_.clear();
    if (!calibrated) return fail(io_, calibrated.error());
    complete(*calibrated);
    measured_ = controller::measured_values(calibrating_.records, of_, calibrated->changes);
    std::vector<std::string> changes = measured_.changes;
    changes.insert(changes.end(), calibrated->changes.begin(), calibrated->changes.end());
    const auto runs = simulate({designs_[target_]}, changes);
    progress_.clear();
    if (!runs) return fail(io_, runs.error());
    if (!*runs) {
      return fail(io_, load(designs_[target_], changes).errors);
    }
    return hand_over(*calibrated, runs->value().front());
  }

 private:
  Exit read_all_files() {
    Result<std::string> text = read_scenario_text(arguments_.file);
    if (!text) return fail(io_, Errors{text.error()});
    text_ = *std::move(text);
    for (const std::string& path : record_paths(arguments_.game_days)) {
      Result<v1::RunRecord> record = record_in(path);
      if (!record) return fail(io_, record.error());
      for (const std::string& omission : controller::omissions_of(*record)) {
        (void)print(io_.err, fmt::format("note: {}: {}\n", path, omission));
      }
      if (controller::played_part(*record).is_empty()) continue;
      is_unchanged_.push_back(adapt_to_file(*record));
      calibrating_.records.push_back(*std::move(record));
      files_.push_back(path);
    }
    if (files_.empty()) {
      return fail(io_, Error{.message = "there is no record to learn from",
                             .hint = "play a game day with `chokepoint gameday run`"});
    }
    if (const Exit chosen = choose_designs(); chosen != Exit::met) return chosen;
    return read_parameters();
  }

  // Lets the overrides of a game day play its faults in today's file. False if the design or those
  // faults have changed.
  bool adapt_to_file(v1::RunRecord& record) const {
    if (!record.has_game_day()) return record.digest() == load(design_of(record), {}).digest;
    ScenarioFile file(text_, arguments_.file);
    const sim::ReloadedScenario reloaded = sim::reload_played(
        sim::played_scenario(record), [&](const Selection& one) { return file.load(one); });
    const std::vector<std::string>& overrides = reloaded.selection.overrides;
    record.mutable_overrides()->Assign(overrides.begin(), overrides.end());
    return reloaded.is_unchanged;
  }

  // What would fail in the end fails before the search.
  Status make_room() {
    const NewVariant empty{.name = arguments_.name, .of = of_};
    if (arguments_.out.empty()) {
      const Result<std::string> text = text_of_variant(text_, empty);
      return text ? Status(Ok{}) : Status(text.error());
    }
    if (const Result<std::string> text = with_variant(text_, empty); !text) return text.error();
    // The scenario itself may be the output: it only gains a variant.
    replaced_ = text_;
    if (!is_same_file(arguments_.out, arguments_.file)) {
      Status allowed =
          check_output(arguments_.out, record_paths(arguments_.game_days), "# Calibrated on ");
      if (!allowed) return allowed;
      replaced_ = existing_text(arguments_.out);
    }
    const Result<AtomicFile> probe = AtomicFile::create(arguments_.out);
    return probe ? Status(Ok{}) : Status(probe.error());
  }

  LoadResult load(const Design& design, const std::vector<std::string>& changes) const {
    Selection selection{.variant = design.variant, .overrides = design.overrides};
    selection.overrides.insert(selection.overrides.end(), changes.begin(), changes.end());
    return load_scenario_text(text_, arguments_.file, selection);
  }

  // Those of the records, and the one that the new variant is a copy of.
  Exit choose_designs() {
    for (const v1::RunRecord& record : calibrating_.records) {
      Design design = design_of(record);
      design.overrides = controller::overrides_for_fit(record, arguments_.free);
      calibrating_.designs.push_back(number_of(design));
    }
    const std::string& common = calibrating_.records.front().variant();
    const bool is_common =
        std::all_of(calibrating_.records.begin(), calibrating_.records.end(),
                    [&](const v1::RunRecord& one) { return one.variant() == common; });
    of_ = arguments_.variant == "base" ? "" : arguments_.variant;
    if (arguments_.variant.empty() && is_common) of_ = common;
    recorded_ = static_cast<std::ptrdiff_t>(designs_.size());
    target_ = number_of({of_, {}, designs_.front().fault_seed});
    for (const Design& design : designs_) {
      const LoadResult loaded = load(design, {});
      if (!loaded.errors.empty()) return fail(io_, loaded.errors);
      scenario_ = loaded.scenario.scenario();
      has_ranges_ |= !loaded.scenario.ranges().empty();
    }
    return check_records();
  }

  std::size_t number_of(const Design& design) {
    const auto found = std::find(designs_.begin(), designs_.end(), design);
    if (found != designs_.end()) return static_cast<std::size_t>(found - designs_.begin());
    designs_.push_back(design);
    return designs_.size() - 1;
  }

  Exit check_records() {
    for (std::size_t i = 0; i < calibrating_.records.size(); ++i) {
      const v1::RunRecord& record = calibrating_.records[i];
      const std::string& path = files_[i];
      if (record.scenario() != scenario_) {
        return fail(io_,
                    Error{.message = fmt::format("{} is of '{}', and {} is '{}'", path,
                                                 record.scenario(), arguments_.file, scenario_),
                          .hint = "name records of this scenario"});
      }
      if (!is_unchanged_[i]) {
        (void)print(io_.err, fmt::format("warning: the scenario has changed since {}; the "
                                         "present one is fitted\n",
                                         path));
      }
    }
    return Exit::met;
  }

  Exit read_parameters() {
    if (arguments_.free.empty() &&
        controller::measured_values(calibrating_.records, of_, {}).changes.empty()) {
      return fail(io_,
                  Error{.message = "there is nothing to fit, and no game day has corrected a value",
                        .hint = "name a parameter with --free PATH=FROM..TO"});
    }
    if (arguments_.free.size() > controller::kMostParameters) {
      return fail(io_, Error{.message = fmt::format("{} parameters are too many to fit",
                                                    arguments_.free.size()),
                             .hint = fmt::format("name at most {}", controller::kMostParameters)});
    }
    std::set<std::string> paths;
    const LoadResult present = load(designs_[target_], {});
    for (const std::string& text : arguments_.free) {
      const Result<controller::FreeParameter> parameter = controller::parse_parameter(text);
      if (!parameter) return fail(io_, parameter.error());
      if (!paths.insert(parameter->path).second) {
        return fail(io_, Error{.message = fmt::format("--free names '{}' twice", parameter->path)});
      }
      // One end may be impossible by itself, or need another parameter to move with it.
      LoadResult low = load(designs_[target_],
                            {fmt::format("{}={}", parameter->path, value_at(parameter->range, 0))});
      const LoadResult high =
          load(designs_[target_],
               {fmt::format("{}={}", parameter->path, value_at(parameter->range, 1))});
      if (!low.errors.empty() && !high.errors.empty()) return fail(io_, low.errors);
      calibrating_.before.push_back(controller::number_at(present.scenario, parameter->path));
      calibrating_.parameters.push_back(*parameter);
    }
    return Exit::met;
  }

  // The runs of each design; nothing when with these changes one is no scenario.
  Result<std::optional<std::vector<Runs>>> simulate(const std::vector<Design>& designs,
                                                    const std::vector<std::string>& changes,
                                                    bool covers_ranges = false) {
    std::vector<sim::Job> jobs;
    for (const Design& design : designs) {
      const LoadResult loaded = load(design, changes);
      if (!loaded.errors.empty()) return std::optional<std::vector<Runs>>();
      for (std::uint32_t i = 0; i < arguments_.seeds; ++i) {
        jobs.push_back({.scenario = controller::limited_to(design.part, loaded.scenario),
                        .options = {.seed = arguments_.seed + i,
                                    .fault_seed = design.fault_seed,
                                    .variant = design.variant,
                                    .overrides = design.overrides,
                                    .digest = loaded.digest}});
      }
    }
    std::vector<Runs> all(designs.size());
    std::size_t number = 0;
    const unsigned workers = usable_processors();
    for (Result<v1::RunRecord>& record : sim::run_forked(jobs, workers, progress_.callback())) {
      if (!record) return record.error();
      all[number++ / arguments_.seeds].push_back(*std::move(record));
    }
    for (std::size_t i = 0; covers_ranges && i < all.size(); ++i) {
      sim::Job& job = jobs[i * arguments_.seeds];
      controller::clear_fault_ranges(job.scenario);
      Result<Runs> covering = bands::with_runs_at_ends(
          job, std::move(all[i]), {.workers = workers, .progress = progress_.callback()});
      if (!covering) return covering.error();
      all[i] = *std::move(covering);
    }
    return std::optional(std::move(all));
  }

  void complete(Calibrated& calibrated) const {
    v1::Calibration& calibration = calibrated.calibration;
    calibration.set_scenario(scenario_);
    calibration.set_variant(of_);
    for (const v1::RunRecord& record : calibrating_.records) {
      if (record.has_game_day()) calibration.add_game_days(record.game_day().id());
    }
    calibration.set_first_seed(arguments_.seed);
    calibration.set_seeds(arguments_.seeds);
  }

  Exit hand_over(const Calibrated& calibrated, const Runs& runs) {
    if (calibrated.is_exhausted) {
      (void)print(io_.err, "warning: the search was stopped early; wider ranges may fit\n");
    }
    const NewVariant variant = controller::variant_of({.calibrated = calibrated,
                                                       .calibrating = calibrating_,
                                                       .name = arguments_.name,
                                                       .of = of_,
                                                       .runs = runs,
                                                       .design = target_,
                                                       .files = files_});
    std::string shown =
        arguments_.output == Output::json
            ? message_json(calibrated.calibration)
            : calibration(calibrated.calibration, colour_for(io_.out), measured_.texts);
    Status written = Ok{};
    if (!arguments_.out.empty()) {
      const Result<std::string> whole = with_variant(text_, variant);
      if (!whole) return fail(io_, whole.error());
      written = write_file(arguments_.out, *whole, {.expected = replaced_});
    }
    if ((arguments_.out.empty() || !written) && arguments_.output != Output::json) {
      const Result<std::string> text = text_of_variant(text_, variant);
      if (!text) return fail(io_, text.error());
      shown += "\n" + *text;
    }
    if (Status printed = print(io_.out, shown); !printed) return fail(io_, printed.error());
    if (!written) return fail(io_, written.error());
    const auto& days = calibrated.calibration.after();
    const bool are_inside = std::all_of(days.begin(), days.end(),
                                        [](const v1::Comparison& one) { return one.is_inside(); });
    return are_inside ? Exit::met : Exit::missed;
  }

  const CalibrateArguments& arguments_;
  const Io& io_;
  Progress progress_;
  std::vector<bool> is_unchanged_;  // for each record
  std::string replaced_;            // the content of the output when the command began
  std::string text_;                // of the scenario
  std::string scenario_;            // its name
  Calibrating calibrating_;
  std::vector<Design> designs_;
  std::ptrdiff_t recorded_ = 0;     // how many of them, from the first on, there are records of
  std::vector<std::string> files_;  // of the records
  bool has_ranges_ = false;
  controller::MeasuredValues measured_;
  std::string of_;          // the variant that the new one is a copy of
  std::size_t target_ = 0;  // the same, of the designs
};

}  // namespace

Exit calibrate(const CalibrateArguments& arguments, const Io& io) {
  return Calibration(arguments, io).go();
}

}  // namespace chokepoint::cli
