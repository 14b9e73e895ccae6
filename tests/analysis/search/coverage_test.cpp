// A search with only its required runs misses no single failure that a plain run shows.
// CHOKEPOINT_DESIGNS sets the number of drawn designs.
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <set>
#include <string>
#include <vector>

#include "analysis/search/search.h"
#include "sim/random/stream.h"
#include "tests/analysis/review.h"
#include "tests/further.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

constexpr int kDrawnComponents = 6;

class RandomSystem {
 public:
  explicit RandomSystem(std::uint64_t seed) : draws_(seed, 0, "search", "coverage") {}

  std::string draw() {
    std::string text = "scenario: drawn\nhorizon: 45min\nplaces: [a, b, c]\ncomponents:\n";
    for (int number = 0; number < kDrawnComponents; ++number)
      text += fmt::format("  c{}: {{{}}}\n", number, component(number));
    return text +
           "capabilities: {read: c0, write: c0}\nusers: {people: {rate: 20/s, uses: [read, write]" +
           sometimes({", retries: 1", ", patience: 3s"}) + "}}\n";
  }

 private:
  std::string pick(const std::vector<std::string>& options) {
    return options[draws_.below(options.size())];
  }
  std::string sometimes(const std::vector<std::string>& options) {
    return draws_.below(2) == 0 ? pick(options) : "";
  }

  std::string needs(int number) {
    std::vector<std::string> list;
    for (int other = number + 1; other < kDrawnComponents; ++other) {
      if (other > number + 1 && draws_.below(3) > 0) continue;
      list.push_back(
          fmt::format("c{}: {{{}}}", other,
                      pick({"", "", "optional: true", "optional: true, timeout: 30s", "calls: 20%",
                            "calls: 0.5%", "calls: 2x", "only_for: write", "only_for: startup",
                            "retries: 2", "parallel: true", "ttl: 5min", "share: 60%",
                            "breaker: {}", "connect_timeout: 200ms"})));
    }
    return list.empty() ? "" : fmt::format(", needs: [{}]", fmt::join(list, ", "));
  }

  std::string component(int number) {
    if (number + 2 < kDrawnComponents && draws_.below(6) == 0) {
      return fmt::format("{}: [c{}, c{}]", pick({"one_of", "quorum: 1, members"}), number + 1,
                         number + 2);
    }
    std::string text = pick({"in: [a, b, c], replicas: 3", "in: [a, b]", "in: a, replicas: 1",
                             "in: [b, c], replicas: 2..4", "in: [a, c], one_place: true",
                             "in: [a, b], replicas: 1..1", "in: b, replicas: 3, spread: pack"});
    text +=
        sometimes({", standby: c", ", standby: {in: b, sync: true}",
                   ", standby: {in: a, automatic: false}", ", quorum: majority", ", writes: 30%",
                   ", type: cache", ", hits: 80%, ttl: 10min, coalesce: true, stale_if_error: 5min",
                   ", queue: {full_after: 10min}", ", fail_open: true", ", called: false",
                   ", ttl: 2min, negative_ttl: 5min"});
    text += sometimes({", capacity: 15/s", ", capacity: 60/s, queue_limit: 20", ", threads: 8",
                       ", threads: 8, backlog: 0", ", rate_limit: 30/s",
                       ", capacity: 40/s, shed_above: 300ms, balance: least_conn"});
    text += sometimes({", halts_after: 10s", ", restarts: false", ", startup: 10min",
                       ", health_check: {deep: true}", ", health_check: {every: 2min}",
                       ", health_check: {restarts: true}", ", software: shared", ", rollout: 5min",
                       ", timeout: 20s", ", data: 1GB, backup: 1h"});
    return text + needs(number);
  }

  Stream draws_;
};

struct WrittenFailure {
  std::string candidate;  // kind and name
  std::string fault;
};

std::vector<WrittenFailure> all_single_failures(const v1::Scenario& scenario) {
  std::vector<WrittenFailure> all = {{"surge people", "busy: people, by: 2x"}};
  const auto add = [&](const std::string& kind, const std::string& name) {
    all.push_back({kind + " " + name, "down: " + name});
    all.push_back({"hang " + name, "by: 5min, slow: " + name});
    all.push_back({"cut off " + name, "cut_off: " + name});
    if (kind != "place") all.push_back({"errors " + name, "failing: " + name});
  };
  for (const char* place : {"a", "b", "c"}) add("place", place);
  for (int number = 0; number < kDrawnComponents; ++number) {
    const std::string name = fmt::format("c{}", number);
    const v1::Component& spec = scenario.components().at(name);
    add("component", name);
    if (spec.has_standby()) add("standby", name + "/standby");
    if (spec.hits() > 0) all.push_back({"empty " + name, "empty: " + name});
    if (spec.replicas().least() > 1 && !spec.in().empty())
      all.push_back({"replica " + name + "/0", "down: " + name + "/1"});
  }
  return all;
}

std::set<std::string> reported_singles(const v1::SearchReport& report) {
  std::set<std::string> reported;
  const auto add = [&](const auto& set) {
    if (set.failures_size() == 1)
      reported.insert(set.failures(0).kind() + " " + set.failures(0).name());
  };
  for (const v1::Finding& finding : report.findings()) {
    add(finding);
    for (const v1::FailureSet& alike : finding.alike()) add(alike);
  }
  return reported;
}

// Twice the threshold of the search, so that chance does not decide.
bool loses_two_minutes(const std::string& text) {
  const v1::RunRecord record = simulate_all(text, 1).at(0);
  return measure(record, "capability", "read", "lost_time") > 120 ||
         measure(record, "capability", "write", "lost_time") > 120;
}

// Only `buy` calls payment, but its failure also stops `browse`.
TEST(SearchCoverage, RunsTheFailuresThatSingleReplicasSpread) {
  for (const char* field : {"ejects: {after: 1, for: 1min}", "crashes_above: 20"}) {
    const v1::Scenario scenario = load(fmt::format(R"(
scenario: spread
components:
  proxy: {{needs: app}}
  app: {{{}, timeout: 30s, needs: [payment: {{only_for: buy}}]}}
  payment: {{replicas: 2}}
capabilities: {{browse: proxy, buy: proxy}}
users: {{people: {{rate: 20/s, uses: [browse, buy]}}}}
)",
                                                   field));
    const Result<v1::SearchReport> report = search(scenario, single_failures(Asserted::findings));
    ASSERT_TRUE(report) << report.error().message;
    const auto stops_browse = [](const v1::Finding& finding) {
      return finding.failures(0).name() == "payment" &&
             std::ranges::count(finding.harm().capabilities(), "browse",
                                &v1::CapabilityHarm::capability) > 0;
    };
    EXPECT_TRUE(std::ranges::any_of(report->findings(), stops_browse)) << field;
  }
}

// An estimate would blame each of them for a third of the requests.
TEST(SearchCoverage, DoesNotEstimateTheErrorsOfAReplicaThatIsEjected) {
  const v1::Scenario scenario = load(R"(
scenario: ejected
types: {service: {replicas: 3, ejects: {after: 1, within: 1min, for: 1min}}}
components: {a: {}, b: {}, c: {}, d: {}}
capabilities: {use-a: a, use-b: b, use-c: c, use-d: d}
users: {people: {rate: 100/s, uses: [use-a, use-b, use-c, use-d]}}
)");
  const Result<v1::SearchReport> report = search(scenario, single_failures(Asserted::findings));
  ASSERT_TRUE(report) << report.error().message;
  for (const std::string& failure : reported_singles(*report))
    EXPECT_FALSE(failure.starts_with("failing replica")) << failure;
}

TEST(SearchCoverage, MissesNoSingleFailureThatARunFinds) {
  const char* count = std::getenv("CHOKEPOINT_DESIGNS");
  const int designs = count == nullptr ? usual_or_further(3, 6) : std::stoi(count);
  int cleared = 0;
  for (int seed = 1, searched = 0; searched < designs; ++seed) {
    ASSERT_LT(seed, 20 * designs) << "too few drawn designs are valid and healthy";
    const std::string text = RandomSystem(static_cast<std::uint64_t>(seed)).draw();
    const LoadResult loaded = load_scenario_text(text, "drawn.yaml");
    if (!loaded.errors.empty() || loses_two_minutes(text)) continue;
    ++searched;
    const Result<v1::SearchReport> report =
        search(loaded.scenario, single_failures(Asserted::findings));
    ASSERT_TRUE(report) << report.error().message << "\n" << text;
    const std::set<std::string> reported = reported_singles(*report);
    for (const WrittenFailure& failure : all_single_failures(loaded.scenario)) {
      if (reported.contains(failure.candidate)) continue;
      ++cleared;
      const std::string failing =
          fmt::format("{}faults: {{one: {{at: 10min, {}{}}}}}\n", text, failure.fault,
                      failure.fault.starts_with("empty") ? "" : ", for: 30min");
      EXPECT_FALSE(loses_two_minutes(failing)) << failing;
    }
  }
  EXPECT_GT(cleared, 5 * designs) << "a search that reports everything misses nothing";
}

}  // namespace
}  // namespace chokepoint::sim
