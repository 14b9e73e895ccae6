#include "agents/core/faults.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <cctype>

#include "agents/core/outcome.h"
#include "agents/core/work.h"
#include "agents/faults/limits.h"
#include "agents/targets/pod_access.h"
#include "scenarios/loader/within_rules.h"
#include "scenarios/model/pod_address.h"

namespace chokepoint::agents {
namespace {

using Stage = Fault::Stage;

constexpr std::size_t kMostLooking = 32;      // workers that look at targets at the same time
constexpr std::size_t kMostWaiting = 20'000;  // commands; a controller asks for whole plans at once
constexpr std::size_t kMostTotals = 1000;
constexpr std::size_t kMostBytesWaiting = 16'000'000;

bool is_id(const std::string& id) {
  return !id.empty() && id.size() <= 64 && std::all_of(id.begin(), id.end(), [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '-' || c == '_';
  });
}

// What the schema says of a fault; the configuration is for the worker. Fields of other versions
// could limit the fault, so it is refused with them.
Status check(const v1::PrimitiveFault& fault) {
  v1::PrimitiveFault known = fault;
  known.DiscardUnknownFields();
  if (known.ByteSizeLong() == fault.ByteSizeLong()) return within_rules(fault);
  return Error{.code = Code::invalid_input,
               .message = "the fault has fields that this agent does not know",
               .hint = "use the same version for the agent and the controller"};
}

}  // namespace

Faults::Faults(const Setup& setup, Clients& clients, Metrics& metrics)
    : setup_(setup), clients_(clients), metrics_(metrics) {
  for (const v1::JournalEntry& entry : setup_.journal.entries()) {
    held_.push_back({.fault = Fault(setup_, entry), .client = Clients::kNobody, .order = {}});
  }
}

// ---- commands

// Whether faults of an earlier core are being reverted. Until then, targets are not as they were.
bool Faults::is_cleaning_up() const {
  return std::any_of(held_.begin(), held_.end(), [](const Held& held) {
    return held.client == Clients::kNobody && held.fault.failures() == 0 && held.news.empty();
  });
}

bool Faults::may_look_at_targets() const {
  const auto preparing = std::count_if(held_.begin(), held_.end(), [](const Held& held) {
    return held.fault.stage() == Stage::preparing;
  });
  return !is_cleaning_up() &&
         questions_.size() + static_cast<std::size_t>(preparing) < kMostLooking;
}

void Faults::take(Clients::Command command) {
  const v1::ToAgent& order = command.order;
  if (order.has_renew()) return renew(command.client, order.renew());
  if (waiting_.size() + reverts_.size() >= kMostWaiting || bytes_waiting_ >= kMostBytesWaiting) {
    return clients_.answer(
        command.client, order.order(), order.inject().id(),
        outcome_of({.code = Code::unavailable, .message = "the agent has too many commands"}));
  }
  if (order.has_revert()) return obey(command.client, order);
  bytes_waiting_ += order.ByteSizeLong();
  waiting_.push_back(std::move(command));
}

void Faults::obey(int client, const v1::ToAgent& order) {
  if (clients_.answer_again(client, order)) return;
  if (order.has_inject()) return inject(client, order.order(), order.inject());
  if (order.has_revert()) return revert(client, order.order(), order.revert().id());
  if (order.has_plan()) return plan(client, order.order(), order.plan());
  if (order.has_look()) return look(client, order.order());
}

void Faults::inject(int client, const std::string& order, const v1::InjectOrder& inject) {
  const auto refuse = [&](const std::string& id, const Error& why) {
    clients_.answer(client, order, id, outcome_of(why));
  };
  if (!is_id(inject.id())) {
    return refuse("", {.code = Code::invalid_input, .message = "the ID of the fault is invalid"});
  }
  if (is_ending_) {
    return refuse(inject.id(), {.code = Code::unavailable, .message = "the agent is ending"});
  }
  for (const Held& held : held_) {
    if (held.fault.id() != inject.id()) continue;
    if (held.client == client && held.order == order) return;  // its outcome will come
    return refuse(inject.id(), {.code = Code::conflict,
                                .message = fmt::format("fault {} exists already", inject.id())});
  }
  if (Status valid = check(inject.fault()); !valid) return refuse(inject.id(), valid.error());
  spdlog::info("injecting {}", inject.id());
  std::erase_if(totals_, [&](const auto& total) { return total.first == inject.id(); });
  held_.push_back(
      {.fault = Fault(setup_, inject.id(), inject.fault()), .client = client, .order = order});
}

void Faults::renew(int client, const v1::RenewOrder& renew) {
  for (Held& held : held_) {
    const bool is_meant =
        std::find(renew.ids().begin(), renew.ids().end(), held.fault.id()) != renew.ids().end();
    if (is_meant && held.client == client) held.fault.renew();
  }
}

void Faults::revert(int client, const std::string& order, const std::string& id) {
  Revert revert{.client = client, .order = order, .id = id, .left = {}};
  drop_waiting("it was reverted before it began", [&](const Clients::Command& command) {
    return command.order.has_inject() && (id.empty() || command.order.inject().id() == id);
  });
  for (Held& held : held_) {
    if (!id.empty() && held.fault.id() != id) continue;
    revert.left.insert(held.fault.id());
    held.news.clear();
    held.fault.end(client == held.client
                       ? done()
                       : ended({.code = Code::conflict, .message = "another command reverted it"}));
  }
  reverts_.push_back(std::move(revert));
  answer_reverts();
}

void Faults::plan(int client, const std::string& order, const v1::PlanOrder& plan) {
  const v1::PrimitiveFault fault = adapt_to_host(setup_.config, plan.fault());
  if (Status valid = check(fault); !valid) {
    return clients_.answer(client, order, "", outcome_of(valid.error()));
  }
  ask(client, order, [&](MessageSocket& core) {
    const v1::AgentConfig config = with_named_target(setup_.config, target_name(fault));
    const std::unique_ptr<Driver> driver = make_driver(config, fault);
    const Result<Draft> drafted = draft(config, fault, *driver, "planned");
    core.send(drafted ? planned(drafted->entry.object(), drafted->plan, drafted->bytes)
                      : outcome_of(drafted.error()));
  });
}

void Faults::look(int client, const std::string& order) {
  ask(client, order, [&](MessageSocket& core) {
    v1::OrderOutcome outcome = done();
    for (const auto& standing : look_at_all(setup_.journal)) *outcome.add_standing() = standing;
    core.send(outcome);
  });
}

void Faults::ask(int client, const std::string& order, const Worker::Job& job) {
  questions_.push_back({.worker = Worker(setup_.kept, job), .client = client, .order = order});
}

void Faults::end_all(const std::string& why) {
  is_ending_ = true;
  for (Held& held : held_) held.fault.end(ended({.code = Code::unavailable, .message = why}));
}

template <class Condition>
void Faults::drop_waiting(const std::string& why, Condition condition) {
  std::erase_if(waiting_, [&](const Clients::Command& command) {
    if (!condition(command)) return false;
    bytes_waiting_ -= command.order.ByteSizeLong();
    clients_.answer(command.client, command.order.order(), command.order.inject().id(),
                    outcome_of({.code = Code::conflict, .message = why}));
    return true;
  });
}

void Faults::end_those_of(int client) {
  drop_waiting("its command died",
               [&](const Clients::Command& command) { return command.client == client; });
  for (Held& held : held_) {
    if (held.client != client) continue;
    held.fault.end(ended({.code = Code::unavailable, .message = "its command died"}));
  }
}

// ---- faults and questions

void Faults::advance() {
  for (auto held = held_.begin(); held != held_.end();) {
    while (held->fault.advance()) take_note(*held);
    held = held->fault.stage() == Stage::over ? held_.erase(held) : std::next(held);
  }
  answer_reverts();
  for (auto question = questions_.begin(); question != questions_.end();) {
    const bool is_dead = question->worker.is_dead();
    const auto message = question->worker.receive();
    if (!message && !is_dead) {
      ++question;
      continue;
    }
    hear(*question, message.value_or(""));
    question = questions_.erase(question);
  }
  while (!waiting_.empty() && may_look_at_targets()) {
    const Clients::Command command = std::move(waiting_.front());
    waiting_.pop_front();
    bytes_waiting_ -= command.order.ByteSizeLong();
    obey(command.client, command.order);
  }
}

void Faults::take_note(Held& held) {
  Fault& fault = held.fault;
  const v1::OrderOutcome& outcome = fault.outcome();
  if (fault.stage() == Stage::prepared) {
    if (const auto conflict = conflict_on(fault.object(), fault.id())) {
      return fault.end(outcome_of(*conflict));
    }
    fault.go();
  } else if (fault.stage() == Stage::active) {
    metrics_.observe_inject(outcome.took());
    spdlog::info("injected {} after {:.0f} ms, and verified it", fault.id(), outcome.took() * 1000);
    clients_.answer(held.client, std::exchange(held.order, ""), fault.id(), outcome);
  } else if (fault.stage() == Stage::watching) {
    tell_news(held);
  } else if (fault.stage() == Stage::stuck) {
    if (fault.failures() == 1) spdlog::error("{}: {}", fault.id(), outcome.message());
    for (Revert& revert : reverts_) {
      if (revert.left.erase(fault.id()) != 0) revert.failure = outcome;
    }
    if (fault.failures() == 1) settle(held);
  } else if (fault.stage() == Stage::over) {
    remember_total(fault);
    if (outcome.took() > 0) metrics_.observe_revert(outcome.took());
    spdlog::info("{} is over: {}", fault.id(),
                 outcome.message().empty() ? "done" : outcome.message());
    if (fault.failures() == 0) settle(held);
    for (Revert& revert : reverts_) {
      if (revert.left.erase(fault.id()) == 0) continue;
      revert.took = std::max(revert.took, outcome.took());
      if (!revert.remainder.empty() && !fault.remainder().empty()) revert.remainder += "; ";
      revert.remainder += fault.remainder();
    }
  }
}

// A watch can take minutes, so those who wait for the revert hear why.
void Faults::tell_news(Held& held) {
  const v1::OrderOutcome& outcome = held.fault.outcome();
  if (std::exchange(held.news, outcome.message()) == outcome.message()) return;
  spdlog::warn("{}: {}", held.fault.id(), outcome.message());
  std::set<int> waiting = {held.client == Clients::kNobody ? Clients::kController : held.client};
  for (const Revert& revert : reverts_) {
    if (revert.left.contains(held.fault.id())) waiting.insert(revert.client);
  }
  for (const int client : waiting) clients_.answer(client, "", held.fault.id(), outcome);
}

void Faults::remember_total(const Fault& fault) {
  if (!fault.outcome().has_touched()) return;
  totals_.emplace_back(fault.id(), fault.outcome().touched());
  if (totals_.size() > kMostTotals) totals_.pop_front();
}

// Tells the client that injected the fault how it ended, unless that is the answer to a command to
// revert. Of those that an earlier core left behind, the controller hears.
void Faults::settle(Held& held) {
  if (held.client == Clients::kNobody) held.client = Clients::kController;
  const bool is_asked = std::any_of(reverts_.begin(), reverts_.end(), [&](const Revert& revert) {
    return revert.client == held.client && revert.id == held.fault.id();
  });
  if (is_asked && held.order.empty()) return;
  clients_.answer(held.client, std::exchange(held.order, ""), held.fault.id(),
                  held.fault.outcome());
}

std::optional<Error> Faults::conflict_on(const std::string& object, const std::string& but) const {
  for (const Held& held : held_) {
    if (object.empty() || held.fault.object() != object || held.fault.id() == but ||
        held.fault.stage() <= Stage::prepared) {
      continue;
    }
    return Error{.code = Code::conflict,
                 .message = fmt::format("fault {} is active on {}", held.fault.id(), object),
                 .hint = "revert it first: one target can have one fault at a time"};
  }
  return std::nullopt;
}

void Faults::hear(const Question& question, const std::string& message) {
  v1::OrderOutcome outcome;
  if (message.empty() || !outcome.ParseFromString(message)) {
    outcome = outcome_of({.code = Code::unavailable, .message = "the worker process died"});
  }
  if (const auto conflict = conflict_on(outcome.object(), "")) outcome = outcome_of(*conflict);
  // Some counts are known only to the worker that holds the fault.
  for (v1::StandingFault& fault : *outcome.mutable_standing()) {
    for (const v1::StandingFault& known : standing()) {
      if (known.id() != fault.id() || !known.has_touched()) continue;
      const std::uint64_t count = std::max(fault.touched().count(), known.touched().count());
      *fault.mutable_touched() = known.touched();
      fault.mutable_touched()->set_count(count);
    }
  }
  clients_.answer(question.client, question.order, "", outcome);
}

void Faults::answer_reverts() {
  for (auto revert = reverts_.begin(); revert != reverts_.end();) {
    if (!revert->left.empty()) {
      ++revert;
      continue;
    }
    v1::OrderOutcome outcome = revert->failure.value_or(done());
    if (!revert->failure) outcome.set_seen(v1::SIGHT_BASELINE);
    if (!revert->failure) outcome.set_message(revert->remainder);
    outcome.set_took(revert->took);
    for (const auto& [id, touched] : totals_) {
      if (id == revert->id) *outcome.mutable_touched() = touched;
    }
    clients_.answer(revert->client, revert->order, revert->id, outcome);
    revert = reverts_.erase(revert);
  }
}

// ---- for the core

std::vector<v1::StandingFault> Faults::standing() const {
  std::vector<v1::StandingFault> all;
  for (const Held& held : held_) all.push_back(held.fault.standing());
  return all;
}

bool Faults::are_given_up(int tries) const {
  return std::all_of(held_.begin(), held_.end(),
                     [&](const Held& held) { return held.fault.failures() >= tries; });
}

double Faults::oldest_lease() const {
  double age = 0;
  for (const Held& held : held_) age = std::max(age, held.fault.lease_age());
  return age;
}

void Faults::watch(std::vector<pollfd>& events) const {
  for (const Question& question : questions_) question.worker.watch(events);
  for (const Held& held : held_) held.fault.watch(events);
}

Fault::Clock::time_point Faults::due() const {
  auto due = Fault::Clock::time_point::max();
  for (const Held& held : held_) due = std::min(due, held.fault.due());
  return due;
}

}  // namespace chokepoint::agents
