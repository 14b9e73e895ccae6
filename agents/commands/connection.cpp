#include "agents/commands/connection.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/socket.h>

#include <cerrno>
#include <chrono>
#include <thread>

#include "agents/commands/start.h"
#include "agents/system/failure.h"

namespace chokepoint::agents {
namespace {

constexpr double kToAnswer = 5;  // seconds; a guardian needs two to replace a core that hangs
constexpr int kAttempts = 400;
constexpr std::chrono::milliseconds kBetweenAttempts(25);

}  // namespace

Error agent_died() {
  return {.code = Code::not_reverted,
          .message = "the agent died",
          .hint = "its guardian reverts all faults; to be sure: chokepoint-agent revert"};
}

Result<std::optional<Connection>> Connection::find(const std::string& folder) {
  const Descriptor opened(::open(folder.c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
  if (!opened.is_open()) {
    if (errno == ENOENT) return std::optional<Connection>();
    return system_error(fmt::format("cannot open {}", folder));
  }
  const sockaddr_un address = socket_in(opened.number());
  Descriptor socket(::socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0));
  if (::connect(socket.number(), reinterpret_cast<const sockaddr*>(&address), sizeof address) !=
      0) {
    if (errno == ENOENT || errno == ECONNREFUSED) return std::optional<Connection>();
    return system_error(fmt::format("cannot connect to the agent of {}", folder));
  }
  Connection connection{MessageSocket(std::move(socket))};
  if (!connection.socket_.is_trusted()) {
    return Error{.code = Code::denied,
                 .message = fmt::format("the agent of {} belongs to another user", folder)};
  }
  v1::ToAgent greeting;
  greeting.set_order("hello");
  connection.socket_.send(greeting);
  v1::FromAgent answer;
  if (const auto message = connection.socket_.receive(kToAnswer);
      message && answer.ParseFromString(*message)) {
    connection.hello_ = answer.hello();
    return std::optional(std::move(connection));
  }
  if (connection.is_closed()) return std::optional<Connection>();  // it ended just now
  return Error{.code = Code::timed_out,
               .message = fmt::format("the agent of {} does not answer", folder)};
}

Result<Connection> Connection::open(const v1::AgentConfig& config, const std::string& config_path) {
  Error last;
  for (int i = 0; i < kAttempts; ++i) {
    Result<std::optional<Connection>> found = find(config.state());
    if (found && *found) return **std::move(found);
    if (!found && found.error().code != Code::timed_out) return found.error();
    if (!found) {
      if (Status ended = end_owners(config.state()); !ended) return ended.error();
    }
    const Status started = start_agent(config, config_path, Life::temporary);
    if (started) continue;
    if (started.error().code != Code::conflict) return started.error();
    last = started.error();
    std::this_thread::sleep_for(kBetweenAttempts);  // another command starts one, or one ends
  }
  return last;
}

std::string Connection::send(v1::ToAgent command) {
  command.set_order(fmt::format("command-{}", ++commands_));
  socket_.send(command);
  return command.order();
}

Result<v1::OrderOutcome> Connection::ask(
    v1::ToAgent command, const std::function<void(const v1::OrderOutcome&)>& on_pending) {
  return await(send(std::move(command)), on_pending);
}

Result<v1::OrderOutcome> Connection::await(
    const std::string& order, const std::function<void(const v1::OrderOutcome&)>& on_pending) {
  while (!socket_.is_closed()) {
    v1::FromAgent answer;
    const auto message = socket_.receive(3600);
    if (!message || !answer.ParseFromString(*message) || !answer.has_outcome()) continue;
    if (answer.outcome().order() == order) return answer.outcome();
    if (answer.outcome().code() != v1::OUTCOME_CODE_PENDING) {
      outcomes_.push_back(answer.outcome());
    } else if (on_pending) {
      on_pending(answer.outcome());
    }
  }
  return agent_died();
}

std::optional<v1::OrderOutcome> Connection::next() {
  while (outcomes_.empty()) {
    const auto message = socket_.receive();
    if (!message) return std::nullopt;
    v1::FromAgent answer;
    if (answer.ParseFromString(*message) && answer.has_outcome()) {
      outcomes_.push_back(answer.outcome());
    }
  }
  const v1::OrderOutcome outcome = outcomes_.front();
  outcomes_.pop_front();
  return outcome;
}

}  // namespace chokepoint::agents
