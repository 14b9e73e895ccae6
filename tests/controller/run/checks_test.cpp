#include "controller/run/checks.h"

#include <gtest/gtest.h>

#include <chrono>
#include <memory>
#include <thread>

#include "controller/probes/deadline.h"
#include "tests/patience.h"

namespace chokepoint::controller {
namespace {

class FixedAsker final : public Asker {
 public:
  explicit FixedAsker(Answer answer) : answer_(std::move(answer)) {}
  Answer ask() override { return answer_; }

 private:
  Answer answer_;
};

// The result of an invariant that gives only this answer, also after the recovery.
v1::Answer invariant_result(const Answer& answer) {
  v1::Guards guards;
  v1::Probe& probe = (*guards.mutable_checks())["ledger"];
  probe.set_invariant(true);
  probe.set_every(0.01);
  probe.set_timeout(1);
  probe.set_failures(1);
  Askers askers;
  askers["ledger"] = std::make_unique<FixedAsker>(answer);
  Checks checks(guards, std::move(askers));
  checks.arm();
  const Deadline patience(kHangSeconds);
  while (!checks.has_final_results() && checks.results().front().text().empty() &&
         !patience.is_over())
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  return checks.results().front().answer();
}

TEST(Invariant, NeitherHoldsNorBreaksWithoutAReading) {
  EXPECT_EQ(invariant_result({.is_good = true, .text = "0"}), v1::ANSWER_HOLDS);
  EXPECT_EQ(invariant_result({.text = "exit code 1"}), v1::ANSWER_FAILS);
  EXPECT_EQ(invariant_result({.text = "status 500", .is_missing = true}), v1::ANSWER_UNKNOWN);
  EXPECT_EQ(invariant_result({.is_good = true, .text = "0 series", .is_assumed = true}),
            v1::ANSWER_UNKNOWN);
}

}  // namespace
}  // namespace chokepoint::controller
