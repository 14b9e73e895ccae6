// Faults as one experiment template of AWS Fault Injection Service, for instances and zones
// (https://docs.aws.amazon.com/fis/latest/userguide/fis-actions-reference.html).

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "base/sorted.h"
#include "gameday/export/object_names.h"
#include "gameday/export/objects.h"
#include "gameday/export/reach.h"
#include "gameday/export/replica_choice.h"
#include "scenarios/model/places.h"

namespace chokepoint::controller {
namespace {

constexpr double kMinute = 60;
constexpr const char* kOtherTools = "use --as chaos-mesh or --as istio";
// Fixed quotas of one experiment (https://docs.aws.amazon.com/general/latest/gr/fis.html).
constexpr long kMostMinutes = 12L * 60;
constexpr std::size_t kMostActions = 20;
constexpr long kMostActionsAtOnce = 10;
constexpr std::size_t kLongestFisName = 63;

// AWS FIS counts in whole minutes.
long whole_minutes(double seconds) { return std::lround(std::ceil(seconds / kMinute - 1e-9)); }
long minutes_of(const Occurrence& one) { return std::max(1L, whole_minutes(one.lasts_s())); }
std::string iso_minutes(long minutes) { return fmt::format("PT{}M", minutes); }

// A name such as eu-west-1a, or an ID such as use1-az4.
bool is_availability_zone(const std::string& name) {
  const std::size_t digit = name.find_last_of("0123456789");
  if (digit == std::string::npos) return false;
  if (digit + 1 == name.size()) return name.find("-az") != std::string::npos;
  return digit + 2 == name.size() && std::ranges::count(name, '-') >= 2;
}

// An action on instances would find no target, or stop other machines that have the tag.
Status check_runs_on_ec2(const std::string& component, const v1::Component& spec) {
  const std::string& service = spec.service();
  if (service.empty() || service == "aws/ec2" || service == "ec2") return Ok{};
  return cannot(
      fmt::format("the export stops only EC2 instances, and {} is {}", component, service),
      "add an action for that service yourself, or play it as a command in `gameday run`");
}

// The targets and actions so far. Waits form one chain, so only one of them runs at a time.
struct FisTemplate {
  struct Span {
    long from = 0;  // minutes
    long to = 0;
    bool is_wait = false;
  };
  Object targets = Object::object();
  Object actions = Object::object();
  ObjectNames target_names{kLongestFisName};
  ObjectNames action_names{kLongestFisName};
  std::vector<Span> spans;
  std::string last_wait;
  long waited = 0;

  // Equal targets share a name, and so the resources that AWS FIS draws for it.
  std::string add_target(const std::string& wanted, const Object& target) {
    for (const auto& [name, other] : targets.items()) {
      if (other == target) return name;
    }
    std::string name = target_names.make(wanted);
    targets[name] = target;
    return name;
  }

  void add_action(const std::string& wanted, Object action, long from, long minutes) {
    if (from > waited) {
      const std::string name = fmt::format("wait-{}M", from);
      actions[name] = {{"actionId", "aws:fis:wait"},
                       {"parameters", {{"duration", iso_minutes(from - waited)}}}};
      if (!last_wait.empty()) actions[name]["startAfter"] = {last_wait};
      spans.push_back({waited, from, true});
      last_wait = name;
      waited = from;
    }
    if (!last_wait.empty()) action["startAfter"] = {last_wait};
    actions[action_names.make(wanted)] = std::move(action);
    spans.push_back({from, from + minutes, false});
  }

  Status check_quotas() const {
    const char* const split = "export the other faults separately, with --fault";
    if (actions.size() > kMostActions) {
      return cannot("an experiment of AWS FIS has at most 20 actions, with its waits", split);
    }
    for (const Span& one : spans) {
      if (one.to > kMostMinutes) {
        return cannot("an experiment of AWS FIS takes at most 12 hours",
                      fmt::format("shorten the fault, or {}", split));
      }
      // A fault needs a moment to end.
      const auto is_running = [&](const Span& other) {
        return other.from <= one.from && one.from < other.to + (other.is_wait ? 0 : 1);
      };
      if (std::ranges::count_if(spans, is_running) > kMostActionsAtOnce) {
        return cannot("AWS FIS runs at most 10 actions at the same time", split);
      }
    }
    return Ok{};
  }
};

class AwsFis {
 public:
  AwsFis(const v1::Scenario& scenario, const TargetNames& names)
      : scenario_(scenario), names_(names), chooser_(scenario, names, "instance", objects_) {}

  Objects run(const Occurrences& occurrences) {
    for (const Occurrence& one : occurrences) {
      if (template_.actions.empty()) first_ = one.from_s;
      FisTemplate before = template_;
      Status added = add(one);
      if (added) added = template_.check_quotas();
      if (added && one.named.kind == Kind::place) leave_out_services(one);
      if (added) continue;
      template_ = std::move(before);
      objects_.leave_out(one, added.error());
    }
    if (!template_.actions.empty()) write();
    return std::move(objects_);
  }

 private:
  Status add(const Occurrence& one) {
    if (const Status checked = check_any_tool(one, scenario_); !checked) return checked;
    if (one.named.kind == Kind::place) return add_zones(one);
    if (one.named.kind == Kind::need) {
      return cannot("AWS FIS changes instances, not single connections", kOtherTools);
    }
    if (one.named.kind != Kind::component && one.named.kind != Kind::software) {
      return cannot("AWS FIS does not know the parts of a component", kUseChaosMesh);
    }
    for (const std::string& component : components_of(one.named, scenario_)) {
      if (Status own = check_runs_on_ec2(component, scenario_.components().at(component)); !own)
        return own;
      if (is_external(component, scenario_)) {
        return cannot(component + " runs outside your AWS account", kOtherTools);
      }
      if (const Status added = add_instances(one, component); !added) return added;
    }
    return Ok{};
  }

  // Cuts off all subnets of a zone.
  Status add_zones(const Occurrence& one) {
    const bool is_cut = one.state == v1::STATE_DOWN || one.state == v1::STATE_CUT_OFF;
    if (!is_cut) return cannot("AWS FIS only cuts off zones", kUseChaosMesh);
    if (!one.towards.empty() || one.share < 1) {
      return cannot("AWS FIS cuts off only whole zones, from everything", kUseChaosMesh);
    }
    std::string last_zone;
    for (const std::string& place : zones_in(one.target, scenario_)) {
      if (!last_zone.empty() && is_within(place, last_zone)) continue;
      const auto& places = scenario_.places();
      const bool is_region = std::ranges::any_of(
          places, [&](const auto& other) { return other.first.starts_with(place + "/"); });
      const std::string zone = names_.of(place);
      if (!is_availability_zone(zone)) {
        if (is_region || !check_has_replicas(place, scenario_)) continue;
        return cannot(fmt::format("no availability zone is called '{}'", zone),
                      fmt::format("add --name {}=ZONE, such as eu-west-1a", place));
      }
      last_zone = place;
      const std::string target = template_.add_target(
          "subnets-" + zone, {{"resourceType", "aws:ec2:subnet"},
                              {"resourceTags", {{"chokepoint", "yes"}}},
                              {"parameters", {{"availabilityZoneIdentifier", zone}}},
                              {"selectionMode", "ALL"}});
      add_action(one, zone, "aws:network:disrupt-connectivity",
                 {{"duration", iso_minutes(minutes_of(one))}, {"scope", "all"}}, "Subnets", target);
    }
    if (one.state == v1::STATE_DOWN) {
      objects_.assume("Instances in the zone lose their network, but keep running.");
    }
    objects_.assume("Subnets that may be cut off have the tag `chokepoint` with the value `yes`.");
    return Ok{};
  }

  // A cut of the subnets neither stops a managed service nor makes it fail over.
  void leave_out_services(const Occurrence& one) {
    for (const std::string& name : sorted_names(scenario_.components())) {
      const v1::Component& spec = scenario_.components().at(name);
      if (const Status own = check_runs_on_ec2(name, spec); !own && runs_in(one.target, spec))
        objects_.leave_out(one, own.error());
    }
  }

  Status add_instances(const Occurrence& one, const std::string& component) {
    const std::string name = names_.of(component);
    if (one.state != v1::STATE_DOWN && one.state != v1::STATE_BAD_VERSION) {
      return cannot("AWS FIS only stops instances", kOtherTools);
    }
    if (!scenario_.components().at(component).called()) {
      return cannot("it has no instances", "write the fault for a component that needs it");
    }
    const Result<ReplicaChoice> choice = chooser_.choose(one, component);
    if (!choice) return choice.error();
    if (choice->names.empty()) {
      stop_instances(one, names_.label(), name, choice->count);
      objects_.assume(fmt::format("Instances have the tag `{}` with the name of their component.",
                                  names_.label()));
      if (scenario_.components().at(component).has_standby()) {
        objects_.assume(fmt::format("The standby of {} has another tag.", component));
      }
    }
    for (const std::string& instance : choice->names) {
      stop_instances(one, "Name", instance, 0);
      objects_.assume(fmt::format("Only one instance has the tag `Name` with `{}`.", instance));
    }
    if (scenario_.components().at(component).service().empty())
      objects_.assume(
          fmt::format("{} runs on EC2 instances. If not, set its `service`.", component));
    objects_.assume("No auto scaling group replaces the stopped instances.");
    objects_.assume("Your quota of AWS FIS allows so many instances in one target.");
    return Ok{};
  }

  // `count` of those with this tag; 0 is all.
  void stop_instances(const Occurrence& one, const std::string& key, const std::string& value,
                      std::size_t count) {
    const std::string target = template_.add_target(
        count > 0 ? fmt::format("{}-{}", value, count) : value,
        {{"resourceType", "aws:ec2:instance"},
         {"resourceTags", {{key, value}}},
         {"filters", {{{"path", "State.Name"}, {"values", {"running"}}}}},
         {"selectionMode", count > 0 ? fmt::format("COUNT({})", count) : "ALL"}});
    add_action(one, value, "aws:ec2:stop-instances",
               {{"startInstancesAfterDuration", iso_minutes(minutes_of(one))}}, "Instances",
               target);
  }

  void add_action(const Occurrence& one, const std::string& on, const char* id, Object parameters,
                  const char* kind, const std::string& target) {
    const double wait = one.from_s - first_;
    template_.add_action(fmt::format("{}-{}", one.fault, on),
                         {{"actionId", id},
                          {"description", words_of(one)},
                          {"parameters", std::move(parameters)},
                          {"targets", {{kind, target}}}},
                         whole_minutes(wait), minutes_of(one));
    is_rounded_ |= std::fmod(wait, kMinute) != 0 || std::fmod(one.lasts_s(), kMinute) != 0;
  }

  void write() {
    Object document{{"description", "Faults of " + scenario_.scenario()}};
    if (!names_.role().empty()) document["roleArn"] = names_.role();
    document["stopConditions"] = {{{"source", "none"}}};
    document["targets"] = std::move(template_.targets);
    document["actions"] = std::move(template_.actions);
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
  FisTemplate template_;
  double first_ = 0;
  bool is_rounded_ = false;
  Objects objects_;
  ReplicaChooser chooser_;
};

}  // namespace

Objects aws_fis_objects(const Occurrences& occurrences, const v1::Scenario& scenario,
                        const TargetNames& names) {
  return AwsFis(scenario, names).run(occurrences);
}

}  // namespace chokepoint::controller
