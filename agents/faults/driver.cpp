// To add a primitive fault:
// - Add a message to primitive_fault.proto. The Bound of each field says how limits compare it.
// - Add a file here that injects, verifies and reverts it. The revert must check the state first,
//   so that it can be interrupted and repeated.
// - Describe the revert with a message of journal.proto, and count what it hits in touched.cpp.
// - List it in this file, driver.h, agents/local/preflight.cpp, agents/README.md and
//   tests/agents/every_fault.h.
// - Let a game day play it: see scenarios/model/fault_methods.h.
#include "agents/faults/driver.h"

#include "agents/faults/touched.h"
#include "base/assert.h"

namespace chokepoint::agents {

std::string_view text_of(Seen seen) {
  switch (seen) {
    case Seen::baseline:
      return "not there";
    case Seen::injected:
      return "injected";
    case Seen::unknown:
      return "unknown";
  }
  return "unknown";
}

std::unique_ptr<Driver> make_driver(const v1::AgentConfig& config,
                                    const v1::PrimitiveFault& fault) {
  switch (fault.kind_case()) {
    case v1::PrimitiveFault::kProcessPause:
      return make_process_pause(config, fault.process_pause());
    case v1::PrimitiveFault::kProcessStop:
      return make_process_stop(config, fault.process_stop());
    case v1::PrimitiveFault::kConfigBloat:
      return make_config_bloat(config, fault.config_bloat());
    case v1::PrimitiveFault::kPacketLoss:
      return make_packet_loss(config, fault.packet_loss());
    case v1::PrimitiveFault::kPacketDelay:
      return make_packet_delay(config, fault.packet_delay());
    case v1::PrimitiveFault::kPacketReject:
      return make_packet_reject(config, fault.packet_reject());
    case v1::PrimitiveFault::kPacketBandwidth:
      return make_packet_bandwidth(config, fault.packet_bandwidth());
    case v1::PrimitiveFault::kFileDenied:
      return make_file_denied(config, fault.file_denied());
    case v1::PrimitiveFault::kStreamDelay:
    case v1::PrimitiveFault::kStreamBandwidth:
    case v1::PrimitiveFault::kConnectionReset:
    case v1::PrimitiveFault::kHttpDelay:
    case v1::PrimitiveFault::kHttpAbort:
    case v1::PrimitiveFault::kResponseLoss:
    case v1::PrimitiveFault::kRpcAnswer:
    case v1::PrimitiveFault::kDnsAnswer:
      return make_service_fault(config, fault);
    case v1::PrimitiveFault::kCpuLoad:
    case v1::PrimitiveFault::kMemoryLoad:
    case v1::PrimitiveFault::kDiskFill:
      return make_load(config, fault);
    case v1::PrimitiveFault::kCgroupFreeze:
    case v1::PrimitiveFault::kCpuLimit:
    case v1::PrimitiveFault::kMemoryLimit:
      return make_cgroup_fault(config, fault);
    case v1::PrimitiveFault::kServiceDelay:
      return make_service_delay(config, fault.service_delay());
    case v1::PrimitiveFault::kServiceBlock:
      return make_service_block(config, fault.service_block());
    case v1::PrimitiveFault::kCommand:
      return make_command(config, fault.command());
    case v1::PrimitiveFault::KIND_NOT_SET:
      break;
  }
  CHOKEPOINT_ASSERT(false, "only faults with a kind are read");
}

Status revert(const v1::Undo& undo) {
  switch (undo.kind_case()) {
    case v1::Undo::kContinueProcess:
      return revert_pause(undo.continue_process());
    case v1::Undo::kStartProcess:
      return revert_stop(undo.start_process());
    case v1::Undo::kRemoveCover:
      return revert_cover(undo.remove_cover());
    case v1::Undo::kStartUnit:
      return revert_unit(undo.start_unit());
    case v1::Undo::kStartContainer:
      return revert_container(undo.start_container());
    case v1::Undo::kDeleteTable:
      return revert_table(undo.delete_table());
    case v1::Undo::kEndDelay:
      return revert_delay(undo.end_delay());
    case v1::Undo::kEndShaping:
      return revert_shaping(undo.end_shaping());
    case v1::Undo::kEndRule:
      return revert_rule(undo.end_rule());
    case v1::Undo::kEndServiceFilter:
      return revert_service_filter(undo.end_service_filter());
    case v1::Undo::kEndLoad:
      return revert_load(undo.end_load());
    case v1::Undo::kRestoreValue:
      return revert_value(undo.restore_value());
    case v1::Undo::kUndoCommand:
      return revert_command(undo.undo_command());
    case v1::Undo::KIND_NOT_SET:
      break;
  }
  return Error{.code = Code::not_reverted,
               .message = "the journal holds an undo that this version does not know",
               .hint = "revert with the version that injected the fault"};
}

Seen look(const v1::Undo& undo) {
  switch (undo.kind_case()) {
    case v1::Undo::kContinueProcess:
      return look_at_pause(undo.continue_process());
    case v1::Undo::kStartProcess:
      return look_at_stop(undo.start_process());
    case v1::Undo::kRemoveCover:
      return look_at_cover(undo.remove_cover());
    case v1::Undo::kStartUnit:
      return look_at_unit(undo.start_unit());
    case v1::Undo::kStartContainer:
      return look_at_container(undo.start_container());
    case v1::Undo::kDeleteTable:
      return look_at_table(undo.delete_table());
    case v1::Undo::kEndDelay:
      return look_at_delay(undo.end_delay());
    case v1::Undo::kEndShaping:
      return look_at_shaping(undo.end_shaping());
    case v1::Undo::kEndRule:
      return look_at_rule(undo.end_rule());
    case v1::Undo::kEndServiceFilter:
      return look_at_service_filter(undo.end_service_filter());
    case v1::Undo::kEndLoad:
      return look_at_load(undo.end_load());
    case v1::Undo::kRestoreValue:
      return look_at_value(undo.restore_value());
    case v1::Undo::kUndoCommand:
      return look_at_command(undo.undo_command());
    case v1::Undo::KIND_NOT_SET:
      break;
  }
  return Seen::unknown;
}

std::optional<v1::Touched> count_touched(const v1::Undo& undo) {
  switch (undo.kind_case()) {
    case v1::Undo::kDeleteTable:
      return tallied_packets(undo.delete_table().family(), undo.delete_table().table());
    case v1::Undo::kEndDelay:
      return tallied_packets(kInet, undo.end_delay().table());
    case v1::Undo::kEndShaping:
      return tallied_packets(kInet, undo.end_shaping().table());
    case v1::Undo::kEndServiceFilter:
      return tallied_packets(kInet, undo.end_service_filter().table());
    case v1::Undo::kEndRule:
      return count_in_proxy(undo.end_rule());
    default:
      return std::nullopt;
  }
}

}  // namespace chokepoint::agents
