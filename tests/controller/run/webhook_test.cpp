#include "controller/run/webhook.h"

#include <gmock/gmock.h>
#include <httplib.h>

#include <nlohmann/json.hpp>
#include <string>
#include <thread>
#include <vector>

namespace chokepoint::controller {
namespace {

TEST(WebhookMessage, IsSentOnlyAtTheStartAndAtTheEnd) {
  v1::GameDayStatus status;
  for (const auto state : {v1::GAME_DAY_STATE_RUNNING, v1::GAME_DAY_STATE_REVERTING}) {
    status.set_state(state);
    EXPECT_FALSE(webhook_body(status));
  }
  status.set_state(v1::GAME_DAY_STATE_STEADYING);
  EXPECT_THAT(webhook_body(status).value_or(""), testing::HasSubstr(R"("event":"started")"));
  status.set_state(v1::GAME_DAY_STATE_REFUSED);
  EXPECT_THAT(webhook_body(status).value_or(""), testing::HasSubstr(R"("event":"ended")"));
}

TEST(WebhookMessage, KeepsTheTextOfUsersFromMentioningAnybody) {
  v1::GameDayStatus status;
  status.set_id("shop-1");
  status.set_deployment("staging");
  status.add_faults("zone-lost");
  status.set_state(v1::GAME_DAY_STATE_ABORTED);
  status.set_reason("<!channel> \"a\" & b");
  status.mutable_objectives()->set_result(v1::GameDayVerdict::RESULT_MISSED);

  const auto body = nlohmann::json::parse(webhook_body(status).value_or("{}"));

  EXPECT_EQ(
      body.at("text").get<std::string>(),
      "Game day shop-1 on staging (zone-lost) ended: aborted: &lt;!channel&gt; \"a\" &amp; b\n"
      "Objectives: missed. Prediction: unknown.");
  EXPECT_EQ(body.at("reason").get<std::string>(), status.reason());
}

TEST(WebhookMessage, AnnouncesAMeasurementOnceAndThenOnlyBadEnds) {
  httplib::Server receiver;
  std::vector<std::string> received;
  receiver.Post("/", [&](const httplib::Request& request, httplib::Response&) {
    const auto body = nlohmann::json::parse(request.body);
    received.push_back(body.value("id", "") + " " + body.value("event", ""));
  });
  v1::Webhook webhook;
  webhook.set_url("http://127.0.0.1:" + std::to_string(receiver.bind_to_any_port("127.0.0.1")) +
                  "/");
  std::thread listening([&] { receiver.listen_after_bind(); });
  {
    WebhookSender sender(webhook);
    for (const std::string id : {"first", "second", "stuck", "aborted"}) {
      v1::GameDayStatus status;
      status.set_id(id);
      status.set_state(v1::GAME_DAY_STATE_STEADYING);
      sender.on_trial_state(status);
      status.set_state(id == "aborted" ? v1::GAME_DAY_STATE_ABORTED
                                       : v1::GAME_DAY_STATE_INCONCLUSIVE);
      if (id == "stuck") status.mutable_recovery()->add_not_back("buy");
      sender.on_trial_state(status);
    }
  }
  receiver.stop();
  listening.join();
  EXPECT_THAT(received, testing::ElementsAre("first started", "stuck ended", "aborted ended"));
}

TEST(WebhookMessage, ErrorsDoNotShowTheUrl) {
  v1::Webhook webhook;
  webhook.set_url("htps://chat.example/s3cret");
  const Status checked = check_webhook(webhook);
  ASSERT_FALSE(checked);
  EXPECT_THAT(checked.error().message, testing::Not(testing::HasSubstr("s3cret")));
}

}  // namespace
}  // namespace chokepoint::controller
