#include "controller/run/write_checks.h"

#include <fmt/format.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <future>
#include <optional>
#include <thread>
#include <utility>

#include "controller/probes/deadline.h"
#include "controller/probes/one_line.h"
#include "gameday/plan/watch.h"

namespace chokepoint::controller {
namespace {

constexpr std::chrono::milliseconds kReadTick{100};
constexpr std::chrono::milliseconds kBetweenReads{500};
// A read may reach a replica that lags, or a system that is still starting.
constexpr double kReplicaLag = 3;
constexpr double kReadableWithin = 15;
// A queue delivers an unacknowledged message again after later ones: by default after 30 s in NATS
// JetStream and Amazon SQS.
constexpr double kRedelivery = 35;
// While two copies accept writes, lost and stored ones alternate. So only this many stored writes
// in a row end a series of lost ones.
constexpr int kStoredInARow = 10;

// What became of the writes that were confirmed before the first read. Later ones only show that
// the system has gone on storing.
struct ReadBack {
  std::vector<ConfirmedWrite> writes;  // `is_lost` only if a later one has arrived
  std::uint32_t late = 0;
  std::uint32_t missing = 0;  // lost or late
  std::uint32_t first_missing = 0;
  double waited_s = 0;
};

Result<ReadBack> read_once(WriteLog& log, std::uint64_t newest,
                           const std::atomic<bool>& is_cancelled) {
  ReadBack found{.writes = log.confirmed()};
  if (Status read = log.read_back(found.writes, is_cancelled); !read) return read.error();
  for (auto one = found.writes.rbegin(); one != found.writes.rend() && one->is_lost; ++one) {
    one->is_lost = false;
    if (one->value <= newest) ++found.late;
  }
  std::erase_if(found.writes, [&](const ConfirmedWrite& one) { return one.value > newest; });
  found.missing = found.late + static_cast<std::uint32_t>(
                                   std::ranges::count_if(found.writes, &ConfirmedWrite::is_lost));
  return found;
}

// Reads until no write is missing, or its patience ends. Gaps that had less time are only late.
Result<ReadBack> read_patiently(WriteLog& log, const WriteChecks::Patience& patience,
                                const std::atomic<bool>& is_cancelled) {
  const std::vector<ConfirmedWrite> confirmed = log.confirmed();
  const std::uint64_t newest = confirmed.empty() ? 0 : confirmed.back().value;
  const Deadline readable(patience.readable_s);
  Result<ReadBack> last = read_once(log, newest, is_cancelled);
  while (!last && !is_cancelled && !readable.is_over()) {
    std::this_thread::sleep_for(kBetweenReads);
    last = read_once(log, newest, is_cancelled);
  }
  if (!last) return last;
  const SteadyTime began = std::chrono::steady_clock::now();
  last->first_missing = last->missing;
  double changed_s = 0;
  double now_s = 0;
  const auto may_fill_gaps = [&] {
    return last->missing > last->late && now_s < changed_s + patience.gaps_s;
  };
  while (!is_cancelled && ((last->late > 0 && now_s < patience.newest_s) ||
                           (may_fill_gaps() && now_s < patience.newest_s + patience.gaps_s))) {
    std::this_thread::sleep_for(kBetweenReads);
    Result<ReadBack> next = read_once(log, newest, is_cancelled);
    now_s = std::chrono::duration<double>(std::chrono::steady_clock::now() - began).count();
    if (!next) continue;
    if (next->missing != last->missing || next->late != last->late) changed_s = now_s;
    next->first_missing = last->first_missing;
    next->waited_s = next->late > 0 ? now_s : changed_s;
    last = std::move(next);
  }
  if (may_fill_gaps()) {
    for (ConfirmedWrite& one : last->writes) one.is_lost = false;
    last->late = last->missing;
    last->waited_s = now_s;
  }
  return last;
}

}  // namespace

v1::WriteCheck count_lost_writes(std::span<const ConfirmedWrite> writes, SteadyTime zero,
                                 double every_s, double pace) {
  v1::WriteCheck check;
  check.set_confirmed(static_cast<std::uint32_t>(writes.size()));
  double last_lost_s = 0;
  int stored = kStoredInARow;
  for (const ConfirmedWrite& one : writes) {
    if (!one.is_lost) {
      ++stored;
      continue;
    }
    const double at_s = std::chrono::duration<double>(one.sent - zero).count();
    if (check.lost() == 0) check.set_first_lost_at_s(at_s * pace);
    check.set_lost(check.lost() + 1);
    // The first write of a series stands for one interval.
    check.set_lost_s(check.lost_s() +
                     pace * (stored >= kStoredInARow ? every_s : at_s - last_lost_s));
    last_lost_s = at_s;
    stored = 0;
  }
  return check;
}

WriteChecks::WriteChecks(const v1::GameDayPlan& plan, const Askers& askers) : plan_(plan) {
  for (const auto& [capability, asker] : askers) {
    if (std::shared_ptr<WriteLog> log = asker->write_log()) logs_[capability] = std::move(log);
  }
}

std::vector<v1::WriteCheck> WriteChecks::read(SteadyTime zero, const Patience& patience,
                                              const KeepWaiting& keep_waiting) const {
  if (logs_.empty()) return {};
  std::atomic<bool> is_cancelled = false;
  const auto read_all = [&] {
    std::vector<v1::WriteCheck> checks;
    for (const auto& [capability, log] : logs_) {
      const Result<ReadBack> read = read_patiently(*log, patience, is_cancelled);
      v1::WriteCheck& check = checks.emplace_back();
      if (read) {
        check = count_lost_writes(read->writes, zero,
                                  plan_.deployment().probes().at(capability).every(), plan_.pace());
        check.set_late(read->late);
        check.set_arrived_late(read->first_missing - std::min(read->first_missing, read->missing));
        check.set_waited_s(read->waited_s);
        check.set_duplicated(log->duplicates());
        const FailedWrites failed = log->failed();
        check.set_failed(failed.count);
        check.set_failed_but_stored(failed.stored);
        check.set_failed_and_unread(failed.unread);
        if (log->allows_duplicates()) check.set_allows_duplicates(true);
      } else {
        check.set_confirmed(static_cast<std::uint32_t>(log->confirmed().size()));
        check.set_failure(one_line(read.error().message));
      }
      check.set_capability(capability);
    }
    return checks;
  };
  std::future<std::vector<v1::WriteCheck>> checks = std::async(std::launch::async, read_all);
  while (checks.wait_for(kReadTick) != std::future_status::ready) {
    if (!keep_waiting()) is_cancelled = true;
  }
  return checks.get();
}

std::vector<v1::WriteCheck> WriteChecks::read(SteadyTime zero,
                                              const KeepWaiting& keep_waiting) const {
  return read(zero,
              {.readable_s = kReadableWithin,
               .newest_s = std::max(kReplicaLag, recovery_limit_s(plan_)),
               .gaps_s = kRedelivery},
              keep_waiting);
}

std::string WriteChecks::unreadable(const KeepWaiting& keep_waiting) const {
  for (const v1::WriteCheck& check :
       read({}, {.readable_s = kReplicaLag, .newest_s = kReplicaLag, .gaps_s = kReplicaLag},
            keep_waiting)) {
    const std::uint32_t missing = check.lost() + check.late();
    if (check.failure().empty() && missing == 0) continue;
    return fmt::format("the probe of '{}' cannot read back its writes ({}); correct its 'read'",
                       check.capability(),
                       missing == 0 ? check.failure()
                                    : fmt::format("{} of {} are missing without any fault", missing,
                                                  check.confirmed()));
  }
  for (const auto& [capability, log] : logs_) log->take_copies_as_usual();
  return "";
}

}  // namespace chokepoint::controller
