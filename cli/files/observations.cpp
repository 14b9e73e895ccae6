#include "cli/files/observations.h"

#include <algorithm>
#include <array>
#include <fstream>
#include <sstream>
#include <system_error>

#include "gameday/plan/deployment/complete_deployment.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

// Empty for anything but a regular file, because reading a pipe would block.
std::string stored_text(const fs::path& file) {
  std::error_code ignored;
  if (!fs::is_regular_file(file, ignored)) return {};
  std::ostringstream text;
  text << std::ifstream(file, std::ios::binary).rdbuf();
  return std::move(text).str();
}

// Whether the JSON has this key at any depth, with a value that begins with `opening`.
bool has_json_key(std::string_view json, const std::string& key, char opening) {
  constexpr const char* kBlanks = " \t\r\n";
  const std::size_t first = json.find_first_not_of(kBlanks);
  if (first == std::string_view::npos || json[first] != '{') return false;
  const std::string written = '"' + key + "\":";
  for (std::size_t at = json.find(written); at != std::string_view::npos;
       at = json.find(written, at + 1)) {
    const std::size_t value = json.find_first_not_of(kBlanks, at + written.size());
    if (value != std::string_view::npos && json[value] == opening) return true;
  }
  return false;
}

bool is_stored_record(std::string_view json) { return has_json_key(json, "fingerprint", '"'); }

bool is_observed_record(std::string_view json) {
  return is_stored_record(json) && has_json_key(json, "game_day", '{');
}

bool holds_game_day(const fs::path& folder) {
  const std::string record = stored_text(folder / "record.json");
  if (is_observed_record(record)) return true;
  if (is_stored_record(record) && record.ends_with("}\n")) return false;
  // The record is damaged or missing. A simulation writes no plan, and a plan has no samples.
  const auto has_content = [&](const char* name) { return !stored_text(folder / name).empty(); };
  return has_json_key(stored_text(folder / "plan.json"), "prediction_sha256", '"') &&
         std::ranges::any_of(
             std::array{"record.json", "series.csv", "intervals.csv", "events.jsonl"}, has_content);
}

bool holds_observation(const fs::path& folder, Observed kind) {
  const auto names_scenario = [&](const char* name) {
    return has_json_key(stored_text(folder / name), "scenario", '"');
  };
  std::error_code ignored;
  switch (kind) {
    case Observed::game_day:
      return holds_game_day(folder);
    case Observed::series:
      return names_scenario("series.json") ||
             (fs::exists(folder / "series.json", ignored) &&
              has_json_key(stored_text(folder / "table.json"), "designs", '['));
    case Observed::measurement:
      return names_scenario("measurement.json");
  }
  return false;
}

std::vector<std::string> possible_files(Observed kind) {
  switch (kind) {
    case Observed::game_day:  // versions up to 0.9 also wrote the last two
      return {"record.json", "series.csv",      "intervals.csv", "events.jsonl", "plan.json",
              "junit.xml",   "deployment.yaml", "report.html",   "timeline.svg", "last-time.json"};
    case Observed::series:
      return {"series.json", "table.json", "table.md", "junit.xml", "report.html"};
    case Observed::measurement:
      return {"measurement.json"};
  }
  return {};
}

// Users keep files of these two names beside their results.
bool has_own_signature(const fs::path& file) {
  const auto contains = [&](std::string_view part) {
    return stored_text(file).find(part) != std::string::npos;
  };
  if (file.filename() == "deployment.yaml") return contains(controller::kDerivedSignature);
  return file.filename() != "timeline.svg" || contains(">What happened in ");
}

}  // namespace

std::string_view name_of(Observed kind) {
  if (kind == Observed::game_day) return "game day";
  return kind == Observed::series ? "series" : "measurement";
}

std::vector<std::string> observation_files(const fs::path& folder, Observed kind) {
  if (!holds_observation(folder, kind)) return {};
  std::vector<std::string> names = possible_files(kind);
  std::erase_if(names, [&](const std::string& name) {
    std::error_code ignored;
    return !fs::is_regular_file(folder / name, ignored) || !has_own_signature(folder / name);
  });
  return names;
}

std::optional<Observed> observation_in(const fs::path& folder) {
  for (const Observed kind : kObservedKinds) {
    if (holds_observation(folder, kind)) return kind;
  }
  return std::nullopt;
}

std::optional<Observed> observation_at(const fs::path& file) {
  std::error_code error;
  const fs::path real = fs::canonical(file, error);
  if (error) return std::nullopt;
  const auto is_among = [&](const std::vector<std::string>& names) {
    return std::ranges::count(names, real.filename().string()) > 0;
  };
  for (const Observed kind : kObservedKinds) {
    if (is_among(possible_files(kind)) && is_among(observation_files(real.parent_path(), kind)))
      return kind;
  }
  const std::string text = stored_text(real);
  if (is_observed_record(text)) return Observed::game_day;
  if (has_json_key(text, "trials", '[') && text.find("\"budget_s\":") != std::string::npos)
    return Observed::measurement;
  if (has_json_key(text, "stage", '"') && has_json_key(text, "observed", '{'))
    return Observed::series;
  return std::nullopt;
}

}  // namespace chokepoint::cli
