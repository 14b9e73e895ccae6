// Moves for members that must agree: signers, verifiers and providers of answers.
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <string>

#include "analysis/design/failures/redundancy.h"
#include "analysis/design/remedies/move.h"
#include "analysis/design/trust/counts.h"
#include "analysis/judge/harm.h"
#include "analysis/judge/record/reading.h"

namespace chokepoint::sim::move_rules {
namespace {

unsigned voter_count(const v1::Component& spec) {
  return static_cast<unsigned>(std::ranges::count(spec.members(), false, &v1::Party::required));
}

// Weights are stakes, which a design cannot choose.
bool has_equal_votes(const v1::Component& spec) {
  return !spec.members().empty() && !spec.members(0).has_share();
}

bool releases_funds(const MoveSite& site) {
  return std::ranges::any_of(site.scenario.components(), [&](const auto& entry) {
    return entry.second.funds().released_by() == site.name;
  });
}

bool is_on_theft_path(const MoveSite& site, const std::string& name) {
  return site.symptoms.theft != nullptr && std::ranges::contains(site.symptoms.theft->path(), name);
}

// One of its members is enough, and that is a multisig which the theft goes through.
bool only_relays(const MoveSite& site) {
  return site.symptoms.lying.count(site.name) == 1 &&
         std::ranges::any_of(site.spec.members(), [&](const v1::Party& member) {
           return site.symptoms.lying.contains(member.name());
         });
}

// Members that lie together, or that trust a source that lies.
unsigned deceived_members(const MoveSite& site) {
  const auto& lying = site.symptoms.lying;
  std::size_t count = lying.count(site.name);
  if (site.symptoms.theft != nullptr) return static_cast<unsigned>(count);
  for (const v1::Party& member : site.spec.members()) {
    const std::string& source = member.needs().empty() ? member.name() : member.needs();
    if (!lying.contains(source)) continue;
    const auto sharing = std::ranges::count(site.spec.members(), source, &v1::Party::needs);
    count = std::max({count, std::size_t{1}, static_cast<std::size_t>(sharing)});
  }
  return static_cast<unsigned>(count);
}

// The smallest step, because with each further vote, fewer lost keys freeze the funds. A single key
// adds at most one compromise, so all that the vault's objective still demands are one step.
unsigned votes_against(const v1::Theft& theft, const MoveSite& site, unsigned deceived) {
  const unsigned demanded = demanded_compromises(site.scenario, theft);
  const bool has_groups = std::ranges::any_of(site.spec.members(), [&](const v1::Party& member) {
    const auto found = site.scenario.components().find(member.name());
    return found != site.scenario.components().end() && !found->second.members().empty();
  });
  if (has_groups || demanded <= theft.compromises() || theft.compromises() < deceived)
    return deceived + 1;
  const unsigned enough = deceived + demanded - theft.compromises();
  // Other moves may be better than many new members.
  return enough < voter_count(site.spec) ? enough : deceived + 1;
}

Proposal require_votes(const MoveSite& site, unsigned needed) {
  const unsigned voters = voter_count(site.spec);
  const unsigned count = std::max(voters, needed + 1);  // one may be absent
  const std::string added =
      count == voters
          ? ""
          : fmt::format(": add {} with independent keys, software and sources", count - voters);
  return {.text = fmt::format("Require {} of {} members of {}{}.", needed, count, site.name, added),
          .apply = [name = site.name, needed, count](DesignEdit& edit) {
            v1::Component& spec = edit.component(name);
            set_quorum_size(spec, std::max(needed, quorum_size(spec.quorum(), voter_count(spec))));
            for (int number = 1; voter_count(spec) < count; ++number) {
              const std::string member =
                  unused_name(edit.base(), fmt::format("{}-key-{}", name, number));
              if (std::ranges::contains(spec.members(), member, &v1::Party::name)) continue;
              spec.add_members()->set_name(member);
            }
          }};
}

}  // namespace

std::optional<Proposal> verify_answers(const MoveSite& site) {
  std::set<std::string> sources;
  for (const v1::Party& member : site.spec.members()) {
    // Members that ask a quorum have nothing better to check it against.
    if (!member.verified() && is_on_theft_path(site, member.needs()) &&
        !site.symptoms.lying.contains(member.needs()))
      sources.insert(member.needs());
  }
  for (const v1::Need& need : site.spec.needs()) {
    if (!site.spec.members().empty() && !need.verified() && is_on_theft_path(site, need.name()))
      sources.insert(need.name());
  }
  if (sources.empty()) return std::nullopt;
  return Proposal{
      .text = fmt::format(
          "Let the members of {} check the answers of {} independently before they approve.",
          site.name, short_list({sources.begin(), sources.end()})),
      .apply = [name = site.name, sources](DesignEdit& edit) {
        for (v1::Party& member : *edit.component(name).mutable_members())
          member.set_verified(member.verified() || sources.contains(member.needs()));
        for (v1::Need& need : *edit.component(name).mutable_needs())
          need.set_verified(need.verified() || sources.contains(need.name()));
      }};
}

std::optional<Proposal> add_approvers(const MoveSite& site) {
  if (site.symptoms.theft == nullptr || !site.symptoms.lying.empty() || !site.spec.has_funds())
    return std::nullopt;
  return Proposal{
      .text = fmt::format("Can a quorum of independent 'members' decide about {}?", site.name)};
}

std::optional<Proposal> raise_quorum(const MoveSite& site) {
  const unsigned deceived = deceived_members(site);
  if (deceived == 0 || !has_equal_votes(site.spec) || only_relays(site)) return std::nullopt;
  const unsigned voters = voter_count(site.spec);
  const unsigned needed = site.symptoms.theft != nullptr
                              ? votes_against(*site.symptoms.theft, site, deceived)
                              : std::max(deceived + 1, voters / 2 + 1);
  if (needed <= quorum_size(site.spec.quorum(), voters)) return std::nullopt;
  return require_votes(site, needed);
}

std::optional<Proposal> fail_closed(const MoveSite& site) {
  if (!site.spec.quorum().shrinks() || deceived_members(site) == 0) return std::nullopt;
  return Proposal{
      .text = fmt::format("Keep the full quorum of {} when members do not answer.", site.name),
      .apply = [name = site.name](DesignEdit& edit) {
        edit.component(name).mutable_quorum()->set_shrinks(false);
      }};
}

std::optional<Proposal> add_member(const MoveSite& site) {
  if (!has_equal_votes(site.spec) || site.symptoms.loses_money) return std::nullopt;
  const unsigned needed = quorum_size(site.spec.quorum(), voter_count(site.spec));
  const bool loses_member = site.symptoms.lost_part.contains(site.name) ||
                            site.symptoms.lying.contains(site.name) ||
                            std::ranges::any_of(site.spec.members(), [&](const v1::Party& member) {
                              return site.symptoms.affected.contains(member.name()) ||
                                     site.symptoms.affected.contains(member.needs());
                            });
  if (!loses_member || needed < voter_count(site.spec)) return std::nullopt;
  return require_votes(site, releases_funds(site) ? std::max(2U, needed) : needed);
}

std::optional<Proposal> timelock(const MoveSite& site) {
  constexpr double kDay = 24 * 3600;
  const v1::Theft* theft = site.symptoms.theft;
  if (theft == nullptr || site.spec.members().empty()) return std::nullopt;
  const v1::Funds& funds = site.scenario.components().at(theft->vaults(0)).funds();
  const bool releases = funds.released_by() == site.name;
  if (!releases && !std::ranges::contains(funds.controlled_by(), site.name)) return std::nullopt;
  const bool is_watched = std::ranges::any_of(site.scenario.teams(), [&](const auto& team) {
    return std::ranges::any_of(team.second.runbook(),
                               [&](const auto& step) { return step.second.pause() == site.name; });
  });
  // Owners cannot outrun a timelock that holds back their own releases.
  const double wanted = kDay + (releases ? 0 : theft->exit_time_s());
  if (theft->notice_s() >= wanted) {
    if (!theft->absent_teams().empty()) return std::nullopt;
    return Proposal{
        .text = fmt::format("Who watches the proposals of {}, and can cancel them with other keys? "
                            "State 'cancelled_by' and a team.",
                            site.name)};
  }
  const double delay = site.spec.timelock() + wanted - theft->notice_s();
  return Proposal{
      .text = fmt::format("Give {} a timelock of at least {}, {}.{}", site.name,
                          findings::length_of(delay),
                          is_watched ? "so that your team can cancel false proposals"
                                     : "and have a team cancel false proposals within 3 h",
                          releases ? " Honest releases then wait too." : ""),
      .apply = [name = site.name, is_watched, delay](DesignEdit& edit) {
        if (edit.component(name).timelock() < delay) edit.component(name).set_timelock(delay);
        if (is_watched) return;
        const Yaml cancel = Yaml::map({{"takes", "1h"}, {"pause", name}});
        edit.add("teams", unused_name(edit.base(), name + "-guardians"),
                 Yaml::map({{"watches", Yaml::map({{"pending", name}})},
                            {"detection", "2h"},
                            {"runbook", Yaml::map({{"cancel", cancel}})}}));
      }};
}

}  // namespace chokepoint::sim::move_rules
