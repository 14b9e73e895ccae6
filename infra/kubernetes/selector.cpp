#include "infra/kubernetes/selector.h"

#include <algorithm>

#include "base/json_access.h"

namespace chokepoint::kubernetes {

using json_access::at;
using json_access::text;

std::string canonical_label(const std::string& key) {
  if (!key.starts_with("topology.") && !key.starts_with("failure-domain.")) return key;
  if (key.ends_with("/zone")) return kZoneLabel;
  return key.ends_with("/region") ? "topology.kubernetes.io/region" : key;
}

Labels read_labels(const nlohmann::json& mapping) {
  Labels labels;
  if (!mapping.is_object()) return labels;
  for (const auto& [key, value] : mapping.items()) {
    const std::string canonical = canonical_label(key);
    if (canonical == key || !labels.contains(canonical)) labels[canonical] = text(value);
  }
  return labels;
}

std::string label_value(const Labels& labels, const std::string& key) {
  const auto found = labels.find(key);
  return found == labels.end() ? std::string() : found->second;
}

bool Requirement::matches(const Labels& labels) const {
  const auto found = labels.find(key);
  return is_negated !=
         (found != labels.end() && (values.empty() || values.contains(found->second)));
}

Selector Selector::read(const nlohmann::json& selector) {
  Selector result;
  const bool is_plain = !selector.contains("matchLabels") && !selector.contains("matchFields") &&
                        !selector.contains("matchExpressions") &&
                        !selector.contains("matchLabelExpressions");
  for (const auto& [key, value] : read_labels(is_plain ? selector : at(selector, "matchLabels"))) {
    result.requirements.push_back({key, {value}});
  }
  for (const char* list : {"matchExpressions", "matchLabelExpressions", "matchFields"}) {
    for (const nlohmann::json& expression : at(selector, list)) {
      const std::string operation = text(at(expression, "operator"));
      Requirement& requirement = result.requirements.emplace_back();
      requirement.key = canonical_label(text(at(expression, "key")));
      if (requirement.key == "metadata.name") requirement.key = kHostLabel;  // a field of nodes
      requirement.is_negated = operation == "NotIn" || operation == "DoesNotExist";
      if (operation == "Gt" || operation == "Lt") continue;
      for (const auto& value : at(expression, "values")) requirement.values.insert(text(value));
    }
  }
  return result;
}

bool Selector::matches(const Labels& labels) const {
  return std::ranges::all_of(requirements, [&](const auto& one) { return one.matches(labels); });
}

Labels Selector::exact_labels() const {
  Labels labels;
  for (const Requirement& one : requirements) {
    if (!one.is_negated && one.values.size() == 1) labels[one.key] = *one.values.begin();
  }
  return labels;
}

}  // namespace chokepoint::kubernetes
