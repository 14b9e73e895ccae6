#include "analysis/search/fix/trust_fix.h"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "analysis/design/remedies/remedies.h"
#include "analysis/design/trust/counts.h"
#include "analysis/search/thefts/thefts.h"
#include "analysis/search/words/theft_words.h"

namespace chokepoint::sim {
namespace {

// The size of the smallest known set; the largest number if there is none.
unsigned known_count(const TrustCounts& counts, const std::string& vault) {
  const auto found = std::ranges::find(counts.vaults, vault, &v1::VaultCount::vault);
  return found != counts.vaults.end() && found->theft().has_at_most()
             ? found->theft().at_most()
             : std::numeric_limits<unsigned>::max();
}

// To load the design and count its compromises. See RunOptions::on_work.
double work_of_count(const v1::Scenario& design) {
  constexpr double kPerParty = 3e-4;
  double parties = 0;
  for (const auto& [name, spec] : design.components()) parties += 1 + spec.members_size();
  return kPerParty * parties;
}

class CountRaiser {
 public:
  CountRaiser(const v1::Scenario& design, const DesignLoader& load,
              const std::vector<std::string>& without, WorkBudget* budget)
      : load_(load),
        without_(without),
        budget_(budget),
        now_{design, count_compromises(design, without)} {}

  TrustFix raise() {
    const std::vector<v1::VaultCount> original = now_.counts.vaults;
    for (const v1::VaultCount& count : original) {
      if (!count.theft().has_at_most()) continue;
      raise_vault(count.vault(), count.has_min_compromises() ? count.min_compromises()
                                                             : count.theft().at_most() + 1);
    }
    for (const v1::VaultCount& count : original) add_timelocks(count.vault());
    now_.fix.moves_tried = static_cast<unsigned>(tried_.size());
    return now_.fix;
  }

  // Moves until the theft takes more compromises; or else one that gives more notice.
  TheftFix raise_once(const v1::Theft& theft) {
    const std::string& vault = theft.vaults(0);
    const Attack* attack = smallest_attack(vault);
    if (attack == nullptr || attack->theft.compromises() != theft.compromises()) return {};
    raise_vault(vault, theft.compromises() + 1);
    if (now_.fix.remedies.empty()) {
      if (std::optional<State> next = best_step(*smallest_attack(vault), vault, true))
        now_ = *std::move(next);
    }
    TheftFix found{.fix = now_.fix};
    if (const Attack* left = smallest_attack(vault)) found.after = left->theft;
    if (found.after && found.after->compromises() <= theft.compromises() &&
        found.after->notice_s() <= theft.notice_s())
      found = {};
    found.fix.moves_tried = static_cast<unsigned>(tried_.size());
    return found;
  }

 private:
  struct State {
    v1::Scenario design;
    TrustCounts counts;
    TrustFix fix = {};
    std::vector<std::size_t> rows = {};  // of its remedies, in the table of moves
  };

  const Attack* smallest_attack(const std::string& vault) const {
    const auto found = std::ranges::find_if(now_.counts.attacks, [&](const Attack& one) {
      return std::ranges::contains(one.theft.vaults(), vault);
    });
    return found == now_.counts.attacks.end() ? nullptr : &*found;
  }

  // A move may only make another set the smallest, so steps are kept when the count has risen.
  void raise_vault(const std::string& vault, unsigned goal) {
    constexpr unsigned kSpareSteps = 24;
    constexpr unsigned kMostVotesAdded = 100;  // a step may add only one
    State kept = now_;
    for (unsigned step = 0; step < kSpareSteps + std::min(goal, kMostVotesAdded); ++step) {
      const Attack* attack = smallest_attack(vault);
      if (attack == nullptr || attack->theft.compromises() >= goal) break;
      std::optional<State> next = best_step(*attack, vault, false);
      if (!next) break;
      now_ = *std::move(next);
      if (known_count(now_.counts, vault) > known_count(kept.counts, vault)) kept = now_;
    }
    now_ = std::move(kept);
  }

  void add_timelocks(const std::string& vault) {
    constexpr int kMostTimelocks = 4;
    const double exit_time = now_.design.components().at(vault).funds().exit_time();
    for (int added = 0; added < kMostTimelocks; ++added) {
      std::optional<State> next;
      for (const Attack& attack : now_.counts.attacks) {
        if (!next && attack.theft.notice_s() <= exit_time &&
            std::ranges::contains(attack.theft.vaults(), vault))
          next = best_step(attack, vault, true);
      }
      if (!next) return;
      now_ = *std::move(next);
    }
  }

  // Of the timelocks, or of the other moves: the one after which the vault's count is highest.
  std::optional<State> best_step(const Attack& attack, const std::string& vault, bool is_timelock) {
    std::optional<State> best;
    const v1::Finding finding = finding_of_attack(now_.design, attack);
    if (finding.is_inherent()) return best;
    for (const Move& move : applicable_moves(now_.design, finding)) {
      v1::Remedy remedy = remedy_of(now_.design, move);
      if ((remedy.move() == "timelock") != is_timelock || remedy.changes().empty()) continue;
      if (budget_ != nullptr && !budget_->allows_more()) return std::nullopt;
      if (budget_ != nullptr) budget_->spend(work_of_count(now_.design));
      tried_.insert(move_key(now_.design, move));
      std::vector<std::string> changes;
      for (const v1::Change& change : remedy.changes()) changes.push_back(as_override(change));
      TrustFix fix = now_.fix;
      fix.overrides = merged_overrides(fix.overrides, changes);
      Result<v1::Scenario> design = load_(fix.overrides);
      if (!design) continue;
      TrustCounts counts = count_compromises(*design, without_);
      if (best && known_count(counts, vault) <= known_count(best->counts, vault)) continue;
      // A larger step replaces the earlier one.
      std::vector<std::size_t> rows = now_.rows;
      for (auto index = std::ssize(rows) - 1; index >= 0; --index) {
        const auto earlier = fix.remedies.begin() + index;
        if (earlier->component() != move.component || *(rows.begin() + index) != move.row) continue;
        fix.remedies.erase(earlier);
        rows.erase(rows.begin() + index);
      }
      rows.push_back(move.row);
      remedy.set_is_proved(true);
      fix.remedies.push_back(std::move(remedy));
      best = State{*std::move(design), std::move(counts), std::move(fix), std::move(rows)};
    }
    return best;
  }

  const DesignLoader& load_;
  const std::vector<std::string>& without_;
  WorkBudget* budget_;
  State now_;
  std::set<MoveKey> tried_;
};

bool is_same_theft(const v1::Theft& one, const v1::Theft& other) {
  return one.compromises() == other.compromises() && one.at_least() == other.at_least() &&
         one.amount() == other.amount() && one.notice_s() == other.notice_s() &&
         std::ranges::equal(one.vaults(), other.vaults()) &&
         std::ranges::equal(one.absent_teams(), other.absent_teams());
}

}  // namespace

TheftFix fix_of_theft(const v1::Scenario& design, const v1::Finding& finding,
                      const DesignLoader& load, const std::vector<std::string>& without,
                      WorkBudget* budget) {
  return CountRaiser(design, load, without, budget).raise_once(finding.theft());
}

TrustFix raise_counts(const v1::Scenario& design, const DesignLoader& load,
                      const std::vector<std::string>& without, WorkBudget* budget) {
  return CountRaiser(design, load, without, budget).raise();
}

void add_theft_outcomes(const v1::SearchReport& before, const v1::SearchReport& after,
                        v1::Fix& fix) {
  std::vector<v1::FixOutcome> outcomes;
  for (const v1::Finding& old : before.findings()) {
    if (!old.has_theft() || old.is_inherent()) continue;
    const std::string& vault = old.theft().vaults(0);
    const auto likeness = [&](const v1::Finding& one) {
      if (!std::ranges::contains(one.theft().vaults(), vault))
        return std::tuple(false, false, false, 0.0);
      const auto& path = one.theft().path();
      return std::tuple(true, std::ranges::contains(path, *old.theft().path().rbegin()),
                        one.id() == old.id(), -static_cast<double>(one.theft().compromises()));
    };
    const auto now = std::ranges::max_element(after.findings(), {}, likeness);
    v1::FixOutcome outcome;
    outcome.set_title("theft from " + vault);
    *outcome.mutable_before() = old.harm();
    if (now == after.findings().end() || !std::get<0>(likeness(*now))) {
      outcome.mutable_after()->set_text("No known set of compromises takes the funds.");
    } else if (is_same_theft(now->theft(), old.theft())) {
      continue;
    } else {
      *outcome.mutable_after() = now->harm();
    }
    outcomes.push_back(std::move(outcome));
  }
  for (const v1::VaultCount& count : after.vaults()) {
    const v1::VaultCount* old = count_of(before, count.vault());
    if (old == nullptr || (count.honest_delay_s() <= old->honest_delay_s() &&
                           count.freeze().at_most() >= old->freeze().at_most()))
      continue;
    v1::FixOutcome& outcome = outcomes.emplace_back();
    outcome.set_title("releases from " + count.vault());
    outcome.set_is_side_effect(true);
    outcome.mutable_before()->set_text(freeze_text(*old));
    outcome.mutable_after()->set_text(freeze_text(count));
  }
  outcomes.insert(outcomes.end(), fix.outcomes().begin(), fix.outcomes().end());
  fix.mutable_outcomes()->Assign(outcomes.begin(), outcomes.end());
}

bool lowers_a_count(const v1::Scenario& before, const v1::Scenario& after) {
  const TrustCounts old = count_compromises(before);
  const TrustCounts now = count_compromises(after);
  return std::ranges::any_of(old.vaults, [&](const v1::VaultCount& count) {
    return known_count(now, count.vault()) < known_count(old, count.vault());
  });
}

std::vector<std::string> merged_overrides(std::vector<std::string> earlier,
                                          const std::vector<std::string>& later) {
  for (const std::string& change : later) {
    const std::string path = change.substr(0, change.find('='));
    std::erase_if(earlier, [&](const std::string& one) {
      return one.starts_with(path + "=") || one.starts_with(path + ".");
    });
    earlier.push_back(change);
  }
  return earlier;
}

}  // namespace chokepoint::sim
