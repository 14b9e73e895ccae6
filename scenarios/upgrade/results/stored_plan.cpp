#include "scenarios/upgrade/results/stored_plan.h"

#include <algorithm>
#include <array>

namespace chokepoint::upgrade {
namespace {

// What the value of an injection meant.
enum class Meaning { starts, reverts, zero_reverts, speed, demand, none };

struct Primitive {
  std::string_view name;
  v1::State state;
  Meaning meaning;
};

// In the order of their numbers.
constexpr auto kPrimitives = std::to_array<Primitive>({
    {"PRIMITIVE_UNSPECIFIED", v1::STATE_UNSPECIFIED, Meaning::none},
    {"PRIMITIVE_HOST_OFF", v1::STATE_DOWN, Meaning::starts},
    {"PRIMITIVE_HOST_ON", v1::STATE_DOWN, Meaning::reverts},
    {"PRIMITIVE_PROCESS_STOP", v1::STATE_DOWN, Meaning::starts},
    {"PRIMITIVE_PROCESS_START", v1::STATE_DOWN, Meaning::reverts},
    {"PRIMITIVE_CPU_LIMIT", v1::STATE_SLOW, Meaning::speed},
    {"PRIMITIVE_NETWORK_PARTITION", v1::STATE_CUT_OFF, Meaning::zero_reverts},
    {"PRIMITIVE_CONTROL_PLANE_STALL", v1::STATE_DOWN, Meaning::zero_reverts},
    {"PRIMITIVE_DEMAND", v1::STATE_BUSY, Meaning::demand},
    {"PRIMITIVE_CACHE_FLUSH", v1::STATE_EMPTY, Meaning::starts},
    {"PRIMITIVE_CONFIG_PUSH", v1::STATE_BAD_VERSION, Meaning::none},
    {"PRIMITIVE_ANSWERS_ALTERED", v1::STATE_LYING, Meaning::zero_reverts},
    {"PRIMITIVE_APPROVAL", v1::STATE_LYING, Meaning::starts},
    {"PRIMITIVE_RELEASE", v1::STATE_ROBBED, Meaning::starts},
    {"PRIMITIVE_DNS_CHANGE", v1::STATE_DOWN, Meaning::none},
    {"PRIMITIVE_PROCESS_PAUSE", v1::STATE_SLOW, Meaning::starts},
    {"PRIMITIVE_LOAN", v1::STATE_ROBBED, Meaning::starts},
    {"PRIMITIVE_PEOPLE_ABSENT", v1::STATE_DOWN, Meaning::zero_reverts},
    {"PRIMITIVE_NETWORK_DELAY", v1::STATE_SLOW, Meaning::zero_reverts},
});

const Primitive& primitive_numbered(int number) {
  return kPrimitives[number > 0 && number < std::ssize(kPrimitives)
                         ? static_cast<std::size_t>(number)
                         : 0];
}

// These two fields held the method and result of a false answer.
void clear_false_answer(v1::MemberBinding& member) {
  member.clear_false_result();
  member.clear_interface();
}

}  // namespace

void set_primitive(v1::Injection& injection, std::string_view primitive, double value) {
  const auto* found = std::ranges::find(kPrimitives, primitive, &Primitive::name);
  if (found == kPrimitives.end()) found = kPrimitives.begin();
  const Meaning meaning = found->meaning;
  const bool is_factor = meaning == Meaning::speed || meaning == Meaning::demand;
  injection.set_state(found->state);
  injection.set_amount(meaning == Meaning::none || meaning == Meaning::reverts ? 1 : value);
  injection.set_is_reverted(meaning == Meaning::reverts ||
                            (meaning == Meaning::zero_reverts && value == 0) ||
                            (is_factor && value == 1));
  if (found->state == v1::STATE_SLOW) injection.set_factor(1);
  if (meaning == Meaning::speed && value > 0) {
    injection.set_amount(0);
    injection.set_factor(1 / value);
  }
  if (primitive == "PRIMITIVE_DNS_CHANGE") injection.set_is_reverted(value > 0);
  if (primitive == "PRIMITIVE_CONFIG_PUSH") injection.set_is_reverted(injection.fault().empty());
  if (primitive == "PRIMITIVE_CONTROL_PLANE_STALL")
    injection.mutable_target()->append("/control-plane");
}

bool is_legacy_plan(const v1::GameDayPlan& plan) {
  constexpr int kBlastRadiusField = 2;  // required in 0.1; the number must never be used again
  const auto& unknown = v1::Deployment::GetReflection()->GetUnknownFields(plan.deployment());
  for (int i = 0; i < unknown.field_count(); ++i) {
    if (unknown.field(i).number() == kBlastRadiusField) return true;
  }
  return false;
}

Error legacy_plan_error() {
  return {
      .code = Code::denied,
      .message = "the plan was made by Chokepoint 0.1",
      .hint =
          "convert its files with chokepoint upgrade, and make a new plan with today's program"};
}

void upgrade_plan(v1::GameDayPlan& plan) {
  if (!is_legacy_plan(plan)) return;
  for (v1::PlannedInjection& planned : *plan.mutable_injections())
    planned.set_state(primitive_numbered(planned.state()).state);
  for (v1::UnboundInjection& unbound : *plan.mutable_unbound()) {
    v1::Injection& injection = *unbound.mutable_injection();
    set_primitive(injection, primitive_numbered(injection.state()).name, injection.amount());
  }
  for (auto& [name, binding] : *plan.mutable_deployment()->mutable_components()) {
    for (v1::MemberBinding& member : *binding.mutable_members()) clear_false_answer(member);
    for (v1::MemberBinding& member : *binding.mutable_resolvers()) clear_false_answer(member);
    if (binding.has_control_plane()) clear_false_answer(*binding.mutable_control_plane());
  }
}

}  // namespace chokepoint::upgrade
