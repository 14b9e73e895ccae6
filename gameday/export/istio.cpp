// Faults as virtual services of Istio
// (https://istio.io/latest/docs/tasks/traffic-management/fault-injection/). The proxies of the
// callers make them, so they hit requests, never pods or zones. They have no duration.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "gameday/export/object_names.h"
#include "gameday/export/objects.h"
#include "gameday/export/reach.h"
#include "gameday/export/replica_choice.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

constexpr const char* kFault = "chokepoint/fault";
constexpr std::size_t kLongestIstioName = 63;

// The routes of one fault to one host. Sidecars use only one virtual service for each host.
struct FaultyService {
  std::string fault;
  std::string component;
  std::string host;
  bool has_users = false;
  Object routes = Object::array();
};

class Istio {
 public:
  Istio(const v1::Scenario& scenario, const TargetNames& names)
      : scenario_(scenario), names_(names) {}

  Objects run(const Occurrences& occurrences) {
    for (const Occurrence& one : occurrences) {
      // A fault in software has several targets, and is exported whole or not at all.
      auto before = std::tuple(services_, times_, objects_);
      const Status added = add(one);
      if (added) continue;
      std::tie(services_, times_, objects_) = std::move(before);
      objects_.leave_out(one, added.error());
    }
    for (const FaultyService& service : services_) write(service);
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
    if (needs_exact_replicas(one, scenario_)) {
      return cannot("Istio hits a share of the requests, not certain replicas", kUseChaosMesh);
    }
    if (Status speaks = check_speaks_http(component, scenario_, names_); !speaks) return speaks;
    const Callers callers = callers_of(component, scenario_);
    const auto is_outside = [&](const std::string& name) { return is_external(name, scenario_); };
    // Requests of users and of other companies come through a gateway.
    const bool has_users =
        caller.empty() && (callers.users || std::ranges::any_of(callers.components, is_outside));
    if (!has_users && callers.components.empty()) {
      return cannot("nothing calls it", "add it to the 'needs' of its callers");
    }
    if (is_external(component, scenario_)) {
      if (const auto named = external_host(component, names_); !named) return named.error();
      if (std::ranges::all_of(callers.components, is_outside)) {
        return cannot("all its callers are outside the mesh", "stop their requests instead");
      }
    }
    if (has_users && !is_external(component, scenario_) && names_.gateway().empty()) {
      return cannot("users call it, and rules for sidecars do not apply at a gateway",
                    "add --gateway GATEWAY=HOST, or --gateway mesh if the users have a sidecar");
    }
    const std::string host = host_of(component);
    if (!names_.is_renamed(component) && !is_dns_label(component)) {
      return cannot(fmt::format("no service can be called '{}'", component),
                    fmt::format("add --name {}=NAME", component));
    }
    Object route{{"fault", *fault}};
    if (!caller.empty()) {
      const Result<Pods> pods = names_.pods_of(caller);
      if (!pods) return pods.error();
      route["match"] = {{{"sourceLabels", pods->labels}}};
    }
    route["route"] = {{{"destination", {{"host", host}}}}};
    FaultyService& service = service_for(one.fault, component, host);
    service.has_users = service.has_users || (has_users && !is_external(component, scenario_));
    if (std::find(service.routes.begin(), service.routes.end(), route) == service.routes.end()) {
      // The first route that matches applies.
      service.routes.insert(caller.empty() ? service.routes.end() : service.routes.begin(), route);
    }
    if (is_external(component, scenario_)) {
      objects_.assume(
          fmt::format("The mesh has a ServiceEntry for {}, and its requests are HTTP.", host));
    }
    times_.push_back(fmt::format("{} starts after {} and lasts {}", label_of(one.fault),
                                 exact_duration(one.from_s), exact_duration(one.lasts_s())));
    return Ok{};
  }

  // A short name means a service in the namespace of the virtual service.
  std::string host_of(const std::string& component) const {
    std::string name = names_.of(component);
    const Result<Pods> pods = names_.pods_of(component);
    if (!pods || is_external(component, scenario_) || pods->in.empty() || pods->in == names_.home())
      return name;
    return fmt::format("{}.{}.svc.cluster.local", name, pods->in);
  }

  FaultyService& service_for(const std::string& fault, const std::string& component,
                             const std::string& host) {
    for (FaultyService& one : services_) {
      if (one.fault == fault && one.host == host) return one;
    }
    return services_.emplace_back(FaultyService{fault, component, host});
  }

  const std::string& label_of(const std::string& fault) {
    std::string& label = labels_[fault];
    if (label.empty()) label = label_values_.make(fault);
    return label;
  }

  void write(const FaultyService& service) {
    Object spec{{"hosts", Object::array({service.host})}};
    const std::string& gateway = names_.gateway();
    if (const std::size_t equals = gateway.find('=');
        service.has_users && equals != std::string::npos) {
      const std::string entry = gateway.substr(equals + 1);
      spec["hosts"].push_back(entry);
      spec["gateways"] = Object::array({"mesh", gateway.substr(0, equals)});
      objects_.assume(fmt::format("All requests for {} go to {}.", entry, service.component));
    }
    spec["http"] = service.routes;
    if (service.routes.back().contains("match")) {  // other callers need a route too
      spec["http"].push_back({{"route", {{{"destination", {{"host", service.host}}}}}}});
    }
    Object metadata{{"name", object_names_.make(fmt::format("{}-{}", service.fault,
                                                            names_.of(service.component)))}};
    if (!names_.home().empty()) metadata["namespace"] = names_.home();
    metadata["labels"] = {{kFault, label_of(service.fault)}};
    objects_.documents.push_back({{"apiVersion", "networking.istio.io/v1beta1"},
                                  {"kind", "VirtualService"},
                                  {"metadata", std::move(metadata)},
                                  {"spec", std::move(spec)}});
  }

  static Result<Object> fault_of(const Occurrence& one) {
    const auto percent = [](double share) { return Object{{"value", share * 100}}; };
    const bool is_lost = one.state == v1::STATE_DOWN || one.state == v1::STATE_BAD_VERSION ||
                         one.state == v1::STATE_CUT_OFF;
    if (is_lost && one.share < 1) {
      return cannot("Istio cannot stop some pods of a service", kUseChaosMesh);
    }
    switch (one.state) {
      case v1::STATE_DOWN:
      case v1::STATE_BAD_VERSION:
      case v1::STATE_FAILING:
        return Object{{"abort", {{"percentage", percent(one.affected())}, {"httpStatus", 503}}}};
      case v1::STATE_SLOW:
        if (one.amount <= 0) {
          return cannot("Istio cannot slow down by a factor",
                        "write the fault with a time, such as 'by: 200ms'");
        }
        return delay(percent(one.share), one.amount);
      case v1::STATE_CUT_OFF:  // requests get no answer
        return delay(percent(one.affected()), one.lasts_s());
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
    const std::string& first = label_of(services_.front().fault);
    objects_.start = {fmt::format("kubectl apply{} -f FILE -l {}={}", where, kFault, first)};
    objects_.stop = fmt::format("kubectl delete{} -f FILE -l {}={}", where, kFault, first);
    for (const std::string& time : times_) {
      objects_.assume(fmt::format("You start and stop the faults: {}.", time));
    }
    std::map<std::string, std::vector<std::string>> by_host;
    for (const FaultyService& one : services_) by_host[one.host].push_back(label_of(one.fault));
    for (const auto& [host, faults] : by_host) {
      if (faults.size() < 2) continue;
      objects_.assume(fmt::format("Only one of {} runs at a time: they have the same host, {}.",
                                  fmt::join(faults, ", "), host));
    }
    objects_.assume("The callers have Istio's proxy, and their requests are HTTP.");
    objects_.assume(
        "No other VirtualService has the same host. Otherwise, copy the `fault` into it.");
    objects_.assume(
        "Timeouts and retries are in the callers: Istio ignores its own during a fault.");
  }

  const v1::Scenario& scenario_;
  const TargetNames& names_;
  std::vector<FaultyService> services_;
  std::vector<std::string> times_;
  std::map<std::string, std::string> labels_;  // by fault
  ObjectNames label_values_{kLongestIstioName};
  ObjectNames object_names_{kLongestIstioName};
  Objects objects_;
};

}  // namespace

Objects istio_objects(const Occurrences& occurrences, const v1::Scenario& scenario,
                      const TargetNames& names) {
  return Istio(scenario, names).run(occurrences);
}

}  // namespace chokepoint::controller
