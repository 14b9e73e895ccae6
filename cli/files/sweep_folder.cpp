#include "cli/files/sweep_folder.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <nlohmann/json.hpp>
#include <sstream>

#include "base/atomic_file.h"
#include "cli/files/output_guard.h"
#include "cli/files/stored_results.h"
#include "cli/render/json.h"
#include "scenarios/loader/digest.h"
#include "scenarios/loader/format_version.h"
#include "scenarios/loader/sweep_points.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/upgrade/results/folder.h"

namespace chokepoint::cli {
namespace {

namespace fs = std::filesystem;

std::string content_of(const fs::path& path) {
  std::ifstream file(path, std::ios::binary);
  std::ostringstream content;
  content << file.rdbuf();
  return std::move(content).str();
}

// Whether it is of this sweep, and says nothing of what there is not.
bool is_sound(const v1::SweepShard& shard, const v1::SweepFolder& what) {
  if (shard.digest() != what.digest() || shard.shard() >= count_shards(what.sweep())) return false;
  const std::uint64_t points = count_points(what.sweep());
  return std::all_of(shard.runs().begin(), shard.runs().end(), [&](const v1::SweepRun& run) {
    return run.point() < points && run.values_size() <= shard.measures_size() &&
           run.verdicts_size() <= shard.expectations_size();
  });
}

}  // namespace

// Maps in order of their keys.
std::string SweepFolder::about() const {
  return nlohmann::json::parse(message_json(what_)).dump(1) + "\n";
}

Result<SweepFolder> SweepFolder::open(const fs::path& path, const LoadedSweep& loaded) {
  v1::SweepFolder what;
  what.set_digest(loaded.digest);
  what.set_version(CHOKEPOINT_VERSION);
  *what.mutable_sweep() = loaded.sweep;
  what.set_scenario_text(loaded.scenario_text);
  std::error_code error;
  fs::create_directories(path, error);
  if (error) return system_error(error.value(), "create the folder", path);
  if (!fs::exists(path / kAbout)) {
    if (Status unused = check_no_observation(path); !unused) return unused.error();
    SweepFolder made(path, what);
    const Status written = write_file(path / kAbout, made.about(), {.exclusive = true});
    if (written) return made;
    if (!fs::exists(path / kAbout)) return written.error();  // otherwise another sweep was faster
  }
  Result<SweepFolder> there = read(path);
  if (!there) return there;
  if (there->what_.digest() != what.digest()) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("{} holds results of another sweep, or of this one before "
                                        "it or its scenario was changed",
                                        path.string()),
                 .hint = "name another folder"};
  }
  if (there->what_.version() != what.version()) {
    return Error{.code = Code::conflict,
                 .message = fmt::format("{} holds results of version {}, and this is {}",
                                        path.string(), there->what_.version(), what.version()),
                 .hint = "name another folder: versions may predict differently"};
  }
  return there;
}

Result<SweepFolder> SweepFolder::read(const fs::path& path) {
  const Result<std::string> text = read_text_file(path / kAbout);
  if (!text) {
    return Error{.code = text.error().code,
                 .message = fmt::format("{} must be the folder of a sweep: {}: {}", path.string(),
                                        kAbout, text.error().message),
                 .hint = "name what `chokepoint sweep run --out` wrote"};
  }
  if (upgrade::is_legacy_sweep_folder(*text)) return legacy_format_error(path);
  const auto stored = stored_result_in<v1::SweepFolder>(path / kAbout);
  if (!stored) return stored.error();
  v1::SweepFolder what = stored->value_or(v1::SweepFolder());
  if (digest_of(what.sweep(), what.scenario_text()) != what.digest()) {
    return Error{.message = fmt::format("{} is damaged", (path / kAbout).string()),
                 .hint = "name another folder, and run the sweep again"};
  }
  return SweepFolder(path, std::move(what));
}

fs::path SweepFolder::path_of(std::uint64_t shard) const {
  return path_ / fmt::format("shard-{:06}.pb", shard);
}

bool SweepFolder::has(std::uint64_t shard) const { return fs::exists(path_of(shard)); }

Status SweepFolder::write(const v1::SweepShard& shard) const {
  const fs::path path = path_of(shard.shard());
  v1::SweepShard stored = shard;
  stored.set_format_version(kFormatVersion);
  const std::string bytes = stored.SerializeAsString();  // no maps: always in this order
  if (!fs::exists(path)) {
    Status written = write_file(path, bytes, {.exclusive = true});
    if (written || !fs::exists(path)) return written;  // otherwise another task was faster
  }
  if (content_of(path) == bytes) return Ok{};
  const fs::path beside = path.string() + ".differs";
  if (Status written = write_file(beside, bytes); !written) return written;
  return Error{
      .code = Code::conflict,
      .message = fmt::format("shard {} differs from {}", shard.shard(), path.string()),
      .hint = fmt::format("equal sweeps give equal bytes: a program or a machine is broken; "
                          "the new result is in {}",
                          beside.filename().string())};
}

Result<std::vector<v1::SweepShard>> SweepFolder::shards() const {
  std::vector<v1::SweepShard> shards;
  std::error_code error;
  for (fs::directory_iterator entry(path_, error), end; !error && entry != end;
       entry.increment(error)) {
    if (entry->path().extension() != ".pb") continue;
    v1::SweepShard shard;
    const bool is_whole = shard.ParseFromString(content_of(entry->path())) &&
                          is_sound(shard, what_) &&
                          path_of(shard.shard()).filename() == entry->path().filename();
    const Status known = check_format_version(shard.format_version(), entry->path());
    if (!known) return known.error();
    if (!is_whole) {
      return Error{
          .message = fmt::format("{} is damaged, or of another sweep", entry->path().string()),
          .hint = "remove it, and run the sweep again: only what is missing is done"};
    }
    shards.push_back(std::move(shard));
  }
  if (error) return system_error(error.value(), "read the folder", path_);
  std::sort(shards.begin(), shards.end(),
            [](const v1::SweepShard& a, const v1::SweepShard& b) { return a.shard() < b.shard(); });
  return shards;
}

LoadedSweep load_sweep_or_folder(const fs::path& path) {
  if (!fs::is_directory(path)) return load_sweep(path);
  const Result<SweepFolder> folder = SweepFolder::read(path);
  if (!folder) return {.errors = {folder.error()}};
  const v1::SweepFolder& what = folder->what();
  LoadedSweep loaded{
      .sweep = what.sweep(), .scenario_text = what.scenario_text(), .digest = what.digest()};
  const ScenarioFile& scenario =
      loaded.scenario.emplace(what.scenario_text(), (path / SweepFolder::kAbout).string());
  loaded.errors = scenario.errors();
  return loaded;
}

}  // namespace chokepoint::cli
