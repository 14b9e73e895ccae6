#include "import/terraform/module_content.h"

#include <algorithm>
#include <vector>

#include "base/split.h"
#include "import/cloud/pattern.h"
#include "import/cloud/sizes.h"
#include "import/facts.h"
#include "scenarios/model/products.h"

namespace chokepoint::import::terraform {
namespace {

// "database", "cache", "queue" or "network" if the last telling word of a module's name says so:
// not for vpc-flow-logs. Otherwise "".
std::string content_by_name(std::string_view name) {
  std::vector<std::string> parts = split_words(name.substr(0, name.find('?')));
  std::erase_if(parts, [](const std::string& word) {
    return cloud::count_in(word) ||
           cloud::matches(
               "aws|azurerm|google|git|module|modules|cluster|instance|server|flexible|"
               "serverless|gateway|main|primary",
               word);
  });
  if (parts.empty()) return {};
  if (cloud::matches("vpc|vnet|network|networking|virtualnetwork|subnet|subnets|nat", parts.back()))
    return "network";
  return cloud::matches("aurora|cloudsql", parts.back()) ? "database" : type_of_store(parts.back());
}

}  // namespace

bool is_supporting_module(const std::string& source) {
  return cloud::matches("*security-group*|*key-pair*", source) ||
         std::ranges::any_of(split(source, "/-_.?"), [](std::string_view word) {
           return cloud::matches("iam|label|acm|kms|ecr|cloudwatch|tfstate|naming", word);
         });
}

std::string content_of_absent_module(const std::string& source, std::string_view name) {
  if (is_supporting_module(source)) return {};
  const std::string content = content_by_name(source);
  return content.empty() ? content_by_name(name) : content;
}

}  // namespace chokepoint::import::terraform
