// What providers answer without an account, and their defaults that decide redundancy.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "import/cloud/pattern.h"
#include "import/cloud/resource.h"
#include "import/hcl/unknown.h"
#include "import/terraform/instance.h"
#include "import/terraform/published.h"

namespace chokepoint::import::terraform {
namespace {

using hcl::Value;

struct ProviderDefault {
  std::string_view types;
  std::string_view name;
  std::string_view value;  // empty: the zone of the provider
};

constexpr auto kProviderDefaults = std::to_array<ProviderDefault>({
    {"aws_db_instance|aws_redshift_cluster", "multi_az", "false"},
    {"aws_lb|aws_alb", "load_balancer_type", "application"},
    {"aws_vpc_endpoint", "vpc_endpoint_type", "Gateway"},
    {"aws_elasticache_replication_group", "automatic_failover_enabled", "false"},
    {"scaleway_instance_server|scaleway_lb", "zone", ""},
    {"google_container_cluster", "location", ""},
    {"google_compute_instance|google_compute_instance_group*|google_compute_instance_from_*",
     "zone", ""},
});

// The zones of a new account, in the regions where they are not a, b and c. From the providers'
// lists of zones.
std::string_view zone_letters(std::string_view region) {
  static const std::map<std::string_view, std::string_view> kLetters = {
      {"us-east-1", "abcdef"},    {"us-west-1", "ac"},     {"us-west-2", "abcd"},
      {"ap-northeast-1", "acd"},  {"ca-central-1", "abd"}, {"cn-north-1", "abd"},
      {"ap-northeast-2", "abcd"}, {"us-central1", "abcf"}, {"us-east1", "bcd"},
      {"europe-west1", "bcd"}};
  const auto found = kLetters.find(region);
  return found == kLetters.end() ? "abc" : found->second;
}

Value region_of(Instance& instance) {
  Value region = instance.configured("region");
  return region.is_null() ? instance.provider_setting("region") : region;
}

// Terraform 0.11 wrote maps as blocks.
Value map_argument(Instance& instance, std::string_view name) {
  Value value = instance.configured(name);
  if (value.has_items() && value.items().size() == 1) return value.items().front();
  return value.is_null() ? Value::of_members({}) : value;
}

// A text that is the same for all readers, but that no file contains.
Value opaque_text(std::string_view what) { return Value::of_text(hcl::digest_of(what).text()); }

Value zones_of_region(Instance& instance, bool wants_ids) {
  const Value region = region_of(instance);
  const bool is_known = region.kind() == Value::Kind::string;
  const std::string name = is_known ? region.text() : std::string(cloud::kUnknownRegion);
  const std::string prefix = is_known && instance.type().starts_with("google") ? name + "-" : name;
  instance.module.evaluation.assumed_regions.insert(name);
  const Value excluded = instance.configured("exclude_names");
  if (excluded.contains_unknown()) return hcl::derived("zones", std::array{excluded});
  Value::Items zones;
  for (const char letter : zone_letters(name)) {
    const Value zone = Value::of_text(prefix + letter);
    const auto is_it = [&](const Value& one) { return one.text() == zone.text(); };
    if (excluded.has_items() && std::ranges::any_of(excluded.items(), is_it)) continue;
    // Each account has its own ids.
    zones.push_back(wants_ids ? opaque_text(zone.text()) : zone);
  }
  Value list = Value::of_items(std::move(zones), Value::Kind::list);
  const Value filters = instance.configured("filter");
  for (const auto& [key, filter] :
       filters.is_null() ? hcl::entries_of(Value::of_items({})) : hcl::entries_of(filters)) {
    const Value by = hcl::element_of(filter, Value::of_text("name")).value_or(Value());
    if (cloud::matches("opt-in-status|state|zone-type|region-name", by.text())) continue;
    const Value wanted = hcl::element_of(filter, Value::of_text("values")).value_or(Value());
    const bool is_list = by.text() == "zone-name" && wanted.has_items() &&
                         std::ranges::none_of(wanted.items(), [](const Value& one) {
                           return one.text().contains('*');
                         });
    if (!is_list || wants_ids) return {};
    list = Value::of_items(Value::of_items(wanted.items(), Value::Kind::set).items(),
                           Value::Kind::list);
  }
  return list;
}

Value partition_value(Instance& instance, std::string_view name) {
  const std::string region = region_of(instance).text();
  const bool is_china = region.starts_with("cn-");
  if (name == "dns_suffix") return Value::of_text(is_china ? "amazonaws.com.cn" : "amazonaws.com");
  if (name != "partition" && name != "id") return {};
  return Value::of_text(is_china ? "aws-cn" : region.starts_with("us-gov-") ? "aws-us-gov" : "aws");
}

Value remote_outputs(Instance& instance) {
  StateSettings settings;
  const auto add = [&](const Value& object) {
    if (!object.has_members()) return;
    for (const auto& [key, value] : object.members()) {
      if (value.kind() == Value::Kind::string) settings[key] = value.text();
    }
  };
  const Value config = map_argument(instance, "config");
  add(config);
  if (config.has_members()) add(config.find("workspaces").value_or(Value()));
  return instance.module.evaluation.outputs_of(settings, instance.module.root).value_or(Value());
}

// The texts in some arguments, so that their references and names are found. It is not the real
// one.
Value stand_in(Instance& instance, std::initializer_list<std::string_view> arguments) {
  std::string text = instance.marks();
  const auto add = [&](const Value& value) { text += "\n" + value.text(); };
  for (const std::string_view argument : arguments) {
    const Value all = instance.configured(argument).resolved();
    instance.module.evaluation.evaluator.spend(all.weight());
    add(all);
    if (!all.has_items()) continue;
    for (const Value& item : all.items())
      add(item.has_members() ? item.find("content").value_or(Value()) : item);
  }
  return Value::of_text(std::move(text));
}

Value data_value(Instance& instance, std::string_view name) {
  const std::string& type = instance.type();
  if (type == "aws_availability_zones" || type == "google_compute_zones") {
    return name == "names" || name == "zone_ids" ? zones_of_region(instance, name != "names")
                                                 : Value();
  }
  if (type == "aws_region" && (name == "name" || name == "id" || name == "region")) {
    Value region = instance.configured("name");
    if (region.is_null()) region = region_of(instance);
    return region.is_null() ? Value::of_text(std::string(cloud::kUnknownRegion)) : region;
  }
  if (type == "aws_partition") return partition_value(instance, name);
  if (type == "google_client_config") {
    const Value setting = instance.provider_setting(std::string(name));
    const bool lacks_region = name == "region" && setting.is_null();
    return lacks_region ? Value::of_text(std::string(cloud::kUnknownRegion)) : setting;
  }
  if (type == "terraform_remote_state" && name == "outputs") return remote_outputs(instance);
  if (type == "aws_iam_policy_document" && name.ends_with("json")) {
    return stand_in(instance, {"source_policy_documents", "override_policy_documents"});
  }
  return published_value(instance, name);
}

}  // namespace

Value provided_value(Instance& instance, std::string_view name) {
  const std::string& type = instance.type();
  if (name == "id" || name == "arn")
    return instance.is_data() ? data_value(instance, name) : Value();
  if (name == "rendered" && type == "template_file") {
    return instance.module.call("templatestring",
                                {instance.configured("template"), map_argument(instance, "vars")});
  }
  if (name == "rendered" && type.ends_with("cloudinit_config")) return stand_in(instance, {"part"});
  if (instance.is_data()) return data_value(instance, name);
  if (type == "terraform_data" && name == "output") return instance.configured("input");
  if (name == "region") return instance.provider_setting("region");
  for (const ProviderDefault& row : kProviderDefaults) {
    if (row.name != name || !cloud::matches(row.types, type)) continue;
    if (row.value.empty()) return instance.provider_setting("zone");
    return row.value == "false" ? Value::of_bool(false) : Value::of_text(std::string(row.value));
  }
  return {};
}

std::vector<std::string> defaulted_names(const std::string& type) {
  std::vector<std::string> names;
  for (const ProviderDefault& row : kProviderDefaults) {
    if (cloud::matches(row.types, type)) names.emplace_back(row.name);
  }
  return names;
}

}  // namespace chokepoint::import::terraform
