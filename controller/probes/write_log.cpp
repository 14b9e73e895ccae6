#include "controller/probes/write_log.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <ranges>
#include <string_view>
#include <utility>

#include "controller/probes/deadline.h"
#include "controller/probes/kinds.h"

namespace chokepoint::controller {
namespace {

constexpr double kLeastReadTimeout = 10;
constexpr double kLongestReadBack = 120;

// Follows the clock, and is never the same twice. So the values of earlier game days and of other
// probes cannot stand in for a lost one. The offset keeps timestamps in an answer from counting as
// copies.
std::uint64_t next_write_value() {
  constexpr std::uint64_t kOffset = 4'000'000'000'000;
  static std::mutex mutex;
  static std::uint64_t last = 0;
  const auto now = std::chrono::duration_cast<std::chrono::milliseconds>(
      std::chrono::system_clock::now().time_since_epoch());
  const std::lock_guard lock(mutex);
  last = std::max(last + 1, kOffset + static_cast<std::uint64_t>(now.count()));
  return last;
}

std::multiset<std::uint64_t> numbers_in(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789";
  std::multiset<std::uint64_t> numbers;
  for (std::size_t at = text.find_first_of(kDigits); at != std::string_view::npos;) {
    const std::size_t end = std::min(text.find_first_not_of(kDigits, at), text.size());
    std::uint64_t number = 0;
    if (std::from_chars(text.data() + at, text.data() + end, number).ec == std::errc())
      numbers.insert(number);
    at = text.find_first_of(kDigits, end);
  }
  return numbers;
}

Error unread(std::string why) { return {.code = Code::unavailable, .message = std::move(why)}; }

class WritesAsker final : public Asker {
 public:
  explicit WritesAsker(std::shared_ptr<WriteLog> log) : log_(std::move(log)) {}

  Answer ask() override { return log_->write(); }
  bool allows_overlap() const override { return log_->allows_overlap(); }
  std::shared_ptr<WriteLog> write_log() const override { return log_; }

 private:
  std::shared_ptr<WriteLog> log_;
};

}  // namespace

Result<std::shared_ptr<WriteLog>> WriteLog::create(const v1::WritesProbe& probe, double timeout) {
  auto log = std::make_shared<WriteLog>(probe, timeout);
  for (const StorageClient* client : {&log->writer_, &log->reader_}) {
    if (Status right = client->check(); !right) return right.error();
  }
  if (!log->writer_.has_value()) {
    return Error{.code = Code::invalid_input,
                 .message = "its 'write' must contain {value}",
                 .hint = "put {value} into the URL, the body or an argument, and quote that text"};
  }
  return log;
}

WriteLog::WriteLog(const v1::WritesProbe& probe, double timeout)
    : allows_duplicates_(probe.allows_duplicates()),
      writer_(probe.write(), timeout),
      reader_(probe.read(), std::max(timeout, kLeastReadTimeout)) {}

Answer WriteLog::write() {
  const ConfirmedWrite one{.value = next_write_value(), .sent = std::chrono::steady_clock::now()};
  Answer answer = writer_.send(one.value, one.value).answer;
  const std::lock_guard lock(mutex_);
  if (answer.is_good) confirmed_.push_back(one);
  if (!answer.is_good) unconfirmed_.push_back(one.value);
  return answer;
}

std::vector<ConfirmedWrite> WriteLog::confirmed() const {
  const std::lock_guard lock(mutex_);
  std::vector<ConfirmedWrite> writes = confirmed_;
  std::ranges::sort(writes, {}, &ConfirmedWrite::value);
  return writes;
}

Result<std::multiset<std::uint64_t>> WriteLog::read(std::uint64_t value, std::uint64_t first) {
  const StorageReply reply = reader_.send(value, first);
  if (reply.is_not_found && reader_.has_value()) return std::multiset<std::uint64_t>();
  if (!reply.answer.is_good) return unread(reply.answer.text);
  if (reply.is_cut) return unread("the answer is longer than a MiB; read only from {first} on");
  return numbers_in(reply.output);
}

Status WriteLog::read_back(std::vector<ConfirmedWrite>& writes,
                           const std::atomic<bool>& is_cancelled) {
  if (writes.empty()) return unread("no write was confirmed");
  std::unique_lock lock(mutex_);
  const std::vector<std::uint64_t> unconfirmed = unconfirmed_;
  lock.unlock();
  const std::uint64_t first =
      std::ranges::fold_left(unconfirmed, writes.front().value, std::ranges::min);
  // An answer that repeats the request would hide every loss.
  const std::uint64_t unwritten = next_write_value();
  Result<std::multiset<std::uint64_t>> stored = read(unwritten, first);
  if (!stored) return stored.error();
  if (stored->contains(unwritten)) return unread("it returns a value that was never written");
  const Deadline deadline(kLongestReadBack);
  std::vector<std::size_t> copies;
  for (ConfirmedWrite& one : writes) {
    if (is_cancelled) return unread("the read was cancelled");
    if (deadline.is_over()) return unread(deadline.missed("end") + "; read all values at once");
    if (reader_.has_value()) stored = read(one.value, first);
    if (!stored) return stored.error();
    one.is_lost = !stored->contains(one.value);
    if (!one.is_lost) copies.push_back(stored->count(one.value));
  }
  // A write that failed at the client can have been executed, and more than once.
  for (const std::uint64_t value : unconfirmed) {
    if (is_cancelled || deadline.is_over()) break;
    if (reader_.has_value()) stored = read(value, first);
    if (!stored) continue;
    is_failed_stored_[value] = stored->contains(value);
    if (stored->contains(value)) copies.push_back(stored->count(value));
  }
  copies_ = std::move(copies);
  failed_count_ = unconfirmed.size();
  return Ok{};
}

FailedWrites WriteLog::failed() const {
  const auto stored = std::ranges::count(is_failed_stored_ | std::views::values, true);
  return {.count = static_cast<std::uint32_t>(failed_count_),
          .stored = static_cast<std::uint32_t>(stored),
          .unread = static_cast<std::uint32_t>(failed_count_ - is_failed_stored_.size())};
}

std::uint32_t WriteLog::duplicates() const {
  const auto count = std::ranges::count_if(copies_, [&](auto one) { return one > usual_copies_; });
  return static_cast<std::uint32_t>(std::max<std::ptrdiff_t>(0, count - usual_repeats_));
}

void WriteLog::take_copies_as_usual() {
  if (copies_.empty()) return;
  usual_copies_ = std::ranges::min(copies_);
  usual_repeats_ = duplicates();
}

Result<std::unique_ptr<Asker>> make_writes_asker(const v1::WritesProbe& probe, double timeout) {
  Result<std::shared_ptr<WriteLog>> log = WriteLog::create(probe, timeout);
  if (!log) return log.error();
  return std::unique_ptr<Asker>(std::make_unique<WritesAsker>(*std::move(log)));
}

}  // namespace chokepoint::controller
