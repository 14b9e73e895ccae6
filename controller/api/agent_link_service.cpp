#include "controller/api/agent_link_service.h"

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <deque>
#include <optional>
#include <utility>
#include <vector>

#include "controller/gate/allowance.h"
#include "infra/rpc/status.h"
#include "infra/rpc/version.h"

namespace chokepoint::controller {
namespace {

using Clock = std::chrono::steady_clock;

constexpr std::chrono::seconds kBelieved(5);  // a certificate, until it is looked at again
constexpr std::chrono::seconds kBetweenLooks(1);
constexpr std::chrono::seconds kToSayHello(10);
constexpr std::chrono::seconds kToTakeStatus(2);    // until a call that ended is cut off
constexpr std::size_t kMostUnsent = 16UL << 20;     // bytes to an agent that reads none
constexpr std::size_t kLargestFromAgent = 1 << 20;  // bytes from an agent
constexpr double kSentAtOnce = 4 << 20;             // bytes from an agent
constexpr double kSentPerSecond = 256 << 10;        //
constexpr double kPerMessage = 256;                 // bytes that a message counts in addition
constexpr std::size_t kPerUnsent = sizeof(v1::ToAgent) + 128;

}  // namespace

class AgentLinkService::Way final : public Line {
 public:
  explicit Way(Call& call) : call_(&call) {}
  void send(const v1::ToAgent& message) override;
  void hang_up(const Error& reason) override;
  std::optional<Authorizer::Judged> judge();
  void let_in(const Authorizer::Admission& admission);
  void look(Clock::time_point now);
  void cut() {
    const std::lock_guard lock(mutex_);
    call_ = nullptr;
  }

 private:
  std::mutex mutex_;
  Call* call_;
};

class AgentLinkService::Call final : public grpc::ServerBidiReactor<v1::FromAgent, v1::ToAgent> {
 public:
  Call(AgentLinkService& service, grpc::CallbackServerContext* context)
      : service_(service),
        authorizer_(service.authorizer_),
        registry_(service.registry_),
        context_(context),
        caller_(service.callers_.find(context->peer())),
        way_(std::make_shared<Way>(*this)) {
    const std::lock_guard lock(service_.mutex_);
    service_.ways_.insert(way_);
    service_.arrived_.push_back(way_);
    service_.something_.notify_all();
  }

  Authorizer::Judged judge() const {
    return authorizer_.judge(caller_, "Attend", {Role::agent}, "");
  }
  // Nothing that the caller says is read before.
  void let_in(const Authorizer::Admission& admission) {
    if (!admission.status.ok()) return end(admission.status);
    const std::lock_guard lock(mutex_);  // so that it is not over before the first read begins
    if (is_finished_) return;
    who_ = admission.who;
    let_in_ = believed_ = Clock::now();
    StartRead(&said_);
  }

  void OnReadDone(bool ok) override {
    if (!ok) return end(grpc::Status::OK);
    if (grpc::Status status = take(); !status.ok()) return end(status);
    StartRead(&said_);
  }

  void OnWriteDone(bool ok) override {
    const std::lock_guard lock(mutex_);
    unsent_bytes_ -= unsent_.front().second;
    unsent_.pop_front();
    if (ok && !is_finished_ && !unsent_.empty()) {
      StartWrite(&unsent_.front().first);
    } else {
      is_writing_ = false;
    }
  }

  void OnCancel() override { end(grpc::Status::CANCELLED); }

  void OnDone() override {
    way_->cut();
    {
      const std::lock_guard lock(service_.mutex_);
      service_.ways_.erase(way_);
    }
    if (!agent_.empty()) {
      spdlog::info("agent {} hung up", agent_);
      registry_.leave(agent_, way_.get());
    }
    delete this;
  }

  void send(const v1::ToAgent& message) {
    const std::size_t bytes = message.ByteSizeLong() + kPerUnsent;
    {
      const std::lock_guard lock(mutex_);
      if (is_finished_) return;
      if (unsent_bytes_ + bytes <= kMostUnsent) {
        unsent_bytes_ += bytes;
        unsent_.emplace_back(message, bytes);
        if (!std::exchange(is_writing_, true)) StartWrite(&unsent_.front().first);
        return;
      }
    }
    refuse({grpc::StatusCode::RESOURCE_EXHAUSTED, "the agent stopped reading messages"});
  }

  // Ends the call; nobody reaches the agent by it from now on.
  void end(const grpc::Status& status) {
    std::string agent;
    {
      const std::lock_guard lock(mutex_);
      if (std::exchange(is_finished_, true)) return;
      ended_ = Clock::now();
      agent = agent_;
    }
    if (!agent.empty()) registry_.leave(agent, way_.get());
    Finish(status);
  }

  void look(Clock::time_point now) {
    bool is_silent = false;
    {
      const std::lock_guard lock(mutex_);
      if (ended_) {
        // What was still to be sent goes first, and the agent may take none of it.
        if (now - *ended_ > kToTakeStatus) context_->TryCancel();
        return;
      }
      if (!let_in_) return;
      is_silent = agent_.empty() && now - *let_in_ > kToSayHello;
    }
    if (is_silent) {
      return refuse({grpc::StatusCode::DEADLINE_EXCEEDED, "the agent sent no Hello in time"});
    }
    if (now - believed_ < kBelieved) return;
    believed_ = now;
    const Result<Identity> who = authorizer_.identify(caller_);
    if (who) return;
    refuse({grpc::StatusCode::UNAUTHENTICATED, who.error().message, who.error().hint});
  }

 private:
  // Ends a call that had been let in, and writes down why.
  void refuse(const grpc::Status& status) {
    authorizer_.refuse(caller_, who_, "Attend", status.error_message());
    end(status);
  }

  grpc::Status refused(const grpc::Status& status) {
    authorizer_.refuse(caller_, who_, "Attend", status.error_message());
    return status;
  }

  grpc::Status take() {
    const std::size_t bytes = said_.ByteSizeLong();
    const double wait = allowance_.take(static_cast<double>(bytes) + kPerMessage, Clock::now());
    if (bytes > kLargestFromAgent || wait > 0) {
      return refused(
          {grpc::StatusCode::RESOURCE_EXHAUSTED, "the agent exceeded its message limit"});
    }
    if (!agent_.empty() && said_.hello().agent() == agent_ && !said_.hello().offers().empty()) {
      registry_.update_offers(said_.hello());
      return grpc::Status::OK;
    }
    if (agent_.empty() != said_.has_hello()) {
      return refused(
          {grpc::StatusCode::INVALID_ARGUMENT, "an agent must send Hello first, and only once"});
    }
    switch (said_.said_case()) {
      case v1::FromAgent::kHello:
        return join(said_.hello());
      case v1::FromAgent::kHeartbeat:
        registry_.heard(agent_, said_.heartbeat());
        return grpc::Status::OK;
      case v1::FromAgent::kOutcome:
        registry_.heard(agent_, said_.outcome());
        return grpc::Status::OK;
      case v1::FromAgent::SAID_NOT_SET:
        return grpc::Status::OK;
    }
    return grpc::Status::OK;
  }

  grpc::Status join(const v1::Hello& hello) {
    Status joined = authorizer_.is_agent(who_, hello.agent());
    if (joined) joined = check_same_version("the agent", hello.version(), own_version());
    if (joined) joined = registry_.join(way_, hello);
    if (!joined) return refused(status_of(joined.error()));
    {
      const std::lock_guard lock(mutex_);
      agent_ = hello.agent();
    }
    spdlog::info("agent {} is here, from {}", agent_, caller_.address);
    return grpc::Status::OK;
  }

  AgentLinkService& service_;
  Authorizer& authorizer_;
  Registry& registry_;
  grpc::CallbackServerContext* context_;
  const Caller caller_;
  std::shared_ptr<Way> way_;
  Identity who_;
  v1::FromAgent said_;
  Allowance allowance_{kSentAtOnce, kSentPerSecond};
  Clock::time_point believed_;  // of the thread that looks

  std::mutex mutex_;
  std::string agent_;  // written once, by the thread that reads, which needs no lock to read it
  std::deque<std::pair<v1::ToAgent, std::size_t>> unsent_;  // the first is being sent: is_writing_
  std::size_t unsent_bytes_ = 0;
  bool is_writing_ = false;
  bool is_finished_ = false;
  std::optional<Clock::time_point> let_in_;
  std::optional<Clock::time_point> ended_;
};

void AgentLinkService::Way::send(const v1::ToAgent& message) {
  const std::lock_guard lock(mutex_);
  if (call_ != nullptr) call_->send(message);
}

void AgentLinkService::Way::hang_up(const Error& reason) {
  const std::lock_guard lock(mutex_);
  if (call_ != nullptr) call_->end(status_of(reason));
}

std::optional<Authorizer::Judged> AgentLinkService::Way::judge() {
  const std::lock_guard lock(mutex_);
  return call_ == nullptr ? std::nullopt : std::optional(call_->judge());
}

void AgentLinkService::Way::let_in(const Authorizer::Admission& admission) {
  const std::lock_guard lock(mutex_);
  if (call_ != nullptr) call_->let_in(admission);
}

void AgentLinkService::Way::look(Clock::time_point now) {
  const std::lock_guard lock(mutex_);
  if (call_ != nullptr) call_->look(now);
}

AgentLinkService::AgentLinkService(const ConnectedCallers& callers, Authorizer& authorizer,
                                   Registry& registry)
    : callers_(callers), authorizer_(authorizer), registry_(registry), thread_([this] { run(); }) {}

AgentLinkService::~AgentLinkService() {
  {
    const std::lock_guard lock(mutex_);
    is_ending_ = true;
    something_.notify_all();
  }
  thread_.join();
}

void AgentLinkService::run() {
  std::unique_lock lock(mutex_);
  Clock::time_point look_at = Clock::now() + kBetweenLooks;
  while (!is_ending_) {
    something_.wait_until(lock, look_at, [this] { return is_ending_ || !arrived_.empty(); });
    const auto arrived = std::exchange(arrived_, {});
    std::vector<std::shared_ptr<Way>> all;
    if (Clock::now() >= look_at) {
      all.assign(ways_.begin(), ways_.end());
      look_at = Clock::now() + kBetweenLooks;
    }
    lock.unlock();
    let_in(arrived);
    for (const auto& way : all) way->look(Clock::now());
    lock.lock();
  }
}

void AgentLinkService::let_in(const std::vector<std::shared_ptr<Way>>& ways) {
  std::vector<std::shared_ptr<Way>> there;
  std::vector<Authorizer::Judged> judged;
  for (const auto& way : ways) {
    auto one = way->judge();
    if (!one) continue;  // it hung up meanwhile
    there.push_back(way);
    judged.push_back(*std::move(one));
  }
  authorizer_.write(judged);
  for (std::size_t i = 0; i < there.size(); ++i) there[i]->let_in(judged[i].admission);
}

grpc::ServerBidiReactor<v1::FromAgent, v1::ToAgent>* AgentLinkService::Attend(
    grpc::CallbackServerContext* context) {
  return new Call(*this, context);
}

}  // namespace chokepoint::controller
