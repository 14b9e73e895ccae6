#include "cli/render/timeline_svg.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include "cli/render/axis.h"
#include "cli/render/clock.h"
#include "cli/render/lanes.h"
#include "cli/render/verdicts.h"
#include "cli/render/xml.h"

namespace chokepoint::cli {
namespace {

// Lanes for the intervals of a scope that board_of does not show, the earliest first.
std::vector<Lane> activity_lanes(const v1::RunRecord& record, std::string_view scope) {
  constexpr std::size_t kMostLanes = 24;
  std::map<std::string, Lane> by_subject;
  for (const v1::Interval& one : record.intervals()) {
    if (one.scope() != scope) continue;
    Lane& lane = by_subject[one.subject()];
    lane.subject = one.subject();
    lane.segments.push_back(
        {.from_s = one.from_s(), .to_s = one.to_s(), .state = one.state(), .cause = one.cause()});
  }
  std::vector<Lane> lanes;
  lanes.reserve(by_subject.size());
  for (auto& [subject, lane] : by_subject) lanes.push_back(std::move(lane));
  std::ranges::stable_sort(lanes, {}, [](const Lane& lane) { return lane.segments[0].from_s; });
  lanes.resize(std::min(lanes.size(), kMostLanes));
  return lanes;
}

// Draws from top to bottom. Lengths are in pixels.
class TimelinePicture {
 public:
  explicit TimelinePicture(const v1::RunRecord& record)
      : record_(record), clock_(record), horizon_s_(std::max(record.horizon_s(), 1.0)) {}

  std::string draw() {
    const std::string name =
        record_.scenario() + (record_.variant().empty() ? "" : ", variant " + record_.variant());
    add_text(kMargin, 36, "title", name);
    add_text(
        kMargin, 58, "muted",
        (clock_.has_date() ? fmt::format("from {} {} UTC; ", clock_.date(0), clock_.time(0)) : "") +
            verdict(record_));
    const Board board = board_of(record_);
    add_group("Capabilities", board.capabilities);
    add_group("Components", board.components);
    add_group("Places", board.places);
    add_group("Faults", activity_lanes(record_, "fault"), "fault");
    add_group("Steps of teams", activity_lanes(record_, "step"), "step");
    add_axis();
    add_legend();
    return fmt::format(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{0}\" height=\"{1}\" "
        "viewBox=\"0 0 {0} {1}\" role=\"img\" aria-labelledby=\"title\">\n{2}{3}</title>\n"
        "<style>{4}</style>\n<rect width=\"100%\" height=\"100%\" fill=\"#fff\"/>\n{5}</svg>\n",
        kWidth, y_, kTimelineSignature, xml_escaped(name), kStyle, body_);
  }

 private:
  static constexpr double kWidth = 1120;
  static constexpr double kMargin = 24;
  static constexpr double kLeft = 240;  // of the time axis
  static constexpr double kRight = kWidth - kMargin;
  static constexpr double kBarHeight = 20;
  static constexpr double kRowHeight = 26;
  static constexpr double kLetterWidth = 7;
  static constexpr double kNarrowestBar = 2;
  static constexpr std::string_view kStyle =
      "text{font:13px system-ui,sans-serif;fill:#1f2328}.title{font-size:20px;font-weight:600}"
      ".muted{fill:#59636e}.group{font-weight:600;fill:#59636e}.on-down{fill:#fff}"
      ".up{fill:#bfe3ca}.degraded{fill:#f2c14e}.down{fill:#cf3f4f}.fault{fill:#d9bdf0}"
      ".step{fill:#a9c7f5}.axis{fill:#8c959f}";

  double x_of(double at_s) const {
    return kLeft + (kRight - kLeft) * std::clamp(at_s / horizon_s_, 0.0, 1.0);
  }

  void add_text(double x, double y, std::string_view style, std::string_view text) {
    body_ += fmt::format("<text x=\"{:.1f}\" y=\"{}\" class=\"{}\">{}</text>\n", x, y, style,
                         xml_escaped(text));
  }

  void add_box(double x, double width, double height, std::string_view style,
               std::string_view tooltip = "") {
    body_ += fmt::format(R"(<rect x="{:.1f}" y="{}" width="{:.1f}" height="{}" class="{}")", x, y_,
                         width, height, style);
    body_ += tooltip.empty() ? std::string("/>\n")
                             : fmt::format("><title>{}</title></rect>\n", xml_escaped(tooltip));
  }

  // Without a style, the level of each segment gives its colour.
  void add_group(std::string_view title, const std::vector<Lane>& lanes,
                 std::string_view style = "") {
    constexpr std::size_t kLongestName = 28;
    if (lanes.empty()) return;
    add_text(kMargin, y_ + 18, "group", title);
    y_ += kRowHeight;
    for (const Lane& exact : lanes) {
      const std::string& name = exact.subject;
      add_text(kMargin, y_ + 15, "name",
               name.size() <= kLongestName ? name : "…" + name.substr(name.size() - kLongestName));
      Lane lane = style.empty() ? simplified(exact, horizon_s_ / (kRight - kLeft)) : exact;
      std::ranges::stable_sort(lane.segments, {}, &Segment::level);  // the worst ends up on top
      for (const Segment& segment : lane.segments)
        add_segment(name, segment, style.empty() ? name_of(segment.level) : style);
      y_ += kRowHeight;
    }
  }

  void add_segment(const std::string& subject, const Segment& segment, std::string_view style) {
    const double x = x_of(segment.from_s);
    const double width = std::max(x_of(segment.to_s) - x, kNarrowestBar);
    const std::string what =
        fmt::format("{} for {}", segment.state, length_of(segment.to_s - segment.from_s));
    const std::string why = segment.cause.empty() ? what : what + ", because of " + segment.cause;
    add_box(x, width, kBarHeight, style,
            fmt::format("{} from {}: {}", subject, clock_.instant(segment.from_s), why));
    if (style == "up") return;
    for (const std::string& label : {why, what, segment.state}) {
      if (kLetterWidth * static_cast<double>(label.size() + 2) > width) continue;
      return add_text(x + kLetterWidth, y_ + 15, fmt::format("on-{}", style), label);
    }
  }

  void add_axis() {
    constexpr int kMostTicks = 10;
    add_box(kLeft, kRight - kLeft, 1, "axis");
    add_text(kMargin, y_ + 20, "muted", "since the start");
    for (const double tick : ticks(horizon_s_, kMostTicks)) {
      add_box(x_of(tick), 1, 6, "axis");
      add_text(x_of(tick), y_ + 20, "muted", offset_of(tick));
    }
    y_ += kRowHeight + 12;
  }

  void add_legend() {
    double x = kLeft;
    for (const Level level : {Level::up, Level::degraded, Level::down}) {
      add_box(x, 14, 14, name_of(level));
      add_text(x + 20, y_ + 12, "muted", name_of(level));
      x += 110;
    }
    y_ += kRowHeight + 6;
  }

  const v1::RunRecord& record_;
  const Clock clock_;
  const double horizon_s_;
  std::string body_;
  double y_ = 68;
};

}  // namespace

std::string timeline_svg(const v1::RunRecord& record) { return TimelinePicture(record).draw(); }

}  // namespace chokepoint::cli
