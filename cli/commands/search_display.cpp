#include "cli/commands/search_display.h"

#include <utility>

#include "cli/render/event_table.h"
#include "cli/render/first_screen.h"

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
  const Colour colour = colour_for(io_.err);
  progress_.show_above(paint(report.scenario() + ": " + report.headline(), Tone::strong, colour) +
                       "\n\n" + event_table_text({{"", &report.events(), &report}}, false, colour) +
                       "\n");
}

void SearchDisplay::show_weaknesses(const v1::SearchReport& report) {
  if (shows_rows()) progress_.show_above(list_of_weaknesses(report, colour_for(io_.err)) + "\n");
}

}  // namespace chokepoint::cli
