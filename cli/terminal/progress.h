#pragma once
// The progress line of all commands. It appears only on a terminal.

#include <chrono>
#include <cstdio>
#include <string>
#include <utility>

#include "sim/work_progress.h"

namespace chokepoint::cli {

class Progress {
 public:
  // `label` names the work, such as "year of base".
  explicit Progress(std::FILE* stream, std::string label = {});
  ~Progress() { clear(); }
  Progress(const Progress&) = delete;
  Progress& operator=(const Progress&) = delete;

  void set_label(std::string label) { label_ = std::move(label); }

  // Draws at most ten times a second, and not in the first half second.
  void show(const sim::WorkProgress& work);

  // Calls show(). Must not outlive this object.
  sim::OnProgress callback() {
    return [this](const sim::WorkProgress& work) { show(work); };
  }

  // Erases the line, so that other output can follow.
  void clear();

 private:
  using WallClock = std::chrono::steady_clock;

  std::FILE* stream_;
  std::string label_;
  bool is_shown_;
  bool is_drawn_ = false;
  WallClock::time_point started_ = WallClock::now();
  WallClock::time_point stage_started_ = started_;
  WallClock::time_point next_draw_;
  sim::WorkProgress previous_;
};

}  // namespace chokepoint::cli
