// The `with` of a fault: its state, its size and its targets.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "scenarios/loader/validation.h"
#include "scenarios/model/any_target.h"
#include "scenarios/model/fault_methods.h"

namespace chokepoint {
namespace {

void check_method_size(const Validation& v, const v1::Fault& fault, const FaultMethod& method,
                       const Path& path) {
  const double size = fault.by().value();
  const bool is_whole = method.unit != v1::UNIT_NONE || size == std::floor(size);
  if (method.unit ? fault.by().unit() == *method.unit && size > 0 && is_whole : !fault.has_by())
    return;
  v.read.refuse(path, {"by", "with"},
                {fault.has_by() ? fmt::format("'by' does not fit {}", method.name)
                                : std::string("'by' is missing"),
                 method.unit ? fmt::format("write {}", method.size) : std::string("leave it out")});
}

// What the fault must name instead of this target; empty if the target fits.
std::string_view target_instead(const Validation& v, const v1::Fault& fault,
                                const FaultMethod& method, const std::string& target) {
  const std::optional<Named> named = v.names.find(target);
  if (!named && !is_any_target(target)) return {};
  const Kind kind = named ? named->kind : target == kAnyZone ? Kind::place : Kind::replica;
  const v1::Component* const spec = v.component(callee_of_target(target));
  const bool is_called = spec == nullptr || spec->called();
  if (denies_file(fault))
    return kind == Kind::component && !is_called ? "" : "a configuration or a certificate";
  if (loses_answers(fault)) {
    return (kind == Kind::component || kind == Kind::need) && is_called
               ? ""
               : "a component that gets requests, or the calls of one caller: CALLER/COMPONENT";
  }
  if (spec != nullptr && spec->external() && !method.is_on_calls)
    return "a component on your own hosts";
  if (kind == Kind::component || kind == Kind::replica || kind == Kind::standby) return {};
  if (!method.is_on_calls) return "a component, a replica or a standby";
  return kind == Kind::need ? "" : "a component, a replica, a standby or a need";
}

}  // namespace

void check_method(const Validation& v, const v1::Fault& fault, const Path& path) {
  const auto* state = v1::Fault::descriptor()->FindFieldByNumber(fault.state_case());
  const FaultMethod* const method = method_of(fault);
  if (fault.has_starved() && !v.read.is_written(path / "with")) {
    std::vector<std::string_view> names;
    for (const FaultMethod& one : kFaultMethods) {
      if (one.state == v1::Fault::kStarved) names.push_back(one.name);
    }
    v.read.refuse(
        path, {"starved"},
        {"nothing says what it lacks", fmt::format("add 'with': {}", fmt::join(names, ", "))});
  }
  if (method == nullptr || state == nullptr) return;
  if (method->state != fault.state_case()) {
    const auto& key = v1::Fault::descriptor()->FindFieldByNumber(method->state)->name();
    return v.read.refuse(path, {"with"},
                         {fmt::format("{} only goes with '{}'", method->name, key),
                          fmt::format("write '{}' instead of '{}'", key, state->name())});
  }
  check_method_size(v, fault, *method, path);
  const bool is_whole = loses_answers(fault) || denies_file(fault);
  for (const auto& [field, is_refused] :
       {std::pair{"status", fault.has_status()}, std::pair{"retry_after", fault.has_retry_after()},
        std::pair{"rpc_error", fault.has_rpc_error()},
        std::pair{"packet_loss", fault.has_packet_loss()},
        std::pair{"in", is_whole && !fault.in().empty()},
        std::pair{"share", denies_file(fault) && fault.share() < 1},
        std::pair{"fades_over", fault.has_starved() && fault.fades_over() > 0}}) {
    if (!is_refused) continue;
    v.read.refuse(path, {field},
                  {fmt::format("'{}' does not go with {}", field, method->name), "leave it out"});
  }
  const auto& targets =
      static_cast<const v1::Names&>(v1::Fault::GetReflection()->GetMessage(fault, state));
  for (const std::string& target : targets.of()) {
    const std::string_view instead = target_instead(v, fault, *method, target);
    if (instead.empty()) continue;
    v.read.refuse(
        path, {state->name()},
        {fmt::format("{} cannot hit '{}'", method->name, target), fmt::format("name {}", instead)});
  }
}

}  // namespace chokepoint
