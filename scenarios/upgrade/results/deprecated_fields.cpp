#include "scenarios/upgrade/results/deprecated_fields.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "chokepoint/v1/game_days.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "chokepoint/v1/sweep.pb.h"
#include "scenarios/model/names.h"
#include "scenarios/model/signers.h"

namespace chokepoint::upgrade {
namespace {

using google::protobuf::Message;

// Targets for which 0.1 had a primitive of their own.
enum class Target { host, control_plane, team, users, connection, signer, lender, other };

Target target_in_design(const v1::Scenario& design, const Names& names, const std::string& name) {
  const std::optional<Named> named = names.find(name);
  if (!named) return Target::other;  // a replica that was added during the run
  if (named->kind == Kind::place || named->kind == Kind::rack) return Target::host;
  if (named->kind == Kind::control_plane) return Target::control_plane;
  if (named->kind == Kind::team) return Target::team;
  if (named->kind == Kind::users) return Target::users;
  if (named->kind == Kind::need) return Target::connection;
  if (named->kind != Kind::component && named->kind != Kind::member) return Target::other;
  if (has_signers(design, named->whole)) return Target::signer;
  return design.components().at(named->whole).has_lending() ? Target::lender : Target::other;
}

// A plan has no design, so it knows only the places that its deployment binds.
Target target_in_deployment(const v1::Deployment& deployment, const std::string& name) {
  if (name.ends_with("/control-plane")) return Target::control_plane;
  const auto top = [](std::string_view path) { return path.substr(0, path.find('/')); };
  const bool is_host = name.find("/rack-") != std::string::npos ||
                       std::ranges::any_of(deployment.places(), [&](const auto& place) {
                         return top(place.first) == top(name);
                       });
  return is_host ? Target::host : Target::other;
}

struct PrimitiveAndValue {
  v1::Primitive primitive;
  double value;
};

PrimitiveAndValue down_as_primitive(const v1::Injection& injection, Target target) {
  const bool is_over = injection.is_reverted();
  const double is_on = is_over ? 0 : 1;
  if (target == Target::control_plane) return {v1::PRIMITIVE_CONTROL_PLANE_STALL, is_on};
  if (target == Target::team) return {v1::PRIMITIVE_PEOPLE_ABSENT, is_on};
  if (target == Target::users) return {v1::PRIMITIVE_DEMAND, 1 - is_on * injection.amount()};
  if (target == Target::connection) return {v1::PRIMITIVE_NETWORK_PARTITION, is_on};
  if (target == Target::host)
    return {is_over ? v1::PRIMITIVE_HOST_ON : v1::PRIMITIVE_HOST_OFF, is_on};
  return {is_over ? v1::PRIMITIVE_PROCESS_START : v1::PRIMITIVE_PROCESS_STOP,
          is_on * injection.amount()};
}

PrimitiveAndValue as_primitive(const v1::Injection& injection, Target target) {
  const bool is_over = injection.is_reverted();
  const double is_on = is_over ? 0 : 1;
  switch (injection.state()) {
    case v1::STATE_DOWN:
      return down_as_primitive(injection, target);
    case v1::STATE_SLOW:
      if (injection.amount() > 0 || injection.factor() <= 0)
        return {v1::PRIMITIVE_NETWORK_DELAY, is_on * injection.amount()};
      return {v1::PRIMITIVE_CPU_LIMIT, is_over ? 1 : 1 / injection.factor()};
    case v1::STATE_CUT_OFF:
      return {v1::PRIMITIVE_NETWORK_PARTITION, is_on};
    case v1::STATE_BUSY:
      return {v1::PRIMITIVE_DEMAND, is_over ? 1 : injection.amount()};
    case v1::STATE_EMPTY:
      return {v1::PRIMITIVE_CACHE_FLUSH, is_on};
    case v1::STATE_BAD_VERSION:
      return {v1::PRIMITIVE_CONFIG_PUSH, is_on};
    case v1::STATE_LYING:
      return {target == Target::signer ? v1::PRIMITIVE_APPROVAL : v1::PRIMITIVE_ANSWERS_ALTERED,
              is_on};
    case v1::STATE_ROBBED:  // only the measures of a run know the money
      return {target == Target::lender ? v1::PRIMITIVE_LOAN : v1::PRIMITIVE_RELEASE, 0};
    default:
      return {v1::PRIMITIVE_UNSPECIFIED, is_on * injection.amount()};
  }
}

void fill_injection(v1::Injection& injection, PrimitiveAndValue old) {
  if (injection.has_primitive()) return;
  injection.set_primitive(old.primitive);
  injection.set_peer(injection.towards());
  injection.set_value(old.value);
}

// The first robbery of a component carries all money that it lost.
void fill_simulated_injections(v1::RunRecord& record) {
  std::map<std::string, double> lost;
  for (const v1::Measure& measure : record.measures()) {
    if (measure.name() == "funds_lost" || measure.name() == "bad_debt")
      lost[measure.subject()] += measure.value();
  }
  const Names names(record.design());
  for (v1::Injection& injection : *record.mutable_injections()) {
    PrimitiveAndValue old =
        as_primitive(injection, target_in_design(record.design(), names, injection.target()));
    if (injection.state() == v1::STATE_ROBBED)
      old.value = std::exchange(lost[injection.target()], 0);
    fill_injection(injection, old);
  }
}

// A game day of 0.1 repeated the planned primitive, with the value 1 at its start and 0 at its end.
void fill_played_injections(v1::RunRecord& record, const v1::GameDayPlan& plan) {
  for (v1::Injection& injection : *record.mutable_injections()) {
    const auto planned = std::ranges::find_if(plan.injections(), [&](const auto& one) {
      return one.cause() == injection.fault() && one.state() == injection.state() &&
             one.agent() + ", " + one.target() == injection.target();
    });
    if (planned == plan.injections().end()) continue;
    fill_injection(injection, {planned->primitive(), injection.is_reverted() ? 0.0 : 1.0});
  }
}

void fill(v1::RunRecord& record) {
  if (record.has_fault_seed()) record.set_circumstances_of(record.fault_seed());
  for (v1::Verdict& verdict : *record.mutable_verdicts()) verdict.set_held(verdict.met());
  if (!record.injections().empty()) fill_simulated_injections(record);
}

void fill(v1::GameDayPlan& plan) {
  const auto primitive_of = [&](const v1::Injection& injection) {
    return as_primitive(injection, target_in_deployment(plan.deployment(), injection.target()));
  };
  for (v1::PlannedInjection& planned : *plan.mutable_injections()) {
    if (planned.has_primitive()) continue;
    v1::Injection start;
    start.set_state(planned.state());
    start.set_target(planned.target());
    start.set_factor(planned.fault().find("\ncpu_limit:") == std::string::npos ? 0 : 1);
    planned.set_primitive(primitive_of(start).primitive);
  }
  for (v1::UnboundInjection& unbound : *plan.mutable_unbound())
    fill_injection(*unbound.mutable_injection(), primitive_of(unbound.injection()));
}

void fill(v1::ShowReply& reply) {
  if (reply.has_plan()) fill(*reply.mutable_plan());
  if (reply.has_record()) {
    fill_played_injections(*reply.mutable_record(), reply.plan());
    fill(*reply.mutable_record());
  }
  if (reply.has_comparison()) fill_deprecated_fields(*reply.mutable_comparison());
}

void fill(v1::SearchReport& report) {
  constexpr std::array kFailsAsAWhole = {"place",  "component", "standby", "control plane",
                                         "member", "software",  "fault"};
  report.set_let_pass_s(report.min_outage_s());
  report.clear_suspects();
  for (const v1::Candidate& candidate : report.candidates()) {
    if (std::ranges::count(kFailsAsAWhole, candidate.kind()) > 0)
      *report.add_suspects() = candidate;
  }
  report.set_searched_size(report.singles_left_out() > 0 ? 0
                           : report.sets_left_out() > 0  ? 1
                                                         : report.max_failures());
  report.set_runs_left_out(report.sets_left_out() * report.seeds());
  for (auto* lists : {report.mutable_capabilities(), report.mutable_impairments()}) {
    for (v1::CapabilityCuts& cuts : *lists) {
      for (v1::CutSet& set : *cuts.mutable_sets()) *set.mutable_suspects() = set.failures();
    }
  }
}

void fill(v1::ExpectationReport& report) {
  if (report.has_met()) *report.mutable_held() = report.met();
}

void fill(v1::ComparedMeasure& measure) { measure.set_surprise(measure.normalised_error()); }

// Returns whether the message has this type.
template <class Type>
bool fill_as(Message& message) {
  auto* typed = google::protobuf::DynamicCastToGenerated<Type>(&message);
  if (typed != nullptr) fill(*typed);
  return typed != nullptr;
}

}  // namespace

void fill_deprecated_fields(Message& message) {
  if (fill_as<v1::RunRecord>(message) || fill_as<v1::GameDayPlan>(message) ||
      fill_as<v1::ShowReply>(message) || fill_as<v1::SearchReport>(message) ||
      fill_as<v1::ExpectationReport>(message) || fill_as<v1::ComparedMeasure>(message)) {
    return;
  }
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const google::protobuf::FieldDescriptor* field : fields) {
    if (field->message_type() == nullptr || field->is_map()) continue;
    if (!field->is_repeated()) {
      fill_deprecated_fields(*reflection.MutableMessage(&message, field));
      continue;
    }
    for (int index = 0; index < reflection.FieldSize(message, field); ++index)
      fill_deprecated_fields(*reflection.MutableRepeatedMessage(&message, field, index));
  }
}

std::unique_ptr<Message> with_deprecated_fields(const Message& message) {
  std::unique_ptr<Message> copy(message.New());
  copy->CopyFrom(message);
  fill_deprecated_fields(*copy);
  return copy;
}

}  // namespace chokepoint::upgrade
