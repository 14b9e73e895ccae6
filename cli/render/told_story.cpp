#include "cli/render/told_story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <sstream>
#include <vector>

#include "cli/render/reading.h"
#include "cli/render/table.h"

namespace chokepoint::cli {
namespace {

constexpr int kStoryBarColumns = 16;

// The first line begins with `mark`, and the others are indented as far.
std::string story_paragraph(const std::string& text, const std::string& mark, Tone tone,
                            Colour colour) {
  std::string lines;
  for (const std::string& line : wrap(text, kLineWidth - mark.size()))
    lines +=
        (lines.empty() ? mark : std::string(mark.size(), ' ')) + paint(line, tone, colour) + "\n";
  return lines;
}

std::string story_headline(const v1::Story& story, const Clock& clock, Colour colour) {
  const double at_s = story.harm_at_s();
  const std::string date = findings::is_stated_start(story.start())
                               ? fmt::format("{} {:.4}: ", clock.day(at_s), clock.date(at_s))
                               : "";
  std::string title = story.title().empty() ? story.scenario() : story.title();
  if (title.find_last_of(".!?") + 1 != title.size()) title += '.';
  return story_paragraph(fmt::format("{}{} {}", date, title, story.designs(0).result().text()), "",
                         Tone::strong, colour);
}

// Moments at the same time share a line. Days are shown if the moments span more than one.
std::string story_moments(const v1::Story& story, const Clock& clock, Colour colour) {
  constexpr double kWholeDay = 24 * kHour;
  const auto& moments = story.moments();
  if (moments.empty()) return "";
  const bool shows_days = moments.rbegin()->at_s() - moments.begin()->at_s() >= kWholeDay;
  std::vector<std::vector<Cell>> rows;
  for (const v1::StoryMoment& moment : moments) {
    const std::string time = shows_days ? clock.instant(moment.at_s()) : clock.time(moment.at_s());
    const std::string text = moment.text() + (moment.is_guessed() ? "*" : "");
    if (!rows.empty() && rows.back().front().text == time) {
      rows.back().back().text += " " + text;
    } else {
      rows.push_back({{time, Tone::dim}, {text}});
    }
  }
  if (findings::is_stated_start(story.start())) rows.front().front().text += " UTC";
  Table table({Align::left, Align::left});
  for (const std::vector<Cell>& row : rows) table.add(row);
  return "\n" + table.text(colour);
}

// In eighths of a column. Any harm is visible.
std::string story_bar(double amount, double largest) {
  constexpr std::array kEighths = {"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"};
  if (amount <= 0) return "";
  const auto eighths =
      static_cast<std::size_t>(std::max(1.0, std::round(8 * kStoryBarColumns * amount / largest)));
  std::string bar;
  for (std::size_t i = 0; i < eighths / 8; ++i) bar += "█";
  return bar + kEighths.at(eighths % 8);
}

std::string story_bars(const v1::Story& story, Colour colour) {
  std::vector<const v1::StoryDesign*> designs;
  for (const v1::StoryDesign& design : story.designs()) {
    if (!design.has_other_faults()) designs.push_back(&design);
  }
  std::stable_sort(designs.begin() + 1, designs.end(), [](const auto* one, const auto* other) {
    return one->amount() > other->amount();
  });
  const double largest = std::max(designs[0]->amount(), designs[1]->amount());
  Table table({Align::left, Align::left, Align::left});
  for (const v1::StoryDesign* design : designs) {
    std::vector<std::string> others(design->benefits().begin(), design->benefits().end());
    others.insert(others.end(), design->drawbacks().begin(), design->drawbacks().end());
    const std::string remark =
        others.empty() ? "" : fmt::format(", but {}", fmt::join(others, "; "));
    table.add({{design->title()},
               {story_bar(design->amount(), largest), Tone::bad},
               {design->amount_text() + remark}});
  }
  return table.text(colour);
}

std::string story_other_faults(const v1::Story& story, Colour colour) {
  Table table({Align::left, Align::left});
  for (const v1::StoryDesign& design : story.designs()) {
    if (design.has_other_faults()) table.add({{design.title()}, {design.result().text()}});
  }
  if (table.is_empty()) return "";
  return fmt::format("\n{}\n{}", paint("With other faults:", Tone::strong, colour),
                     table.text(colour));
}

// For each day, its harm and the remedies that change it. Then their prices and drawbacks.
std::string story_days(const v1::Story& story, Colour colour) {
  if (story.days().empty()) return "";
  std::string text =
      fmt::format("\n{} Those that are not named make no clear difference.\n",
                  paint("Which switch helps on which bad day?", Tone::strong, colour));
  for (const v1::StoryDay& day : story.days()) {
    text += story_paragraph(fmt::format("{}: {}.", day.title(), day.cells(0).clause()), "  ",
                            Tone::plain, colour);
    for (int row = 1; row < day.cells_size(); ++row) {
      const v1::StoryCell& cell = day.cells(row);
      if (cell.effect() == v1::StoryCell::EFFECT_NONE || day.measure().empty()) continue;
      const std::string note = cell.note().empty() ? "" : " (" + cell.note() + ")";
      text += story_paragraph(
          fmt::format("With {}, {}{}.", story.rows(row).title(), cell.clause(), note), "    ",
          Tone::dim, colour);
    }
  }
  Table prices({Align::left, Align::left});
  for (const v1::StoryRow& row : story.rows()) {
    std::vector<std::string> costs(row.drawbacks().begin(), row.drawbacks().end());
    if (!row.price_text().empty()) costs.insert(costs.begin(), row.price_text());
    if (!costs.empty()) prices.add({{row.title()}, {fmt::format("{}", fmt::join(costs, "; "))}});
  }
  if (prices.is_empty()) return text;
  return fmt::format("{}\n{}\n{}", text, paint("What they cost:", Tone::strong, colour),
                     prices.text(colour));
}

}  // namespace

std::string told_story(const v1::Story& story, const v1::RunRecord& first, Colour colour) {
  const Clock clock(first);
  std::string text = story_headline(story, clock, colour) + story_moments(story, clock, colour);
  const bool has_remedies =
      std::ranges::count(story.designs(), false, &v1::StoryDesign::has_other_faults) > 1;
  if (has_remedies && story.measure().empty()) {
    text += "\nNo design suffers any harm.\n";
  } else if (has_remedies) {
    const bool has_happened = story.is_incident() && findings::is_stated_start(story.start());
    const char* question = has_happened ? "What would have helped?" : "What would help?";
    text += fmt::format("\n{} With each change, {}:\n{}", paint(question, Tone::strong, colour),
                        story.measure(), story_bars(story, colour));
  }
  text += story_other_faults(story, colour) + story_days(story, colour);
  std::istringstream lesson(story.lesson());
  bool is_first = true;
  for (std::string line; std::getline(lesson, line); is_first = false) {
    text += is_first ? "\n" + story_paragraph(line, "", Tone::strong, colour)
                     : story_paragraph(line, "  ", Tone::plain, colour);
  }
  const bool has_mark = std::ranges::any_of(story.moments(), &v1::StoryMoment::is_guessed);
  // Its mark sets a footnote off from the lesson.
  if (!story.guesses().empty() && (is_first || !has_mark)) text += "\n";
  for (const v1::StoryGuess& guess : story.guesses()) {
    const bool is_marked = has_mark && !guess.without().empty();
    text +=
        story_paragraph("Assumed: " + guess.text(), is_marked ? "* " : "", Tone::warning, colour);
    if (!guess.without().empty())
      text += story_paragraph(guess.without(), "  ", Tone::plain, colour);
  }
  return text;
}

}  // namespace chokepoint::cli
