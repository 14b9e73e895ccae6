#include "sim/actors/fault.h"

#include <algorithm>
#include <cmath>

#include "scenarios/model/fault_methods.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/model/places.h"
#include "scenarios/model/scheduling.h"
#include "sim/components/replica.h"
#include "sim/world/states.h"

namespace chokepoint::sim {
namespace {

constexpr int kFadingSteps = 60;

// `started` stays true, so a condition with it becomes true again when `count` rises.
struct Starts {
  std::uint64_t count = 0;
  double delay = 0;  // from a start until the condition holds
};

Starts starts_in(const World& world, const v1::Condition& condition) {
  if (condition.has_started()) {
    return {static_cast<const Progress&>(world.entity(condition.started())).starts(),
            condition.for_()};
  }
  Starts starts;
  for (const v1::Condition& part : (condition.has_all() ? condition.all() : condition.any()).of()) {
    const Starts of_part = starts_in(world, part);
    starts.count += of_part.count;
    starts.delay = std::max(starts.delay, condition.for_() + of_part.delay);
  }
  return starts;
}

}  // namespace

Fault::Fault(World& world, const std::string& name, const v1::Fault& spec)
    : Progress(world, name), spec_(spec), draws_(world.streams.circumstances(name, "fault")) {}

void Fault::start(bool is_at_random) {
  const bool is_random = !spec_.has_at() && !spec_.has_when();
  if (is_random && (!is_at_random || !spec_.has_every())) return;
  if (spec_.has_when()) when_ = std::make_unique<Watch>(world_, spec_.when());
  if (spec_.has_until()) {
    until_ = std::make_unique<Watch>(world_, spec_.until());
    world_.after_updates([this] {
      const bool is_active = has_started() && !is_done();
      world_.recorder.obstruct(name(), "until", is_active ? until_->awaited() : Causes());
    });
  }
  world_.kernel.spawn("fault/" + name(), [this, is_random] {
    if (when_) {
      follow_condition();
    } else if (world_.sampler != nullptr) {
      follow_sampler();
    } else {
      live(is_random);
    }
  });
}

void Fault::live(bool is_random) {
  for (std::uint64_t times = 0;; ++times) {
    if (is_random) {
      world_.kernel.sleep_until(now() + draws_.exponential(spec_.every()));
    } else {
      const double due = spec_.at() + static_cast<double>(times) * spec_.every();
      if (due > now()) world_.kernel.sleep_until(due);
    }
    if (is_cancelled_) return;
    happen_by_chance();
    if (!spec_.has_every()) return;
  }
}

// Each time that the condition becomes true, but at most once per incident. Otherwise a fault that
// causes its own condition would repeat for ever.
void Fault::follow_condition() {
  world_.kernel.wait_until([this] { return when_->holds(); });
  while (true) {
    const std::uint64_t incidents = world_.incidents;
    happen_by_chance();
    const Starts before = starts_in(world_, spec_.when());
    world_.kernel.wait_until(
        [&] { return !when_->holds() || starts_in(world_, spec_.when()).count != before.count; });
    if (when_->holds() && before.delay > 0) world_.kernel.sleep_until(now() + before.delay);
    world_.kernel.wait_until([&] { return when_->holds() && world_.incidents != incidents; });
  }
}

void Fault::follow_sampler() {
  constexpr int kBlockBits = 32;  // each occurrence has its own section of the stream
  for (const Occurrence& occurrence : world_.sampler->occurrences()) {
    if (occurrence.fault != name()) continue;
    is_pending_ = true;
    if (occurrence.at > now()) world_.kernel.sleep_until(occurrence.at);
    is_pending_ = false;
    number_ = occurrence.number;
    draws_.jump(std::uint64_t{number_} << kBlockBits);
    happen(occurrence.length);
  }
}

void Fault::happen_by_chance() {
  const bool happens = world_.sampler != nullptr ? world_.sampler->happens(name(), spec_.chance())
                                                 : draws_.uniform() < spec_.chance();
  if (!happens) return;
  happen(spec_.has_for_() ? std::optional(world_.draw_duration(name(), spec_.for_(), draws_))
                          : std::nullopt);
}

void Fault::happen(std::optional<double> length) {
  if (!when_) ++world_.incidents;
  if (!when_ && has_started()) ++world_.recurrences;
  set(true, false);
  note("injected", spec_.has_when() ? subjects_of(spec_.when()) : Causes());
  const double fades = spec_.fades_over();
  const double ends = length ? now() + *length + fades : kNever;
  hits_ = targets();
  strike(1);
  const bool is_momentary = state_of(spec_).state == v1::STATE_EMPTY && ends == kNever && !until_;
  for (int step = 1; fades > 0 && step < kFadingSteps; ++step) {
    const double gone = static_cast<double>(step) / kFadingSteps;
    wait_for_end(ends - fades * (1 - gone));
    if (!world_.has_effects(name())) break;
    world_.revert(name());
    strike(1 - gone);
  }
  wait_for_end(is_momentary ? now() : ends);
  world_.revert(name());
  set(true, true);
  note("reverted", until_ && until_->holds() ? subjects_of(spec_.until()) : Causes());
}

// At that time, or when `until` becomes true again, or when somebody has repaired all of it.
void Fault::wait_for_end(double ends) {
  bool is_armed = !until_ || !until_->holds();
  update_at(ends);
  world_.kernel.wait_until([&] {
    is_armed |= until_ && !until_->holds();
    const bool is_met = until_ && is_armed && until_->holds();
    return now() >= ends || is_met || !world_.has_effects(name());
  });
}

void Fault::note(const char* what, const Causes& causes) {
  if (is_done()) {
    world_.recorder.end("fault", name());
  } else {
    world_.recorder.state("fault", name(), what, causes, now());
  }
  world_.recorder.event(v1::EVENT_KIND_FAULT, name(), what, causes.first());
}

// What it names; of a share of something, as many of its parts, drawn from those that are there.
std::vector<Fault::Hit> Fault::targets() {
  std::vector<Hit> hits;
  const unsigned occurrence = world_.sampler != nullptr && !when_ ? number_ : occurrences_++;
  for (const std::string& target : world_.targets_of(name(), occurrence)) {
    if (spec_.has_node_down()) {
      for (const std::string& name : on_same_node(world_.scenario, target))
        hits.push_back({&world_.entity(name), 1});
      continue;
    }
    Entity& whole = world_.entity(target);
    if (spec_.has_failing() && !spec_.in().empty()) {  // `share` is one of their answers
      for (Entity* part : whole.parts(v1::STATE_DOWN)) {
        if (is_within_places(*part)) hits.push_back({part, spec_.share()});
      }
      continue;
    }
    std::vector<Entity*> parts = whole.parts(state_of(spec_).state);
    if (!spec_.in().empty()) {
      std::erase_if(parts, [this](const Entity* part) { return !is_within_places(*part); });
    } else if (spec_.share() >= 1 || parts.empty()) {
      hits.push_back({&whole, spec_.share()});
      continue;
    }
    std::erase_if(parts, [](const Entity* part) { return part->is(v1::STATE_DOWN, 1); });
    const auto all = static_cast<double>(parts.size());
    auto count = static_cast<std::size_t>(std::ceil(spec_.share() * all - kRounding));
    if (world_.sampler != nullptr && count > 0) count = sample_observed(parts, count, hits);
    for (; count > 0; --count) {
      const std::size_t chosen = draws_.below(parts.size());
      hits.push_back({parts[chosen], 1});
      parts.erase(parts.begin() + static_cast<std::ptrdiff_t>(chosen));
    }
  }
  return hits;
}

// Whether it is a replica in one of the places of `in`.
bool Fault::is_within_places(const Entity& part) const {
  const auto* replica = dynamic_cast<const Replica*>(&part);
  if (replica == nullptr || replica->rack() == nullptr) return false;
  const std::string& rack = replica->rack()->name();
  return std::ranges::any_of(spec_.in(),
                             [&](const std::string& place) { return is_within(rack, place); });
}

// Lets the sampler decide for each part that more depends on than on the others, such as a rack
// with a replica, whether it is among the `count` that are hit (selection sampling). Removes these
// parts, and returns how many of the rest are hit.
std::size_t Fault::sample_observed(std::vector<Entity*>& parts, std::size_t count,
                                   std::vector<Hit>& hits) {
  std::ranges::stable_sort(parts, {}, &Entity::observer_count);
  while (count > 0 && parts.back()->observer_count() > parts.front()->observer_count()) {
    const std::string subject =
        name() + " " + std::to_string(number_) + " hits " + std::to_string(parts.size());
    if (world_.sampler->happens(subject,
                                static_cast<double>(count) / static_cast<double>(parts.size()))) {
      hits.push_back({parts.back(), 1});
      --count;
    }
    parts.pop_back();
  }
  return count;
}

// `left`: how much of it has not faded yet.
void Fault::strike(double left) {
  const v1::State state = state_of(spec_).state;
  for (const auto& [target, share] : hits_) {
    Effect effect{.by = name(),
                  .state = state,
                  .amount = share * left,
                  .spreads_over = spec_.spreads_over(),
                  .towards = spec_.towards(),
                  .is_gray = spec_.gray() || spec_.has_lying() ||
                             error_status_of(spec_) == kErrorInBodyStatus,
                  .is_frozen = spec_.frozen(),
                  .loses_answers = loses_answers(spec_)};
    if (describes_http_errors(spec_) || resets_connections(spec_))
      effect.error_status = error_status_of(spec_);
    const bool is_factor =
        spec_.by().unit() == v1::UNIT_RATIO || spec_.by().unit() == v1::UNIT_NONE;
    if (state == v1::STATE_SLOW) {
      effect.packet_loss = spec_.packet_loss() * left;
      effect.amount = is_factor ? 0 : spec_.by().value() * left;
      effect.factor = is_factor && spec_.has_by() ? 1 + (spec_.by().value() - 1) * left : 1;
    } else if (state == v1::STATE_BUSY && spec_.has_by()) {
      effect.amount = 1 + (spec_.by().value() - 1) * share * left;
    }
    world_.apply(*target, effect);
  }
}

}  // namespace chokepoint::sim
