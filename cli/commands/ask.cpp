#include "cli/commands/ask.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "base/escape.h"
#include "base/processors.h"
#include "sim/run.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kMostQuestions = 5;
constexpr std::size_t kMostAboutOneThing = 2;
constexpr double kLeast = 0.01;  // a smaller change of the share of failed requests does not matter
constexpr int kMostComponents = 300;  // of larger systems, the runs would take too long
constexpr int kMostWork = 3600;       // runs times components
constexpr double kSamples = 2;        // only the totals of a record count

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

// The first question about each thing, then the second ones, and so on.
std::vector<const import::Question*> in_turn(const std::vector<import::Question>& questions) {
  std::map<std::string, std::size_t> about;
  std::multimap<std::size_t, const import::Question*> by_round;
  for (const import::Question& one : questions) by_round.emplace(about[one.about]++, &one);
  std::vector<const import::Question*> sorted;
  sorted.reserve(questions.size());
  for (const auto& [round, question] : by_round) sorted.push_back(question);
  return sorted;
}

// Simulates as many questions as `most_runs` allows. Those with the same fault share its run.
std::vector<Weighed> weigh(const ScenarioSource& source,
                           const std::vector<import::Question>& questions, std::size_t most_runs,
                           const sim::OnProgress& progress) {
  std::vector<sim::Job> jobs;
  const auto add_job = [&](const std::vector<std::string>& changes) {
    LoadResult loaded = source.load({.overrides = changes});
    if (!loaded.errors.empty()) return false;  // it does not fit the edited draft
    jobs.push_back({.scenario = std::move(loaded.scenario), .options = {.most_samples = kSamples}});
    return true;
  };
  std::map<std::string, std::size_t> before;  // jobs by fault
  std::map<const import::Question*, std::size_t> after;
  for (const import::Question* question : in_turn(questions)) {
    if (jobs.size() >= most_runs) break;
    if (question->fault.empty()) continue;
    std::vector<std::string> changes = {"horizon=7min", question->fault};
    if (!before.contains(question->fault)) {
      if (!add_job(changes)) continue;
      before[question->fault] = jobs.size() - 1;
    }
    changes.insert(changes.end(), question->answer.begin(), question->answer.end());
    if (add_job(changes)) after[question] = jobs.size() - 1;
  }
  const auto records = sim::run_forked(jobs, usable_processors(), progress);
  std::vector<Weighed> weighed;
  for (const auto& [question, job] : after) {
    const auto& without = records[before.at(question->fault)];
    const auto& with = records[job];
    if (without && with)
      weighed.push_back({question, std::abs(failed_share(*without) - failed_share(*with))});
  }
  return weighed;
}

}  // namespace

std::string ask(const ScenarioSource& source, const std::vector<import::Question>& questions,
                const sim::OnProgress& progress) {
  const int components = std::max(1, source.load({}).scenario.components_size());
  if (components > kMostComponents) return {};
  std::vector<Weighed> weighed =
      weigh(source, questions, static_cast<std::size_t>(kMostWork / components), progress);
  std::ranges::stable_sort(weighed, std::greater<>(), &Weighed::change);
  // Those that no short run can weigh follow the others.
  std::erase_if(weighed, [](const Weighed& one) { return one.change < kLeast; });
  for (const import::Question& question : questions) {
    if (question.fault.empty()) weighed.push_back({&question, 0});
  }
  std::string text;
  std::size_t count = 0;
  // One question about each thing first, so that none is crowded out by others of the same kind.
  for (std::size_t round = 0; round < kMostAboutOneThing; ++round) {
    std::map<std::string, std::size_t> about;
    for (const auto& [question, change] : weighed) {
      if (count == kMostQuestions) break;
      if (about[question->about]++ != round) continue;
      text += fmt::format("  {}. {}.\n", ++count, escape_line(question->text));
    }
  }
  return text.empty() ? text : "Questions whose answers change the results most:\n" + text;
}

}  // namespace chokepoint::cli
