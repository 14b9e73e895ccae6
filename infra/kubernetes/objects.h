#pragma once
// Kubernetes objects from manifests or `kubectl get`, whatever their order and their files.

#include <any>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "base/json_access.h"
#include "infra/kubernetes/selector.h"

namespace chokepoint::kubernetes {

using Json = nlohmann::json;
using json_access::at;
using json_access::number;
using json_access::text;

struct Object {
  std::string group = {};  // of its API: "apps"; empty for the core group
  std::string kind = {};
  std::string name = {};
  std::string space = {};  // its namespace; manifests often leave it out
  Labels labels = {};
  Json json = {};
  std::string file = {};
  std::uint32_t line = 0;
  bool is_ambiguous = false;  // another definition of it differs
  std::any locator = {};      // with which the reader of its file finds the lines of its values

  const Json& spec() const { return at(json, "spec"); }
  std::string annotation(const std::string& key) const;
  bool may_be_in(const std::string& other_space) const {
    return space.empty() || other_space.empty() || space == other_space;
  }
};

class Objects {
 public:
  // Adds an object or a list of them. Of two definitions of one object, the longer one stays: the
  // other is usually a patch.
  void add(const Json& value, const std::string& file = {}, std::uint32_t line = 0,
           const std::any& locator = {});

  bool is_empty() const { return objects_.empty(); }
  // Sorted by kind, name and namespace. The Service of Knative has the kind KnativeService.
  std::vector<const Object*> all() const;
  std::vector<const Object*> of(const std::string& kind) const;
  // Null if there is none. An object of that very namespace wins over one without a namespace.
  const Object* find(const std::string& kind, const std::string& name,
                     const std::string& space = {}) const;
  // The zones of the nodes.
  std::set<std::string> zones() const;

 private:
  using Key = std::tuple<std::string, std::string, std::string, std::string>;
  std::map<Key, Object> objects_ = {};  // by kind, name, namespace and group
};

// What `kubectl get -o json` prints; nothing if the text is no such list.
std::optional<Objects> parse_list(const std::string& text);

}  // namespace chokepoint::kubernetes
