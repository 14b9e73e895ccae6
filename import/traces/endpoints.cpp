#include "import/traces/endpoints.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "import/passes/resolver.h"
#include "scenarios/model/products.h"

namespace chokepoint::import {
namespace {

// Clients of these talk to each member of one cluster.
bool has_member_addresses(const Endpoint& peer) {
  static const std::set<std::string> kClustered = {"cassandra",     "cockroachdb", "couchbase",
                                                   "elasticsearch", "etcd",        "memcached",
                                                   "mongodb",       "opensearch"};
  return peer.type == "queue" || kClustered.contains(peer.system);
}

// A host as a name and a namespace: db in shop and db.shop.svc.cluster.local are the same.
std::pair<std::string, std::string> scoped_host(const Endpoint& peer) {
  const std::string& host = peer.host;
  if (is_ip_address(host)) return {host, ""};
  if (!host.contains('.')) return {host, peer.scope};
  const std::size_t svc = (host + ".").find(".svc.");
  const std::string local = host.substr(0, svc);
  const std::size_t dot = local.rfind('.');
  const std::string scope = local.substr(dot + 1);
  if (dot == std::string::npos || (svc == std::string::npos && scope != peer.scope))
    return {host, ""};
  const std::string service = local.substr(0, dot);
  return {service.substr(service.rfind('.') + 1), scope};
}

// kafka-1.example.com and kafka-2.example.com give the same text, and so do all IP addresses.
std::string cluster_of_member(const std::string& host) {
  if (is_ip_address(host)) return {};
  std::string label = host.substr(0, host.find('.'));
  const std::string domain = host.substr(label.size());
  label.erase(label.find_last_not_of("0123456789-") + 1);
  return label + domain;
}

class EndpointNamer {
 public:
  EndpointNamer(const SeenEndpoints& seen, const Spans& spans, Facts& facts)
      : seen_(seen), spans_(spans), facts_(facts) {}

  std::map<TextId, std::string> run() {
    add_services();
    const Resolver resolver(addressed_);
    std::map<std::string, std::map<std::string, std::vector<TextId>>> groups;  // by name and suffix
    for (const TextId id : seen_.peers) index_host(spans_.endpoint(id));
    for (const TextId id : seen_.peers) {
      if (std::string service = service_behind(id, resolver); !service.empty()) {
        names_[id] = std::move(service);
        continue;
      }
      const auto [name, suffix] = identity(completed(spans_.endpoint(id)));
      groups[plain_name(name)][suffix].push_back(id);
    }
    for (const auto& [name, by_suffix] : groups) {
      const bool is_ambiguous = by_suffix.size() - by_suffix.count("") > 1;
      for (const auto& [suffix, ids] : by_suffix) {
        for (const TextId id : ids)
          add_peer(id, is_ambiguous ? plain_name(name + "-" + suffix) : name);
      }
    }
    add_peer_assumptions();
    return std::move(names_);
  }

 private:
  // A name that several namespaces use gets the namespace, as in Kubernetes objects.
  void add_services() {
    std::map<std::string, std::set<std::string>> scopes;
    for (const TextId id : seen_.services) {
      const Endpoint& service = spans_.endpoint(id);
      if (!service.scope.empty()) scopes[plain_name(service.name)].insert(service.scope);
    }
    for (const TextId id : seen_.services) {
      const Endpoint& service = spans_.endpoint(id);
      const std::string plain = plain_name(service.name);
      const std::string scoped = plain_name(plain + "-" + service.scope);
      const std::string& name = names_[id] = scopes[plain].size() > 1 ? scoped : plain;
      Component& component = facts_.components[name];
      component.aliases.insert(scoped);
      if (!service.workload.empty()) component.aliases.insert(plain_name(service.workload));
      // Istio names a service "cart.shop".
      if (std::ranges::count(service.name, '.') == 1)
        component.aliases.insert(plain_name(service.name.substr(0, service.name.find('.'))));
      component.aliases.erase(name);
      services_by_key_.emplace(key_of(name), name);
      addressed_.components[name].network = {.scope = service.scope, .services = {plain}};
    }
  }

  // The traced service that a peer is, or "". A database may merely have the name of its service.
  std::string service_behind(TextId id, const Resolver& resolver) const {
    const Endpoint& peer = spans_.endpoint(id);
    const auto answered = seen_.answered_by.find(id);
    if (peer.type.empty() && answered != seen_.answered_by.end() && answered->second.size() == 1 &&
        names_.contains(*answered->second.begin())) {
      return names_.at(*answered->second.begin());
    }
    const auto similar = services_by_key_.find(key_of(spans_.text(id)));
    std::string service =
        similar != services_by_key_.end()
            ? similar->second
            : resolver.find(peer.host.empty() ? peer.name : peer.host, peer.scope);
    if (!peer.type.empty() && type_of_product(service).empty()) service.clear();
    return service;
  }

  void index_host(const Endpoint& peer) {
    if (peer.host.empty() || !has_member_addresses(peer)) return;
    const std::string host = scoped_host(peer).first;
    members_[cluster_of_member(host)].insert(host);
    if (peer.type != "queue") return;
    brokers_[{peer.system, ""}].emplace(cluster_of_member(host), peer);
    brokers_[{peer.system, peer.topic}].emplace(cluster_of_member(host), peer);
  }

  // Consumers often omit the address of the broker that producers name.
  Endpoint completed(const Endpoint& peer) const {
    if (peer.type != "queue" || !peer.host.empty()) return peer;
    for (const std::string& topic : {peer.topic, std::string()}) {
      const auto found = brokers_.find({peer.system, topic});
      if (found != brokers_.end() && found->second.size() == 1)
        return found->second.begin()->second;
    }
    return peer;
  }

  // Its name, and what tells it from others of that name.
  std::pair<std::string, std::string> identity(const Endpoint& peer) {
    auto [host, scope] = scoped_host(peer);
    const bool is_ip = is_ip_address(host);
    if (has_member_addresses(peer) && (is_ip || members_[cluster_of_member(host)].size() > 1))
      host = cluster_of_member(host);
    const bool is_broker = peer.type == "queue" && !host.empty();
    if (!peer.name.empty() && !is_broker) return {peer.name, peer.type.empty() ? "" : host};
    if (peer.host.empty()) return {peer.topic.empty() ? peer.system : peer.topic, ""};
    if (!is_ip) return {host, scope};
    return {peer.system.empty() ? "host-" + peer.host : peer.system, host};
  }

  void add_peer(TextId id, std::string name) {
    const Endpoint& peer = completed(spans_.endpoint(id));
    const bool is_topic = !peer.topic.empty() && peer.host.empty() && peer.name.empty();
    std::string type = peer.type == "queue" ? peer.type : type_of_product(peer.system + " " + name);
    if (type.empty()) type = peer.type.empty() ? "external" : peer.type;
    const auto taken = types_.find(name);
    if (services_by_key_.contains(key_of(name)) ||
        (taken != types_.end() && taken->second != type)) {
      name = plain_name(name.substr(0, 40) + "-" + (peer.system.empty() ? type : peer.system));
    }
    types_[name] = type;
    Component& component = facts_.components[names_[id] = name];
    const bool is_evident =
        !peer.type.empty() || (!peer.host.empty() && !is_private_host(peer.host));
    Facts::add(component.fields, "type", {type, is_evident ? Witness::traced : Witness::assumed});
    if (component.network.seen_at.empty()) {
      component.network.seen_at = peer.host;
      component.network.scope = peer.host.empty() ? "" : peer.scope;
    }
    component.aliases.insert(plain_name(spans_.text(id)));
    if (is_topic) topics_[peer.system].insert(name);
    if (!peer.type.empty() && !peer.host.empty()) hosts_[name].insert(scoped_host(peer).first);
  }

  void add_peer_assumptions() {
    for (const auto& [system, topics] : topics_) {
      if (topics.size() < 2) continue;
      const std::string broker = plain_name("shared-" + system + "-broker");
      for (const std::string& topic : topics)
        facts_.components[topic].fields["software"] = {broker};
      facts_.assumptions.push_back(
          {.text = fmt::format("the topics with 'software: {}' are on one broker: "
                               "their spans have no server.address",
                               broker),
           .about = {topics.begin(), topics.end()},
           .topic = v1::TOPIC_REMARK});
    }
    for (const auto& [name, hosts] : hosts_) {
      if (hosts.size() < 2) continue;
      facts_.components[name].fields["replicas"] = {ReplicaCount{static_cast<int>(hosts.size())},
                                                    Witness::hinted};
      facts_.assumptions.push_back(
          {.text = fmt::format("the addresses of {} in the traces are members of "
                               "one cluster that copy each other's data",
                               name),
           .about = {name},
           .topic = v1::TOPIC_REPLICAS,
           .if_wrong = v1::IF_WRONG_WORSE,
           .question = fmt::format(
               "Do the members of {} copy each other's data? If not, correct 'replicas'.", name)});
    }
  }

  using NameSets = std::map<std::string, std::set<std::string>>;

  const SeenEndpoints& seen_;
  const Spans& spans_;
  Facts& facts_;
  Facts addressed_;  // the services, for the resolver
  std::map<TextId, std::string> names_;
  std::map<std::string, std::string> services_by_key_;
  std::map<std::string, std::string> types_;  // of peers, by component
  // By system and topic ("" for any), then by cluster.
  std::map<std::pair<std::string, std::string>, std::map<std::string, Endpoint>> brokers_;
  NameSets members_;  // hosts by cluster
  NameSets topics_;   // components without a broker, by system
  NameSets hosts_;    // by component
};

}  // namespace

std::map<TextId, std::string> add_endpoints(const SeenEndpoints& seen, const Spans& spans,
                                            Facts& facts) {
  return EndpointNamer(seen, spans, facts).run();
}

}  // namespace chokepoint::import
