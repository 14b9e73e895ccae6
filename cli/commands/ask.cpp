#include "cli/commands/ask.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <thread>

#include "sim/run.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kMostQuestions = 5;
constexpr std::size_t kMostAboutOneThing = 2;
constexpr double kLeast = 0.01;  // a smaller change of the share of failed requests does not matter
constexpr int kMostComponents = 300;  // of larger systems, the runs would take too long

struct Weighed {
  const import::Question* question;
  double change;
};

double failed_share(const v1::RunRecord& record) {
  double requested = 0;
  double failed = 0;
  for (const v1::Measure& measure : record.measures()) {
    if (measure.scope() != "capability") continue;
    if (measure.name() == "requested") requested += measure.value();
    if (measure.name() == "failed") failed += measure.value();
  }
  return requested > 0 ? failed / requested : 0;
}

}  // namespace

std::string ask(const ScenarioSource& source, const std::vector<import::Question>& questions,
                const sim::OnProgress& progress) {
  if (source.load({}).scenario.components_size() > kMostComponents) return {};
  std::vector<sim::Job> jobs;
  std::vector<const import::Question*> asked;
  for (const import::Question& question : questions) {
    std::vector<std::string> changes = {"horizon=7min", question.fault};
    LoadResult before = source.load({.overrides = changes});
    changes.insert(changes.end(), question.answer.begin(), question.answer.end());
    LoadResult after = source.load({.overrides = changes});
    if (!before.errors.empty() || !after.errors.empty()) continue;  // answered in the file already
    jobs.push_back({.scenario = std::move(before.scenario), .options = {}});
    jobs.push_back({.scenario = std::move(after.scenario), .options = {}});
    asked.push_back(&question);
  }
  const auto records =
      sim::run_forked(jobs, std::max(1U, std::thread::hardware_concurrency()), progress);
  std::vector<Weighed> weighed;
  for (std::size_t i = 0; i < asked.size(); ++i) {
    const auto& before = records[2 * i];
    const auto& after = records[2 * i + 1];
    if (!before || !after) continue;
    weighed.push_back({asked[i], std::abs(failed_share(*before) - failed_share(*after))});
  }
  std::ranges::stable_sort(weighed, std::greater<>(), &Weighed::change);
  std::string text;
  std::size_t count = 0;
  // One question about each thing first, so that none is crowded out by others of the same kind.
  for (std::size_t round = 0; round < kMostAboutOneThing; ++round) {
    std::map<std::string, std::size_t> about;
    for (const auto& [question, change] : weighed) {
      if (count == kMostQuestions || change < kLeast) break;
      if (about[question->about]++ != round) continue;
      text += fmt::format("  {}. {}.\n", ++count, question->text);
    }
  }
  return text.empty() ? text : "Questions whose answers change the results most:\n" + text;
}

}  // namespace chokepoint::cli
