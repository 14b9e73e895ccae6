// With a share p of lost answers and n retries, a call is executed for the (k+1)th time with the
// probability p^k. So it is a duplicate with the probability p, and its extra executions X have
// E[X] = sum p^k and E[X^2] = sum (2k - 1) p^k, k = 1..n.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <cmath>
#include <string>
#include <string_view>
#include <utility>

#include "analysis/judge/judgement.h"
#include "scenarios/model/duplicates.h"
#include "tests/sim/simulate.h"

namespace chokepoint::sim {
namespace {

struct LossyShop {
  std::string_view need = "retries: 2";
  std::string_view fault = "failing: payment, share: 30%";
  std::string_view payment = "";
  std::string_view users = "";
  std::string_view length = "10min";

  v1::Scenario design() const {
    return load(fmt::format(R"(
scenario: shop
horizon: 15min
components: {{web: {{needs: {{payment: {{{}}}}}}}, payment: {{{}}}}}
capabilities: {{buy: {{needs: web, slo: {{target: 99.9%, rto: 10min}}}}}}
users: {{people: {{rate: 50/s, uses: buy, {}}}}}
faults: {{lost: {{at: 1min, for: {}, with: response_loss, {}}}}}
)",
                            need, payment, users, length, fault));
  }
};

// Requests are a Poisson process, so the variance of a sum over them is requests * E[X^2].
void expect_sum_over_requests(double observed, double mean, double square, bool is_exact) {
  constexpr double kRequests = 50 * 600;
  constexpr double kErrorOfLeap = .02;  // see kForShare in sim/traffic/leaps.cpp
  const double error =
      std::hypot(std::sqrt(kRequests * square), is_exact ? 0 : kErrorOfLeap * kRequests * mean);
  EXPECT_NEAR(observed, kRequests * mean, 4 * error);
}

double of_payment(const v1::RunRecord& record, std::string_view name) {
  return measure(record, "component", "payment", name).value_or(-1);
}

void expect_duplicates(const LossyShop& shop, double p, int n, bool is_exact = true) {
  const v1::RunRecord record = run(shop.design(), {.exact = is_exact});
  double mean = 0;
  double square = 0;
  for (int k = 1; k <= n; ++k) {
    mean += std::pow(p, k);
    square += ((2 * k) - 1) * std::pow(p, k);
  }
  const double requests = measure(record, "users", "people", "requested").value_or(0);
  expect_sum_over_requests(of_payment(record, "served") - requests, mean, square, is_exact);
  expect_sum_over_requests(of_payment(record, "duplicates"), p, p, is_exact);
}

TEST(LostAnswers, MakeAGeometricNumberOfDuplicates) { expect_duplicates({}, .3, 2); }

TEST(LostAnswers, CountInSkippedTime) { expect_duplicates({}, .3, 2, false); }

TEST(LostAnswers, OfOneNeedCountAtItsCallee) {
  expect_duplicates({.need = "retries: 5", .fault = "failing: web/payment, share: 60%"}, .6, 5);
}

TEST(LostAnswers, CountBehindAPool) {
  expect_duplicates(
      {.need = "retries: {attempts: 2, next_replica: true}, pool: 20", .payment = "replicas: 3"},
      .3, 2);
}

// A user tries again only after both attempts of web have lost their answers.
TEST(LostAnswers, AKeyDoesNotCoverTheRetriesOfUsers) {
  const LossyShop shop{.need = "retries: {attempts: 1, idempotency_key: true}",
                       .users = "retries: 1"};
  expect_sum_over_requests(of_payment(run(shop.design(), {.exact = true}), "duplicates"), .3 * .3,
                           .3 * .3, true);
}

v1::Judgement judgement_of_shop(const LossyShop& shop) {
  const v1::Scenario design = shop.design();
  return judgement_of(design, run(design, {}), {});
}

TEST(LostAnswers, FailTheVerdictWithoutAKey) {
  const v1::Judgement judgement = judgement_of_shop({});
  EXPECT_EQ(judgement.answer(), v1::ANSWER_FAILS);
  EXPECT_THAT(judgement.reason(), testing::HasSubstr("duplicate execution"));
  EXPECT_GT(judgement.ledger().duplicated_writes(), 0U);
}

TEST(LostAnswers, FailItAlsoIfAllRetriesComeAfterTheFault) {
  EXPECT_EQ(judgement_of_shop(
                {.need = "", .users = "retries: {attempts: 1, backoff: 50s}", .length = "5s"})
                .answer(),
            v1::ANSWER_FAILS);
}

// About 108 are expected, and a window of a leap seldom has one.
TEST(LostAnswers, FailItAlsoIfTheyAreRare) {
  v1::Scenario design =
      LossyShop{.fault = "failing: payment, share: 0.01%", .length = "6h"}.design();
  design.set_horizon(7 * 3600);
  EXPECT_EQ(judgement_of(design, run(design, {}), {}).answer(), v1::ANSWER_FAILS);
}

// The first vendor gets all calls, and each retry goes to the second one.
TEST(LostAnswers, MakeDuplicatesAtASecondVendorDespiteAKey) {
  const v1::Scenario design = load(R"(
scenario: shop
horizon: 15min
components:
  web: {needs: {payment: {retries: {attempts: 1, next_replica: true, idempotency_key: true}}}}
  payment: {one_of: [first, second], health_check: {disabled: true}}
  first: {type: external}
  second: {type: external}
capabilities: {buy: web}
users: {people: {rate: 50/s, uses: buy}}
faults: {lost: {at: 1min, for: 10min, with: response_loss, failing: first, share: 30%}}
)");
  expect_sum_over_requests(of_payment(run(design, {.exact = true}), "duplicates"), .3, .3, true);
}

TEST(LostAnswers, DoNoHarmWithAKey) {
  EXPECT_EQ(judgement_of_shop({.need = "retries: {attempts: 5, idempotency_key: true}"}).answer(),
            v1::ANSWER_HOLDS);
}

TEST(LostAnswers, DoNoHarmToAnIdempotentComponent) {
  EXPECT_EQ(judgement_of_shop({.need = "retries: 5", .payment = "idempotent: true"}).answer(),
            v1::ANSWER_HOLDS);
}

// For a minute, each of 10 payments a second takes 2 s, and so misses its timeout.
double duplicates_when_slow(std::string_view need, std::string_view payment,
                            std::string_view users = "") {
  const v1::Scenario design = load(fmt::format(R"(
scenario: shop
horizon: 5min
components:
  web: {{needs: {{payment: {{timeout: 1s, {}}}}}}}
  payment: {{takes: between 99ms and 101ms, {}}}
capabilities: {{buy: {{needs: web, slo: {{target: 99.9%, rto: 5min}}}}}}
users: {{people: {{rate: 10/s, uses: buy, {}}}}}
faults: {{late: {{at: 1min, for: 1min, slow: payment, by: 20x}}}}
)",
                                               need, payment, users));
  const v1::RunRecord record = *run_forked({{.scenario = design}}, 1).front();
  const double found = measure(record, "component", "payment", "duplicates").value_or(0);
  EXPECT_EQ(judgement_of(design, record, {}).answer(),
            found > 0 ? v1::ANSWER_FAILS : v1::ANSWER_HOLDS);
  return found;
}

constexpr double kSlowPayments = 600;
constexpr double kChanceOfSlowPayments = 100;  // four standard deviations

TEST(LateAnswers, MakeDuplicatesWhereTheDesignForbidsThem) {
  for (const auto& [need, payment] : {std::pair("retries: 2", "idempotent: false"),
                                      {"hedge: {after: 500ms}", "idempotent: false"},
                                      {"retries: {attempts: 2, idempotency_key: false}", ""}})
    EXPECT_NEAR(duplicates_when_slow(need, payment), kSlowPayments, kChanceOfSlowPayments) << need;
}

TEST(LateAnswers, MakeDuplicatesIfOnlyUsersLackAKey) {
  EXPECT_NEAR(
      duplicates_when_slow("retries: {attempts: 1, idempotency_key: true}", "", "retries: 1"),
      kSlowPayments, kChanceOfSlowPayments);
}

TEST(LateAnswers, CountOnlyAtVendorsWhereTheCallerHasAKeyForAllItsCalls) {
  const auto with_key = [](const std::string& key) {
    return load(
        "scenario: shop\ncapabilities: {buy: web}\ncomponents:\n  catalog: {}\n"
        "  payment: {type: external}\n"
        "  web: {needs: [catalog, payment], retries: {attempts: 2, idempotency_key: " +
        key + "}}\n");
  };
  EXPECT_TRUE(must_run_calls_once(with_key("false"), "catalog"));
  EXPECT_FALSE(must_run_calls_once(with_key("true"), "catalog"));
  EXPECT_TRUE(must_run_calls_once(with_key("true"), "payment"));
}

TEST(LateAnswers, MakeNoneOtherwise) {
  EXPECT_EQ(duplicates_when_slow("retries: 2", ""), 0);
  EXPECT_EQ(duplicates_when_slow("calls: 3x, parallel: true", "idempotent: false"), 0);
  EXPECT_EQ(
      duplicates_when_slow("hedge: {after: 500ms}, retries: {attempts: 2, idempotency_key: true}",
                           "idempotent: false"),
      0);
}

}  // namespace
}  // namespace chokepoint::sim
