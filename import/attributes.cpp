#include "import/attributes.h"

#include <algorithm>
#include <cctype>
#include <initializer_list>

#include "import/facts.h"
#include "scenarios/model/products.h"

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

// An address of no use as a name: it changes with each start.
bool is_number(const std::string& host) {
  return std::ranges::all_of(host, [](unsigned char character) {
    return std::isxdigit(character) != 0 || character == '.' || character == ':';
  });
}

std::string without_port(const std::string& address) {
  const std::size_t colon = address.rfind(':');
  return colon != std::string::npos && address.find(':') == colon ? address.substr(0, colon)
                                                                  : address;
}

// The path of a route, with what differs from request to request left out: /product/*.
std::string route_of(const std::string& path) {
  std::string route;
  std::size_t from = 0;
  const std::string before_query = path.substr(0, path.find_first_of("?#"));
  while (from < before_query.size()) {
    const std::size_t slash = std::min(before_query.find('/', from), before_query.size());
    const std::string part = before_query.substr(from, slash - from);
    const auto digits =
        std::ranges::count_if(part, [](unsigned char c) { return std::isdigit(c); });
    const bool is_variable =
        digits * 3 > static_cast<std::ptrdiff_t>(part.size()) || part.size() > 40;
    route += is_variable ? "*" : part;
    if (slash < before_query.size()) route += '/';
    from = slash + 1;
  }
  return route;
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

void read_attributes(const Attributes& attributes, Span& span, Spans& spans) {
  const std::string& queue = first_of(attributes, {"messaging.system"});
  const std::string& store = first_of(attributes, {"db.system.name", "db.system", "db.type"});
  const std::string& service = first_of(attributes, {"peer.service", "service.peer.name"});
  std::string host =
      without_port(first_of(attributes, {"server.address", "net.peer.name", "peer.hostname",
                                         "http.host", "peer.address"}));
  if (is_number(host)) host.clear();

  std::string peer = service;
  std::string type;
  if (!queue.empty()) {
    const std::string& topic = first_of(
        attributes,
        {"messaging.destination.name", "messaging.destination", "message_bus.destination"});
    peer = topic.empty() ? queue : topic;
    type = "queue";
  } else if (!store.empty()) {
    type = type_of_product(store);
    if (type.empty()) type = "database";
    if (peer.empty()) peer = host.empty() || host == "localhost" ? store : host;
  } else if (peer.empty() && span.kind == SpanKind::client) {
    peer = host == "localhost" ? std::string() : host;
  }
  span.peer = spans.id_of(peer);
  span.peer_type = spans.id_of(type);

  const bool is_entry = span.kind != SpanKind::client && span.kind != SpanKind::producer;
  const std::string& route = first_of(attributes, {"http.route"});
  const std::string& path = first_of(attributes, {"url.path", "http.target", "http.url"});
  if (!is_entry || (route.empty() && path.empty())) return;
  std::string name = path;
  if (const std::size_t scheme = name.find("://"); scheme != std::string::npos) {
    const std::size_t slash = name.find('/', scheme + 3);
    name = slash == std::string::npos ? "/" : name.substr(slash);
  }
  name = route.empty() ? route_of(name) : route;
  span.name =
      spans.id_of(first_of(attributes, {"http.request.method", "http.method"}) + " " + name);
}

}  // namespace chokepoint::import
