#include "import/mesh.h"

#include <fmt/format.h>

#include <algorithm>

#include "scenarios/model/quantity.h"

namespace chokepoint::import {
namespace {

// Durations are written as in Go: 1.5s, 200ms, 1m30s.
void add_duration(const Json& written, const std::string& field, Fields& fields) {
  const Result<Number> length = parse_quantity(text(written), v1::UNIT_DURATION);
  if (!length || length->value <= 0) return;  // 0s: no timeout
  fields[field] = {format_duration(length->value), Witness::configured};
}

void add_virtual_service(const Json& object, const auto& component_at, Facts& facts) {
  for (const Json& host : at(object, {"spec", "hosts"})) {
    const std::string component = component_at(text(host), object);
    if (component.empty()) continue;
    Fields& fields = facts.components[component].for_callers;
    for (const Json& route : at(object, {"spec", "http"})) {
      add_duration(at(route, "timeout"), "timeout", fields);
      const Json& attempts = at(route, {"retries", "attempts"});
      if (!attempts.is_null()) {
        fields["retries"] = {fmt::format("{:.0f}", number(attempts)), Witness::configured};
      }
      const Json& each = at(route, {"retries", "perTryTimeout"});
      if (!each.is_null()) add_duration(each, "timeout", fields);
    }
  }
}

void add_route(const Json& object, const auto& component_at, Facts& facts) {
  for (const Json& rule : at(object, {"spec", "rules"})) {
    for (const Json& backend : at(rule, "backendRefs")) {
      const std::string component = component_at(text(at(backend, "name")), object);
      if (component.empty()) continue;
      add_duration(at(rule, {"timeouts", "request"}), "timeout",
                   facts.components[component].for_callers);
    }
  }
}

// Istio leaves a replica out after some errors in a row, like a health check.
void add_destination_rule(const Json& object, const auto& component_at, Facts& facts) {
  const std::string component = component_at(text(at(object, {"spec", "host"})), object);
  const Json& detection = at(object, {"spec", "trafficPolicy", "outlierDetection"});
  if (component.empty() || !detection.is_object()) return;
  const Result<Number> interval =
      parse_quantity(text(at(detection, "interval")), v1::UNIT_DURATION);
  Facts::add(facts.components[component].fields, "health_check",
             {fmt::format("{{every: {}, misses: {:.0f}}}",
                          format_duration(interval ? interval->value : 10),
                          std::clamp(number(at(detection, "consecutive5xxErrors"), 5), 1.0, 100.0)),
              Witness::configured});
}

void add_annotations(const Json& service, const auto& component_at, Facts& facts) {
  const Json& annotations = at(service, {"metadata", "annotations"});
  const std::string component = component_at(text(at(service, {"metadata", "name"})), service);
  if (component.empty() || !annotations.is_object()) return;
  Fields& fields = facts.components[component].for_callers;
  add_duration(at(annotations, "timeout.linkerd.io/request"), "timeout", fields);
  const bool is_retried = !text(at(annotations, "retry.linkerd.io/http")).empty() ||
                          !text(at(annotations, "retry.linkerd.io/grpc")).empty();
  if (is_retried) {
    fields["retries"] = {
        fmt::format("{:.0f}", number(at(annotations, "retry.linkerd.io/limit"), 1)),
        Witness::configured};
  }
}

}  // namespace

void add_mesh(const MeshObjects& objects, const ComponentAt& component_at, Facts& facts) {
  for (const Json& one : objects.virtual_services) add_virtual_service(one, component_at, facts);
  for (const Json& one : objects.routes) add_route(one, component_at, facts);
  for (const Json& one : objects.destination_rules) add_destination_rule(one, component_at, facts);
  for (const Json& one : objects.services) add_annotations(one, component_at, facts);
  if (objects.virtual_services.empty() && objects.destination_rules.empty()) return;
  // Istio's own default, for calls that its configuration does not name.
  for (auto& [name, component] : facts.components) {
    Facts::add(component.for_callers, "retries", {"2", Witness::hinted});
  }
}

}  // namespace chokepoint::import
