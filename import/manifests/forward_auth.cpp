#include "import/manifests/forward_auth.h"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <sstream>
#include <utility>

#include "import/manifests/containers.h"
#include "import/manifests/kinds.h"
#include "import/names/words.h"

namespace chokepoint::import::manifests {

using kubernetes::Object;

namespace {

// Adds the names in "sso@docker, compress", without their providers.
void add_middleware_names(std::string list, std::vector<std::string>& names) {
  std::ranges::replace(list, ',', ' ');
  std::istringstream words(boost::to_lower_copy(list));
  for (std::string name; words >> name;) names.push_back(name.substr(0, name.find('@')));
}

std::string space_of(const Json& reference, const Object& from) {
  return reference.contains("namespace") ? text(at(reference, "namespace")) : from.space;
}

// Traefik calls a Middleware NAMESPACE-NAME.
std::string middleware_name(const Json& reference, const Object& from) {
  const std::string name = text(at(reference, "name"));
  const std::size_t provider = name.find('@');
  if (provider != std::string::npos) return name.substr(0, provider);
  return space_of(reference, from) + "-" + name;
}

std::string service_address(const Json& reference, const Object& from) {
  const std::string space = space_of(reference, from);
  return "http://" + text(at(reference, "name")) + (space.empty() ? "" : "." + space + ".svc");
}

// A SecurityPolicy of Envoy Gateway names routes, or their gateways.
bool applies_to(const Object& policy, const Object& route) {
  const auto is_target = [&](const Json* target) {
    const std::string name = text(at(*target, "name"));
    if (text(at(*target, "kind")) == route.kind)
      return name == route.name && policy.may_be_in(route.space);
    return text(at(*target, "kind")) == "Gateway" &&
           std::ranges::any_of(at(route.spec(), "parentRefs"), [&](const Json& parent) {
             return text(at(parent, "name")) == name && policy.may_be_in(space_of(parent, route));
           });
  };
  return text(at(policy.spec(), {"extAuth", "failOpen"})) != "true" &&
         std::ranges::any_of(values_at(policy.spec(), Json::array({"targetRef", "targetRefs"})),
                             is_target);
}

}  // namespace

ForwardAuth::ForwardAuth(const kubernetes::Objects& objects)
    : policies_(objects.of("SecurityPolicy")) {
  for (const Object* object : objects.of("Middleware")) {
    Middleware& middleware = middlewares_[object->space + "-" + object->name];
    middleware.address = text(at(object->spec(), {"forwardAuth", "address"}));
    for (const Json* next : values_at(object->spec(), "chain.middlewares"))
      middleware.chain.push_back(middleware_name(*next, *object));
  }
}

ForwardAuth::ForwardAuth(const std::vector<ComposeProject>& projects) {
  const std::string prefix = "traefik.http.middlewares.";
  const std::string entry_option = ".http.middlewares=";
  for (const ComposeProject& project : projects) {
    for (const auto& [name, service] : project.services) {
      for (const auto& label : at(service.spec, "labels").items()) {
        const std::string key = boost::to_lower_copy(label.key());
        if (!key.starts_with(prefix)) continue;
        Middleware& middleware =
            middlewares_[key.substr(prefix.size(), key.find('.', prefix.size()) - prefix.size())];
        if (key.ends_with(".forwardauth.address")) middleware.address = text(label.value());
        if (key.ends_with(".chain.middlewares"))
          add_middleware_names(text(label.value()), middleware.chain);
      }
      std::istringstream options(
          boost::to_lower_copy(command_line(Json(), at(service.spec, "command"))));
      for (std::string option; options >> option;) {
        const std::size_t found = option.find(entry_option);
        if (option.starts_with("--entrypoints.") && found != std::string::npos)
          add_middleware_names(option.substr(found + entry_option.size()), for_all_);
      }
    }
  }
}

std::vector<Setting> ForwardAuth::settings_of(const Object& route) const {
  std::vector<std::string> names;
  add_middleware_names(route.annotation("traefik.ingress.kubernetes.io/router.middlewares"), names);
  for (const Json* reference :
       values_at(route.spec(), Json::array({"routes.middlewares", "rules.filters.extensionRef"})))
    names.push_back(middleware_name(*reference, route));
  std::set<std::string> addresses = {route.annotation("nginx.ingress.kubernetes.io/auth-url")};
  for (const Json* backend : values_at(route.spec(), "rules.filters.externalAuth.backendRef"))
    addresses.insert(service_address(*backend, route));
  const Json backends = {"http.backendRef", "http.backendRefs", "grpc.backendRef",
                         "grpc.backendRefs"};
  for (const Object* policy : policies_) {
    if (!applies_to(*policy, route)) continue;
    for (const Json* backend : values_at(at(policy->spec(), "extAuth"), backends))
      addresses.insert(service_address(*backend, *policy));
  }
  return follow(std::move(names), std::move(addresses));
}

std::vector<Setting> ForwardAuth::settings_of(const ComposeService& service) const {
  std::vector<std::string> names;
  std::set<std::string> addresses;
  for (const auto& label : at(service.spec, "labels").items()) {
    const std::string key = boost::to_lower_copy(label.key());
    const std::string value = text(label.value());
    if (key.starts_with("caddy") && key.ends_with(".forward_auth"))
      addresses.insert(!value.contains("://") ? "http://" + value : value);
    if (!key.starts_with("traefik.http.routers.")) continue;
    if (key.ends_with(".middlewares")) add_middleware_names(value, names);
    if (key.ends_with(".rule")) names.insert(names.end(), for_all_.begin(), for_all_.end());
  }
  return follow(std::move(names), std::move(addresses));
}

std::vector<Setting> ForwardAuth::follow(std::vector<std::string> names,
                                         std::set<std::string> addresses) const {
  std::vector<Setting> settings;
  std::set<std::string> seen;
  while (!names.empty()) {
    const std::string name = std::move(names.back());
    names.pop_back();
    // Manifests often leave the namespace to the command that applies them.
    const auto is_it = [&](const auto& one) {
      return one.first.starts_with('-') ? name.ends_with(one.first)
                                        : name.starts_with('-') && one.first.ends_with(name);
    };
    auto found = middlewares_.find(name);
    if (found == middlewares_.end()) found = std::ranges::find_if(middlewares_, is_it);
    // Another file defines it. A setting without a value becomes a question.
    if (found == middlewares_.end() && seen.insert(name).second &&
        words::has_word(name, {"auth", "forwardauth", "sso", "authelia", "authentik", "oauth"}))
      settings.push_back({.name = "auth-url", .origin = "middleware " + name});
    if (found == middlewares_.end() || !seen.insert(found->first).second) continue;
    addresses.insert(found->second.address);
    names.insert(names.end(), found->second.chain.begin(), found->second.chain.end());
  }
  addresses.erase("");
  settings.reserve(settings.size() + addresses.size());
  for (const std::string& address : addresses) settings.push_back({"auth-url", address});
  return settings;
}

}  // namespace chokepoint::import::manifests
