#include "cli/render/why.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "analysis/judge/course.h"
#include "analysis/judge/record/fault_words.h"
#include "cli/render/clock.h"
#include "cli/render/table.h"
#include "cli/render/words.h"
#include "scenarios/model/incident.h"

namespace chokepoint::cli {
namespace {

constexpr int kMostChains = 3;
constexpr int kMostLoops = 3;
constexpr int kMostAssumptions = 3;

std::string titles_of(const v1::Scenario& design, const v1::OutageExplanation& reason) {
  std::vector<std::string> labels;
  for (const std::string& name : reason.capabilities())
    labels.push_back(findings::title_of_part(design, name));
  return listed(labels);
}

// A single phase would only repeat the headline.
std::string phase_rows(const v1::RunRecord& record, const v1::Course& course, Colour colour) {
  if (course.storylines().empty() || course.storylines(0).phases_size() < 2) return "";
  const v1::Storyline& line = course.storylines(0);
  const Clock clock(record);
  const bool shows_days = line.to_s() - line.from_s() >= 24 * kHour;
  const auto time_of = [&](double at_s) {
    return shows_days ? clock.instant(at_s) : clock.time(at_s);
  };
  Table table({Align::left, Align::left, Align::left});
  for (const v1::Phase& phase : line.phases()) {
    const char* gap = phase.event().empty() || phase.effect().empty() ? "" : " ";
    table.add(
        {{time_of(phase.from_s()), Tone::dim},
         {phase.is_lasting() ? "onwards" : length_of(phase.to_s() - phase.from_s()), Tone::dim},
         {phase.event() + gap + phase.effect()}});
  }
  if (!line.ending().empty())
    table.add({{time_of(line.phases().rbegin()->to_s()), Tone::dim}, {""}, {line.ending()}});
  return table.text(colour);
}

std::string titled_section(const char* title, const std::string& text, Colour colour) {
  return text.empty() ? "" : "\n" + paint(title, Tone::strong, colour) + "\n" + text;
}

}  // namespace

std::string assumed(const google::protobuf::RepeatedPtrField<std::string>& assumptions,
                    Colour colour) {
  std::string text;
  for (int i = 0; i < std::min(assumptions.size(), kMostAssumptions); ++i) {
    for (const std::string& line : wrap("Assumed: " + assumptions[i], kLineWidth - 2))
      text += "  " + paint(line, Tone::warning, colour) + "\n";
  }
  if (const int more = assumptions.size() - kMostAssumptions; more > 0)
    text += fmt::format("  and {} more under 'assumptions' in the scenario\n", more);
  return text;
}

std::string why(const v1::RunRecord& record, const v1::RunFindings& found, Colour colour) {
  const v1::Scenario& design = record.design();
  const std::string phases = found.explanations().empty() && found.lost_funds() <= 0
                                 ? ""
                                 : phase_rows(record, findings::course_of(record, found), colour);
  if (is_incident(design) && !phases.empty())
    return titled_section("What happened", phases + assumed(found.assumptions(), colour), colour);
  const Clock clock(record);
  std::vector<std::string> others_before;
  std::string text;
  for (int i = 0; i < std::min(found.explanations_size(), kMostChains); ++i) {
    const v1::OutageExplanation& reason = found.explanations(i);
    const std::string offset = offset_of(reason.from_s());
    const std::string down = fmt::format(
        "{} {} down from {} because of", titles_of(design, reason),
        reason.capabilities_size() == 1 ? "is" : "are",
        clock.has_date() ? fmt::format("{} ({})", clock.instant(reason.from_s()), offset) : offset);
    for (const std::string& line : wrap(down, kLineWidth - 2)) text += "  " + line + "\n";
    std::vector<std::string> parts = {reason.chain(), reason.trigger(), reason.coincidence()};
    std::vector<std::string> others(reason.further_causes().begin(), reason.further_causes().end());
    others.insert(others.end(), reason.obstacles().begin(), reason.obstacles().end());
    if (others.size() > 1 && others == others_before) {
      parts.emplace_back("with the same other causes and delays as above");
    } else {
      parts.insert(parts.end(), others.begin(), others.end());
    }
    others_before = std::move(others);
    parts.push_back(reason.aftermath());
    for (const std::string& part : parts) {
      if (part.empty()) continue;
      for (const std::string& line : wrap(findings::with_titles(design, part), kLineWidth - 4))
        text += "    " + line + "\n";
    }
    for (int number = 0; number < std::min(reason.loops_size(), kMostLoops); ++number) {
      for (const std::string& line :
           wrap("loop: " + findings::with_titles(design, reason.loops(number)), kLineWidth - 4))
        text += "    " + line + "\n";
    }
    if (reason.chokepoint().empty()) continue;
    text += fmt::format(
        "    {} {}\n", paint("chokepoint:", Tone::dim, colour),
        paint(findings::with_titles(design, reason.chokepoint()), Tone::strong, colour));
  }
  text += assumed(found.assumptions(), colour);
  return titled_section("Why", text, colour) + titled_section("What happens", phases, colour);
}

}  // namespace chokepoint::cli
