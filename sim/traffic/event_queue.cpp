// The rare paths of the event queue. They stay out of line, so that the frequent ones are small
// enough to be inlined.
#include "sim/traffic/event_queue.h"

#include <algorithm>
#include <utility>

namespace chokepoint::sim::traffic {

[[gnu::noinline]] void EventQueue::add_entry() {
  unused_ = static_cast<std::uint32_t>(entries_.size());
  entries_.push_back({{}, kEnd});
}

// Before the last event of the slot. A crowd at one time would take quadratic time, so the search
// goes on from the last insertion where it can.
[[gnu::noinline]] void EventQueue::insert(std::uint32_t entry, Slot& slot) {
  const Event& event = entries_[entry].event;
  const bool follows_last = last_inserted_ != kEnd &&
                            entries_[last_inserted_].event.time == event.time &&
                            entries_[last_inserted_].event.order < event.order;
  std::uint32_t* place = follows_last ? &entries_[last_inserted_].next : &slot.head;
  while (entries_[*place].event.is_before(event)) place = &entries_[*place].next;
  entries_[entry].next = std::exchange(*place, entry);
  last_inserted_ = entry;
}

[[gnu::noinline]] void EventQueue::put_aside(const Event& event, std::uint64_t slot) {
  if (slot - horizon_ >= kSpans * kSpan) return far_.push(event);
  if (spans_.empty()) spans_.resize(kSpans);
  std::vector<Event>& span = spans_[slot / kSpan % kSpans];
  if (span.capacity() == 0 && !spare_spans_.empty()) {
    span.swap(spare_spans_.back());
    spare_spans_.pop_back();
  }
  span.push_back(event);
  used_spans_.set(slot / kSpan);
  ++in_spans_;
}

// Moves the empty inner wheel to the next events, unless they come after the slot `last`.
[[gnu::noinline]] bool EventQueue::jump(std::int64_t last) {
  if (empty()) return false;
  std::int64_t next = slot_of(kNever);
  if (!far_.empty()) next = slot_of(far_.top().time);
  if (in_spans_ > 0) next = std::min(next, used_spans_.next(horizon_ / kSpan) * kSpan);
  if (next > last) return false;
  slot_ = next - 1;
  refill();
  return true;
}

// Gives the inner wheel the events up to the end of the span after the current one.
[[gnu::noinline]] void EventQueue::refill() {
  const auto admit = [this](const Event& event) {
    link(event, slot_of(event.time));
    coming_.push_back(event.visit);
  };
  const std::int64_t end = slot_ / kSpan + 2;
  for (std::int64_t number = std::max(horizon_ / kSpan, end - 2); number < end; ++number) {
    if (in_spans_ == 0 || spans_[number % kSpans].empty()) continue;
    std::vector<Event>& span = spans_[number % kSpans];
    std::ranges::for_each(span, admit);
    used_spans_.reset(number);
    in_spans_ -= span.size();
    span.clear();
    spare_spans_.emplace_back().swap(span);
  }
  horizon_ = end * kSpan;
  for (; !far_.empty() && slot_of(far_.top().time) < horizon_; far_.pop()) admit(far_.top());
}

}  // namespace chokepoint::sim::traffic
