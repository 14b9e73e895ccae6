#include "gameday/plan/deployment/component_pods.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "base/sorted.h"
#include "infra/kubernetes/cluster_state.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/products.h"
#include "scenarios/model/replicas.h"

namespace chokepoint::controller {
namespace {

using kubernetes::ObjectPath;

constexpr const char* kClusterAuthority = "kube-root-ca.crt";  // a ConfigMap that each pod mounts

// NAMESPACE/NAME, or NAME with an empty namespace.
std::pair<std::string, std::string> split_namespace(const std::string& text) {
  const std::size_t slash = text.find('/');
  if (slash == std::string::npos) return {"", text};
  return {text.substr(0, slash), text.substr(slash + 1)};
}

// The import names an unknown server after its host, and puts x- before a number.
bool is_named_after(const std::string& component, const std::string& host) {
  const std::string key = name_key(component);
  return key == name_key(host) || key == name_key("x-" + host) ||
         key == name_key(host.substr(0, host.find('.')));
}

bool is_for_monitoring(const v1::ServicePort& port) {
  return std::ranges::any_of(split_words(port.name()), [](const std::string& word) {
    return word == "metrics" || word == "prometheus" || word == "health" || word == "admin";
  });
}

Status check_choices(const v1::Scenario& scenario, const ClusterChoices& choices) {
  for (const auto* chosen : {&choices.targets, &choices.calls, &choices.files}) {
    for (const auto& [name, value] : *chosen) {
      if (scenario.components().contains(name)) continue;
      return Error{
          .code = Code::not_found,
          .message = fmt::format("'{}' must be a component of the scenario", name),
          .hint = hint_for_unknown(name, sorted_names(scenario.components()), "there are")};
    }
  }
  for (const auto& [name, address] : choices.calls) {
    if (ServerAddress::parse(address)) continue;
    return Error{.message = fmt::format("the address of {} must be HOST:PORT", name),
                 .hint = fmt::format("for example --calls {}=db.example.com:5432", name)};
  }
  return Ok{};
}

}  // namespace

Result<ComponentPods> ComponentPods::find(const v1::Scenario& scenario,
                                          const v1::ClusterState& cluster,
                                          const ClusterChoices& choices) {
  if (Status valid = check_choices(scenario, choices); !valid) return valid.error();
  ComponentPods found(scenario, cluster, choices);
  for (const auto step : {&ComponentPods::find_pods, &ComponentPods::find_file}) {
    for (const std::string& name : sorted_names(scenario.components())) {
      if (Status done = (found.*step)(name); !done) return done.error();
    }
  }
  return found;
}

// A Service stands for the whole workloads of its pods, because it may select only a primary.
ComponentPods::PodList ComponentPods::pods_named(const std::string& space, const std::string& name,
                                                 bool is_exact) const {
  const auto is_it = [&](const std::string& other) {
    return is_exact ? other == name : name_key(other) == name_key(name);
  };
  std::set<std::string> by_own_name;
  std::set<std::string> by_service;
  for (const v1::ClusterPod& pod : cluster_.pods()) {
    // A migration often has the labels of its Service.
    if ((!space.empty() && pod.namespace_() != space) || ObjectPath(pod.workload()).middle == "job")
      continue;
    if (is_it(ObjectPath(pod.workload()).last)) by_own_name.insert(pod.workload());
    if (std::ranges::any_of(pod.services(), is_it)) by_service.insert(pod.workload());
  }
  by_own_name.merge(by_service);
  PodList pods;
  for (const v1::ClusterPod& pod : cluster_.pods()) {
    if (pod.is_alive() && by_own_name.contains(pod.workload())) pods.push_back(&pod);
  }
  return pods;
}

Status ComponentPods::find_pods(const std::string& component) {
  const v1::Component& spec = scenario_.components().at(component);
  const auto chosen = choices_.targets.find(component);
  PodList pods;
  if (chosen != choices_.targets.end()) {
    const auto [space, name] = split_namespace(chosen->second);
    pods = pods_named(space, name, true);
    if (pods.empty()) {
      return Error{.code = Code::not_found,
                   .message = fmt::format("no pod of a workload or Service '{}' runs in {}",
                                          chosen->second, fmt::join(cluster_.namespaces(), " or ")),
                   .hint = fmt::format("correct the target of {}", component)};
    }
  } else if (spec.called() && !spec.external() && !is_direct_choice(spec)) {
    const auto origin = scenario_.origins().find(component);
    if (origin != scenario_.origins().end() && origin->second.type().starts_with("kubernetes/") &&
        !origin->second.type().ends_with("Ingress")) {
      const auto [space, name] = split_namespace(origin->second.resource());
      pods = pods_named(space, name, true);
      // The files may describe production, in another namespace.
      if (pods.empty()) pods = pods_named("", name, true);
    }
    for (const bool is_exact : {true, false}) {
      if (pods.empty() &&
          (origin == scenario_.origins().end() || !origin->second.type().ends_with("Ingress")))
        pods = pods_named("", component, is_exact);
    }
  }
  std::set<std::string> spaces;
  for (const v1::ClusterPod* pod : pods) spaces.insert(pod->namespace_());
  if (spaces.size() > 1) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("{} has pods in {}", component, fmt::join(spaces, " and ")),
                 .hint = fmt::format("choose one: --target {}={}/{}", component, *spaces.begin(),
                                     ObjectPath(pods.front()->workload()).last)};
  }
  if (!pods.empty()) pods_[component] = std::move(pods);
  return Ok{};
}

Status ComponentPods::find_file(const std::string& component) {
  const auto chosen = choices_.files.find(component);
  const bool is_chosen = chosen != choices_.files.end();
  const auto own = pods_.find(component);
  const bool is_own = !is_chosen && own != pods_.end();
  if (!is_chosen && !is_own && scenario_.components().at(component).called()) return Ok{};
  const auto is_mounted_by_own = [&](const v1::ClusterPod& pod, const v1::MountedKey& file) {
    const v1::ClusterPod& first = *own->second.front();
    return file.config_map() != kClusterAuthority && pod.namespace_() == first.namespace_() &&
           std::ranges::any_of(first.files(), [&](const v1::MountedKey& one) {
             return one.config_map() == file.config_map() && one.key() == file.key();
           });
  };
  std::map<std::string, ConfigFile> by_file;
  std::map<std::string, ConfigFile> by_map;
  for (const v1::ClusterPod& pod : cluster_.pods()) {
    for (const v1::MountedKey& file : pod.files()) {
      const std::string key = file.config_map() + "/" + file.key();
      const std::string stem = std::filesystem::path(file.key()).stem();
      const bool is_file = is_chosen ? chosen->second == key || chosen->second == file.path()
                           : is_own  ? is_mounted_by_own(pod, file)
                                     : name_key(stem) == name_key(component);
      const bool is_map = is_chosen ? chosen->second == file.config_map()
                                    : !is_own && name_key(file.config_map()) == name_key(component);
      if (!pod.is_alive() || (!is_file && !is_map)) continue;
      const std::string path = pod.namespace_() + "/" + key;
      auto& found = is_file ? by_file : by_map;
      found.try_emplace(path, ConfigFile{path, file, {}}).first->second.readers.push_back(&pod);
    }
  }
  const auto& found = by_file.empty() ? by_map : by_file;
  if (found.size() == 1) files_[component] = found.begin()->second;
  if (found.size() == 1 || !is_chosen) return Ok{};
  return Error{.code = Code::not_found,
               .message = found.empty()
                              ? fmt::format("no pod mounts a ConfigMap '{}'", chosen->second)
                              : fmt::format("'{}' has several files: {}", chosen->second,
                                            fmt::join(sorted_names(found), ", ")),
               .hint = fmt::format("name one: --file {}=CONFIGMAP/KEY", component)};
}

std::vector<ComponentPods::Entry> ComponentPods::entries_of(const std::string& component) const {
  std::vector<Entry> entries;
  const auto pods = pods_.find(component);
  if (pods == pods_.end()) return entries;
  for (const v1::ClusterService& service : cluster_.services()) {
    const auto is_selected = [&](const v1::ClusterPod* pod) {
      return pod->namespace_() == service.namespace_() &&
             std::ranges::contains(pod->services(), service.name());
    };
    if (std::ranges::none_of(pods->second, is_selected)) continue;
    for (const v1::ServicePort& port : service.ports()) entries.push_back({&service, &port});
  }
  return entries;
}

std::vector<ComponentPods::Entry> ComponentPods::entries_named_by(
    const v1::ClusterPod& caller, const std::string& component) const {
  std::vector<Entry> named;
  const std::vector<Entry> entries = entries_of(component);
  for (const std::string& text : caller.called()) {
    const ServerAddress server = ServerAddress::parse(text).value_or(ServerAddress());
    const auto* service = kubernetes::find_service(cluster_, server.host, caller.namespace_());
    for (const Entry& entry : entries) {
      if (entry.service == service && entry.port->port() == server.port) named.push_back(entry);
    }
  }
  return named;
}

// The one that a caller names. Without any, all that are not for monitoring must lead to one port.
std::optional<ComponentPods::Entry> ComponentPods::main_entry(const std::string& component) const {
  for (const auto& [caller, pods] : pods_) {
    if (!std::ranges::contains(needed_by(scenario_.components().at(caller)), component)) continue;
    if (const auto named = entries_named_by(*pods.front(), component); !named.empty())
      return named.front();
  }
  std::vector<Entry> entries = entries_of(component);
  std::erase_if(entries, [](const Entry& one) { return is_for_monitoring(*one.port); });
  std::ranges::stable_partition(entries,
                                [](const Entry& one) { return !one.service->address().empty(); });
  const auto is_other = [&](const Entry& one) {
    return one.port->target() != entries.front().port->target();
  };
  if (entries.empty() || std::ranges::any_of(entries, is_other)) return std::nullopt;
  return entries.front();
}

std::optional<std::uint32_t> ComponentPods::main_port(const std::string& component) const {
  if (const auto entry = main_entry(component); entry && entry->port->target() != 0)
    return entry->port->target();
  const auto& ports = pods_.at(component).front()->ports();
  return ports.size() == 1 ? std::optional(ports[0]) : std::nullopt;
}

std::optional<ServerAddress> ComponentPods::service_of(const std::string& component) const {
  std::optional<Entry> entry = main_entry(component);
  for (const Entry& one : entries_of(component)) {
    if (!entry && one.port->name() == "http") entry = one;
  }
  if (!entry) return std::nullopt;
  return ServerAddress{entry->service->name() + "." + entry->service->namespace_(),
                       entry->port->port()};
}

std::vector<ServerAddress> ComponentPods::addresses_of(const std::string& callee,
                                                       const v1::ClusterPod& caller) const {
  if (const auto chosen = choices_.calls.find(callee); chosen != choices_.calls.end())
    return {ServerAddress::parse(chosen->second).value_or(ServerAddress())};
  std::map<std::string, ServerAddress> named;  // several names can lead to one Service
  for (const Entry& entry : entries_named_by(caller, callee)) {
    // Callers of a headless Service choose pods themselves, whose addresses change.
    if (entry.service->address().empty()) return {};
    const ServerAddress server{entry.service->address(), entry.port->port()};
    named[server.text()] = server;
  }
  for (const std::string& text : caller.called()) {
    const std::optional<ServerAddress> server = ServerAddress::parse(text);
    if (server && !pods_.contains(callee) && is_named_after(callee, server->host))
      named[text] = *server;
  }
  std::vector<ServerAddress> servers;
  servers.reserve(named.size());
  for (const auto& [text, server] : named) servers.push_back(server);
  return servers;
}

}  // namespace chokepoint::controller
