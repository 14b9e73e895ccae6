#include "infra/kubernetes/objects.h"

#include <utility>

namespace chokepoint::kubernetes {
namespace {

std::size_t count_values(const Json& value) {
  std::size_t count = 1;
  if (!value.is_structured()) return count;
  for (const Json& child : value) count += count_values(child);
  return count;
}

}  // namespace

std::string Object::annotation(const std::string& key) const {
  return text(at(json, {"metadata", "annotations", key}));
}

void Objects::add(const Json& value, const std::string& file, std::uint32_t line,
                  const std::any& locator) {
  for (const Json& item : at(value, "items")) add(item, file, line);
  const std::string version = text(at(value, "apiVersion"));
  const std::size_t slash = version.find('/');
  Object object{.group = slash == std::string::npos ? "" : version.substr(0, slash),
                .kind = text(at(value, "kind")),
                .name = text(at(value, {"metadata", "name"})),
                .space = text(at(value, {"metadata", "namespace"})),
                .labels = read_labels(at(value, {"metadata", "labels"})),
                .file = file,
                .line = line,
                .locator = locator};
  if (object.kind.empty() || object.kind.ends_with("List")) return;
  if (object.name.empty()) object.name = "unnamed-" + std::to_string(objects_.size());
  if (object.kind == "Service" && object.group == "serving.knative.dev") {
    object.kind = "KnativeService";
  }
  if (object.kind != "CustomResourceDefinition") object.json = value;  // large, and never needed
  const auto [entry, is_new] =
      objects_.try_emplace({object.kind, object.name, object.space, object.group});
  Object& kept = entry->second;
  if (!is_new && kept.json == object.json) return;
  if (is_new || count_values(object.json) > count_values(kept.json)) kept = std::move(object);
  kept.is_ambiguous = !is_new;
}

std::vector<const Object*> Objects::all() const {
  std::vector<const Object*> found;
  for (const auto& [key, object] : objects_) found.push_back(&object);
  return found;
}

std::vector<const Object*> Objects::of(const std::string& kind) const {
  std::vector<const Object*> found;
  for (auto one = objects_.lower_bound({kind, "", "", ""});
       one != objects_.end() && one->second.kind == kind; ++one) {
    found.push_back(&one->second);
  }
  return found;
}

const Object* Objects::find(const std::string& kind, const std::string& name,
                            const std::string& space) const {
  const Object* found = nullptr;
  for (auto one = objects_.lower_bound({kind, name, "", ""}); one != objects_.end(); ++one) {
    const Object& object = one->second;
    if (object.kind != kind || object.name != name) break;
    if (object.space == space) return &object;
    if (found == nullptr && object.may_be_in(space)) found = &object;
  }
  return found;
}

std::set<std::string> Objects::zones() const {
  std::set<std::string> zones;
  for (const Object* node : of("Node")) zones.insert(label_value(node->labels, kZoneLabel));
  zones.erase("");
  return zones;
}

std::optional<Objects> parse_list(const std::string& text) {
  constexpr int kMaxDepth = 200;  // copying a value recurses
  const auto is_shallow = [](int depth, auto, const auto&) { return depth < kMaxDepth; };
  const Json list = Json::parse(text, is_shallow, /*allow_exceptions=*/false);
  if (!at(list, "items").is_array()) return std::nullopt;
  Objects objects;
  objects.add(list);
  return objects;
}

}  // namespace chokepoint::kubernetes
