#include "sim/components/need.h"

#include <algorithm>
#include <cmath>

#include "scenarios/model/alternatives.h"
#include "scenarios/model/caches.h"
#include "scenarios/model/calls.h"
#include "scenarios/model/lost_replicas.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/standbys.h"
#include "sim/components/component.h"
#include "sim/components/fallbacks.h"
#include "sim/components/features/answers.h"
#include "sim/components/features/lost_replicas.h"
#include "sim/components/features/standby.h"

namespace chokepoint::sim {
namespace {

// Callers ask it for an answer that they keep, as from name servers, and only lost replicas limit
// it. Whoever gets no answer then asks the next replica.
bool next_replica_answers(const Component& asked) {
  const v1::Component& spec = asked.spec();
  if (spec.called() || spec.ttl() <= 0 || spec.has_leases()) return false;
  const auto& replicas = asked.replicas();
  const auto answering = std::ranges::count_if(
      replicas, [](const auto& one) { return one->is_serving() && one->errors() < 1; });
  return answering > 0 && asked.most_answered() * static_cast<double>(replicas.size()) >=
                              static_cast<double>(answering) - kRounding;
}

}  // namespace

double met(const Component& to, const v1::Need& need, double in_time) {
  // Only messages can be late. The lag of a standby does not reach callers.
  if (need.has_within())
    return to.spec().has_queue() && to.is(v1::STATE_BEHIND, need.within()) ? 0 : 1;
  if (need.has_share()) return std::min(to.gives(), in_time) >= need.share() - kRounding ? 1 : 0;
  const double gives = std::min(to.most_answered(), in_time);
  return gives > 0 && next_replica_answers(to) ? (1 - to.ability().status.failing) * (1 - to.lies())
                                               : gives;
}

Need::Need(Component& owner, Component& to, const v1::Need& spec)
    : Entity(owner.world(), owner.name() + "/" + to.name()), owner_(owner), to_(to), spec_(spec) {
  observe(to);
  if (!is_called() && !spec.has_within()) observe_answers(*this, to, timeout());
  const v1::Component& there = to.spec();
  for (const v1::Choice& choice : there.one_of()) {
    if (falls_back()) observe(to.others().find(choice.name()));
  }
  // That of a cache is the life of its entries.
  const double ttl = spec.has_ttl() ? spec.ttl() : is_cache(there) ? 0 : there.ttl();
  keeps_address_ = ttl > 0 && there.has_standby();
  is_named_ = world_.is_target(name());
  if (chokepoint::stays_with_lost(owner.spec(), spec, there)) lost_ = to.feature<StayingCallers>();
  if (keeps_address_) {
    Memory::Answer own = {1};
    own.resize(static_cast<std::size_t>(1 + standby_count(there)), 0);
    memory_.emplace(ttl, ttl, 0, own);
  } else if (ttl > 0 && !there.called()) {
    memory_.emplace(ttl, there.has_renew() ? there.renew() : ttl, there.negative_ttl(),
                    Memory::Answer{1});
  }
  works_ = look();
}

bool Need::is_called() const { return chokepoint::is_called(to_.spec(), spec_); }

bool Need::is_late() const { return spec_.has_within() && !is_bypassed() && met(to_, spec_) <= 0; }

bool Need::is_for_startup() const { return is_only_for_startup(spec_); }

double Need::timeout() const { return timeout_of(owner_.spec(), spec_); }

const v1::Retry& Need::retries() const {
  return spec_.has_retries() ? spec_.retries() : owner_.spec().retries();
}

bool Need::falls_back() const {
  return chokepoint::falls_back(retries(), to_.spec()) && is_called();
}

bool Need::is_deceived() const { return to_.lies() > 0 && !spec_.verified() && !is_bypassed(); }

double Need::answer_time(const Rack* from) const {
  if (!is_called() || is_bypassed()) return 0;
  const bool is_checked = spec_.optional() && owner_.spec().health_check().includes_optional();
  // A late queue still accepts messages.
  if ((!spec_.optional() || is_checked) && works_ <= 0 && !is_late()) return kNever;
  if (is_checked && response_times(*this, {from}, Queues::measured)
                            .within(timeout_of(owner_.spec(), spec_))
                            .answered() < kHealthyShare)
    return kNever;
  return response_times_with_retries(*this, {from}).median();
}

double Need::own_delay_for(const Replica& replica) const {
  if (is_bypassed()) return 0;
  if (owner_.others().connections().is_starved(*this, replica)) return kNever;
  return owner_.others().localities().delay_for(*this, replica);
}

Causes Need::delays(const Rack* from) const {
  if (answer_time(from) <= to_.usual_response()) return {};
  Causes causes = causes_of(v1::STATE_SLOW);
  causes.add(owner_.places().slow_between({from}, to_.answers_from()));
  if (to_.is_slow() || to_.fails() > 0 || works_ <= 0) causes.add(to_.name());
  causes.add(troubles_of_needs(to_));
  return causes;
}

Causes Need::causes() const {
  Causes causes(to_.name());
  if (is_called() || to_.gives() < 1) return causes;
  causes.add(causes_of(v1::STATE_SLOW));
  causes.add(owner_.places().slow_between(owner_.answers_from(), to_.answers_from()));
  causes.add(troubles_of_needs(to_));
  return causes;
}

double Need::partitioned_share() const {
  const std::vector<const Rack*> from = owner_.answers_from();
  const std::vector<const Rack*> to = to_.answers_from();
  if (owner_.places().slow_between(from, to).empty()) return 0;
  const auto apart = std::ranges::count_if(from, [&](const Rack* rack) {
    return response_times(*this, {rack}, Queues::ignored).answered() <= 0;
  });
  return static_cast<double>(apart) / static_cast<double>(from.size());
}

// Who has a valid answer needs no new one. Where only some get one, the others soon ask again, but
// that does not help the callers behind a partition.
double Need::holding_answer(Memory& memory, bool is_answered, bool do_some_fail) {
  const auto share_in = [&](Memory& of, const Memory::Answer& answer) {
    const Memory::Answer held = of.held(*this, answer);
    return held.empty() ? 0 : held.front();
  };
  const double apart = is_answered && do_some_fail ? partitioned_share() : 0;
  if (apart <= 0) partitioned_.reset();
  if (apart > 0 && !partitioned_) partitioned_ = memory;
  const double others = share_in(memory, is_answered ? Memory::Answer{1} : Memory::Answer{});
  return partitioned_ ? (1 - apart) * others + apart * share_in(*partitioned_, {}) : others;
}

double Need::look() {
  if (is_bypassed()) return 1;
  // Calls fail by themselves when they are late.
  const bool is_cut = spared(v1::STATE_DOWN) * spared(v1::STATE_CUT_OFF) < 1;
  const bool is_estimated = !is_called() && !spec_.has_within() && !is_cut;
  const double in_time = is_estimated ? answered_share(*this) : 1;
  double works = is_called() ? to_.gives() : met(to_, spec_, is_cut ? to_.gives() : in_time);
  if (is_late()) works = 0;
  if (falls_back()) works = std::max(works, works_with_fallbacks(*this));
  if (memory_ && !keeps_address_) works = holding_answer(*memory_, works > 0, in_time < 1);
  if (const double lost = stranded().share(); lost > 0) {
    works = std::min(works, 1 - std::pow(lost, 1 + retries().attempts()));
  }
  return works * spared(v1::STATE_DOWN) * spared(v1::STATE_CUT_OFF);
}

bool Need::is(v1::State state, double amount) const {
  if (state == v1::STATE_UP) return works_ > 0 && Entity::is(state, amount);
  return (state == v1::STATE_DOWN && works_ <= 0) || Entity::is(state, amount);
}

traffic::Stranded Need::stranded() const {
  if (lost_ == nullptr || is_bypassed()) return {};
  return lost_->stranded(stay_of(spec_));
}

// Share of the callers that still ask a copy that is lost.
double Need::keeping_to_lost() {
  if (!keeps_address_) return 0;
  const auto& standby = *to_.feature<Standby>();
  Memory::Answer address(static_cast<std::size_t>(standby.addresses()), 0);
  address[static_cast<std::size_t>(standby.address())] = 1;
  const Memory::Answer held = memory_->held(*this, to_.works() > 0 ? address : Memory::Answer{});
  double share = 0;
  for (int other = 0; other < std::ssize(held); ++other) {
    if (other != standby.address() && !standby.works_at(other))
      share += held[static_cast<std::size_t>(other)];
  }
  return share;
}

traffic::Status Need::status() {
  traffic::Status status = {.servers = traffic::kUnlimited};
  if (is_bypassed()) {
    status.hits = 1;  // answered here
    return status;
  }
  status.silence = 1 - spared(v1::STATE_CUT_OFF) * (1 - keeping_to_lost());
  status.cut_off = 1 - spared(v1::STATE_CUT_OFF);
  status.errors = (1 - status.silence) * (1 - spared(v1::STATE_DOWN));
  const FailingShares failing = failing_shares(*this);
  status.failing = failing.errors;
  status.lost_answers = failing.lost_answers;
  note_error_status(*this, status);
  double longer = 0;
  for_each(v1::STATE_SLOW, [&](const Effect& effect) { longer += effect.amount; });
  if (longer > 0) status.service_time = longer;
  return status;
}

void Need::update() {
  const double works = look();
  if (works != works_ || notifies_owner_) world_.touch(owner_);
  works_ = works;
  changed();  // whoever sends requests for it may have to know
}

}  // namespace chokepoint::sim
