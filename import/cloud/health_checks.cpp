#include "import/cloud/health_checks.h"

#include <fmt/format.h>

#include <string>
#include <string_view>
#include <vector>

#include "import/cloud/lines.h"
#include "import/cloud/naming.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::cloud {
namespace {

void add_health_check(const Resource& check, Node& node) {
  const int every = setting_of(check, pattern("check_interval"), 3600, 0);
  const int misses = setting_of(check, pattern("check_misses"), 100, 0);
  if (every == 0 || misses == 0) return;
  const int timeout = setting_of(check, pattern("check_timeout"), 3600, 0);
  node.component.fields["health_check"] = {
      HealthCheck{fmt::format("every: {}s, misses: {}{}", every, misses,
                              timeout == 0 ? "" : fmt::format(", timeout: {}s", timeout))},
      Witness::configured, 0, field_lines(check, pattern("check_interval"))};
}

// `senders` are the pools and rules that pass requests to the node.
void report_missing_checks(Topology& topology, Node& node, const Ids& senders) {
  std::vector<std::string> unchecked;
  Lines lines;
  bool has_checked = false;
  for (const Id id : senders) {
    const Resource& sender = topology.graph[id];
    const Json& condition = at(relation("unchecked_if"), sender.type);
    if (condition.is_null() || sender.is_data) continue;
    if (sender.satisfies(text(condition))) {
      unchecked.push_back(without_keys(sender.origin.resource));
      append_lines(lines, meaning(object_lines(sender),
                                  "no health check, so dead servers keep getting requests"));
    } else {
      has_checked = true;
    }
  }
  if (unchecked.empty()) return;
  node.component.fields["health_check"] = {"{disabled: true}", witness_of(has_checked), 0, lines};
  const std::string names = listed(unchecked);
  const std::string said =
      fmt::format("no health check is set for {}, so dead servers of {} keep getting requests",
                  names, node.name);
  if (!has_checked) return topology.remark(said, node.name);
  topology.assume({said,
                   {node.name},
                   v1::TOPIC_REPLICAS,
                   v1::IF_WRONG_BETTER,
                   fmt::format("Do users reach {} through {}? If not, remove its 'health_check'.",
                               node.name, names)});
}

}  // namespace

int setting_of(const Resource& resource, std::string_view fields, int most, int otherwise) {
  const double value = number(std::string(resource.value(fields)));
  return value >= 1 && value <= most ? static_cast<int>(value) : otherwise;
}

void add_health_checks(Topology& topology, Node& node) {
  // The check also decides when the only task of an ECS service is replaced.
  const bool has_containers = node.kind.get("service") == "aws/ecs";
  if (node.replicas == 1 && !has_containers && !node.component.fields.contains("one_of")) return;
  const ResourceGraph& graph = topology.graph;
  Ids senders = graph.follow(node.members, relation("pools")).ids;
  for (const Id rule : graph.follow(senders, relation("pool_rules")).ids) senders.push_back(rule);
  for (const Id sender : senders) add_health_check(graph[sender], node);
  for (const Id check : graph.follow(node.members, relation("health_checks")).ids)
    add_health_check(graph[check], node);
  for (const Id check : graph.follow(senders, relation("probes")).ids)
    add_health_check(graph[check], node);
  report_missing_checks(topology, node, senders);
}

}  // namespace chokepoint::import::cloud
