// Names the parties of a graph, and writes them as components.
#include <re2/re2.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "import/control/graph.h"
#include "scenarios/model/quantity.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::import::control {
namespace {

using Names = std::map<PartyId, std::string>;

constexpr double kLongestDelay = 732 * 86400.0;  // the longest run

// The vaults first, then all that they refer to.
PartyIds used_parties(const Graph& graph) {
  PartyIds used;
  std::set<PartyId> seen = {kNobody};
  const auto add = [&](const PartyIds& parties) {
    for (const PartyId party : parties) {
      if (seen.insert(party).second) used.push_back(party);
    }
  };
  for (PartyId id = 0; id < graph.parties().size(); ++id) {
    if (graph.parties()[id].kind == Party::Kind::vault) add({id});
  }
  std::size_t next = 0;
  while (next < used.size()) {
    const Party& party = graph.parties()[used[next++]];
    add(party.members);
    add(party.cancelled_by);
    add({party.powers.released_by});
    add(party.powers.controlled_by);
    add(party.powers.paused_by);
    for (const Doubt& doubt : party.doubts) add({doubt.other});
  }
  return used;
}

// From the shortest to the longest.
std::array<std::string, 3> possible_names(const Party& party, bool has_projects) {
  const Label& label = party.label;
  const std::string name = plain_name(label.name);
  const std::string project = plain_name(label.project);
  const bool can_add_project =
      has_projects && !label.project.empty() && !(name + "-").starts_with(project + "-");
  const std::string whole = can_add_project ? plain_name(project + "-" + name) : name;
  return {party.kind == Party::Kind::vault ? whole : name, whole,
          plain_name(whole.substr(0, 48) + "-" + label.suffix)};
}

Names names_of(const Graph& graph, const PartyIds& used, bool has_projects, const Facts& facts) {
  std::map<std::string, std::set<PartyId>> claims;
  for (const PartyId id : used) {
    for (const std::string& name : possible_names(graph.parties()[id], has_projects))
      claims[name].insert(id);
  }
  Names names;
  std::set<std::string> taken = facts.places;
  for (const auto& [name, component] : facts.components) taken.insert(name);
  for (const auto& [name, journey] : facts.journeys) taken.insert(name);
  for (const PartyId id : used) {
    const auto possible = possible_names(graph.parties()[id], has_projects);
    const auto own = std::ranges::find_if(possible, [&](const std::string& name) {
      return claims.at(name).size() == 1 && !taken.contains(name);
    });
    std::string name = own == possible.end() ? possible.back() : *own;
    for (int number = 2; !taken.insert(name).second; ++number)
      name = possible.back() + "-" + std::to_string(number);
    names[id] = std::move(name);
  }
  return names;
}

Fields fields_of(PartyId id, const Party& party, const Names& names) {
  Fields fields;
  const auto set = [&](const char* field, std::string value) {
    fields[field] = {std::move(value), Witness::configured};
  };
  const auto set_list = [&](const char* field, const PartyIds& parties) {
    Yaml list = Yaml::list();
    for (const PartyId one : parties) list.add(names.at(one));
    if (!parties.empty()) set(field, list.line());
  };
  if (party.kind == Party::Kind::unknown) fields["type"] = {"external"};
  if (party.threshold > 0) set("quorum", std::to_string(party.threshold));
  set_list("members", party.members);
  if (party.delay_s > 0) {
    set("timelock", format_duration(std::min(party.delay_s, kLongestDelay)));
    set_list("cancelled_by", party.cancelled_by.empty() ? PartyIds{id} : party.cancelled_by);
  }
  if (party.powers.released_by != kNobody)
    set("funds.released_by", yaml_scalar(names.at(party.powers.released_by)));
  set_list("funds.controlled_by", party.powers.controlled_by);
  set_list("funds.paused_by", party.powers.paused_by);
  return fields;
}

Assumption assumption_of(PartyId id, const Doubt& doubt, const Names& names) {
  const auto with_names = [&](std::string sentence) {
    static const RE2 kSelf("<self>");
    static const RE2 kOther("<other>");
    RE2::GlobalReplace(&sentence, kSelf, names.at(id));
    if (doubt.other != kNobody) RE2::GlobalReplace(&sentence, kOther, names.at(doubt.other));
    return sentence;
  };
  return {.text = with_names(doubt.text),
          .about = {names.at(id)},
          .topic = doubt.may_be_harmless ? v1::TOPIC_UNREAD : v1::TOPIC_CONTROL,
          .if_wrong = doubt.may_be_harmless ? v1::IF_WRONG_EITHER : v1::IF_WRONG_UNSPECIFIED,
          .question = with_names(doubt.question)};
}

}  // namespace

std::string dashed_name(std::string_view name) {
  static const RE2 kAfterSmall("([a-z0-9])([A-Z])");
  static const RE2 kAfterCapitals("([A-Z]{2})([A-Z][a-z]{2})");
  std::string dashed(name);
  RE2::GlobalReplace(&dashed, kAfterSmall, "\\1-\\2");
  RE2::GlobalReplace(&dashed, kAfterCapitals, "\\1-\\2");
  return plain_name(dashed);
}

void add_parties(const Graph& graph, bool has_projects, Facts& facts) {
  const PartyIds used = used_parties(graph);
  const Names names = names_of(graph, used, has_projects, facts);
  std::string some_key;
  for (const PartyId id : used) {
    const Party& party = graph.parties()[id];
    if (party.kind == Party::Kind::key) {
      if (some_key.empty() && id != kAnyone) some_key = names.at(id);
      continue;
    }
    facts.parties[names.at(id)] = {fields_of(id, party, names), party.label.origin};
    for (const Doubt& doubt : party.doubts)
      facts.assumptions.push_back(assumption_of(id, doubt, names));
  }
  facts.notes.insert(facts.notes.end(), graph.notes().begin(), graph.notes().end());
  if (some_key.empty()) return;
  facts.notes.push_back(
      "each address is taken for a separate person; to say who or what stands behind one, add "
      "components to a draft, such as `" +
      some_key + ": {needs: alice}` and `alice: {}`");
}

}  // namespace chokepoint::import::control
