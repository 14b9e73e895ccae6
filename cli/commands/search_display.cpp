#include "cli/commands/search_display.h"

#include <utility>

#include "analysis/briefing/events.h"
#include "cli/render/briefing.h"
#include "cli/render/review.h"

namespace chokepoint::cli {

void SearchDisplay::begin(std::string label, double size, sim::SearchOptions& options) {
  progress_.set_label(std::move(label));
  done_ += size;
  stages_.begin(done_ / parts_, kRunsOfRemedies);
  options.progress = stages_.callback();
  options.on_news = {};
}

void SearchDisplay::follow(sim::SearchOptions& options) {
  if (!shows_rows()) return;
  options.on_news = [this](const auto& so_far) { throttle_.offer([&] { show(so_far()); }); };
}

void SearchDisplay::show(const v1::SearchReport& report) {
  if (!shows_rows()) return;
  v1::Briefing so_far;
  so_far.set_title(report.scenario() + ": " + report.headline());
  briefing::add_section(briefing::events_section(report), so_far);
  progress_.show_above(
      briefing_text(so_far, {.most_lines = kFirstScreenLines}, screen_for(io_.err)) + "\n");
}

void SearchDisplay::show_weaknesses(const v1::SearchReport& report) {
  if (shows_rows()) progress_.show_above(list_of_weaknesses(report, screen_for(io_.err)) + "\n");
}

}  // namespace chokepoint::cli
