#include "controller/cluster/object_changes.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <optional>

#include "base/instant.h"
#include "base/wall_clock.h"
#include "gameday/plan/sha256.h"
#include "infra/kubernetes/cluster_state.h"

namespace chokepoint::controller {
namespace {

using kubernetes::at;
using kubernetes::ObjectPath;
using kubernetes::text;
using Json = KubeApi::Json;

// All annotations of an object may have 256 KiB.
constexpr std::size_t kMostAnnotated = 250 << 10;

// A patch that fails if the object has changed since it was read. A null `undo` removes it.
Json patch_with_undo(const Json& object, const Json& undo) {
  const auto unless_removed = [&](const std::string& value) {
    return undo.is_null() ? Json() : Json(value);
  };
  return {{"metadata",
           {{"resourceVersion", at(object, {"metadata", "resourceVersion"})},
            {"labels", {{kUndoKey, unless_removed("true")}}},
            {"annotations", {{kUndoKey, unless_removed(undo.dump())}}}}}};
}

bool has_undo(const Json& object) {
  return !at(object, {"metadata", "labels", kUndoKey}).is_null();
}

Json undo_of(const Json& object) {
  return Json::parse(text(at(object, {"metadata", "annotations", kUndoKey})), nullptr, false);
}

Status unless_gone(const Status& status) {
  return status || status.error().code != Code::not_found ? status : Status(Ok{});
}

// The kubelet changes a node often, which makes a patch fail.
template <class Attempt>
auto despite_conflicts(const Attempt& attempt) {
  constexpr int kAttempts = 3;
  auto result = attempt();
  for (int i = 1; i < kAttempts && !result && result.error().code == Code::conflict; ++i)
    result = attempt();
  return result;
}

// All workloads are in one namespace.
Result<std::vector<v1::ClusterPod>> pods_of_workloads(KubeApi& api,
                                                      const std::vector<std::string>& workloads) {
  std::vector<v1::ClusterPod> pods;
  if (workloads.empty()) return pods;
  const std::string space = ObjectPath(workloads.front()).space;
  const kubernetes::Objects no_others;
  kubernetes::StateReader reader(no_others, {space});
  const Status read =
      api.for_each({"pods", space}, {}, [&](Json pod) { reader.add_pod(std::move(pod)); });
  if (!read) return read.error();
  const v1::ClusterState state = reader.take();
  for (const v1::ClusterPod& pod : state.pods()) {
    if (std::ranges::contains(workloads, pod.workload())) pods.push_back(pod);
  }
  return pods;
}

// A StatefulSet replaces no pod while one is not ready, so the restart of its rollout is not
// enough. Kubernetes documents this as "forced rollback". A Deployment or DaemonSet needs no help.
bool is_broken_by_change(const v1::ClusterPod& pod, const Json& undo) {
  if (ObjectPath(pod.workload()).middle != "statefulset" || !pod.is_alive()) return false;
  // An old pod that is only unready may just miss its peer.
  if (const Json& before = at(undo, {"restarts", pod.uid()}); before.is_number())
    return !pod.is_ready() && pod.restarts() > kubernetes::number(before);
  const bool is_of_fault =
      undo.contains("stamp") &&
      (pod.restarted_at().empty() || pod.restarted_at() == text(at(undo, "stamp")));
  return is_of_fault && (!pod.is_ready() || pod.restarts() > 0);
}

Status restart_readers(KubeApi& api, const std::vector<std::string>& readers, const Json& undo) {
  const Result<std::vector<v1::ClusterPod>> pods = pods_of_workloads(api, readers);
  if (!pods) return pods.error();
  for (const v1::ClusterPod& pod : *pods) {
    if (Status refreshed = refresh_volumes(api, pod); !refreshed) return refreshed;
  }
  for (const std::string& reader : readers) {
    if (!check_has_rollouts(reader)) continue;
    if (Status done = unless_gone(restart_rollout(api, reader, new_stamp())); !done) return done;
  }
  for (const v1::ClusterPod& pod : *pods) {
    if (!is_broken_by_change(pod, undo)) continue;
    Status deleted = unless_gone(
        api.delete_pod({"pods", pod.namespace_(), pod.name()}, pod.uid(), /*at_once=*/false));
    if (!deleted && deleted.error().code != Code::conflict) return deleted;
  }
  return Ok{};
}

// The undo goes last: pods that started with the large file may have read it only once.
Status restore_key(KubeApi& api, const ObjectName& name, const Json& map) {
  const Json undo = undo_of(map);
  const std::string key = text(at(undo, "key"));
  if (sha256(text(at(map, {"data", key}))) == text(at(undo, "sha256"))) {
    const Json original = {
        {"metadata", {{"resourceVersion", at(map, {"metadata", "resourceVersion"})}}},
        {"data", {{key, at(undo, "original")}}}};
    if (Status restored = api.patch(name, original); !restored) return restored;
  }
  std::vector<std::string> readers;
  for (const Json& reader : at(undo, "readers")) {
    // Whoever can edit the ConfigMap can edit its undo.
    if (ObjectPath(text(reader)).space == name.space) readers.push_back(text(reader));
  }
  if (Status restarted = restart_readers(api, readers, undo); !restarted) return restarted;
  Json removal = patch_with_undo(map, nullptr);
  removal["metadata"].erase("resourceVersion");
  return api.patch(name, removal);
}

}  // namespace

Result<bool> cordon(KubeApi& api, const std::string& node, double until) {
  const ObjectName name{.kind = "nodes", .name = node};
  return despite_conflicts([&]() -> Result<bool> {
    const Result<Json> object = api.get(name);
    if (!object) return object.error();
    if (at(*object, {"spec", "unschedulable"}) == true) return false;
    Json changes = patch_with_undo(*object, {{"until", until}});
    changes["spec"]["unschedulable"] = true;
    const Status patched = api.patch(name, changes);
    return patched ? Result<bool>(true) : patched.error();
  });
}

Result<std::string> value_to_change(const Json& config_map, const std::string& key) {
  const std::string name = text(at(config_map, {"metadata", "name"}));
  const Json& value = at(config_map, {"data", key});
  if (!value.is_string()) {
    return Error{.code = Code::not_found,
                 .message = fmt::format("the ConfigMap {} has no text under '{}'", name, key)};
  }
  if (has_undo(config_map)) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("the ConfigMap {} has a fault already", name),
                 .hint = "wait until it is reverted"};
  }
  if (at(config_map, "immutable") == true) {
    return Error{.code = Code::denied,
                 .message = fmt::format("the ConfigMap {} is immutable", name),
                 .hint = "create it without 'immutable' in staging; nothing was changed"};
  }
  if (value.dump().size() + at(config_map, {"metadata", "annotations"}).dump().size() >
      kMostAnnotated) {
    return Error{.code = Code::denied,
                 .message = fmt::format("'{}' of the ConfigMap {} is too large for an annotation, "
                                        "which would keep it for the revert",
                                        key, name),
                 .hint = "nothing was changed"};
  }
  return text(value);
}

Status change_key(KubeApi& api, const KeyChange& change) {
  const ObjectPath path(change.key);
  const ObjectName name{"configmaps", path.space, path.middle};
  const Result<Json> map = api.get(name);
  const Result<std::string> present = map ? value_to_change(*map, path.last) : map.error();
  if (!present) return present.error();
  if (*present != change.original)
    return Error{.code = Code::conflict, .message = "somebody has just changed the ConfigMap"};
  Json changes = patch_with_undo(*map, {{"until", change.until},
                                        {"key", path.last},
                                        {"original", change.original},
                                        {"sha256", sha256(change.value)},
                                        {"readers", change.readers},
                                        {"stamp", change.stamp},
                                        {"restarts", change.restarts}});
  changes["data"][path.last] = change.value;
  return api.patch(name, changes);
}

Result<bool> is_changed(KubeApi& api, const ObjectName& object) {
  const Result<Json> now = api.get(object);
  if (!now) return now.error().code == Code::not_found ? Result<bool>(false) : now.error();
  if (object.kind == "nodes") return has_undo(*now) && at(*now, {"spec", "unschedulable"}) == true;
  const Json undo = undo_of(*now);
  return sha256(text(at(*now, {"data", text(at(undo, "key"))}))) == text(at(undo, "sha256"));
}

Status revert_change(KubeApi& api, const ObjectName& object) {
  return unless_gone(despite_conflicts([&]() -> Status {
    const Result<Json> now = api.get(object);
    if (!now) return now.error();
    if (!has_undo(*now)) return Ok{};
    if (object.kind != "nodes") return restore_key(api, object, *now);
    Json changes = patch_with_undo(*now, nullptr);
    changes["spec"]["unschedulable"] = nullptr;
    return api.patch(object, changes);
  }));
}

Result<std::vector<std::string>> revert_changes(KubeApi& api, const v1::ClusterAccess& access,
                                                Changes which) {
  std::vector<ObjectName> lists;
  if (access.nodes()) lists.push_back({.kind = "nodes"});
  for (const std::string& space : access.namespaces()) lists.push_back({"configmaps", space});
  std::vector<std::string> lines;
  std::optional<Error> failure;  // one object must not keep the others changed
  for (const ObjectName& list : lists) {
    const Result<Json> changed = api.list(list, kUndoKey);
    if (!changed) {
      // A namespace that was deleted took the role with it.
      if (changed.error().code != Code::denied) failure = changed.error();
      lines.push_back(changed.error().message);
      continue;
    }
    for (const Json& object : *changed) {
      const double until = kubernetes::number(at(undo_of(object), "until"));
      if (which == Changes::expired && until > seconds_since_1970()) continue;
      const ObjectName name{list.kind, list.space, text(at(object, {"metadata", "name"}))};
      if (const Status reverted = revert_change(api, name); !reverted) {
        failure = reverted.error();
      } else {
        lines.push_back(list.space.empty()
                            ? "uncordoned " + name.name
                            : fmt::format("restored the ConfigMap {}/{}", name.space, name.name));
      }
    }
  }
  if (failure) return *failure;
  return lines;
}

Status check_has_rollouts(const std::string& workload) {
  const ObjectPath path(workload);
  if (path.middle == "deployment" || path.middle == "statefulset" || path.middle == "daemonset")
    return Ok{};
  return Error{.message = fmt::format("the {} {} has no rollout that Kubernetes can restart",
                                      path.middle, path.last),
               .hint = "only a Deployment, a StatefulSet or a DaemonSet has one"};
}

Json find_workload(KubeApi& api, const std::string& workload) {
  const ObjectPath path(workload);
  Json found;
  if (!check_has_rollouts(workload)) return found;
  (void)api.for_each({path.middle + "s", path.space}, {.fields = "metadata.name=" + path.last},
                     [&](Json one) {
                       if (at(one, {"metadata", "name"}) == path.last) found = std::move(one);
                     });
  return found;
}

std::string new_stamp() {
  return format_instant(std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now()));
}

Status restart_rollout(KubeApi& api, const std::string& workload, const std::string& stamp) {
  if (Status known = check_has_rollouts(workload); !known) return known;
  const ObjectPath path(workload);
  Json changes;
  changes["spec"]["template"]["metadata"]["annotations"][kubernetes::kRestartedAt] = stamp;
  return api.patch({path.middle + "s", path.space, path.last}, changes);
}

Status refresh_volumes(KubeApi& api, const v1::ClusterPod& pod) {
  const Json changes = {{"metadata", {{"annotations", {{"chokepoint-refreshed", new_stamp()}}}}}};
  return unless_gone(api.patch({"pods", pod.namespace_(), pod.name()}, changes));
}

}  // namespace chokepoint::controller
