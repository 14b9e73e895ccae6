#include "cli/commands/gameday_plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <thread>

#include "base/atomic_file.h"
#include "base/wall_clock.h"
#include "cli/files/output_guard.h"
#include "cli/files/scenario_source.h"
#include "cli/render/gameday_plan.h"
#include "cli/render/json.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/progress.h"
#include "gameday/plan/make_plan.h"
#include "scenarios/loader/load_deployment.h"
#include "sim/run.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

Result<std::vector<v1::RunRecord>> predictions(const GameDayPlanArguments& arguments,
                                               const Selection& selection, const LoadResult& loaded,
                                               const Io& io) {
  std::vector<sim::Job> jobs;
  for (std::uint32_t i = 0; i < arguments.seeds; ++i) {
    jobs.push_back({.scenario = loaded.scenario,
                    .options = {.seed = arguments.seed + i,
                                .fault_seed = arguments.seed,
                                .variant = selection.variant,
                                .overrides = selection.overrides,
                                .digest = loaded.digest}});
  }
  std::vector<v1::RunRecord> records;
  const unsigned workers = std::max(1U, std::thread::hardware_concurrency());
  for (Result<v1::RunRecord>& record :
       sim::run_forked(jobs, workers, Progress(io.err).callback())) {
    if (!record) return record.error();
    records.push_back(*std::move(record));
  }
  return records;
}

// A plan with errors is not written: it could not start.
Status write_plan(const v1::GameDayPlan& plan, const std::vector<Error>& errors,
                  const std::string& path) {
  if (path.empty() || !errors.empty()) return Ok{};
  return write_file(path, plan_json(plan));
}

std::string shown(const v1::GameDayPlan& plan, Output output, const Io& io) {
  return output == Output::json ? plan_json(plan) : gameday_plan(plan, colour_for(io.out));
}

}  // namespace

Result<double> pace_of(const std::string& text) {
  const std::string number = text.ends_with('x') ? text.substr(0, text.size() - 1) : text;
  double pace = 0;
  const auto read = std::from_chars(number.data(), number.data() + number.size(), pace);
  if (read.ec == std::errc() && read.ptr == number.data() + number.size() && pace > 0 &&
      pace <= 1e6) {
    return pace;
  }
  return Error{.message = fmt::format("--pace must be a factor such as 60x, not '{}'", text),
               .hint = "with 60x, a minute of the scenario passes in a second"};
}

Exit gameday_plan(const GameDayPlanArguments& arguments, const Io& io) {
  if (Status allowed = check_output(arguments.out, {arguments.file, arguments.deployment});
      !allowed) {
    return fail(io, allowed.error());
  }
  Selection selection{.variant = arguments.variant == "base" ? "" : arguments.variant,
                      .overrides = arguments.overrides};
  const LoadResult loaded =
      ScenarioSource(arguments.file, io).load_with_faults(selection, arguments.faults);
  if (!loaded.errors.empty()) return fail(io, loaded.errors);
  const LoadedDeployment bound = load_deployment(arguments.deployment, loaded.scenario);
  if (!bound.errors.empty()) return fail(io, bound.errors);

  const Result<std::vector<v1::RunRecord>> records = predictions(arguments, selection, loaded, io);
  if (!records) return fail(io, records.error());
  v1::GameDayPlan plan = controller::make_plan({.scenario = loaded.scenario,
                                                .predictions = *records,
                                                .deployment = bound.deployment,
                                                .deployment_text = bound.text,
                                                .pace = arguments.pace,
                                                .now = seconds_since_1970()});
  plan.set_scenario_file(fs::absolute(arguments.file).lexically_normal());
  plan.set_deployment_file(fs::absolute(arguments.deployment).lexically_normal());
  const std::vector<Error> errors = controller::plan_errors(plan);
  if (Status written = write_plan(plan, errors, arguments.out); !written) {
    return fail(io, written.error());
  }
  if (Status printed = print(io.out, shown(plan, arguments.output, io)); !printed) {
    return fail(io, printed.error());
  }
  return errors.empty() ? Exit::met : fail(io, errors);
}

}  // namespace chokepoint::cli
