#include "scenarios/model/result_kinds.h"

#include <algorithm>
#include <array>

namespace chokepoint {
namespace {

constexpr auto kResultKinds = std::to_array<ResultKind>({
    {"run", "RunRecord"},
    {"review", "SearchReport"},
    {"fix", "DaysFix"},
    {"comparison", "DesignTable"},
    {"story", "Story"},
    {"year", "YearReport"},
    {"outage_replay", "OutageReport"},
    {"concentration", "Concentration"},
    {"sweep", "SweepReport"},
    {"sweep_folder", "SweepFolder"},
    {"plan", "GameDayPlan"},
    {"game_day", "ShowReply"},
    {"game_day_comparison", "Comparison"},
    {"series", "Series"},
    {"measurement", "Measurement"},
    {"calibration", "Calibration"},
    {"check", "Mistakes"},
    {"outage_catalog", "OutageCatalog"},
    {kLibraryKind, ""},
    {"agents", "AgentsReply"},
    {"game_day_list", "ListReply"},
    {"game_day_status", "GameDayStatus"},
    {"stop", "StopReply"},
    {"page_link", "OpenPageReply"},
});

}  // namespace

std::span<const ResultKind> result_kinds() { return kResultKinds; }

std::string_view kind_of_message(std::string_view message) {
  const auto* found = std::ranges::find(kResultKinds, message, &ResultKind::message);
  return found == kResultKinds.end() ? "" : found->name;
}

}  // namespace chokepoint
