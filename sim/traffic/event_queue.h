#pragma once
// What happens next in the traffic.

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <queue>
#include <vector>

#include "sim/limits.h"

namespace chokepoint::sim::traffic {

struct Event {
  double time;
  std::uint64_t order;  // of events at one time: first come, first served
  std::uint32_t visit;
  std::uint32_t use;  // of the visit's slot; another one: out of date

  bool is_before(const Event& other) const {
    return (time < other.time) | ((time == other.time) & (order < other.order));
  }
};

// A calendar queue (Brown, CACM 31(10), 1988). Events of the next seconds wait unsorted in slots of
// a quarter of a millisecond, and enter a short sorted list when their slot is due. The order is
// that of a single heap.
class EventQueue {
 public:
  bool empty() const { return due_.empty() && later_from_ == kNever; }

  // Of the next event. The queue must not be empty.
  double next_time() {
    if (due_.empty() || later_from_ <= due_.back().time) admit_next();
    return due_.back().time;
  }

  Event take() {
    last_taken_ = next_time();
    const Event event = due_.back();
    due_.pop_back();
    return event;
  }

  // The time must be finite.
  void push(const Event& event) { due_.size() < kFewEvents ? insert(event) : put_aside(event); }

 private:
  static constexpr std::size_t kFewEvents = 16;
  static constexpr std::size_t kMostInserted = 64;  // an insertion into a longer list is too slow
  static constexpr double kSlotsPerSecond = 4096;
  static constexpr std::uint64_t kSlots = 16384;
  static constexpr std::uint64_t kWordBits = 64;
  static constexpr std::uint32_t kEnd = ~std::uint32_t{0};

  struct IsLater {
    bool operator()(const Event& a, const Event& b) const { return b.is_before(a); }
  };
  struct Entry {
    Event event;
    std::uint32_t next;  // in its slot, or among the unused entries
  };

  static std::uint64_t slot_of(double time) {
    return static_cast<std::uint64_t>(time * kSlotsPerSecond);
  }

  // Moves the event at this place forward, past those that come before it.
  void settle(std::size_t place) {
    const Event event = due_[place];
    for (; place > 0 && due_[place - 1].is_before(event); --place) due_[place] = due_[place - 1];
    due_[place] = event;
  }

  void insert(const Event& event) {
    due_.push_back(event);
    settle(due_.size() - 1);
  }

  void put_aside(const Event& event) {
    const bool is_distant = (event.time - last_taken_) * kSlotsPerSecond >= kSlots - 1;
    if (is_distant || slot_of(event.time) <= slot_of(last_taken_)) {
      if (!is_distant && due_.size() < kMostInserted) return insert(event);
      others_.push(event);
      later_from_ = std::min(later_from_, event.time);
      return;
    }
    const std::uint64_t slot = slot_of(event.time);
    if (heads_.empty()) {
      heads_.assign(kSlots, kEnd);
      is_used_.assign(kSlots / kWordBits, 0);
    }
    if (unused_ == kEnd) {
      unused_ = static_cast<std::uint32_t>(entries_.size());
      entries_.push_back({event, kEnd});
    }
    const std::uint32_t entry = unused_;
    const std::uint64_t index = slot % kSlots;
    unused_ = entries_[entry].next;
    entries_[entry] = {event, heads_[index]};
    heads_[index] = entry;
    is_used_[index / kWordBits] |= std::uint64_t{1} << index % kWordBits;
    if (in_slots_++ == 0 || slot < first_slot_) first_slot_ = slot;
    later_from_ = std::min(later_from_, slots_from());
  }

  double slots_from() const {
    return in_slots_ == 0 ? kNever : static_cast<double>(first_slot_) / kSlotsPerSecond;
  }

  // Makes the next event of all the last of the list.
  void admit_next() {
    const double others_from = others_.empty() ? kNever : others_.top().time;
    while (in_slots_ > 0 && slots_from() <= others_from &&
           (due_.empty() || slots_from() <= due_.back().time))
      admit_slot();
    if (!others_.empty() && (due_.empty() || others_.top().is_before(due_.back()))) {
      due_.push_back(others_.top());
      others_.pop();
    }
    later_from_ = std::min(slots_from(), others_.empty() ? kNever : others_.top().time);
  }

  void sort_from(std::size_t sorted) {
    if (due_.size() > sorted + kMostInserted) {
      std::ranges::sort(due_, IsLater());
      return;
    }
    for (; sorted < due_.size(); ++sorted) settle(sorted);
  }

  void admit_slot() {
    const std::uint64_t index = first_slot_ % kSlots;
    const std::size_t sorted = due_.size();
    for (std::uint32_t entry = heads_[index]; entry != kEnd; entry = heads_[index]) {
      due_.push_back(entries_[entry].event);
      heads_[index] = entries_[entry].next;
      entries_[entry].next = unused_;
      unused_ = entry;
      --in_slots_;
    }
    sort_from(sorted);
    is_used_[index / kWordBits] &= ~(std::uint64_t{1} << index % kWordBits);
    while (in_slots_ > 0) {
      const std::uint64_t offset = first_slot_ % kWordBits;
      const std::uint64_t rest = is_used_[first_slot_ % kSlots / kWordBits] >> offset;
      first_slot_ +=
          rest == 0 ? kWordBits - offset : static_cast<std::uint64_t>(std::countr_zero(rest));
      if (rest != 0) return;
    }
  }

  std::vector<Event> due_;      // the next one is last
  double later_from_ = kNever;  // no event outside `due_` is earlier
  double last_taken_ = 0;
  std::vector<std::uint32_t> heads_;    // first entry of each slot, modulo kSlots
  std::vector<std::uint64_t> is_used_;  // one bit for each slot
  std::vector<Entry> entries_;
  std::uint32_t unused_ = kEnd;
  std::size_t in_slots_ = 0;
  std::uint64_t first_slot_ = 0;  // that holds events
  // Beyond the last slot, or in a crowded slot that is due.
  std::priority_queue<Event, std::vector<Event>, IsLater> others_;
};

}  // namespace chokepoint::sim::traffic
