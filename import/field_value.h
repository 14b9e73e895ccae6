#pragma once
// The value of a field in a draft. Values that the passes ask about keep their type, and become
// YAML only when the draft is written.

#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace chokepoint::import {

// `replicas`: 3, or 3..6.
struct ReplicaCount {
  int least = 1;
  int most = least;
  bool is_scaled = most > least;  // a scaler keeps the count; "1..1" replaces a lost replica
};

// `in` or `one_of`: a, [a, b] or {a: 2, b: 1}.
struct NameList {
  std::vector<std::string> names = {};
  std::vector<std::string> weights = {};  // one for each name, or none
  bool keeps_brackets = false;            // around a single name too

  bool operator==(const NameList&) const = default;
};

struct Standby {
  NameList in = {};
  // The settings of an automatic takeover, such as "takes: 10s". Without one, a team promotes it.
  std::optional<std::string> takeover = {};
};

struct HealthCheck {
  std::string timing = {};  // such as "every: 10s, misses: 3"
  bool restarts = false;
  std::string node_grace = {};
  bool removes_only_replica = false;
};

class FieldValue {
 public:
  FieldValue() = default;
  // Any other value, as a scenario writes it.
  FieldValue(std::string yaml) : value_(std::move(yaml)) {}
  FieldValue(const char* yaml) : value_(std::string(yaml)) {}
  FieldValue(ReplicaCount count) : value_(count) {}
  FieldValue(NameList names) : value_(std::move(names)) {}
  FieldValue(Standby standby) : value_(std::move(standby)) {}
  FieldValue(HealthCheck check) : value_(std::move(check)) {}

  std::string yaml() const;

  // Null if the value has another type.
  template <class Type>
  const Type* as() const {
    return std::get_if<Type>(&value_);
  }
  template <class Type>
  Type* as() {
    return std::get_if<Type>(&value_);
  }

  // Values of different types are equal if a scenario writes them alike.
  bool operator==(const FieldValue& other) const;

 private:
  std::variant<std::string, ReplicaCount, NameList, Standby, HealthCheck> value_;
};

}  // namespace chokepoint::import
