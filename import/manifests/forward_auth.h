#pragma once
// Forward authentication: a proxy asks a login service about each request before it passes it on.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "import/manifests/compose_project.h"
#include "import/network.h"
#include "infra/kubernetes/objects.h"

namespace chokepoint::import::manifests {

class ForwardAuth {
 public:
  // Reads Traefik's Middlewares and the policies of gateways. Refers to the objects.
  explicit ForwardAuth(const kubernetes::Objects& objects);
  // Reads Traefik's labels. Projects share their middlewares through a common network.
  explicit ForwardAuth(const std::vector<ComposeProject>& projects);

  // The addresses that are asked, as settings of the backend.
  std::vector<Setting> settings_of(const kubernetes::Object& route) const;
  std::vector<Setting> settings_of(const ComposeService& service) const;

 private:
  struct Middleware {
    std::string address = {};
    std::vector<std::string> chain = {};
  };

  std::vector<Setting> follow(std::vector<std::string> names,
                              std::set<std::string> addresses) const;

  std::map<std::string, Middleware> middlewares_ = {};
  std::vector<std::string> for_all_ = {};  // middlewares of an entry point
  std::vector<const kubernetes::Object*> policies_ = {};
};

}  // namespace chokepoint::import::manifests
