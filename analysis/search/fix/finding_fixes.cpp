#include "analysis/search/fix/finding_fixes.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "analysis/judge/harm.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/fix/fix_summary.h"
#include "analysis/search/fix/trust_fix.h"
#include "analysis/search/review/known_weaknesses.h"
#include "analysis/search/words/outcome_words.h"
#include "analysis/search/words/remedy_words.h"

namespace chokepoint::sim {
namespace {

// For one finding. When they are used up, the moves that are left all stay in its fix.
constexpr std::size_t kMostTriedDesigns = 8;
constexpr std::size_t kMostMovesAlone = 3;
// Of one finding, besides the failure that it leads with.
constexpr std::size_t kMostOtherFailures = 4;
// A remedy that only shortens an outage needs time to show that.
constexpr double kWorkOfRemedy = 4 * kWorkOfFirstRun;

// Chooses among the moves for one finding.
class MoveChoice {
 public:
  MoveChoice(MoveTrials& trials, const v1::Finding& finding, const SearchOptions& options)
      : trials_(trials),
        capability_(leading_capability(finding)),
        trial_(trials.add_trial({finding.failures().begin(), finding.failures().end()})),
        margin_{.min_outage = options.min_outage},
        options_(options) {}

  // Of `moves`, the earlier ones are preferred. Empty if they do not help.
  Result<IdSet> choose(const std::vector<std::size_t>& moves) {
    if (Status done = trials_.measure({}, {trial_}); !done) return done.error();
    if (!is_harmful(leading_harm({}))) return best_;
    Status done = consider({moves.front()});
    // Single moves gain nothing where several parts share a zone.
    if (done && !is_ended()) done = consider({moves.begin(), moves.end()});
    for (std::size_t next = 1; next < std::min(moves.size(), kMostMovesAlone); ++next) {
      if (done && best_.empty()) done = consider({moves[next]});
    }
    if (done) done = drop_needless({moves.rbegin(), moves.rend()});
    if (done) done = trials_.measure(best_, {trial_});  // only a whole run proves it
    if (!done) return done.error();
    return is_gain(best_) ? best_ : IdSet();
  }

  const v1::Harm& harm(const IdSet& chosen) const { return trials_.harm(chosen, trial_); }

 private:
  v1::Harm leading_harm(const IdSet& chosen) const {
    return harm_of_capability(harm(chosen), capability_);
  }
  bool is_ended() const { return !is_harmful(leading_harm(best_)); }

  bool is_better(const IdSet& one, const IdSet& other) const {
    return is_harmful(leading_harm(one))
               ? is_clearly_worse(leading_harm(other), leading_harm(one), margin_)
               : is_harmful(leading_harm(other));
  }

  // Whether the moves lessen the harm, and break no objective that held.
  bool is_gain(const IdSet& chosen) const {
    return is_better(chosen, {}) && !breaks_objective(harm(chosen), harm({}));
  }

  // An extrapolation ends with the failure, so it would beat any harm that outlasts the failure.
  bool may_only_seem_better(const IdSet& chosen) const {
    return harm(chosen).is_extrapolated() && has_long_outage(leading_harm(chosen));
  }

  Result<bool> helps(const IdSet& chosen) {
    if (chosen.empty() || (tried_.size() == kMostTriedDesigns && !tried_.contains(chosen)))
      return false;
    tried_.insert(chosen);
    if (!trials_.is_viable(chosen)) return false;
    // Once some moves end the harm, those that only shorten it are no better.
    const double work = spare_work_for(options_, is_ended() ? kWorkOfFirstRun : kWorkOfRemedy);
    if (Status done = trials_.measure(chosen, {trial_}, work); !done) return done.error();
    if (best_.empty() && is_gain(chosen) && may_only_seem_better(chosen)) {
      if (Status done = trials_.measure(chosen, {trial_}); !done) return done.error();
    }
    return is_gain(chosen) && !may_only_seem_better(chosen);
  }

  Status consider(const IdSet& chosen) {
    const Result<bool> is_useful = helps(chosen);
    if (!is_useful) return is_useful.error();
    if (*is_useful && is_better(chosen, best_)) best_ = chosen;
    return Ok{};
  }

  // Tries the design without each kind of move, and then without each single move.
  Status drop_needless(const std::vector<std::size_t>& moves) {
    std::vector<IdSet> groups;
    for (const std::size_t id : moves) {
      const auto row = [&](std::size_t move) { return trials_.all_moves()[move].row; };
      if (groups.empty() || row(*groups.back().begin()) != row(id)) groups.emplace_back();
      groups.back().insert(id);
    }
    for (const std::size_t id : moves) groups.push_back({id});
    const IdSet generous = best_;
    for (const IdSet& group : groups) {
      IdSet fewer = best_;
      for (const std::size_t id : group) fewer.erase(id);
      if (fewer == best_) continue;
      const Result<bool> is_useful = helps(fewer);
      if (!is_useful) return is_useful.error();
      if (*is_useful && !is_better(generous, fewer)) best_ = fewer;
    }
    return Ok{};
  }

  MoveTrials& trials_;
  std::string capability_;
  std::size_t trial_;
  HarmMargin margin_;
  const SearchOptions& options_;
  std::set<IdSet> tried_;
  IdSet best_;
};

// The finding's other failures, and those of the findings with its cause, by which the leading
// capability still suffers after these moves.
Result<std::vector<Failures>> uncured_failures(const v1::SearchReport& report,
                                               const v1::Finding& finding, const IdSet& chosen,
                                               const SearchOptions& options, MoveTrials& trials) {
  std::vector<v1::FailureSet> sets(finding.alike().begin(), finding.alike().end());
  for (const v1::Finding& other : report.findings()) {
    if (other.same_cause_as() == finding.id()) sets.push_back(failure_sets(other).front());
  }
  sets.resize(std::min(sets.size(), kMostOtherFailures));
  IdSet others;
  for (const v1::FailureSet& set : sets) others.insert(trials.add_trial(failures_in(set)));
  if (Status done = trials.measure(chosen, others, spare_work_for(options)); !done)
    return done.error();
  const auto suffers = [&](std::size_t id) {
    return is_harmful(harm_of_capability(trials.harm(chosen, id), leading_capability(finding)));
  };
  std::vector<Failures> uncured;
  for (const std::size_t id : others) {
    // The limit of another capability may have ended the run.
    if (Status done = trials.measure(chosen, suffers(id) ? IdSet() : IdSet{id}); !done)
      return done.error();
    if (suffers(id)) uncured.push_back(trials.failures(id));
  }
  return uncured;
}

void word_fix(const v1::Scenario& design, const v1::Scenario& changed, v1::Finding& finding) {
  const FixCost cost = add_fix_cost(design, changed, *finding.mutable_fix());
  finding.mutable_decision()->set_fix(remedies_text(finding.fix()));
  finding.mutable_decision()->set_cost(added_cost_text(cost));
}

Status fix_theft(const v1::Scenario& design, const DesignLoader& load, const SearchOptions& options,
                 v1::Finding& finding) {
  const TheftFix found = fix_of_theft(design, finding, load, options.without, options.budget);
  v1::Fix& fix = *finding.mutable_fix();
  fix.set_moves_tried(found.fix.moves_tried);
  if (found.fix.remedies.empty()) return Ok{};
  const Result<v1::Scenario> changed = load(found.fix.overrides);
  if (!changed) return changed.error();
  fix.mutable_remedies()->Assign(found.fix.remedies.begin(), found.fix.remedies.end());
  word_fix(design, *changed, finding);
  finding.mutable_decision()->set_then(
      theft_after_fix_text(finding.theft().vaults(0), found.after));
  v1::FixOutcome& outcome = *fix.add_outcomes();
  outcome.set_title(finding.title());
  *outcome.mutable_before() = finding.harm();
  outcome.mutable_after()->set_text(finding.decision().then());
  return Ok{};
}

Status fix_outage(const v1::Scenario& design, const v1::SearchReport& report,
                  const SearchOptions& options, MoveTrials& trials, v1::Finding& finding) {
  std::vector<std::size_t> moves;
  for (const Move& move : leading_moves(design, finding)) moves.push_back(trials.add_move(move));
  if (moves.empty() || finding.failures().empty()) return Ok{};
  if (Status done = trials.start(); !done) return done;
  MoveChoice choice(trials, finding, options);
  const Result<IdSet> chosen = choice.choose(moves);
  if (!chosen) return chosen.error();
  v1::Fix& fix = *finding.mutable_fix();
  fix.set_moves_tried(static_cast<std::uint32_t>(moves.size()));
  if (chosen->empty()) return Ok{};
  for (const std::size_t id : moves) {
    if (!chosen->contains(id)) continue;
    v1::Remedy& remedy = *fix.add_remedies() = remedy_of(design, trials.all_moves()[id]);
    remedy.set_is_proved(true);
  }
  v1::FixOutcome& outcome = *fix.add_outcomes();
  const Failures failures(finding.failures().begin(), finding.failures().end());
  outcome.set_title(title_of(design, {failures}));
  *outcome.mutable_before() = choice.harm({});
  *outcome.mutable_after() = choice.harm(*chosen);
  const Result<v1::Scenario> changed = trials.design(*chosen);
  if (!changed) return changed.error();
  word_fix(design, *changed, finding);
  const std::string leading = leading_capability(finding);
  FixLimits limits;
  const Failures played = equivalent_failures(design, failures, *changed);
  if (played.size() == 1 && played.front().name() != failures.front().name() &&
      changed->components().at(failures.front().name()).replicas().least() > 1) {
    limits.played = "one replica of " + outcome.title();
  }
  limits.omits_latency = std::ranges::any_of(*chosen, [&](std::size_t id) {
    const std::optional<Distance>& distance = trials.all_moves()[id].proposal.distance;
    return distance && distance->basis != Distance::Basis::stated;
  });
  if (!is_harmful(harm_of_capability(outcome.after(), leading))) {
    Result<std::vector<Failures>> uncured =
        uncured_failures(report, finding, *chosen, options, trials);
    if (!uncured) return uncured.error();
    limits.uncured = *std::move(uncured);
  }
  finding.mutable_decision()->set_then(after_fix_text(
      scope_of_failures(design, failures, options.min_outage), outcome, leading, limits));
  return Ok{};
}

}  // namespace

Status add_finding_fix(const v1::Scenario& design, const DesignLoader& load,
                       const SearchOptions& options, MoveTrials& trials,
                       const v1::SearchReport& report, v1::Finding& finding) {
  return finding.has_theft() ? fix_theft(design, load, options, finding)
                             : fix_outage(design, report, options, trials, finding);
}

}  // namespace chokepoint::sim
