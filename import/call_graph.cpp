#include "import/call_graph.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "scenarios/model/products.h"

namespace chokepoint::import {
namespace {

struct Ends {
  const char* caller;
  const char* callee;
};
// The collector's service graph, Istio's standard metrics, Linkerd's outbound metrics.
constexpr std::array<Ends, 4> kLabels = {{{"client", "server"},
                                          {"source_workload", "destination_workload"},
                                          {"source_app", "destination_app"},
                                          {"deployment", "dst_deployment"}}};

}  // namespace

void CallGraph::add_metric(const Json& result) {
  const Json& labels = at(result, "metric");
  if (text(at(labels, "reporter")) == "destination") return;  // both sides count each call
  const Json& sample = at(result, "value");
  const double value = sample.is_array() && sample.size() == 2 ? number(sample[1]) : 0;
  if (!(value > 0) || !std::isfinite(value)) return;
  for (const auto& [caller_label, callee_label] : kLabels) {
    const std::string caller = text(at(labels, caller_label));
    const std::string callee = text(at(labels, callee_label));
    if (caller.empty() || callee.empty()) continue;
    const Connection ends(plain_name(caller), plain_name(callee));
    // One end of a connection to a virtual node sends no traces. A client is then called "user".
    const std::string connection = text(at(labels, "connection_type"));
    if (connection == "virtual_node" && caller == "user") {
      requests_[ends.second] += value;
      return;
    }
    calls_[ends] += value;
    if (connection == "messaging_system") messages_.insert(ends);
    if (connection == "virtual_node") types_.try_emplace(ends.second, "external");
    if (connection == "database") {
      const std::string product = type_of_product(callee);
      types_[ends.second] = product.empty() ? "database" : product;
    }
    return;
  }
}

bool CallGraph::add(const Json& value) {
  const std::string caller = text(at(value, "parent"));
  const std::string callee = text(at(value, "child"));
  if (!caller.empty() && !callee.empty()) {
    calls_[{plain_name(caller), plain_name(callee)}] +=
        std::max(1.0, number(at(value, "callCount"), 1));
    return true;
  }
  const Json& results = at(value, {"data", "result"});
  if (!results.is_array()) return false;
  are_rates_ = true;
  for (const Json& result : results) add_metric(result);
  return true;
}

Facts CallGraph::facts() const {
  Facts facts;
  std::map<std::string, double> received = requests_;
  std::map<std::string, double> most_sent;
  for (const auto& [ends, calls] : calls_) {
    const auto& [caller, callee] = ends;
    if (caller == callee) continue;
    received[callee] += calls;
    most_sent[caller] = std::max(most_sent[caller], calls);
  }
  for (const auto& [ends, calls] : calls_) {
    const auto& [caller, callee] = ends;
    (void)facts.components[callee];
    if (caller == callee) continue;
    // Nobody counts the requests of users: at least one for each call that they cause.
    const double requests = received.contains(caller) ? received.at(caller) : most_sent.at(caller);
    const auto samples = are_rates_ ? 0 : static_cast<std::uint64_t>(calls);
    Call& call = facts.components[caller].calls[callee];
    call.seen = {{}, Witness::measured, samples};
    call.per_request[""] = std::min(calls / requests, 1000.0);
    if (messages_.contains(ends)) call.fields["optional"] = {"true", Witness::measured};
  }
  for (const auto& [component, type] : types_) {
    // Who calls others sends traces, so that its client is the virtual node.
    if (type == "external" && most_sent.contains(component)) continue;
    facts.components[component].fields["type"] = {type, Witness::measured};
  }
  for (const auto& [component, requests] : requests_) {
    (void)facts.components[component];
    facts.journeys["use-" + component] = {.enters = component, .rate = requests};
  }
  for (const auto& [component, sent] : most_sent) {
    if (received.contains(component)) continue;
    facts.journeys["use-" + component] = {.enters = component, .rate = are_rates_ ? sent : 0};
  }
  return facts;
}

}  // namespace chokepoint::import
