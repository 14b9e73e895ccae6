#include "import/metrics/connections.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <utility>

#include "import/names/private_values.h"
#include "import/names/words.h"

namespace chokepoint::import::metrics {
namespace {

constexpr const char* kServiceGraph = "a service graph shows only traced calls";
constexpr const char* kIstio = "Istio counts only HTTP and gRPC as requests";
constexpr const char* kLinkerd = "Linkerd counts only HTTP and gRPC as requests";

struct MetricLabels {
  const char* blind_spot;
  const char* caller;
  const char* callee;
  const char* caller_scope;
  const char* callee_scope;
};
// The collector's service graph, Istio's standard metrics, Linkerd's outbound metrics.
constexpr auto kLabels = std::to_array<MetricLabels>({
    {kServiceGraph, "client", "server", "client_k8s_namespace_name", "server_k8s_namespace_name"},
    {kIstio, "source_workload", "destination_workload", "source_workload_namespace",
     "destination_workload_namespace"},
    {kIstio, "source_app", "destination_app", "source_workload_namespace",
     "destination_workload_namespace"},
    {kIstio, "source_canonical_service", "destination_canonical_service",
     "source_workload_namespace", "destination_workload_namespace"},
    {kLinkerd, "deployment", "dst_deployment", "namespace", "dst_namespace"},
    {kLinkerd, "deployment", "dst_statefulset", "namespace", "dst_namespace"},
    {kLinkerd, "statefulset", "dst_deployment", "namespace", "dst_namespace"},
    {kLinkerd, "statefulset", "dst_statefulset", "namespace", "dst_namespace"},
    {kIstio, "source_workload", "destination_service", "source_workload_namespace", ""},
});

// Empty for the placeholders of Istio and the collector.
std::string label_value(const Json& labels, const char* name) {
  const std::string value = public_service(text(at(labels, name)));
  return value == "unknown" || value == "PassthroughCluster" || value == "BlackHoleCluster" ? ""
                                                                                            : value;
}

const MetricLabels* keys_in(const Json& labels) {
  for (const MetricLabels& keys : kLabels) {
    if (!at(labels, keys.caller).is_null() && !at(labels, keys.callee).is_null()) return &keys;
  }
  return nullptr;
}

Connection connection_in(const Json& labels, const MetricLabels& keys) {
  Connection found{
      .caller = {label_value(labels, keys.caller), label_value(labels, keys.caller_scope)},
      .callee = {label_value(labels, keys.callee), label_value(labels, keys.callee_scope)},
      .type = text(at(labels, "connection_type"))};
  // One end of a connection to a virtual node sends no traces. A client is then called "user".
  if (found.type == "virtual_node" && found.caller.name == "user") found.caller = {};
  std::string host = label_value(labels, "destination_service");
  const bool is_host_only = found.callee.name.empty() || found.callee.name == host;
  if (host.empty()) host = label_value(labels, "destination_service_name");
  host = host.substr(0, host.find(':'));
  if (is_host_only) found.callee = {.name = host, .host = host};
  return found;
}

// Only the TCP metrics of Linkerd have the label `peer`.
bool is_tcp(const std::string& metric, const Json& labels) {
  return words::has_word(metric, {"tcp"}) || text(at(labels, "request_protocol")) == "tcp" ||
         words::is_one_of(text(at(labels, "peer")), {"src", "dst"});
}

// Bytes, times, errors and the lower buckets of a histogram only show that there are calls.
bool counts_requests(const std::string& metric, const Json& labels) {
  if (is_tcp(metric, labels) || words::has_word(metric, {"failed"})) return false;
  if (!at(labels, "le").is_null()) return text(at(labels, "le")) == "+Inf";
  return metric.contains("_count") ||
         !words::has_word(metric, {"bytes", "seconds", "milliseconds", "ms"});
}

enum class Outcome : std::uint8_t { unknown, succeeded, failed };

Outcome outcome_of(const Json& labels) {
  constexpr double kTooManyRequests = 429;
  constexpr double kServerError = 500;
  const std::string grpc = text(at(labels, "grpc_response_status"));
  // Istio reports 0 when the caller gave up.
  const double http = number(at(labels, "response_code"), number(at(labels, "status_code"), -1));
  const std::string verdict = text(at(labels, "classification")) + text(at(labels, "failed"));
  // In gRPC: cancelled, unknown, deadline exceeded, resource exhausted, internal and unavailable.
  if (http == 0 || http == kTooManyRequests || http >= kServerError ||
      words::is_one_of(grpc, {"1", "2", "4", "8", "13", "14"}) ||
      words::is_one_of(verdict, {"failure", "true"}))
    return Outcome::failed;
  if (words::is_one_of(verdict, {"success", "false"})) return Outcome::succeeded;
  // A failed gRPC call has the HTTP status 200.
  const bool hides_errors = grpc.empty() && text(at(labels, "request_protocol")) == "grpc";
  return http > 0 && !hides_errors ? Outcome::succeeded : Outcome::unknown;
}

// Series that differ in these labels report the same calls.
std::string reporter_of(const Json& labels) {
  return text(at(labels, "reporter")) + "/" + text(at(labels, "prometheus_replica"));
}

}  // namespace

void Traffic::unite(const Traffic& report) {
  all.unite(report.all);
  for (const auto& [reporter, series] : report.succeeded) succeeded[reporter].unite(series);
  failed.unite(report.failed);
  has_outcomes |= report.has_outcomes;
  is_tcp |= report.is_tcp;
}

MetricCalls calls_in(const std::string& file, const std::string& metric,
                     std::vector<Labelled> all) {
  MetricCalls calls;
  std::vector<Labelled> counted;
  for (Labelled& one : all) {
    const MetricLabels* keys = keys_in(*one.labels);
    if (keys == nullptr) continue;
    calls.blind_spots.insert(keys->blind_spot);
    calls.connections[connection_in(*one.labels, *keys)].is_tcp |= is_tcp(metric, *one.labels);
    if (counts_requests(metric, *one.labels)) counted.push_back(std::move(one));
  }
  if (counted.empty()) return calls;
  calls.values = classify(metric, counted);
  std::map<std::pair<Connection, std::string>, Traffic> by_reporter;
  for (auto& [labels, series] : counted) {
    if (calls.values == Values::counter) series = rate_of(series);
    const std::pair key(connection_in(*labels, *keys_in(*labels)), reporter_of(*labels));
    Traffic& traffic = by_reporter.try_emplace(key, Traffic{.has_outcomes = true}).first->second;
    const Outcome outcome = outcome_of(*labels);
    traffic.all.add(series);
    traffic.has_outcomes &= outcome != Outcome::unknown;
    if (outcome == Outcome::succeeded)
      traffic.succeeded[file + "/" + metric + "/" + key.second].add(series);
    if (outcome == Outcome::failed) traffic.failed.add(series);
  }
  for (const auto& [key, traffic] : by_reporter) calls.connections[key.first].unite(traffic);
  return calls;
}

}  // namespace chokepoint::import::metrics
