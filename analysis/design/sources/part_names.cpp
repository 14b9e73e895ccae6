#include "analysis/design/sources/part_names.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <re2/re2.h>

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/design/stated_copies.h"
#include "base/sorted.h"
#include "scenarios/model/origins.h"
#include "scenarios/model/products.h"

namespace chokepoint::sim {
namespace {

// Its distinct words, without those that tell copies apart.
std::string name_stem(std::string name) {
  static const RE2 kRole(
      R"(\b(?:master|primary|main|leader|writer|replicas?|slaves?|secondary|standby|follower|read(?:er|only)?|ro|rw|blue|green|east|west|[a-c])\b|\d+[a-c]?\b)");
  RE2::GlobalReplace(&name, kRole, "");
  const std::vector<std::string> words = split_words(name);
  return fmt::to_string(fmt::join(std::set(words.begin(), words.end()), " "));
}

}  // namespace

bool is_ingress(const std::string& name) {
  return product_in(name).role == ProductRole::ingress ||
         std::ranges::contains(split_words(name), "ingress");
}

bool is_own_proxy(const v1::Scenario& design, const std::string& name) {
  const v1::Component& spec = design.components().at(name);
  const ProductRole role = product_in(name).role;
  return !spec.external() && !is_store(spec) &&
         (role == ProductRole::balancer || role == ProductRole::gateway || is_ingress(name));
}

bool suggests_side_role(const std::string& name) {
  static const RE2 kAside(
      R"(\b(?:dev|development|staging|test|testnet|devnet|qa|sandbox|demo|debug|bastion|tfstate|grafana|prometheus|loki|thanos)\b)");
  return RE2::PartialMatch(name, kAside);
}

std::map<std::string, std::string> namesakes_in(const v1::Scenario& design) {
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> alike;
  std::map<std::string, std::string> namesakes;
  for (const std::string& name : sorted_names(design.components())) {
    if (!is_defined_by_files(design, name)) continue;
    alike[{design.components().at(name).type(), name_stem(name)}].push_back(name);
    for (const v1::SourceLine& line : design.origins().at(name).lines()) {
      if (line.of().starts_with(kReplicaOfLine))
        namesakes[name] = line.of().substr(std::string_view(kReplicaOfLine).size());
    }
  }
  for (const auto& [stem, names] : alike) {
    for (std::size_t at = 0; names.size() > 1 && at < names.size(); ++at)
      namesakes.try_emplace(names[at], names[at == 0 ? 1 : 0]);
  }
  return namesakes;
}

}  // namespace chokepoint::sim
