#include "controller/run/handed_in.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>
#include <set>
#include <string>
#include <vector>

#include "gameday/plan/make_plan.h"
#include "gameday/plan/watch.h"
#include "scenarios/loader/format_version.h"
#include "scenarios/loader/rules.h"
#include "scenarios/loader/within_rules.h"
#include "scenarios/model/readable.h"
#include "scenarios/upgrade/results/stored_plan.h"

namespace chokepoint::controller {
namespace {

constexpr const char* kAgain = "make a new plan: chokepoint gameday plan";
constexpr double kClocksDiffer = 300;  // seconds

Error wrong(std::string message) { return {.message = std::move(message), .hint = kAgain}; }

// In proto3, an empty text and a zero are absent too.
Status check_required_fields(const google::protobuf::Message& message, const char* hint) {
  const auto& type = *message.GetDescriptor();
  const auto& values = *message.GetReflection();
  std::vector<std::string> missing;
  for (int i = 0; i < type.field_count(); ++i) {
    const auto* field = type.field(i);
    const bool is_present = field->is_repeated() ? values.FieldSize(message, field) > 0
                                                 : values.HasField(message, field);
    if (!is_present && rule_of(field).required()) missing.emplace_back(field->name());
  }
  if (missing.empty()) return Ok{};
  return Error{.message = fmt::format("{} of {} {} missing", fmt::join(missing, ", "), type.name(),
                                      missing.size() == 1 ? "is" : "are"),
               .hint = hint};
}

Status check_injections(const v1::GameDayPlan& plan) {
  if (plan.injections_size() > kMostInjections) {
    return wrong(fmt::format("the plan has {} injections; {} are the most", plan.injections_size(),
                             kMostInjections));
  }
  if (plan.work_size() > kMostInjections) {
    return wrong(fmt::format("the plan has {} manual steps; {} are the most", plan.work_size(),
                             kMostInjections));
  }
  std::set<std::string> ids;
  for (const v1::PlannedInjection& one : plan.injections()) {
    if (one.id().size() > kLongestId) {
      return wrong(fmt::format("an injection's id is longer than {} letters", kLongestId));
    }
    if (!ids.insert(one.id()).second) {
      return wrong(fmt::format("the plan has two injections {}", one.id()));
    }
    if (one.fault().size() > kLongestFault) {
      return wrong(fmt::format("the fault of injection {} is longer than {} letters", one.id(),
                               kLongestFault));
    }
  }
  return Ok{};
}

Status check_size(const v1::Deployment& deployment) {
  const int probes = deployment.probes_size() + deployment.guards().checks_size();
  if (probes > kMostProbes) {
    return wrong(fmt::format("the plan has {} probes; {} are the most", probes, kMostProbes));
  }
  std::size_t targets = 0;
  for (const auto& [name, binding] : deployment.components()) {
    for (const v1::MemberBinding& member : binding.members()) targets += 1 + member.calls().size();
    ++targets;
  }
  if (targets <= kMostBoundTargets) return Ok{};
  return wrong(
      fmt::format("the deployment binds {} targets; {} are the most", targets, kMostBoundTargets));
}

Status check_life(const v1::GameDayPlan& plan, double now) {
  // Written so that what is no number is refused.
  const bool is_made = plan.made_at() <= now + kClocksDiffer;
  const bool ends_in_time = plan.expires_at() <= plan.made_at() + kValidFor;
  if (is_made && ends_in_time) return Ok{};
  return Error{.code = Code::denied,
               .message = is_made ? "the plan is valid for more than a day"
                                  : "the plan was made in the future",
               .hint = is_made ? kAgain : "set the clocks, and make a new plan"};
}

}  // namespace

Status check_request(const google::protobuf::Message& request) {
  return check_required_fields(request, "see the required fields in docs/reference/api.md");
}

Status check_handed_in(const v1::Deployment& deployment) {
  if (Status within = within_rules(deployment); !within) {
    return Error{.message = "the deployment is incomplete: " + within.error().message};
  }
  return check_size(deployment);
}

Status check_handed_in(const v1::GameDayPlan& plan, double now) {
  if (Status known = check_format_version(plan.format_version(), "the plan"); !known) return known;
  if (upgrade::is_legacy_plan(plan)) return upgrade::legacy_plan_error();
  if (Status whole = check_required_fields(plan, kAgain); !whole) return whole;
  const bool is_as_made = digest_of_plan(plan) == plan.plan_sha256() &&
                          digest_of_prediction(plan) == plan.prediction_sha256();
  if (!is_as_made) {
    return Error{
        .code = Code::denied, .message = "the plan was changed after it was made", .hint = kAgain};
  }
  if (Status within = within_rules(plan); !within) {
    return wrong("the plan is incomplete: " + within.error().message);
  }
  const v1::Deployment& deployment = plan.deployment();
  if (!deployment.has_guards()) return wrong("the plan is incomplete: 'guards' is missing");
  if (Status fit = check_size(deployment); !fit) return fit;
  if (Status fit = check_injections(plan); !fit) return fit;
  if (const double length = length_of(plan); length > kLongestGameDay) {
    return Error{.message = fmt::format("the game day would last {}, and {} is the longest",
                                        exact_duration(length), exact_duration(kLongestGameDay)),
                 .hint = "plan it at a higher --pace"};
  }
  return check_life(plan, now);
}

}  // namespace chokepoint::controller
