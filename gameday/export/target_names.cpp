#include "gameday/export/target_names.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <set>

#include "gameday/export/object_names.h"
#include "gameday/export/objects.h"
#include "scenarios/model/names.h"
#include "scenarios/model/nearest.h"

namespace chokepoint::controller {
namespace {

struct Address {
  std::string name;
  int port = 0;
};

// "cart-v2:8080" or "cart-v2".
Address address_in(const std::string& text) {
  const std::size_t colon = text.rfind(':');
  if (colon == std::string::npos) return {text};
  Address address{text.substr(0, colon)};
  const char* const end = text.data() + text.size();
  const auto read = std::from_chars(text.data() + colon + 1, end, address.port);
  return read.ec == std::errc() && read.ptr == end ? address : Address{text};
}

}  // namespace

Result<TargetNames> TargetNames::make(const v1::Scenario& scenario, const ExportOptions& options) {
  TargetNames names(scenario, options);
  const Names known(scenario);
  for (const auto& [name, there] : options.names) {
    if (known.find(name)) continue;
    return Error{.message = fmt::format("'{}' is not in the scenario", name),
                 .hint = hint_for_unknown(name, known.like(name), "names")};
  }
  if (!options.cluster.empty()) {
    Result<Cluster> cluster = Cluster::read(options.cluster, options.cluster_name);
    if (!cluster) return cluster.error();
    names.cluster_ = *std::move(cluster);
  }
  if (!options.in.empty() && !is_dns_label(options.in)) {
    return Error{.message = fmt::format("'{}' cannot be the name of a namespace", options.in),
                 .hint = "use at most 63 lower-case letters, digits and inner dashes"};
  }
  const std::size_t equals = options.gateway.find('=');
  if (!options.gateway.empty() && options.gateway != "mesh" &&
      (equals == 0 || equals >= options.gateway.size() - 1)) {
    return Error{
        .message = fmt::format("--gateway must be GATEWAY=HOST or mesh, not '{}'", options.gateway),
        .hint = "for example --gateway istio-system/public=shop.example.com"};
  }
  const std::set<std::string> namespaces = names.namespaces();
  names.home_ = options.in.empty() && namespaces.size() == 1 ? *namespaces.begin() : options.in;
  return names;
}

std::string TargetNames::of(const std::string& name) const {
  const auto found = options_.names.find(name);
  if (found != options_.names.end()) return address_in(found->second).name;
  return name.substr(name.rfind('/') + 1);
}

int TargetNames::port_of(const std::string& name) const {
  return is_renamed(name) ? address_in(options_.names.at(name)).port : 0;
}

Result<Pods> TargetNames::pods_of(const std::string& component) const {
  if (!is_renamed(component) && !scenario_.components().contains(component)) {
    return cannot("it is a part of a component", fmt::format("add --name {}=NAME", component));
  }
  const std::string name = of(component);
  const int port = port_of(component);
  if (!cluster_ && !is_renamed(component) && !is_dns_label(name)) {
    return cannot(fmt::format("no label can have the value '{}'", name),
                  fmt::format("add --name {}=NAME", component));
  }
  if (!cluster_) return Pods{.labels = {{options_.label, name}}, .port = port};
  std::vector<Pods> found = cluster_->find(name);
  if (!options_.in.empty()) {
    std::erase_if(found, [&](const Pods& pods) { return pods.in != options_.in; });
  }
  if (found.size() > 1) {
    std::set<std::string> choices;
    for (const Pods& pods : found) choices.insert(pods.in);
    return cannot(fmt::format("several namespaces have '{}' ({})", name, fmt::join(choices, ", ")),
                  "add --namespace NAME");
  }
  if (found.empty()) {
    const std::string like = nearest(name, cluster_->names());
    return cannot(fmt::format("the cluster has no service or workload '{}'", name),
                  fmt::format("add --name {}={}", component, like.empty() ? "NAME" : like));
  }
  if (port != 0) found[0].port = port;
  return found[0];
}

Result<std::string> TargetNames::zone_of(const std::string& place) const {
  const std::string zone = of(place);
  if (!cluster_ || cluster_->zones().empty()) return zone;
  const std::vector<std::string>& zones = cluster_->zones();
  if (std::find(zones.begin(), zones.end(), zone) != zones.end()) return zone;
  return cannot(fmt::format("no node of the cluster is in zone '{}'", zone),
                fmt::format("add --name {}={}", place, zones.front()));
}

std::set<std::string> TargetNames::namespaces() const {
  std::set<std::string> all;
  for (const auto& [name, component] : scenario_.components()) {
    const Result<Pods> pods = pods_of(name);
    if (pods && !pods->in.empty()) all.insert(pods->in);
  }
  return all;
}

}  // namespace chokepoint::controller
