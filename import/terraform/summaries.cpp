#include "import/terraform/summaries.h"

#include <fmt/format.h>
#include <re2/re2.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <deque>
#include <utility>

#include "base/assert.h"
#include "import/cloud/pattern.h"

namespace chokepoint {
std::string_view module_summaries_aws();
std::string_view module_summaries_azure();
std::string_view module_summaries_gcp();
}  // namespace chokepoint

namespace chokepoint::import::terraform {
namespace {

constexpr std::string_view kDecidingInputs =
    "zone|zones|azs|*_azs|*availability_zone|*availability_zones|*subnet_id|*subnet_ids|*subnets|"
    "*replicas|*replica_count|placement*|*node_groups|*node_pools|*agent_pools|*worker_groups*";

void add_read_inputs(const hcl::Expression& expression, std::string& names) {
  const auto& operands = expression.operands;
  if (expression.kind == hcl::Expression::Kind::index && operands[0].name == "var") {
    names += "|" + operands[1].value.text();
  }
  for (const hcl::Expression& operand : operands) add_read_inputs(operand, names);
}

void add_read_inputs(const hcl::Block& block, std::string& names) {
  for (const hcl::Argument& argument : block.arguments) add_read_inputs(argument.value, names);
  for (const hcl::Block& inner : block.blocks) add_read_inputs(inner, names);
}

// Each with the pattern of its addresses.
const std::deque<std::pair<std::string, ModuleSource>>& all_summaries() {
  static const std::string kFile(kSummaryFile);
  static const auto kAll = [] {
    std::deque<std::pair<std::string, ModuleSource>> all;
    for (const auto text : {module_summaries_aws, module_summaries_azure, module_summaries_gcp}) {
      Result<hcl::Block> file = hcl::parse_file(text(), kFile);
      CHOKEPOINT_ASSERT(file, "the summaries of modules are valid HCL");
      for (hcl::Block& block : file->blocks) {
        auto& [addresses, summary] = all.emplace_back();
        for (const std::string& label : block.labels) addresses += label + "|";
        summary.form = ModuleSource::Form::summary;
        summary.known_inputs = block.constant("ignores");
        summary.nullable_inputs = block.constant("nullable");
        add_read_inputs(block, summary.known_inputs);
        for (hcl::Block& inner : block.blocks) {
          if (inner.type == "defaults") {
            summary.defaults = std::move(inner);
            continue;
          }
          const Status added = add_block(std::move(inner), false, summary);
          CHOKEPOINT_ASSERT(added, "a summary defines each name once");
        }
      }
    }
    return all;
  }();
  return kAll;
}

}  // namespace

std::string registry_address(const std::string& source) {
  static const RE2 kRegistry(
      R"((?:tfr://)?(?:registry\.(?:terraform\.io|opentofu\.org))?/?([\w-]+)/([\w-]+)/(\w+))"
      R"((?://([\w./-]*))?(?:\?.*)?)");
  static const RE2 kGitHub(
      R"((?:git::)?(?:\w+://)?(?:git@)?github\.com[:/]([\w-]+)/terraform-([a-z0-9]+)-([\w-]+))"
      R"((?:\.git)?(?://([\w./-]*)|/)?(?:\?.*)?)");
  const std::string lower = boost::to_lower_copy(std::string(source));
  std::string owner;
  std::string name;
  std::string provider;
  std::string folder;
  if (!RE2::FullMatch(lower, kRegistry, &owner, &name, &provider, &folder) &&
      !RE2::FullMatch(lower, kGitHub, &owner, &provider, &name, &folder)) {
    return {};
  }
  folder = tidy_path(folder).string();
  return fmt::format("{}/{}/{}{}", owner, name, provider, folder == "." ? "" : "//" + folder);
}

const ModuleSource* summary_of(const std::string& source) {
  const std::string address = registry_address(source);
  if (address.empty()) return nullptr;
  for (const auto& [addresses, summary] : all_summaries()) {
    if (cloud::matches(addresses, address)) return &summary;
  }
  return nullptr;
}

bool is_unread_input(const ModuleSource& summary, const std::string& name) {
  const bool has_parts = !summary.resources.empty() || !summary.calls.empty();
  return has_parts && cloud::matches(kDecidingInputs, name) &&
         !cloud::matches(summary.known_inputs, name);
}

}  // namespace chokepoint::import::terraform
