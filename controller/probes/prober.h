#pragma once
// Asks for one capability again and again, and says what came of it.

#include <condition_variable>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <random>
#include <string>
#include <thread>
#include <vector>

#include "controller/probes/asker.h"
#include "controller/probes/turns.h"

namespace chokepoint::controller {

class Prober {
 public:
  // Told on the prober's own threads, one call at a time for each prober; must not destroy it.
  class Listener {
   public:
    virtual ~Listener() = default;
    virtual void asked(const std::string& capability, const Asked& asked) = 0;
    // After `asked` of the question that made it turn.
    virtual void turned(const std::string& capability, const Turn& turn) = 0;
  };

  // Asks at once, and then every `every` of the probe on a grid (next_point) with jitter. The probe
  // is one that make_asker took, and `asker` what it gave; the listener outlives the prober. If the
  // asker allows it, a slow test does not delay the next ones. Otherwise the probe would send the
  // fewest tests when the system is worst (coordinated omission).
  Prober(std::string capability, const v1::Probe& probe, std::unique_ptr<Asker> asker,
         Listener& listener);
  // Waits for a question on its way, and for the listener.
  ~Prober();
  Prober(const Prober&) = delete;
  Prober& operator=(const Prober&) = delete;

  // No further question; does not wait. Whoever has several probers says it to all of them before
  // destroying the first, and so waits for the slowest only. From any thread.
  void stop();

  const std::string& capability() const { return capability_; }
  Asker& asker() const { return *asker_; }

 private:
  void run();
  void report(std::uint64_t number, Asked asked);

  const std::string capability_;
  const SteadyTime::duration every_;
  const SteadyTime began_ = std::chrono::steady_clock::now();
  std::unique_ptr<Asker> asker_;
  Listener& listener_;

  std::mutex mutex_;
  std::condition_variable stopped_;
  bool is_stopped_ = false;
  std::optional<SteadyTime> claimed_;  // the latest point of the grid that a thread has taken
  std::uint64_t started_ = 0;          // number of tests
  std::mt19937_64 random_;

  std::mutex report_mutex_;
  Turns turns_;
  std::uint64_t next_in_order_ = 0;
  std::map<std::uint64_t, Asked> out_of_order_;  // they wait for an earlier test

  std::vector<std::thread> threads_;  // one for each test that can be in flight
};

}  // namespace chokepoint::controller
