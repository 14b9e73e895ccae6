#include "controller/probes/prometheus_answer.h"

#include <gtest/gtest.h>

#include <string>

namespace chokepoint::controller {
namespace {

std::string success(const std::string& data) {
  return R"({"status":"success","data":)" + data + "}";
}

TEST(PrometheusAnswer, HasAllSeriesInOrderOfTheirLabelsOrAScalar) {
  const auto vector = series_values(success(
      R"({"resultType":"vector","result":[{"metric":{"__name__":"up","job":"b"},"value":[1,"2.5e3"]},)"
      R"({"metric":{"job":"a","zone":"1"},"value":[1,"3"]}]})"));
  ASSERT_TRUE(vector) << vector.error().message;
  ASSERT_EQ(vector->size(), 2);
  EXPECT_EQ(vector->front().labels, R"({job="a", zone="1"})");
  EXPECT_EQ(vector->front().value, 3);
  EXPECT_EQ(vector->back().value, 2500);
  const auto scalar = series_values(success(R"({"resultType":"scalar","result":[1,"-7"]})"));
  ASSERT_TRUE(scalar) << scalar.error().message;
  EXPECT_EQ(scalar->at(0).value, -7);
}

TEST(PrometheusAnswer, IsUnreadableWithAWarningOtherThanAHint) {
  const auto with_warning = [](const std::string& text) {
    return series_values(
        success(R"({"resultType":"scalar","result":[1,"0"]},"warnings":[")" + text + "\"]"));
  };
  EXPECT_FALSE(with_warning("remote_read: connection refused"));
  EXPECT_TRUE(with_warning("PromQL info: metric might not be a counter"));
}

TEST(PrometheusAnswer, TellsNothingFromFailure) {
  const auto nothing = series_values(success(R"({"resultType":"vector","result":[]})"));
  ASSERT_TRUE(nothing);
  EXPECT_TRUE(nothing->empty());
  const auto failed = series_values(R"({"status":"error","error":"timed\nout"})");
  ASSERT_FALSE(failed);
  EXPECT_EQ(failed.error().code, Code::unavailable);
  EXPECT_EQ(failed.error().message, "prometheus says: timed out");
}

TEST(PrometheusAnswer, RefusesRangesAndTexts) {
  const auto matrix = series_values(
      success(R"({"resultType":"matrix","result":[{"metric":{},"values":[[1,"2"]]}]})"));
  ASSERT_FALSE(matrix);
  EXPECT_EQ(matrix.error().message, "the query gives a matrix, not one value for each series");
  EXPECT_FALSE(series_values(success(R"({"resultType":"string","result":[1,"2"]})")));
}

TEST(PrometheusAnswer, RefusesEverythingElse) {
  const std::string deep(1000000, '[');
  for (const std::string& text :
       {std::string(),
        std::string("{"),
        std::string("null"),
        std::string("[]"),
        deep,
        std::string("<html>"),
        std::string(R"({"status":1})"),
        success("null"),
        success("[]"),
        success(R"({"resultType":"vector"})"),
        success(R"({"resultType":"vector","result":{}})"),
        success(R"({"result":[{"value":[1,"2"]}]})"),
        success(R"({"resultType":"vector","result":[1]})"),
        success(R"({"resultType":"vector","result":[{"value":[1]}]})"),
        success(R"({"resultType":"vector","result":[{"value":[1,2]}]})"),
        success(R"({"resultType":"vector","result":[{"value":[1,""]}]})"),
        success(R"({"resultType":"vector","result":[{"value":[1,"+"]}]})"),
        success(R"({"resultType":"vector","result":[{"value":[1,"++1"]}]})"),
        success(R"({"resultType":"vector","result":[{"value":[1,"1 "]}]})"),
        success(R"({"resultType":"vector","result":[{"value":[1,"1e999"]}]})"),
        success(R"({"resultType":"vector","result":[{"value":[1,"0x10"]}]})"),
        success(R"({"resultType":"scalar","result":["1"]})")}) {
    const auto value = series_values(text);
    EXPECT_FALSE(value) << text.substr(0, 100);
  }
}

}  // namespace
}  // namespace chokepoint::controller
