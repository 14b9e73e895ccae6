#include "cli/files/stored_results.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/game_days.pb.h"
#include "chokepoint/v1/search.pb.h"
#include "scenarios/model/result_kinds.h"
#include "scenarios/upgrade/results/release_steps.h"

namespace chokepoint::cli {
namespace {

template <class Message>
Message migrated(const std::string& json) {
  const auto results = stored_results(json, "result.json");
  const Message* message = results ? results->at(0).template as<Message>() : nullptr;
  EXPECT_NE(message, nullptr) << json;
  return message != nullptr ? *message : Message();
}

TEST(StoredResults, EachKindIsReadAsItsMessage) {
  for (const ResultKind& kind : result_kinds()) {
    const auto results = stored_results(R"({"kind":")" + std::string(kind.name) + "\"}", "a");
    ASSERT_TRUE(results) << kind.name;
    const auto& message = results->at(0).message;
    EXPECT_EQ(message ? message->GetDescriptor()->name() : "", kind.message);
  }
}

TEST(StoredResults, AStatedKindOutweighsTheKeys) {
  EXPECT_EQ(stored_results(R"({"kind":"year","fingerprint":"f"})", "a")->at(0).kind, "year");
  EXPECT_FALSE(upgrade::is_result(R"({"kind":"Deployment","apiVersion":"apps/v1"})"));
  EXPECT_FALSE(upgrade::is_result(R"({"scenario":"shop","designs":["base"]})"));
}

TEST(StoredResults, BadInputNamesItsFile) {
  for (const char* json : {"", "7", "[7]", "{}", R"({"kind":7})", R"({"kind":"run","events":7})"}) {
    const auto results = stored_results(json, "bad.json");
    ASSERT_FALSE(results) << json;
    EXPECT_THAT(results.error().message, ::testing::StartsWith("bad.json "));
  }
  EXPECT_THAT(stored_results(R"({"kind":"run",})", "a").error().message,
              ::testing::EndsWith("is not valid JSON"));
  EXPECT_EQ(stored_results(R"({"kind":"run","format_version":99})", "a").error().code,
            Code::conflict);
}

TEST(StoredResults, TheStoredVersionChoosesTheSteps) {
  const auto data_of = [](const std::string& head) {
    const std::string rest = R"("fingerprint":"f","judgement":{},
        "events":[{"kind":"EVENT_KIND_COMPONENT","text":"its data is destroyed"}]})";
    return migrated<v1::RunRecord>("{" + head + rest).events(0).data();
  };
  EXPECT_EQ(data_of(R"("version":"0.2.0",)"), v1::DATA_EVENT_DESTROYED);
  EXPECT_EQ(data_of(R"("version":"0.7.0",)"), v1::DATA_EVENT_DESTROYED);
  EXPECT_EQ(data_of(""), v1::DATA_EVENT_DESTROYED);
  EXPECT_EQ(data_of(R"("version":"0.8.0",)"), v1::DATA_EVENT_UNSPECIFIED);
  EXPECT_EQ(data_of(R"("version":"0.10.0",)"), v1::DATA_EVENT_UNSPECIFIED);
}

TEST(StoredResults, ARunOf01GetsTheIntervalsOfItsFaults) {
  const auto run = migrated<v1::RunRecord>(R"({"fingerprint":"f","horizon_s":90,"injections":[
      {"at_s":10,"target":"a","fault":"short"},{"at_s":20,"target":"b","fault":"lasting"},
      {"at_s":30,"target":"a","is_reverted":true}]})");
  EXPECT_EQ(run.injections(2).fault(), "short");
  ASSERT_EQ(run.intervals_size(), 2);
  EXPECT_EQ(run.intervals(0).to_s(), 90);
  EXPECT_EQ(run.intervals(1).from_s(), 10);
  EXPECT_EQ(run.intervals(1).to_s(), 30);
}

TEST(StoredResults, AGameDayGetsItsFaultsAndStepsWhicheverControllerWroteIt) {
  const auto shown = migrated<v1::ShowReply>(R"({
      "plan":{"work":[{"action":"{rebuild: book, in: [b]}"}],"bands":[{"measure":"late_time"}],
              "objectives":[{"name":"rto of buy","measure":"longest_outage"}]},
      "record":{"version":"0.9.0","game_day":{},"injections":[{"fault":"crash"},{"fault":"crash"}],
                "events":[{"kind":"EVENT_KIND_FAULT","text":"001 on a: not injected, busy"}]}})");
  EXPECT_THAT(shown.record().game_day().faults(), ::testing::ElementsAre("crash"));
  EXPECT_EQ(shown.record().events(0).injection().agent(), "a");
  EXPECT_EQ(shown.record().events(0).injection().step(), v1::INJECTION_STEP_REFUSED);
  EXPECT_EQ(shown.plan().work(0).rebuilds(), "book");
  EXPECT_TRUE(shown.plan().bands().empty());
  EXPECT_TRUE(shown.plan().objectives(0).is_at_risk());
}

TEST(StoredResults, AnRpoOf03IsAtRiskUnlessOnlyBriefDelaysWerePlayed) {
  const auto is_at_risk = [](const std::string& fault) {
    const std::string plan = R"({"kind":"plan","objectives":[{"name":"rpo of a","measure":"m"}],
        "injections":[{"fault":"{duration: 9s, )";
    return migrated<v1::GameDayPlan>(plan + fault + "}\"}]}").objectives(0).is_at_risk();
  };
  EXPECT_TRUE(is_at_risk("process_pause: {process: db}"));
  EXPECT_TRUE(is_at_risk("service_delay: {service: db, delay: 2s}"));
  EXPECT_FALSE(is_at_risk("service_delay: {service: db, delay: 200ms}"));
}

TEST(StoredResults, AnAbortedNoteOf03GetsItsGuard) {
  v1::GameDayNote note;
  note.mutable_state()->set_state(v1::GAME_DAY_STATE_ABORTED);
  note.mutable_state()->mutable_prediction()->set_result(v1::GameDayVerdict::RESULT_MISSED);
  note.mutable_state()->mutable_prediction()->add_reasons("buy is down");
  v1::GameDayNote judged = note;
  judged.mutable_state()->mutable_judgement();
  upgrade::migrate(note);
  upgrade::migrate(judged);
  EXPECT_EQ(note.state().guard().text(), "buy is down");
  EXPECT_FALSE(judged.state().has_guard());
}

TEST(StoredResults, ReviewsAndTablesGetWhatPagesRead) {
  const auto review = migrated<v1::SearchReport>(
      R"([{"candidates":[],"findings":[{"id":"single:db"}],"conditions":[{"text":"db starts"}]}])");
  EXPECT_EQ(review.findings(0).kind(), "single");
  EXPECT_EQ(review.findings(0).subject(), "db");
  EXPECT_THAT(review.condition_lines(), ::testing::ElementsAre("db starts"));
  EXPECT_TRUE(review.has_overview());
  EXPECT_THAT(migrated<v1::DesignTable>(R"({"designs":[],"days":[{},{}]})").day_order(),
              ::testing::ElementsAre(0, 1));
}

}  // namespace
}  // namespace chokepoint::cli
