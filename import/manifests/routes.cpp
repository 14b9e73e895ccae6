#include "import/manifests/routes.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "import/lines/locator.h"
#include "import/manifests/forward_auth.h"
#include "import/manifests/gateways.h"
#include "import/manifests/kinds.h"
#include "import/names/private_values.h"
#include "import/names/words.h"

namespace chokepoint::import::manifests {

using kubernetes::Object;
using kubernetes::Selector;

namespace {

std::string namespace_in(const Json& reference, const Object& from) {
  return reference.contains("namespace") ? text(at(reference, "namespace")) : from.space;
}

// A Gateway by name and namespace.
using GatewayName = std::pair<std::string, std::string>;

std::vector<GatewayName> gateways_of(const Object& route) {
  std::vector<GatewayName> gateways;
  for (const Json& parent : at(route.spec(), "parentRefs")) {
    if (!words::is_one_of(text(at(parent, "kind")), {"", "Gateway"})) continue;
    gateways.emplace_back(text(at(parent, "name")), namespace_in(parent, route));
  }
  for (const Json& gateway : at(route.spec(), "gateways")) {
    const std::string name = text(gateway);
    const std::size_t slash = name.find('/');
    if (name == "mesh") continue;
    gateways.emplace_back(name.substr(slash + 1),
                          slash == std::string::npos ? route.space : name.substr(0, slash));
  }
  return gateways;
}

class RouteReader {
 public:
  RouteReader(const Units& units, const Resolver& resolver, Facts& facts)
      : units_(units), resolver_(resolver), facts_(facts), logins_(units.objects()) {
    for (const Unit& unit : units.all()) {
      const Product& product = product_of(unit.described());
      if (product.role == ProductRole::ingress || product.protocol == "contour") {
        controllers_.emplace_back(&unit, product.protocol);
      }
    }
  }

  void add(const Object& route, const Json& row) {
    const bool may_be_mesh = route.kind == "VirtualService" || route.spec().contains("parentRefs");
    if (may_be_mesh && gateways_of(route).empty()) return;
    const std::string controller = controller_of(route, row);
    std::set<std::string> backends;
    for (const Json* backend : values_at(route.spec(), at(row, "backends"))) {
      if (number(at(*backend, "weight"), 1) <= 0) continue;
      const auto found =
          facts_.components.find(*backends.insert(backend_of(*backend, route)).first);
      if (found == facts_.components.end() || controller.empty()) continue;
      Lines& lines = found->second.runtime.route_lines;
      if (lines.empty()) lines = rule_lines(route, *backend, {}, "a route to it");
    }
    backends.erase("");
    backends.erase(controller);
    std::vector<Setting> logins = logins_.settings_of(route);
    for (Setting& login : logins) login.lines = {home_of(route)};
    for (const std::string& backend : backends) {
      facts_.journeys["use-" + backend] = {.enters = backend, .is_published = true};
      if (controller.empty()) {
        ask_for_controller(route, backend);
      } else {
        facts_.components[controller].routes.insert(backend);
      }
      Network& network = facts_.components[backend].network;
      network.settings.insert(network.settings.end(), logins.begin(), logins.end());
      if (backends.size() > 1) continue;
      for (const Json* host : values_at(route.spec(), at(row, "hosts"))) {
        if (!text(*host).starts_with('*')) network.hosts.insert(text(*host));
      }
    }
  }

 private:
  // Whoever runs the cluster drains and releases its controller. Its zones still limit the system.
  void ask_for_controller(const Object& route, const std::string& backend) {
    if (is_cloud_balancer(route, units_.objects())) {
      facts_.assumptions.push_back({.text = "a balancer of the cloud forwards the requests",
                                    .about = {backend},
                                    .topic = v1::TOPIC_REMARK});
      return;
    }
    facts_.assumptions.push_back(
        {.text = "requests pass an ingress controller or gateway whose pods are not in the "
                 "files. Its loss is not simulated: import its namespace too",
         .about = {backend},
         .topic = v1::TOPIC_PLACEMENT,
         .if_wrong = v1::IF_WRONG_WORSE,
         .question = "How many replicas does the ingress controller have, and in which zones? "
                     "Import its namespace too."});
  }

  std::string backend_of(const Json& backend, const Object& route) {
    std::string host = text(backend.is_object() ? at(backend, "name") : backend);
    if (host.empty() || host.contains('@') ||
        text(at(backend, {"port", "name"})) == "use-annotation") {
      return {};  // built into the controller
    }
    if (const auto scheme = host.find("://"); scheme != std::string::npos)
      host.erase(0, scheme + 3);
    host = public_host(host.substr(0, host.find_first_of(":/?#;")));
    std::string name = resolver_.find(host, namespace_in(backend, route));
    if (!name.empty()) return name;
    name = resolver_.find_namesake(host);
    if (!name.empty()) {
      facts_.notes.push_back(
          fmt::format("{} {} is taken to lead to {}, although that is in another namespace",
                      route.kind, route.name, name));
      return name;
    }
    const ProductRole role = product_in(host).role;
    if (role == ProductRole::telemetry || role == ProductRole::platform ||
        words::has_word(host, {"argocd", "hubble"}) || route.space == "flux-system") {
      return {};  // a page for operators
    }
    name = plain_name(host);
    if (!facts_.components.contains(name)) facts_.components[name].network.seen_at = host;
    facts_
        .add_unread(
            fmt::format("{} {} leads to {}, but the files have no such Service with pods. Its "
                        "replicas and calls may be missing",
                        route.kind, route.name, host),
            fmt::format("What runs behind the Service {}? Import its files too.", host), {name})
        .title = "what runs behind " + host;
    return name;
  }

  // The pods that an Istio Gateway selects, or that a controller has made for a Gateway.
  std::string pods_of_gateway(const GatewayName& name, const Object* gateway) const {
    std::vector<Selector> selectors;
    if (gateway != nullptr) selectors.push_back(Selector::read(at(gateway->spec(), "selector")));
    for (const char* label : {"gateway.networking.k8s.io/gateway-name", "istio.io/gateway-name",
                              "gateway.envoyproxy.io/owning-gateway-name"}) {
      selectors.push_back(Selector::read(Json::object({{label, name.first}})));
    }
    for (const Selector& selector : selectors) {
      const auto selected = units_.select(selector, {});
      if (!selected.empty()) return selected.front()->component;
    }
    std::string namesake = resolver_.find(name.first, name.second);
    const auto is_it = [&](const auto& one) { return one.first->component == namesake; };
    return std::ranges::any_of(controllers_, is_it) ? namesake : std::string();
  }

  std::string controller_of(const Object& route, const Json& row) const {
    std::string class_name = text(at(route.spec(), "ingressClassName"));
    if (class_name.empty()) class_name = route.annotation("kubernetes.io/ingress.class");
    for (const GatewayName& name : gateways_of(route)) {
      const Object* gateway = units_.objects().find("Gateway", name.first, name.second);
      if (std::string found = pods_of_gateway(name, gateway); !found.empty()) return found;
      if (gateway != nullptr) class_name = text(at(gateway->spec(), "gatewayClassName"));
    }
    std::string described = text(at(row, "controller")) + class_name;
    for (const char* kind : {"IngressClass", "GatewayClass"}) {
      for (const Object* one : units_.objects().of(kind)) {
        const bool is_default =
            one->annotation("ingressclass.kubernetes.io/is-default-class") == "true";
        if (described.empty() && is_default) class_name = one->name;
        if (one->name != class_name) continue;
        described += text(at(one->spec(), "controller")) + text(at(one->spec(), "controllerName"));
      }
    }
    return controller_of_class(class_name, described);
  }

  // Prefers a controller that names the class, then one of the described product.
  std::string controller_of_class(const std::string& name, const std::string& described) const {
    std::tuple<bool, bool, std::string> best;
    for (const auto& [unit, product] : controllers_) {
      const std::string command = unit->described().command + " ";
      const bool names_it = command.contains("class=" + name + " ");
      const bool fits = described.empty() ? product != "contour" : described.contains(product);
      const bool is_open = facts_.journeys.contains("use-" + unit->component);
      if (names_it || fits) best = std::max(best, std::tuple(names_it, is_open, unit->component));
    }
    return std::get<std::string>(best);
  }

  const Units& units_;
  const Resolver& resolver_;
  Facts& facts_;
  const ForwardAuth logins_;
  std::vector<std::pair<const Unit*, std::string>> controllers_;  // with their protocols
};

}  // namespace

void add_routes(const Units& units, const Resolver& resolver, Facts& facts) {
  RouteReader reader(units, resolver, facts);
  for (const Object* object : units.objects().all()) {
    for (const Json* row : rows_for("routes", *object)) reader.add(*object, *row);
  }
}

}  // namespace chokepoint::import::manifests
