#pragma once
// Writes numbered values to the staging system, and finds out which it has lost, duplicated,
// or stored although they failed for the client.
// Thread rule: any thread, but one write at a time unless allows_overlap, and one read at a time.

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "base/result.h"
#include "chokepoint/v1/controller.pb.h"
#include "controller/probes/asker.h"
#include "controller/probes/storage_client.h"
#include "controller/probes/turns.h"

namespace chokepoint::controller {

struct ConfirmedWrite {
  std::uint64_t value = 0;
  SteadyTime sent = {};
  bool is_lost = false;
};

// The writes that failed for the client.
struct FailedWrites {
  std::uint32_t count = 0;
  std::uint32_t stored = 0;
  std::uint32_t unread = 0;
};

class WriteLog {
 public:
  // Errors: those of make_asker; invalid_input for a write without `{value}`.
  static Result<std::shared_ptr<WriteLog>> create(const v1::WritesProbe& probe, double timeout);

  WriteLog(const v1::WritesProbe& probe, double timeout);

  // One test of the probe.
  Answer write();
  bool allows_overlap() const { return writer_.allows_overlap(); }

  // So far, in the order in which they were sent.
  std::vector<ConfirmedWrite> confirmed() const;

  // Sets `is_lost` of each write. Errors: unavailable if a read fails, is incomplete, returns a
  // value that was never written, or was cancelled.
  Status read_back(std::vector<ConfirmedWrite>& writes, const std::atomic<bool>& is_cancelled);

  // Up to the start of the latest read_back that succeeded.
  FailedWrites failed() const;

  // The writes that the latest read_back found more often than usual.
  std::uint32_t duplicates() const;
  bool allows_duplicates() const { return allows_duplicates_; }
  // After a read_back of the healthy system. An answer may name each number twice, as its key and
  // its value, or repeat a few, such as the first and the latest.
  void take_copies_as_usual();

 private:
  Result<std::multiset<std::uint64_t>> read(std::uint64_t value, std::uint64_t first);

  const bool allows_duplicates_;
  StorageClient writer_;
  StorageClient reader_;
  mutable std::mutex mutex_;
  std::vector<ConfirmedWrite> confirmed_;
  std::vector<std::uint64_t> unconfirmed_;
  // Only reads use these.
  std::vector<std::size_t> copies_;  // of each stored write
  std::size_t failed_count_ = 0;
  std::map<std::uint64_t, bool> is_failed_stored_;  // by value, at its latest read
  std::size_t usual_copies_ = 1;
  std::uint32_t usual_repeats_ = 0;
};

}  // namespace chokepoint::controller
