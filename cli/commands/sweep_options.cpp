// The command line of chokepoint sweep.
#include "cli/commands/commands.h"
#include "cli/commands/shared_options.h"
#include "cli/commands/sweep.h"
#include "cli/commands/sweep_submit.h"
#include "cli/terminal/help.h"

namespace chokepoint::cli {
namespace {

struct SweepRequest {
  SweepArguments sweep = {};
  SubmitArguments submit = {};
};

void add_output(CLI::App& command, SweepArguments& arguments, bool& is_json) {
  CLI::Option* json = command.add_flag("--json", is_json, "Print only the report, as JSON");
  command.add_flag("--csv", arguments.is_csv, "Print only a table of all runs, as CSV")
      ->excludes(json);
}

void add_submit(CLI::App& sweep, SubmitArguments& arguments) {
  CLI::App* submit =
      sweep.add_subcommand("submit", "Run the missing shards on Slurm or Kubernetes");
  submit->formatter(with_examples(
      "  chokepoint sweep submit halls.yaml --out /shared/halls --to slurm -- --partition=short\n"
      "  chokepoint sweep submit halls.yaml --out halls --to kubernetes --claim results\n"));
  submit->add_option("SWEEP", arguments.file, "Sweep file")->required();
  submit
      ->add_option("--out", arguments.folder,
                   "Results folder; with Slurm, all nodes must see it under this path")
      ->type_name("FOLDER")
      ->required();
  submit->add_option("--to", arguments.to, "slurm or kubernetes")
      ->type_name("SYSTEM")
      ->required()
      ->transform(CLI::CheckedTransformer(
                      std::map<std::string, BatchSystem>{{"slurm", BatchSystem::slurm},
                                                         {"kubernetes", BatchSystem::kubernetes}})
                      .description(""));
  submit
      ->add_option("--image", arguments.image,
                   "For Kubernetes: container image with this program (chokepoint)")
      ->type_name("NAME");
  submit
      ->add_option("--claim", arguments.claim,
                   "For Kubernetes: volume claim for the results (chokepoint)")
      ->type_name("NAME");
  submit
      ->add_option("--max-tasks", arguments.max_tasks,
                   "Maximum number of array tasks or pods; they share the shards (1000)")
      ->check(CLI::Range(1U, kMaxTasks));
  submit->add_flag("--print", arguments.is_printed, "Print the job and do not submit it");
  submit->add_option("ARGUMENT", arguments.more,
                     "After --: further arguments of sbatch or kubectl");
}

Exit run_sweep(const CLI::App& sweep, SweepRequest& request, Output output, const Io& io) {
  SweepArguments& arguments = request.sweep;
  const std::string name = sweep.get_subcommands().front()->get_name();
  arguments.output = output;
  if (name == "plan") return sweep_plan(arguments, io);
  if (name == "run") return sweep_run(arguments, io);
  if (name == "submit") return sweep_submit(request.submit, io);
  return sweep_report(arguments, io);
}

}  // namespace

Subcommand add_sweep(CLI::App& app) {
  const auto parsed = std::make_shared<SweepRequest>();
  SweepRequest& request = *parsed;
  const auto flags = std::make_shared<OutputFlags>();
  bool& is_json = flags->is_json;
  SweepArguments& arguments = request.sweep;
  CLI::App* sweep =
      app.add_subcommand("sweep", "Run a scenario with many values, and summarise the results");
  sweep->require_subcommand(1);
  sweep->formatter(
      with_examples("  chokepoint sweep plan halls.yaml\n"
                    "  chokepoint sweep run halls.yaml --out halls\n"
                    "  chokepoint sweep report halls --csv > runs.csv\n"));
  CLI::App* plan = sweep->add_subcommand("plan", "Estimate the total run time");
  plan->add_option("SWEEP", arguments.file, "Sweep file")->required();

  CLI::App* run =
      sweep->add_subcommand("run", "Run the missing shards (groups of runs), and print the report");
  run->add_option("SWEEP", arguments.file, "Sweep file, or a results folder to continue")
      ->required();
  run->add_option("--out", arguments.folder, "Results folder; finished shards are kept")
      ->type_name("FOLDER");
  run->add_option("--shard", arguments.shard,
                  "Run only this shard, counted from 0; print no report")
      ->type_name("NUMBER");
  run->add_option("--stride", arguments.stride, "With --shard: also run every Nth shard after it")
      ->type_name("N")
      ->check(CLI::PositiveNumber)
      ->needs("--shard");
  run->add_option("--workers", arguments.workers,
                  "Number of runs at the same time (one per processor)")
      ->check(CLI::Range(1, 1024));
  run->add_flag("--again", arguments.is_repeated, "Repeat finished shards and report differences");
  add_output(*run, arguments, is_json);

  add_submit(*sweep, request.submit);

  CLI::App* report = sweep->add_subcommand("report", "Report on the finished shards");
  report->add_option("FOLDER", arguments.folder, "Results folder")->required();
  add_output(*report, arguments, is_json);
  return {sweep, [sweep, parsed, flags](const Io& io) {
            return run_sweep(*sweep, *parsed, flags->output(), io);
          }};
}

}  // namespace chokepoint::cli
