#include "cli/render/timeline.h"

#include <fmt/format.h>

#include "analysis/briefing/run.h"
#include "analysis/judge/course.h"
#include "cli/render/bands.h"
#include "cli/render/briefing.h"
#include "cli/render/injections.h"
#include "cli/render/measures.h"
#include "cli/render/phases.h"
#include "cli/render/reading.h"
#include "cli/render/steps.h"
#include "cli/render/summary.h"
#include "cli/render/swimlane.h"
#include "cli/render/verdicts.h"

namespace chokepoint::cli {
namespace {

std::string header(const v1::RunRecord& record, Colour colour) {
  const Clock clock(record);
  const std::string variant = record.variant().empty() ? "base" : record.variant();
  std::string text = fmt::format("{} ({})   {}\n", paint(record.scenario(), Tone::strong, colour),
                                 variant, paint(verdict(record), verdict_tone(record), colour));
  if (clock.has_date()) text += fmt::format("from {} {} UTC for ", clock.date(0), clock.time(0));
  text += fmt::format("{}, seed {}\n", length_of(record.horizon_s()), record.seed());
  for (const std::string& change : record.overrides()) text += fmt::format("with {}\n", change);
  text += paint(fmt::format("digest {}  fingerprint {}  version {}", record.digest(),
                            record.fingerprint(), record.version()),
                Tone::dim, colour);
  return text + "\n";
}

std::string section(std::string_view title, const std::string& body, Colour colour) {
  if (body.empty()) return "";
  return fmt::format("\n{}\n{}", paint(title, Tone::strong, colour), body);
}

}  // namespace

std::string timeline(const v1::RunRecord& record, Colour colour) {
  v1::Briefing told = briefing::run_briefing(record, findings::assess_with_course(record));
  told.clear_footer();
  return header(record, colour) + "\n" + whole_briefing(told, colour) +
         section("Capabilities", summary(record, colour), colour) +
         section("Over time", swimlanes(record, colour), colour) +
         section("Events and their causes", phases(record, colour), colour) +
         section("Faults injected", injections(record, colour), colour) +
         section("Work of teams", steps(record, colour), colour) +
         section("Measures", measures(record, colour), colour) +
         section("Money", money(record), colour) +
         section("Expectations", verdicts(record, colour), colour) +
         all_range_bands(record.range_bands(), record.design(), colour) +
         section("To reproduce", "  " + record.reproduce() + "\n", colour);
}

}  // namespace chokepoint::cli
