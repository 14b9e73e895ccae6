#include "cli/files/report_input.h"

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>

#include <filesystem>
#include <nlohmann/json.hpp>

#include "analysis/stored/stored_words.h"
#include "analysis/sweep/summary.h"
#include "cli/files/game_day_files.h"
#include "cli/files/sweep_folder.h"
#include "scenarios/loader/text_file.h"
#include "upgrade/results/result.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

bool has(const fs::path& folder, const char* name) {
  std::error_code none;
  return fs::exists(folder / name, none);
}

Status add_sweep(const fs::path& folder, v1::Report& report) {
  const Result<SweepFolder> sweep = SweepFolder::read(folder);
  if (!sweep) return sweep.error();
  const Result<std::vector<v1::SweepShard>> shards = sweep->shards();
  if (!shards) return shards.error();
  *report.add_sweeps() = sim::summary_of(sweep->what().sweep(), *shards);
  return Ok{};
}

Status add_record(const fs::path& folder, v1::Report& report) {
  Result<v1::RunRecord> record = record_in(folder);
  if (!record) return record.error();
  if (!record->has_game_day()) {
    *report.add_runs() = *std::move(record);
    return Ok{};
  }
  v1::ObservedGameDay& game_day = *report.add_game_days();
  if (has(folder, "plan.json")) {
    const Result<Predicted> predicted = predicted_in(folder);
    if (!predicted) return predicted.error();
    *game_day.mutable_comparison() =
        controller::compare_with_game_day(predicted->prediction, *record, predicted->needed);
  }
  *game_day.mutable_record() = *std::move(record);
  return Ok{};
}

template <class Message>
bool read_into(const nlohmann::json& json, Message& message) {
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  return google::protobuf::util::JsonStringToMessage(json.dump(), &message, options).ok();
}

// Each kind of result has a field that no other has.
bool add_message(const nlohmann::json& json, v1::Report& report) {
  if (!json.is_object()) return false;
  if (json.contains("fingerprint")) {
    v1::RunRecord record;
    if (!read_into(json, record)) return false;
    *(record.has_game_day() ? report.add_game_days()->mutable_record() : report.add_runs()) =
        std::move(record);
    return true;
  }
  if (json.contains("candidates")) {
    v1::SearchReport& search = *report.add_searches();
    if (!read_into(json, search)) return false;
    sim::add_missing_types(search);
    return true;
  }
  if (json.contains("designs")) return read_into(json, *report.add_years());
  if (json.contains("replays")) return read_into(json, *report.add_outage_reports());
  if (json.contains("runs_planned")) return read_into(json, *report.add_sweeps());
  if (json.contains("is_inside")) {
    return read_into(json, *report.add_game_days()->mutable_comparison());
  }
  return false;
}

}  // namespace

Status add_results(const std::string& path, v1::Report& report) {
  std::error_code none;
  if (fs::is_directory(path, none)) {
    return has(path, "sweep.json") ? add_sweep(path, report) : add_record(path, report);
  }
  const Result<std::string> text = read_text_file(path);
  return text ? add_results_text(*text, path, report) : text.error();
}

Status add_results_text(const std::string& stored, const std::string& path, v1::Report& report) {
  std::vector<std::string> notes;
  const Result<std::string> text = upgrade::upgrade_result(stored, path, notes);
  if (!text) return text.error();
  const nlohmann::json json = nlohmann::json::parse(*text, nullptr, false);
  if (json.is_object() && json.contains("moments")) {
    return Error{
        .message = fmt::format("{} is a story, and lacks the runs that a page needs", path),
        .hint = "name its scenario instead; the page then tells the story"};
  }
  bool is_known = !json.is_discarded();
  if (json.is_array()) {
    for (const nlohmann::json& one : json) is_known = is_known && add_message(one, report);
  } else {
    is_known = is_known && add_message(json, report);
  }
  if (is_known) return Ok{};
  return Error{.message = fmt::format("{} must be a scenario or a result", path),
               .hint =
                   "name a .yaml file, a folder of a run, game day or sweep, or what a command "
                   "printed with --json"};
}

}  // namespace chokepoint::cli
