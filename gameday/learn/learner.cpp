#include "gameday/learn/learner.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <regex>
#include <tuple>
#include <utility>

#include "gameday/learn/correction_steps.h"
#include "gameday/learn/experiment.h"
#include "gameday/learn/new_design.h"
#include "gameday/learn/span.h"
#include "gameday/verdict/compare.h"
#include "scenarios/model/learned_values.h"
#include "scenarios/model/need_graph.h"
#include "scenarios/model/needs.h"

namespace chokepoint::controller {
namespace {

// A need inherits its timeout and its retries from there.
std::string path_at_caller(const std::string& path) {
  static const std::regex inherited(R"(\.needs\.[^.]+\.(timeout|retries))");
  return std::regex_replace(path, inherited, ".$1");
}

std::optional<Span> stated_span(const std::string& path, const v1::Scenario& design) {
  const std::optional<Span> own = span_at(design, path);
  return own || !path.ends_with(".timeout") ? own : span_at(design, path_at_caller(path));
}

std::set<std::string> with_callers(std::set<std::string> names, const v1::Scenario& design) {
  for (const NeedGraph::Vertex& vertex : NeedGraph(design).vertices) {
    for (const std::string& callee : needed_to_run(*vertex.spec)) {
      if (names.contains(callee)) names.insert(vertex.name);
    }
  }
  return names;
}

// Errors are logarithms, so this is three times the distance in one figure.
bool is_far_worse(const ObservationFit& fit, const ObservationFit& than) {
  return than.failure.empty() && fit.excess() > than.excess() + std::log(3.0);
}

std::string described(const Candidate& change, const std::optional<Range>& range,
                      const v1::Scenario& written) {
  std::string text = change.text;
  if (!change.dimension) return text;
  const Dimension& dimension = *change.dimension;
  const auto shown = [&](double value) { return rounded_text(value, dimension.range.unit); };
  std::string value = shown(change.value);
  if (range) value = shown(range->from) + " to " + shown(range->to);
  text.replace(text.find("{}"), 2, value);
  if (text.starts_with("1 calls")) text.replace(0, sizeof "1 calls" - 1, "1 call");
  if (text.starts_with("1 retries")) text.replace(0, sizeof "1 retries" - 1, "1 retry");
  if (const auto span = span_at(written, dimension.path); span && span->most > span->least) {
    return fmt::format("{} instead of {} to {}", text, shown(span->least),
                       shown(span->most.value_or(0)));
  }
  const std::optional<double> before =
      dimension.count ? dimension.present : number_at(written, dimension.path);
  return before > 0 || (before && dimension.count)
             ? fmt::format("{} instead of {}", text, shown(before.value_or(0)))
             : text;
}

}  // namespace

Learner::Learner(TestSet& tests, LearningEffort effort)
    : tests_(tests), effort_(effort), written_(tests.design({}).scenario) {
  for (const auto& [keys, value] : tests.simulator().stated(tests.selection())) {
    if (value.field != nullptr) stated_.insert(fmt::to_string(fmt::join(keys, ".")));
  }
  for (std::size_t i = 0; i < tests.observations().size(); ++i) {
    all_.push_back(i);
    if (tests.observations()[i].source == Observation::Source::healthy) healthy_ = i;
  }
  tests.prefetch({});
  for (const std::size_t i : all_) {
    report_progress(tests.observations()[i].title);
    const Result<v1::Scenario> staged = tests.staged({}, i);
    involved_.push_back(with_callers(components_hit(staged ? *staged : written_), written_));
    before_.push_back(tests.fit({}, i, effort_.seeds));
  }
  fits_ = before_;
}

Overrides Learner::overrides_of(const Steps& steps) {
  Overrides all;
  for (const Step& step : steps)
    all.insert(all.end(), step.change.overrides.begin(), step.change.overrides.end());
  return all;
}

Learner::Steps Learner::with_step(Steps steps, const Candidate& change) {
  Step added{change};
  for (Step& step : steps) {
    // One `only_for` holds the counts of several capabilities, and each has its own reason.
    if (step.change.dimension && step.change.dimension->count && step.change.text != change.text)
      continue;
    std::erase_if(step.change.overrides, [&](const std::string& earlier) {
      return std::ranges::contains(change.overrides, path_in(earlier), path_in);
    });
    if (step.change.dimension && change.dimension &&
        step.change.dimension->path == change.dimension->path) {
      Overrides& own = added.change.overrides;
      own.insert(own.begin(), step.change.overrides.begin(), step.change.overrides.end());
      step.change.overrides.clear();
    }
    if (step.change.overrides.empty()) added.explains.merge(step.explains);
  }
  std::erase_if(steps, [](const Step& step) { return step.change.overrides.empty(); });
  steps.push_back(std::move(added));
  return steps;
}

Learner::Steps Learner::without_step(Steps steps, std::size_t index) {
  steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(index));
  return steps;
}

bool Learner::report_progress(const std::string& title) {
  const auto& progress = tests_.simulator().progress;
  return !progress || progress(title, tests_.runs(), effort_.most_runs);
}

bool Learner::may_go_on(const std::string& title) {
  is_exhausted_ |= !report_progress(title) || tests_.runs() >= effort_.most_runs;
  return !is_exhausted_;
}

bool Learner::is_stated(const std::string& path) const {
  static const std::regex counts(R"(\.only_for(\.[^.]+\.calls)?$)");
  return !is_measured(written_, path) &&
         (stated_.contains(path) || stated_.contains(path_at_caller(path)) ||
          stated_.contains(std::regex_replace(path, counts, ".calls")));
}

bool Learner::repeats_stated(const std::string& change) {
  const std::string path = path_in(change);
  if (!is_stated(path)) return false;
  const std::string unchanged = tests_.design({}).digest;
  const LoadResult& changed = tests_.design({change});
  const std::optional<Span> stated = stated_span(path, written_);
  return changed.digest == unchanged || (stated && stated == span_at(changed.scenario, path));
}

bool Learner::contradicts_stated(const Candidate& change) {
  const auto contradicts = [&](const std::string& one) {
    const std::string path = path_in(one);
    if (!is_stated(path)) return false;
    const std::optional<Span> stated = stated_span(path, written_);
    const std::optional<Span> now = span_at(tests_.design({one}).scenario, path);
    return !stated || !now || now->least < stated->least ||
           now->most.value_or(HUGE_VAL) > stated->most.value_or(HUGE_VAL);
  };
  if (change.dimension && change.dimension->count) return is_stated(change.dimension->path);
  return std::ranges::any_of(change.overrides, contradicts);
}

bool Learner::can_show(std::size_t observation, const Candidate& change) const {
  return !tests_.observations()[observation].is_cut_short || !change.dimension ||
         change.suits_short_days;
}

std::vector<std::size_t> Learner::near(const Candidate& change) const {
  std::vector<std::size_t> found = all_;
  std::erase_if(found, [&](std::size_t i) {
    return !can_show(i, change) ||
           std::ranges::none_of(change.overrides, [&](const std::string& one) {
             const std::string subject = subject_in(one);
             return subject.empty() || involved_[i].contains(subject);
           });
  });
  return found;
}

ObservationFit Learner::refit(const Overrides& changes, std::size_t observation) {
  const ObservationFit& present = fits_[observation];
  const ObservationFit first = tests_.fit(changes, observation, 1);
  const bool is_untouched = first.residuals == tests_.fit(overrides(), observation, 1).residuals;
  if (is_untouched && first.keeps(present) && !present.is_random()) return present;
  ObservationFit few = tests_.fit(changes, observation, few_runs());
  const bool is_hopeless =
      present.runs == 1 && few.worst() != nullptr && few.worst()->outside > 2 + few.worst()->spread;
  if (is_hopeless || (few.keeps(present) && !is_far_worse(few, present))) return few;
  return tests_.fit(changes, observation, effort_.seeds);
}

bool Learner::is_broken(const Overrides& changes, std::size_t observation) {
  const ObservationFit fit = refit(changes, observation);
  return !fit.keeps(fits_[observation]) || is_far_worse(fit, fits_[observation]);
}

std::optional<Candidate> Learner::times_for(const Steps& steps) {
  if (!healthy_ || !fits_times_) return std::nullopt;
  const std::size_t healthy = *healthy_;
  Result<v1::Scenario> scenario = tests_.staged(overrides_of(steps), healthy);
  if (!scenario) return std::nullopt;
  const SimulateRun simulate = [&](const v1::Scenario& design) -> Result<v1::RunRecord> {
    Result<Runs> runs = tests_.simulate(design, healthy, 0, 1);
    if (!runs) return runs.error();
    return std::move(runs->front());
  };
  const v1::Correction times =
      propose_times(tests_.observations()[healthy].baseline, simulate, *scenario);
  if (times.overrides().empty()) return std::nullopt;
  return Candidate{.overrides = {times.overrides().begin(), times.overrides().end()},
                   .text = times.text(),
                   .is_healthy_time = true};
}

Learner::Assessment Learner::assess(Steps steps, const std::vector<std::size_t>& observations) {
  if (healthy_ && is_broken(overrides_of(steps), *healthy_)) {
    // Earlier times may only have made up for calls that were missing.
    std::erase_if(steps, [](const Step& one) { return one.change.is_healthy_time; });
    if (const std::optional<Candidate> times = times_for(steps)) steps = with_step(steps, *times);
  }
  const Overrides changes = overrides_of(steps);
  Assessment assessment{.steps = std::move(steps)};
  for (const std::size_t i : observations) {
    if (is_broken(changes, i)) {
      assessment.broken = i;
      break;
    }
    const ObservationFit fit = refit(changes, i);
    assessment.gain += static_cast<int>(fit.met().size() - fits_[i].met().size());
    assessment.excess += fit.excess() - fits_[i].excess();
  }
  return assessment;
}

void Learner::credit(Step& step, std::size_t observation, const ObservationFit& without) const {
  const std::set<std::string> met = fits_[observation].met();
  const auto mended = std::ranges::find_if(without.residuals, [&](const Residual& one) {
    return !one.is_met && met.contains(one.capability);
  });
  const Residual* shown = mended != without.residuals.end() ? &*mended : without.worst();
  step.explains.insert(observation);
  if (step.refutation.empty() && shown != nullptr && !step.change.is_healthy_time)
    step.refutation = fmt::format("{} ({})", tests_.observations()[observation].title, shown->text);
}

void Learner::accept(Steps steps) {
  const Overrides earlier = overrides();
  for (const std::size_t i : all_) {
    const ObservationFit without = std::exchange(fits_[i], refit(overrides_of(steps), i));
    const bool has_gained = !without.keeps(fits_[i]) || is_far_worse(without, fits_[i]);
    for (Step& step : steps) {
      if (step.change.is_proposal || std::ranges::contains(earlier, step.change.overrides.back()))
        continue;
      if (step.change.is_healthy_time ? i == healthy_ : has_gained) credit(step, i, without);
    }
  }
  steps_ = std::move(steps);
}

void Learner::reject(const Candidate& proposal, const std::string& reason) {
  if (proposal.is_proposal) rejected_.emplace_back(proposal, reason);
}

// A proposal can lose its meaning when another is rejected.
Learner::Steps Learner::without_ignored(Steps steps) {
  for (std::size_t i = steps.size(); i-- > 0;) {
    const std::size_t ignored = tests_.design(overrides_of(steps)).ignored.size();
    if (ignored == 0 || steps[i].change.overrides.size() > 1) continue;
    const Steps others = without_step(steps, i);
    if (tests_.design(overrides_of(others)).ignored.size() < ignored &&
        !steps[i].change.is_counted && !assess(others, all_).broken)
      steps = others;
  }
  return steps;
}

// Proposals build on each other, so they are tested together, and the culprits are taken out.
void Learner::adopt(const std::vector<Candidate>& proposals) {
  Steps steps = steps_;
  Steps counted = steps_;
  for (Candidate proposal : proposals) {
    std::erase_if(proposal.overrides, [&](const std::string& one) { return repeats_stated(one); });
    if (proposal.overrides.empty()) continue;
    steps = with_step(steps, proposal);
    if (proposal.is_counted) counted = with_step(counted, proposal);
  }
  // No replay overrules a direct measurement; it is then listed as not explained.
  std::vector<std::size_t> asked = all_;
  if (tests_.design(overrides_of(counted)).errors.empty()) {
    std::erase_if(asked, [&](std::size_t i) {
      return i != healthy_ && is_broken(overrides_of(steps), i) &&
             is_broken(overrides_of(counted), i);
    });
  }
  Assessment together = assess(steps, asked);
  while (together.broken && !steps.empty()) {
    const std::size_t broken = *together.broken;
    std::size_t culprit = steps.size() - 1;
    std::tuple least(true, true, HUGE_VAL);
    for (std::size_t i = steps.size(); i-- > 0 && (std::get<0>(least) || std::get<1>(least));) {
      if (!std::ranges::contains(near(steps[i].change), broken)) continue;
      const Overrides others = overrides_of(without_step(steps, i));
      const ObservationFit fit = refit(others, broken);
      const std::tuple rank(steps[i].change.is_counted, is_broken(others, broken), fit.excess());
      if (fit.failure.empty() && rank < least) std::tie(least, culprit) = std::pair(rank, i);
    }
    reject(steps[culprit].change,
           fmt::format("it contradicts '{}'", tests_.observations()[broken].title));
    steps = without_step(steps, culprit);
    together = assess(steps, asked);
  }
  if (!together.broken) accept(together.steps);
  // If only several proposals together break an observation, innocent ones went first.
  for (auto one = rejected_.rbegin(); one != rejected_.rend(); ++one) {
    const Assessment again = assess(with_step(steps_, one->first), all_);
    if (!again.broken && !contradicts_stated(one->first)) accept(again.steps);
  }
  prune();
  accept(without_ignored(steps_));
}

void Learner::prune() {
  for (std::size_t i = steps_.size(); i-- > 0;) {
    const Candidate change = steps_[i].change;
    if (change.is_counted || (change.is_proposal && !contradicts_stated(change))) continue;
    const Steps others = without_step(steps_, i);
    // Counts of several capabilities share one `only_for`, and the last step has them all.
    const Overrides later =
        overrides_of({others.begin() + static_cast<std::ptrdiff_t>(i), others.end()});
    if (std::ranges::contains(later, path_in(change.overrides.back()), path_in)) continue;
    std::vector<std::size_t> asked(steps_[i].explains.begin(), steps_[i].explains.end());
    for (const std::vector<std::size_t>& more : {near(change), all_})
      asked.insert(asked.end(), more.begin(), more.end());
    const auto refuting = std::ranges::find_if(
        asked, [&](std::size_t one) { return is_broken(overrides_of(others), one); });
    if (refuting != asked.end()) {
      steps_[i].refutation.clear();
      credit(steps_[i], *refuting, refit(overrides_of(others), *refuting));
    } else {
      reject(change, "the stated value explains the observations as well");
      accept(others);
    }
  }
}

void Learner::explain_healthy_system() {
  if (!healthy_ || fits_[*healthy_].worst() == nullptr) return;
  const std::size_t healthy = *healthy_;
  const std::optional<Candidate> times = times_for(steps_);
  if (!times) return;
  const Assessment with_times = assess(with_step(steps_, *times), all_);
  // Capabilities can share all their components, and then no time suits each of them.
  const bool is_nearer =
      is_far_worse(fits_[healthy], refit(overrides_of(with_times.steps), healthy));
  if (!with_times.broken && (with_times.gain > 0 || is_nearer)) accept(with_times.steps);
}

v1::Hypothesis Learner::hypothesis_of(std::size_t target, const std::vector<Candidate>& changes) {
  v1::Hypothesis hypothesis;
  std::vector<Overrides> designs;
  std::set<std::string> subjects;
  for (const Candidate& change : changes) {
    v1::LearnedChange& one = *hypothesis.add_changes();
    one.mutable_overrides()->Assign(change.overrides.begin(), change.overrides.end());
    one.set_text(described(change, std::nullopt, written_));
    one.add_explains(static_cast<std::uint32_t>(target));
    designs.push_back(overrides_of(with_step(steps_, change)));
    for (const std::string& part : change.overrides) subjects.insert(subject_in(part));
  }
  const auto is_for_trials = [](const Candidate& one) { return !one.measured_at.empty(); };
  if (!std::ranges::all_of(changes, is_for_trials) &&
      report_progress("which experiment would decide"))
    hypothesis.set_fault(deciding_fault(designs, subjects, target, tests_));
  const auto measured = std::ranges::find_if(changes, is_for_trials);
  if (hypothesis.fault().empty()) {
    hypothesis.set_component(measured != changes.end() ? measured->measured_at
                                                       : subject_in(changes[0].overrides.back()));
  }
  return hypothesis;
}

v1::Learning Learner::result() {
  v1::Learning learning;
  const std::vector<Observation>& observations = tests_.observations();
  for (const std::size_t i : all_) {
    const Observation& seen = observations[i];
    const ObservationFit& fit = fits_[i] = tests_.fit(overrides(), i, effort_.seeds);
    v1::TestedObservation& one = *learning.add_observations();
    one.set_id(seen.id);
    one.set_title(seen.title);
    one.set_file(seen.file);
    if (seen.other_variant) one.set_other_variant(*seen.other_variant);
    one.set_was_explained(before_[i].is_explained());
    one.set_is_explained(fit.is_explained());
    // Without a stored prediction, only a design that has learned nothing yet has not seen it.
    one.set_was_predicted(one.was_explained() && one.is_explained() &&
                          seen.was_met.value_or(!has_learned(written_)));
    if (fit.residuals.empty())
      one.add_differences(fit.failure.empty() ? "no simulated user does this" : fit.failure);
    for (const Residual& residual : fit.residuals) {
      if (!residual.is_met) one.add_differences(residual.text);
    }
    learning.set_explained_before(learning.explained_before() + (one.was_explained() ? 1 : 0));
    learning.set_explained(learning.explained() + (one.is_explained() ? 1 : 0));
    learning.set_predicted(learning.predicted() + (one.was_predicted() ? 1 : 0));
  }
  for (std::size_t index = 0; index < steps_.size(); ++index) {
    const Step& step = steps_[index];
    v1::LearnedChange& change = *learning.add_changes();
    change.mutable_overrides()->Assign(step.change.overrides.begin(), step.change.overrides.end());
    change.set_text(described(step.change, step.range, written_));
    change.set_replaces_stated(contradicts_stated(step.change));
    std::set<std::size_t> explained = step.explains;
    for (const std::size_t i : all_) {
      if (std::ranges::contains(step.change.evidence, observations[i].id)) explained.insert(i);
    }
    for (const std::size_t i : explained) change.add_explains(static_cast<std::uint32_t>(i));
    change.set_refutation(step.refutation);
    change.mutable_trials()->Assign(step.change.evidence.begin(), step.change.evidence.end());
  }
  for (const auto& [proposal, reason] : rejected_) {
    const auto is_it = [&, &one = proposal](const Step& step) {
      return step.change.overrides == one.overrides;
    };
    if (std::ranges::any_of(steps_, is_it)) continue;
    learning.add_rejected(fmt::format("{} That suggests {}, but {}.", proposal.text,
                                      fmt::join(proposal.overrides, " and "), reason));
  }
  std::map<std::set<std::string>, v1::Hypothesis*> listed;  // by their fields
  for (const auto& [target, changes] : hypotheses_) {
    if (fits_[target].is_explained()) continue;
    std::set<std::string> paths;
    for (const Candidate& one : changes) paths.insert(path_in(one.overrides.back()));
    if (listed.contains(paths)) {
      for (v1::LearnedChange& one : *listed.at(paths)->mutable_changes())
        one.add_explains(static_cast<std::uint32_t>(target));
    } else {
      *(listed[paths] = learning.add_hypotheses()) = hypothesis_of(target, changes);
    }
  }
  learning.set_runs(static_cast<std::uint32_t>(tests_.runs()));
  learning.set_is_exhausted(is_exhausted_);
  return learning;
}

}  // namespace chokepoint::controller
