#pragma once
// An allocator for arrays that an overload makes large and reads at random. In ordinary pages, most
// such reads would miss the TLB. Where the kernel offers no huge pages, the advice has no effect.

#include <sys/mman.h>

#include <algorithm>
#include <cstddef>
#include <new>

namespace chokepoint::sim::traffic {

inline constexpr std::size_t kHugePageBytes = std::size_t{2} << 20;

template <class T>
struct HugePageAllocator {
  using value_type = T;

  HugePageAllocator() = default;
  template <class Other>
  explicit HugePageAllocator(const HugePageAllocator<Other>& /*other*/) {}

  T* allocate(std::size_t count) {
    const std::size_t bytes = bytes_of(count);
    void* block = ::operator new(bytes, alignment_of(bytes));
    if (bytes >= kHugePageBytes) madvise(block, bytes, MADV_HUGEPAGE);
    return static_cast<T*>(block);
  }
  void deallocate(T* block, std::size_t count) {
    ::operator delete(block, alignment_of(bytes_of(count)));
  }
  bool operator==(const HugePageAllocator&) const = default;

 private:
  // From half a huge page on, whole ones.
  static std::size_t bytes_of(std::size_t count) {
    const std::size_t bytes = count * sizeof(T);
    if (bytes < kHugePageBytes / 2) return bytes;
    return (bytes + kHugePageBytes - 1) / kHugePageBytes * kHugePageBytes;
  }
  static std::align_val_t alignment_of(std::size_t bytes) {
    return std::align_val_t{
        bytes >= kHugePageBytes ? kHugePageBytes : std::max(alignof(T), alignof(std::max_align_t))};
  }
};

}  // namespace chokepoint::sim::traffic
