// Plans that were changed, are too old, come twice, or were never made by us.
#include <limits>

#include "gameday/plan/make_plan.h"
#include "gameday/plan/states.h"
#include "tests/controller/api/served.h"
#include "tests/controller/run/staged.h"

namespace chokepoint::controller::testing {
namespace {

using ::testing::HasSubstr;

constexpr double kInfinity = std::numeric_limits<double>::infinity();
constexpr double kNotANumber = std::numeric_limits<double>::quiet_NaN();

// As `chokepoint gameday plan` would end; whoever knows this file can do it too.
void sign(v1::GameDayPlan& plan) {
  plan.set_prediction_sha256(digest_of_prediction(plan));
  plan.set_plan_sha256(digest_of_plan(plan));
}

v1::GameDayPlan good_plan() {
  v1::GameDayPlan plan = two_faults();
  plan.set_scenario_sha256("scenario");
  plan.set_deployment_sha256("deployment");
  plan.set_made_at(real_now());
  plan.set_expires_at(real_now() + 3600);
  v1::Deployment& deployment = *plan.mutable_deployment();
  (*deployment.mutable_places())["zone"].set_interface("uplink");
  (*deployment.mutable_probes())["trade"].set_request("up");
  deployment.mutable_guards()->set_steady_before(60);  // nothing is injected meanwhile
  sign(plan);
  return plan;
}

class HandedIn : public Served {
 protected:
  void SetUp() override {
    issue(Role::operator_, "maria");
    stub_ = v1::GameDays::NewStub(dial_as("maria"));
    for (const char* const name : {"a1", "b1"}) {
      agents_.push_back(std::make_shared<StagedAgent>(registry_, name, in_place_));
      agents_.back()->join();
    }
  }

  grpc::Status submit(const v1::GameDayPlan& plan) {
    grpc::ClientContext context;
    bound(context);
    v1::SubmitRequest request;
    *request.mutable_plan() = plan;
    v1::SubmitReply reply;
    const grpc::Status status = stub_->Submit(&context, request, &reply);
    id_ = reply.id();
    return status;
  }
  grpc::Status start(const std::string& scenario = "scenario",
                     const std::string& deployment = "deployment") {
    grpc::ClientContext context;
    bound(context);
    v1::StartRequest request;
    request.set_id(id_);
    request.set_scenario_sha256(scenario);
    request.set_deployment_sha256(deployment);
    v1::GameDayStatus reply;
    return stub_->Start(&context, request, &reply);
  }
  std::vector<std::string> problems_of(v1::GameDayPlan plan) {
    sign(plan);
    grpc::ClientContext context;
    bound(context);
    v1::SubmitRequest request;
    *request.mutable_plan() = plan;
    v1::CheckReply reply;
    EXPECT_TRUE(stub_->Check(&context, request, &reply).ok());
    std::vector<std::string> problems;
    for (const v1::PlanProblem& problem : reply.problems()) problems.push_back(problem.message());
    return problems;
  }
  // The agent, or the error.
  std::string locate(const std::string& name, const std::string& script = "") {
    if (!script.empty()) {
      auto& command = *(*config_.mutable_primaries())[name].mutable_command();
      command.Clear();
      for (const std::string& word : {std::string("/bin/sh"), std::string("-c"), script})
        *command.Add() = word;
    }
    grpc::ClientContext context;
    bound(context);
    v1::LocatePrimaryRequest request;
    request.set_command(name);
    v1::LocatePrimaryReply reply;
    const grpc::Status status = stub_->LocatePrimary(&context, request, &reply);
    return status.ok() ? reply.agent() : status.error_message();
  }
  // Refused, whoever signed it, with a reason that stands in the audit; nothing of it is kept.
  void expect_refused(v1::GameDayPlan plan, const std::string& reason) {
    SCOPED_TRACE(reason);
    sign(plan);
    const std::size_t before = store_->game_days()->size();
    const grpc::Status status = submit(plan);
    EXPECT_TRUE(status.error_code() == grpc::StatusCode::INVALID_ARGUMENT ||
                status.error_code() == grpc::StatusCode::PERMISSION_DENIED ||
                status.error_code() == grpc::StatusCode::ALREADY_EXISTS)
        << status.error_code() << " " << status.error_message();
    EXPECT_THAT(status.error_message(), HasSubstr(reason));
    EXPECT_EQ(last_refusal().call, "Submit");
    EXPECT_THAT(last_refusal().detail, HasSubstr(reason));
    EXPECT_EQ(store_->game_days()->size(), before);
  }

  std::atomic<int> in_place_ = 0;
  std::vector<std::shared_ptr<StagedAgent>> agents_;
  std::unique_ptr<v1::GameDays::Stub> stub_;
  std::string id_;
};

TEST_F(HandedIn, PlansAreCarriedOutOnce) {
  ASSERT_TRUE(submit(good_plan()).ok());
  ASSERT_TRUE(start().ok());

  const grpc::Status again = start();

  EXPECT_EQ(again.error_code(), grpc::StatusCode::ALREADY_EXISTS);
  EXPECT_THAT(last_refusal().detail, HasSubstr("has already started"));
  EXPECT_EQ(last_refusal().call, "Start");
  ASSERT_TRUE(game_days_->abort(id_, "enough", "maria"));
  ASSERT_TRUE(within(10, [&] { return is_final(game_days_->status(id_)->state()); }));
  EXPECT_EQ(start().error_code(), grpc::StatusCode::ALREADY_EXISTS) << "also when it is over";
}

TEST_F(HandedIn, PlansDoNotStartIfTheyAreEndedDuringTheirPreviews) {
  const auto refusal_after = [&](const std::function<void()>& action) {
    agents_[0]->before_preview = nullptr;
    EXPECT_TRUE(submit(good_plan()).ok());
    agents_[0]->before_preview = action;  // hangs if it waits for the start
    const grpc::Status status = start();
    EXPECT_EQ(game_days_->status(id_)->state(), v1::GAME_DAY_STATE_PLANNED);
    EXPECT_TRUE(game_days_->lift());
    return status.error_message();
  };
  const auto stop = [&] { EXPECT_TRUE(game_days_->stop("", "olaf")); };
  const auto stop_and_lift = [&] {
    stop();
    EXPECT_TRUE(game_days_->lift());
  };

  EXPECT_THAT(refusal_after([&] { EXPECT_TRUE(game_days_->abort(id_, "lunch", "olaf")); }),
              HasSubstr("olaf aborted it: lunch"));
  EXPECT_EQ(refusal_after(stop), "olaf stopped all game days");
  EXPECT_EQ(refusal_after(stop_and_lift), "olaf stopped all game days");
  EXPECT_EQ(refusal_after([&] { EXPECT_TRUE(game_days_->end()); }), "the controller ends");
}

TEST_F(HandedIn, PlansThatWereChangedAreRefused) {
  v1::GameDayPlan plan = good_plan();
  plan.mutable_injections(0)->set_duration_s(3000);

  EXPECT_EQ(submit(plan).error_code(), grpc::StatusCode::PERMISSION_DENIED);
  EXPECT_THAT(last_refusal().detail, HasSubstr("was changed after it was made"));
}

TEST_F(HandedIn, APlanOfVersion01IsRefusedForItsVersion) {
  v1::GameDayPlan plan = good_plan();
  const std::string blast_radius = "\x12\x02\x08\x01";  // field 2 of 0.1: {agents: 1}
  ASSERT_TRUE(plan.mutable_deployment()->MergeFromString(blast_radius));
  sign(plan);

  EXPECT_EQ(submit(plan).error_code(), grpc::StatusCode::PERMISSION_DENIED);
  EXPECT_THAT(last_refusal().detail, HasSubstr("made by Chokepoint 0.1"));
}

TEST_F(HandedIn, PlansDoNotLiveLongerForBeingToldSo) {
  v1::GameDayPlan plan = good_plan();
  plan.set_made_at(real_now() - 2 * kDay);
  plan.set_expires_at(plan.made_at() + kDay);
  sign(plan);
  ASSERT_TRUE(submit(plan).ok());
  EXPECT_EQ(start().error_code(), grpc::StatusCode::PERMISSION_DENIED);
  EXPECT_THAT(last_refusal().detail, HasSubstr("too old"));

  plan.set_expires_at(real_now() + kDay);  // in the file, by hand
  EXPECT_EQ(submit(plan).error_code(), grpc::StatusCode::PERMISSION_DENIED);
  EXPECT_THAT(last_refusal().detail, HasSubstr("was changed after it was made"));

  sign(plan);  // and with a digest to it
  EXPECT_EQ(submit(plan).error_code(), grpc::StatusCode::PERMISSION_DENIED);
  EXPECT_THAT(last_refusal().detail, HasSubstr("more than a day"));
}

TEST_F(HandedIn, FilesThatWereChangedSinceAreRefused) {
  ASSERT_TRUE(submit(good_plan()).ok());

  EXPECT_EQ(start("another").error_code(), grpc::StatusCode::PERMISSION_DENIED);
  EXPECT_THAT(last_refusal().detail, HasSubstr("the design in the scenario has changed"));
  EXPECT_EQ(start("scenario", "another").error_code(), grpc::StatusCode::PERMISSION_DENIED);
  EXPECT_THAT(last_refusal().detail, HasSubstr("the deployment has changed"));
}

TEST_F(HandedIn, AbsentFieldsAreMissingAndNotChangedOrExpired) {
  v1::GameDayPlan plan = good_plan();
  plan.clear_prediction_sha256();
  plan.clear_plan_sha256();
  EXPECT_EQ(submit(plan).error_code(), grpc::StatusCode::INVALID_ARGUMENT);
  EXPECT_THAT(last_refusal().detail, HasSubstr("plan_sha256 of GameDayPlan are missing"));

  ASSERT_TRUE(submit(good_plan()).ok());
  EXPECT_EQ(start("scenario", "").error_code(), grpc::StatusCode::INVALID_ARGUMENT);
  EXPECT_EQ(last_refusal().detail, "deployment_sha256 of StartRequest is missing");
  EXPECT_TRUE(start().ok());

  plan = good_plan();
  plan.clear_made_at();
  plan.clear_expires_at();
  expect_refused(plan, "made_at, expires_at of GameDayPlan are missing");
  EXPECT_THAT(problems_of(plan), ::testing::ElementsAre(HasSubstr("are missing")));
  plan = good_plan();
  plan.mutable_deployment()->mutable_guards()->clear_agent_lost();
  expect_refused(plan, "agent_lost of Guards is missing or 0, and must be");
}

TEST_F(HandedIn, TimesThatAreNoneAreRefused) {
  const std::vector<std::function<void(v1::GameDayPlan&, double)>> times = {
      [](auto& plan, double to) { plan.set_pace(to); },
      [](auto& plan, double to) { plan.set_horizon_s(to); },
      [](auto& plan, double to) { plan.set_expires_at(to); },
      [](auto& plan, double to) { plan.mutable_injections(0)->set_at_s(to); },
      [](auto& plan, double to) { plan.mutable_injections(1)->set_duration_s(to); },
      [](auto& plan, double to) {
        plan.mutable_deployment()->mutable_guards()->set_agent_lost(to);
      },
      [](auto& plan, double to) {
        (*plan.mutable_deployment()->mutable_probes())["trade"].set_every(to);
      }};
  for (const auto& set : times) {
    for (const double value : {kNotANumber, kInfinity, 1e300}) {
      v1::GameDayPlan plan = good_plan();
      set(plan, value);
      expect_refused(plan, "");
    }
  }
  v1::GameDayPlan plan = good_plan();
  plan.mutable_injections(0)->set_at_s(-1);
  expect_refused(plan, "at_s of PlannedInjection is");
  plan = good_plan();
  plan.set_pace(0);
  expect_refused(plan, "pace of GameDayPlan is");
  plan = good_plan();
  plan.set_pace(1e-6);
  expect_refused(plan, "is the longest");
  plan = good_plan();
  plan.add_bands()->set_high(kNotANumber);
  expect_refused(plan, "high of Band is not a number");
}

TEST_F(HandedIn, NamesThatAreNoneAreRefused) {
  for (const std::string name : {"", "../../etc", "a b", "a\n{\"forged\": true}", "\x1b[2J", "A"}) {
    v1::GameDayPlan plan = good_plan();
    plan.set_scenario(name);
    expect_refused(plan, "scenario of GameDayPlan is");
    plan = good_plan();
    plan.mutable_injections(0)->set_agent(name);
    expect_refused(plan, "agent of PlannedInjection is");
    plan = good_plan();
    plan.mutable_injections(0)->set_id(name);
    expect_refused(plan, "id of PlannedInjection is");
    plan = good_plan();
    (*plan.mutable_deployment()->mutable_components())[name];
    expect_refused(plan, "components of Deployment has a key that is no name");
    plan = good_plan();
    v1::Probe& probe = (*plan.mutable_deployment()->mutable_probes())[name];
    probe = plan.deployment().probes().at("trade");
    expect_refused(plan, "probes of Deployment has a key that is no name");
  }
  v1::GameDayPlan plan = good_plan();
  plan.mutable_injections(0)->set_id(std::string(17, 'a'));
  expect_refused(plan, "longer than 16");
}

TEST_F(HandedIn, PartsThatAreMissingOrTooManyAreRefused) {
  v1::GameDayPlan plan = good_plan();
  plan.clear_deployment();
  expect_refused(plan, "deployment of GameDayPlan is missing");
  plan = good_plan();
  plan.mutable_deployment()->clear_guards();
  expect_refused(plan, "'guards' is missing");
  plan = good_plan();
  plan.mutable_deployment()->clear_probes();
  expect_refused(plan, "probes of Deployment is missing");
  plan = good_plan();
  for (int i = 0; i < 300; ++i) {
    v1::Probe& probe = (*plan.mutable_deployment()->mutable_probes())["probe-" + std::to_string(i)];
    probe.set_every(1);
    probe.set_timeout(1);
    probe.set_failures(1);
    probe.set_request("up");
  }
  expect_refused(plan, "200 are the most");
  plan = good_plan();
  plan.clear_injections();
  expect_refused(plan, "no faults to inject");
  plan = good_plan();
  for (int i = 0; i < 20'001; ++i) {
    add_fault(plan, "f" + std::to_string(i), "a1", 1, 3);
  }
  expect_refused(plan, "20000 are the most");
  plan = good_plan();
  plan.mutable_injections(0)->set_fault(std::string(5000, 'x'));
  expect_refused(plan, "longer than 4096");
}

TEST_F(HandedIn, TwoInjectionsOfOneIdAreRefused) {
  v1::GameDayPlan plan = good_plan();
  plan.mutable_injections(1)->set_id("001");
  expect_refused(plan, "two injections 001");
}

TEST_F(HandedIn, ABlastRadiusThatThePlanOnlySaysItKeepsIsRefused) {
  config_.set_blast_radius(1);
  v1::GameDayPlan plan = good_plan();
  plan.set_agents_hit(1);
  expect_refused(plan, "2 agents would have faults at the same time");
  sign(plan);
  EXPECT_THAT(submit(plan).error_details(), HasSubstr("set 'blast_radius: 2'"));
}

TEST_F(HandedIn, TheBlastRadiusHoldsForAllGameDaysTogether) {
  config_.set_blast_radius(3);
  ASSERT_TRUE(submit(good_plan()).ok());
  ASSERT_TRUE(start().ok());
  v1::GameDayPlan plan = good_plan();
  for (v1::PlannedInjection& one : *plan.mutable_injections()) {
    one.set_fault("duration: 60s\nprocess_pause: {process: 'another'}\n");
  }

  expect_refused(plan, "and 4 with the game days that run");
  config_.set_blast_radius(4);
  sign(plan);
  EXPECT_TRUE(submit(plan).ok());
}

TEST_F(HandedIn, TrialsSendNoMoreLoadThanTheConfigurationAllows) {
  v1::GameDayPlan plan = good_plan();
  plan.clear_injections();
  plan.set_agents_hit(0);
  plan.mutable_trial()->set_kind(v1::Trial::KIND_LOAD);
  plan.mutable_trial()->set_rate(300);
  expect_refused(plan, "is not allowed");  // there is no load command

  v1::LoadCommand& load = *config_.mutable_load();
  for (const char* word : {"/bin/sleep", "{rate}"}) load.add_command(word);
  load.set_rate(100);
  load.set_max_rate(400);
  for (const double rate : {0.0, 99.0, 401.0}) {
    plan.mutable_trial()->set_rate(rate);
    expect_refused(plan, "only 100/s to 400/s");
  }
  for (const double rate : {kNotANumber, kInfinity}) {
    plan.mutable_trial()->set_rate(rate);
    expect_refused(plan, "");
  }
  plan.mutable_trial()->set_rate(300);
  sign(plan);
  ASSERT_TRUE(submit(plan).ok());
  ASSERT_TRUE(start().ok());
  plan.mutable_trial()->set_rate(200);
  expect_refused(plan, "other game days send 300/s already");
}

TEST_F(HandedIn, NothingThatComesFromElsewhereIsRunOrOpened) {
  const std::string mark = file("mark");
  for (const std::string name : {"touch", "another", "a1"}) {
    v1::GameDayPlan plan = good_plan();
    (*plan.mutable_deployment()->mutable_probes())["trade"].set_request(name);
    expect_refused(plan, "the controller has no request '" + name + "'");
  }
  for (const std::string& name : std::vector<std::string>{
           "/bin/touch", "../../bin/sh", "/bin/sh -c 'touch " + mark + "'", "up; touch " + mark,
           "up\n/bin/touch", "$(touch " + mark + ")", "http://127.0.0.1/", "UP"}) {
    v1::GameDayPlan plan = good_plan();
    (*plan.mutable_deployment()->mutable_probes())["trade"].set_request(name);
    expect_refused(plan, "request of Probe");
  }
  EXPECT_FALSE(std::filesystem::exists(mark));
  for (const char* const id : {"../../etc/passwd", "' OR 1=1 --", "%s%s%n"}) {
    id_ = id;
    EXPECT_EQ(start().error_code(), grpc::StatusCode::NOT_FOUND);
  }
}

TEST_F(HandedIn, ManyMistakesAreToldInAFewLines) {
  for (const auto& agent : agents_) agent->leave();
  v1::GameDayPlan plan = good_plan();
  plan.clear_injections();
  v1::PlaceBinding& place = (*plan.mutable_deployment()->mutable_places())["zone"];
  for (int i = 0; i < 3000; ++i) {
    const std::string agent = "agent-number-" + std::to_string(i);
    place.add_agents(agent);
    add_fault(plan, "f" + std::to_string(i), agent, 1, 3);
  }
  config_.set_blast_radius(3000);
  sign(plan);

  const grpc::Status status = submit(plan);

  EXPECT_EQ(status.error_code(), grpc::StatusCode::UNAVAILABLE);
  EXPECT_THAT(status.error_message(), HasSubstr("agent agent-number-0 is not connected"));
  EXPECT_THAT(status.error_message(), HasSubstr("and 2992 more"));
}

TEST_F(HandedIn, PlansThatCanStartHaveNoProblemsAndAreNotStoredByACheck) {
  EXPECT_THAT(problems_of(good_plan()), ::testing::IsEmpty());
  EXPECT_TRUE(store_->game_days()->empty());
  EXPECT_EQ(agents_[0]->injects, 0);
}

TEST_F(HandedIn, PlansAreCheckedForAllProblemsAtOnce) {
  (*config_.mutable_probes())["broken"].mutable_command()->add_command("/bin/false");
  config_.mutable_load()->add_command("/no/such/load");
  ASSERT_TRUE(game_days_->stop("a real outage", "olaf"));
  agents_[0]->behaviour.allows = false;
  v1::GameDayPlan plan = good_plan();
  add_fault(plan, "003", "c1", 2, 1);
  add_fault(plan, "004", "c1", 6, 1);
  plan.set_made_at(real_now() - 200);
  plan.set_expires_at(real_now() - 100);
  v1::Deployment& deployment = *plan.mutable_deployment();
  v1::Probe& probe = deployment.mutable_probes()->at("trade");
  probe.set_request("broken");
  auto& checks = *deployment.mutable_guards()->mutable_checks();
  checks["errors"] = probe;
  checks["lag"] = probe;
  checks["lag"].clear_request();

  EXPECT_THAT(
      problems_of(plan),
      ::testing::UnorderedElementsAre(
          HasSubstr("olaf stopped all game days"), HasSubstr("too old"),
          HasSubstr("the blast radius of this controller is 2"), "001 on a1: 'db' is not allowed",
          "agent c1 is not connected", HasSubstr("no request 'lag'"),
          HasSubstr("cannot run /no/such/load"), "the probe of 'trade' fails: exit code 1",
          "the check 'errors' fails: exit code 1"));
}

TEST_F(HandedIn, ChecksCountTowardsTheLimitOfProbes) {
  v1::GameDayPlan plan = good_plan();
  v1::Deployment& deployment = *plan.mutable_deployment();
  for (int i = 0; i < 200; ++i) {
    (*deployment.mutable_guards()->mutable_checks())["c" + std::to_string(i)] =
        deployment.probes().at("trade");
  }
  expect_refused(plan, "201 probes");
  EXPECT_THAT(problems_of(plan), ::testing::ElementsAre(HasSubstr("201 probes")));
}

TEST_F(HandedIn, PrimariesAreLocatedOnlyByCommandsThatTheControllerNames) {
  EXPECT_EQ(locate("db", "echo looking; echo ' b1'; echo a warning >&2"), "b1");
  EXPECT_THAT(locate("/bin/true"), HasSubstr("has no command '/bin/true'"));
  EXPECT_EQ(last_refusal().call, "LocatePrimary");
  EXPECT_THAT(locate("db", "echo b1; echo no quorum >&2; exit 2"),
              HasSubstr("exit code 2: no quorum"));
  EXPECT_THAT(locate("db", "true"), HasSubstr("printed nothing"));
  EXPECT_THAT(locate("db", "echo z9"), HasSubstr("'z9' is no known agent"));
}

TEST_F(HandedIn, BaselinesMakeOnlyRequestsThatTheControllerNames) {
  v1::BaselineRequest request;
  *request.mutable_deployment() = good_plan().deployment();
  request.mutable_deployment()->mutable_probes()->at("trade").set_request("other");
  grpc::ClientContext context;
  bound(context);
  v1::BaselineReply reply;

  ASSERT_TRUE(stub_->MeasureBaseline(&context, request, &reply).ok());

  EXPECT_FALSE(reply.has_baseline());
  EXPECT_THAT(reply.problems(0).message(), HasSubstr("has no request 'other'"));
}

TEST_F(HandedIn, OffersOfAgentsAreListedAndLocateAPrimaryByItsAddress) {
  v1::Hello hello;
  hello.set_agent("c1");
  hello.set_lease(1);
  hello.add_offers()->add_addresses("10.0.3.1/32");
  ASSERT_TRUE(registry_.join(std::make_shared<StagedAgent>(registry_, "c1", in_place_), hello));

  EXPECT_EQ(locate("db", "echo 10.0.3.1"), "c1");
  grpc::ClientContext context;
  bound(context);
  v1::AgentsReply reply;
  ASSERT_TRUE(stub_->Agents(&context, {}, &reply).ok());
  EXPECT_EQ(reply.agents(2).hello().offers(0).addresses(0), "10.0.3.1/32");
  EXPECT_THAT(reply.probes(), ::testing::ElementsAre("up"));
  EXPECT_THAT(reply.primaries(), ::testing::ElementsAre("db"));
  EXPECT_EQ(reply.blast_radius(), 2);
}

}  // namespace
}  // namespace chokepoint::controller::testing
