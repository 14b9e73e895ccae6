#include "cli/terminal/progress.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "cli/render/reading.h"
#include "cli/terminal/io.h"
#include "scenarios/model/readable.h"

namespace chokepoint::cli {
namespace {

constexpr std::chrono::milliseconds kFirstDraw{500};
constexpr std::chrono::milliseconds kDrawInterval{100};

// Without escape sequences, which not every terminal understands.
std::string blank_line(std::FILE* stream) {
  return "\r" + std::string(terminal_size(stream).columns - 1, ' ') + "\r";
}

// A run without a horizon has no known end, so it gets no percentage.
std::string clock_text(const sim::WorkProgress& work) {
  const std::string simulated = "simulated " + length_of(work.simulated_s);
  if (work.horizon_s <= 0) return simulated;
  return fmt::format("{:.0f}%  {} of {}", std::floor(100 * work.simulated_s / work.horizon_s),
                     simulated, length_of(work.horizon_s));
}

std::string progress_text(const sim::WorkProgress& work, double stage_s) {
  if (work.share) {
    constexpr std::size_t kBarWidth = 24;
    const std::string filled(static_cast<std::size_t>(*work.share * kBarWidth), '#');
    return fmt::format("[{:-<{}}] {:.0f}%", filled, kBarWidth, std::floor(100 * *work.share));
  }
  const bool is_first_run = work.unit == "runs" && work.done == 0;
  if (is_first_run && work.total == 1) return clock_text(work);
  const auto done = static_cast<double>(work.done);
  const auto total = static_cast<double>(work.total);
  std::string text = fmt::format("{} of {} {}", reading(done, v1::UNIT_NONE),
                                 reading(total, v1::UNIT_NONE), work.unit);
  if (is_first_run) {
    text += ", first: " + clock_text(work);
  } else if (done > 0 && done < total) {
    text += fmt::format(", about {} left", length_of(std::ceil(stage_s * (total - done) / done)));
  }
  return text;
}

}  // namespace

Progress::Progress(std::FILE* stream, std::string label)
    : stream_(stream),
      label_(std::move(label)),
      is_shown_(is_terminal(stream)),
      next_draw_(started_ + kFirstDraw) {}

void Progress::clear() {
  if (!std::exchange(is_drawn_, false)) return;
  std::fputs(blank_line(stream_).c_str(), stream_);
  if (lines_above_ > 0)  // up, and erase all below
    std::fputs(fmt::format("\x1b[{}A\x1b[J", std::exchange(lines_above_, 0)).c_str(), stream_);
  std::fflush(stream_);
}

// Lines that wrap, or that scroll out of the window, could not be erased.
std::size_t Progress::most_lines_above() const {
  return std::max<std::size_t>(2, terminal_size(stream_).rows) - 2;
}

void Progress::show_above(const std::string& lines) {
  if (!is_shown_) return;
  clear();
  const std::size_t most = most_lines_above();
  std::size_t end = 0;
  for (; lines_above_ < most && lines.find('\n', end) != std::string::npos; ++lines_above_)
    end = lines.find('\n', end) + 1;
  std::fputs("\x1b[?7l", stream_);
  (void)print(stream_, lines.substr(0, end));
  std::fputs("\x1b[?7h", stream_);
  draw_line();
}

void Progress::show(const sim::WorkProgress& work) {
  if (!is_shown_) return;
  const WallClock::time_point now = WallClock::now();
  if (work.done < previous_.done || work.total != previous_.total) stage_started_ = now;
  previous_ = work;
  if (now >= next_draw_) draw_line();
}

void Progress::draw_line() {
  const WallClock::time_point now = WallClock::now();
  next_draw_ = now + kDrawInterval;
  using Seconds = std::chrono::duration<double>;
  const std::string line = fmt::format(
      "  [{}] {}{}{}", readable_duration(std::floor(Seconds(now - started_).count())), label_,
      label_.empty() ? "" : ": ", progress_text(previous_, Seconds(now - stage_started_).count()));
  // A line that wraps could not be erased.
  std::fputs((blank_line(stream_) + line.substr(0, terminal_size(stream_).columns - 1)).c_str(),
             stream_);
  std::fflush(stream_);
  is_drawn_ = true;
}

}  // namespace chokepoint::cli
