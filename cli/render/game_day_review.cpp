#include "cli/render/game_day_review.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>

#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

constexpr std::size_t kMostEvidenceLines = 3;

std::string evidence_lines(std::string label, const std::string& text, Tone tone, Colour colour) {
  std::string lines;
  for (const std::string& line : wrap(text, kLineWidth - label.size(), kMostEvidenceLines)) {
    lines += label + paint(line, tone, colour) + "\n";
    label.assign(label.size(), ' ');
  }
  return lines;
}

}  // namespace

std::string game_day_review_text(const v1::SearchReport& report, Colour colour,
                                 const std::string& label) {
  if (!report.has_game_days()) return "";
  const v1::GameDayReview& review = report.game_days();
  std::string text = evidence_lines("", label + review.summary(), Tone::strong, colour);
  std::size_t width = 0;
  for (const v1::EventVerdict& row : report.events()) {
    if (row.has_game_day()) width = std::max(width, row.title().size());
  }
  for (const v1::EventVerdict& row : report.events()) {
    if (!row.has_game_day()) continue;
    const bool is_surprise = row.game_day().observed() != row.answer();
    text += evidence_lines(fmt::format("  {:<{}}  ", row.title(), width), row.game_day().text(),
                           is_surprise ? Tone::warning : Tone::plain, colour);
  }
  for (const std::string& one : review.ignored()) {
    text += evidence_lines("  ", one, Tone::dim, colour);
  }
  if (!review.next_command().empty()) {
    // The command stays on one line, so that it can be pasted.
    text += evidence_lines("  ", review.next_reason(), Tone::plain, colour) + "    " +
            paint(review.next_command(), Tone::strong, colour) + "\n";
  }
  return text + "\n";
}

}  // namespace chokepoint::cli
