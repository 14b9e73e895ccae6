#include "scenarios/upgrade/results/folder.h"

#include <google/protobuf/util/json_util.h>

#include <fstream>
#include <iterator>

#include "chokepoint/v1/sweep.pb.h"
#include "scenarios/loader/digest.h"
#include "scenarios/loader/format_version.h"
#include "scenarios/upgrade/results/result.h"
#include "scenarios/upgrade/scenario/scenario.h"
#include "scenarios/upgrade/scenario/sections.h"

namespace chokepoint::upgrade {
namespace {

Tree convert_stored_measure(const Tree& old) {
  Tree out = {{"measure", measure_name(text(old, "name"))}, {"of", measure_subject(old)}};
  Tree bounds;
  copy(old, bounds, {"at_least>least", "at_most>most", "value>least", "value>most"});
  if (old.contains("value")) {
    const double value = number(child(old, "value"), "value");
    const double tolerance = number(child(old, "tolerance"), "value");
    bounds["least"]["value"] = value - tolerance;
    bounds["most"]["value"] = value + tolerance;
  }
  if (!bounds.is_null()) out["is"] = bounds;
  return out;
}

// The results keep their version, axes and values: they still say what 0.1 predicted.
Status convert_sweep_results(const std::filesystem::path& folder, Conversion& conversion) {
  const std::string path = folder / "sweep.json";
  Tree about = Tree::parse(conversion.files["sweep.json"]);
  Conversion scenario = LegacyScenario(text(about, "scenario_text"), path).convert("scenario");
  if (!scenario.errors.empty()) return scenario.errors.front();
  about["scenario_text"] = scenario.files["scenario"];
  about[kFormatVersionKey] = kFormatVersion;
  for (Tree& measure : about["sweep"]["measures"]) measure = convert_stored_measure(measure);
  v1::SweepFolder parsed;
  if (!google::protobuf::util::JsonStringToMessage(about.dump(), &parsed).ok())
    return malformed_error(path);
  const std::string digest = digest_of(parsed.sweep(), parsed.scenario_text());
  about["digest"] = digest;
  conversion.files["sweep.json"] = about.dump(1) + "\n";
  for (auto& [name, bytes] : conversion.files) {
    if (!name.ends_with(".pb")) continue;
    v1::SweepShard shard;
    if (!shard.ParseFromString(bytes) || shard.digest() != parsed.digest()) {
      return Error{.message = (folder / name).string() + " is damaged, or of another sweep",
                   .hint = "move it out of the folder"};
    }
    shard.set_digest(digest);
    shard.set_format_version(kFormatVersion);
    for (v1::SweepMeasure& measure : *shard.mutable_measures())
      measure.set_name(measure_name(measure.name()));
    bytes = shard.SerializeAsString();
  }
  conversion.notes.emplace_back(
      "these runs can be reported, but not continued; upgrade the sweep's file to run it again");
  return Ok{};
}

}  // namespace

bool is_legacy_sweep_folder(const std::string& json) {
  const Tree about = parse_json(json);
  return !about.contains(kFormatVersionKey) && about.contains("scenario_text") &&
         text(about, "version").starts_with("0.1.");
}

Conversion convert_folder(const std::filesystem::path& folder) {
  if (!exists(folder / "record.json") && !exists(folder / "sweep.json")) {
    return {
        .errors = {
            {.message = folder.string() + " is not the folder of a run, a game day or a sweep",
             .hint = "upgrade other files one by one; databases and journals need no conversion"}}};
  }
  Conversion conversion{.is_current = true};
  auto& files = conversion.files;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    const std::string name = entry.path().filename();
    if (!entry.is_regular_file()) {
      conversion.notes.push_back(name + ": not copied, because it is not a regular file");
      continue;
    }
    std::ifstream file(entry.path(), std::ios::binary);
    if (!file) return {.errors = {{.message = "cannot read " + entry.path().string()}}};
    files[name].assign(std::istreambuf_iterator<char>(file), {});
  }
  for (const char* name : {"record.json", "plan.json", "sweep.json"}) {
    if (!files.contains(name)) continue;
    if (!parse_json(files[name]).is_object()) return {.errors = {malformed_error(folder / name)}};
    const Result<std::string> result = upgrade_result(files[name], folder / name, conversion.notes);
    if (!result) return {.errors = {result.error()}};
    conversion.is_current &= *result == files[name];
    files[name] = *result;
  }
  if (!conversion.is_current && files.contains("record.json")) {
    const Tree record = parse_json(files["record.json"]);
    std::string& lines = files["events.jsonl"] = "";
    for (const Tree& event : child(record, "events")) lines += event.dump() + "\n";
  }
  if (files.contains("sweep.json") && is_legacy_sweep_folder(files["sweep.json"])) {
    conversion.is_current = false;
    if (const Status done = convert_sweep_results(folder, conversion); !done)
      return {.errors = {done.error()}};
  }
  return conversion;
}

}  // namespace chokepoint::upgrade
