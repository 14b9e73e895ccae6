// A team's own commands: what the host allows, and programs that misbehave.
#include <gmock/gmock.h>

#include "agents/system/wait.h"
#include "tests/agents/host.h"
#include "tests/agents/running_core.h"

namespace chokepoint::agents {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

class ACommand : public testing::Test {
 protected:
  // Shell scripts, in which $H is the folder of the host.
  Agent agent_with(const std::string& start, const std::string& check, const std::string& undo,
                   const std::string& user = std::to_string(::geteuid())) {
    v1::AgentConfig config = host_.config();
    v1::CommandTarget& command = (*config.mutable_commands())["own"];
    const auto shell = [](const std::string& script, auto& words) {
      for (const std::string& word : {std::string("/bin/sh"), std::string("-c"), script})
        words.Add(std::string(word));
    };
    shell(start, *command.mutable_start());
    shell(check, *command.mutable_check());
    undo.empty() ? command.set_one_time(true) : shell(undo, *command.mutable_undo());
    command.set_user(user);
    command.set_timeout(1);
    command.add_environment("H=" + host_.folder().string());
    return *Agent::open(config);
  }

  std::string refusal_of(Agent agent) const {
    const std::string before = host_.snapshot();
    const Result<Injected> injected = agent.inject(fault_);
    EXPECT_EQ(host_.snapshot(), before);
    return injected ? "it was injected" : injected.error().message;
  }

  Host host_;
  const v1::PrimitiveFault fault_ = fault_of("{duration: 1min, command: {command: own}}");
};

TEST_F(ACommand, LeavesNotesForItsCheckAndItsUndoInAFolderThatGoesWithIt) {
  Agent agent =
      agent_with("echo 7 > old; touch $H/on", "test -e $H/on", "cp old $H/restored; rm -f $H/on");

  const Result<Injected> injected = agent.inject(fault_);
  ASSERT_TRUE(injected) << injected.error().message;
  ASSERT_TRUE(agent.revert(*injected));

  EXPECT_TRUE(fs::exists(host_.folder() / "restored"));
  EXPECT_TRUE(fs::is_empty(host_.folder() / "state"));
}

TEST_F(ACommand, ThatFailsIsUndoneAndTellsItsLastLine) {
  EXPECT_THAT(refusal_of(agent_with("touch $H/half; echo one; echo no quorum >&2; exit 3", "exit 1",
                                    "rm -f $H/half")),
              HasSubstr("its 'start' failed (exit code 3: no quorum)"));
}

// The snapshot counts the sleepers of the host.
TEST_F(ACommand, ThatHangsIsKilledWithItsChildren) {
  const std::string sleeps =
      fmt::format("export {}=$H; /usr/bin/sleep 600 & /usr/bin/sleep 600", kHost);
  EXPECT_THAT(refusal_of(agent_with(sleeps, "exit 1", "true")), HasSubstr("no end within 1 s"));
}

TEST_F(ACommand, ThatIsNotConfirmedLeavesNothingInTheBackground) {
  const std::string sleeps = fmt::format("export {}=$H; /usr/bin/sleep 600 > /dev/null &", kHost);
  EXPECT_THAT(refusal_of(agent_with(sleeps, "exit 1", "true")), HasSubstr("did not confirm"));
}

TEST_F(ACommand, IsGoneWhenItsCheckSaysSoAlthoughItsUndoFails) {
  EXPECT_THAT(refusal_of(agent_with("exit 3", "test -e $H/on", "rm $H/on")),
              HasSubstr("its 'start' failed (exit code 3)"));
}

TEST_F(ACommand, ThatFloodsItsOutputGivesAShortMessage) {
  const std::string message =
      refusal_of(agent_with(R"sh(yes "$(printf '\033\377')" | tr -d '\n')sh", "exit 1", "true"));
  EXPECT_THAT(message, AllOf(HasSubstr("no end within 1 s"), testing::Not(HasSubstr("\033"))));
  EXPECT_LT(message.size(), 2000U);
}

TEST_F(ACommand, CountsOnlyIfItsCheckSeesAChange) {
  EXPECT_THAT(refusal_of(agent_with("touch $H/on", "true", "touch $H/undone")),
              HasSubstr("sees the fault before its start"));
  EXPECT_THAT(refusal_of(agent_with("touch $H/on", "echo no route; exit 2", "true")),
              HasSubstr("cannot tell whether the fault is in place (exit code 2: no route)"));
}

TEST_F(ACommand, ThatHasStartedStaysInTheJournalUntilItsFaultComes) {
  Agent agent = agent_with("true", "test -e $H/on", "rm -f $H/on");

  EXPECT_EQ(agent.inject(fault_).error().code, Code::not_reverted);
  EXPECT_EQ(agent.standing()->at(0).seen, Seen::unknown);
  EXPECT_THAT(agent.revert_all().error().message, HasSubstr("may still act"));

  host_.write("on", "");
  EXPECT_TRUE(agent.revert_all());
  EXPECT_FALSE(fs::exists(host_.folder() / "on"));
}

TEST_F(ACommand, ThatWasKilledIsNotGoneWhileItsTargetRefusesTheUndo) {
  Agent agent = agent_with("sleep 600", "exit 1", "test -e $H/may || { echo busy; exit 3; }");

  EXPECT_THAT(agent.inject(fault_).error().message,
              AllOf(HasSubstr("may still act"), HasSubstr("exit code 3: busy")));

  host_.write("may", "");
  EXPECT_TRUE(agent.revert_all());
}

TEST_F(ACommand, ThatFailsButActsLateIsUndone) {
  const std::string acts_after_undo =
      "test -e $H/on || { mv $H/asked $H/on 2> /dev/null; exit 1; }";
  EXPECT_THAT(refusal_of(agent_with("touch $H/asked; exit 3", "test -e $H/on",
                                    acts_after_undo + "; rm $H/on")),
              HasSubstr("its 'start' failed"));
}

TEST_F(ACommand, ShowsNoVariableInItsOutputEvenWhereThatIsCut) {
  const std::string message =
      refusal_of(agent_with("printf 'no login with %s %0280d' $H 0; exit 3", "exit 1", "true"));
  EXPECT_THAT(message, HasSubstr("with *** 000"));
}

TEST_F(ACommand, StaysInTheJournalUntilItsCheckSeesItGone) {
  Agent agent = agent_with("touch $H/on", "test -e $H/on", "test ! -e $H/may || rm -f $H/on");
  const Result<Injected> injected = agent.inject(fault_);
  ASSERT_TRUE(injected);

  const Status stuck = agent.revert(*injected);
  ASSERT_FALSE(stuck);
  EXPECT_EQ(stuck.error().code, Code::not_reverted);
  EXPECT_EQ(agent.standing()->at(0).seen, Seen::injected);

  host_.write("may", "");
  EXPECT_TRUE(agent.revert(*injected));
  EXPECT_TRUE(agent.standing()->empty());
}

TEST_F(ACommand, RunsAsItsUserAndInheritsNoVariable) {
  if (::geteuid() != 0) GTEST_SKIP() << "only root can change the user";
  Agent agent =
      agent_with(fmt::format("test $(id -un) = nobody -a -z \"${}\" && touch done", kHost),
                 "test -e done", "", "nobody");
  const Result<Injected> injected = agent.inject(fault_);
  ASSERT_TRUE(injected) << injected.error().message;
  EXPECT_TRUE(agent.revert(*injected));
}

TEST_F(ACommand, NeedsAnUndoOrSaysThatItHasNone) {
  v1::AgentConfig config = host_.config();
  config.mutable_commands()->at("switch").clear_undo();
  EXPECT_THAT(Agent::open(config).error().hint, HasSubstr("one_time"));
}

TEST_F(ACommand, IsAllThatAControllerCanRunAndTakesNothingFromIt) {
  (void)host_.agent();  // makes the folder of the journal
  const std::string before = host_.snapshot();
  RunningCore core(host_);
  std::optional<Connection> agent = core.connect();
  ASSERT_TRUE(agent);
  const std::string other = (host_.folder() / "other").string();
  const auto refusal = [&](const std::string& name, const std::string& more) {
    v1::ToAgent order = inject_command("own", "{duration: 1s, command: {command: switch}}");
    v1::CommandFault& fault = *order.mutable_inject()->mutable_fault()->mutable_command();
    fault.set_command(name);
    if (!more.empty())
      v1::CommandFault::GetReflection()->MutableUnknownFields(&fault)->AddLengthDelimited(2, more);
    return agent->ask(order)->code();
  };

  for (const std::string& name :
       {std::string("/usr/bin/touch"), "switch " + other, "switch; touch " + other,
        std::string("../switch"), std::string("sleeper")})
    EXPECT_EQ(refusal(name, ""), v1::OUTCOME_CODE_DENIED) << name;
  EXPECT_EQ(refusal("switch", other), v1::OUTCOME_CODE_INVALID_INPUT);

  EXPECT_EQ(v1::CommandFault::descriptor()->field_count(), 1);
  agent.reset();
  core.end();
  EXPECT_EQ(host_.snapshot(), before);
}

}  // namespace
}  // namespace chokepoint::agents
