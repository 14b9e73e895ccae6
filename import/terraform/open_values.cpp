#include "import/terraform/open_values.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>

#include "base/escape.h"
#include "base/shell.h"
#include "base/split.h"
#include "import/cloud/geography.h"
#include "import/cloud/pattern.h"
#include "import/cloud/sizes.h"
#include "import/hcl/unknown.h"
#include "import/paths.h"
#include "import/terraform/module_content.h"

namespace chokepoint::import::terraform {
namespace {

// Types that are no components, but place them or connect them.
constexpr std::string_view kPlacingTypes =
    "aws_*subnet|aws_*_subnet_group|aws_*_cluster_instance|aws_efs_mount_target|"
    "aws_network_interface|azurerm_*service_plan|azurerm_container_app_environment";
constexpr std::string_view kConnectingTypes =
    "aws_route|aws_route_table|aws_route_table_association|aws_lb_listener|aws_lb_listener_rule|"
    "aws_lb_target_group_attachment|aws_autoscaling_attachment|aws_appautoscaling_target|"
    "google_compute_*autoscaler";
constexpr std::string_view kPlacementFields =
    "availabilityzone|availabilityzoneid|*subnetgroupname|*natgatewayid|routetableid|route|"
    "placementgroup|networkconfiguration|vpcconfig|vpcoptions|subnetmapping";
constexpr std::string_view kReplicaFields =
    "mincapacity|autoscalingpolicy.minreplicas|zonebalancingenabled|zoneredundancyenabled";

// Adds the fields of a condition of the catalog to a pattern.
void add_fields_of(std::string_view condition, std::string& pattern) {
  for (std::string_view term : split(condition, " ")) {
    if (term.starts_with('!')) term.remove_prefix(1);
    pattern += "|" + std::string(term.substr(0, term.find('=')));
  }
}

// Whether the field is one of the pattern, or a block that would contain one.
bool is_or_contains(std::string_view pattern, const std::string& field) {
  if (cloud::matches(pattern, field)) return true;
  const std::size_t found = pattern.find("|" + field + ".");
  return found != std::string_view::npos || pattern.contains("|*" + field + ".");
}

std::string terraform_command(const RootModule& root, std::string_view words) {
  const std::string folder =
      root.folder == "." ? "" : " -chdir=" + shell_quoted(root.folder.string());
  if (root.is_terragrunt)
    return fmt::format("`(cd {} && terragrunt {})`", shell_quoted(root.folder.string()), words);
  return fmt::format("`terraform{} {}`", folder, words);
}

std::string command_for_modules(const RootModule& root) {
  if (root.is_terragrunt) {
    return fmt::format("run {}, and try again", terraform_command(root, "show -json > state.json"));
  }
  return fmt::format("run {} (or tofu), which needs no cloud credentials, and try again",
                     terraform_command(root, "get"));
}

std::string flags_for_files(const RootModule& root) {
  std::vector<std::string> flags;
  for (const std::string& file : root.inputs.other_files)
    flags.push_back("--var-file " + shell_quoted(file));
  return (flags.size() > 1 ? "add one of " : "add ") + abridged(std::move(flags));
}

struct Explanation {
  std::string reason;
  std::string question;
};

Explanation explained(const RootModule& root, Cause::Kind kind,
                      const std::set<std::string>& subjects) {
  const std::string all = abridged({subjects.begin(), subjects.end()});
  const bool is_one = subjects.size() == 1;
  const std::string use_state = fmt::format("run {} and review that file",
                                            terraform_command(root, "show -json > state.json"));
  switch (kind) {
    case Cause::Kind::variable: {
      std::string flags;
      for (const std::string& name : subjects) flags += fmt::format(" --var {}=VALUE", name);
      if (!root.inputs.other_files.empty() && !subjects.contains(kWorkspaceVariable)) {
        flags = flags_for_files(root);
      } else {
        flags = subjects.size() > 3 ? "add --var-file FILE with their values" : "add" + flags;
      }
      return {is_one ? fmt::format("the variable {} has no value", all)
                     : fmt::format("the variables {} have no values", all),
              flags};
    }
    case Cause::Kind::module:
      return {fmt::format("{} {} not on disk", all, is_one ? "is" : "are"),
              command_for_modules(root)};
    case Cause::Kind::account:
      return {fmt::format("{} {} an account", all, is_one ? "needs" : "need"), use_state};
    case Cause::Kind::failure:
      return {fmt::format("{} cannot be evaluated", all), "check that line, or " + use_state};
    default:
      return {"a value is computed during the apply", use_state};
  }
}

std::string_view decided_by(v1::Topic topic) {
  if (topic == v1::TOPIC_PLACEMENT) return "the placement";
  return topic == v1::TOPIC_CALLS ? "the calls" : "the number or redundancy";
}

// Only the address of a registry is shown: a URL may contain a password.
std::string described_call(const std::string& address, const UnreadModule& module) {
  const bool is_plain =
      !module.source.empty() && module.source.find_first_of(":@?") == std::string::npos;
  return is_plain ? fmt::format("{} ({})", address, module.source) : address;
}

void describe_stand_ins(const Evaluation& evaluation, Evaluated& result) {
  const auto remark = [&](const std::set<std::string>& names, std::string_view text) {
    if (names.empty()) return;
    result.assumptions.push_back(
        {.text = fmt::format("{}: {}", text, abridged({names.begin(), names.end()})),
         .topic = v1::TOPIC_REMARK});
  };
  remark(evaluation.summarized,
         "modules that are not on disk are assumed to do what their documentation says");
  remark(evaluation.taken_as_local,
         "Git sources are assumed to mean these folders, as they are now");
  remark(evaluation.chosen_stages, "production is reviewed, and not the default of get_env");
  remark(evaluation.refused_reads,
         "files outside the repository are unknown without --allow FOLDER; these lines read them");
  if (const auto& places = evaluation.partly_read; !places.empty()) {
    const std::string all = abridged({places.begin(), places.end()});
    result.assumptions.push_back(
        {.text = fmt::format("the inputs in {} are unknown, and assumed to replace no value", all),
         .topic = v1::TOPIC_UNREAD,
         .if_wrong = v1::IF_WRONG_WORSE,
         .question =
             fmt::format("Do the inputs in {} set zones or numbers? Add --var-file FILE.", all)});
  }
  for (const auto& [input, module] : evaluation.unread_inputs) {
    result.assumptions.push_back(
        {.text = fmt::format("{} in {} was not read, because its module is not on disk", input,
                             module.where.span().file),
         .topic = v1::TOPIC_UNREAD,
         .if_wrong = v1::IF_WRONG_WORSE,
         .question = command_for_modules(*module.root)});
  }
}

// An unread module that holds a store or a network, where single points are most common.
struct CentralModule {
  std::string call = {};  // with what it holds
  std::string file = {};
  std::string step = {};
  std::string address = {};
  std::string content = {};
};

// One gap names them all, and its label puts it before the other gaps.
void describe_central(const std::vector<CentralModule>& modules, Evaluated& result) {
  if (modules.empty()) return;
  std::vector<std::string> calls;
  std::set<std::string> files;
  std::set<std::string> steps;
  for (const CentralModule& module : modules) {
    calls.push_back(module.call);
    files.insert(module.file);
    steps.insert(module.step);
  }
  const auto database = std::ranges::find(modules, "database", &CentralModule::content);
  const CentralModule& first = database == modules.end() ? modules.front() : *database;
  result.assumptions.push_back(
      {.text = fmt::format("{} {} not on disk, so {} resources were not read; see {}",
                           fmt::join(calls, " and "), calls.size() == 1 ? "is" : "are",
                           calls.size() == 1 ? "its" : "their", fmt::join(files, ", ")),
       .topic = v1::TOPIC_UNREAD,
       .if_wrong = v1::IF_WRONG_WORSE,
       .question = fmt::to_string(fmt::join(steps, "; ")),
       .label = "absent-modules",
       .title = fmt::format("{} ({}; not downloaded)", first.address, first.content)});
}

Status describe_unread(const Evaluation& evaluation, Evaluated& result) {
  std::size_t hidden = 0;
  std::set<std::string> steps;
  std::vector<std::string> calls;
  std::vector<CentralModule> central;
  const UnreadModule* first = nullptr;
  for (const auto& [key, module] : evaluation.unread) {
    const std::string address = key.substr(key.find('\0') + 1);
    const std::string call = described_call(address, module);
    const std::string step =
        is_local_source(module.source)
            ? fmt::format("put the module at {}, for example with `git submodule update --init`",
                          module.source)
            : command_for_modules(*module.root);
    const std::string content =
        content_of_absent_module(module.source, address.substr(address.rfind('.') + 1));
    if (!content.empty()) {
      central.push_back({fmt::format("the {} {}", content, call), module.where.span().file, step,
                         address, content});
    } else {
      result.assumptions.push_back(
          {.text = fmt::format("{} in {} is not on disk, so its resources were not read", call,
                               module.where.span().file),
           .topic = v1::TOPIC_UNREAD,
           .if_wrong = v1::IF_WRONG_WORSE,
           .question = step,
           .title = address});
    }
    if (is_supporting_module(module.source)) continue;
    ++hidden;
    steps.insert(escape_line(step));
    calls.push_back(call);
    if (first == nullptr) first = &module;
  }
  describe_central(central, result);
  if (first == nullptr) return Ok{};
  const auto components = std::ranges::count_if(result.resources, [](const cloud::Resource& one) {
    return !one.is_data && cloud::Kind(one).role() != cloud::Role::none;
  });
  if (std::cmp_less(hidden, components)) return Ok{};
  std::string hint;
  for (const std::string& step : steps) hint += (hint.empty() ? "" : "; ") + step;
  return Error{.code = Code::not_found,
               .message = "most of this system is in modules that are not on disk: " +
                          abridged(std::move(calls)),
               .where = first->where.span(),
               .hint = hint};
}

Status describe_arguments(const Evaluation& evaluation, const Variables& variables,
                          Evaluated& result) {
  for (std::size_t i = 0; i < variables.size(); ++i) {
    const auto uses = [&](const RootModule& root) { return root.inputs.used.contains(i); };
    if (std::ranges::any_of(evaluation.roots, uses)) continue;
    const std::string& given = variables[i].text;
    if (variables[i].is_file) {
      return Error{.message = fmt::format("the variable file '{}' does not exist", given),
                   .hint = "give its path from the root module, or from the working folder"};
    }
    result.assumptions.push_back(
        {.text =
             fmt::format("--var {} has no effect, because no root module declares that variable",
                         given.substr(0, given.find('='))),
         .if_wrong = v1::IF_WRONG_EITHER,
         .question = "correct the name after --var, or remove it"});
  }
  for (const RootModule& root : evaluation.roots) {
    if (const Inputs& inputs = root.inputs; !inputs.from_example.empty()) {
      result.assumptions.push_back(
          {.text = fmt::format("variables without a value have those of {}: {}",
                               inputs.example_file, abridged(inputs.from_example)),
           .topic = inputs.may_example_decide ? v1::TOPIC_UNREAD : v1::TOPIC_REMARK,
           .if_wrong = v1::IF_WRONG_WORSE,
           .question = fmt::format("Do you deploy the values of {}? If not, add --var-file FILE.",
                                   inputs.example_file)});
    }
    // Without any values, the defaults may be those of no deployment.
    const bool has_deployment =
        std::ranges::any_of(root.inputs.other_files, [](const std::string& file) {
          return !cloud::matches("*test*", std::filesystem::path(file).filename().string());
        });
    if (!has_deployment) continue;
    result.assumptions.push_back(
        {.text = fmt::format("the variables do not have the values of {}",
                             abridged(root.inputs.other_files)),
         .topic = root.inputs.files.empty() ? v1::TOPIC_UNREAD : v1::TOPIC_REMARK,
         .if_wrong = v1::IF_WRONG_WORSE,
         .question = flags_for_files(root)});
  }
  return Ok{};
}

}  // namespace

Decisions::Decisions(const std::string& type) {
  const cloud::Kind kind(cloud::Resource{.type = type});
  const bool is_component = !kind.get("service").empty() && kind.scope() != cloud::Scope::global;
  is_structural_ =
      is_component || cloud::matches(kPlacingTypes, type) || cloud::matches(kConnectingTypes, type);
  if (!is_structural_ && !type.starts_with("aws_launch_")) return;
  placement_ = fmt::format("|{}|{}", kPlacementFields, cloud::pattern("subnet_ids"));
  replicas_ = fmt::format("|{}", kReplicaFields);
  if (!is_component) return;
  counts_ = kind.get("count");
  placement_ +=
      fmt::format("|{}|{}|{}", kind.get("zones"), kind.get("standby_zone"), kind.get("regions"));
  replicas_ += fmt::format("|{}|{}", counts_, kind.get("least"));
  placement_ += fmt::format("|{}", kind.get("zones_else"));
  add_fields_of(kind.get("regional_if"), replicas_);
  for (const Json& special : kind["cases"]) {
    if (!special.contains("backup")) add_fields_of(text(at(special, "when")), replicas_);
  }
}

std::optional<v1::Topic> Decisions::topic_of(const std::string& field) const {
  if (placement_.empty()) return std::nullopt;
  if (is_or_contains(placement_, field)) return v1::TOPIC_PLACEMENT;
  if (is_or_contains(replicas_, field)) return v1::TOPIC_REPLICAS;
  return std::nullopt;
}

bool Decisions::is_count(const std::string& field) const { return cloud::matches(counts_, field); }

std::size_t OpenValues::number_of(const RootModule& root) const {
  std::size_t number = 0;
  while (&evaluation_.roots[number] != &root) ++number;
  return number;
}

void OpenValues::forget(const RootModule& root, const std::string& address) {
  for (auto& [key, subjects] : affected_) {
    if (std::get<0>(key) == number_of(root)) subjects.erase(address);
  }
}

void OpenValues::add(cloud::Id resource, const RootModule& root, v1::Topic topic,
                     std::string_view marks) {
  const auto note = [&](const Cause& cause) {
    affected_[{number_of(*cause.root), cause.kind, topic}][cause.subject].insert(resource);
  };
  bool is_explained = false;
  for (const hcl::Mark& mark : hcl::marks_in(marks)) {
    if (mark.kind != hcl::Mark::Kind::cause || mark.number >= evaluation_.causes.size()) continue;
    const Cause& cause = evaluation_.causes[mark.number];
    // Settings are full of unknown values that name nothing. Only a failure can hide a reference.
    if (topic != v1::TOPIC_CALLS || cause.kind == Cause::Kind::failure) note(cause);
    is_explained = true;
  }
  if (!is_explained && topic != v1::TOPIC_CALLS) note({Cause::Kind::apply, &root});
}

Status OpenValues::describe(const Variables& variables, Evaluated& result) const {
  if (Status given = describe_arguments(evaluation_, variables, result); !given) return given;
  describe_stand_ins(evaluation_, result);
  if (Status read = describe_unread(evaluation_, result); !read) result.shortfall = read.error();
  for (const auto& [key, subjects] : affected_) {
    if (subjects.empty()) continue;
    const auto& [root, kind, topic] = key;
    Group group;
    for (const auto& [subject, resources] : subjects) {
      group.subjects.insert(subject);
      group.resources.insert(resources.begin(), resources.end());
    }
    std::set<std::string> addresses;
    for (const cloud::Id id : group.resources)
      addresses.insert(cloud::without_keys(result.resources[id].origin.resource));
    const Explanation why = explained(evaluation_.roots[root], kind, group.subjects);
    const Assumption assumption{
        .text = fmt::format("the source does not show {} of {}, because {}", decided_by(topic),
                            abridged({addresses.begin(), addresses.end()}), why.reason),
        .topic = topic,
        .if_wrong = topic == v1::TOPIC_CALLS ? v1::IF_WRONG_WORSE : v1::IF_WRONG_EITHER,
        .question = why.reason + ": " + why.question};
    bool concerns_all = false;
    for (const cloud::Id id : group.resources) {
      result.resources[id].assumptions.push_back(assumption);
      concerns_all |= cloud::matches(kConnectingTypes, result.resources[id].type);
    }
    if (concerns_all) result.assumptions.push_back(assumption);
  }
  if (result.resources.empty()) {
    result.assumptions.push_back(
        {.text = "the Terraform source creates no resources", .topic = v1::TOPIC_REMARK});
  }
  for (const std::string& region : evaluation_.assumed_regions) {
    if (cloud::region_in(region, "").empty()) continue;
    result.assumptions.push_back(
        {.text = fmt::format("the account is assumed to have the usual zones of {}",
                             cloud::region_in(region, "")),
         .topic = v1::TOPIC_REMARK});
  }
  return Ok{};
}

}  // namespace chokepoint::import::terraform
