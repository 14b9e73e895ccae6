#include "import/containers.h"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "scenarios/model/products.h"

namespace chokepoint::import {
namespace {

constexpr int kFewestVoters = 3;

bool contains_data(const std::string& folder) {
  static constexpr std::array<std::string_view, 3> kFolders = {"/var/lib/", "/bitnami/",
                                                               "/usr/share/"};
  return std::ranges::any_of(kFolders,
                             [&](std::string_view begin) { return folder.starts_with(begin); });
}

}  // namespace

void add_product(const std::string& image, const std::vector<std::string>& volumes,
                 Fields& fields) {
  // Without the registry and the version: registry.example.com/tools/postgres:16
  std::string product = image.substr(image.rfind('/') + 1);
  product.resize(std::min(product.find_first_of(":@"), product.size()));
  std::string type = type_of_product(product);
  for (const std::string& folder : volumes) {
    if (!type.empty()) break;
    if (!contains_data(folder)) continue;
    product = folder;
    type = type_of_product(folder);
  }
  if (type.empty()) return;
  fields["type"] = {type, Witness::configured};
  const std::string& replicas = fields.at("replicas").value;
  const bool is_fixed = replicas.find('.') == std::string::npos;
  if (is_fixed && std::atoi(replicas.c_str()) >= kFewestVoters && is_voting_product(product)) {
    fields["quorum"] = {"majority", Witness::configured};
  }
}

}  // namespace chokepoint::import
