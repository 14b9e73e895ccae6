#include "import/cloud/cloud.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "import/cloud/cloudformation.h"
#include "import/cloud/copies.h"
#include "import/cloud/egress.h"
#include "import/cloud/identities.h"
#include "import/cloud/naming.h"
#include "import/cloud/pattern.h"
#include "import/cloud/placement.h"
#include "import/cloud/routing.h"
#include "import/cloud/security_groups.h"
#include "import/cloud/terraform.h"
#include "import/cloud/topology.h"
#include "import/cloud/unread_zones.h"
#include "import/cloud/usage.h"
#include "import/cloud/workloads.h"
#include "scenarios/model/origins.h"

namespace chokepoint::import::cloud {
namespace {

// A resource may be in a state and in its plan, or be a data source of another state. Only its
// first definition stays; the others are emptied, and links to them are redirected.
void remove_duplicates(std::vector<Resource>& resources) {
  std::map<std::string, Id> first;
  std::map<Id, Id> replaced;
  for (const bool is_data : {false, true}) {
    for (Id id = 0; id < resources.size(); ++id) {
      Resource& resource = resources[id];
      if (resource.is_data != is_data) continue;
      const std::string identity(resource.value("arn|dbinstancearn|id"));
      if (identity.empty()) continue;
      const Id original = first.try_emplace(resource.type + " " + identity, id).first->second;
      if (original == id || (!is_data && resources[original].deployment() == resource.deployment()))
        continue;
      replaced[id] = original;
      resource = {};
    }
  }
  for (Resource& resource : resources) {
    for (Link& link : resource.links) {
      if (replaced.contains(link.other)) link.other = replaced[link.other];
    }
  }
}

void report_unknown_types(const ResourceGraph& graph, Facts& facts) {
  std::map<std::string, std::vector<std::string>> by_type;
  for (Id id = 0; id < graph.size(); ++id) {
    const Resource& resource = graph[id];
    if (resource.is_data || resource.type.empty()) continue;
    by_type[resource.type].push_back(without_keys(resource.origin.resource));
  }
  for (auto& [type, addresses] : by_type) {
    if (is_understood(type)) continue;
    const std::string names = listed(std::move(addresses));
    facts
        .add_unread(
            fmt::format("the import does not know the type {}; add a component if requests need {}",
                        type, names),
            fmt::format("Do requests need {}? Its type is not read.", names))
        .title = "the type " + type;
  }
}

void add_caveat(Topology& topology, const Node& node) {
  const Resource& first = topology.graph[node.members.front()];
  if (first.is_data && !first.root.empty() && node.kind.is_zonal()) {
    return topology.assume(
        {fmt::format("the source only looks {} up, so its replicas and zones are assumed",
                     node.name),
         {node.name},
         v1::TOPIC_REPLICAS,
         v1::IF_WRONG_EITHER,
         fmt::format("Which files define {}? Import them too.", node.name)});
  }
  const Json& caveat = node.kind["caveat"];
  if (!caveat.is_object()) return;
  Assumption assumption{node.name + " " + text(at(caveat, "text")), {node.name}, v1::TOPIC_REMARK};
  if (caveat.contains("question")) {
    v1::Topic_Parse(text(at(caveat, "topic")), &assumption.topic);
    v1::IfWrong_Parse(text(at(caveat, "if_wrong")), &assumption.if_wrong);
    assumption.question = fmt::format(fmt::runtime(text(at(caveat, "question"))), node.name);
  }
  // Terraform source asks the sharper question: it names the variable.
  const auto& asked = first.assumptions;
  if (!std::ranges::contains(asked, assumption.topic, &Assumption::topic))
    topology.assume(std::move(assumption));
}

// The number of its subnets decides where it runs, not how often.
void mark_as_guess(v1::Topic topic, bool is_of_subnet, Fields& fields) {
  if (topic != v1::TOPIC_REPLICAS && topic != v1::TOPIC_PLACEMENT) return;
  const auto fact = fields.find(topic == v1::TOPIC_REPLICAS && !is_of_subnet ? "replicas" : "in");
  if (fact != fields.end()) fact->second.witness = Witness::assumed;
}

// What is open about a resource is open about each component that it describes.
void adopt_assumptions(Topology& topology, const Node& node, const std::string& about,
                       Fields& open) {
  const Ids autoscalers = topology.graph.follow(node.members, relation("autoscalers")).ids;
  // A single machine is in one zone, whichever that is.
  const bool is_in_one_zone = node.kind.scope() == Scope::zone && node.members.size() == 1 &&
                              node.kind.get("standby").empty() && node.kind.role() != Role::nat &&
                              node.kind.get("regional_if").empty();
  std::set<std::string> texts;
  for (const Ids* ids : {&node.parts, &node.subnets, &autoscalers}) {
    for (const Id id : *ids) {
      for (const Assumption& assumption : topology.graph[id].assumptions) {
        if (!texts.insert(assumption.text).second) continue;
        Assumption& own = topology.assumptions.emplace_back(assumption);
        own.about = {about};
        mark_as_guess(own.topic, ids == &node.subnets, open);
        if (is_in_one_zone && own.topic == v1::TOPIC_PLACEMENT) own.if_wrong = v1::IF_WRONG_WORSE;
      }
    }
  }
}

// Whether the files only look it up, or repeat its block an unknown number of times.
bool has_open_number(const Topology& topology, const Node& node) {
  return std::ranges::any_of(node.members, [&](Id id) {
    return topology.graph[id].is_data || topology.graph[id].has_open_number;
  });
}

// The instances that were read say nothing about the number and the zones of the others.
void mark_open_number(const Topology& topology, Node& node) {
  if (!node.is_in_zones || !has_open_number(topology, node)) return;
  Component& component = node.component;
  const Resource& first = topology.graph[node.members.front()];
  const bool is_observed = first.root.empty();
  if (!is_observed) component.omitted.erase("standby");
  if (auto omitted = component.omitted.extract("replicas"))
    component.fields["replicas"] = {.value = ReplicaCount{1}, .lines = std::move(omitted.mapped())};
  if (!component.fields.contains("one_of"))
    component.fields.try_emplace("replicas", Fact{ReplicaCount{1}});
  for (auto& [name, fact] : component.fields) {
    if (name == "replicas" || (name == "in" && !is_observed)) fact.witness = Witness::assumed;
  }
}

void report_stopped(const Topology& topology, Facts& facts) {
  std::vector<std::string> names;
  for (const Node& node : topology.nodes) {
    if (node.is_stopped) names.push_back(node.name);
    if (node.is_missed) (facts.stopped[node.name] = node.component.origin).type = kStoppedOrigin;
  }
  if (!names.empty())
    facts.notes.push_back(fmt::format("left out, because {}: {}", kNoReplicas, listed(names)));
}

Facts facts_of(Topology& topology) {
  Facts facts;
  Places regions;
  std::set<std::string> dropped;
  for (Node& node : topology.nodes) {
    for (const std::string& place : node.zones) {
      regions.insert(place.substr(0, place.find('/', place.find('/') + 1)));
    }
    // A review would list it as the only gateway.
    node.is_dropped |=
        node.kind.role() == Role::nat && node.callers.empty() && has_open_number(topology, node);
    if (node.is_dropped) {
      dropped.insert(node.name);
      continue;
    }
    add_caveat(topology, node);
    mark_open_number(topology, node);
    Fields& fields = node.component.fields;
    adopt_assumptions(topology, node, node.name, fields);
    for (const Node* host : node.hosts) adopt_assumptions(topology, *host, node.name, fields);
    facts.components[node.name] = std::move(node.component);
  }
  for (const std::string& region : regions) topology.geography.add_places(region, facts);
  for (Assumption& assumption : topology.assumptions) {
    const bool is_obsolete = std::ranges::any_of(assumption.about, [&](const std::string& about) {
      return dropped.contains(about.substr(0, about.find('/')));
    });
    if (!is_obsolete) facts.assumptions.push_back(std::move(assumption));
  }
  report_unknown_types(topology.graph, facts);
  return facts;
}

}  // namespace

bool Collector::add(const Record& record) {
  if (is_cloudformation(record.value)) {
    templates_.push_back(record);
  } else if (const Json& body = at(record.value, "TemplateBody"); is_cloudformation(body)) {
    templates_.push_back({.value = body, .file = record.file});
  } else if (!is_terraform(record.value)) {
    return false;
  } else if (const std::string lineage = text(at(record.value, "lineage"));
             !lineages_.insert(lineage).second && record.file.ends_with(".backup")) {
    assumptions_.push_back({record.file + " is left out, because it is a backup of another state",
                            {},
                            v1::TOPIC_REMARK});
  } else {
    const std::size_t before = resources_.size();
    read_terraform(record, resources_);
    if (resources_.size() == before) {
      assumptions_.push_back(
          {record.file + " has no resources; before the first apply, import a plan",
           {},
           v1::TOPIC_REMARK});
    }
  }
  return true;
}

void Collector::add(std::vector<Resource> resources, std::vector<Assumption> assumptions) {
  const Id first = resources_.size();
  for (Resource& resource : resources) {
    for (Link& link : resource.links) link.other += first;
    resources_.push_back(std::move(resource));
  }
  std::ranges::move(assumptions, std::back_inserter(assumptions_));
}

void Collector::with_graph(Facts& facts,
                           const std::function<void(Topology&, const IdentityIndex&)>& work) {
  std::ranges::move(assumptions_, std::back_inserter(facts.assumptions));
  if (resources_.empty() && templates_.empty()) return;
  remove_duplicates(resources_);
  read_cloudformation(templates_, resources_, facts.assumptions);
  const IdentityIndex index(resources_);
  link_by_values(resources_, index);
  link_by_selectors(resources_);
  const ResourceGraph graph(std::move(resources_));
  Topology topology(graph, facts);
  work(topology, index);
}

void Collector::survey(const std::function<void(const Topology&)>& visit) {
  Facts none;
  with_graph(none, [&](Topology& topology, const IdentityIndex&) {
    place_nodes(topology);
    connect_routes(topology);
    connect_copies(topology);
    for (const Node& node : topology.nodes) add_caveat(topology, node);
    visit(topology);
  });
}

void Collector::merge_into(Facts& facts) {
  with_graph(facts, [&](Topology& topology, const IdentityIndex& index) {
    drop_rehearsals(topology);
    place_nodes(topology);
    connect_routes(topology);
    connect_usage(topology);
    connect_by_security_groups(topology);
    connect_workloads(topology, index, facts);
    connect_copies(topology);
    connect_egress(topology);
    report_unread_zones(topology);
    replace_node_groups(topology, facts);

    report_stopped(topology, facts);
    merge(facts, facts_of(topology));
  });
}

}  // namespace chokepoint::import::cloud
