#pragma once
// How one kind of primitive fault is injected, verified and reverted. One file for each kind; a
// kind that is missing here fails to compile.
//
// The life of a fault: prepare() looks and changes nothing; the undo goes to the journal; inject()
// changes the system; look() verifies. One process does this, and goes on to renew() and advance()
// until it is killed, at any time. Then another process calls revert() and look(), which need the
// undo only. Thread rule: one thread in each process.

#include <limits>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/journal.pb.h"
#include "chokepoint/v1/primitive_fault.pb.h"

namespace chokepoint::agents {

// What a witness sees, who looks at the system and not at what was said before.
enum class Seen { baseline, injected, unknown };
std::string_view text_of(Seen seen);

// Everything that is known before the first change.
struct Prepared {
  v1::Undo undo;
  std::string object;             // what no second fault may touch meanwhile
  std::vector<std::string> plan;  // what will be done, line by line, for people
  double bytes = 0;               // for config_bloat: the final size of the file
};

constexpr double kNever = std::numeric_limits<double>::infinity();
constexpr double kLookAgain = 0.05;  // seconds, for a target that recovers to be noticed

// The real traffic that the fault has affected so far, where any process can read it: in the packet
// filter or in a proxy. Nothing for other faults.
std::optional<v1::Touched> count_touched(const v1::Undo& undo);

class Driver {
 public:
  virtual ~Driver() = default;
  // Checks the fault against what may be touched, and looks at the system; changes nothing. Errors:
  // denied for a target that is not allowed, not_found, conflict (it is not in the state that the
  // fault begins from). What the fault adds to the system bears `unique_name`, which no other fault
  // on this machine has, whichever agent makes it.
  virtual Result<Prepared> prepare(const std::string& unique_name) = 0;
  // Changes the system; ends by itself `lease` seconds later where the kernel can see to that. On
  // error the change may be there in part: revert.
  virtual Status inject(const v1::Undo& undo, double lease) = 0;
  // Keeps it from ending for `lease` seconds more.
  virtual Status renew(const v1::Undo& /*undo*/, double /*lease*/) { return Ok{}; }
  // For a fault that goes on in steps, or whose target may recover: takes the step that is due, and
  // looks. Gives the seconds until the next call; kNever when there are no more. An error ends the
  // fault early, and says why.
  virtual Result<double> advance(const v1::Undo& /*undo*/) { return kNever; }
  // The real traffic that it has affected so far. Nothing when that is not known.
  virtual std::optional<v1::Touched> touched(const v1::Undo& undo) { return count_touched(undo); }
};

// `config` and `fault` must outlive the driver.
std::unique_ptr<Driver> make_driver(const v1::AgentConfig& config, const v1::PrimitiveFault& fault);

// Takes back what there is; no error when nothing is. Errors: whatever keeps it from doing so.
Status revert(const v1::Undo& undo);
Seen look(const v1::Undo& undo);

// The kinds, and for each way of taking back what it is and what a witness sees of it.
std::unique_ptr<Driver> make_process_pause(const v1::AgentConfig& config,
                                           const v1::ProcessPause& fault);
std::unique_ptr<Driver> make_process_stop(const v1::AgentConfig& config,
                                          const v1::ProcessStop& fault);
// For a process that is a systemd service.
std::unique_ptr<Driver> make_unit_stop(const v1::AgentConfig& config, const v1::ProcessStop& fault);
// For a process that is a container.
std::unique_ptr<Driver> make_container_stop(const v1::AgentConfig& config,
                                            const v1::ProcessStop& fault);
std::unique_ptr<Driver> make_config_bloat(const v1::AgentConfig& config,
                                          const v1::ConfigBloat& fault);
std::unique_ptr<Driver> make_file_denied(const v1::AgentConfig& config,
                                         const v1::FileDenied& fault);
std::unique_ptr<Driver> make_packet_loss(const v1::AgentConfig& config,
                                         const v1::PacketLoss& fault);
std::unique_ptr<Driver> make_packet_reject(const v1::AgentConfig& config,
                                           const v1::PacketReject& fault);
std::unique_ptr<Driver> make_packet_delay(const v1::AgentConfig& config,
                                          const v1::PacketDelay& fault);
std::unique_ptr<Driver> make_netem_delay(const v1::AgentConfig& config,
                                         const v1::PacketDelay& fault);
std::unique_ptr<Driver> make_packet_bandwidth(const v1::AgentConfig& config,
                                              const v1::PacketBandwidth& fault);
std::unique_ptr<Driver> make_service_delay(const v1::AgentConfig& config,
                                           const v1::ServiceDelay& fault);
std::unique_ptr<Driver> make_service_block(const v1::AgentConfig& config,
                                           const v1::ServiceBlock& fault);
// stream_*, connection_reset, http_*, rpc_answer, dns_answer.
std::unique_ptr<Driver> make_service_fault(const v1::AgentConfig& config,
                                           const v1::PrimitiveFault& fault);
// cpu_load, memory_load, disk_fill.
std::unique_ptr<Driver> make_load(const v1::AgentConfig& config, const v1::PrimitiveFault& fault);
// cgroup_freeze, cpu_limit, memory_limit.
std::unique_ptr<Driver> make_cgroup_fault(const v1::AgentConfig& config,
                                          const v1::PrimitiveFault& fault);
std::unique_ptr<Driver> make_command(const v1::AgentConfig& config, const v1::CommandFault& fault);
Status revert_pause(const v1::ContinueProcess& undo);
Seen look_at_pause(const v1::ContinueProcess& undo);
Status revert_stop(const v1::StartProcess& undo);
Seen look_at_stop(const v1::StartProcess& undo);
Status revert_cover(const v1::RemoveCover& undo);
Seen look_at_cover(const v1::RemoveCover& undo);
Status revert_unit(const v1::StartUnit& undo);
Seen look_at_unit(const v1::StartUnit& undo);
Status revert_container(const v1::StartContainer& undo);
Seen look_at_container(const v1::StartContainer& undo);
Status revert_table(const v1::DeleteTable& undo);
Seen look_at_table(const v1::DeleteTable& undo);
Status revert_delay(const v1::EndDelay& undo);
Seen look_at_delay(const v1::EndDelay& undo);
Status revert_shaping(const v1::EndShaping& undo);
Seen look_at_shaping(const v1::EndShaping& undo);
Status revert_rule(const v1::EndRule& undo);
Seen look_at_rule(const v1::EndRule& undo);
std::optional<v1::Touched> count_in_proxy(const v1::EndRule& undo);
Status revert_service_filter(const v1::EndServiceFilter& undo);
Seen look_at_service_filter(const v1::EndServiceFilter& undo);
Status revert_load(const v1::EndLoad& undo);
Seen look_at_load(const v1::EndLoad& undo);
Status revert_value(const v1::RestoreValue& undo);
Seen look_at_value(const v1::RestoreValue& undo);
Status revert_command(const v1::UndoCommand& undo);
Seen look_at_command(const v1::UndoCommand& undo);
v1::Touched touched_by_command(const v1::UndoCommand& undo, bool was_seen);
// Only after the revert is verified, because the check reads what the start has left there.
void remove_command_folder(const v1::UndoCommand& undo);

inline std::string permission_hint(std::string_view lines) {
  return "nothing was touched; to allow it, add this to the agent's configuration and restart the "
         "agent: " +
         std::string(lines);
}

// The entry of the agent's configuration with this name, or why not. `lines` would add it.
template <class Map>
auto allowed(const Map& targets, const std::string& name, std::string_view kind,
             std::string_view lines = {}) -> Result<typename Map::mapped_type> {
  const auto found = targets.find(name);
  if (found != targets.end()) return found->second;
  return Error{
      .code = Code::denied,
      .message = std::string("this agent may touch no ") + std::string(kind) + " '" + name + "'",
      .hint = lines.empty() ? "only what stands in its own configuration; nothing was touched"
                            : permission_hint(lines)};
}

}  // namespace chokepoint::agents
