#include "tests/e2e/staged_days.h"

#include <google/protobuf/util/json_util.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "chokepoint/v1/record.pb.h"
#include "scenarios/loader/load.h"
#include "tests/cli/temporary_folder.h"
#include "tests/e2e/process.h"
#include "tests/printed_result.h"

namespace chokepoint::e2e {
namespace {

namespace json = google::protobuf::util;

}  // namespace

const char* const kShortScenario = R"(# A quorum that loses a zone.
scenario: short-loss
horizon: 40s
places: {zone-a: {racks: 2}, zone-b: {racks: 2}, zone-c: {racks: 2}}
components:
  lane: {in: zone-c, replicas: 1, capacity: 500/s, takes: 1ms, startup: 2s, needs: [book: {only_for: trade}]}
  book:
    in: [zone-a, zone-b, zone-a, zone-c, zone-a]
    replicas: 5
    spread: pack
    quorum: {election: 1s..1500ms} # a guess
    startup: 1s
capabilities: {trade: lane, view: lane}
users: {traders: {rate: 40/s, uses: {trade: 50%, view: 50%}}}
faults:
  zone-a-dark: {at: 10s, for: 10s, down: zone-a}
expect:
  trading-stops: {outage: trade, is: 10s..}
variants:
  balanced: # two of five in each of two zones
    components: {book: {in: [zone-a, zone-b, zone-c, zone-a, zone-b]}}
    expect: {trading-stops: null}
)";

const char* const kShortDeployment = R"(deployment: staging
places: {zone-a: {agents: [a1], interface: uplink}, zone-b: {agents: [b1], interface: uplink}}
probes:
  trade: {every: 200ms}
  view: {every: 200ms}
budget: {trade: {outage: 1min}}
)";

void stage(const StagedDay& day, const std::string& folder) {
  std::vector<std::string> words = {"run", day.scenario, "--json", "--seed",
                                    std::to_string(day.seed)};
  if (!day.variant.empty()) words.insert(words.end(), {"--variant", day.variant});
  for (const std::string& change : day.truth) words.insert(words.end(), {"--set", change});
  const Outcome run = chokepoint(words);
  v1::RunRecord record;
  ASSERT_TRUE(parse_printed(run.out, &record).ok()) << run.err;
  record.clear_overrides();  // nobody knows the truth
  record.set_digest(load_scenario(day.scenario, {.variant = day.variant}).digest);
  v1::GameDayOrigin& origin = *record.mutable_game_day();
  origin.set_id(day.id);
  origin.set_deployment("staging");
  origin.set_pace(day.pace);
  origin.set_ended("met");
  for (const char* const capability : {"trade", "view"}) {
    (*origin.mutable_resolution_s())[capability] = day.resolution;
  }
  record.set_outcome(v1::OUTCOME_MET);
  record.clear_verdicts();
  std::string text;
  ASSERT_TRUE(json::MessageToJsonString(record, &text).ok());
  std::filesystem::create_directories(folder);
  cli::testing::write_text(folder + "/record.json", text);
}

}  // namespace chokepoint::e2e
