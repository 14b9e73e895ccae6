#include "cli/gameday/render/down_lanes.h"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>

#include "cli/render/axis.h"
#include "cli/render/reading.h"
#include "gameday/plan/service/service.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kLongestName = 20;
constexpr const char* kPredicted = "predicted";
constexpr const char* kObserved = "observed";
constexpr std::size_t kKindWidth = 11;  // of the two, with the space behind them
constexpr int kMostTicks = 6;

using Windows = google::protobuf::RepeatedPtrField<v1::DownWindow>;

std::string padded(const std::string& text, std::size_t width) {
  return text + std::string(width - std::min(width, width_of(text)), ' ');
}

// How a share of the runs looks.
const char* shade_of(double share) {
  if (share < 1.0 / 3) return "░";
  if (share < 2.0 / 3) return "▒";
  return share < 1 ? "▓" : "█";
}

using Levels = google::protobuf::RepeatedPtrField<v1::ServiceLevel>;

// How a slot without an outage looks: some requests fail, answers are slow, or all is well.
const char* service_mark(const Levels& levels, double from_s, double to_s) {
  const char* mark = "·";
  double usual_s = 0;
  for (const v1::ServiceLevel& level : levels) {
    if (usual_s <= 0) usual_s = level.response_s();
    if (level.from_s() >= to_s || level.to_s() <= from_s) continue;
    if (level.failed() > 0) return "░";
    if (controller::is_slower(level.response_s(), usual_s)) mark = "~";
  }
  return mark;
}

std::string line_of(const Windows& windows, const Levels& levels, double horizon_s,
                    std::size_t slots) {
  const double slot = horizon_s / static_cast<double>(slots);
  std::string line;
  for (std::size_t i = 0; i < slots; ++i) {
    const double from = slot * static_cast<double>(i);
    double worst = 0;
    for (const v1::DownWindow& window : windows) {
      const bool overlaps = window.from_s() < from + slot && window.to_s() > from;
      if (overlaps) worst = std::max(worst, window.share());
    }
    line += worst > 0 ? shade_of(worst) : service_mark(levels, from, from + slot);
  }
  return line;
}

std::string axis_of(double horizon_s, std::size_t slots) {
  std::string line(slots, ' ');
  for (const double tick : ticks(horizon_s, kMostTicks)) {
    const std::string text = reading(tick, v1::UNIT_DURATION);
    const auto at = static_cast<std::size_t>(tick / horizon_s * static_cast<double>(slots));
    if (at + text.size() <= slots) line.replace(at, text.size(), text);
  }
  return line.substr(0, line.find_last_not_of(' ') + 1);
}

// Without a prediction, an empty lane would promise that nothing fails.
std::string predicted_line(const v1::Comparison& comparison, const v1::ComparedCapability& one,
                           std::size_t slots) {
  if (comparison.prediction().result() == v1::GameDayVerdict::RESULT_NOT_APPLICABLE)
    return padded("(no prediction)", slots);
  return line_of(one.predicted_down(), one.predicted_service(), comparison.horizon_s(), slots);
}

}  // namespace

std::string down_lanes(const v1::Comparison& comparison, Colour colour) {
  if (comparison.capabilities().empty() || comparison.horizon_s() <= 0) return "";
  std::size_t name_width = 0;
  for (const v1::ComparedCapability& one : comparison.capabilities()) {
    name_width = std::max(name_width, width_of(shortened(one.capability(), kLongestName)));
  }
  const std::size_t indent = 2 + name_width + 2 + kKindWidth;
  const std::size_t slots = kLineWidth - indent;
  const double horizon = comparison.horizon_s();
  std::string text = paint("Down", Tone::strong, colour) +
                     " (█ in all runs, ░▒▓ in some runs or for some requests, ~ slow)\n";
  for (const v1::ComparedCapability& one : comparison.capabilities()) {
    const std::string name = padded(shortened(one.capability(), kLongestName), name_width + 2);
    text += "  " + name + padded(kPredicted, kKindWidth) +
            paint(predicted_line(comparison, one, slots), Tone::warning, colour) + "\n";
    text += "  " + padded("", name_width + 2) + padded(kObserved, kKindWidth) +
            paint(line_of(one.observed_down(), one.observed_service(), horizon, slots), Tone::bad,
                  colour) +
            "\n";
  }
  return text + std::string(indent, ' ') + paint(axis_of(horizon, slots), Tone::dim, colour) + "\n";
}

std::string worst_down_lanes(const v1::Comparison& comparison, Colour colour) {
  if (comparison.capabilities().empty() || comparison.horizon_s() <= 0) return "";
  const auto harm_of = [](const v1::ComparedCapability& one) {
    double failed = 0;
    double response_s = 0;
    for (const v1::ServiceLevel& level : one.observed_service()) {
      failed += level.failed();
      response_s += level.response_s();
    }
    return std::tuple(failed, one.predicted_down_size(), response_s);
  };
  const v1::ComparedCapability& worst =
      *std::ranges::max_element(comparison.capabilities(), {}, harm_of);
  constexpr std::size_t kSlots = 56;
  const auto lane = [&](const char* kind, const std::string& line, Tone tone,
                        const std::string& key) {
    return fmt::format("  {} {}  {}\n", paint(padded(kind, kKindWidth), Tone::strong, colour),
                       paint(line, tone, colour), paint(key, Tone::dim, colour));
  };
  return lane(kPredicted, predicted_line(comparison, worst, kSlots), Tone::warning,
              shortened(worst.capability(), kLongestName)) +
         lane(kObserved,
              line_of(worst.observed_down(), worst.observed_service(), comparison.horizon_s(),
                      kSlots),
              Tone::bad, "█ down, ░▒▓ partly, ~ slow");
}

}  // namespace chokepoint::cli
