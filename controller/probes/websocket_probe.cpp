// A thread follows the feed, and each test asks it for a ping. It connects again only when the
// connection ends, as most clients do: a new subscription would hide a silent one.
#include <algorithm>
#include <charconv>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "controller/probes/content_check.h"
#include "controller/probes/heartbeat.h"
#include "controller/probes/json_answer.h"
#include "controller/probes/kinds.h"
#include "controller/probes/websocket_client.h"

namespace chokepoint::controller {
namespace {

std::vector<std::string> opening_messages(const v1::WebSocketProbe& probe) {
  std::vector<std::string> messages(probe.send().begin(), probe.send().end());
  std::erase(messages, "");
  return messages;
}

ContentRules feed_rules(const v1::WebSocketProbe& probe, double timeout) {
  const double usual = probe.advances().empty() ? timeout : kUsualMaxAge;
  return {.requests = opening_messages(probe),
          .contains = probe.contains(),
          .advances = probe.advances(),
          .max_age_s = probe.has_max_age() ? probe.max_age() : usual,
          .is_feed = true};
}

class WebSocketAsker final : public Asker {
 public:
  WebSocketAsker(const v1::WebSocketProbe& probe, Url url, double timeout)
      : probe_(probe),
        url_(std::move(url)),
        timeout_(timeout),
        max_age_s_(feed_rules(probe, timeout).max_age_s),
        lookup_(url_.address),
        content_(feed_rules(probe, timeout)) {}

  ~WebSocketAsker() override {
    {
      const std::scoped_lock lock(mutex_);
      is_ending_ = true;
      changed_.notify_all();
    }
    if (thread_.joinable()) thread_.join();
  }

  Answer ask() override {
    const Deadline deadline(timeout_);
    std::unique_lock lock(mutex_);
    if (!thread_.joinable()) thread_ = std::thread([this] { run(); });
    const std::uint64_t test = ++asked_;
    if (client_ != nullptr) client_->wake();
    changed_.notify_all();
    // A test that waited for the end of a silence would date that end too early.
    if (const std::string silence = content_.judge_silence(steady_seconds()); !silence.empty()) {
      Answer answer = deadline.bad(refusal_.empty() ? silence : silence + ", after " + refusal_);
      answer.is_missing = !sends_other_messages();
      return answer;
    }
    if (!changed_.wait_until(lock, deadline.at(),
                             [&] { return std::max(passed_, failed_) >= test; }))
      return deadline.missing(deadline.missed("answer"));
    if (failed_ < test) return deadline.good("feed is live");
    return is_wrong_message_ ? deadline.bad(failure_) : deadline.missing(failure_);
  }

  bool allows_overlap() const override { return true; }
  std::string awaits() const override { return content_.awaits(); }
  void begin_faults(const std::vector<v1::OfferedLie>& lies) override {
    content_.begin_faults(lies);
  }
  v1::ProbeCoverage coverage() const override { return content_.coverage(); }

 private:
  // The feed has worked for all of `max_age`, so it could have sent what is wanted.
  bool sends_other_messages() const {
    const double since_s = steady_seconds() - max_age_s_;
    return client_ != nullptr && refusal_.empty() && working_since_s_ < since_s &&
           last_message_s_ > since_s + max_age_s_ / 2;
  }

  void run() {
    std::unique_lock lock(mutex_);
    while (true) {
      changed_.wait(lock, [this] { return is_ending_ || asked_ > std::max(passed_, failed_); });
      if (is_ending_) return;
      lock.unlock();
      content_.begin_connection();
      auto opened = WebSocketClient::open(
          url_, lookup_, client_settings(probe_), opening_messages(probe_), Deadline(timeout_),
          {.on_message = [this](std::string_view text) { take_message(text); },
           .on_pong = [this](std::string_view text) { take_pong(text); }});
      lock.lock();
      if (!opened) {
        fail(opened.error().message);
        continue;
      }
      client_ = *std::move(opened);
      fail(follow(lock));
      client_.reset();
    }
  }

  // Returns why the connection has ended.
  std::string follow(std::unique_lock<std::mutex>& lock) {
    std::uint64_t pinged = 0;
    const v1::FeedHeartbeat& heartbeat = probe_.heartbeat();
    double beaten_s = steady_seconds();
    while (!is_ending_) {
      if (heartbeat.has_every() && steady_seconds() - beaten_s >= heartbeat.every()) {
        beaten_s = steady_seconds();
        client_->send(heartbeat.send());
      }
      if (pinged < asked_ && client_->ping(std::to_string(asked_))) pinged = asked_;
      if (!answers_pings_) pass(asked_);
      lock.unlock();
      const Status alive = client_->step();
      lock.lock();
      if (!alive) return alive.error().message;
    }
    return "";
  }

  void take_message(std::string_view text) {
    if (auto reply = reply_to_heartbeat(probe_.heartbeat(), text)) {
      if (!probe_.heartbeat().has_every()) client_->send(*std::move(reply));
      return;
    }
    const std::string flaw = content_.judge_message(text, steady_seconds());
    const std::scoped_lock lock(mutex_);
    const double now_s = steady_seconds();
    if (!refusal_.empty() || now_s - last_message_s_ > max_age_s_ / 2) working_since_s_ = now_s;
    last_message_s_ = now_s;
    refusal_ = flaw;
    if (flaw.empty()) return;
    const nlohmann::json message = parse_answer(text);
    fail(flaw, !message.is_discarded() && protocol_error_in(message).empty());
  }

  void take_pong(std::string_view payload) {
    std::uint64_t test = 0;
    std::from_chars(payload.begin(), payload.end(), test);
    const std::scoped_lock lock(mutex_);
    if (test == 0 || test > asked_) return;
    answers_pings_ = true;
    pass(test);
  }

  void pass(std::uint64_t test) {
    if (test <= passed_) return;
    passed_ = test;
    changed_.notify_all();
  }

  // Fails the tests that wait, or else the next one.
  void fail(std::string why, bool is_wrong_message = false) {
    is_wrong_message_ = is_wrong_message;
    failed_ = asked_ > std::max(passed_, failed_) ? asked_ : asked_ + 1;
    refusal_ = failure_ = std::move(why);
    changed_.notify_all();
  }

  const v1::WebSocketProbe probe_;
  const Url url_;
  const double timeout_;
  const double max_age_s_;
  Lookup lookup_;
  ContentCheck content_;

  std::mutex mutex_;
  std::condition_variable changed_;
  std::unique_ptr<WebSocketClient> client_;  // null without a connection
  // Tests are numbered. These are the last one that began, whose connection worked, and that
  // failed.
  std::uint64_t asked_ = 0;
  std::uint64_t passed_ = 0;
  std::uint64_t failed_ = 0;
  std::string failure_;
  bool is_wrong_message_ = false;  // the failure is neither an error nor a lost connection
  double last_message_s_ = 0;
  double working_since_s_ = 0;  // without a failure or a long gap between messages
  std::string refusal_;         // the latest failure, until a good message comes
  bool answers_pings_ = false;  // some servers never do
  bool is_ending_ = false;
  std::thread thread_;
};

}  // namespace

Result<std::unique_ptr<Asker>> make_websocket_asker(const v1::WebSocketProbe& probe,
                                                    double timeout) {
  Result<Url> url = parse_websocket_url(probe.url());
  if (!url) return url.error();
  if (!url->is_https && probe.tls().ByteSizeLong() > 0)
    return Error{.message = "'tls' has no effect on a ws URL", .hint = "begin it with wss://"};
  if (const Status right = check_heartbeat(probe); !right) return right.error();
  if (const Status right = check_settings(client_settings(probe)); !right) return right.error();
  return std::unique_ptr<Asker>(std::make_unique<WebSocketAsker>(probe, *std::move(url), timeout));
}

}  // namespace chokepoint::controller
