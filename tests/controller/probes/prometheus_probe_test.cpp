#include <gmock/gmock.h>

#include "tests/controller/probes/page_server.h"
#include "tests/controller/probes/plain_server.h"
#include "tests/controller/probes/probe_text.h"

namespace chokepoint::controller {
namespace {

// A Prometheus that gives the one value that a test wants.
class PrometheusProbe : public testing::Test {
 protected:
  PrometheusProbe() {
    pages_.server().Get("/prom/api/v1/query", [this](const auto& request, auto& response) {
      query_ = request.get_param_value("query");
      response.status = status_;
      response.set_content(json_, "application/json");
    });
    url_ = "http://" + pages_.begin() + "/prom/";
  }

  Answer ask(const std::string& bounds) {
    return answer_to(
        {"{prometheus: {url: \"" + url_ + "\", query: 'up{job=\"a b\"} + 1', " + bounds + "}}"});
  }
  // The series have the instances a, b, c.
  void give_all(const std::vector<std::string>& values) {
    json_ = R"({"status":"success","data":{"resultType":"vector","result":[)";
    for (std::size_t i = 0; i < values.size(); ++i) {
      json_ += std::string(i == 0 ? "" : ",") + R"({"metric":{"instance":")" + "abc"[i] +
               R"("},"value":[1780000000.1,")" + values[i] + R"("]})";
    }
    json_ += "]}}";
  }
  void give(const std::string& value) { give_all({value}); }

  std::string json_;
  std::string query_;
  int status_ = 200;
  Pages<httplib::Server> pages_;
  std::string url_;
};

TEST_F(PrometheusProbe, HoldsAValueAgainstItsBounds) {
  give("0.98");
  EXPECT_TRUE(ask("at_least: 0.98").is_good);
  EXPECT_TRUE(ask("at_most: 0.98").is_good);
  EXPECT_TRUE(ask("at_least: 0, at_most: 1").is_good);
  EXPECT_EQ(ask("at_least: 0.99").text, "0.98, less than 0.99");
  EXPECT_EQ(ask("at_most: 0.5").text, "0.98, more than 0.5");
  EXPECT_EQ(ask("at_least: 2, at_most: 3").text, "0.98, less than 2");
}

TEST_F(PrometheusProbe, SaysTheValue) {
  give("12.5");
  EXPECT_THAT(ask("at_least: 1").text, testing::StartsWith("12.5 after "));
}

TEST_F(PrometheusProbe, AsksTheQueryToTheLetter) {
  give("1");
  EXPECT_TRUE(ask("at_least: 1").is_good);
  EXPECT_EQ(query_, "up{job=\"a b\"} + 1");
}

TEST_F(PrometheusProbe, KnowsInfinityAndWhatIsNoNumber) {
  give("+Inf");
  EXPECT_TRUE(ask("at_least: 1").is_good);
  EXPECT_FALSE(ask("at_most: 1").is_good);
  give("-Inf");
  EXPECT_TRUE(ask("at_most: 1").is_good);
  give("NaN");
  EXPECT_EQ(ask("at_least: 0, at_most: 1").text, "the value is not a number");
}

TEST_F(PrometheusProbe, HoldsEverySeriesAgainstItsBounds) {
  give_all({"1", "0", "0"});
  EXPECT_EQ(ask("at_least: 1").text,
            R"(2 of 3 series fail, such as {instance="b"}: 0, less than 1)");
  give_all({"NaN", "0", "9"});
  EXPECT_FALSE(ask("at_most: 1").is_good);
  give_all({"1", "1", "NaN"});
  EXPECT_FALSE(ask("at_least: 1").is_good);
  give_all({"1", "1", "1"});
  EXPECT_THAT(ask("at_least: 1").text, testing::StartsWith("3 series after "));
}

TEST_F(PrometheusProbe, PassesWithoutDataOnlyBelowAnUpperBoundOrAsConfigured) {
  for (const std::vector<std::string>& values : {std::vector<std::string>(), {"NaN"}}) {
    give_all(values);
    EXPECT_FALSE(ask("at_least: 1").is_good);
    EXPECT_FALSE(ask("at_most: 1, no_data: fail").is_good);
    const Answer by_default = ask("at_most: 1");
    EXPECT_TRUE(by_default.is_good && by_default.is_assumed);
    const Answer configured = ask("at_least: 1, no_data: pass");
    EXPECT_TRUE(configured.is_good && !configured.is_assumed);
  }
}

TEST_F(PrometheusProbe, ShowsNoHeaderThatTheServerRepeats) {
  status_ = 401;
  json_ = R"({"status":"error","error":"bad token s3cret-token"})";
  EXPECT_EQ(ask("at_least: 1, headers: {authorization: Bearer s3cret-token}").text,
            "status 401: prometheus says: bad token ***");
}

TEST_F(PrometheusProbe, SaysWhatPrometheusSays) {
  status_ = 400;
  json_ = R"({"status":"error","errorType":"bad_data","error":"parse error: unclosed"})";
  EXPECT_EQ(ask("at_least: 1").text, "status 400: prometheus says: parse error: unclosed");
}

TEST_F(PrometheusProbe, IsBadForAnotherStatusWhateverItHolds) {
  status_ = 502;
  give("1");
  EXPECT_FALSE(ask("at_least: 1").is_good);
}

TEST_F(PrometheusProbe, DoesNotBelieveAnAnswerThatIsCut) {
  give("1");
  json_.append(std::size_t{2} << 20U, ' ');
  EXPECT_EQ(ask("at_least: 1").text, "the answer is longer than a MiB");
}

TEST(PrometheusProbeOfStrangers, DoesNotWaitForTheSilent) {
  const PlainServer server(saying_nothing());
  const Answer answer =
      answer_to({"{prometheus: {url: \"" + server.url() + "\", query: up, at_least: 1}}", 0.2});
  EXPECT_EQ(answer.text, "no answer within 200 ms");
  expect_waited_for(answer, 0.2);
}

TEST_F(PrometheusProbe, BreaksAnInvariantOnlyWithAValue) {
  give_all({"NaN", "0"});
  EXPECT_FALSE(ask("at_least: 1").is_missing);
  give("NaN");
  EXPECT_TRUE(ask("at_least: 1").is_missing);
  give_all({});
  EXPECT_TRUE(ask("at_least: 1").is_missing);
  EXPECT_FALSE(ask("at_least: 1, no_data: fail").is_missing);
  give("1");
  json_.insert(1, R"("isPartial":true,)");
  EXPECT_TRUE(ask("at_least: 1").is_missing);
  json_ = "<h1>Maintenance</h1>";
  EXPECT_TRUE(ask("at_least: 1").is_missing);
}

}  // namespace
}  // namespace chokepoint::controller
