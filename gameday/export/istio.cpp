// Faults as virtual services of Istio
// (https://istio.io/latest/docs/tasks/traffic-management/fault-injection/). The proxies of the
// callers make them, so they hit requests, never pods or zones. They have no duration.

#include <fmt/format.h>

#include "gameday/export/objects.h"
#include "scenarios/model/quantity.h"

namespace chokepoint::controller {
namespace {

constexpr const char* kFault = "chokepoint/fault";

class Istio {
 public:
  Istio(const v1::Scenario& scenario, const TargetNames& names)
      : scenario_(scenario), names_(names) {}

  Objects run(const Occurrences& occurrences) {
    for (const Occurrence& one : occurrences) {
      const Status added = add(one);
      if (!added) objects_.leave_out(one, added.error());
    }
    if (!objects_.documents.empty()) explain();
    return std::move(objects_);
  }

 private:
  Status add(const Occurrence& one) {
    if (const Status checked = check_any_tool(one, scenario_); !checked) return checked;
    if (one.named.kind == Kind::place) {
      return cannot("Istio changes requests to services, not zones",
                    "use --as chaos-mesh or --as aws-fis");
    }
    if (one.named.kind == Kind::need) return add_service(one, one.named.part, one.named.whole);
    if (one.named.kind != Kind::component && one.named.kind != Kind::software) {
      return cannot("Istio does not know the parts of a service", kUseChaosMesh);
    }
    for (const std::string& component : components_of(one.named, scenario_)) {
      if (!scenario_.components().at(component).called()) {
        return cannot("it gets no requests", kUseChaosMesh);
      }
      if (const Status added = add_service(one, component, ""); !added) return added;
    }
    return Ok{};
  }

  // For requests from `caller` only, unless that is empty.
  Status add_service(const Occurrence& one, const std::string& component,
                     const std::string& caller) {
    const Result<Object> fault = fault_of(one);
    if (!fault) return fault.error();
    std::string host = names_.of(component);
    Object route{{"fault", *fault}};
    if (!caller.empty()) {
      const Result<Pods> pods = names_.pods_of(caller);
      if (!pods) return pods.error();
      route["match"] = {{{"sourceLabels", pods->labels}}};
    }
    route["route"] = {{{"destination", {{"host", host}}}}};
    Object routes = Object::array({std::move(route)});
    // Without this, other callers would find no route.
    if (!caller.empty()) routes.push_back({{"route", {{{"destination", {{"host", host}}}}}}});
    Object metadata{{"name", fmt::format("{}-{}", one.fault, names_.of(component))}};
    if (!names_.home().empty()) metadata["namespace"] = names_.home();
    metadata["labels"] = {{kFault, one.fault}};
    objects_.documents.push_back({{"apiVersion", "networking.istio.io/v1beta1"},
                                  {"kind", "VirtualService"},
                                  {"metadata", std::move(metadata)},
                                  {"spec", {{"hosts", {host}}, {"http", std::move(routes)}}}});
    if (is_external(component, scenario_)) {
      objects_.assume(
          fmt::format("The mesh has a ServiceEntry for {}, and its requests are HTTP.", host));
    }
    times_.insert(
        {one.fault, fmt::format("{} starts after {} and lasts {}", one.fault,
                                format_duration(one.from_s), format_duration(one.lasts_s()))});
    return Ok{};
  }

  static Result<Object> fault_of(const Occurrence& one) {
    const auto percent = [](double share) { return Object{{"value", share * 100}}; };
    const bool is_part = one.share < 1;
    switch (one.state) {
      case v1::STATE_DOWN:
      case v1::STATE_BAD_VERSION:
        if (is_part) return cannot("Istio cannot stop some pods of a service", kUseChaosMesh);
        return Object{{"abort", {{"percentage", percent(1)}, {"httpStatus", 503}}}};
      case v1::STATE_FAILING:
        return Object{
            {"abort",
             {{"percentage", percent(one.amount > 0 ? one.amount * one.share : one.share)},
              {"httpStatus", 503}}}};
      case v1::STATE_SLOW:
        if (one.amount <= 0) {
          return cannot("Istio cannot slow down by a factor",
                        "write the fault with a time, such as 'by: 200ms'");
        }
        return delay(percent(one.share), one.amount);
      case v1::STATE_CUT_OFF:  // requests get no answer
        return delay(percent(one.share), one.lasts_s());
      default:
        return cannot("Istio has no such fault", kUseChaosMesh);
    }
  }

  static Object delay(Object percentage, double seconds) {
    return {{"delay",
             {{"percentage", std::move(percentage)}, {"fixedDelay", whole_duration(seconds)}}}};
  }

  void explain() {
    const std::string where = names_.home().empty() ? " -n NAMESPACE" : "";
    const std::string& first = times_.begin()->first;
    objects_.start = {fmt::format("kubectl apply{} -f FILE -l {}={}", where, kFault, first)};
    objects_.stop = fmt::format("kubectl delete{} -f FILE -l {}={}", where, kFault, first);
    for (const auto& [fault, time] : times_) {
      objects_.assume(fmt::format("You start and stop the faults: {}.", time));
    }
    objects_.assume("The callers have Istio's proxy, and their requests are HTTP.");
    objects_.assume(
        "No other VirtualService has the same host. Otherwise, copy the `fault` into it.");
    objects_.assume(
        "Timeouts and retries are in the callers: Istio ignores its own during a fault.");
  }

  const v1::Scenario& scenario_;
  const TargetNames& names_;
  std::map<std::string, std::string> times_;  // by fault
  Objects objects_;
};

}  // namespace

Objects istio_objects(const Occurrences& occurrences, const v1::Scenario& scenario,
                      const TargetNames& names) {
  return Istio(scenario, names).run(occurrences);
}

}  // namespace chokepoint::controller
