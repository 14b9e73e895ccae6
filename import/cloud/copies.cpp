#include "import/cloud/copies.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/split.h"
#include "import/cloud/lines.h"
#include "import/cloud/naming.h"
#include "import/cloud/pattern.h"
#include "scenarios/model/origins.h"

namespace chokepoint::import::cloud {
namespace {

// The clusters of its global database, which may be in other files.
Ids global_members(const Topology& topology, const Node& node) {
  const ResourceGraph& graph = topology.graph;
  const std::string_view name = graph[node.members.front()].value("globalclusteridentifier");
  if (name.empty()) return graph.follow(node.members, relation("global_members")).ids;
  Ids members;
  for (const Node& other : topology.nodes) {
    const Id id = other.members.front();
    if (graph[id].value("globalclusteridentifier") == name) members.push_back(id);
  }
  return members;
}

// In a global database, only the primary cluster has a master user.
std::vector<Target> primaries_of(const Topology& topology, const Node& node) {
  const ResourceGraph& graph = topology.graph;
  Reached sources = graph.follow(node.members, relation("replicates"));
  if (sources.ids.empty() && !graph[node.members.front()].satisfies("masterusername")) {
    sources.ids = global_members(topology, node);
    std::erase_if(sources.ids, [&](Id id) { return !graph[id].satisfies("masterusername"); });
  }
  std::vector<Target> primaries = topology.targets(sources);
  std::erase_if(primaries, [&](const Target& one) { return one.node == &node; });
  return primaries;
}

// A read replica takes over only when somebody promotes it. Until then, the writes of another
// region need the primary.
void connect_replica(Topology& topology, Node& replica, Node& primary, const Lines& lines) {
  if (replica.zones.empty()) return;
  replica.component.omitted[kReplicaOfLine + primary.name] = lines;
  const Fact standby{Standby{.in = {{*replica.zones.rbegin()}}},
                     replica.component.fields.at("in").witness, 0,
                     meaning(lines, "a read replica, which somebody must promote")};
  const bool is_standby = primary.component.fields.try_emplace("standby", standby).second;
  // What would make the takeover automatic still decides.
  if (auto omitted = primary.component.omitted.extract("standby"); is_standby && !omitted.empty()) {
    Lines& own = primary.component.fields["standby"].lines;
    append_lines(omitted.mapped(), own);
    own = std::move(omitted.mapped());
  }
  if (replica.region() == primary.region() || !topology.connect(replica, primary, true, lines))
    return;
  topology.assume(
      {fmt::format("{} is a read replica, so its callers are assumed to need {} for writes{}",
                   replica.name, primary.name,
                   is_standby ? " until a team promotes it" : "; its promotion is not simulated"),
       {replica.name + "/" + primary.name},
       v1::TOPIC_CALLS,
       v1::IF_WRONG_BETTER,
       fmt::format("Do the callers of {} only read? Then remove its need for {}.", replica.name,
                   primary.name)});
}

void report_missing_primary(Topology& topology, const Node& node) {
  const Ids members = global_members(topology, node);
  const bool is_open = members.size() > 1 && std::ranges::all_of(members, [&](Id id) {
                         const Node* member = topology.node_of(id);
                         return member == nullptr || primaries_of(topology, *member).empty();
                       });
  if (!is_open && !node.kind.is("read_replica")) return;
  topology.assume(
      {fmt::format("the files do not show the primary of {}, so it is assumed to take "
                   "writes",
                   node.name),
       {node.name},
       v1::TOPIC_PLACEMENT,
       v1::IF_WRONG_WORSE,
       fmt::format("Which database takes the writes for {}? Add it to its 'needs'.", node.name)});
}

void report_twins(Topology& topology, const Node& node) {
  if (node.members.size() < 2 || !node.kind.is("pooled") ||
      !topology.graph.follow(node.members, relation("pools")).ids.empty()) {
    return;
  }
  std::vector<std::string> addresses;
  for (const Id id : node.members)
    addresses.push_back(without_keys(topology.graph[id].origin.resource));
  topology.assume({fmt::format("the servers of {} ({}) are assumed to be interchangeable; if they "
                               "elect a leader, add 'quorum: majority'",
                               node.name, listed(addresses)),
                   {node.name},
                   v1::TOPIC_REPLICAS,
                   v1::IF_WRONG_WORSE,
                   fmt::format("Can each server of {} do the work alone? If they elect a leader, "
                               "add 'quorum: majority'.",
                               node.name)});
}

// Some pairs fail over in their application or their clients, which only their names show.
void report_named_standbys(Topology& topology) {
  std::map<std::string, std::vector<const Node*>> by_stem;
  std::set<std::string> with_standby;
  for (const Node& node : topology.nodes) {
    if (node.is_dropped || !node.kind.is_zonal() || node.component.cloud.is_auxiliary) continue;
    std::string stem(node.kind.get("service"));
    bool is_standby = false;
    for (const std::string_view word : split(node.name, "-")) {
      const bool names_standby = matches(pattern("standbys"), word);
      is_standby |= names_standby;
      if (!names_standby && !matches("primary|active", word)) stem += fmt::format(" {}", word);
    }
    by_stem[stem].push_back(&node);
    if (is_standby) with_standby.insert(stem);
  }
  for (const std::string& stem : with_standby) {
    const std::vector<const Node*>& pair = by_stem[stem];
    if (pair.size() != 2 || pair[0]->region() != pair[1]->region()) continue;
    const std::string& one = pair[0]->name;
    const std::string& other = pair[1]->name;
    topology.assume(
        {fmt::format("{} and {} are assumed not to take over from each other", one, other),
         {one, other},
         v1::TOPIC_REPLICAS,
         v1::IF_WRONG_BETTER,
         fmt::format("Do {} and {} take over from each other? Then make them one "
                     "component with a 'standby'.",
                     one, other)});
  }
}

void move_call(Topology& topology, Node& caller, Node& from, Node& to) {
  auto call = caller.component.calls.extract(from.name);
  if (call.empty()) return;
  call.key() = to.name;
  caller.component.calls.insert(std::move(call));
  std::ranges::replace(caller.callees, &from, &to);
  std::erase(from.callers, &caller);
  to.callers.push_back(&caller);
  for (Assumption& one : topology.assumptions)
    std::ranges::replace(one.about, caller.name + "/" + from.name, caller.name + "/" + to.name);
}

// A client calls the table in its own region, and does not move to another by itself.
void split_global_table(Topology& topology, Node& table) {
  const Id id = table.members.front();
  const std::string provider = table.kind.provider() + "/";
  std::map<std::string, Node*> copies;  // by region
  for (const auto value : topology.graph[id].values(table.kind.get("copies")))
    copies[provider + region_in(value, table.kind.provider())];
  for (const Id copy : topology.graph.follow({id}, table.kind["copies_from"]).ids)
    copies[topology.geography.region_of(copy)];
  if (copies.empty()) return;
  for (Node* caller : std::vector(table.callers)) {
    const std::string& region = caller->region();
    if (region == table.region() || !copies.contains(region)) continue;
    Node*& copy = copies[region];
    if (copy == nullptr) {
      copy = &topology.add_node(table.kind, id, table.name + "-" + region.substr(provider.size()));
      copy->zones = {region};
      copy->component.cloud.region = region;
      copy->component.fields["in"] = {NameList{{region}}, Witness::configured};
    }
    move_call(topology, *caller, table, *copy);
  }
  topology.assume({fmt::format("{} is a global table; each caller is assumed to use only the copy "
                               "in its own region",
                               table.name),
                   {table.name},
                   v1::TOPIC_REMARK});
}

}  // namespace

void drop_rehearsals(Topology& topology) {
  std::set<std::string> productive;
  std::vector<std::pair<Node*, std::string>> rehearsals;
  for (Node& node : topology.nodes) {
    std::string stem(node.kind.get("service"));
    bool is_rehearsal = false;
    bool is_production = false;
    const std::string name = readable_name(topology.graph[node.members.front()].name);
    for (const std::string_view word : split(name, "-")) {
      if (matches(pattern("rehearsals"), word)) {
        is_rehearsal = true;
      } else if (matches("prod|production|prd|mainnet", word)) {
        is_production = true;
      } else {
        stem += fmt::format(" {}", word);
      }
    }
    if (is_rehearsal && !is_production) rehearsals.emplace_back(&node, stem);
    if (is_production && !is_rehearsal) productive.insert(stem);
  }
  // A server that stays refers to it, so it is in use, whatever its name.
  const auto is_named_by_server = [&](const Node& store) {
    const auto names_it = [&](Id part) {
      return std::ranges::any_of(topology.graph[part].links, [&](const Link& link) {
        return link.evidence == Evidence::exact && std::ranges::contains(store.members, link.other);
      });
    };
    return store.kind.role() != Role::compute &&
           std::ranges::any_of(topology.nodes, [&](const Node& other) {
             const bool goes_too = std::ranges::any_of(
                 rehearsals, [&](const auto& one) { return one.first == &other; });
             return !goes_too && other.kind.role() == Role::compute &&
                    std::ranges::any_of(other.parts, names_it);
           });
  };
  std::vector<std::string> names;
  for (const auto& [node, stem] : rehearsals) {
    if (!productive.contains(stem) || is_named_by_server(*node)) continue;
    node->is_dropped = true;
    names.push_back(node->name);
  }
  if (names.empty()) return;
  topology.assume({.text = "left out, because they have a twin for production: " + listed(names),
                   .topic = v1::TOPIC_REMARK});
}

void connect_copies(Topology& topology) {
  report_named_standbys(topology);
  for (Node* node : topology.from_users_inwards()) {
    report_twins(topology, *node);
    if (node->kind.role() != Role::store) continue;
    const std::vector<Target> primaries = primaries_of(topology, *node);
    for (const Target& primary : primaries)
      connect_replica(topology, *node, *primary.node, primary.lines);
    if (primaries.empty()) report_missing_primary(topology, *node);
    split_global_table(topology, *node);
  }
}

}  // namespace chokepoint::import::cloud
