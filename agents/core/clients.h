#pragma once
// The clients that send commands to an agent: programs on this host, and the controller. Never
// waits. Thread rule: one thread.

#include <deque>
#include <list>
#include <optional>
#include <string>
#include <vector>

#include "agents/core/controller_link.h"
#include "agents/system/message_socket.h"
#include "chokepoint/v1/agent_link.pb.h"

namespace chokepoint::agents {

class Clients {
 public:
  static constexpr int kNobody = -1;
  static constexpr int kController = 0;  // all others have numbers above, and never the same

  Clients(Descriptor listener, const v1::ControllerAddress& controller)
      : listener_(std::move(listener)), link_(controller) {}

  // Keeps the connection to the controller up, from the first call on. Errors: as
  // ControllerLink::keep_up.
  Status connect_to_controller();
  void stop_dialling() { link_.stop_dialling(); }
  bool is_connected_to_controller() const { return link_.is_up(); }

  struct Command {
    int client = kNobody;
    v1::ToAgent order;
  };
  // The next command, or nothing.
  std::optional<Command> next();
  // Whether the controller repeats a command that it has an answer to. Gives it the same again.
  bool answer_again(int client, const v1::ToAgent& order);

  // Programs on this host that have hung up since the last call.
  std::vector<int> take_leavers() { return std::exchange(leavers_, {}); }
  // Whether no program on this host is connected.
  bool are_gone() const { return locals_.empty(); }
  bool has_anybody_come() const { return last_ > kController; }

  void answer(int client, const std::string& order, const std::string& id,
              v1::OrderOutcome outcome);
  void send(int client, const v1::FromAgent& message);

  // Waits for a moment until the controller has heard everything.
  void finish() { link_.finish(); }

  void watch(std::vector<pollfd>& events) const;
  // When to call connect_to_controller() again.
  std::optional<ControllerLink::Clock::time_point> due() const { return link_.due(); }

 private:
  struct Local {
    int number;
    MessageSocket socket;
  };
  void accept();

  Descriptor listener_;
  ControllerLink link_;
  std::list<Local> locals_;
  std::vector<int> leavers_;
  int last_ = kController;
  std::deque<v1::OrderOutcome> outcomes_;  // for the controller, without plans and counts
};

}  // namespace chokepoint::agents
