#include "gameday/plan/faults/actions.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <string>
#include <vector>

#include "scenarios/loader/load_message.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/model/pod_address.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller {
namespace {

// "all packets", or "10% of the packets".
std::string share_of(double share, const char* what) {
  if (share <= 0 || share >= 1) return fmt::format("all {}", what);
  return fmt::format("{} of the {}", format_quantity(share, v1::UNIT_RATIO), what);
}

// "all packets on uplink are dropped".
template <class Fault>
AgentAction packet_action(const std::string& packets, const Fault& fault, const std::string& fate) {
  return {packets + " on ", fault.interface(),
          fmt::format("{} are {}", fault.peers().empty() ? "" : " to and from some peers", fate)};
}

AgentAction block_action(const v1::ServiceBlock& block) {
  const std::string ports = block.all_ports() ? "all ports of " : "the port of ";
  if (block.action() == "reject") {
    return {ports, block.service(),
            block.all_ports() ? " refuse connections" : " refuses connections"};
  }
  return {share_of(block.share(), "packets") + " to " + ports, block.service(), " are dropped"};
}

std::string abort_text(const v1::HttpAbort& abort) {
  std::vector<std::string> extras;
  if (abort.has_retry_after()) extras.emplace_back("Retry-After");
  if (abort.has_rpc_error() || abort.status() == kErrorInBodyStatus)
    extras.emplace_back("an error in the body");
  return fmt::format(" get status {}{}{}", abort.status(), extras.empty() ? "" : " with ",
                     fmt::join(extras, " and "));
}

AgentAction action_at_agent(const v1::PlannedInjection& planned) {
  const v1::PrimitiveFault fault = primitive_fault(planned);
  switch (fault.kind_case()) {
    case v1::PrimitiveFault::kProcessPause:
      return {"", fault.process_pause().process(), " is paused"};
    case v1::PrimitiveFault::kCgroupFreeze:
      return {"", fault.cgroup_freeze().cgroup(), " is paused"};
    case v1::PrimitiveFault::kProcessStop:
      return {"", fault.process_stop().process(), " is killed"};
    case v1::PrimitiveFault::kServiceBlock:
      return block_action(fault.service_block());
    case v1::PrimitiveFault::kServiceDelay:
      return {"", fault.service_delay().service(),
              fmt::format(" answers {} later", exact_duration(fault.service_delay().delay()))};
    case v1::PrimitiveFault::kPacketLoss:
      return packet_action(share_of(fault.packet_loss().share(), "packets"), fault.packet_loss(),
                           "dropped");
    case v1::PrimitiveFault::kPacketReject:
      return packet_action("all packets", fault.packet_reject(), "refused");
    case v1::PrimitiveFault::kPacketDelay:
      return packet_action("packets", fault.packet_delay(),
                           exact_duration(fault.packet_delay().delay()) + " late");
    case v1::PrimitiveFault::kHttpAbort:
      return {share_of(fault.http_abort().share(), "requests") + " to ",
              fault.http_abort().service(), abort_text(fault.http_abort())};
    case v1::PrimitiveFault::kConfigBloat:
      return {"", fault.config_bloat().file(),
              fault.config_bloat().entries() == 0
                  ? " grows to " + format_quantity(fault.config_bloat().bytes(), v1::UNIT_BYTES)
                  : fmt::format(" grows by {} entries",
                                grouped_digits(fault.config_bloat().entries()))};
    case v1::PrimitiveFault::kCpuLimit:
      return {"", fault.cpu_limit().cgroup(),
              fmt::format(" gets {} of a core",
                          format_quantity(fault.cpu_limit().cores(), v1::UNIT_RATIO))};
    case v1::PrimitiveFault::kRpcAnswer:
      return {"", fault.rpc_answer().service(),
              fault.rpc_answer().stale() ? " repeats old answers" : " gives false results"};
    case v1::PrimitiveFault::kDnsAnswer:
      return {"", fault.dns_answer().service(),
              fault.dns_answer().answer() == "slow" ? " answers late" : " gives no record"};
    case v1::PrimitiveFault::kCommand:
      return {"the command ", fault.command().command(), " runs"};
    case v1::PrimitiveFault::kResponseLoss:
      return {share_of(fault.response_loss().share(), "answers") + " of ",
              fault.response_loss().service(), " are lost after execution"};
    case v1::PrimitiveFault::kConnectionReset:
      return {share_of(fault.connection_reset().share(), "connections") + " to ",
              fault.connection_reset().service(), " are reset"};
    case v1::PrimitiveFault::kHttpDelay:
      return {"requests to ", fault.http_delay().service(),
              " wait " + exact_duration(fault.http_delay().delay())};
    case v1::PrimitiveFault::kStreamDelay:
      return {"data from ", fault.stream_delay().service(),
              " waits " + exact_duration(fault.stream_delay().delay())};
    case v1::PrimitiveFault::kStreamBandwidth:
      return {"the connections of ", fault.stream_bandwidth().service(),
              " share " + format_quantity(fault.stream_bandwidth().rate(), v1::UNIT_BANDWIDTH)};
    case v1::PrimitiveFault::kPacketBandwidth:
      return {
          "", fault.packet_bandwidth().interface(),
          " sends at most " + format_quantity(fault.packet_bandwidth().rate(), v1::UNIT_BANDWIDTH)};
    case v1::PrimitiveFault::kCpuLoad:
      return {"the host of ", planned.target(),
              fmt::format(" loses {} of its cores", fault.cpu_load().cores())};
    case v1::PrimitiveFault::kMemoryLoad:
      return {"the host of ", planned.target(),
              fmt::format(" loses {} of memory",
                          format_quantity(fault.memory_load().bytes(), v1::UNIT_BYTES))};
    case v1::PrimitiveFault::kMemoryLimit:
      return {"", fault.memory_limit().cgroup(),
              fmt::format(" gets {} of memory",
                          format_quantity(fault.memory_limit().bytes(), v1::UNIT_BYTES))};
    case v1::PrimitiveFault::kDiskFill:
      return {"the disk of ", fault.disk_fill().folder(), " is full"};
    case v1::PrimitiveFault::kFileDenied:
      return {"", fault.file_denied().file(), " cannot be opened"};
    case v1::PrimitiveFault::KIND_NOT_SET:
      break;
  }
  std::string text = planned.fault().substr(planned.fault().find('\n') + 1);
  while (text.ends_with('\n')) text.pop_back();
  return {text};
}

// "each pod of web", "the pod web-1" or "each pod in zone-a".
std::string pods_text(const v1::ClusterFault& fault, const char* each = "each pod") {
  const auto last_parts = [](const auto& paths) {
    std::vector<std::string> names;
    for (const std::string& path : paths) names.push_back(path.substr(path.rfind('/') + 1));
    return fmt::to_string(fmt::join(names, " and "));
  };
  const v1::PodChoice& choice = fault.pods();
  if (!choice.names().empty()) return "the pod " + last_parts(choice.names());
  if (choice.places().empty()) return fmt::format("{} of {}", each, last_parts(choice.workloads()));
  return fmt::format("{} in {}", fault.whole_nodes() ? "each node and pod" : each,
                     last_parts(choice.places()));
}

AgentAction action_in_cluster(const v1::ClusterFault& fault, AgentAction in_pod) {
  if (fault.has_kill()) return {"", pods_text(fault), " is killed"};
  if (fault.has_drain()) return {"", pods_text(fault, "the nodes"), " are drained in turn"};
  if (fault.has_restart()) return {"", pods_text(fault, "the rollout"), " is restarted"};
  if (fault.has_bloat()) {
    const std::string& key = fault.bloat().key();
    const std::uint32_t entries = fault.bloat().entries();
    return {
        "the ConfigMap ", key.substr(key.find('/') + 1),
        fmt::format(" grows {}, and {} is restarted",
                    entries > 0 ? fmt::format("by {} entries", grouped_digits(entries)) : "to 1 MB",
                    pods_text(fault, "the rollout"))};
  }
  const PodAddress target = PodAddress::parse(in_pod.subject).value_or(PodAddress());
  in_pod.subject = pods_text(fault);
  if (in_pod.before.ends_with(" on ")) in_pod.before.replace(in_pod.before.size() - 3, 2, "of");
  if (target.host.empty() && target.path.empty()) return in_pod;
  in_pod.after += " for " + in_pod.subject;
  in_pod.subject = target.path.empty() ? ServerAddress{target.host, target.port.value_or(0)}.text()
                                       : target.path;
  return in_pod;
}

}  // namespace

std::optional<v1::ClusterFault> cluster_fault(const v1::PlannedInjection& planned) {
  if (planned.agent() != kClusterAgent) return std::nullopt;
  v1::ClusterFault fault;
  (void)load_message_text(planned.fault(), planned.id(), fault, "");
  return fault;
}

v1::PrimitiveFault primitive_fault(const v1::PlannedInjection& planned) {
  if (const auto whole = cluster_fault(planned)) return whole->each();
  v1::PrimitiveFault fault;
  (void)load_message_text(planned.fault(), planned.id(), fault, "");
  return fault;
}

AgentAction action_of(const v1::PlannedInjection& planned) {
  const std::optional<v1::ClusterFault> fault = cluster_fault(planned);
  return fault ? action_in_cluster(*fault, action_at_agent(planned)) : action_at_agent(planned);
}

bool is_of_command(const v1::InjectionPreview& preview, const v1::GameDayPlan& plan) {
  if (plan.deployment().commands().empty()) return false;
  const auto planned =
      std::ranges::find(plan.injections(), preview.id(), &v1::PlannedInjection::id);
  return planned != plan.injections().end() && primitive_fault(*planned).has_command();
}

std::string action_text(const v1::PlannedInjection& planned) { return action_of(planned).text(); }

}  // namespace chokepoint::controller
