#pragma once
// One fault, from the command to its verified end. Workers do everything that could take time; this
// object starts them, hears them and kills them. The only way to revert: kill the worker that made
// the fault, and start another one that reads the journal. Thread rule: one thread.

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "agents/core/setup.h"
#include "agents/core/worker.h"
#include "chokepoint/v1/agent_link.pb.h"
#include "chokepoint/v1/primitive_fault.pb.h"

namespace chokepoint::agents {

class Fault {
 public:
  using Clock = std::chrono::steady_clock;
  enum class Stage {
    preparing,  // a worker looks at the target; nothing has changed
    prepared,   // and waits for go()
    making,
    verifying,
    active,
    ending,  // the workers report their last count, or are being killed
    reverting,
    watching,  // for a command that may act late; there will be another revert
    stuck,     // the last revert failed; there will be another one
    over,
  };

  // `setup` must outlive this object.
  Fault(const Setup& setup, std::string id, v1::PrimitiveFault fault);
  // One that an earlier core left behind: it is reverted.
  Fault(const Setup& setup, const v1::JournalEntry& left);

  // Handles what workers reported and what is due. True when the stage has changed; then call
  // again.
  bool advance();

  void go();
  // Extends the fault by one lease.
  void renew() { renewed_ = Clock::now(); }
  // Reverts it, or tries again; the first reason counts.
  void end(const v1::OrderOutcome& why);

  Stage stage() const { return stage_; }
  const std::string& id() const { return id_; }
  const std::string& object() const { return object_; }
  v1::StandingFault standing() const;
  // How the injection went, once it is active; why it is watching or stuck; how it ended.
  const v1::OrderOutcome& outcome() const { return outcome_; }
  // What its revert has left for people to know; empty as a rule.
  const std::string& remainder() const { return remainder_; }
  // Reverts that failed.
  int failures() const { return failures_; }
  double lease_age() const;

  void watch(std::vector<pollfd>& events) const;
  // When advance() has something to do, whatever workers report.
  Clock::time_point due() const;

 private:
  bool enter(Stage stage);
  bool hear_preparation();
  bool hold();
  bool hear_revert();
  std::string after_reason(const std::string& text) const;
  bool wait_for_workers();
  void start_verifying();
  void start_reverting();
  // The next report of the worker; an error if it died without one.
  static std::optional<v1::OrderOutcome> report_of(std::optional<Worker>& worker);
  // The same for the maker, whose counts it takes on the way.
  std::optional<v1::OrderOutcome> report_of_maker();

  const Setup* setup_;
  std::string id_;
  std::string object_;
  std::optional<v1::JournalEntry> entry_;  // once it is made: somebody may delete the journal
  double duration_ = 0;
  Stage stage_ = Stage::preparing;
  std::optional<Worker> maker_;   // makes the fault, and holds it
  std::optional<Worker> helper_;  // verifies, and later reverts
  v1::OrderOutcome outcome_;
  v1::OrderOutcome why_;
  std::string remainder_;
  std::optional<v1::Touched> touched_;  // the latest count
  bool is_finishing_ = false;           // the maker may still report one
  int failures_ = 0;
  int deaths_ = 0;                            // of workers that were to revert
  Clock::time_point begun_ = Clock::now();    // of the injection, then of the revert
  Clock::time_point entered_ = Clock::now();  // the stage
  Clock::time_point renewed_ = Clock::now();
  Clock::time_point tick_{};  // when the worker renews the kernel's timers
};

}  // namespace chokepoint::agents
