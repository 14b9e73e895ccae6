#include "agents/core/clients.h"

#include <sys/socket.h>

#include <algorithm>

namespace chokepoint::agents {
namespace {

constexpr std::size_t kMostLocals = 64;
constexpr std::size_t kRemembered = 1000;   // commands of the controller
constexpr std::size_t kLongestOrder = 200;  // bytes of the name of a command

bool read(const std::string& message, v1::ToAgent& order) {
  return order.ParseFromString(message) && order.order().size() <= kLongestOrder;
}

}  // namespace

Status Clients::connect_to_controller() { return link_.keep_up(); }

std::optional<Clients::Command> Clients::next() {
  accept();
  for (auto local = locals_.begin(); local != locals_.end();) {
    while (const auto message = local->socket.receive()) {
      Command command{.client = local->number, .order = {}};
      if (read(*message, command.order)) return command;
    }
    if (local->socket.is_closed()) {
      leavers_.push_back(local->number);
      local = locals_.erase(local);
    } else {
      ++local;
    }
  }
  while (const auto message = link_.receive()) {
    Command command{.client = kController, .order = {}};
    if (read(*message, command.order)) return command;
  }
  return std::nullopt;
}

void Clients::accept() {
  Descriptor caller(::accept4(listener_.number(), nullptr, nullptr, SOCK_CLOEXEC));
  if (!caller.is_open()) return;
  MessageSocket socket(std::move(caller));
  if (!socket.is_trusted() || locals_.size() >= kMostLocals) return;
  locals_.push_back({.number = ++last_, .socket = std::move(socket)});
}

bool Clients::answer_again(int client, const v1::ToAgent& order) {
  if (client != kController || order.does_case() == v1::ToAgent::DOES_NOT_SET) return false;
  const auto earlier = std::find_if(outcomes_.begin(), outcomes_.end(), [&](const auto& outcome) {
    return outcome.order() == order.order();
  });
  if (earlier == outcomes_.end()) return false;
  v1::FromAgent again;
  *again.mutable_outcome() = *earlier;
  send(client, again);
  return true;
}

void Clients::answer(int client, const std::string& order, const std::string& id,
                     v1::OrderOutcome outcome) {
  outcome.set_order(order);
  outcome.set_id(id);
  if (client == kController && !order.empty() && outcome.plan().empty() &&
      outcome.counts().empty()) {
    outcomes_.push_back(outcome);
    if (outcomes_.size() > kRemembered) outcomes_.pop_front();
  }
  v1::FromAgent message;
  *message.mutable_outcome() = std::move(outcome);
  send(client, message);
}

void Clients::send(int client, const v1::FromAgent& message) {
  if (client == kController) return link_.send(message);
  for (Local& local : locals_) {
    if (local.number == client) local.socket.send(message);
  }
}

void Clients::watch(std::vector<pollfd>& events) const {
  events.push_back({.fd = listener_.number(), .events = POLLIN, .revents = 0});
  for (const Local& local : locals_) events.push_back(local.socket.event());
  link_.watch(events);
}

}  // namespace chokepoint::agents
