#include "gameday/learn/experiment.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "gameday/learn/corrections.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {
namespace {

constexpr double kClearMiss = 2;  // tolerances
constexpr std::uint32_t kBandRuns = 3;
constexpr double kHorizon = 70;

// The mildest first. {0} is the component, and {1} its first replica. Errors are left out, because
// only agents know whether a component speaks HTTP.
constexpr std::array kExperiments = {"slow: {0}, by: 200ms", "slow: {0}, by: 1s", "down: {1}",
                                     "cut_off: {1}",         "slow: {0}, by: 4s", "down: {0}",
                                     "cut_off: {0}"};

Result<Runs> runs_under(const std::string& fault, Overrides design, std::uint32_t count,
                        std::size_t observation, TestSet& tests) {
  design.push_back("faults.experiment=" + fault);
  const LoadResult& loaded = tests.design(design);
  if (!loaded.errors.empty()) return loaded.errors.front();
  v1::Scenario scenario = without_faults(loaded.scenario);
  (*scenario.mutable_faults())["experiment"] = loaded.scenario.faults().at("experiment");
  scenario.set_horizon(kHorizon);
  return tests.simulate(scenario, observation, 0, count);
}

}  // namespace

std::string deciding_fault(const std::vector<Overrides>& designs,
                           const std::set<std::string>& components, std::size_t observation,
                           TestSet& tests) {
  std::string best;
  std::ptrdiff_t most = 0;
  for (const char* const experiment : kExperiments) {
    for (const std::string& name : components) {
      if (most + 1 == std::ssize(designs)) return best;
      const std::string fault = fmt::format(
          "{{at: 10s, for: 30s, {}}}",
          fmt::format(fmt::runtime(experiment), yaml_scalar(name), yaml_scalar(name + "/0")));
      const Result<Runs> band = runs_under(fault, designs.front(), kBandRuns, observation, tests);
      if (!band) continue;
      const auto refuted =
          std::count_if(designs.begin() + 1, designs.end(), [&](const auto& other) {
            const Result<Runs> run = runs_under(fault, other, 1, observation, tests);
            return run && std::ranges::any_of(compare_figures(run->front(), *band),
                                              [](const Residual& one) {
                                                return one.outside > kClearMiss + one.spread;
                                              });
          });
      if (refuted > most) std::tie(most, best) = std::pair(refuted, fault);
    }
  }
  return best;
}

}  // namespace chokepoint::controller
