#include "import/traces/attributes.h"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <cmath>
#include <cstdlib>
#include <initializer_list>
#include <set>

#include "import/facts.h"
#include "import/names/private_values.h"
#include "import/names/url.h"
#include "import/passes/resolver.h"

namespace chokepoint::import {
namespace {

const std::string& first_of(const Attributes& attributes,
                            std::initializer_list<const char*> names) {
  static const std::string kNone;
  for (const char* name : names) {
    const auto found = attributes.find(name);
    if (found != attributes.end() && !found->second.empty()) return found->second;
  }
  return kNone;
}

// The host of a URL or of host:port, without credentials. Empty for the local machine.
std::string peer_host(const std::string& written) {
  std::string address = public_host(host_of_address(written));
  boost::to_lower(address);
  const bool is_local = address == "localhost" || address.starts_with("127.") || address == "::1";
  return is_local ? std::string() : address;
}

// A host name says more than an IP address.
std::string best_host(const Attributes& attributes) {
  std::string address;
  for (const char* key :
       {"server.address", "net.peer.name", "peer.hostname", "http.host", "peer.address", "url.full",
        "http.url", "db.connection_string", "messaging.url", "network.peer.address",
        "net.sock.peer.addr", "net.peer.ip", "peer.ipv4"}) {
    std::string host = peer_host(first_of(attributes, {key}));
    if (host.find_first_not_of("0123456789") == std::string::npos) continue;
    if (!is_ip_address(host)) return host;
    if (address.empty()) address = host;
  }
  return address;
}

// Older libraries name the product only in their tags: cassandra.keyspace, sql.query.
std::string store_system(const Attributes& attributes) {
  const std::string& named = first_of(attributes, {"db.system.name", "db.system", "db.type"});
  if (!named.empty()) return named;
  for (const char* system : {"cassandra", "mongodb", "redis", "sql", "jdbc", "db"}) {
    const std::string prefix = std::string(system) + ".";
    const auto found = attributes.lower_bound(prefix);
    if (found != attributes.end() && found->first.starts_with(prefix)) return system;
  }
  return {};
}

// Spans that receive or settle messages have the kind CLIENT, but send nothing.
bool is_consuming(const Attributes& attributes) {
  static const std::set<std::string> kOperations = {"receive", "process", "deliver", "settle",
                                                    "poll",    "ack",     "nack",    "commit"};
  return kOperations.contains(first_of(
      attributes, {"messaging.operation.type", "messaging.operation", "messaging.operation.name"}));
}

Endpoint peer_of(const Attributes& attributes, SpanKind kind) {
  Endpoint peer{.name = first_of(attributes, {"peer.service", "service.peer.name"}),
                .host = best_host(attributes),
                .system = first_of(attributes, {"messaging.system"})};
  if (peer.name.find_first_of(":@") != std::string::npos) peer.name = peer_host(peer.name);
  if (!peer.system.empty() || kind != SpanKind::client) {
    peer.topic =
        first_of(attributes, {"messaging.destination.template", "messaging.destination.name",
                              "messaging.destination", "messaging.source.name",
                              "message_bus.destination", "kafka.topic"});
    if (peer != Endpoint{}) peer.type = "queue";
    return peer;
  }
  peer.system = store_system(attributes);
  if (!peer.system.empty()) peer.type = "database";
  const std::string& rpc = first_of(attributes, {"rpc.service"});
  if (peer.name.empty() && (peer.host.empty() || is_ip_address(peer.host)))
    peer.name = rpc.substr(rpc.rfind('.') + 1);
  return peer;
}

// OpenTelemetry's `ot=th:HEX` is the share of traces that is dropped, as a hexadecimal fraction.
// Its predecessor `ot=p:N` keeps one in 2^N.
double share_in_trace_state(const std::string& state) {
  std::string members = "," + state;
  std::erase(members, ' ');
  const std::size_t begin = members.find(",ot=");
  if (begin == std::string::npos) return 0;
  const std::string values =
      ";" + members.substr(begin + 4, members.find(',', begin + 1) - begin - 4);
  if (const std::size_t key = values.find(";th:"); key != std::string::npos) {
    return 1 - std::strtod(("0x0." + values.substr(key + 4)).c_str(), nullptr);
  }
  const std::size_t key = values.find(";p:");
  return key == std::string::npos ? 0 : std::exp2(-std::strtod(&values[key + 3], nullptr));
}

// 0 when the span does not say.
float sampled_share(const Attributes& attributes) {
  double share = share_in_trace_state(first_of(attributes, {"w3c.tracestate"}));
  const std::string& sampler = first_of(attributes, {"sampler.type"});
  if (share == 0 && sampler == "const") share = 1;
  if (share == 0 && sampler == "probabilistic")
    share = number(first_of(attributes, {"sampler.param"}));
  const double one_in = number(first_of(attributes, {"SampleRate", "sampleRate"}));
  if (share == 0 && one_in >= 1) share = 1 / one_in;
  return share >= 1e-9 && share <= 1 ? static_cast<float>(share) : 0;
}

void read_outcome(const Attributes& attributes, Span& span) {
  // The codes that OpenTelemetry counts as errors of a gRPC server.
  static const std::set<std::string> kGrpcFailures = {"2", "4", "12", "13", "14", "15"};
  const double http =
      number(first_of(attributes, {"http.response.status_code", "http.status_code"}));
  const std::string& grpc = first_of(attributes, {"rpc.grpc.status_code"});
  const bool has_failed = http >= 500 || kGrpcFailures.contains(grpc);
  span.is_error |= has_failed;
  span.is_rejected = !has_failed && (http >= 400 || (!grpc.empty() && grpc != "0"));
}

}  // namespace

SpanKind kind_named(const std::string& name) {
  const std::string kind = plain_name(name);
  if (kind == "server") return SpanKind::server;
  if (kind == "client") return SpanKind::client;
  if (kind == "producer") return SpanKind::producer;
  if (kind == "consumer") return SpanKind::consumer;
  return kind == "internal" ? SpanKind::internal : SpanKind::unknown;
}

void read_resource(const std::string& service, const Attributes& resource, Span& span,
                   Spans& spans) {
  Endpoint endpoint{.is_traced = true,
                    .name = service,
                    .scope = first_of(resource, {"k8s.namespace.name", "service.namespace"}),
                    .workload = first_of(resource, {"k8s.deployment.name", "k8s.statefulset.name",
                                                    "k8s.daemonset.name"})};
  const bool is_unnamed = service.empty() || service.starts_with("unknown_service");
  if (is_unnamed && !endpoint.workload.empty()) endpoint.name = endpoint.workload;
  span.service = spans.endpoint_id(endpoint);
  span.instance = spans.id_of(
      first_of(resource, {"k8s.pod.name", "service.instance.id", "host.name", "hostname"}));
}

void read_attributes(const std::string& name, const Attributes& attributes, Span& span,
                     Spans& spans) {
  span.name = spans.operation_id(name, !store_system(attributes).empty());
  if (attributes.empty()) return;
  read_outcome(attributes, span);
  span.sampled = sampled_share(attributes);
  if (is_consuming(attributes)) span.kind = SpanKind::consumer;
  const bool has_kind = span.kind != SpanKind::unknown && span.kind != SpanKind::internal;
  if (!has_kind && span.parent != 0 &&
      !first_of(attributes, {"db.system.name", "db.system", "db.type"}).empty())
    span.kind = SpanKind::client;
  if (span.kind == SpanKind::client || span.kind == SpanKind::producer ||
      span.kind == SpanKind::consumer) {
    if (Endpoint peer = peer_of(attributes, span.kind); peer != Endpoint{}) {
      peer.scope = spans.endpoint(span.service).scope;
      span.peer = spans.endpoint_id(peer);
    }
  }

  const bool is_entry = span.kind != SpanKind::client && span.kind != SpanKind::producer;
  const std::string& route = first_of(attributes, {"http.route"});
  const std::string& path =
      first_of(attributes, {"url.path", "http.target", "http.url", "url.full"});
  if (!is_entry || (route.empty() && path.empty())) return;
  std::string target = path;
  if (const std::size_t scheme = target.find("://"); scheme < target.find_first_of("/?")) {
    target = path_of_url(target);
  }
  target =
      route.empty() ? public_path(target, PathKind::request) : public_path(route, PathKind::route);
  span.name =
      spans.id_of(first_of(attributes, {"http.request.method", "http.method"}) + " " + target);
}

}  // namespace chokepoint::import
