// Latency is injected by delaying packets. A proxy would get only new connections, so it would miss
// connection pools, and it cannot read TLS or gRPC.
#include <fmt/format.h>
#include <linux/membarrier.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <optional>

#include "agents/faults/driver.h"
#include "agents/faults/timed_rules.h"
#include "agents/system/chain_counter.h"
#include "agents/system/delay_worker.h"
#include "agents/system/echo.h"
#include "agents/system/nft_program.h"
#include "agents/system/nftables.h"
#include "agents/system/queue_rule.h"
#include "agents/system/queueing.h"
#include "scenarios/model/readable.h"

namespace chokepoint::agents {
namespace {

class PacketDelayDriver : public Driver {
 public:
  PacketDelayDriver(const v1::AgentConfig& config, const v1::PacketDelay& fault)
      : config_(config), fault_(fault) {}

  Result<Prepared> prepare(const std::string& unique_name) override {
    Result<PacketTarget> chosen = choose(config_, fault_.interface(), fault_.peers());
    if (!chosen) return chosen.error();
    target_ = *std::move(chosen);
    if (fault_.via() == "netem") {
      return Error{.code = Code::invalid_input,
                   .message = "netem holds only what leaves",
                   .hint = "write 'direction: out', or 'via: queue'"};
    }
    if (fault_.jitter() > fault_.delay()) {
      return Error{.code = Code::invalid_input,
                   .message = "a jitter above the delay would let packets go before they came"};
    }
    Prepared prepared;
    prepared.object = "interface " + target_.interface.interface();
    v1::EndDelay& undo = *prepared.undo.mutable_end_delay();
    undo.set_table("chokepoint_" + unique_name);
    undo.set_queue(DelayWorker::new_queue());
    undo.set_peer(likely_host(target_.peers));
    undo.set_at_least(fault_.delay() - fault_.jitter());
    const std::string jitter = fault_.jitter() > 0 ? " +- " + exact_duration(fault_.jitter()) : "";
    prepared.plan = {"add a table to nftables (family inet)",
                     fmt::format("hold packets {} for {}{}", text_of(fault_.direction(), target_),
                                 exact_duration(fault_.delay()), jitter),
                     what_is_left_alone(target_)};
    return prepared;
  }

  // Armed last: until then no rule matches anything.
  Status inject(const v1::Undo& undo, double lease) override {
    const auto queue = static_cast<std::uint16_t>(undo.end_delay().queue());
    Result<DelayWorker> worker = DelayWorker::start(queue, fault_.delay(), fault_.jitter());
    if (!worker) return worker.error();
    worker_.emplace(*std::move(worker));
    const std::string& table = undo.end_delay().table();
    const auto chain = [this](bool is_out) {
      return filter_chain(target_, is_out, "mangle") +
             for_peers(side_of(is_out), "counter jump held");
    };
    const std::string contents = armed_sets() + tally_chain() +
                                 " chain held {\n  jump tally\n }\n" +
                                 chains(fault_.direction(), chain);
    if (Status made = add_table(kInet, table, contents); !made) return made;
    if (Status added = add_queue_rule(table, "held", queue); !added) return added;
    return run_nft(arm(kInet, table, target_.peers, lease));
  }

  Status renew(const v1::Undo& undo, double lease) override {
    if (!worker_ || !worker_->is_alive()) {
      return Error{.code = Code::unavailable,
                   .message = "the process that holds packets back died"};
    }
    return run_nft(arm(kInet, undo.end_delay().table(), target_.peers, lease));
  }

 private:
  const v1::AgentConfig& config_;
  const v1::PacketDelay& fault_;
  PacketTarget target_;
  std::optional<DelayWorker> worker_;
};

// Whether the kernel has it, and nobody else's queue stands on the interface. A revert waits for
// the packets in that queue: long delays are better held by our own process, which sends them on at
// once.
bool can_use_netem(const v1::AgentConfig& config, const v1::PacketDelay& fault) {
  constexpr double kLongestWait = 1;  // seconds
  if (fault.delay() + fault.jitter() > kLongestWait) return false;
  const auto target = config.interfaces().find(fault.interface());
  if (target == config.interfaces().end()) return false;
  const Result<RootQueue> root = root_queue(target->second.interface());
  return has_netem() && root && root->handle == 0;
}

// The rules count a packet while an echo stays unanswered.
bool holds_an_echo(const v1::EndDelay& undo) {
  constexpr double kPatience = 1;  // seconds
  const auto before = packets_in_sets(kInet, undo.table(), "armed");
  if (!before || echo(undo.peer(), 0, kPatience)) return false;
  const auto after = packets_in_sets(kInet, undo.table(), "armed");
  return after && *after > *before;
}

}  // namespace

std::unique_ptr<Driver> make_packet_delay(const v1::AgentConfig& config,
                                          const v1::PacketDelay& fault) {
  const bool by_kernel =
      fault.direction() == v1::DIRECTION_OUT &&
      (fault.via() == "netem" || (fault.via() == "auto" && can_use_netem(config, fault)));
  if (by_kernel) return make_netem_delay(config, fault);
  return std::make_unique<PacketDelayDriver>(config, fault);
}

// No packet is lost: new ones go straight, then those that are held, and then the table goes, which
// would drop them.
Status revert_delay(const v1::EndDelay& undo) {
  if (Status disarmed = disarm(kInet, undo.table()); !disarmed) return disarmed;
  // Waits until no processor applies the old rules any more (synchronize_rcu): what they hold is
  // then in the queue, and not on its way there.
  (void)::syscall(SYS_membarrier, MEMBARRIER_CMD_GLOBAL, 0, 0);
  DelayWorker::release(static_cast<std::uint16_t>(undo.queue()));
  return delete_table(kInet, undo.table());
}

// Rules that stand there prove nothing: the other side must answer later than the delay. A long
// delay is not awaited, because the controller would give up first.
Seen look_at_delay(const v1::EndDelay& undo) {
  constexpr double kLongestAwaited = 2;  // seconds
  const Result<TableState> state = table_state(kInet, undo.table(), {set_for(undo.peer())});
  if (!state || *state == TableState::idle) return Seen::unknown;
  if (*state == TableState::absent) return Seen::baseline;
  const bool is_seen = undo.at_least() > kLongestAwaited
                           ? holds_an_echo(undo)
                           : answers_late(undo.peer(), undo.at_least());
  return is_seen ? Seen::injected : Seen::unknown;
}

}  // namespace chokepoint::agents
