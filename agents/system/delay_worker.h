#pragma once
// The process that holds packets back (agents/delay/main.cpp), for as long as this object lives.

#include <cstdint>
#include <utility>

#include "agents/system/companion.h"
#include "base/result.h"

namespace chokepoint::agents {

class DelayWorker {
 public:
  // The number of a queue that nobody is likely to have.
  static std::uint16_t new_queue();
  // Returns once the queue is taken. Errors: unavailable.
  static Result<DelayWorker> start(std::uint16_t queue, double delay, double jitter);
  // Lets the process of this queue send on all that it holds, whoever started it, and waits for its
  // end. No more packets may come into the queue meanwhile.
  static void release(std::uint16_t queue);

  // False when it died; then the kernel lets all packets through.
  bool is_alive() { return process_.is_alive(); }

 private:
  explicit DelayWorker(Companion process) : process_(std::move(process)) {}

  Companion process_;
};

}  // namespace chokepoint::agents
