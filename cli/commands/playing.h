#pragma once
// What commands pass to sim::play.

#include <optional>
#include <string>

#include "analysis/play/play.h"
#include "cli/terminal/io.h"
#include "cli/terminal/progress.h"

namespace chokepoint::cli {

// The effort of a command: all processors, the user's cache, a line of progress and Ctrl-C.
class Playing {
 public:
  explicit Playing(const Io& io, std::string label = {});
  ~Playing();
  Playing(const Playing&) = delete;
  Playing& operator=(const Playing&) = delete;

  const sim::Effort& effort() const { return effort_; }
  Progress& progress() { return progress_; }

 private:
  Progress progress_;
  std::optional<sim::RunCache> cache_;
  sim::Effort effort_;
};

}  // namespace chokepoint::cli
