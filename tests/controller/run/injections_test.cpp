#include "controller/run/injections.h"

#include <gtest/gtest.h>

#include "tests/controller/run/two_faults.h"

namespace chokepoint::controller {
namespace {

class InjectionsOfTwo : public testing::Test {
 protected:
  v1::ToAgent inject_first() {
    const auto changes = injections_.due(1);
    EXPECT_EQ(changes.size(), 1U);
    return changes.front().order->message;
  }
  v1::InjectionStep step(int index) const {
    return injections_.status()[static_cast<std::size_t>(index)].step();
  }

  Injections injections_{two_faults(), "day-1"};
};

TEST_F(InjectionsOfTwo, AreOrderedWhenTheirTimeHasCome) {
  EXPECT_TRUE(injections_.due(0.9).empty());
  EXPECT_EQ(injections_.next_due(), 1);

  const v1::ToAgent order = inject_first();

  EXPECT_EQ(order.inject().id(), "day-1-001");
  EXPECT_EQ(step(0), v1::INJECTION_STEP_ORDERED);
  EXPECT_TRUE(injections_.due(1.5).empty()) << "an order is given once";
  EXPECT_EQ(injections_.next_due(), 2);
}

TEST(InjectionsWithoutAPause, WaitUntilTheEarlierFaultIsSeenToBeReverted) {
  v1::GameDayPlan plan;
  add_fault(plan, "001", "a1", 0.1, 0.2);
  add_fault(plan, "002", "b1", 0.3, 1);
  add_fault(plan, "003", "b1", 1.3, 1);
  Injections injections(plan, "day-1");
  injections.take("a1", injected(injections.due(0.1).at(0).order->message));

  const auto reverts = injections.due(2);

  ASSERT_EQ(reverts.size(), 1U);
  EXPECT_TRUE(injections.due(2.1).empty());
  EXPECT_FALSE(injections.next_due());
  EXPECT_FALSE(injections.is_over());
  injections.take("a1", reverted(reverts[0].order->message));
  const auto next = injections.due(2.2);
  ASSERT_EQ(next.size(), 1U) << "the third follows the second";
  EXPECT_EQ(next[0].order->message.inject().id(), "day-1-002");
  EXPECT_EQ(injections.agents_hit(), 1U);
}

TEST_F(InjectionsOfTwo, AreInPlaceOnlyWhenAWitnessSawThem) {
  const v1::ToAgent order = inject_first();

  const auto change = injections_.take("a1", injected(order));

  ASSERT_TRUE(change);
  EXPECT_EQ(change->note.step(), v1::INJECTION_STEP_INJECTED);
  EXPECT_EQ(injections_.agents_hit(), 1U);
}

TEST_F(InjectionsOfTwo, AreUnknownWhenAnAgentSaysDoneAndNoWitnessSawIt) {
  const v1::ToAgent order = inject_first();

  injections_.take("a1", outcome(order, v1::OUTCOME_CODE_DONE, v1::SIGHT_UNKNOWN));

  EXPECT_EQ(step(0), v1::INJECTION_STEP_UNKNOWN);
  EXPECT_TRUE(injections_.is_anything_out());
}

TEST_F(InjectionsOfTwo, AreRefusedWhenNothingIsInPlaceAfterAll) {
  const v1::ToAgent order = inject_first();

  injections_.take("a1", outcome(order, v1::OUTCOME_CODE_DENIED, v1::SIGHT_BASELINE));

  EXPECT_EQ(step(0), v1::INJECTION_STEP_REFUSED);
  EXPECT_FALSE(injections_.is_anything_out());
}

TEST_F(InjectionsOfTwo, AreRevertedAtTheirEndAndOverWhenThatIsSeen) {
  injections_.take("a1", injected(inject_first()));

  const auto changes = injections_.due(4);  // the second one begins then, too

  ASSERT_EQ(changes.size(), 2U);
  const v1::ToAgent revert = changes[0].order->message;
  EXPECT_EQ(revert.revert().id(), "day-1-001");
  injections_.take("a1", reverted(revert));
  EXPECT_EQ(step(0), v1::INJECTION_STEP_REVERTED);
}

TEST_F(InjectionsOfTwo, AreNotOverWhileARevertIsUnknown) {
  injections_.take("a1", injected(inject_first()));
  const v1::ToAgent revert = injections_.due(4)[0].order->message;

  injections_.take("a1", outcome(revert, v1::OUTCOME_CODE_NOT_REVERTED, v1::SIGHT_UNKNOWN));

  EXPECT_EQ(step(0), v1::INJECTION_STEP_UNKNOWN);
  EXPECT_TRUE(injections_.is_anything_out());
}

TEST_F(InjectionsOfTwo, KeepTheErrorOfARevertWhenItIsOrderedAgain) {
  injections_.take("a1", injected(inject_first()));
  const v1::ToAgent revert = injections_.due(4)[0].order->message;
  v1::OrderOutcome failed = outcome(revert, v1::OUTCOME_CODE_NOT_REVERTED, v1::SIGHT_UNKNOWN);
  failed.set_message("no token");
  injections_.take("a1", failed);

  EXPECT_NE(injections_.revert_all(5)[0].order->message.order(), revert.order());

  EXPECT_EQ(step(0), v1::INJECTION_STEP_UNKNOWN);
  EXPECT_EQ(injections_.status()[0].text(), "no token");
}

TEST(InjectionsOfACommand, AreRevertedOnlyIfItsCheckSawItAndItHasAnUndo) {
  const auto last_step = [](bool was_seen, bool is_one_time) {
    v1::GameDayPlan plan;
    add_fault(plan, "001", "a1", 0, 1);
    plan.mutable_injections(0)->set_fault("duration: 60s\ncommand: {command: own}\n");
    Injections injections(plan, "day-1");
    injections.due(0);
    v1::OrderOutcome gone = reverted(injections.revert_all(0.5).at(0).order->message);
    gone.mutable_touched()->set_count(was_seen ? 1 : 0);
    gone.mutable_touched()->set_is_one_time(is_one_time);
    injections.take("a1", gone);
    return injections.status()[0].step();
  };
  EXPECT_EQ(last_step(true, false), v1::INJECTION_STEP_REVERTED);
  EXPECT_EQ(last_step(true, true), v1::INJECTION_STEP_DONE);
  EXPECT_EQ(last_step(false, false), v1::INJECTION_STEP_ENDED);
  EXPECT_EQ(last_step(false, true), v1::INJECTION_STEP_ENDED);
}

TEST_F(InjectionsOfTwo, AreUnknownWhenNobodyAnswersInTime) {
  injections_.take("a1", injected(inject_first()));
  injections_.due(4);

  EXPECT_TRUE(injections_.give_up(3.9).empty());
  EXPECT_EQ(injections_.give_up(4).size(), 1U);
  EXPECT_EQ(step(0), v1::INJECTION_STEP_UNKNOWN);
}

TEST_F(InjectionsOfTwo, ThatEndedOnTheirOwnAreNotOrderedAgain) {
  const v1::ToAgent order = inject_first();
  injections_.take("a1", injected(order));
  v1::OrderOutcome ended = outcome(order, v1::OUTCOME_CODE_ENDED, v1::SIGHT_BASELINE);
  ended.set_order("");

  injections_.take("a1", ended);

  EXPECT_EQ(step(0), v1::INJECTION_STEP_ENDED);
  EXPECT_EQ(injections_.next_due(), 2);
}

TEST_F(InjectionsOfTwo, DoNotBelieveOneAgentAboutAnother) {
  const v1::ToAgent order = inject_first();

  EXPECT_FALSE(injections_.take("b1", injected(order)));
  EXPECT_EQ(step(0), v1::INJECTION_STEP_ORDERED);
}

TEST_F(InjectionsOfTwo, AreAllRevertedAndTheRestIsGivenUp) {
  injections_.take("a1", injected(inject_first()));

  const auto changes = injections_.revert_all(1.5);

  ASSERT_EQ(changes.size(), 2U);
  EXPECT_TRUE(changes[0].order->message.has_revert());
  EXPECT_FALSE(changes[1].order) << "what was never injected needs no order";
  EXPECT_FALSE(injections_.next_due());
}

TEST_F(InjectionsOfTwo, AreRevertedAlsoWhenTheOrderToInjectIsStillOnItsWay) {
  const v1::ToAgent order = inject_first();
  const v1::ToAgent revert = injections_.revert_all(1.1)[0].order->message;

  EXPECT_FALSE(injections_.take("a1", injected(order))) << "the order to revert is behind it";
  EXPECT_TRUE(injections_.is_anything_out());
  injections_.take("a1", reverted(revert));
  EXPECT_FALSE(injections_.is_anything_out());
}

TEST_F(InjectionsOfTwo, AreRevertedWhenTheyCameToBeAfterTheyWereGivenUp) {
  const v1::ToAgent order = inject_first();
  v1::Hello hello;
  hello.set_agent("a1");
  injections_.take(hello);  // the order seems lost
  EXPECT_FALSE(injections_.is_anything_out());

  const auto change = injections_.take("a1", injected(order));

  ASSERT_TRUE(change);
  EXPECT_TRUE(change->order->message.has_revert());
}

TEST_F(InjectionsOfTwo, AreBelievedToBeGoneWhenTheirAgentComesBackWithoutThem) {
  injections_.take("a1", injected(inject_first()));
  injections_.revert_all(1.5);
  injections_.give_up(2);
  ASSERT_EQ(step(0), v1::INJECTION_STEP_UNKNOWN);
  v1::Hello hello;
  hello.set_agent("a1");

  injections_.take(hello);

  EXPECT_EQ(step(0), v1::INJECTION_STEP_REVERTED);
}

TEST_F(InjectionsOfTwo, AreRevertedWhenTheirAgentComesBackWithThemTooLate) {
  injections_.take("a1", injected(inject_first()));
  injections_.revert_all(1.5);
  injections_.give_up(2);
  v1::Hello hello;
  hello.set_agent("a1");
  hello.add_standing()->set_id("day-1-001");

  const auto changes = injections_.take(hello);

  ASSERT_EQ(changes.size(), 1U);
  EXPECT_TRUE(changes[0].order->message.has_revert());
  EXPECT_NE(changes[0].order->message.order(), "day-1-001/revert-1")
      << "a new order, not a known one";
}

TEST_F(InjectionsOfTwo, AreRenewedWhileTheyShouldStand) {
  EXPECT_TRUE(injections_.renewals().empty());
  injections_.take("a1", injected(inject_first()));

  const auto renewals = injections_.renewals();

  ASSERT_EQ(renewals.size(), 1U);
  EXPECT_EQ(renewals[0].message.renew().ids(0), "day-1-001");
  injections_.revert_all(2);
  EXPECT_TRUE(injections_.renewals().empty());
}

TEST_F(InjectionsOfTwo, AreKnownAgainFromTheirNotes) {
  Injections later(two_faults(), "day-1");
  v1::InjectionNote note;
  note.set_id("001");
  note.set_step(v1::INJECTION_STEP_INJECTED);

  later.replay(note, 1.2);

  EXPECT_TRUE(later.is_anything_out());
  EXPECT_EQ(later.revert_all(2).front().order->message.revert().id(), "day-1-001");
}

TEST(InjectionsThatNobodyKnowsOf, AreGoneWhenAHeartbeatDoesNotNameThem) {
  Injections injections(two_faults(), "day");
  const auto ordered = injections.due(2);
  ASSERT_EQ(ordered.size(), 2U);
  v1::Heartbeat nothing;
  EXPECT_TRUE(injections.take("a1", nothing).empty()) << "the order may be on its way";
  v1::OrderOutcome unknown =
      outcome(ordered[0].order->message, v1::OUTCOME_CODE_NOT_REVERTED, v1::SIGHT_UNKNOWN);
  ASSERT_TRUE(injections.take("a1", unknown));
  ASSERT_TRUE(injections.is_anything_unknown());
  v1::Heartbeat standing;
  standing.add_standing()->set_id("day-001");
  EXPECT_TRUE(injections.take("a1", standing).empty());
  EXPECT_TRUE(injections.take("b1", nothing).empty()) << "another agent's word";

  const auto changes = injections.take("a1", nothing);

  ASSERT_EQ(changes.size(), 1U);
  EXPECT_EQ(changes[0].note.step(), v1::INJECTION_STEP_REVERTED);
  EXPECT_FALSE(injections.is_anything_unknown());
}

TEST(CountedInjections, TakeATotalThatComesAfterTheAnswerToTheRevert) {
  Injections injections(two_faults(), "day");
  const v1::ToAgent inject = injections.due(1).front().order->message;
  ASSERT_TRUE(injections.take("a1", injected(inject)));
  const v1::ToAgent revert = injections.revert_all(2).front().order->message;
  ASSERT_TRUE(
      injections.take("a1", outcome(revert, v1::OUTCOME_CODE_NOT_FOUND, v1::SIGHT_BASELINE)));
  v1::OrderOutcome ended = outcome(revert, v1::OUTCOME_CODE_ENDED, v1::SIGHT_BASELINE);
  ended.clear_order();
  *ended.mutable_touched() = packets(12);

  const auto change = injections.take("a1", ended);

  ASSERT_TRUE(change);
  EXPECT_EQ(change->note.step(), v1::INJECTION_STEP_REVERTED);
  EXPECT_EQ(change->note.touched().count(), 12);
  EXPECT_FALSE(injections.take("a1", ended)) << "an agent cannot fill the database";
}

}  // namespace
}  // namespace chokepoint::controller
