// With a share p of lost answers and n retries, a call is executed for the (k+1)th time with the
// probability p^k. So its duplicates D have E[D] = sum p^k and E[D^2] = sum (2k - 1) p^k, k = 1..n.
#include <fmt/format.h>
#include <gmock/gmock.h>

#include <cmath>
#include <string>
#include <string_view>

#include "analysis/judge/judgement.h"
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
capabilities: {{buy: {{needs: web, slo: {{rto: 10min}}}}}}
users: {{people: {{rate: 50/s, uses: buy, {}}}}}
faults: {{lost: {{at: 1min, for: {}, with: response_loss, {}}}}}
)",
                            need, payment, users, length, fault));
  }
};

double duplicates_in(const v1::RunRecord& record) {
  return measure(record, "component", "payment", "duplicates").value_or(-1);
}

// Requests are a Poisson process, so the variance of the sum is requests * E[D^2].
void expect_duplicates(const LossyShop& shop, double p, int n, bool is_exact = true) {
  constexpr double kRequests = 50 * 600;
  constexpr double kErrorOfLeap = .02;  // see kForShare in sim/traffic/leaps.cpp
  double mean = 0;
  double square = 0;
  for (int k = 1; k <= n; ++k) {
    mean += std::pow(p, k);
    square += ((2 * k) - 1) * std::pow(p, k);
  }
  const double error =
      std::hypot(std::sqrt(kRequests * square), is_exact ? 0 : kErrorOfLeap * kRequests * mean);
  EXPECT_NEAR(duplicates_in(run(shop.design(), {.exact = is_exact})), kRequests * mean, 4 * error);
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
  expect_duplicates(
      {.need = "retries: {attempts: 1, idempotency_key: true}", .users = "retries: 1"}, .3 * .3, 1);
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

TEST(LostAnswers, DoNoHarmWithAKey) {
  EXPECT_EQ(judgement_of_shop({.need = "retries: {attempts: 5, idempotency_key: true}"}).answer(),
            v1::ANSWER_HOLDS);
}

TEST(LostAnswers, DoNoHarmToAnIdempotentComponent) {
  EXPECT_EQ(judgement_of_shop({.need = "retries: 5", .payment = "idempotent: true"}).answer(),
            v1::ANSWER_HOLDS);
}

}  // namespace
}  // namespace chokepoint::sim
