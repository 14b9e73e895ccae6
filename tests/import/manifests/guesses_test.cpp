// A guess never displaces a fact, and each assumption says which answers it can change.
#include <algorithm>

#include "tests/import/manifests/drafted.h"

namespace chokepoint::import {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

v1::Scenario loaded_draft(const std::string& input) {
  return load_scenario_text(scenario_from({input}), "draft.yaml", {}).scenario;
}

// The subjects whose failure is unconfirmed because of a guess on this topic.
std::set<std::string> guessed(const v1::Scenario& design, v1::Topic topic) {
  std::set<std::string> subjects;
  for (const auto& [name, one] : design.assumptions()) {
    EXPECT_NE(one.topic(), v1::TOPIC_UNSPECIFIED) << one.text();
    EXPECT_EQ(one.question().empty(), one.topic() == v1::TOPIC_REMARK) << one.text();
    if (one.topic() == topic && one.if_wrong() == v1::IF_WRONG_BETTER)
      subjects.insert(one.about().begin(), one.about().end());
  }
  return subjects;
}

// One request, in which chat waits for one instance of writer.
std::string chat_trace(int milliseconds) {
  const std::string times = R"("timestamp": 1760000000000000, "duration": )" +
                            std::to_string(milliseconds * 1000) + R"(, "kind": "SERVER")";
  return R"([{"traceId": "a1", "id": "b1", "name": "post /answer", )" + times +
         R"(, "localEndpoint": {"serviceName": "chat"}},
         {"traceId": "a1", "id": "b2", "parentId": "b1", "name": "post /draft", )" +
         times + R"(, "localEndpoint": {"serviceName": "writer", "ipv4": "10.0.0.7"}}])";
}

TEST(ImportGuesses, CloseNoCircleWithWrittenCalls) {
  const std::string project = R"(
services:
  ledger: {image: ledger, ports: [80]}
  api: {image: api, ports: [81], environment: {LEDGER_URL: 'http://ledger'}}
  audit: {image: audit, environment: {API_URL: 'http://api'}}
  reports: {image: reports, environment: {AUDIT_URL: 'http://audit'}}
  rates: {image: rates})";
  const Drafted draft(project);
  EXPECT_EQ(draft.needs("api"), "ledger");
  EXPECT_EQ(draft.needs("ledger"), "rates?");
  EXPECT_FALSE(draft.says("circle"));
  EXPECT_THAT(guessed(loaded_draft(project), v1::TOPIC_CALLS), ElementsAre("ledger/rates"));
}

TEST(ImportGuesses, CastNoDoubtOnTheCallerOfAGuessThatIsLeftOut) {
  const v1::Scenario design =
      loaded_draft(app("web", 1, "env: [{name: API_URL, value: '${API}'}]") +
                   app("api", 1, env("SHOP_URL", "http://web")));
  EXPECT_THAT(design.components().at("web").needs(), IsEmpty());
  EXPECT_EQ(design.components().at("api").needs_size(), 1);
  EXPECT_THAT(guessed(design, v1::TOPIC_CALLS), IsEmpty());
}

TEST(ImportGuesses, LeaveAWrittenCallAFact) {
  const v1::Scenario design = loaded_draft(R"(
services:
  web: {image: web, ports: [80], depends_on: [db], environment: {DATABASE_URL: '${DATABASE_URL}'}}
  db: {image: postgres})");
  EXPECT_THAT(guessed(design, v1::TOPIC_CALLS), IsEmpty());
  EXPECT_THAT(guessed(design, v1::TOPIC_REPLICAS), IsEmpty());
}

TEST(ImportGuesses, AskAboutPartsThatNoFileDefines) {
  const v1::Scenario design = loaded_draft(R"(
services:
  web:
    image: web
    ports: [80]
    environment: {DATABASE_URL: 'postgres://orders.internal/shop', STOCK_URL: 'http://stock:8080'})");
  EXPECT_THAT(guessed(design, v1::TOPIC_REPLICAS), ElementsAre("orders-internal", "stock"));
}

TEST(ImportGuesses, TakeNoBareWordInAFileForAHost) {
  const Drafted draft(R"(
services:
  web: {image: web, ports: [80], configs: [maps], command: 'serve --db-host=orders'}
  lists: {image: redis}
configs:
  maps:
    content: |
      store = "redis://lists";
      map = "redis://BLOCKED";
      proxy_pass http://backend;
      queue = "amqp://broker:5672";
)");
  EXPECT_EQ(draft.needs("web"), "orders lists broker");
  EXPECT_TRUE(draft.says("not taken for hosts: BLOCKED, backend"));
}

TEST(ImportGuesses, SayOnceThatDiagramsAndTracesStateNoReplicas) {
  for (const std::string& input : {std::string("users -> chat -> writer"), chat_trace(100)}) {
    const v1::Scenario design = loaded_draft(input);
    EXPECT_THAT(guessed(design, v1::TOPIC_REPLICAS), ElementsAre("chat", "writer"));
    const auto says_it = [](const auto& one) {
      return one.second.question().starts_with("Diagrams and traces do not state replicas");
    };
    EXPECT_EQ(std::count_if(design.assumptions().begin(), design.assumptions().end(), says_it), 1);
  }
}

TEST(ImportGuesses, WaitLongerThanTracedRequests) {
  for (const int seconds : {8, 45, 600}) {
    const v1::Scenario design = loaded_draft(chat_trace(seconds * 1000));
    EXPECT_GT(design.users().at("everyone").patience(), 1.5 * seconds);
    EXPECT_GT(design.components().at("chat").timeout(), 1.5 * seconds);
  }
  const v1::Scenario quick = loaded_draft(chat_trace(100));
  EXPECT_EQ(quick.users().at("everyone").patience(), 10);
  EXPECT_EQ(quick.components().at("chat").timeout(), 30);
}

TEST(ImportGuesses, TakeNoEndpointOfACloudForAComponent) {
  const auto needs = [](const std::string& name, const std::string& address) {
    return Drafted(app("web", 1, env(name, address))).needs("web");
  };
  EXPECT_EQ(needs("S3_ENDPOINT_URL", "https://s3.eu-west-2.amazonaws.com/"), "");
  EXPECT_EQ(needs("SQS_ENDPOINT", "https://sqs.us-gov-west-1.amazonaws.com"), "");
  EXPECT_NE(needs("SQS_URL", "https://sqs.eu-west-2.amazonaws.com/123/orders"), "");
  EXPECT_NE(needs("DB_HOST", "shop.c1x.eu-west-2.rds.amazonaws.com"), "");
}

}  // namespace
}  // namespace chokepoint::import
