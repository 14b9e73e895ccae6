#include "import/manifests/units.h"

#include <algorithm>
#include <utility>

#include "base/boolean.h"
#include "import/charts/release.h"
#include "import/lines/locator.h"
#include "import/manifests/kinds.h"
#include "import/names/words.h"

namespace chokepoint::import::manifests {

using kubernetes::Object;
using kubernetes::Selector;
using kubernetes::Workload;

namespace {

bool row_applies(const Json& row, const Object& object) {
  return !row.contains("when") ||
         std::ranges::any_of(values_at(object.spec(), at(row, "when")), [](const Json* value) {
           return parse_boolean(text(*value)) != false && text(*value) != "0" &&
                  parse_boolean(text(at(*value, "enabled"))) != false;
         });
}

// The other objects that carry its replicas.
std::vector<const Object*> pools_of(const Json& row, const Object& object,
                                    const kubernetes::Objects& objects) {
  const Json& pools = at(row, "pools");
  if (!pools.is_array()) return {};
  std::vector<const Object*> found = objects.of(text(pools[0]));
  std::erase_if(found, [&](const Object* pool) {
    return kubernetes::label_value(pool->labels, text(pools[1])) != object.name ||
           !pool->may_be_in(object.space) ||
           at(pool->spec(), "roles") == Json::array({"controller"});
  });
  return found;
}

int arbiters_of(const Json& row, const Object& object) {
  int sum = 0;
  for (const Json* one : values_at(object.spec(), at(row, "voters"))) {
    if (!one->is_object()) {
      sum += replica_count(*one, 0);
    } else if (parse_boolean(text(at(*one, "enabled"))) == true) {
      sum += replica_count(at(*one, "size"), 1);
    }
  }
  return sum;
}

int operated_replicas(const Json& row, const Object& object, const kubernetes::Objects& objects) {
  double sum = 0;
  for (const Object* pool : pools_of(row, object, objects))
    sum += replica_count(at(pool->spec(), "replicas"), 0);
  if (sum > 0) return replica_count(sum, 1);
  const auto counts = values_at(object.spec(), row.value("replicas", "replicas"));
  for (const Json* count : counts) sum += replica_count(*count, 1);
  // An arbiter has no data, so it cannot stand in for an only member.
  if (sum > 1) sum += arbiters_of(row, object);
  return replica_count(counts.empty() ? at(row, "default") : Json(sum), 1);
}

int desired_replicas(const Workload& workload) {
  const Object& object = *workload.object;
  const int running = std::max(1, static_cast<int>(workload.pods.size()));
  if (object.kind == "DaemonSet") {
    return replica_count(at(object.json, {"status", "desiredNumberScheduled"}), running);
  }
  return replica_count(at(object.spec(), "replicas"), running);
}

bool is_supporting(const Unit& unit, const Json& container) {
  const ProductRole role = product_of(unit.described(&container)).role;
  return role == ProductRole::telemetry || role == ProductRole::tunnel ||
         role == ProductRole::failover || role == ProductRole::platform ||
         words::is_one_of(text(at(container, "name")), {"istio-proxy", "linkerd-proxy"});
}

// The one behind a port of a Service, or else the one with the workload's name, or else the first.
const Json* main_container(const Unit& unit) {
  const Json& pod = *unit.workload.pod;
  std::vector<const Json*> candidates;
  for (const Object* service : unit.services) {
    for (const Json& port : at(service->spec(), "ports")) {
      candidates.push_back(kubernetes::target_port(port, pod).container);
    }
  }
  for (const Json& container : at(pod, "containers")) {
    if (text(at(container, "name")) == unit.workload.name) candidates.push_back(&container);
  }
  for (const Json& container : at(pod, "containers")) candidates.push_back(&container);
  std::erase(candidates, nullptr);
  for (const Json* container : candidates) {
    if (!is_supporting(unit, *container)) return container;
  }
  return candidates.empty() ? nullptr : candidates.front();
}

// A Service for gossip or metrics selects workloads that cannot replace each other.
bool are_interchangeable(const Object& service, const std::vector<Unit*>& selected) {
  const Unit& first = *selected.front();
  const auto is_version = [&](const Unit* unit) {
    return words::instance_stem(unit->workload.name) == words::instance_stem(first.workload.name);
  };
  const auto is_alike = [&](const Unit* unit) {
    return unit->services.empty() && unit->described().command == first.described().command &&
           &product_of(unit->described()) == &product_of(first.described());
  };
  return std::ranges::all_of(selected, is_version) ||
         (text(at(service.spec(), "clusterIP")) != "None" &&
          std::ranges::all_of(selected, is_alike));
}

}  // namespace

Container Unit::described(const Json* other) const {
  const Json* chosen = other == nullptr ? container : other;
  Container result{.name = other == nullptr ? workload.name : text(at(*other, "name"))};
  if (chosen == nullptr) return result;
  result.image = text(at(*chosen, "image"));
  result.command = command_line(at(*chosen, "command"), at(*chosen, "args"));
  for (const Json& mount : at(*chosen, "volumeMounts")) {
    result.mounts.push_back(text(at(mount, "mountPath")));
  }
  return result;
}

Units::Units(const kubernetes::Objects& objects) : objects_(objects), workloads_(objects) {
  for (const Object* object : objects.all()) {
    if (object->group.contains('.')) add_operated(*object);
  }
  // The later row is the more specific one: a pooler has the label of its database too.
  std::set<const Object*> claimed;
  for (auto unit = operated_.rbegin(); unit != operated_.rend(); ++unit) {
    std::erase_if((*unit)->workload.pods, [&](auto* pod) { return !claimed.insert(pod).second; });
  }
  for (const Workload& workload : workloads_.all()) add_workload(workload);
  for (Unit* unit : operated_) unit->component = claim_name(unit->workload.name, unit->object());
  add_services();
  for (Unit& unit : units_) unit.container = main_container(unit);
  add_namespaces_to_names();
}

std::string Units::claim_name(const std::string& name, const Object& object) {
  const std::string wanted = plain_name(name);
  std::string free = wanted;
  for (int i = 1; !names_.emplace(free, object.space).second; ++i) {
    free = wanted + "-" + (i == 1 ? plain_name(object.kind) : std::to_string(i));
  }
  return free;
}

void Units::add_operated(const Object& object) {
  std::set<std::string> added;
  for (const Json* row : rows_for("operators", object)) {
    const std::string name = expand_name(row->value("name", "*"), object.name);
    if (!row_applies(*row, object) || !added.insert(name).second) continue;
    Json labels = Json::object();
    for (const auto& [key, value] : at(*row, "pods").items()) {
      labels[key] = expand_name(value, object.name);
    }
    const Selector selector = Selector::read(labels);
    const auto scheduling = values_at(object.spec(), at(*row, "scheduling"));
    Unit& unit = units_.emplace_back();
    unit.workload = {.object = &object,
                     .name = name,
                     .pod = scheduling.empty() ? &object.spec() : scheduling.front(),
                     .labels = selector.exact_labels(),
                     .selector = selector,
                     .pods = workloads_.running_pods(selector, object.space)};
    unit.row = row;
    unit.replicas = operated_replicas(*row, object, objects_);
    operated_.push_back(&unit);
    for (const Workload* made : workloads_.select(selector, object.space)) {
      const bool is_owned = at(made->object->json, "metadata").contains("ownerReferences");
      if (is_owned || made->object->kind != "Deployment") by_workload_[made] = &unit;
    }
    const Json& services = at(*row, "services");
    for (const Json& secret : at(*row, "secrets")) {
      secret_hosts_[expand_name(secret, object.name)] = expand_name(services[0], object.name);
    }
  }
}

void Units::add_workload(const Workload& workload) {
  // Without known labels, the owner shows what an operator has made.
  for (const Json& owner : at(workload.object->json, {"metadata", "ownerReferences"})) {
    const Object* parent =
        objects_.find(text(at(owner, "kind")), text(at(owner, "name")), workload.object->space);
    for (Unit* unit : operated_) {
      if (&unit->object() == parent && unit->workload.labels.empty() &&
          workload.object->kind == "StatefulSet" && by_workload_.emplace(&workload, unit).second) {
        auto& pods = unit->workload.pods;
        pods.insert(pods.end(), workload.pods.begin(), workload.pods.end());
      }
    }
  }
  if (by_workload_.contains(&workload)) return;
  Unit& unit = units_.emplace_back();
  unit.workload = workload;
  unit.component = claim_name(workload.name, *workload.object);
  unit.replicas = desired_replicas(workload);
  unit.container = main_container(unit);
  by_workload_[&workload] = &unit;
}

std::vector<Unit*> Units::matching(const Selector& selector, const std::string& space) const {
  std::vector<Unit*> found;
  for (const Workload* workload : workloads_.select(selector, space)) {
    Unit* unit = by_workload_.at(workload);
    if (std::ranges::find(found, unit) == found.end()) found.push_back(unit);
  }
  if (!found.empty()) return found;
  for (Unit* unit : operated_) {
    if (!unit->workload.labels.empty() && unit->object().may_be_in(space) &&
        unit->workload.selector.matches(selector.exact_labels())) {
      found = {unit};
    }
  }
  return found;
}

std::vector<const Unit*> Units::select(const Selector& selector, const std::string& space) const {
  const std::vector<Unit*> found = matching(selector, space);
  return {found.begin(), found.end()};
}

void Units::add_services() {
  std::multimap<std::size_t, std::pair<const Object*, std::vector<Unit*>>> narrowest_first;
  for (const Object* service : objects_.of("Service")) {
    Selector selector = Selector::read(at(service->spec(), "selector"));
    // Pods get these labels while they run; no template has them.
    const auto is_dynamic = [](const kubernetes::Requirement& one) {
      return words::is_one_of(
          one.key,
          {"statefulset.kubernetes.io/pod-name", "pod-template-hash", "rollouts-pod-template-hash",
           "apps.kubernetes.io/pod-index", "spilo-role", "vault-active", "isMaster"});
    };
    std::erase_if(selector.requirements, is_dynamic);
    auto selected = matching(selector, service->space);
    if (selected.empty() || text(at(service->spec(), "type")) == "ExternalName") {
      unbacked_.push_back(service);
    } else {
      narrowest_first.emplace(selected.size(), std::pair(service, selected));
    }
  }
  for (const auto& [count, one] : narrowest_first) add_service(*one.first, one.second);
}

void Units::add_service(const Object& service, const std::vector<Unit*>& selected) {
  if (!are_interchangeable(service, selected)) {
    Unit* likeliest = std::ranges::max(selected, {}, [&](const Unit* unit) {
      return std::pair(service.name.starts_with(unit->workload.name),
                       words::has_word(unit->workload.name, {"primary", "master"}));
    });
    likeliest->services.push_back(&service);
    return;
  }
  // Callers know "details", not "details-v1".
  const std::string known = plain_name(service.name);
  std::string name = selected.front()->component;
  const bool are_apart =
      std::ranges::any_of(selected, [&](const Unit* unit) { return unit->component != name; });
  if ((are_apart || (name.starts_with(known + "-") && selected.front()->row == nullptr)) &&
      names_.emplace(known, selected.front()->object().space).second) {
    name = known;
  }
  for (Unit* unit : selected) {
    unit->component = name;
    unit->services.push_back(&service);
  }
}

// Only where the names alone would be the same.
void Units::add_namespaces_to_names() {
  std::map<std::string, std::set<std::string>> namespaces;
  for (const Unit& unit : units_) namespaces[unit.component].insert(unit.object().space);
  for (Unit& unit : units_) {
    if (namespaces.at(unit.component).size() == 1 || unit.object().space.empty()) continue;
    unit.component += "-" + plain_name(unit.object().space);
  }
}

Lines Units::replica_lines(const Unit& unit) const {
  const Object& object = unit.object();
  if (words::is_one_of(object.kind, {"DaemonSet", "KnativeService", "Pod"}))
    return {home_of(object)};
  const std::string path =
      unit.row == nullptr ? "replicas" : unit.row->value("replicas", "replicas");
  Lines lines;
  if (unit.row != nullptr) {
    for (const Object* pool : pools_of(*unit.row, object, objects_))
      add_lines(lines, lines_of(*pool, {"spec", "replicas"}));
  }
  if (!lines.empty()) return lines;
  for (const Json* count : values_at(object.spec(), path))
    add_lines(lines, locate(object, *count).lines);
  if (!lines.empty()) return lines;
  lines = lines_of(object, charts::split_at_dots("spec." + path));
  if (lines.front().is_default) lines.front().value = std::to_string(unit.replicas);
  return lines;
}

std::string Units::host_in_secret(const std::string& name) const {
  return secret_hosts_.contains(name) ? secret_hosts_.at(name) : std::string();
}

}  // namespace chokepoint::import::manifests
