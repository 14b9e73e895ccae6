#include "analysis/search/repeat/repeat.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "analysis/design/failures/control_graph.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/judgement.h"
#include "analysis/judge/objectives.h"
#include "analysis/play/ranges/range_judge.h"
#include "analysis/play/run_outcome.h"
#include "analysis/play/trials/calm.h"
#include "analysis/play/trials/failure_space.h"
#include "analysis/play/trials/trials.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/repeat/named_failures.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/thefts/confirmation.h"
#include "analysis/search/thefts/thefts.h"
#include "analysis/search/words/outcome_words.h"
#include "scenarios/loader/value_paths.h"
#include "scenarios/model/readable.h"

namespace chokepoint::sim {
namespace {

// As a search orders them. Empty for the run at rest.
Failures in_order_of_search(const FailureSpace& space, Failures failures) {
  std::erase_if(failures, [](const v1::Candidate& one) { return one.kind() == kinds::kNothing; });
  const auto position = [&](const v1::Candidate& one) {
    return space.find(one.kind(), one.name());
  };
  if (std::ranges::all_of(failures, [&](const auto& one) { return position(one).has_value(); }))
    std::ranges::sort(failures, {}, position);
  return failures;
}

// "db hangs; the failure lasts 30 min".
std::string length_note(const v1::Scenario& scenario, const Failures& failures,
                        const v1::RunRecord& record) {
  const std::string title = title_of(scenario, {failures});
  std::set<std::string> played;
  for (const auto& [name, fault] : record.design().faults()) {
    if (!fault.has_at()) continue;
    if (!fault.has_for_() && !fault.has_empty())
      return title + "; the failure lasts until it is repaired";
    played.insert(name);
  }
  if (played.empty()) return title + "; nothing needs it, so the run leaves it out";
  double longest = 0;
  for (const v1::Interval& one : record.intervals()) {
    if (one.scope() == "fault" && played.contains(one.subject()))
      longest = std::max(longest, one.to_s() - one.from_s());
  }
  if (longest <= 0) return title + "; the failure takes no time";
  return fmt::format("{}; the failure lasts {}", title, readable_duration(longest));
}

// The record is no replay of an incident, and its story needs the guesses.
void restore_context(const v1::Scenario& scenario, v1::Scenario& design) {
  design.clear_incident();
  *design.mutable_assumptions() = scenario.assumptions();
  *design.mutable_origins() = scenario.origins();
}

void judge_by_outcome(const v1::Scenario& scenario, const Outcome& outcome, v1::RunRecord& record) {
  v1::Judgement judgement;
  *judgement.mutable_faults() = judgement_of(record.design(), record, {}).faults();
  const v1::Harm& harm = *judgement.mutable_harm() = outcome.harm;
  judgement.set_answer(is_harmful(harm) ? v1::ANSWER_FAILS : v1::ANSWER_HOLDS);
  if (is_harmful(harm)) judgement.set_reason(harm.text() + ".");
  judgement.mutable_chains()->Assign(outcome.chains.begin(), outcome.chains.end());
  judgement.mutable_causes()->Assign(outcome.causes.begin(), outcome.causes.end());
  if (outcome.doubt) set_doubt(scenario, *outcome.doubt, judgement);
  set_judgement(std::move(judgement), record);
}

class FailureRepeater {
 public:
  explicit FailureRepeater(const FailureSpace& space) : space_(space) { runner_.remember_trials(); }

  Result<RepeatedRun> repeat(const ChosenFinding& chosen) {
    if (const Status healthy = runner_.run_baseline(); !healthy) return healthy.error();
    const Failures failures = in_order_of_search(space_, chosen.failures);
    if (failures.empty()) {
      outcome_ = outcome_at_rest(view_, runner_.baseline());
    } else {
      Result<std::vector<v1::SearchRun>> results = runner_.run({failures});
      if (!results) return results.error();
      result_ = std::move(results->front());
      if (const Status done = runner_.confirm(failures, true, result_); !done) return done.error();
      outcome_ = space_.judge->outcome_of(failures, result_);
    }
    const bool was_certain = !outcome_.doubt;
    ranges_.decide(std::array{&outcome_});
    std::map<std::string, double> values;
    if (chosen.finding.kind() == weaknesses::kTimeouts && was_certain && outcome_.doubt &&
        !is_harmful(outcome_.harm)) {
      values = ranges_.worse_values(outcome_);
      if (const Status done = play_with(values); !done) return done.error();
    }
    describe_failure_harm(scenario_, outcome_.failures, space_.options.min_outage, outcome_.harm);

    Result<RecordedTrial> trial = runner_.record_of(*outcome_.run);
    if (!trial) return trial.error();
    std::vector<std::string> notes = {"nothing fails"};
    if (!failures.empty()) notes = notes_on(*trial, values);
    if (chosen.finding.harm().is_estimate())
      notes.emplace_back("the search has only estimated this harm, so its figures may differ");
    restore_context(scenario_, *trial->run.record.mutable_design());
    judge_by_outcome(scenario_, outcome_, trial->run.record);
    if (trial->has_cut_timers)
      trial->run.record.mutable_judgement()->mutable_reason()->append(
          " The run shortens timers that are too long to simulate, so its own times are too "
          "early.");
    return RepeatedRun{.run = std::move(trial->run),
                       .failures = outcome_.failures,
                       .notes = std::move(notes),
                       .needs_finding = !values.empty()};
  }

 private:
  // The finding about timeouts has the harm at the worse ends of its guesses.
  Status play_with(const std::map<std::string, double>& values) {
    Result<v1::SearchRun> result = runner_.run_probe({outcome_.failures, values});
    if (!result) return result.error();
    Outcome worse = space_.judge->outcome_of(outcome_.failures, result_ = *std::move(result));
    worse.doubt = outcome_.doubt;
    outcome_ = std::move(worse);
    return Ok{};
  }

  std::vector<std::string> notes_on(const RecordedTrial& trial,
                                    const std::map<std::string, double>& values) const {
    std::vector<std::string> notes = {length_note(scenario_, outcome_.failures, trial.run.record)};
    if (trial.is_hidden) notes.front() += ", because a timer hides a short one";
    for (const auto& [fault, choice] : trial.choices)
      notes.push_back(fmt::format("the worst target of {} is {}", fault, choice));
    if (trial.run.record.seed() != space_.options.seed)
      notes.push_back(fmt::format("chance decides; the worst seed is {}", trial.run.record.seed()));
    for (const auto& [path, value] : values) {
      notes.push_back(fmt::format("{} is an assumption; this run has {}", path,
                                  readable_quantity(value, unit_at(scenario_, path))));
    }
    return notes;
  }

  const FailureSpace& space_;
  const v1::Scenario& scenario_ = space_.scenario;
  const DesignView& view_ = space_.judge->view();
  TrialRunner runner_{scenario_, space_.dependencies, space_.options};
  const TryProbes try_probes_ = [this](const auto& probes) { return runner_.holds_in(probes); };
  RangeJudge ranges_{view_, try_probes_};
  v1::SearchRun result_;
  Outcome outcome_;  // points to `result_`, or to the baseline
};

// A search tries the lies that cannot reach guarded funds among its `candidates`.
bool is_theft(const v1::Scenario& scenario, const FailureSpace& space, const Failures& failures) {
  return !guarded_vaults(scenario).empty() &&
         std::ranges::any_of(failures, [&](const v1::Candidate& one) {
           return one.kind() == kinds::kLying && !space.find(one.kind(), one.name());
         });
}

Result<RepeatedRun> repeat_theft(const v1::Scenario& scenario, const DesignLoader& load,
                                 const ChosenFinding& chosen, const SearchOptions& options) {
  if (const Status known = check_failures(scenario, load, {}, chosen.failures); !known)
    return known.error();
  const auto is_foreign = [](const v1::Candidate& one) {
    return !is_crash(one) && one.kind() != kinds::kLying && one.kind() != kinds::kAbsentTeam;
  };
  if (const auto foreign = std::ranges::find_if(chosen.failures, is_foreign);
      foreign != chosen.failures.end()) {
    return Error{.message = fmt::format("cannot play {} as a theft", failure_name(*foreign)),
                 .hint = "a theft has only the kinds lying and absent-team, and crashes"};
  }
  const auto& vaults = chosen.finding.theft().vaults();
  const TrustTrial trial =
      trial_of_theft(scenario, options, chosen.failures, {vaults.begin(), vaults.end()});
  const TrustTrial plain =
      vaults.empty() ? trial : trial_of_theft(scenario, options, chosen.failures, {});
  Result<EventRun> run = record_in_full(trust_job(scenario, trial, options.seed), options);
  if (!run) return run.error();
  v1::RunRecord& record = run->record;
  std::vector<std::string> notes = {length_note(scenario, trial.failures, record)};
  for (const std::string& vault : trial.vaults) {
    if (scenario.components().at(vault).funds().amount() <= 0)
      notes.push_back(vault + " states no amount, so the run gives it an amount of 1");
  }
  restore_context(scenario, *record.mutable_design());
  const Outcome outcome{.failures = trial.failures,
                        .harm = trust_outcome(scenario, trial, record).harm};
  judge_by_outcome(scenario, outcome, record);
  return RepeatedRun{
      .run = *std::move(run),
      .failures = trial.failures,
      .notes = std::move(notes),
      .needs_finding = trial.vaults != plain.vaults || trial.released_only != plain.released_only};
}

}  // namespace

Result<RepeatedRun> repeat_failures(const v1::Scenario& scenario, const DesignLoader& load,
                                    const ChosenFinding& chosen, const SearchOptions& options) {
  if (scenario.capabilities().empty() && !guarded_vaults(scenario).empty())
    return repeat_theft(scenario, load, chosen, options);
  SearchOptions singles = options;
  singles.max_failures = 1;
  const Result<FailureSpace> space = FailureSpace::create(scenario, singles);
  if (!space) return space.error();
  if (is_theft(scenario, *space, chosen.failures))
    return repeat_theft(scenario, load, chosen, options);
  if (const Status known = check_failures(scenario, load, space->candidates, chosen.failures);
      !known)
    return known.error();
  return FailureRepeater(*space).repeat(chosen);
}

}  // namespace chokepoint::sim
