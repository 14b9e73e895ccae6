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

namespace chokepoint::controller {
namespace {

constexpr std::chrono::milliseconds kReadTick{100};
constexpr std::chrono::milliseconds kBetweenReads{500};
// A read may reach a replica that lags, or a system that is still starting.
constexpr double kReplicaLag = 3;
constexpr double kReadableWithin = 15;
// While two copies accept writes, lost and stored ones alternate. So only this many stored writes
// in a row end a series of lost ones.
constexpr int kStoredInARow = 10;

Status read_patiently(WriteLog& log, std::vector<ConfirmedWrite>& writes, double readable_within,
                      const std::atomic<bool>& is_cancelled) {
  const Deadline readable(readable_within);
  std::optional<Deadline> replicated;
  while (true) {
    const bool is_last = is_cancelled || (replicated && replicated->is_over());
    Status read = log.read_back(writes, is_cancelled);
    if (!read && (is_cancelled || readable.is_over())) return read;
    if (read && (is_last || std::ranges::none_of(writes, &ConfirmedWrite::is_lost))) return read;
    if (read && !replicated) replicated.emplace(kReplicaLag);
    std::this_thread::sleep_for(kBetweenReads);
  }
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

std::vector<v1::WriteCheck> WriteChecks::read(SteadyTime zero, double readable_within,
                                              const KeepWaiting& keep_waiting) const {
  if (logs_.empty()) return {};
  std::atomic<bool> is_cancelled = false;
  const auto read_all = [&] {
    std::vector<v1::WriteCheck> checks;
    for (const auto& [capability, log] : logs_) {
      std::vector<ConfirmedWrite> writes = log->confirmed();
      const Status read = read_patiently(*log, writes, readable_within, is_cancelled);
      v1::WriteCheck& check = checks.emplace_back();
      if (read) {
        check = count_lost_writes(writes, zero, plan_.deployment().probes().at(capability).every(),
                                  plan_.pace());
      } else {
        check.set_confirmed(static_cast<std::uint32_t>(writes.size()));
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
  return read(zero, kReadableWithin, keep_waiting);
}

std::string WriteChecks::unreadable(const KeepWaiting& keep_waiting) const {
  for (const v1::WriteCheck& check : read({}, kReplicaLag, keep_waiting)) {
    if (check.failure().empty() && check.lost() == 0) continue;
    return fmt::format("the probe of '{}' cannot read back its writes ({}); correct its 'read'",
                       check.capability(),
                       check.lost() == 0 ? check.failure()
                                         : fmt::format("{} of {} are missing without any fault",
                                                       check.lost(), check.confirmed()));
  }
  return "";
}

}  // namespace chokepoint::controller
