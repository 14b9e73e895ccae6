// Faults as one experiment template of AWS Fault Injection Service, for instances and zones
// (https://docs.aws.amazon.com/fis/latest/userguide/fis-actions-reference.html).

#include <fmt/format.h>

#include <cmath>
#include <set>

#include "gameday/export/objects.h"

namespace chokepoint::controller {
namespace {

constexpr double kMinute = 60;
constexpr double kLongest = 12 * 3600;  // seconds, of any action
constexpr const char* kOtherTools = "use --as chaos-mesh or --as istio";

// AWS FIS counts in whole minutes, and the shortest time is one.
std::string minutes(double seconds) {
  return fmt::format("PT{}M", std::max(1L, std::lround(std::ceil(seconds / kMinute))));
}

class AwsFis {
 public:
  AwsFis(const v1::Scenario& scenario, const TargetNames& names)
      : scenario_(scenario), names_(names) {}

  Objects run(const Occurrences& occurrences) {
    for (const Occurrence& one : occurrences) {
      if (actions_.empty()) first_ = one.from_s;
      const Status added = add(one);
      if (!added) objects_.leave_out(one, added.error());
    }
    if (!actions_.empty()) write();
    return std::move(objects_);
  }

 private:
  Status add(const Occurrence& one) {
    if (const Status checked = check_any_tool(one, scenario_); !checked) return checked;
    if (one.lasts_s() > kLongest || one.from_s - first_ > kLongest) {
      return cannot("an action of AWS FIS takes at most 12 hours",
                    fmt::format("shorten it with --set faults.{}.for=1h", one.fault));
    }
    if (one.named.kind == Kind::place) return add_zones(one);
    if (one.named.kind == Kind::need) {
      return cannot("AWS FIS changes instances, not single connections", kOtherTools);
    }
    if (one.named.kind != Kind::component && one.named.kind != Kind::software) {
      return cannot("AWS FIS does not know the parts of a component", kUseChaosMesh);
    }
    if (is_external(one.named.whole, scenario_)) {
      return cannot("it runs outside your AWS account", kOtherTools);
    }
    for (const std::string& component : components_of(one.named, scenario_)) {
      if (const Status added = add_instances(one, component); !added) return added;
    }
    return Ok{};
  }

  // Cuts off all subnets of a zone.
  Status add_zones(const Occurrence& one) {
    const bool is_cut = one.state == v1::STATE_DOWN || one.state == v1::STATE_CUT_OFF;
    if (!is_cut) return cannot("AWS FIS does not slow down zones", kUseChaosMesh);
    if (!one.towards.empty() || one.share < 1) {
      return cannot("AWS FIS cuts off only whole zones, from everything", kUseChaosMesh);
    }
    for (const std::string& place : zones_in(one.target, scenario_)) {
      const std::string zone = names_.of(place);
      targets_["subnets-" + zone] = {{"resourceType", "aws:ec2:subnet"},
                                     {"resourceTags", {{"chokepoint", "yes"}}},
                                     {"parameters", {{"availabilityZoneIdentifier", zone}}},
                                     {"selectionMode", "ALL"}};
      add_action(one, zone, "aws:network:disrupt-connectivity",
                 {{"duration", minutes(one.lasts_s())}, {"scope", "all"}}, "Subnets",
                 "subnets-" + zone);
      objects_.assume(
          fmt::format("{} is an availability zone. Otherwise: --name {}=eu-west-1a.", zone, place));
    }
    if (one.state == v1::STATE_DOWN) {
      objects_.assume("Instances in the zone lose their network, but keep running.");
    }
    objects_.assume("Subnets that may be cut off have the tag `chokepoint` with the value `yes`.");
    return Ok{};
  }

  Status add_instances(const Occurrence& one, const std::string& component) {
    const std::string name = names_.of(component);
    if (one.state != v1::STATE_DOWN && one.state != v1::STATE_BAD_VERSION) {
      return cannot("AWS FIS only stops instances", kOtherTools);
    }
    if (!scenario_.components().at(component).called()) {
      return cannot("it has no instances", "write the fault for a component that needs it");
    }
    const bool is_part = one.share < 1;
    const std::string target = is_part ? fmt::format("{}-{}", name, percent(one.share)) : name;
    targets_[target] = {
        {"resourceType", "aws:ec2:instance"},
        {"resourceTags", {{names_.label(), name}}},
        {"filters", {{{"path", "State.Name"}, {"values", {"running"}}}}},
        {"selectionMode", is_part ? fmt::format("PERCENT({})", percent(one.share)) : "ALL"}};
    add_action(one, name, "aws:ec2:stop-instances",
               {{"startInstancesAfterDuration", minutes(one.lasts_s())}}, "Instances", target);
    objects_.assume(fmt::format("Instances have the tag `{}` with the name of their component.",
                                names_.label()));
    objects_.assume("No auto scaling group replaces the stopped instances.");
    return Ok{};
  }

  static long percent(double share) { return std::max(1L, std::lround(share * 100)); }

  void add_action(const Occurrence& one, const std::string& on, const char* id, Object parameters,
                  const char* kind, const std::string& target) {
    Object action{{"actionId", id},
                  {"description", words_of(one)},
                  {"parameters", std::move(parameters)},
                  {"targets", {{kind, target}}}};
    const double wait = one.from_s - first_;
    if (wait > 0) {
      const std::string waiting = "wait-" + minutes(wait).substr(2);
      actions_[waiting] = {{"actionId", "aws:fis:wait"},
                           {"parameters", {{"duration", minutes(wait)}}}};
      action["startAfter"] = {waiting};
    }
    std::string name = fmt::format("{}-{}", one.fault, on);
    for (int again = 2; actions_.contains(name); ++again) {
      name = fmt::format("{}-{}-{}", one.fault, on, again);
    }
    actions_[name] = std::move(action);
    is_rounded_ |= std::fmod(wait, kMinute) != 0 || std::fmod(one.lasts_s(), kMinute) != 0;
  }

  void write() {
    Object document{{"description", "Faults of " + scenario_.scenario()}};
    if (!names_.role().empty()) document["roleArn"] = names_.role();
    document["stopConditions"] = {{{"source", "none"}}};
    document["targets"] = std::move(targets_);
    document["actions"] = std::move(actions_);
    document["tags"] = {{"Name", scenario_.scenario()}};
    objects_.documents.push_back(std::move(document));
    objects_.start = {"aws fis create-experiment-template --cli-input-yaml file://FILE" +
                          std::string(names_.role().empty() ? " --role-arn ROLE" : ""),
                      "aws fis start-experiment --experiment-template-id ID"};
    objects_.stop = "aws fis stop-experiment --id ID";
    if (is_rounded_)
      objects_.assume("AWS FIS counts in whole minutes, so all times are rounded up.");
    objects_.assume(
        "Nobody else needs these resources. Otherwise, set a CloudWatch alarm as stop condition.");
  }

  const v1::Scenario& scenario_;
  const TargetNames& names_;
  Object targets_ = Object::object();
  Object actions_ = Object::object();
  double first_ = 0;
  bool is_rounded_ = false;
  Objects objects_;
};

}  // namespace

Objects aws_fis_objects(const Occurrences& occurrences, const v1::Scenario& scenario,
                        const TargetNames& names) {
  return AwsFis(scenario, names).run(occurrences);
}

}  // namespace chokepoint::controller
