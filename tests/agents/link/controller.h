#pragma once
// A controller that speaks to an agent as the real one does, and remembers what it hears.

#include <grpcpp/grpcpp.h>

#include <condition_variable>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "chokepoint/v1/agent_link.grpc.pb.h"
#include "tests/agents/host.h"
#include "tests/patience.h"

namespace chokepoint::agents {

class Controller : public v1::AgentLink::Service {
 public:
  explicit Controller(const std::string& address,
                      std::shared_ptr<grpc::ServerCredentials> credentials) {
    grpc::ServerBuilder builder;
    builder.AddListeningPort(address, credentials, &port_);
    builder.RegisterService(this);
    server_ = builder.BuildAndStart();
  }
  ~Controller() override { stop(); }

  int port() const { return port_; }
  void stop() {
    if (server_) server_->Shutdown(std::chrono::system_clock::now());
    server_.reset();
  }

  grpc::Status Attend(grpc::ServerContext* /*context*/,
                      grpc::ServerReaderWriter<v1::ToAgent, v1::FromAgent>* call) override {
    {
      const std::lock_guard lock(mutex_);
      call_ = call;
    }
    v1::FromAgent said;
    while (call->Read(&said)) {
      const std::lock_guard lock(mutex_);
      heard_.push_back(said);
      news_.notify_all();
    }
    const std::lock_guard lock(mutex_);
    call_ = nullptr;
    return grpc::Status::OK;
  }

  bool order(const v1::ToAgent& order) {
    const std::lock_guard lock(mutex_);
    return call_ != nullptr && call_->Write(order);
  }
  bool inject(const std::string& order_id, const std::string& id, std::string_view fault) {
    v1::ToAgent order_of;
    order_of.set_order(order_id);
    order_of.mutable_inject()->set_id(id);
    *order_of.mutable_inject()->mutable_fault() = fault_of(fault);
    return order(order_of);
  }
  bool revert(const std::string& order_id, const std::string& id) {
    v1::ToAgent order_of;
    order_of.set_order(order_id);
    order_of.mutable_revert()->set_id(id);
    return order(order_of);
  }
  void renew(const std::string& id) {
    v1::ToAgent order_of;
    order_of.mutable_renew()->add_ids(id);
    order(order_of);
  }

  // The first that holds of what was said, or will be said in time; it is forgotten.
  std::optional<v1::FromAgent> hear(const std::function<bool(const v1::FromAgent&)>& wanted) {
    std::unique_lock lock(mutex_);
    std::optional<v1::FromAgent> found;
    news_.wait_for(lock, std::chrono::seconds(kHangSeconds), [&] {
      for (auto said = heard_.begin(); said != heard_.end(); ++said) {
        if (!wanted(*said)) continue;
        found = *said;
        heard_.erase(said);
        return true;
      }
      return false;
    });
    return found;
  }
  std::optional<v1::Hello> hello() {
    const auto said = hear([](const v1::FromAgent& one) { return one.has_hello(); });
    return said ? std::optional(said->hello()) : std::nullopt;
  }
  std::optional<v1::OrderOutcome> outcome(const std::string& order) {
    const auto said = hear([&](const v1::FromAgent& one) {
      return one.has_outcome() && one.outcome().order() == order;
    });
    return said ? std::optional(said->outcome()) : std::nullopt;
  }

 private:
  int port_ = 0;
  std::unique_ptr<grpc::Server> server_;
  std::mutex mutex_;
  std::condition_variable news_;
  std::deque<v1::FromAgent> heard_;
  grpc::ServerReaderWriter<v1::ToAgent, v1::FromAgent>* call_ = nullptr;
};

}  // namespace chokepoint::agents
