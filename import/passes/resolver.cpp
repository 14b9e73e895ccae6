#include "import/passes/resolver.h"

#include <arpa/inet.h>

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <set>
#include <vector>

#include "import/names/private_values.h"

namespace chokepoint::import {
namespace {

// As the sources write it.
std::string canonical_host(std::string_view host) {
  if (host.ends_with('.')) host.remove_suffix(1);
  return boost::to_lower_copy(public_host(host));
}

std::vector<std::string> dns_labels(const std::string& host) {
  std::vector<std::string> labels(1);
  for (const char c : host) {
    if (c == '.') {
      labels.emplace_back();
    } else {
      labels.back() += c;
    }
  }
  return labels;
}

bool is_public_suffix(const std::string& label) {
  static const std::set<std::string> kGeneric = {"com",   "org",  "net",  "edu",    "gov",
                                                 "info",  "biz",  "aws",  "xyz",    "online",
                                                 "cloud", "tech", "site", "example"};
  static const std::set<std::string> kNamespaces = {"db", "ns", "qa", "mq"};
  return kGeneric.contains(label) || (label.size() == 2 && !kNamespaces.contains(label));
}

}  // namespace

Resolver::Resolver(const Facts& facts) {
  for (const auto& [name, component] : facts.components) {
    const Network& network = component.network;
    scopes_.insert(network.scope);
    for (const std::string& host : network.hosts) {
      const std::string canonical = canonical_host(host);
      hosts_.try_emplace(canonical, name);
      if (component.cloud.role != cloud::Role::compute) continue;
      for (const std::string& module : {component.cloud.module, std::string()})
        local_hosts_.try_emplace({canonical, component.cloud.region, module}, name);
    }
    for (const std::string& service : network.services) {
      services_[canonical_host(service)].try_emplace(network.scope, name);
    }
  }
}

std::string Resolver::find_service(const std::string& name, const std::string& scope) const {
  const auto found = services_.find(name);
  if (found == services_.end()) return {};
  const auto& by_scope = found->second;
  if (by_scope.contains(scope)) return by_scope.at(scope);
  // Manifests often leave their namespace to the command that applies them.
  if (by_scope.contains("")) return by_scope.at("");
  return scope.empty() && by_scope.size() == 1 ? by_scope.begin()->second : std::string();
}

std::string Resolver::find_in_cluster(const std::string& host, const std::string& scope,
                                      bool may_guess) const {
  std::vector<std::string> labels = dns_labels(host);
  std::erase_if(labels, [](const std::string& label) { return label.starts_with('_'); });  // SRV
  if (labels.empty()) return {};
  const auto svc = std::find(labels.begin() + 1, labels.end(), "svc");
  const bool is_qualified = svc != labels.end();
  labels.erase(svc, labels.end());
  if (labels.size() == 1) return find_service(labels[0], scope);
  if (labels.size() > 3) return {};
  const std::string& space = labels.back();
  const bool is_namespace =
      may_guess || space == scope || space == "default" || scopes_.contains(space);
  const bool may_be_pod = labels[0].find_first_of("0123456789") != std::string::npos;
  const auto scopes = services_.find(labels[labels.size() - 2]);
  if (scopes != services_.end() && scopes->second.contains(space)) return scopes->second.at(space);
  std::string found;
  if (is_qualified || (is_namespace && (labels.size() == 2 || may_be_pod)))
    found = find_service(labels[labels.size() - 2], space);
  // One pod of a StatefulSet, or all tasks of a Swarm service.
  if (found.empty() && labels.size() == 2 && (may_be_pod || labels[0] == "tasks")) {
    found = find_service(labels[1], scope);
  }
  return found;
}

std::string Resolver::find(std::string_view host, const std::string& scope) const {
  const std::string name = canonical_host(host);
  if (std::string found = find_service(name, scope); !found.empty()) return found;
  if (hosts_.contains(name)) return hosts_.at(name);
  if (is_ip_address(name)) return {};
  if (std::string found = find_in_cluster(name, scope, false); !found.empty()) return found;
  for (auto dot = name.find('.'); dot != std::string::npos; dot = name.find('.', dot + 1)) {
    const auto wildcard = hosts_.find("*" + name.substr(dot));
    if (wildcard != hosts_.end()) return wildcard->second;
  }
  return {};
}

std::string Resolver::find_from(const Component& caller, std::string_view host) const {
  if (caller.cloud.role == cloud::Role::none) return find(host, caller.network.scope);
  for (const std::string& module : {caller.cloud.module, std::string()}) {
    const auto local = local_hosts_.find({canonical_host(host), caller.cloud.region, module});
    if (local != local_hosts_.end()) return local->second;
  }
  return find(host, caller.network.scope);
}

std::string Resolver::find_namesake(std::string_view host) const {
  std::string name = canonical_host(host);
  if (name.contains('.') && !is_ip_address(name) && is_private_host(name)) {
    if (std::string found = find_in_cluster(name, {}, true); !found.empty()) return found;
  }
  if (name.contains(".svc")) name.resize(name.find('.'));
  if (!name.contains('-')) return {};
  std::set<std::string> namesakes;
  for (const auto& [service, by_scope] : services_) {
    if (service != name && !service.ends_with("-" + name)) continue;
    for (const auto& [scope, component] : by_scope) namesakes.insert(component);
  }
  return namesakes.size() == 1 ? *namesakes.begin() : std::string();
}

bool is_ip_address(std::string_view host) {
  const std::string terminated(host);
  in6_addr address{};
  return inet_pton(AF_INET, terminated.c_str(), &address) == 1 ||
         inet_pton(AF_INET6, terminated.c_str(), &address) == 1;
}

bool is_private_host(std::string_view host) {
  const std::vector<std::string> labels = dns_labels(canonical_host(host));
  return is_ip_address(host) || labels.size() == 1 || !is_public_suffix(labels.back());
}

}  // namespace chokepoint::import
