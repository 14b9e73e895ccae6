#include <gmock/gmock.h>

#include <algorithm>
#include <string>
#include <vector>

#include "tests/import/imported.h"

namespace chokepoint::import {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr const char* kSeenPayments = R"({"topology": "staging", "watched_s": 10,
  "journeys": [{"name": "balance", "entry": "api", "requests": 60}, {"name": "pay", "entry": "api", "requests": 60}],
  "components": [
    {"name": "api", "replicas": [{"agent": "a", "place": "zone-a"}, {"agent": "b", "place": "zone-b"}]},
    {"name": "pgbouncer", "product": "pgbouncer", "replicas": [{"agent": "a", "place": "zone-a"}, {"agent": "b", "place": "zone-b"}]},
    {"name": "patroni", "product": "patroni", "replicas": [{"agent": "a", "place": "zone-a"}, {"agent": "b", "place": "zone-b"}]},
    {"name": "postgres", "product": "postgres", "is_cluster": true, "replicas": [{"agent": "b", "place": "zone-b"}, {"agent": "a", "place": "zone-a"}]},
    {"name": "etcd", "product": "etcd", "replicas": [{"agent": "c", "place": "zone-c"}]},
    {"name": "rabbitmq", "product": "rabbitmq", "replicas": [{"agent": "c", "place": "zone-c"}]},
    {"name": "mailer", "replicas": [{"agent": "c", "place": "zone-c"}]},
    {"name": "search", "replicas": [{"agent": "c", "place": "zone-c"}]},
    {"name": "stub", "product": "dns", "replicas": [{"agent": "a", "place": "zone-a"}]},
    {"name": "acquirer", "address": "192.0.2.1:443"}],
  "calls": [
    {"caller": "api", "callee": "pgbouncer", "journeys": ["balance", "pay"], "is_local": true},
    {"caller": "api", "callee": "acquirer", "journeys": ["pay"]},
    {"caller": "api", "callee": "stub", "journeys": ["pay"]},
    {"caller": "api", "callee": "rabbitmq", "journeys": ["pay"]},
    {"caller": "api", "callee": "search"},
    {"caller": "mailer", "callee": "rabbitmq", "journeys": ["pay"]},
    {"caller": "patroni", "callee": "etcd"}, {"caller": "patroni", "callee": "postgres"},
    {"caller": "pgbouncer", "callee": "postgres", "journeys": ["balance", "pay"]}]})";

std::string seen_value(const Draft& draft, const std::vector<std::string>& path) {
  const auto entry = std::ranges::find(draft.entries, path, &Entry::path);
  return entry == draft.entries.end() ? "none" : entry->value + " # " + entry->origin;
}

TEST(SeenSystem, HasJourneysSidecarsConsumersAndAStandby) {
  const Draft draft = draft_from({kSeenPayments});
  const auto need = [&](const char* caller, const char* callee) {
    return seen_value(draft, {"components", caller, "needs", callee});
  };
  EXPECT_EQ(need("api", "pgbouncer"), "{locality: same_host} # seen");
  EXPECT_EQ(need("api", "acquirer"), "{only_for: [pay]} # seen");
  EXPECT_EQ(need("rabbitmq", "mailer"), "{} # seen");
  EXPECT_EQ(need("mailer", "rabbitmq"), "none");
  EXPECT_EQ(seen_value(draft, {"components", "postgres", "in"}), "zone-b # seen");
  EXPECT_EQ(seen_value(draft, {"components", "postgres", "standby"}),
            "{in: zone-a, automatic: true} # seen");
  EXPECT_EQ(seen_value(draft, {"components", "stub", "ttl"}), "0s # seen");
  EXPECT_THAT(scenario_from({kSeenPayments}), HasSubstr("192.0.2.1:443"));
}

TEST(SeenSystem, KeepsTheTelemetryThatRequestsCall) {
  const Draft draft = draft_from({R"({"topology": "staging", "watched_s": 10,
    "journeys": [{"name": "pay", "entry": "api", "requests": 60}],
    "components": [{"name": "api", "replicas": [{"agent": "a"}]},
      {"name": "prometheus-pushgateway", "product": "otelcol", "replicas": [{"agent": "a"}]},
      {"name": "jaeger", "product": "otelcol", "replicas": [{"agent": "a"}]}],
    "calls": [{"caller": "api", "callee": "prometheus-pushgateway", "journeys": ["pay"]},
      {"caller": "api", "callee": "jaeger"}]})"});
  EXPECT_EQ(seen_value(draft, {"components", "api", "needs", "prometheus-pushgateway"}),
            "{} # seen");
  EXPECT_EQ(seen_value(draft, {"components", "api", "needs", "jaeger"}), "none");
}

TEST(SeenSystem, AsksAboutWhatWasNotSeen) {
  const Draft draft = draft_from({kSeenPayments});
  EXPECT_EQ(seen_value(draft, {"components", "postgres", "needs", "etcd"}),
            "{share: 51%} # assumed");
  const std::string text = text_of(draft.entries);
  EXPECT_THAT(text, HasSubstr("Does postgres -> etcd matter to users?"));
  EXPECT_THAT(text, HasSubstr("Do some requests need api -> search?"));
  EXPECT_THAT(text, HasSubstr("Can each replica of api, pgbouncer serve for the others?"));
  EXPECT_THAT(text, Not(HasSubstr("# traces")));
}

TEST(SeenSystem, IsRefusedIfItIsDamagedOrNewer) {
  const auto refusal = [](const std::string& more) {
    const Result<Facts> facts =
        facts_in({R"({"topology": "staging", "watched_s": 1, )" + more + "}"});
    return facts ? "" : facts.error().message;
  };
  EXPECT_THAT(refusal(R"("calls": [{"caller": "a", "callee": "b"}])"),
              HasSubstr("'a' is not among"));
  EXPECT_THAT(refusal(R"("components": 7)"), HasSubstr("damaged"));
  EXPECT_THAT(refusal(R"("format_version": 99)"), HasSubstr("99"));
}

}  // namespace
}  // namespace chokepoint::import
