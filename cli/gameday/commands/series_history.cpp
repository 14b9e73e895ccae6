#include "cli/gameday/commands/series_history.h"

#include <algorithm>
#include <iterator>
#include <string>
#include <system_error>
#include <vector>

#include "analysis/compare/days/series_table.h"
#include "cli/gameday/files/earlier_results.h"
#include "cli/gameday/files/game_day_files.h"
#include "cli/gameday/files/record_folders.h"
#include "cli/gameday/files/series_folder.h"
#include "cli/gameday/remote/controller_client.h"

namespace chokepoint::cli {
namespace {

using v1::SeriesDay;

constexpr int kMostEarlierPlays = 40;

// Returns whether one of the records is all that `last` asks for.
bool offer_records(const std::vector<std::string>& paths, const SeriesDay& day,
                   controller::LastTime& last) {
  bool is_found = false;
  for (const std::filesystem::path path : paths) {
    if (const Result<v1::RunRecord> other = record_in(path))
      is_found = last.offer(*other, name_before_move(path) == day.name()) || is_found;
  }
  return is_found;
}

// The folders of days that were played again, or that the list no longer has.
std::vector<std::string> former_days(const SeriesHistory& history) {
  std::vector<std::string> paths;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(history.folder, error);
       entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    const std::string name = entry->path().filename();
    if (!std::ranges::contains(history.series.days(), name, &SeriesDay::name) &&
        has_record(entry->path()))
      paths.push_back(entry->path());
  }
  return paths;
}

// Earlier series are moved into a folder that can have no neighbour.
std::vector<std::filesystem::path> series_near(const std::filesystem::path& folder) {
  std::vector<std::filesystem::path> folders = series_folders(folder);
  std::ranges::move(series_folders(folder / ".."), std::back_inserter(folders));
  return folders;
}

}  // namespace

controller::LastTime SeriesHistory::last_time(const v1::RunRecord& record,
                                              const SeriesDay& day) const {
  controller::LastTime last(record);
  offer_records(former_days(*this), day, last);
  for (const std::filesystem::path& other : series_near(folder)) {
    if (std::error_code ignored; std::filesystem::equivalent(other, folder, ignored)) continue;
    if (offer_records({other / day.name()}, day, last) ||
        offer_records(folders_of_days(other), day, last))
      break;
  }
  const auto client = ControllerClient::dial(session.address());
  std::string id = record.game_day().previous_id();
  for (int count = 0; client && !id.empty() && count < kMostEarlierPlays; ++count) {
    const Result<v1::ShowReply> other = (*client)->show(id);
    if (!other) break;
    // Two days of one list can differ only in their length.
    const auto is_other_row = [&](const SeriesDay& row) {
      return row.game_day_id() == id && row.name() != day.name();
    };
    const v1::GameDayOrigin& origin = other->record().game_day();
    if (std::ranges::none_of(series.days(), is_other_row) &&
        last.offer(other->record(), std::ranges::contains(origin.faults(), day.name())))
      break;
    id = origin.previous_id();
  }
  return last;
}

bool SeriesHistory::has_played(const SeriesDay& day, const GameDayRunArguments& own) const {
  const auto client = ControllerClient::dial(session.address());
  const Result<v1::ListReply> history = client ? (*client)->list() : client.error();
  if (!history) return true;
  // All choices of a day give their faults the same names.
  const auto is_this_choice = [&](const std::string& id) {
    const Result<v1::ShowReply> shown = (*client)->show(id);
    return shown && std::ranges::all_of(own.plan.request.overrides, [&](const std::string& change) {
             return !change.starts_with("faults." + day.choice_of()) || !change.ends_with('}') ||
                    std::ranges::contains(shown->record().overrides(), change);
           });
  };
  int plays = 0;
  for (const v1::GameDayStatus& one : history->game_days()) {
    if (one.scenario() != series.scenario() || !one.has_judgement() ||
        !std::ranges::contains(one.faults(), sim::name_in_list(day)))
      continue;
    if (!day.has_choice_of()) return true;
    if (!own.plan.request.faults.empty() && ++plays <= kMostEarlierPlays &&
        is_this_choice(one.id()))
      return true;
  }
  return std::ranges::any_of(series_near(folder), [&](const std::filesystem::path& path) {
    const Result<v1::Series> other = series_in(path);
    return other && other->scenario() == series.scenario() &&
           std::ranges::any_of(other->days(), [&](const SeriesDay& row) {
             return sim::is_same_row(row, day) && has_record(path / row.name());
           });
  });
}

}  // namespace chokepoint::cli
