#include "analysis/search/words/theft_words.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "analysis/judge/harm.h"
#include "analysis/judge/record/reading.h"
#include "analysis/play/words/titles.h"

namespace chokepoint::sim {
namespace {

std::string target_list(const v1::SmallestSet& set) {
  std::vector<std::string> names;
  for (const v1::Candidate& one : set.failures()) names.push_back(one.name());
  return short_list(names, 2);
}

std::string loot_text(const v1::Theft& theft, const std::string& currency) {
  if (theft.has_amount()) return findings::reading(theft.amount(), v1::UNIT_MONEY, currency);
  return theft.vaults_size() == 1 ? "the funds"
                                  : fmt::format("the funds of {} vaults", theft.vaults_size());
}

std::string notice_text(const v1::Theft& theft) {
  if (theft.notice_s() <= 0) return "without notice";
  return "after " + findings::length_of(theft.notice_s()) + " of notice";
}

void add_timelock_causes(const v1::Scenario& scenario, const Attack& attack,
                         std::vector<std::string>& causes) {
  const v1::Theft& theft = attack.theft;
  if (theft.notice_s() <= 0) {
    if (!attack.lying_members.empty())
      causes.emplace_back("there is no timelock that would give time to react");
    return;
  }
  for (const std::string& name : theft.path()) {
    const v1::Component& spec = scenario.components().at(name);
    if (spec.timelock() <= 0 || !theft.absent_teams().empty()) continue;
    const auto is_captured = [&](const std::string& one) {
      return std::ranges::contains(theft.path(), one);
    };
    const bool is_toothless =
        !spec.cancelled_by().empty() && std::ranges::all_of(spec.cancelled_by(), is_captured);
    causes.push_back(is_toothless
                         ? "only the attackers' own quorum can cancel a proposal of " + name
                         : "no team cancels a proposal within the timelock of " + name);
  }
  if (!theft.absent_teams().empty()) causes.emplace_back("only a team's cancellation prevents it");
  if (!theft.has_exit_time_s()) return;
  causes.push_back(fmt::format(
      "owners need {} to leave, so the notice is {}", findings::length_of(theft.exit_time_s()),
      theft.notice_s() > theft.exit_time_s() ? "enough for those who watch" : "too short"));
}

}  // namespace

std::string compromises_text(unsigned at_least, unsigned at_most) {
  if (at_least >= at_most) return fmt::format("{} compromise{}", at_most, at_most == 1 ? "" : "s");
  return at_least <= 1 ? fmt::format("at most {} compromises", at_most)
                       : fmt::format("{} to {} compromises", at_least, at_most);
}

std::string theft_outcome(const v1::Theft& theft, const std::string& currency) {
  return fmt::format("{} {} {}, {}", compromises_text(theft.at_least(), theft.compromises()),
                     theft.compromises() == 1 ? "takes" : "take", loot_text(theft, currency),
                     notice_text(theft));
}

std::vector<std::string> theft_causes(const v1::Scenario& scenario, const Attack& attack) {
  std::vector<std::string> causes = attack.steps;
  const std::string& vault = attack.theft.vaults(0);
  const v1::Funds& funds = scenario.components().at(vault).funds();
  const auto& path = attack.theft.path();
  const bool is_released =
      !attack.takes_control && std::ranges::contains(path, funds.released_by());
  if (is_released && scenario.components().at(funds.released_by()).members().empty())
    causes.push_back(fmt::format("{} releases what {} asks for", vault, funds.released_by()));
  add_timelock_causes(scenario, attack, causes);
  if (!is_released) {
    causes.push_back("that is enough to take control of " +
                     short_list({attack.theft.vaults().begin(), attack.theft.vaults().end()}, 2));
  } else if (funds.limits().has_lifted_in()) {
    causes.push_back("attackers can lift the limits of " + vault);
  } else {
    causes.push_back(funds.has_limits()
                         ? fmt::format("the limits of {} allow this loss in a day", vault)
                         : "there is no limit on withdrawals from " + vault);
  }
  return causes;
}

std::string other_ways_text(const v1::Finding& finding) {
  std::vector<std::string> singles;
  std::vector<std::string> silencing;
  unsigned keys = 0;
  for (const v1::FailureSet& set : finding.alike()) {
    Failures failures(set.failures().begin(), set.failures().end());
    std::erase_if(failures, [](const auto& one) { return one.kind() == kinds::kAbsentTeam; });
    if (failures.back().name() == finding.failures().rbegin()->name() &&
        compromises_in(failures) == finding.theft().compromises())
      continue;  // the same set without teams
    if (compromises_in(failures) > 1) {
      keys = compromises_in(failures);
    } else {
      (failures.size() == 1 ? singles : silencing).push_back(failures.back().name());
    }
  }
  std::vector<std::string> ways;
  if (!singles.empty()) ways.push_back(any_of_list(singles) + " is compromised");
  if (!silencing.empty())
    ways.push_back(any_of_list(silencing, 2) + " is compromised while the other members are down");
  if (keys > 0) ways.push_back(fmt::format("{} keys are compromised", keys));
  return ways.empty() ? "" : fmt::format("{}.", fmt::join(ways, "; or "));
}

std::string freeze_text(const v1::VaultCount& count) {
  std::vector<std::string> parts;
  const auto doubt = [](const v1::SmallestSet& set) {
    return !set.is_confirmed()              ? " (no run shows it)"
           : set.at_least() < set.at_most() ? ", and perhaps fewer do"
                                            : "";
  };
  if (const v1::SmallestSet& set = count.freeze(); set.has_at_most()) {
    parts.push_back(fmt::format("losing {} ({}) stops all releases{}", set.at_most(),
                                target_list(set), doubt(set)));
  }
  if (const v1::SmallestSet& set = count.pause(); set.has_at_most()) {
    parts.push_back(fmt::format("{} can pause {}{}", compromises_text(set.at_most(), set.at_most()),
                                parts.empty() ? "all releases" : "them", doubt(set)));
  }
  if (count.honest_delay_s() > 0)
    parts.push_back("each honest release waits " + findings::length_of(count.honest_delay_s()));
  return parts.empty() ? "" : fmt::format("{}.", fmt::join(parts, "; "));
}

const v1::VaultCount* count_of(const v1::SearchReport& report, const std::string& vault) {
  const auto found = std::ranges::find(report.vaults(), vault, &v1::VaultCount::vault);
  return found == report.vaults().end() ? nullptr : &*found;
}

}  // namespace chokepoint::sim
