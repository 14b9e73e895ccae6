// Values with the keys of `helm create` and of Bitnami. For a well-known chart, charts.yaml adds
// its workloads and defaults; for another one, the values must show them.

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "import/charts/part.h"
#include "import/charts/release.h"
#include "import/facts.h"
#include "import/files/records.h"
#include "import/names/words.h"
#include "import/passes/addresses.h"
#include "scenarios/model/products.h"

namespace chokepoint::import::charts {
namespace {

constexpr std::size_t kMaxSectionDepth = 2;

Keys extended(Keys keys, const Keys& more) {
  keys.insert(keys.end(), more.begin(), more.end());
  return keys;
}

// The keys of the value that sets the replicas of a section; empty if it has none.
Keys replica_keys(const Json& section) {
  for (const char* path : {"autoscaling", "autoscaling.hpa", "hpa", "keda", "autoscale"}) {
    const Keys keys = split_at_dots(path);
    const Json& scaler = value_at(section, keys);
    if (!is_on(at(scaler, "enabled"))) continue;
    return extended(keys, {scaler.contains("minReplicaCount") ? "minReplicaCount" : "minReplicas"});
  }
  for (const char* path :
       {"replicaCount", "replicas", "deployment.replicas", "deployment.replicaCount",
        "statefulset.replicas", "statefulset.replicaCount", "pod.replicas",
        "workload.main.replicas", "controllers.main.replicas"}) {
    if (!text(value_at(section, split_at_dots(path))).empty()) return split_at_dots(path);
  }
  return {};
}

// Routes that are switched on, by their keys. Some charts have several, each with a name.
std::vector<Keys> routes_in(const Json& section) {
  std::vector<Keys> routes;
  for (const char* key : {"ingress", "route", "httpRoute", "httproute", "gatewayApi"}) {
    const Json& route = at(section, key);
    if (is_on(at(route, "enabled"))) {
      routes.push_back({key});
    } else if (route.is_object() && !route.contains("enabled")) {
      for (const auto& [name, one] : route.items()) {
        if (is_on(at(one, "enabled"))) routes.push_back({key, name});
      }
    }
  }
  return routes;
}

// The first volume that is switched on, or null.
const Json& storage_in(const Json& section) {
  static const Json kNone;
  const auto is_used = [](const Json& one) {
    return is_on(at(one, "enabled")) ||
           (!is_off(at(one, "enabled")) && !text(at(one, "existingClaim")).empty());
  };
  const Json& storage = first_of(section, {"persistence", "persistentVolume"});
  if (is_used(storage)) return storage;
  if (storage.contains("enabled")) return kNone;
  const auto found = std::ranges::find_if(storage, is_used);
  return found == storage.end() ? kNone : *found;
}

// A section with the values of a bundled database, cache or queue.
bool is_bundled_store(const std::string& key) {
  const std::string name = key.substr(0, key.find('-'));
  return !product_named(name).type.empty() && !product_in(key).type.empty();
}

// Its values name no server that requests need.
bool is_side_section(const std::string& key, const Json& section) {
  const ProductRole role = product_in(key).role;
  return is_off(at(section, "enabled")) || role == ProductRole::telemetry ||
         words::has_word(key, {"ingress",  "route",    "httproute",   "image",  "annotations",
                               "labels",   "metrics",  "monitor",     "probe",  "affinity",
                               "selector", "exporter", "autoscaling", "backup", "restore",
                               "cronjob",  "test",     "tests",       "hpa",    "dashboards"});
}

// "a.b", "!a.b", "a=text" or "!a=text".
bool condition_holds(const Json& values, std::string condition) {
  const bool is_negated = condition.starts_with('!');
  if (is_negated) condition.erase(0, 1);
  const std::size_t equals = condition.find('=');
  const Json& value = value_at(values, split_at_dots(condition.substr(0, equals)));
  return is_negated !=
         (equals == std::string::npos ? is_on(value) : text(value) == condition.substr(equals + 1));
}

// The first of the values at these paths that is not empty.
std::string first_text(const Json& values, const Json& paths) {
  for (const Json& path : paths) {
    if (std::string found = text(value_at(values, split_at_dots(text(path)))); !found.empty())
      return found;
  }
  return {};
}

Json variable_of(const Keys& keys, const std::string& value) {
  std::string name;
  for (const std::string& key : keys) {
    for (const std::string& word : split_words(key)) name += (name.empty() ? "" : "_") + word;
  }
  boost::to_upper(name);
  return {{"name", name}, {"value", value}};
}

class ConventionalChart {
 public:
  // `scope` leads from the values of the whole release to those of this chart.
  ConventionalChart(const Release& release, Keys scope, ObjectList& objects)
      : release_(release), scope_(std::move(scope)), objects_(objects), row_(row_of(release)) {
    if (row_ != nullptr) merge_values(values_, at(*row_, "defaults"));
    merge_values(values_, release.values);
    chart_ = text(at(values_, "nameOverride"));
    if (chart_.empty()) chart_ = release.alias.empty() ? release.chart : release.alias;
    name_ = text(at(values_, "fullnameOverride"));
    if (!name_.empty()) return;
    if (row_ != nullptr && row_->contains("full_name")) {
      for (const Json& paths : at(*row_, "full_name"))
        name_ += (name_.empty() ? "" : "-") + first_text(values_, paths);
      return;
    }
    const bool is_in_release = release.name.contains(chart_);
    name_ = is_in_release ? release.name : release.name + "-" + chart_;
  }

  // Returns the host by which others reach it; empty if the values show no server.
  std::string read() {
    if (scope_.empty()) add_bundled_stores();
    if (row_ != nullptr && row_->contains("nfs")) {
      objects_.add_storage_class(at(values_, "storageClass"),
                                 text(value_at(values_, split_at_dots(text(at(*row_, "nfs"))))));
    }
    const Json rows =
        row_ == nullptr ? shown_parts() : row_->value("parts", Json::array({Json::object()}));
    for (const Json& row : rows) {
      const auto holds = [&](const Json& one) { return condition_holds(values_, text(one)); };
      if (std::ranges::all_of(at(row, "when"), holds)) rows_.push_back(&row);
    }
    for (const Json* row : rows_) sections_.insert(split_at_dots(text(at(*row, "at"))));
    for (const Json* row : rows_) add_part(*row);
    return rows_.empty() ? "" : name_of(*rows_.front());
  }

 private:
  // In a pattern, * is the full name of the release, and @ its own name.
  std::string expanded(const Json& pattern) const {
    std::string name;
    for (const char c : text(pattern))
      name += c == '*' ? name_ : c == '@' ? release_.name : std::string(1, c);
    return name;
  }

  std::string name_of(const Json& row) const {
    return row.contains("name") ? expanded(at(row, "name")) : name_;
  }

  void add_bundled_stores() {
    if (!product_in(release_.chart).type.empty()) return;
    for (const auto& [key, section] : values_.items()) {
      if (!is_bundled_store(key) || !is_on(at(section, "enabled"))) continue;
      sections_.insert({key});
      if (!first_of(section, {"host", "hostname", "url", "external"}).is_null()) {
        sections_.erase({key});
        continue;
      }
      // The unread chart may have its own defaults. A primary is single whatever they are.
      Release store{.name = release_.name,
                    .chart = key,
                    .address = "bitnami",
                    .values = Json::object({{"architecture", "standalone"}}),
                    .has_all_values = release_.has_all_values &&
                                      product_named(key).replication == Replication::primary};
      if (is_on(at(section, {"sentinel", "enabled"}))) store.values.clear();
      merge_values(store.values, section);
      const std::string host = ConventionalChart(store, {key}, objects_).read();
      if (!host.empty()) stores_.push_back(variable_of({key, "host"}, host));
    }
  }

  void find_sections(const Json& section, const Keys& keys, Json& rows) const {
    for (const auto& [key, child] : section.items()) {
      if (!child.is_object() || is_side_section(key, child) || is_bundled_store(key) ||
          words::is_one_of(key, {"global", "deployment", "statefulset", "pod", "workload", "keda",
                                 "env", "config", "persistence", "autoscale"})) {
        continue;
      }
      const Keys inner = extended(keys, {key});
      if (replica_keys(child).empty() && routes_in(child).empty()) {
        if (inner.size() < kMaxSectionDepth) find_sections(child, inner, rows);
        continue;
      }
      const std::string path = keys.empty() ? key : keys.front() + "." + key;
      const bool is_main = key == chart_ || key == release_.chart || key == "main";
      const bool is_front = is_main || words::is_one_of(key, {"server", "web", "webserver", "app",
                                                              "frontend", "controller"});
      const Json row = {
          {"name", is_main ? "*" : "*-" + plain_name(path)}, {"at", path}, {"is_front", is_front}};
      rows.insert(is_front ? rows.begin() : rows.end(), row);
    }
  }

  // The rows that the table would have for this chart, as far as the values show.
  Json shown_parts() const {
    Json rows = Json::array();
    const bool is_store = !product_in(release_.chart).type.empty();
    if (!is_store) find_sections(values_, {}, rows);
    const bool has_front = !rows.empty() && is_on(at(rows.front(), "is_front"));
    const bool is_shown = is_store || !routes_in(values_).empty() || !stores_.empty() ||
                          !storage_in(values_).is_null() ||
                          is_published_service(at(values_, "service"));
    const bool has_name = has_front && name_of(rows.front()) == name_;
    if (has_name || (replica_keys(values_).empty() && (has_front || !is_shown))) return rows;
    Json row = Json::object();
    if (is_store) {
      row = {{"kind", "StatefulSet"},
             {"image", release_.chart},
             {"services", Json::array({"*-master", "*-primary", "*-headless", "*-es-http"})}};
    }
    rows.insert(rows.begin(), row);
    return rows;
  }

  void add_part(const Json& row) {
    const Keys keys = split_at_dots(text(at(row, "at")));
    const Json& section = value_at(values_, keys);
    const bool is_front = &row == rows_.front();
    Part part{.name = name_of(row), .keys = extended(scope_, keys)};
    for (const Json* kind : {&at(row, "kind"), &at(section, "kind"),
                             &at(section, {"deployment", "kind"}), &at(section, {"pod", "kind"})}) {
      if (!workload_kind(*kind).empty()) part.kind = workload_kind(*kind);
    }
    if (is_on(at(section, {"daemonset", "enabled"}))) part.kind = "DaemonSet";
    add_replicas(row, keys, part);
    part.labels = {{"app.kubernetes.io/name", chart_},
                   {"app.kubernetes.io/instance", release_.name},
                   {"app.kubernetes.io/component", keys.empty() ? chart_ : keys.back()},
                   {"app", chart_},
                   {"release", release_.name}};
    merge_values(part.labels, at(row, "labels"));
    merge_values(part.labels, at(section, "podLabels"));
    add_pod(row, keys, part);
    const Keys storage = row.contains("storage") ? split_at_dots(text(at(row, "storage"))) : keys;
    add_storage(value_at(values_, storage), part);
    part.strategy = first_of(section, {"strategy", "updateStrategy", "deploymentStrategy"});
    if (part.strategy.is_string()) part.strategy = Json::object({{"type", part.strategy}});
    const Json& budget = first_of(section, {"podDisruptionBudget", "pdb"});
    // Many charts make no budget for a single pod.
    if (is_on(first_of(budget, {"enabled", "create"})) && part.replicas > 1) part.budget = budget;
    part.services = {part.name};
    for (const Json& service : at(row, "services")) part.services.insert(expanded(service));
    // The charts of Elasticsearch and OpenSearch name the Service of their masters separately.
    if (const std::string masters = text(at(values_, "masterService"));
        !masters.empty() && text(at(values_, "nodeGroup")) == "master")
      part.services.insert(masters);
    part.is_published = is_published_service(at(section, "service"));
    objects_.add_part(part);
    std::set<Keys> owners = {keys};
    if (is_front) owners.emplace();
    for (const Keys& owner : owners) {
      for (const Keys& route : routes_in(value_at(values_, owner))) {
        const Keys whole = extended(owner, route);
        objects_.add_route(value_at(values_, whole), {part.name}, extended(scope_, whole));
      }
    }
    if (is_front && row_ != nullptr && row_->contains("route")) {
      const Keys route = split_at_dots(text(at(*row_, "route")));
      objects_.add_route(value_at(values_, route), {part.name}, route);
    }
  }

  void add_replicas(const Json& row, const Keys& keys, Part& part) const {
    Keys count = replica_keys(value_at(values_, keys));
    if (!count.empty()) count = extended(keys, count);
    if (row.contains("count")) count = split_at_dots(text(at(row, "count")));
    if (!count.empty()) part.count = extended(scope_, count);
    const bool knows_defaults = row_ != nullptr && release_.has_all_values;
    if (!count.empty() && !value_at(release_.values, count).is_null()) {
      part.keys = extended(scope_, count);
      part.replicas = count_in(value_at(values_, count));
    } else if (knows_defaults) {
      part.replicas = count.empty() ? 1 : count_in(value_at(values_, count)).value_or(1);
    }
    if (!count.empty() && count.back().starts_with("minReplica")) {
      count.back().replace(0, 3, "max");
      part.most = count_in(value_at(values_, count));
    }
    // An arbiter has no data, so it cannot stand in for an only member.
    if (const int stated = part.replicas.value_or(0); stated > 1)
      part.replicas = stated + count_in(at(row, "voters")).value_or(0);
  }

  void add_pod(const Json& row, const Keys& keys, Part& part) const {
    const Json& section = value_at(values_, keys);
    Json container = container_of(part.name, section);
    if (row.contains("image")) container["image"] = at(row, "image");
    if ((text(at(container, "image")).empty() || !product_named(release_.chart).type.empty()) &&
        keys.empty() && !row.contains("image"))
      container["image"] = release_.chart;
    if (!is_off(at(section, {"readinessProbe", "enabled"})))
      container["readinessProbe"] = Json::object();
    const std::string type = text(first_of(first_of(section, {"ingressClassResource"}), {"name"}));
    if (!type.empty()) container["args"] = Json::array({"--ingress-class=" + type});
    Json& variables = container["env"];
    const Product& product = product_in(text(at(container, "image")));
    if (product.type.empty() && product.role != ProductRole::ingress) {
      if (!keys.empty()) {
        for (const Json* shared : {&values_, &at(values_, "global")}) {
          const Json common = container_of("", *shared);
          variables.insert(variables.begin(), at(common, "env").begin(), at(common, "env").end());
        }
        add_addresses(section, keys, variables);
      }
      add_addresses(values_, {}, variables);
      for (const Json& store : stores_) variables.push_back(store);
    }
    for (const Json& need : at(row, "needs")) {
      const std::string host = expanded(need);
      const auto is_it = [&](const Json* other) { return name_of(*other) == host; };
      if (std::ranges::any_of(rows_, is_it)) variables.push_back(variable_of({host, "host"}, host));
    }
    part.pod["containers"].push_back(std::move(container));
    if (row.contains("sidecar"))
      part.pod["containers"].push_back({{"name", "sidecar"}, {"image", at(row, "sidecar")}});
    add_pod_options(at(values_, "defaultPodOptions"), part.pod);
    add_pod_options(section, part.pod);
    if (is_apart(section) && !part.pod.contains("affinity")) {
      Json rule = Json::object({{"topologyKey", "kubernetes.io/hostname"}});
      rule["labelSelector"]["matchLabels"] = part.labels;
      part.pod["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
          .push_back(std::move(rule));
    }
  }

  bool is_apart(const Json& section) const {
    for (const char* key : {"podAntiAffinityPreset", "podAntiAffinity", "antiAffinity"}) {
      if (section.contains(key)) return words::is_one_of(text(at(section, key)), {"soft", "hard"});
    }
    return row_ != nullptr && row_->contains("apart") && !section.contains("affinity");
  }

  // Values such as externalDatabase.host become variables of the pod.
  void add_addresses(const Json& section, const Keys& keys, Json& variables) const {
    if (!section.is_object()) return;
    for (const auto& [key, value] : section.items()) {
      const Keys inner = extended(keys, {key});
      if (sections_.contains(inner) || is_side_section(key, value) ||
          words::has_word(key, {"env", "envs", "environment", "expose", "secret", "secrets"})) {
        continue;
      }
      add_addresses(value, inner, variables);
      if (value.is_string() && !text(value).empty() && passes::is_address_name(key))
        variables.push_back(variable_of({keys.empty() ? "" : keys.back(), key}, text(value)));
    }
  }

  void add_storage(const Json& section, Part& part) const {
    const bool is_stateful = part.kind == "StatefulSet";
    const Json& written = first_of(section, {"persistence", "persistentVolume"});
    const Json& storage = is_stateful ? written : storage_in(section);
    if (is_stateful ? is_off(at(storage, "enabled")) : storage.is_null()) return;
    std::string claim = text(at(storage, "existingClaim"));
    // Several pods may have one claim each.
    if (claim.empty() && (is_stateful || part.replicas > 1))
      return part.claim_templates.push_back(Json::object({{"spec", claim_spec(storage)}}));
    if (claim.empty()) {
      claim = part.name;
      objects_.add_claim(claim, storage);
    }
    Json volume = Json::object({{"name", "data"}});
    volume["persistentVolumeClaim"]["claimName"] = claim;
    part.pod["volumes"].push_back(std::move(volume));
  }

  const Release& release_;
  Keys scope_;
  ObjectList& objects_;
  const Json* row_;
  Json values_ = Json::object();  // with the defaults of the row
  std::string chart_;
  std::string name_;
  std::vector<const Json*> rows_;  // of the parts that run; the first gets the requests
  std::set<Keys> sections_;        // of parts and bundled stores
  std::vector<Json> stores_;       // variables with their hosts
};

}  // namespace

void read_conventional(const Release& release, ObjectList& objects) {
  ConventionalChart(release, {}, objects).read();
}

}  // namespace chokepoint::import::charts
