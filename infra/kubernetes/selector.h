#pragma once
// Label selectors of Services, workloads and node affinities.

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <vector>

namespace chokepoint::kubernetes {

using Labels = std::map<std::string, std::string>;

// The label of a node that names its zone.
inline constexpr const char* kZoneLabel = "topology.kubernetes.io/zone";

// The label of a node that names the node itself.
inline constexpr const char* kHostLabel = "kubernetes.io/hostname";

// Replaces the deprecated labels for zones and regions, and those of storage drivers.
std::string canonical_label(const std::string& key);

Labels read_labels(const nlohmann::json& mapping);

// The value of a label, or "".
std::string label_value(const Labels& labels, const std::string& key);

struct Requirement {
  std::string key = {};
  std::set<std::string> values = {};  // empty: any value
  bool is_negated = false;

  bool matches(const Labels& labels) const;
};

struct Selector {
  std::vector<Requirement> requirements = {};

  // Reads `matchLabels` and `matchExpressions`, or a plain mapping of labels.
  static Selector read(const nlohmann::json& selector);

  // An empty selector matches everything.
  bool matches(const Labels& labels) const;
  // The labels that must have one exact value.
  Labels exact_labels() const;
};

}  // namespace chokepoint::kubernetes
