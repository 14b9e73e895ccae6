#include "cli/commands/falsify.h"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "base/processors.h"
#include "base/sorted.h"
#include "cli/render/table.h"
#include "cli/terminal/fail.h"
#include "cli/terminal/progress.h"
#include "sim/run.h"

namespace chokepoint::cli {
namespace {

struct Trial {
  std::string variant;  // "base" for the base
  std::string expectation;
  std::string change;
  std::size_t unchanged;  // positions of the runs without the change, and with it
  std::size_t changed;
};

bool is_met(const v1::RunRecord& record, const std::string& expectation) {
  return std::any_of(
      record.verdicts().begin(), record.verdicts().end(),
      [&](const v1::Verdict& verdict) { return verdict.name() == expectation && verdict.met(); });
}

}  // namespace

Exit falsify(const ScenarioSource& source, const Io& io) {
  std::vector<std::string> variants = source.load({}).variants;
  variants.insert(variants.begin(), "base");
  std::vector<Trial> trials;
  std::vector<sim::Job> jobs;
  for (const std::string& variant : variants) {
    const std::size_t unchanged = jobs.size();
    const v1::Scenario scenario = source.load({.variant = variant}).scenario;
    for (const std::string& name : sorted_names(scenario.expect())) {
      for (const std::string& change : scenario.expect().at(name).falsified_by()) {
        LoadResult changed = source.load({.variant = variant, .overrides = {change}});
        if (!changed.errors.empty()) return fail(io, changed.errors);
        if (jobs.size() == unchanged) jobs.push_back({.scenario = scenario, .options = {}});
        jobs.push_back({.scenario = std::move(changed.scenario), .options = {}});
        trials.push_back({variant, name, change, unchanged, jobs.size() - 1});
      }
    }
  }

  const unsigned workers = usable_processors();
  const auto records = sim::run_forked(jobs, workers, Progress(io.err).callback());
  for (const auto& record : records) {
    if (!record) return fail(io, record.error());
  }
  Table table({Align::left, Align::left, Align::left});
  table.add({{"variant", Tone::dim}, {"expectation", Tone::dim}, {"problem", Tone::dim}});
  std::size_t problems = 0;
  for (const Trial& trial : trials) {
    std::string problem;
    if (!is_met(*records[trial.unchanged], trial.expectation)) {
      problem = "missed without any change";
    } else if (is_met(*records[trial.changed], trial.expectation)) {
      problem = "still met with " + trial.change;
    } else {
      continue;
    }
    table.add({{trial.variant}, {trial.expectation, Tone::bad}, {problem}});
    ++problems;
  }
  std::string text =
      trials.empty()
          ? fmt::format("{}: no expectation names changes in 'falsified_by'\n", source.name())
          : fmt::format("{}: {} of {} changes make their expectation fail, as they should\n",
                        source.name(), trials.size() - problems, trials.size());
  if (problems > 0) text += table.text(colour_for(io.out));
  if (Status printed = print(io.out, text); !printed) return fail(io, printed.error());
  return problems > 0 ? Exit::missed : Exit::met;
}

}  // namespace chokepoint::cli
