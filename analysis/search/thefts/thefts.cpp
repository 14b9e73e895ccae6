#include "analysis/search/thefts/thefts.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/design/failures/control_graph.h"
#include "analysis/design/failures/events.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/reading.h"
#include "analysis/play/words/titles.h"
#include "analysis/search/review/identity.h"
#include "analysis/search/thefts/confirmation.h"
#include "analysis/search/words/cause_words.h"
#include "analysis/search/words/outcome_words.h"
#include "analysis/search/words/theft_words.h"
#include "base/sorted.h"
#include "scenarios/model/origins.h"

namespace chokepoint::sim {
namespace {

// The teams that can pause something, as failures.
Failures absent_guards(const v1::Scenario& scenario) {
  Failures teams;
  for (const std::string& name : sorted_names(scenario.teams())) {
    const auto pauses = [](const auto& step) { return step.second.has_pause(); };
    if (std::ranges::any_of(scenario.teams().at(name).runbook(), pauses))
      teams.push_back(candidate(kinds::kAbsentTeam, name));
  }
  return teams;
}

// An order of concern, not a probability. Each further key is harder to get than the one before.
// So the amount is divided by the square of the compromises, and by one plus the days of usable
// notice. A theft that needs absent teams counts a quarter.
// `per_vault` stands for an amount that is unknown.
double theft_score(const v1::Finding& finding, double per_vault) {
  constexpr double kDaySeconds = 86400;
  constexpr double kWithoutTeams = .25;
  const v1::Theft& theft = finding.theft();
  const double amount = theft.has_amount() ? theft.amount() : per_vault * theft.vaults_size();
  const double usable_notice = theft.notice_s() > theft.exit_time_s() ? theft.notice_s() : 0;
  const double keys = theft.compromises();
  return amount / (keys * keys) / (1 + usable_notice / kDaySeconds) *
         (theft.absent_teams().empty() ? 1 : kWithoutTeams);
}

// The question of an assumption without which the theft may not exist.
std::string question_of_guess(const v1::Scenario& scenario, const v1::Theft& theft) {
  std::string question;
  std::set<std::string> doubted;  // vaults
  for (const std::string& name : sorted_names(scenario.assumptions())) {
    const v1::Assumption& guess = scenario.assumptions().at(name);
    if ((guess.if_wrong() != v1::IF_WRONG_BETTER && guess.if_wrong() != v1::IF_WRONG_EITHER) ||
        !can_concern_trust(guess))
      continue;
    const std::string& own = guess.question().empty() ? guess.text() : guess.question();
    for (const std::string& subject : guess.about()) {
      if (std::ranges::contains(theft.path(), owner_of(scenario, subject))) return own;
      if (!std::ranges::contains(theft.vaults(), subject)) continue;
      if (doubted.insert(subject).second && question.empty()) question = own;
    }
  }
  return std::ssize(doubted) == theft.vaults_size() ? question : "";
}

class TheftReviewer {
 public:
  TheftReviewer(const v1::Scenario& scenario, const SearchOptions& options)
      : scenario_(scenario),
        options_(options),
        counts_(count_compromises(scenario, options.without)),
        guards_(absent_guards(scenario)) {}

  Result<TheftReview> review() {
    plan_trials();
    Result<std::vector<TrustOutcome>> outcomes = play_trust_trials(scenario_, trials_, options_);
    if (!outcomes) return outcomes.error();
    outcomes_ = *std::move(outcomes);
    TheftReview review{.runs = trials_.size()};
    std::set<std::string> unstopped;  // vaults from which no team stops a theft
    for (const Attack& attack : counts_.attacks) {
      const auto& vaults = attack.theft.vaults();
      const auto is_unstopped = [&](const std::string& vault) { return unstopped.contains(vault); };
      if (attack.evades_teams && std::ranges::all_of(vaults, is_unstopped)) continue;
      const v1::Finding& finding = review.findings.emplace_back(finding_for(attack));
      if (finding.theft().absent_teams().empty()) unstopped.insert(vaults.begin(), vaults.end());
    }
    rank(review.findings);
    for (v1::VaultCount& count : counts_.vaults) {
      for (const auto& [set, robs] : sets_of(count)) {
        const TrustOutcome* seen = outcome_of(failures_of(*set), robs);
        const TrustOutcome* unguarded = outcome_of(without_guards(failures_of(*set)), robs);
        set->set_is_confirmed(seen->hit.contains(count.vault()) ||
                              (unguarded != nullptr && unguarded->hit.contains(count.vault())));
      }
    }
    review.vaults = std::move(counts_.vaults);
    return review;
  }

  // Instead of `review`. An attack's own set comes before the `others` of any attack.
  std::optional<TrustTrial> trial_of(const Failures& failures, const std::string& vault) {
    plan_trials();
    const auto is_same = [](const v1::Candidate& a, const v1::Candidate& b) {
      return a.kind() == b.kind() && a.name() == b.name();
    };
    for (const bool is_own : {true, false}) {
      for (const Attack& attack : counts_.attacks) {
        if (!vault.empty() && attack.theft.vaults(0) != vault) continue;
        for (const Failures& set :
             is_own ? std::vector<Failures>{attack.failures} : attack.others) {
          for (const Failures& played : {set, without_guards(set)}) {
            if (std::ranges::is_permutation(played, failures, is_same))
              return trials_[numbers_.at(key_of(played, true, purpose_of(attack)))];
          }
        }
      }
    }
    return std::nullopt;
  }

 private:
  using TrialKey = std::tuple<std::vector<std::string>, bool, std::string>;

  static Failures failures_of(const v1::SmallestSet& set) {
    return {set.failures().begin(), set.failures().end()};
  }

  // Its known sets, and whether each takes the funds.
  static std::vector<std::pair<v1::SmallestSet*, bool>> sets_of(v1::VaultCount& count) {
    std::vector<std::pair<v1::SmallestSet*, bool>> sets;
    if (count.theft().has_at_most()) sets.emplace_back(count.mutable_theft(), true);
    if (count.keys().has_at_most()) sets.emplace_back(count.mutable_keys(), true);
    if (count.instant_theft().has_at_most()) sets.emplace_back(count.mutable_instant_theft(), true);
    if (count.freeze().has_at_most()) sets.emplace_back(count.mutable_freeze(), false);
    if (count.pause().has_at_most()) sets.emplace_back(count.mutable_pause(), false);
    return sets;
  }

  Failures without_guards(Failures failures) const {
    failures.insert(failures.begin(), guards_.begin(), guards_.end());
    return failures;
  }

  // An attack robs only its own vaults, so its trials have a `purpose` of their own.
  static TrialKey key_of(const Failures& failures, bool robs, const std::string& purpose) {
    std::vector<std::string> names;
    for (const v1::Candidate& one : failures) names.push_back(one.kind() + " " + one.name());
    return {names, robs, purpose};
  }

  static std::string purpose_of(const Attack& attack) {
    return attack.theft.vaults(0) + (attack.takes_control ? " control" : " release");
  }

  void plan(const Failures& failures, bool robs, const std::vector<std::string>& vaults,
            const std::string& purpose = "", const std::vector<std::string>& released_only = {}) {
    for (const Failures& set : {failures, robs ? without_guards(failures) : failures}) {
      const auto [entry, is_new] = numbers_.emplace(key_of(set, robs, purpose), trials_.size());
      if (is_new)
        trials_.push_back({.failures = set, .robs = robs, .released_only = released_only});
      std::vector<std::string>& known = trials_[entry->second].vaults;
      for (const std::string& vault : vaults) {
        if (!std::ranges::contains(known, vault)) known.push_back(vault);
      }
    }
  }

  void plan_trials() {
    for (const Attack& attack : counts_.attacks) {
      const std::vector<std::string> vaults(attack.theft.vaults().begin(),
                                            attack.theft.vaults().end());
      std::vector<std::string> released_only = vaults;
      std::erase_if(released_only, [&](const std::string& vault) {
        const auto& controllers = scenario_.components().at(vault).funds().controlled_by();
        return controllers.empty() ||
               std::ranges::find_first_of(attack.theft.path(), controllers) !=
                   attack.theft.path().end();
      });
      plan(attack.failures, true, vaults, purpose_of(attack), released_only);
      for (const Failures& other : attack.others) plan(other, true, vaults, purpose_of(attack));
    }
    for (v1::VaultCount& count : counts_.vaults) {
      for (const auto& [set, robs] : sets_of(count)) plan(failures_of(*set), robs, {count.vault()});
    }
    // Trials that turn out to be equal share a run.
    std::map<std::tuple<TrialKey, std::vector<std::string>>, std::size_t> first;
    std::vector<TrustTrial> distinct;
    for (auto& [key, number] : numbers_) {
      TrustTrial& trial = trials_[number];
      std::ranges::sort(trial.vaults);
      const auto [entry, is_new] = first.emplace(
          std::tuple(key_of(trial.failures, trial.robs,
                            short_list(trial.released_only, trial.released_only.size())),
                     trial.vaults),
          distinct.size());
      if (is_new) distinct.push_back(trial);
      number = entry->second;
    }
    trials_ = std::move(distinct);
  }

  // Null if it was not planned.
  const TrustOutcome* outcome_of(const Failures& failures, bool robs,
                                 const std::string& purpose = "") const {
    const auto found = numbers_.find(key_of(failures, robs, purpose));
    return found == numbers_.end() ? nullptr : &outcomes_[found->second];
  }

  // With the teams at work, or without them if only that loses funds.
  v1::FailureSet harmful_set(const Failures& failures, const std::string& purpose) const {
    const bool is_stopped = outcome_of(failures, true, purpose)->hit.empty();
    const Failures played = is_stopped ? without_guards(failures) : failures;
    v1::FailureSet set;
    set.mutable_failures()->Assign(played.begin(), played.end());
    *set.mutable_harm() = outcome_of(played, true, purpose)->harm;
    return set;
  }

  v1::Finding finding_for(Attack attack) const {
    const std::string vault = attack.theft.vaults(0);
    const v1::FailureSet lead = harmful_set(attack.failures, purpose_of(attack));
    const v1::Harm& unguarded =
        outcome_of(without_guards(attack.failures), true, purpose_of(attack))->harm;
    const bool is_shown = is_harmful(lead.harm());
    if (is_shown && lead.failures(0).kind() == kinds::kAbsentTeam) {
      attack.failures = without_guards(attack.failures);
      for (const v1::Candidate& team : guards_) attack.theft.add_absent_teams(team.name());
    }
    if (lead.harm().lost_money() > 0) attack.theft.set_amount(lead.harm().lost_money());
    v1::Finding finding = finding_of_attack(scenario_, attack);
    *finding.mutable_harm() = lead.harm();
    finding.set_question(question_of_guess(scenario_, finding.theft()));
    if (!is_shown) {
      finding.set_question(fmt::format(
          "A run with these compromises loses nothing. Does more than timing protect {}?", vault));
    }
    std::string summary = summary_of(scenario_, finding, kDefaultRto);
    if (is_clearly_worse(unguarded, lead.harm(), {}) && unguarded.lost_money() > 0) {
      summary += fmt::format(
          "; {} without a pause",
          findings::reading(unguarded.lost_money(), v1::UNIT_MONEY, scenario_.currency()));
    }
    set_summary(summary, finding);
    for (const Failures& other : attack.others) {
      v1::FailureSet set = harmful_set(other, purpose_of(attack));
      if (is_harmful(set.harm())) *finding.add_alike() = std::move(set);
    }
    return finding;
  }

  void rank(std::vector<v1::Finding>& findings) const {
    double largest = 1;
    for (const auto& [name, spec] : scenario_.components())
      largest = std::max(largest, spec.funds().amount());
    std::ranges::stable_sort(findings, std::greater<>(), [&](const v1::Finding& one) {
      return std::tuple(!one.is_inherent(), one.question().empty(), theft_score(one, largest));
    });
    std::set<std::string> ids;
    for (v1::Finding& finding : findings) {
      const std::string id = finding.id();
      for (int number = 2; !ids.insert(finding.id()).second; ++number)
        finding.set_id(fmt::format("{}:{}", id, number));
    }
  }

  const v1::Scenario& scenario_;
  const SearchOptions& options_;
  TrustCounts counts_;
  Failures guards_;
  std::vector<TrustTrial> trials_;
  std::map<TrialKey, std::size_t> numbers_;  // of trials
  std::vector<TrustOutcome> outcomes_;
};

}  // namespace

bool can_concern_trust(const v1::Assumption& assumption) {
  const v1::Topic topic = assumption.topic();
  return topic == v1::TOPIC_UNSPECIFIED || topic == v1::TOPIC_CALLS || topic == v1::TOPIC_UNREAD ||
         topic == v1::TOPIC_PLACEMENT;
}

v1::Finding finding_of_attack(const v1::Scenario& scenario, const Attack& attack) {
  v1::Finding finding;
  v1::Theft& theft = *finding.mutable_theft() = attack.theft;
  for (const std::string& vault : theft.vaults()) {
    const v1::Funds& funds = scenario.components().at(vault).funds();
    if (funds.has_exit_time())
      theft.set_exit_time_s(std::max(theft.exit_time_s(), funds.exit_time()));
  }
  std::vector<std::string> weak(theft.path().begin(), theft.path().end());
  std::ranges::stable_partition(
      weak, [&](const std::string& name) { return attack.lying_members.contains(name); });
  set_identity(finding, weaknesses::kTheft, weak.front());
  finding.mutable_weak_points()->Assign(weak.begin(), weak.end());
  std::set<std::string> affected(weak.begin(), weak.end());
  affected.insert(theft.vaults().begin(), theft.vaults().end());
  finding.mutable_affected()->Assign(affected.begin(), affected.end());
  finding.set_event(std::string(events::kTheft));
  finding.mutable_failures()->Assign(attack.failures.begin(), attack.failures.end());
  finding.set_title(title_of(scenario, {attack.failures}));
  Attack completed = attack;
  completed.theft = theft;
  for (const std::string& cause : theft_causes(scenario, completed))
    finding.add_reasons()->set_text(cause);
  word_reasons(finding);
  const unsigned demanded = demanded_compromises(scenario, theft);
  finding.set_is_inherent(demanded > 0 && theft.compromises() >= demanded);
  for (const std::string& name : {weak.front(), theft.vaults(0)}) {
    const auto origin = scenario.origins().find(name);
    if (origin != scenario.origins().end() && !finding.has_location())
      *finding.mutable_location() = location_of(origin->second);
  }
  return finding;
}

TrustTrial trial_of_theft(const v1::Scenario& scenario, const SearchOptions& options,
                          const Failures& failures, const std::vector<std::string>& vaults) {
  const std::string first = vaults.empty() ? "" : vaults.front();
  if (auto planned = TheftReviewer(scenario, options).trial_of(failures, first)) return *planned;
  TrustTrial trial{.failures = failures, .vaults = guarded_vaults(scenario)};
  std::erase_if(trial.vaults, [&](const std::string& vault) {
    return !vaults.empty() && !std::ranges::contains(vaults, vault);
  });
  return trial;
}

Result<TheftReview> review_thefts(const v1::Scenario& scenario, const SearchOptions& options) {
  return TheftReviewer(scenario, options).review();
}

}  // namespace chokepoint::sim
