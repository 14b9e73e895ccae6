#include "controller/cluster/service_probe.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <utility>

#include "base/sorted.h"
#include "controller/probes/address.h"
#include "controller/probes/one_line.h"
#include "controller/probes/websocket_client.h"
#include "infra/kubernetes/cluster_state.h"
#include "infra/kubernetes/platform.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::controller {
namespace {

Result<v1::ProbeRequest> request_to_service(const std::string& text,
                                            const v1::ClusterState& cluster) {
  constexpr std::string_view kTcp = "tcp://";
  const bool is_tcp = text.starts_with(kTcp);
  const bool is_feed = text.starts_with("ws");
  const Result<Url> url = is_feed ? parse_websocket_url(text)
                                  : parse_url(is_tcp ? "http://" + text.substr(kTcp.size()) : text);
  if (!url) return url.error();
  const auto port = static_cast<std::uint32_t>(std::stoul(url->address.port));
  const v1::ClusterService* service = kubernetes::find_service(cluster, url->address.host, "");
  if (service == nullptr || service->is_alias() ||
      !std::ranges::contains(service->ports(), port, &v1::ServicePort::port)) {
    return Error{
        .code = Code::denied,
        .message = fmt::format("{}:{} is no port of a Service in {}", one_line(url->address.host),
                               port, fmt::join(cluster.namespaces(), " or ")),
        .hint =
            "write http://SERVICE.NAMESPACE:PORT/PATH; any other request belongs "
            "under 'probes' in the values of the chart"};
  }
  const std::string server =
      ServerAddress{
          kubernetes::probed_host(*service, url->is_https),
          // The name of a headless Service leads straight to its pods.
          service->address().empty()
              ? std::ranges::find(service->ports(), port, &v1::ServicePort::port)->target()
              : port}
          .text();
  v1::ProbeRequest request;
  if (is_tcp) {
    request.mutable_tcp()->set_address(server);
    return request;
  }
  if (is_feed) {
    v1::WebSocketProbe& feed = *request.mutable_websocket();
    feed.set_url(fmt::format("{}://{}{}", url->is_https ? "wss" : "ws", server, url->target));
    (*feed.mutable_headers())["host"].set_value(url->authority);
    return request;
  }
  constexpr std::uint32_t kOk = 200;
  v1::HttpProbe& http = *request.mutable_http();
  http.set_url(fmt::format("{}://{}{}", url->is_https ? "https" : "http", server, url->target));
  http.set_method("GET");
  http.set_status(kOk);
  (*http.mutable_headers())["host"].set_value(url->authority);
  return request;
}

// The host is empty if the request does not show it.
v1::ProbedHost host_of_request(const v1::ProbeRequest& request) {
  v1::ProbedHost probed;
  const v1::HttpProbe& http =
      request.has_writes() ? request.writes().write().http() : request.http();
  const std::string& address =
      request.has_tcp() ? request.tcp().address() : request.grpc_health().address();
  if (const Result<Address> server = parse_address(address)) probed.set_host(server->host);
  const Result<Url> url = request.has_websocket() ? parse_websocket_url(request.websocket().url())
                                                  : parse_url(http.url());
  if (url) probed.set_host(url->address.host);
  probed.set_is_http(!request.has_tcp());
  probed.set_keeps_connection(request.has_websocket() || http.keep_alive());
  return probed;
}

}  // namespace

void add_probed_hosts(const v1::ControllerConfig& config, v1::ClusterState& cluster) {
  for (const auto& [name, request] : config.probes()) {
    if (v1::ProbedHost probed = host_of_request(request); !probed.host().empty())
      (*cluster.mutable_probed_hosts())[name] = std::move(probed);
  }
}

Result<v1::ControllerConfig> with_service_probes(const v1::ControllerConfig& config,
                                                 const v1::Deployment& deployment,
                                                 LiveCluster* cluster) {
  v1::ControllerConfig extended = config;
  std::optional<v1::ClusterState> state;
  for (const auto* probes : {&deployment.probes(), &deployment.guards().checks()}) {
    for (const std::string& name : sorted_names(*probes)) {
      if (probes->at(name).url().empty()) continue;
      if (cluster == nullptr || !cluster->has_own_controller()) {
        return Error{.code = Code::denied,
                     .message = "only a controller in a cluster takes the 'url' of a probe",
                     .hint = "write the request under 'probes' in its configuration"};
      }
      if (!state) {
        Result<v1::ClusterState> now = cluster->look(LiveCluster::Depth::services);
        if (!now) return now.error();
        state = *std::move(now);
      }
      Result<v1::ProbeRequest> request = request_to_service(probes->at(name).url(), *state);
      if (!request) return request.error();
      (*extended.mutable_probes())[name] = *std::move(request);
    }
  }
  return extended;
}

}  // namespace chokepoint::controller
