#include "import/control/graph.h"

#include <algorithm>
#include <utility>

#include "import/control/accounts.h"

namespace chokepoint::import::control {
namespace {

PartyIds distinct(const PartyIds& parties) {
  PartyIds result;
  std::set<PartyId> seen = {kNobody};
  for (const PartyId party : parties) {
    if (seen.insert(party).second) result.push_back(party);
  }
  return result;
}

}  // namespace

Graph::Graph() : parties_({{.label = {.name = "nobody"}}, {.label = {.name = "anyone"}}}) {}

PartyId Graph::add(const std::string& identity, Party party) {
  PartyIds members = party.members;
  std::ranges::sort(members);
  const auto [entry, is_new] = known_.try_emplace(
      {party.kind, identity, party.threshold, std::move(members), party.delay_s}, parties_.size());
  if (is_new) parties_.push_back(std::move(party));
  return entry->second;
}

PartyId Graph::key(const std::string& address) {
  const std::string end = address.substr(address.size() - std::min<std::size_t>(address.size(), 6));
  return add(address, {.label = {.name = "key-" + short_address(address), .suffix = end}});
}

PartyId Graph::unknown(const std::string& identity, const Label& label, const std::string& reason,
                       const std::string& question, PartyId other) {
  if (other != kNobody) other = as_components({other}).front();
  return add(identity, {.kind = Party::Kind::unknown,
                        .label = label,
                        .doubts = {{"<self> is unresolved: " + reason, question, other}}});
}

PartyId Graph::quorum(const std::string& identity, const Label& label, std::size_t threshold,
                      const PartyIds& members, double delay_s) {
  PartyIds seats;
  std::map<PartyId, int> counts;
  for (const PartyId member : members) {
    if (member == kNobody) continue;
    if (member == kAnyone) {
      if (threshold > 0) --threshold;
    } else if (const int count = ++counts[member]; count == 1) {
      seats.push_back(member);
    } else {  // a list of members has each name once
      Label seat = label;
      seat.name += "-seat";
      seats.push_back(quorum("seat " + std::to_string(count), seat, 1, {member}));
    }
  }
  if (threshold == 0) return kAnyone;
  if (threshold > seats.size()) return kNobody;
  return add(identity, {.kind = Party::Kind::quorum,
                        .label = label,
                        .threshold = threshold,
                        .members = std::move(seats),
                        .delay_s = delay_s});
}

PartyId Graph::any_of(const std::string& identity, const Label& label, const PartyIds& members,
                      double delay_s) {
  const PartyIds ways = distinct(members);
  return ways.size() == 1 && delay_s == 0 ? ways.front()
                                          : quorum(identity, label, 1, ways, delay_s);
}

PartyId Graph::all_of(const std::string& identity, const Label& label, const PartyIds& members) {
  if (std::ranges::contains(members, kNobody)) return kNobody;
  PartyIds needed = distinct(members);
  std::erase(needed, kAnyone);
  return needed.size() == 1 ? needed.front() : quorum(identity, label, needed.size(), needed);
}

PartyIds Graph::as_components(const PartyIds& parties) {
  PartyIds components = distinct(parties);
  for (PartyId& party : components) {
    if (parties_[party].kind != Party::Kind::key) continue;
    Label label = parties_[party].label;
    label.name = party == kAnyone ? "no-approval" : "account" + label.name.substr(3);
    party = add("account", {.kind = Party::Kind::quorum,
                            .label = std::move(label),
                            .threshold = 1,
                            .members = {party}});
  }
  return components;
}

PartyId Graph::add_vault(const Label& label, const Powers& powers) {
  const PartyIds approvers = as_components({powers.released_by});
  Party vault{.kind = Party::Kind::vault,
              .label = label,
              .powers = {approvers.empty() ? kNobody : approvers.front(),
                         as_components(powers.controlled_by), as_components(powers.paused_by)}};
  parties_.push_back(std::move(vault));
  return parties_.size() - 1;
}

void Graph::set_cancellers(PartyId timelock, const PartyIds& cancellers) {
  PartyIds components = as_components(cancellers);
  parties_[timelock].cancelled_by = std::move(components);
}

void Graph::add_doubt(PartyId party, Doubt doubt) {
  std::vector<Doubt>& doubts = parties_[party].doubts;
  if (!std::ranges::contains(doubts, doubt)) doubts.push_back(std::move(doubt));
}

}  // namespace chokepoint::import::control
