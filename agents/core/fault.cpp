#include "agents/core/fault.h"

#include <fmt/format.h>

#include <algorithm>

#include "agents/core/outcome.h"
#include "agents/core/work.h"

namespace chokepoint::agents {
namespace {

constexpr double kPause = 1;        // seconds between two attempts to revert
constexpr double kToFinish = 0.25;  // seconds for the last count; then the maker is killed
constexpr int kDeaths = 5;          // of workers, until one counts as an attempt that failed

Fault::Clock::duration span_of(double seconds) {
  return std::chrono::duration_cast<Fault::Clock::duration>(std::chrono::duration<double>(seconds));
}

double seconds_since(Fault::Clock::time_point begun) {
  return std::chrono::duration<double>(Fault::Clock::now() - begun).count();
}

}  // namespace

Fault::Fault(const Setup& setup, std::string id, v1::PrimitiveFault fault)
    : setup_(&setup), id_(std::move(id)), duration_(fault.duration()) {
  maker_.emplace(setup.kept,
                 [this, &fault](MessageSocket& core) { agents::hold(*setup_, fault, id_, core); });
}

Fault::Fault(const Setup& setup, const v1::JournalEntry& left)
    : setup_(&setup),
      id_(left.id()),
      object_(left.object()),
      why_(ended({.code = Code::unavailable, .message = "the agent died"})) {
  enter(Stage::ending);
}

bool Fault::enter(Stage stage) {
  stage_ = stage;
  entered_ = Clock::now();
  if (touched_) *outcome_.mutable_touched() = *touched_;
  return true;
}

std::optional<v1::OrderOutcome> Fault::report_of(std::optional<Worker>& worker) {
  if (!worker) return std::nullopt;
  const bool is_dead = worker->is_dead();  // before the last message is read
  v1::OrderOutcome outcome;
  if (const auto message = worker->receive(); message && outcome.ParseFromString(*message)) {
    return outcome;
  }
  if (!is_dead) return std::nullopt;
  return outcome_of({.code = Code::unavailable, .message = "the worker process died"});
}

std::optional<v1::OrderOutcome> Fault::report_of_maker() {
  while (auto told = report_of(maker_)) {
    if (told->has_touched()) touched_ = told->touched();
    if (told->code() != v1::OUTCOME_CODE_UNSPECIFIED) return told;
  }
  return std::nullopt;
}

bool Fault::wait_for_workers() {
  const bool are_dead = (!maker_ || maker_->is_dead()) && (!helper_ || helper_->is_dead());
  (void)report_of_maker();
  if (are_dead) {
    start_reverting();
    return enter(Stage::reverting);
  }
  if (is_finishing_ && Clock::now() >= due()) {
    maker_->kill();
    is_finishing_ = false;
  }
  return false;
}

bool Fault::advance() {
  switch (stage_) {
    case Stage::preparing:
      return hear_preparation();
    case Stage::making:
    case Stage::verifying:
    case Stage::active:
      return hold();
    case Stage::ending:
      return wait_for_workers();
    case Stage::reverting:
      return hear_revert();
    case Stage::watching:
    case Stage::stuck:
      if (Clock::now() < due()) return false;
      start_reverting();
      return enter(Stage::reverting);
    case Stage::prepared:
    case Stage::over:
      return false;
  }
  return false;
}

bool Fault::hear_preparation() {
  const auto told = report_of(maker_);
  if (!told) return false;
  outcome_ = *told;
  object_ = told->object();
  return enter(told->code() == v1::OUTCOME_CODE_DONE ? Stage::prepared : Stage::over);
}

void Fault::go() {
  maker_->tell(kGo);
  tick_ = Clock::now() + span_of(setup_->config.lease() / 3);
  enter(Stage::making);
}

bool Fault::hold() {
  if (auto told = report_of_maker()) {
    if (stage_ == Stage::making && told->code() == v1::OUTCOME_CODE_DONE) {
      entry_ = setup_->journal.find(id_);
      start_verifying();
      return enter(Stage::verifying);
    }
    if (stage_ == Stage::active) told->set_code(v1::OUTCOME_CODE_ENDED);
    end(*told);
    return true;
  }
  if (stage_ == Stage::verifying) {
    if (const auto told = report_of(helper_)) {
      if (told->code() != v1::OUTCOME_CODE_DONE) {
        end(*told);
        return true;
      }
      helper_.reset();
      maker_->tell(kVerified);
      outcome_ = *told;
      outcome_.set_seen(v1::SIGHT_INJECTED);
      outcome_.set_took(seconds_since(begun_));
      renew();
      return enter(Stage::active);
    }
  }
  if (stage_ == Stage::active && seconds_since(entered_) >= duration_) {
    end(done());
    return true;
  }
  if (stage_ == Stage::active && lease_age() >= setup_->config.lease()) {
    end(ended({.code = Code::timed_out, .message = "the lease expired"}));
    return true;
  }
  if (Clock::now() >= tick_) {
    maker_->tell(kRenew);
    tick_ = Clock::now() + span_of(setup_->config.lease() / 3);
  }
  return false;
}

void Fault::start_verifying() {
  helper_.emplace(setup_->kept, [this](MessageSocket& core) {
    const auto entry = setup_->journal.find(id_);
    const Status verified =
        entry ? verify(*entry) : Status(Error{.message = "it has no journal entry"});
    core.send(verified ? done() : outcome_of(verified.error()));
  });
}

void Fault::end(const v1::OrderOutcome& why) {
  if (stage_ == Stage::stuck) entered_ = Clock::time_point();  // tries again at once
  if (stage_ >= Stage::ending) return;
  is_finishing_ = stage_ == Stage::active;
  if (is_finishing_) {
    maker_->tell(kFinish);
  } else if (maker_) {
    maker_->kill();
  }
  if (helper_) helper_->kill();
  why_ = why;
  begun_ = Clock::now();
  enter(Stage::ending);
}

// Without an entry nothing was changed, but half an entry may be there.
void Fault::start_reverting() {
  maker_.reset();
  helper_.emplace(setup_->kept, [this](MessageSocket& core) {
    auto entry = setup_->journal.find(id_);
    if (!entry) entry = entry_;
    if (entry) return (void)core.send(revert(setup_->journal, *entry));
    const Status removed = setup_->journal.remove(id_);
    core.send(removed ? done() : outcome_of(removed.error()));
  });
}

std::string Fault::after_reason(const std::string& text) const {
  return why_.message() + (why_.message().empty() || text.empty() ? "" : "; ") + text;
}

bool Fault::hear_revert() {
  const auto told = report_of(helper_);
  if (!told) return false;
  helper_.reset();
  if (told->code() == v1::OUTCOME_CODE_UNAVAILABLE && ++deaths_ < kDeaths) {
    start_reverting();
    return false;
  }
  if (told->code() == v1::OUTCOME_CODE_DONE) {
    outcome_ = why_;
    remainder_ = told->hint();
    outcome_.set_message(after_reason(remainder_));
    if (told->has_touched()) touched_ = told->touched();
    outcome_.set_seen(v1::SIGHT_BASELINE);
    outcome_.set_took(seconds_since(begun_));
    return enter(Stage::over);
  }
  if (told->code() == v1::OUTCOME_CODE_PENDING) {
    outcome_ = pending(after_reason(told->message()));
    return enter(Stage::watching);
  }
  ++failures_;
  outcome_ = outcome_of({.code = Code::not_reverted,
                         .message = after_reason("cannot revert " + told->message()),
                         .hint = told->hint()});
  return enter(Stage::stuck);
}

v1::StandingFault Fault::standing() const {
  v1::StandingFault standing;
  standing.set_id(id_);
  standing.set_object(object_);
  standing.set_seen(stage_ == Stage::active ? v1::SIGHT_INJECTED : v1::SIGHT_UNKNOWN);
  if (touched_) *standing.mutable_touched() = *touched_;
  return standing;
}

double Fault::lease_age() const { return seconds_since(renewed_); }

void Fault::watch(std::vector<pollfd>& events) const {
  if (stage_ == Stage::over) return;
  if (maker_) maker_->watch(events);
  if (helper_) helper_->watch(events);
}

Fault::Clock::time_point Fault::due() const {
  if (stage_ == Stage::watching || stage_ == Stage::stuck) return entered_ + span_of(kPause);
  if (stage_ == Stage::ending && is_finishing_) return entered_ + span_of(kToFinish);
  if (stage_ < Stage::making || stage_ > Stage::active) return Clock::time_point::max();
  if (stage_ != Stage::active) return tick_;
  return std::min(
      {tick_, entered_ + span_of(duration_), renewed_ + span_of(setup_->config.lease())});
}

}  // namespace chokepoint::agents
