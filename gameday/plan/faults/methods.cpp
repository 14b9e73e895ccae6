#include "gameday/plan/faults/methods.h"

#include <fmt/format.h>

#include <string>

#include "gameday/plan/faults/bindings.h"
#include "gameday/plan/faults/primitives.h"
#include "scenarios/model/fault_methods.h"
#include "scenarios/model/quantity.h"

namespace chokepoint::controller {
namespace {

std::string size_of_fault(const v1::Fault& fault) {
  return format_quantity(fault.by().value(), fault.by().unit());
}

}  // namespace

std::string method_on_service(const v1::Injection& injection, const v1::Fault& fault,
                              const std::string& service) {
  const FaultMethod* const method = method_of(fault);
  if (method == nullptr || !method->is_on_calls || service.empty()) return "";
  const std::string size = fault.has_failing()
                               ? "share: " + format_quantity(injection.amount(), v1::UNIT_RATIO)
                           : fault.has_slow() ? "delay: " + format_duration(injection.amount())
                                              : "direction: both, rate: " + size_of_fault(fault);
  return fmt::format("{}: {{service: {}, {}}}", method->name, in_quotes(service), size);
}

std::string method_on_member(const v1::Injection& injection, const v1::Fault& fault,
                             const v1::MemberBinding& member) {
  const std::string& method = fault.with();
  const std::string component = injection.target().substr(0, injection.target().find('/'));
  if (method == "cpu_load") return fmt::format("cpu_load: {{cores: {:.0f}}}", fault.by().value());
  if (method == "memory_load")
    return fmt::format("memory_load: {{bytes: {}}}", size_of_fault(fault));
  if (method == "disk_fill") return fmt::format("disk_fill: {{folder: {}}}", in_quotes(component));
  if (method == "memory_limit") {
    const std::string& own = member.cgroup().empty() ? process_to_pause(member) : member.cgroup();
    return fmt::format("memory_limit: {{cgroup: {}, bytes: {}}}",
                       in_quotes(own.empty() ? component : own), size_of_fault(fault));
  }
  if (method == "packet_bandwidth" && !member.interface().empty()) {
    return fmt::format("packet_bandwidth: {{interface: {}, rate: {}}}",
                       in_quotes(member.interface()), size_of_fault(fault));
  }
  return method_on_service(injection, fault, member.service());
}

std::string denied_file_fault(const std::string& file) {
  return fmt::format("file_denied: {{file: {}}}\n", in_quotes(file));
}

}  // namespace chokepoint::controller
