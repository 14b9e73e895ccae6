// Who may call what: the roles of docs/reference/security.md, call by call.
#include <map>
#include <set>

#include "gameday/plan/make_plan.h"
#include "tests/controller/api/served.h"

namespace chokepoint::controller::testing {
namespace {

using ::testing::HasSubstr;
using Names = std::set<std::string>;

// Each call with what the authorizer allows, and nothing more.
const std::map<std::string, std::function<grpc::Status(const Channel&)>>& calls() {
  static const auto people = [](const Channel& channel, auto call) {
    const auto stub = v1::GameDays::NewStub(channel);
    grpc::ClientContext context;
    bound(context);
    return call(*stub, context);
  };
  using Stub = v1::GameDays::Stub;
  using Context = grpc::ClientContext;
  static const std::map<std::string, std::function<grpc::Status(const Channel&)>> all = {
      {"Submit",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::SubmitRequest request;
           v1::SubmitReply reply;
           v1::GameDayPlan& plan = *request.mutable_plan();  // as it was made, and not whole
           plan.set_prediction_sha256(digest_of_prediction(plan));
           plan.set_plan_sha256(digest_of_plan(plan));
           return stub.Submit(&context, request, &reply);
         });
       }},
      {"Check",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::CheckReply reply;
           return stub.Check(&context, {}, &reply);
         });
       }},
      {"LocatePrimary",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::LocatePrimaryReply reply;
           return stub.LocatePrimary(&context, {}, &reply);
         });
       }},
      {"MeasureBaseline",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::BaselineReply reply;
           return stub.MeasureBaseline(&context, {}, &reply);
         });
       }},
      {"Discover",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::Topology reply;
           return stub.Discover(&context, {}, &reply);
         });
       }},
      {"Start",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::StartRequest request;
           v1::GameDayStatus reply;
           request.set_id("nobody");
           return stub.Start(&context, request, &reply);
         });
       }},
      {"Lift",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::StopReply reply;
           return stub.Lift(&context, {}, &reply);
         });
       }},
      {"MayContinue",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::MayContinueReply reply;
           return stub.MayContinue(&context, {}, &reply);
         });
       }},
      {"Abort",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::AbortRequest request;
           v1::GameDayStatus reply;
           request.set_id("nobody");
           return stub.Abort(&context, request, &reply);
         });
       }},
      {"Stop",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::StopReply reply;
           return stub.Stop(&context, {}, &reply);
         });
       }},
      {"Agents",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::AgentsReply reply;
           return stub.Agents(&context, {}, &reply);
         });
       }},
      {"Watch",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::WatchRequest request;
           request.set_id("nobody");
           const auto reader = stub.Watch(&context, request);
           v1::GameDayStatus status;
           while (reader->Read(&status)) {
           }
           return reader->Finish();
         });
       }},
      {"List",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::ListReply reply;
           return stub.List(&context, {}, &reply);
         });
       }},
      {"Show",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::ShowRequest request;
           v1::ShowReply reply;
           request.set_id("nobody");
           return stub.Show(&context, request, &reply);
         });
       }},
      {"OpenPage",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::OpenPageReply reply;
           return stub.OpenPage(&context, {}, &reply);
         });
       }},
      {"PostSeries",
       [](const Channel& channel) {
         return people(channel, [](Stub& stub, Context& context) {
           v1::PostSeriesReply reply;
           return stub.PostSeries(&context, {}, &reply);
         });
       }},
      {"Attend",
       [](const Channel& channel) {
         RawAgent agent(channel);
         agent.beat();  // without a hello
         return agent.end();
       }},
  };
  return all;
}

class Access : public Served {
 protected:
  // Calls everything; whatever is not `allowed` comes back with `code`, and stands in the audit
  // with the caller and the reason.
  void expect(const Channel& channel, const Names& allowed, grpc::StatusCode code,
              const std::string& reason, const std::string& name = "") const {
    for (const auto& [call, make] : calls()) {
      SCOPED_TRACE(call);
      const std::size_t before = audit().size();
      const grpc::Status status = make(channel);
      const auto entries = audit();
      ASSERT_GT(entries.size(), before);
      const AuditEntry& entry = entries[before];
      EXPECT_EQ(entry.call, call);
      EXPECT_EQ(entry.name, name);
      EXPECT_THAT(entry.from, HasSubstr("127.0.0.1"));
      if (allowed.contains(call)) {
        EXPECT_TRUE(entry.allowed) << entry.detail;
        EXPECT_NE(status.error_code(), grpc::StatusCode::UNAUTHENTICATED);
        EXPECT_NE(status.error_code(), grpc::StatusCode::PERMISSION_DENIED)
            << status.error_message();
        continue;
      }
      EXPECT_EQ(status.error_code(), code) << status.error_message();
      EXPECT_FALSE(status.error_details().empty()) << "nobody is left without a next step";
      EXPECT_FALSE(entry.allowed);
      EXPECT_THAT(entry.detail, HasSubstr(reason));
      EXPECT_EQ(entries.size(), before + 1) << entries.back().detail;
    }
  }
  void expect_nobody(const Channel& channel, const std::string& reason) const {
    expect(channel, {}, grpc::StatusCode::UNAUTHENTICATED, reason);
  }
};

TEST_F(Access, OfOperatorsIsToEverythingThatPeopleDo) {
  expect(
      issue_and_dial(Role::operator_, "maria"),
      {"Submit", "Check", "LocatePrimary", "MeasureBaseline", "Discover", "Start", "Lift", "Abort",
       "Stop", "Agents", "Watch", "MayContinue", "List", "Show", "OpenPage", "PostSeries"},
      grpc::StatusCode::PERMISSION_DENIED, "role operator is not allowed", "maria");
}

TEST_F(Access, OfObserversIsToLookingAndToTakingBack) {
  expect(issue_and_dial(Role::observer, "olaf"),
         {"Abort", "Stop", "Agents", "Watch", "MayContinue", "List", "Show", "OpenPage"},
         grpc::StatusCode::PERMISSION_DENIED, "role observer is not allowed", "olaf");
}

TEST_F(Access, OfAgentsIsToAttending) {
  expect(issue_and_dial(Role::agent, "a1"), {"Attend"}, grpc::StatusCode::PERMISSION_DENIED,
         "role agent is not allowed", "a1");
}

TEST_F(Access, OfControllersIsToNothing) {
  expect(dial_as("staging"), {}, grpc::StatusCode::PERMISSION_DENIED,
         "role controller is not allowed", "staging");
}

TEST_F(Access, IsNobodysWithoutACertificate) {
  expect_nobody(dial("", ""), "no certificate was shown");
}

TEST_F(Access, IsNobodysOfAnotherAuthority) {
  authority("others");
  issue(Role::operator_, "maria", "others");

  expect_nobody(dial_as("maria", "others"), "untrusted CA");
}

TEST_F(Access, IsNobodysWhoseCertificateEnded) {
  expect_nobody(dial_with(odd({.role = Role::operator_,
                               .name = "maria",
                               .validity = {.from = real_now() - 100, .until = real_now() - 10}})),
                "expired");
}

TEST_F(Access, IsNobodysWhoseCertificateHasNotBegun) {
  expect_nobody(
      dial_with(odd({.role = Role::operator_,
                     .name = "maria",
                     .validity = {.from = real_now() + 1000, .until = real_now() + 2000}})),
      "not valid");
}

TEST_F(Access, IsNobodysWhoseCertificateWasRevoked) {
  issue(Role::operator_, "maria");
  ASSERT_TRUE(pki::revoke(folder_ / "pki", "maria", real_now()));

  expect_nobody(dial_as("maria"), "revoked");
}

TEST_F(Access, IsNobodysWithoutARole) {
  const pki::Pair authority = ours();
  pki::Pair pair = odd({.role = Role::operator_,
                        .name = "maria",
                        .validity = {.from = real_now() - 100, .until = real_now() + 100}});
  change(pair, authority, {{NID_subject_alt_name, "DNS:maria.example"}});

  expect_nobody(dial_with(pair), "role");
}

TEST_F(Access, IsNobodysWithTwoRoles) {
  const pki::Pair authority = ours();
  pki::Pair pair = odd({.role = Role::agent,
                        .name = "a1",
                        .validity = {.from = real_now() - 100, .until = real_now() + 100}});
  change(pair, authority,
         {{NID_subject_alt_name,
           "URI:spiffe://x/chokepoint/agent/a1,URI:spiffe://x/chokepoint/operator/a1"}});

  expect_nobody(dial_with(pair), "");
}

TEST_F(Access, IsNobodysWhileTheListOfRevokedCertificatesCannotBeRead) {
  const Channel channel = issue_and_dial(Role::operator_, "maria");
  std::filesystem::remove(folder_ / "pki" / "revoked.pem");

  const grpc::Status status = calls().at("List")(channel);

  EXPECT_EQ(status.error_code(), grpc::StatusCode::UNAVAILABLE);
  EXPECT_THAT(last_refusal().detail, HasSubstr("revoked"));
}

TEST_F(Access, OfAnotherVersionIsOnlyForStopping) {
  issue(Role::operator_, "maria");
  for (const auto& [user_agent, words] : {std::pair("", "the caller's version is missing"),
                                          {"chokepoint/99.0.0", "the caller has version 99.0.0"}}) {
    const Channel channel = dial(text("pki/maria.pem"), text("pki/maria.key"), user_agent);
    for (const auto& [name, call] : calls()) {
      if (name == "Attend") continue;
      const bool is_refused = call(channel).error_message().starts_with(words);
      EXPECT_EQ(is_refused, name != "Stop" && name != "Abort") << name;
    }
  }
}

TEST_F(Access, IsThatOfOurUserWithoutCertificates) {
  server_.reset();
  game_days_.reset();
  store_.reset();
  config_.clear_authority();
  config_.clear_certificate();
  config_.clear_key();
  config_.clear_revoked();
  start();

  grpc::ChannelArguments arguments;
  arguments.SetUserAgentPrefix(own_user_agent());
  expect(grpc::CreateCustomChannel("127.0.0.1:" + std::to_string(server_->port()),
                                   grpc::InsecureChannelCredentials(), arguments),
         {"Submit", "Check", "LocatePrimary", "MeasureBaseline", "Discover", "Start", "Lift",
          "Abort", "Stop", "Agents", "Watch", "MayContinue", "List", "Show", "OpenPage",
          "PostSeries", "Attend"},
         grpc::StatusCode::OK, "", "user " + std::to_string(::geteuid()));

  const Authorizer& authorizer = server_->authorizer();
  EXPECT_TRUE(authorizer.identify({.user = 0}));
  for (const Caller& stranger : {Caller{.user = 12345}, Caller{}}) {
    const auto who = authorizer.identify(stranger);
    ASSERT_FALSE(who);
    EXPECT_EQ(who.error().code, Code::denied);
  }
}

TEST_F(Access, IsRefusedByTheHundredAndTheAuditOnlyCountsOn) {
  const Channel channel = dial("", "");
  // On a busy machine, a call can time out before it is refused.
  constexpr std::uint64_t kCalls = kMostRefusals + 50;
  for (int i = 0; i < 2 * kMostRefusals && server_->authorizer().refused() < kCalls; ++i) {
    (void)calls().at("List")(channel);
  }

  EXPECT_EQ(audit().size(), static_cast<std::size_t>(kMostRefusals));
  EXPECT_EQ(server_->authorizer().refused(), static_cast<std::uint64_t>(kMostRefusals) + 50);
  EXPECT_TRUE(calls().at("List")(issue_and_dial(Role::observer, "olaf")).ok());
  EXPECT_TRUE(audit().back().allowed) << "who is let in is always written down";
}

TEST_F(Access, LeavesNoLongTextsInTheAudit) {
  const auto stub = v1::GameDays::NewStub(issue_and_dial(Role::observer, "olaf"));
  v1::StopRequest request;
  request.set_reason(std::string(1 << 20, 'x') + "\n{\"forged\": true}");
  grpc::ClientContext context;
  bound(context);
  v1::StopReply reply;

  ASSERT_TRUE(stub->Stop(&context, request, &reply).ok());

  EXPECT_LE(audit().back().detail.size(), 1000U);
  EXPECT_LE(reply.reason().size(), 500U);
  EXPECT_LE((*store_->stop())->reason.size(), 500U);
}

}  // namespace
}  // namespace chokepoint::controller::testing
