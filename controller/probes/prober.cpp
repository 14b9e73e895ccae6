#include "controller/probes/prober.h"

#include <signal.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/assert.h"

namespace chokepoint::controller {
namespace {

constexpr double kMaxTestsInFlight = 32;
// Share of the interval. In a fixed order, each probe behind a round robin could meet one replica.
constexpr double kJitter = 0.05;

int tests_in_flight(const v1::Probe& probe, const Asker& asker) {
  if (!asker.allows_overlap()) return 1;
  return static_cast<int>(
      std::min(std::ceil(probe.timeout() / probe.every()) + 1, kMaxTestsInFlight));
}

}  // namespace

Prober::Prober(std::string capability, const v1::Probe& probe, std::unique_ptr<Asker> asker,
               Listener& listener)
    : capability_(std::move(capability)),
      every_(std::chrono::duration_cast<SteadyTime::duration>(
          std::chrono::duration<double>(probe.every()))),
      asker_(std::move(asker)),
      listener_(listener),
      random_(std::hash<std::string>()(capability_)),
      turns_(probe.failures()) {
  CHOKEPOINT_ASSERT(every_.count() > 0, "make_asker refuses a probe that never waits");
  CHOKEPOINT_ASSERT(asker_ != nullptr, "a prober has a question");
  // Signals are for the threads that wait for them.
  sigset_t all;
  sigset_t before;
  ::sigfillset(&all);
  ::pthread_sigmask(SIG_SETMASK, &all, &before);
  for (int i = tests_in_flight(probe, *asker_); i > 0; --i) {
    threads_.emplace_back([this] { run(); });
  }
  ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
}

Prober::~Prober() {
  stop();
  for (std::thread& thread : threads_) thread.join();
}

void Prober::stop() {
  const std::lock_guard lock(mutex_);
  is_stopped_ = true;
  stopped_.notify_all();
}

void Prober::run() {
  while (true) {
    std::unique_lock lock(mutex_);
    const SteadyTime point =
        claimed_ ? next_point(began_, every_, *claimed_, std::chrono::steady_clock::now()) : began_;
    claimed_ = point;
    const auto jitter = std::chrono::duration_cast<SteadyTime::duration>(
        every_ * std::uniform_real_distribution(0.0, kJitter)(random_));
    if (stopped_.wait_until(lock, point + jitter, [this] { return is_stopped_; })) return;
    const std::uint64_t number = started_++;
    Asked asked;
    asked.began = std::chrono::steady_clock::now();
    lock.unlock();
    asked.answer = asker_->ask();
    report(number, std::move(asked));
  }
}

void Prober::report(std::uint64_t number, Asked asked) {
  const std::lock_guard lock(report_mutex_);
  asked.has_overtaken = number != next_in_order_;
  listener_.asked(capability_, asked);
  out_of_order_.emplace(number, std::move(asked));
  while (const auto next = out_of_order_.extract(next_in_order_)) {
    ++next_in_order_;
    if (const auto turn = turns_.take(next.mapped())) listener_.turned(capability_, *turn);
  }
}

}  // namespace chokepoint::controller
