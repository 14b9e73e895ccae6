#include "agents/core/work.h"

#include <fmt/format.h>
#include <sys/random.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>

#include "agents/core/outcome.h"
#include "agents/faults/command_revert.h"
#include "agents/faults/limits.h"
#include "agents/journal/registry.h"
#include "agents/system/network_namespace.h"
#include "agents/system/process.h"
#include "agents/system/step.h"
#include "agents/targets/containers.h"
#include "agents/targets/pod_access.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::agents {
namespace {

constexpr double kLongestWait = 3600;  // seconds
constexpr double kCountEvery = 0.5;    // seconds

// Faults on packets are where they were made. In another boot nothing is left of them.
void go_where_it_was_made(const v1::JournalEntry& entry) {
  if (entry.boot() == boot_identity()) enter_network(entry.network());
}

// Two agents on one machine may have faults with the same ID.
std::string unique_name(const std::string& id) {
  std::uint32_t drawn = 0;
  (void)!::getrandom(&drawn, sizeof drawn, 0);
  return fmt::format("{}_{:08x}", id, drawn);
}

v1::OrderOutcome with_count(v1::OrderOutcome outcome, Driver& driver, const v1::Undo& undo) {
  if (const auto touched = driver.touched(undo)) *outcome.mutable_touched() = *touched;
  return outcome;
}

// Tells the core when the count of a fault has changed.
class CountReporter {
 public:
  void report(Driver& driver, const v1::Undo& undo, MessageSocket& core) {
    const auto now = std::chrono::steady_clock::now();
    if (now - counted_ < std::chrono::duration<double>(kCountEvery / 2)) return;
    counted_ = now;
    std::string message = with_count({}, driver, undo).SerializeAsString();
    if (message.empty() || message == reported_) return;
    core.send(message);
    reported_ = std::move(message);
  }

 private:
  std::chrono::steady_clock::time_point counted_ = std::chrono::steady_clock::now();
  std::string reported_;
};

// Until the core kills us, or the fault ends early: then why.
Error keep(Driver& driver, const v1::JournalEntry& entry, double lease, MessageSocket& core) {
  const v1::Undo& undo = entry.undo();
  const bool is_in_container = entry.has_container();
  bool is_verified = false;
  CountReporter reporter;
  while (true) {
    const Result<double> next = is_verified ? driver.advance(undo) : kNever;
    if (!next) return next.error();
    if (is_in_container && state_of(entry.container()) == ProcessState::gone) {
      return {.code = Code::conflict, .message = "the container ended, and the fault with it"};
    }
    if (is_verified) reporter.report(driver, undo, core);
    const auto word = core.receive(std::min(*next, is_in_container ? kLookAgain : kCountEvery));
    if (core.is_closed()) return {.code = Code::unavailable, .message = "the core is gone"};
    if (!word) continue;
    if (word->front() == kFinish) {
      if (const auto last = with_count({}, driver, undo); last.has_touched()) core.send(last);
      ::_exit(0);  // like a kill: another worker reverts
    }
    if (word->front() == kVerified) is_verified = true;
    if (word->front() != kRenew) continue;
    if (Status renewed = driver.renew(undo, lease); !renewed) return renewed.error();
  }
}

Error not_reverted(const v1::JournalEntry& entry, const Error& why) {
  return {.code = Code::not_reverted,
          .message = fmt::format("{}: {}", entry.object(), why.message),
          .hint = why.hint};
}

Status undo_and_verify(const Journal& journal, const v1::JournalEntry& entry) {
  step("revert: begin");
  // A cover is only a mount, and no mount survives a reboot.
  const std::string boot = boot_identity();
  const bool has_rebooted = !boot.empty() && !entry.boot().empty() && entry.boot() != boot;
  if (has_rebooted && entry.undo().has_remove_cover()) return journal.remove(entry.id());
  if (Status reverted = revert(entry.undo()); !reverted)
    return not_reverted(entry, reverted.error());
  if (const Seen seen = look(entry.undo()); seen != Seen::baseline) {
    return Error{.code = Code::not_reverted,
                 .message = fmt::format("{}: after its undo, its state is: {}", entry.object(),
                                        text_of(seen)),
                 .hint = "check it; the agent tries again"};
  }
  step("revert: verified");
  if (entry.undo().has_undo_command()) {
    remove_command_folder(entry.undo().undo_command());
    unregister_command(entry.undo().undo_command().folder());
  }
  return journal.remove(entry.id());
}

}  // namespace

Result<Draft> draft(const v1::AgentConfig& config, const v1::PrimitiveFault& fault, Driver& driver,
                    const std::string& id) {
  if (Status allowed = check_limits(config, fault); !allowed) return allowed.error();
  const Result<v1::ProcessIdentity> container = enter_target(config, fault);
  if (!container) return container.error();
  Result<Prepared> prepared = driver.prepare(unique_name(id));
  if (!prepared) return prepared.error();
  Draft draft{.entry = {}, .plan = std::move(prepared->plan), .bytes = prepared->bytes};
  draft.entry.set_id(id);
  draft.entry.set_object(prepared->object);
  draft.entry.set_network(network_cookie());
  draft.entry.set_boot(boot_identity());
  if (container->pid() != 0) {
    *draft.entry.mutable_container() = *container;
    // Containers use the same names: each has its own eth0.
    draft.entry.set_object(
        fmt::format("{} in network {}", prepared->object, draft.entry.network()));
  }
  if (prepared->undo.remove_cover().has_container()) {
    *draft.entry.mutable_container() = prepared->undo.remove_cover().container();
  }
  *draft.entry.mutable_fault() = fault;
  *draft.entry.mutable_undo() = std::move(prepared->undo);
  return draft;
}

Status make(const Journal& journal, const v1::JournalEntry& entry, Driver& driver, double lease) {
  if (Status written = journal.write(entry); !written) return written;
  return driver.inject(entry.undo(), lease);
}

Status verify(const v1::JournalEntry& entry) {
  go_where_it_was_made(entry);
  const Seen seen = look(entry.undo());
  if (seen == Seen::injected) return Ok{};
  return Error{
      .code = Code::unavailable,
      .message = fmt::format("the fault on {} has no effect ({})", entry.object(), text_of(seen)),
      .hint = "it was reverted"};
}

v1::OrderOutcome revert(const Journal& journal, const v1::JournalEntry& entry) {
  go_where_it_was_made(entry);
  v1::OrderOutcome outcome = done();
  if (entry.undo().has_undo_command()) {
    const v1::UndoCommand& command = entry.undo().undo_command();
    const Result<StartOutcome> start = settle_start(command);
    if (!start) return outcome_of(not_reverted(entry, start.error()));
    if (start->is_pending) return pending(fmt::format("{}: {}", entry.object(), start->remark));
    outcome.set_hint(start->remark);
    *outcome.mutable_touched() = touched_by_command(command, start->was_seen);
  }
  const Status reverted = undo_and_verify(journal, entry);
  return reverted ? outcome : outcome_of(reverted.error());
}

std::vector<v1::StandingFault> look_at_all(const Journal& journal) {
  std::vector<v1::StandingFault> all;
  for (const v1::JournalEntry& entry : journal.entries()) {
    go_where_it_was_made(entry);
    v1::StandingFault& fault = all.emplace_back();
    fault.set_id(entry.id());
    fault.set_object(entry.object());
    fault.set_seen(sight_of(look(entry.undo())));
    if (const auto touched = count_touched(entry.undo())) *fault.mutable_touched() = *touched;
  }
  return all;
}

void hold(const Setup& setup, const v1::PrimitiveFault& requested, const std::string& id,
          MessageSocket& core) {
  const v1::PrimitiveFault fault = adapt_to_host(setup.config, requested);
  const double lease = setup.config.lease();
  const v1::AgentConfig config = with_named_target(setup.config, target_name(fault));
  const std::unique_ptr<Driver> driver = make_driver(config, fault);
  const Result<Draft> drafted = draft(config, fault, *driver, id);
  core.send(drafted ? planned(drafted->entry.object(), drafted->plan, drafted->bytes)
                    : outcome_of(drafted.error()));
  if (!drafted || core.receive(kLongestWait) != std::string(1, kGo)) return;
  const Status made = make(setup.journal, drafted->entry, *driver, lease);
  const v1::Undo& undo = drafted->entry.undo();
  core.send(made ? with_count(done(), *driver, undo) : outcome_of(made.error()));
  if (!made) return;
  const Error why = keep(*driver, drafted->entry, lease, core);
  core.send(with_count(ended(why), *driver, undo));
}

}  // namespace chokepoint::agents
