#pragma once
// A command's connection to the agent that owns the state folder.

#include <deque>
#include <functional>
#include <optional>
#include <string>

#include "agents/system/message_socket.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/agent_link.pb.h"

namespace chokepoint::agents {

// What a command says when the agent dies before it has answered.
Error agent_died();

class Connection {
 public:
  // To the agent that runs; nothing when none does. Errors: timed_out when it does not answer,
  // denied when it belongs to another user.
  static Result<std::optional<Connection>> find(const std::string& folder);

  // The same, but starts an agent when none runs, and replaces one that does not answer.
  static Result<Connection> open(const v1::AgentConfig& config, const std::string& config_path);

  // What the agent said about itself.
  const v1::Hello& hello() const { return hello_; }

  // Sends the command and waits for its outcome. `on_pending` hears why a revert must wait.
  // Errors: unavailable when the agent dies.
  Result<v1::OrderOutcome> ask(v1::ToAgent command,
                               const std::function<void(const v1::OrderOutcome&)>& on_pending = {});
  // The same for a command that was sent.
  Result<v1::OrderOutcome> await(const std::string& order,
                                 const std::function<void(const v1::OrderOutcome&)>& on_pending);
  // Sends it only. Gives the ID that its outcome will have.
  std::string send(v1::ToAgent command);

  // The next outcome, or nothing. Never waits.
  std::optional<v1::OrderOutcome> next();
  bool is_closed() const { return socket_.is_closed(); }
  pollfd event() const { return socket_.event(); }

 private:
  explicit Connection(MessageSocket socket) : socket_(std::move(socket)) {}

  MessageSocket socket_;
  v1::Hello hello_;
  std::deque<v1::OrderOutcome> outcomes_;  // that came while ask() waited for another one
  int commands_ = 0;
};

}  // namespace chokepoint::agents
