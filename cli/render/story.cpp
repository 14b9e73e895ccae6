#include "cli/render/story.h"

#include "analysis/briefing/run.h"
#include "analysis/judge/course.h"
#include "cli/render/bands.h"
#include "cli/render/briefing.h"
#include "cli/render/swimlane.h"
#include "scenarios/model/incident.h"

namespace chokepoint::cli {

std::string story(const v1::RunRecord& record, Screen screen, const std::string& more) {
  const v1::RunFindings found = findings::assess_with_course(record);
  std::string picture = capability_lanes(record, found.course(), screen) +
                        range_bands(record.range_bands(), screen.colour) + more;
  if (picture.starts_with('\n')) picture.erase(0, 1);
  // The phases of an incident are its story, so none gives way.
  return briefing_text(
      briefing::run_briefing(record, found),
      {.most_lines = is_incident(record.design()) ? kAnyLines : kFirstScreenLines - 1,
       .picture = picture,
       .flags = {"Details: --details", "A page: chokepoint report"}},
      screen);
}

std::string provisional_story(v1::RunRecord record, Screen screen) {
  record.clear_judgement();
  return hanging_lines("", "Provisional: this is a first run. Further runs decide the verdict.",
                       screen, Tone::warning) +
         briefing_text(briefing::run_briefing(record, findings::assess_with_course(record)),
                       {.most_lines = kFirstScreenLines}, screen) +
         "\n";
}

}  // namespace chokepoint::cli
