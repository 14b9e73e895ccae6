#pragma once
// The building blocks of the reference simulator.

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <queue>
#include <tuple>
#include <utility>
#include <vector>

#include "design.h"

namespace reference {

// Runs actions in the order of their times, and those of one time in the order of their scheduling.
class EventHeap {
 public:
  double now() const { return now_; }

  void after(double delay, std::function<void()> action) {
    events_.push_back({now_ + delay, scheduled_++, std::move(action)});
    std::ranges::push_heap(events_, Later{});
  }

  void run_until(double end) {
    while (!events_.empty() && events_.front().time <= end) {
      std::ranges::pop_heap(events_, Later{});
      const Event event = std::move(events_.back());
      events_.pop_back();
      now_ = event.time;
      event.action();
    }
    now_ = end;
  }

 private:
  struct Event {
    double time;
    std::uint64_t order;
    std::function<void()> action;
  };

  struct Later {
    bool operator()(const Event& a, const Event& b) const {
      return std::tie(a.time, a.order) > std::tie(b.time, b.order);
    }
  };

  double now_ = 0;
  std::uint64_t scheduled_ = 0;
  std::vector<Event> events_;
};

using Reply = std::function<void(bool ok)>;

// Timeouts of one length. They expire in the order of their starts, so one event serves them all.
class Timeouts {
 public:
  Timeouts(EventHeap& events, double length) : events_(&events), length_(length) {}

  // Passes on the answer or the timeout, whichever comes first. The callee keeps working.
  Reply guard(Reply reply) {
    if (std::isinf(length_)) return reply;
    while (!calls_.empty() && !calls_.front()->reply) calls_.pop_front();
    const auto call = std::make_shared<Call>(events_->now() + length_, std::move(reply));
    calls_.push_back(call);
    if (!is_armed_) arm();
    return [call](bool ok) { call->settle(ok); };
  }

 private:
  struct Call {
    double deadline;
    Reply reply;  // empty once it is settled

    void settle(bool ok) {
      if (reply) std::exchange(reply, nullptr)(ok);
    }
  };

  void arm() {
    is_armed_ = true;
    const std::shared_ptr<Call> oldest = calls_.front();
    events_->after(std::max(0.0, oldest->deadline - events_->now()), [this, oldest] {
      oldest->settle(false);
      while (!calls_.empty() && !calls_.front()->reply) calls_.pop_front();
      is_armed_ = false;
      if (!calls_.empty()) arm();
    });
  }

  EventHeap* events_;
  double length_;
  std::deque<std::shared_ptr<Call>> calls_;
  bool is_armed_ = false;
};

// Holds the tokens of one second, and at least one.
class TokenBucket {
 public:
  explicit TokenBucket(double rate = kUnlimited) : rate_(rate), tokens_(std::max(1.0, rate)) {}

  // The time until it has a token.
  double delay(double now) {
    if (std::isinf(rate_)) return 0;
    tokens_ = std::min(std::max(1.0, rate_), tokens_ + (now - filled_) * rate_);
    filled_ = now;
    return tokens_ > 1 - kRounding ? 0 : (1 - tokens_) / rate_;
  }

  void take() { tokens_ -= 1; }

 private:
  static constexpr double kRounding = 1e-6;
  double rate_;
  double tokens_;
  double filled_ = 0;
};

class Breaker {
 public:
  explicit Breaker(const Need& need) : need_(need), window_ends_(need.window) {}

  bool is_open(double now) {
    while (now >= window_ends_) {
      if (calls_ >= need_.at_least && failures_ >= need_.opens_at * calls_) {
        open_until_ = window_ends_ + need_.cool_down;
      }
      window_ends_ = std::max(window_ends_, open_until_) + need_.window;
      calls_ = failures_ = 0;
    }
    return now < open_until_;
  }

  void record(double now, bool ok) {
    if (is_open(now)) return;
    calls_ += 1;
    failures_ += ok ? 0 : 1;
    in_a_row_ = ok ? 0 : in_a_row_ + 1;
    if (in_a_row_ >= need_.after) open_until_ = now + need_.cool_down;
  }

 private:
  Need need_;
  double window_ends_;
  double open_until_ = 0;
  double calls_ = 0;
  double failures_ = 0;
  double in_a_row_ = 0;
};

// What a request passes on to its calls and messages.
struct Origin {
  std::size_t users = 0;
  double key = 0;  // in [0, 1); decides the shard
  double priority = 0;
};

struct Pool;
struct Request;
using RequestPtr = std::shared_ptr<Request>;

struct Request {
  Pool* pool = nullptr;
  Origin origin;
  Reply reply;
  std::list<RequestPtr>::iterator entry;  // in `Pool::open`
  bool crashed = false;
  double priority = 0;  // at this pool
  std::size_t needs_begun = 0;
  int calls_left = 0;  // to the last need that was begun
};

// Threads or workers, with the requests that wait for them.
struct Servers {
  double count = kUnlimited;
  double most_waiting = kUnlimited;
  double busy = 0;
  std::map<double, std::deque<RequestPtr>> waiting;  // by priority; none is empty

  // The waiting requests that a new one cannot overtake.
  double ahead_of(double priority) const {
    std::size_t ahead = 0;
    for (const auto& [other, line] : waiting) ahead += other >= priority ? line.size() : 0;
    return static_cast<double>(ahead);
  }

  bool is_full(double priority) const {
    return busy >= count && ahead_of(priority) >= most_waiting;
  }

  // Returns false if the request must wait.
  bool acquire(const RequestPtr& request) {
    if (busy >= count) {
      waiting[request->priority].push_back(request);
      return false;
    }
    busy += 1;
    return true;
  }

  // Returns the request that takes over the server, if any.
  RequestPtr release() {
    if (waiting.empty()) {
      busy -= 1;
      return nullptr;
    }
    RequestPtr next = waiting.rbegin()->second.front();
    remove_if_first(next);
    return next;
  }

  // Returns the request whose place a new one of this priority has taken, if any.
  RequestPtr displace(double priority) {
    auto& [lowest, line] = *waiting.begin();
    if (ahead_of(0) <= most_waiting || lowest >= priority) return nullptr;
    RequestPtr newest = std::move(line.back());
    line.pop_back();
    if (line.empty()) waiting.erase(waiting.begin());
    return newest;
  }

  bool remove_if_first(const RequestPtr& request) {
    const auto line = waiting.find(request->priority);
    if (line == waiting.end() || line->second.front() != request) return false;
    line->second.pop_front();
    if (line->second.empty()) waiting.erase(line);
    return true;
  }
};

// One replica, with its own queues.
struct Pool {
  std::size_t component = 0;
  bool is_hit = false;  // by the fault
  bool running = true;
  bool passes_checks = true;
  TokenBucket rate_limit;
  Servers threads;
  Servers workers;
  double free_slots = 0;  // further messages that it can work on
  std::list<RequestPtr> open;
};

// The messages of one queue for one consumer, numbered in the order of their arrival.
class Backlog {
 public:
  void add(double now, Origin origin) { log_.push_back({now, origin, false}); }

  // Without the messages that the consumer works on.
  std::size_t waiting() const { return first_ + log_.size() - next_ + failed_.size(); }
  std::size_t undelivered() const { return first_ + log_.size() - delivered_; }
  std::size_t delivered() const { return delivered_; }
  double oldest_age(double now) const { return log_.empty() ? 0 : now - log_.front().arrived; }

  // A failed message is older than all that were never fetched.
  bool next_is_repeat() const { return !failed_.empty(); }

  std::pair<std::size_t, Origin> fetch_oldest() {
    std::size_t number = next_;
    if (failed_.empty()) {
      ++next_;
    } else {
      number = failed_.top();
      failed_.pop();
    }
    return {number, log_[number - first_].origin};
  }

  void settle(std::size_t number, bool ok) {
    if (!ok) {
      failed_.push(number);
      return;
    }
    log_[number - first_].delivered = true;
    ++delivered_;
    for (; !log_.empty() && log_.front().delivered; ++first_) log_.pop_front();
  }

 private:
  struct Message {
    double arrived;
    Origin origin;
    bool delivered;
  };

  std::deque<Message> log_;  // from the oldest undelivered message on
  std::size_t first_ = 0;    // the number of that message
  std::size_t next_ = 0;     // the first that was never fetched
  std::size_t delivered_ = 0;
  std::priority_queue<std::size_t, std::vector<std::size_t>, std::greater<>> failed_;
};

}  // namespace reference
