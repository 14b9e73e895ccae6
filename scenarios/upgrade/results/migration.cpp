#include "scenarios/upgrade/results/migration.h"

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <array>
#include <sstream>
#include <utility>

#include "scenarios/model/result_kinds.h"
#include "scenarios/upgrade/results/release_steps.h"
#include "scenarios/upgrade/results/result.h"
#include "scenarios/upgrade/results/stored_plan.h"
#include "scenarios/upgrade/tree.h"

namespace chokepoint::upgrade {
namespace {

constexpr Release kFirstWithKind = {0, 10};

struct KindKeys {
  std::string_view kind;
  std::array<const char*, 2> keys;
};

// How to tell results up to 0.9 apart. The first row whose keys are present decides.
constexpr auto kKeysOfKinds = std::to_array<KindKeys>({
    {"run", {"fingerprint"}},
    {"calibration", {"parameters", "scenario"}},
    {"review", {"candidates"}},
    {"review", {"suspects"}},
    {"measurement", {"trials"}},
    {"story", {"moments"}},
    {"plan", {"plan_sha256"}},
    {"game_day", {"record"}},
    {"game_day_comparison", {"is_inside"}},
    {"comparison", {"days", "designs"}},
    {"fix", {"days", "fix"}},
    {"series", {"days", "stopped"}},
    {"concentration", {"providers", "systems"}},
    {"year", {"designs", "seeds"}},
    {"outage_replay", {"replays"}},
    {"sweep", {"runs_planned"}},
    {"check", {"mistakes"}},
    {"outage_catalog", {"outages", "services"}},
    {kLibraryKind, {"scenarios"}},
    {kLibraryKind, {"full_name", "text"}},
    {"agents", {"agents", "primaries"}},
    {"game_day_list", {"game_days"}},
    {"game_day_status", {"id", "injections"}},
    {"stop", {"is_stopped"}},
});

const ResultKind* kind_named(std::string_view name) {
  const auto found = std::ranges::find(result_kinds(), name, &ResultKind::name);
  return found == result_kinds().end() ? nullptr : &*found;
}

const ResultKind* stated_kind(const Tree& result) { return kind_named(text(result, kKindKey)); }

const ResultKind* guessed_kind(const Tree& result) {
  const auto is_there = [&](const char* key) { return key == nullptr || result.contains(key); };
  for (const auto& [kind, keys] : kKeysOfKinds) {
    if (std::ranges::all_of(keys, is_there)) return kind_named(kind);
  }
  return nullptr;
}

// A controller writes its own version into the records of earlier game days, so these count as
// having none.
Release release_of(const Tree& result) {
  Release release = kUnknownRelease;
  char dot = 0;
  if (!result.contains("game_day"))
    std::istringstream(text(result, "version")) >> release.first >> dot >> release.second;
  return stated_kind(result) != nullptr ? std::max(release, kFirstWithKind) : release;
}

bool parse_result(const std::string& json, google::protobuf::Message& message) {
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  return google::protobuf::util::JsonStringToMessage(json, &message, options).ok();
}

Error no_result_error(const std::string& name, std::string_view flaw = "") {
  return {.message = fmt::format("{} must be a scenario or a result{}", name, flaw),
          .hint =
              "name a .yaml file, a folder of a run, game day or sweep, or what a command "
              "printed with --json"};
}

Result<StoredResult> read_one_result(const Tree& result, const std::string& name,
                                     const ReadOptions& options) {
  const ResultKind* kind = stated_kind(result);
  if (kind == nullptr) {
    kind = options.expected != nullptr ? kind_named(kind_of_message(options.expected->name()))
                                       : guessed_kind(result);
  }
  if (kind == nullptr) return no_result_error(name);
  StoredResult stored{.kind = kind->name, .message = nullptr};
  const auto* type = google::protobuf::DescriptorPool::generated_pool()->FindMessageTypeByName(
      fmt::format("chokepoint.v1.{}", kind->message));
  if (type == nullptr) return stored;
  stored.message.reset(
      google::protobuf::MessageFactory::generated_factory()->GetPrototype(type)->New());
  if (!parse_result(result.dump(), *stored.message)) return damaged_result_error(name, kind->name);
  const Release release = release_of(result);
  migrate(*stored.message, release);
  if ((release < kFirstWithKind || kind->name == "year") && options.complete != nullptr)
    options.complete(*stored.message);
  return stored;
}

}  // namespace

Error damaged_result_error(const std::string& name, std::string_view kind) {
  return {.message = fmt::format("{} is a damaged result of the kind '{}'", name, kind),
          .hint = "restore the file, or repeat the command that wrote it"};
}

bool is_result(const std::string& json) {
  const Tree tree = parse_json(json);
  const Tree& first = tree.is_array() && !tree.empty() ? tree.front() : tree;
  return stated_kind(first) != nullptr || guessed_kind(first) != nullptr;
}

Result<std::vector<StoredResult>> read_results(const std::string& json, const std::string& name,
                                               const ReadOptions& options) {
  Notes ignored;
  const Result<std::string> converted = upgrade_result(json, name, ignored);
  if (!converted) return converted.error();
  const Tree tree = parse_json(*converted);
  if (tree.is_null()) return no_result_error(name, ", but is not valid JSON");
  std::vector<StoredResult> results;
  for (std::size_t i = 0; i < (tree.is_array() ? tree.size() : 1); ++i) {
    const Tree& one = tree.is_array() ? tree[i] : tree;
    if (!one.is_object()) return no_result_error(name);
    Result<StoredResult> result = read_one_result(one, name, options);
    if (!result) return result.error();
    results.push_back(*std::move(result));
  }
  return results;
}

Result<v1::GameDayPlan> read_plan_to_start(const std::string& json, const std::string& name) {
  Notes ignored;
  if (const auto known = upgrade_result(json, name, ignored); !known) return known.error();
  if (is_legacy_plan_json(json)) return legacy_plan_error();
  v1::GameDayPlan plan;
  return parse_result(json, plan) ? plan : v1::GameDayPlan();
}

}  // namespace chokepoint::upgrade
