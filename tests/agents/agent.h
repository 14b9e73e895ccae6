#pragma once
// An agent in one process: what its workers do with a fault, step by step and without a core.

#include <unistd.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "agents/core/outcome.h"
#include "agents/core/work.h"
#include "agents/local/check_config.h"

namespace chokepoint::agents {

struct Injected {
  std::string id;
  v1::Undo undo;
  std::unique_ptr<Driver> driver;
};

class Agent {
 public:
  static Result<Agent> open(v1::AgentConfig config, std::nullopt_t /*guardian*/ = std::nullopt) {
    if (Status checked = check_config(config); !checked) return checked.error();
    Result<Journal> journal = Journal::open(config.state());
    if (!journal) return journal.error();
    return Agent(std::make_unique<v1::AgentConfig>(std::move(config)), *std::move(journal));
  }

  const v1::AgentConfig& config() const { return *config_; }

  Result<Draft> plan(const v1::PrimitiveFault& fault, const std::string& id) const {
    const std::unique_ptr<Driver> driver = make_driver(*config_, fault);
    return draft(*config_, fault, *driver, id);
  }

  // `fault` must outlive what is returned.
  Result<Injected> inject(const v1::PrimitiveFault& fault, const std::string& id = new_id()) {
    Injected injected{.id = id, .undo = {}, .driver = make_driver(*config_, fault)};
    const Result<Draft> drafted = draft(*config_, fault, *injected.driver, id);
    if (!drafted) return drafted.error();
    injected.undo = drafted->entry.undo();
    Status made = make(journal_, drafted->entry, *injected.driver, config_->lease());
    if (made) made = verify(drafted->entry);
    if (made) return injected;
    const Status reverted = revert_entry(drafted->entry);
    return reverted ? made.error() : reverted.error();
  }

  Status renew(Injected& injected) {
    return injected.driver->renew(injected.undo, config_->lease());
  }
  Result<double> advance(Injected& injected) { return injected.driver->advance(injected.undo); }

  Status revert(const std::string& id) {
    const auto entry = journal_.find(id);
    return entry ? revert_entry(*entry) : Status(Ok{});
  }
  Status revert(const Injected& injected) { return revert(injected.id); }
  Status revert_all() {
    Status all = Ok{};
    for (const v1::JournalEntry& entry : journal_.entries()) {
      const Status reverted = revert_entry(entry);
      if (!reverted && all) all = reverted;
    }
    return all;
  }

  struct Standing {
    v1::JournalEntry entry;
    Seen seen = Seen::unknown;
  };
  Result<std::vector<Standing>> standing() const {
    std::vector<Standing> standing;
    for (const v1::JournalEntry& entry : journal_.entries()) {
      standing.push_back({.entry = entry, .seen = look(entry.undo())});
    }
    return standing;
  }

 private:
  Status revert_entry(const v1::JournalEntry& entry) {
    while (true) {
      const v1::OrderOutcome outcome = agents::revert(journal_, entry);
      if (outcome.code() != v1::OUTCOME_CODE_PENDING) return status_of(outcome);
      ::usleep(50'000);
    }
  }

  static std::string new_id() {
    static int number = 0;
    return std::to_string(::getpid()) + "n" + std::to_string(++number);
  }
  Agent(std::unique_ptr<v1::AgentConfig> config, Journal journal)
      : config_(std::move(config)), journal_(std::move(journal)) {}

  std::unique_ptr<v1::AgentConfig> config_;  // drivers refer to it
  Journal journal_;
};

}  // namespace chokepoint::agents
