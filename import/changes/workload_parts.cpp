// The protections of Kubernetes workloads and Compose services.
#include <re2/re2.h>

#include <algorithm>
#include <charconv>
#include <limits>
#include <set>
#include <utility>

#include "import/changes/parts.h"
#include "import/changes/settings.h"
#include "import/cloud/pattern.h"
#include "import/manifests/compose.h"
#include "import/manifests/gateways.h"
#include "import/manifests/kubernetes.h"
#include "import/names/words.h"
#include "import/passes/graph.h"

namespace chokepoint::import::changes {
namespace {

constexpr std::string_view kDaemonSet = "kubernetes/DaemonSet";

void add_replicas(const Component& component, Part& part) {
  const auto field = component.fields.find("replicas");
  const Fact count = field == component.fields.end() ? Fact() : field->second;
  const bool may_be_zero = !count.lines.empty() && count.lines.front().value == "0";
  if (component.origin.type == kDaemonSet) {
    part.protections[kReplicas] = {std::numeric_limits<double>::max(), "one on each node"};
  } else if (component.runtime.absence == kNoReplicas || may_be_zero) {
    part.protections[kReplicas] = replica_level(0, count.lines);
  } else if (count.witness != Witness::assumed || count.is_from_table) {
    part.protections[kReplicas] =
        replica_level(passes::least_replicas(component), count.lines,
                      component.runtime.replication == Replication::quorum);
  }
}

// Whether this number or share of pods can be all of them.
bool covers_all(const std::string& amount, int replicas) {
  int value = 0;
  std::from_chars(amount.data(), amount.data() + amount.size(), value);
  return value >= (amount.ends_with('%') ? 100 : std::max(replicas, 2));
}

Level zone_level(const PodSet& pods) {
  const std::size_t named = passes::named_zones(pods).size();
  const bool is_single = named == 1 || pods.spread == ZoneSpread::single_zone;
  return {is_single ? 1.0 : 2.0,
          is_single   ? "1"
          : named > 1 ? std::to_string(named)
                      : "any",
          pods.zone_lines};
}

Level spread_level(const PodSet& pods) {
  if (pods.spread == ZoneSpread::required) return {2, "required"};
  const bool is_preferred = pods.spread == ZoneSpread::preferred;
  return {is_preferred ? 1.0 : 0.0, is_preferred ? "preferred" : "none", pods.zone_lines};
}

Level node_level(const NodeRules& rules) {
  if (!rules.node.empty()) {
    return {0, "one node", rules.scheduling_lines, "The loss of one node stops it."};
  }
  return {rules.is_apart ? 2.0 : 1.0, rules.is_apart ? "apart" : "no rule", rules.scheduling_lines};
}

Level budget_level(const PodSet& pods) {
  const std::string& budget = pods.rules.disruption_budget;
  if (budget == "0" || budget == "0%") {
    return {-1, "no pod may go", pods.rules.scheduling_lines,
            "A drain waits until somebody stops its pods by force."};
  }
  return flag_level(!budget.empty() && !covers_all(budget, pods.replicas));
}

void add_pod_rules(const Component& component, Part& part) {
  const PodSet& pods = *std::ranges::max_element(component.runtime.pods, {}, &PodSet::replicas);
  const NodeRules& rules = pods.rules;
  if (!rules.are_known) return;
  auto& all = part.protections;
  all[kZones] = zone_level(pods);
  all[kZones].needs_copies = true;
  if (component.origin.type != kDaemonSet) {
    all["spread over zones"] = spread_level(pods);
    all["spread over nodes"] = node_level(rules);
    all["disruption budget"] = budget_level(pods);
  }
  all["readiness probe"] = flag_level(rules.has_readiness);
  Level& release = all["rolling release"];
  release = flag_level(!covers_all(rules.max_unavailable, pods.replicas), rules.rollout_lines);
  // An only pod with a volume often cannot be replaced in another way.
  release.needs_copies = pods.has_volume;
  if (part.is_store) all["volume"] = flag_level(pods.has_volume);
}

// Whether a store can keep its data there. An anonymous volume is lost with `docker compose down`.
bool keeps_data(const manifests::Mount& mount) {
  static const RE2 file_or_exports(R"((\.[A-Za-z]+|/mysql-files)/?$)");
  static const RE2 kafka_log("(kafka|kraft[a-z-]*)-logs");  // Kafka's data, despite the name
  const bool is_for_other_files =
      RE2::PartialMatch(mount.target, file_or_exports) ||
      words::has_word(mount.target, {"etc", "conf", "config", "certs", "ssl", "secrets", "scripts",
                                     "run", "tmp", "log", "logs", "backup", "backups", "dumps"});
  const bool is_kafka_data =
      RE2::PartialMatch(mount.target, kafka_log) && !mount.target.starts_with("/var/log/");
  return !mount.source.empty() && (!is_for_other_files || is_kafka_data);
}

// Whether the images of a well-known product keep their data there, or its settings point there.
bool is_data_folder(const std::string& folder, const std::string& product, const Json& service) {
  const std::string usual = text(at(settings_table("data_folders"), product));
  if (usual.empty()) return false;
  const Json settings = Json::array({at(service, "command"), at(service, "environment")});
  return cloud::matches(usual, folder) ||
         RE2::PartialMatch(settings.dump(), R"([" =])" + RE2::QuoteMeta(folder) + R"([" /])");
}

// A mount at the data folder ranks above others, so that one for imports cannot hide its loss.
Level volume_level(const manifests::ComposeService& service, const std::string& product) {
  Level level{.text = "none", .failure = "A new container starts without its data."};
  for (const manifests::Mount& mount : manifests::mounts_of(service.spec)) {
    if (!keeps_data(mount)) continue;
    const std::string folder = mount.target.substr(0, mount.target.find_last_not_of('/') + 1);
    const double value = is_data_folder(folder, product, service.spec) ? 2 : 1;
    if (value <= level.value) continue;
    level.value = value;
    level.text = folder;
  }
  return level;
}

// `project` is null for a cluster.
void add_workloads(const Facts& facts, const manifests::ComposeProject* project,
                   std::vector<Part>& parts) {
  std::map<std::string, int> counts;
  for (const auto& [name, component] : facts.components) ++counts[origin_key(component.origin)];
  for (const auto& [name, component] : facts.components) {
    if (!component.runtime.is_known || !component.origin.is_known()) continue;
    const std::string& written = component.origin.resource;  // with its namespace
    const std::string key = origin_key(component.origin);
    Part part{.name = written.substr(written.find('/') + 1),
              .origin = component.origin,
              .members = {key},
              .is_store = is_store(component)};
    // An operator also runs routers and poolers.
    if (counts[key] > 1 && !part.is_store) {
      part.facet = component.runtime.product.empty() ? name : component.runtime.product;
      part.name += " (" + part.facet + ")";
    }
    add_replicas(component, part);
    if (component.origin.type.starts_with("kubernetes/") && !component.runtime.pods.empty())
      add_pod_rules(component, part);
    if (project != nullptr && part.is_store && project->services.contains(written))
      part.protections["volume"] =
          volume_level(project->services.at(written), component.runtime.product);
    parts.push_back(std::move(part));
  }
}

}  // namespace

std::vector<Part> workload_parts(const Inputs& inputs) {
  std::vector<Part> parts;
  add_workloads(cluster_facts_of(inputs, true), nullptr, parts);
  for (const manifests::ComposeProject& project : inputs.compose)
    add_workloads(manifests::project_facts({project}), &project, parts);
  return parts;
}

Facts cluster_facts_of(const Inputs& inputs, bool wants_lines) {
  kubernetes::Objects cluster;
  for (const kubernetes::Object& object : inputs.cluster)
    cluster.add(object.json, object.file, object.line, wants_lines ? object.locator : std::any());
  manifests::add_gateway_proxies(cluster);
  return cluster.is_empty() ? Facts() : manifests::cluster_facts(cluster);
}

}  // namespace chokepoint::import::changes
