#pragma once
// Turns the unknown values that can change a review into assumptions, each with its next step.
//
// Unknown are data sources that need an account, variables without a value, hashes, times and
// expressions that fail. An unknown id, ARN or address still links two resources, also through
// templates, JSON and Base64.

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include "base/result.h"
#include "import/cloud/catalog.h"
#include "import/terraform/evaluation.h"
#include "import/terraform/roots.h"

namespace chokepoint::import::terraform {

// Which unknown values of one type of resource matter.
class Decisions {
 public:
  explicit Decisions(const std::string& type);

  // Whether the number of its instances does.
  bool is_structural() const { return is_structural_; }
  // What a field decides, if anything.
  std::optional<v1::Topic> topic_of(const std::string& field) const;
  bool is_count(const std::string& field) const;

 private:
  bool is_structural_ = false;
  std::string placement_;  // patterns of fields
  std::string replicas_;
  std::string counts_;
};

// Thread rule: one thread.
class OpenValues {
 public:
  explicit OpenValues(const Evaluation& evaluation) : evaluation_(evaluation) {}

  // The resource has an unknown value with these marks, which decides the topic.
  void add(cloud::Id resource, const RootModule& root, v1::Topic topic, std::string_view marks);

  // The data source with this address has turned out to need no account.
  void forget(const RootModule& root, const std::string& address);

  // Adds the assumptions. Errors: most of the system is unread; a variable file does not exist.
  Status describe(const Variables& variables, Evaluated& result) const;

 private:
  struct Group {
    std::set<std::string> subjects = {};
    std::set<cloud::Id> resources = {};
  };
  using Key = std::tuple<std::size_t, Cause::Kind, v1::Topic>;  // begins with the number of a root

  std::size_t number_of(const RootModule& root) const;

  const Evaluation& evaluation_;
  std::map<Key, ByName<std::set<cloud::Id>>> affected_ = {};  // by the subject of the cause
};

}  // namespace chokepoint::import::terraform
