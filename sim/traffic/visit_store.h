#pragma once
// All visits, by number. An overload piles up more of them than the processor's cache holds, and
// reads each one again seconds later. So the store prefetches those that will be needed next.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/traffic/huge_pages.h"
#include "sim/traffic/ring.h"
#include "sim/traffic/visit.h"

namespace chokepoint::sim::traffic {

class VisitStore {
 public:
  std::size_t size() const { return visits_.size(); }  // with the free ones
  Visit& operator[](std::uint32_t id) { return visits_[id]; }
  const Visit& operator[](std::uint32_t id) const { return visits_[id]; }
  auto begin() const { return visits_.begin(); }
  auto end() const { return visits_.end(); }

  // A visit with default values, but for its `use`. Invalidates references to the others.
  std::uint32_t make() {
    constexpr std::size_t kAhead = 4;
    if (free_.empty()) return add();
    const std::uint32_t id = free_.back();
    free_.pop_back();
    if (is_large_ && free_.size() >= kAhead) prefetch(free_[free_.size() - kAhead]);
    return id;
  }
  void free(std::uint32_t id) {
    visits_[id] = {.use = visits_[id].use + 1};
    free_.push_back(id);
  }

  // Removes the first entry of a list whose entries have a `visit` and its `use`. The nearer the
  // others come to the front, the more of their trees is prefetched.
  template <class Entry>
  void pop_front(Ring<Entry>& list) const {
    list.pop_front();
    if (is_large_) prefetch_front(list);
  }
  // Prefetches the visits from this position of such a list on.
  template <class Entry>
  void prefetch_from(const Ring<Entry>& list, std::size_t position) const {
    constexpr std::size_t kAhead = 4;
    for (std::size_t at = position; is_large_ && at < position + kAhead && at < list.size(); ++at)
      prefetch(list[at].visit);
  }
  // Prefetches these visits and two levels of their callers, and clears the list. It goes level by
  // level, so that the loads overlap.
  void prefetch_trees(std::vector<std::uint32_t>& ids) const {
    for (int level = 0; is_large_ && level < 3; ++level) {
      for (std::uint32_t& id : ids) {
        if (level > 0 && id < kWake) id = visits_[id].caller;
        prefetch(id);
      }
    }
    ids.clear();
  }

 private:
  static constexpr std::size_t kCachedVisits = 2000;  // up to so many, prefetching only costs time
  static constexpr std::size_t kCacheLine = 64;

  [[gnu::noinline]] std::uint32_t add() {
    visits_.emplace_back();
    is_large_ = visits_.size() > kCachedVisits;
    return static_cast<std::uint32_t>(visits_.size() - 1);
  }

  // GCC takes a function that only prefetches for one without effect, unless it is inlined.
  [[gnu::always_inline]] void prefetch(std::uint32_t id) const {
    if (id >= kWake) return;
    const char* bytes = reinterpret_cast<const char*>(&visits_[id]);
    for (std::size_t at = 0; at < sizeof(Visit); at += kCacheLine) __builtin_prefetch(bytes + at);
  }

  template <class Entry>
  [[gnu::always_inline]] void prefetch_front(const Ring<Entry>& list) const {
    constexpr std::size_t kAhead = 16;
    if (list.size() <= kAhead) return;
    __builtin_prefetch(&list[2 * kAhead]);
    __builtin_prefetch(&visits_[list[kAhead].visit]);
    if (const Entry& soon = list[kAhead / 2]; visits_[soon.visit].use == soon.use) {
      prefetch(soon.visit);
      prefetch(visits_[soon.visit].caller);
    }
    const Entry& next = list[kAhead / 4];
    if (const Visit& visit = visits_[next.visit]; visit.use == next.use && visit.caller != kNone)
      prefetch(visits_[visit.caller].caller);
  }

  std::vector<Visit, HugePageAllocator<Visit>> visits_;
  std::vector<std::uint32_t> free_;
  bool is_large_ = false;
};

}  // namespace chokepoint::sim::traffic
