// Follows the table `references` of settings.yaml.
#include <algorithm>
#include <functional>
#include <utility>

#include "base/split.h"
#include "import/changes/listing.h"
#include "import/changes/settings.h"
#include "import/cloud/pattern.h"
#include "import/manifests/kinds.h"

namespace chokepoint::import::changes {
namespace {

using kubernetes::Object;
using Keys = std::set<std::string>;

// The template of an object's pods, or null.
const Json& pod_template(const Object& object) {
  if (object.kind == "Pod") return object.json;
  return at(object.kind == "CronJob" ? at(object.spec(), {"jobTemplate", "spec"}) : object.spec(),
            "template");
}

// A number needs no declaration, but containers that declare their ports mean these.
bool listens_on(const std::vector<const Json*>& ports, const std::string& port) {
  return (ports.empty() && cloud::is_digits(port)) ||
         std::ranges::any_of(ports, [&](const Json* one) {
           return text(at(*one, "name")) == port || text(at(*one, "containerPort")) == port;
         });
}

class ReferenceFinder {
 public:
  explicit ReferenceFinder(const std::vector<Object>& cluster) : cluster_(cluster) {
    for (const Object& object : cluster) {
      named_.emplace(object.kind + "/" + object.name, &object);
      if (!at(pod_template(object), {"spec", "containers"}).is_null())
        workloads_.push_back(&object);
      for (const Json& row : settings_table("makers")) {
        if (!cloud::matches(text(at(row, "kind")), object.kind)) continue;
        const auto names = manifests::values_at(object.json, at(row, "names"));
        if (!names.empty()) made_.insert(text(at(row, "makes")) + "/" + text(*names.front()));
      }
    }
  }

  std::vector<Reference> find() && {
    for (const Object& object : cluster_) {
      for (const Json& row : settings_table("references")) {
        const std::string kind = text(at(row, "kind"));
        const bool is_of_pods = kind == "pods";
        if (!is_of_pods && !cloud::matches(kind, object.kind)) continue;
        const Json& start = is_of_pods ? at(pod_template(object), "spec") : object.spec();
        const std::string paths = text(at(row, "at"));
        for (const std::string_view path : split(paths, "|"))
          visit(object, row, start, path, is_of_pods ? "" : "spec", start);
      }
    }
    return std::move(found_);
  }

 private:
  // `element` is the first element of a list on the way, such as a container.
  void visit(const Object& owner, const Json& row, const Json& value, std::string_view path,
             const std::string& attribute, const Json& element, bool is_in_list = false) {
    if (value.is_array()) {
      for (const Json& one : value) {
        const bool is_named = !path.empty() && at(one, "name").is_string();
        visit(owner, row, one, path, attribute + (is_named ? "[" + text(one["name"]) + "]" : ""),
              is_in_list ? element : one, true);
      }
    } else if (!value.is_null() && !path.empty()) {
      const std::string key(path.substr(0, path.find('.')));
      visit(owner, row, at(value, key), path.substr(std::min(key.size() + 1, path.size())),
            attribute + (attribute.empty() ? "" : ".") + key, element, is_in_list);
    } else if (!value.is_null() && text(at(value, "optional")) != "true") {
      const std::string key = object_key(owner.kind, owner.name);
      Reference use{.owner = key,
                    .scope = owner.space,
                    .label = key,
                    .origin = {owner.file, owner.line, key, "kubernetes/" + owner.kind},
                    .attribute = attribute,
                    .is_guard = text(at(row, "guards")) == "true",
                    .object = &owner,
                    .part = &value};
      if (resolve(owner, row, value, element, use)) found_.push_back(std::move(use));
    }
  }

  // Returns whether the value is a reference at all.
  bool resolve(const Object& owner, const Json& row, const Json& value, const Json& element,
               Reference& use) const {
    const std::string to = text(at(row, "to"));
    if (to == "pods" || to == "own pods") return resolve_selector(owner, to != "pods", value, use);
    if (to == "own containers") {
      use.lack = "the pod has no container";
      if (!at(value, {"spec", "containers"}).empty()) use.found = {use.owner};
      return true;
    }
    if (to == "own port") {
      use.target = text(value);
      use.lack = "the container declares no such port";
      use.is_local = !cloud::is_digits(use.target);
      // The containers of a pod share its numbered ports.
      const auto ports = use.is_local
                             ? manifests::values_at(element, "ports")
                             : manifests::values_at(pod_template(owner), "spec.containers.ports");
      if (listens_on(ports, use.target)) use.found = {use.owner};
      return true;
    }
    if (to == "own volume") {
      use.target = text(at(value, "name"));
      use.lack = "the pod has no such volume";
      use.is_local = true;
      auto names = manifests::values_at(pod_template(owner), "spec.volumes.name");
      for (const Json* name :
           manifests::values_at(owner.spec(), "volumeClaimTemplates.metadata.name"))
        names.push_back(name);
      if (std::ranges::any_of(names, [&](const Json* name) { return text(*name) == use.target; }))
        use.found = {use.owner};
      return true;
    }
    if (to == "port of pods") return resolve_target_port(owner, value, use);
    return resolve_name(owner, row, value, use);
  }

  std::vector<const Object*> selected(const Object& owner, const Json& written) const {
    const kubernetes::Selector selector = kubernetes::Selector::read(written);
    std::vector<const Object*> all;
    for (const Object* one : workloads_) {
      const Json& labels = at(pod_template(*one), {"metadata", "labels"});
      if (one->may_be_in(owner.space) && selector.matches(kubernetes::read_labels(labels)))
        all.push_back(one);
    }
    return all;
  }

  bool resolve_selector(const Object& owner, bool is_own, const Json& value, Reference& use) const {
    use.target = value.dump(-1, ' ', false, Json::error_handler_t::replace);
    use.lack = is_own ? "it does not select the pods of its own template" : "it selects no pod";
    use.is_local = is_own;
    for (const Object* one : selected(owner, value)) {
      if (!is_own || one == &owner) use.found.insert(object_key(one->kind, one->name));
    }
    return !value.empty() && (!is_own || std::ranges::contains(workloads_, &owner));
  }

  bool resolve_target_port(const Object& service, const Json& port, Reference& use) const {
    const Json& selector = at(service.spec(), "selector");
    const std::vector<const Object*> pods = selected(service, selector);
    use.target = text(at(port, port.contains("targetPort") ? "targetPort" : "port"));
    if (at(port, "name").is_string()) use.attribute += "[" + text(port["name"]) + "]";
    use.attribute += ".targetPort";
    use.lack = "its pods declare no such port";
    for (const Object* one : pods) {
      const Json paths = Json::array({"spec.containers.ports", "spec.initContainers.ports"});
      if (listens_on(manifests::values_at(pod_template(*one), paths), use.target))
        use.found.insert(object_key(one->kind, one->name));
    }
    return !selector.empty() && !pods.empty();
  }

  static std::string first_at(const Json& value, const Json& paths) {
    if (paths.is_null()) return {};
    const std::vector<const Json*> found = manifests::values_at(value, paths);
    return found.empty() ? "" : text(*found.front());
  }

  static bool has_part(const Object& object, const std::string& port, const std::string& key) {
    const Json& ports = at(object.spec(), "ports");
    const auto is_it = [&](const Json& one) {
      return text(at(one, "name")) == port || text(at(one, "port")) == port;
    };
    const auto has_key = [&](const char* section) {
      return at(object.json, section).contains(key);
    };
    return (port.empty() || ports.empty() || std::ranges::any_of(ports, is_it)) &&
           (key.empty() || has_key("data") || has_key("stringData") || has_key("binaryData"));
  }

  bool resolve_name(const Object& owner, const Json& row, const Json& value, Reference& use) const {
    const std::string name = value.is_object() ? first_at(value, at(row, "name")) : text(value);
    const std::string kind =
        text(at(value.contains("kind") ? value : row, value.contains("kind") ? "kind" : "to"));
    const std::string space = value.contains("namespace") ? text(value["namespace"]) : owner.space;
    const std::string port = first_at(value, at(row, "port"));
    const std::string key = first_at(value, at(row, "key"));
    use.target = object_key(kind, name) + " " + port + key;
    use.lack = "the files have no such " + kind;
    if (made_.contains(kind + "/" + name) || (kind == "ServiceAccount" && name == "default"))
      use.found = {object_key(kind, name)};
    for (auto [one, end] = named_.equal_range(kind + "/" + name); one != end; ++one) {
      if (!one->second->may_be_in(space)) continue;
      if (has_part(*one->second, port, key)) use.found = {object_key(kind, name)};
      use.lack = object_key(kind, name) + (key.empty() ? " has no such port" : " has no such key");
      // Operators and jobs add keys to Secrets.
      use.is_local = kind != "Secret";
    }
    return !name.empty() && port != "use-annotation";
  }

  const std::vector<Object>& cluster_;
  std::multimap<std::string, const Object*> named_;  // by kind and name
  Keys made_;                                        // by controllers
  std::vector<const Object*> workloads_;
  std::vector<Reference> found_;
};

}  // namespace

std::vector<Reference> cluster_references(const std::vector<Object>& cluster) {
  return ReferenceFinder(cluster).find();
}

}  // namespace chokepoint::import::changes
