#pragma once
// Runs the load command of the controller's configuration for one game day. Its process group ends
// with this object, and also when the controller is killed. Thread rule: one thread.

#include <future>
#include <string>
#include <vector>

#include "base/descriptor.h"
#include "chokepoint/v1/controller.pb.h"

namespace chokepoint::controller {

// The most that a trial may ask of it, in requests per second; 0 if it has no `rate`.
double most_load(const v1::LoadCommand& load);

class LoadGenerator {
 public:
  // Sends so many requests per second: by `{rate}` in its arguments, or else by several copies.
  LoadGenerator(const v1::LoadCommand& load, double rate);
  explicit LoadGenerator(const v1::LoadCommand& load) : LoadGenerator(load, load.rate()) {}
  // Stops it, and waits until it has ended.
  ~LoadGenerator();
  LoadGenerator(const LoadGenerator&) = delete;
  LoadGenerator& operator=(const LoadGenerator&) = delete;

  // Sends SIGTERM, and SIGKILL two seconds later. It does not wait.
  void stop();
  // How it ended before `stop`, such as "exit code 1: no such host"; empty if it did not.
  const std::string& early_end();

 private:
  Descriptor lifeline_;                         // the write end of a pipe; closing it ends the load
  std::vector<std::future<std::string>> ends_;  // one for each copy
  std::string early_end_;
};

}  // namespace chokepoint::controller
