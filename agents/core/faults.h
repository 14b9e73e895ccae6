#pragma once
// All faults of this host, and the commands about them. Never waits: workers look at targets, and
// answers go to whoever asked. Thread rule: one thread.

#include <deque>
#include <list>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "agents/core/clients.h"
#include "agents/core/fault.h"
#include "agents/core/metrics.h"

namespace chokepoint::agents {

class Faults {
 public:
  // Reverts what an earlier core left behind. All arguments must outlive this object.
  Faults(const Setup& setup, Clients& clients, Metrics& metrics);

  // Carries a command out, now or when its turn comes.
  void take(Clients::Command command);
  // Reverts what this client injected: it is gone.
  void end_those_of(int client);
  // Reverts everything, and accepts no more.
  void end_all(const std::string& why);

  // Handles what workers reported and what is due.
  void advance();

  // All that are not verified as reverted.
  std::vector<v1::StandingFault> standing() const;
  // Whether each that is left could not be reverted so many times.
  bool are_given_up(int tries) const;
  // Seconds since the oldest lease was renewed.
  double oldest_lease() const;

  void watch(std::vector<pollfd>& events) const;
  // When advance() has something to do, whatever workers report.
  Fault::Clock::time_point due() const;

 private:
  struct Held {
    Fault fault;
    int client;             // who injected it
    std::string order;      // not answered yet; otherwise empty
    std::string news = {};  // why the fault is watching, as its clients last heard
  };
  // Something that a worker finds out.
  struct Question {
    Worker worker;
    int client;
    std::string order;
  };
  // A command to revert, answered when all its faults are over or stuck.
  struct Revert {
    int client;
    std::string order;
    std::string id;  // empty: all
    std::set<std::string> left;
    std::optional<v1::OrderOutcome> failure = {};
    double took = 0;             // the longest of them
    std::string remainder = {};  // what is left for people to look at
  };

  bool is_cleaning_up() const;
  bool may_look_at_targets() const;
  void obey(int client, const v1::ToAgent& order);
  void inject(int client, const std::string& order, const v1::InjectOrder& inject);
  void renew(int client, const v1::RenewOrder& renew);
  void revert(int client, const std::string& order, const std::string& id);
  void plan(int client, const std::string& order, const v1::PlanOrder& plan);
  void look(int client, const std::string& order);
  void ask(int client, const std::string& order, const Worker::Job& job);
  template <class Condition>
  void drop_waiting(const std::string& why, Condition condition);
  void take_note(Held& held);
  void tell_news(Held& held);
  void settle(Held& held);
  void hear(const Question& question, const std::string& message);
  void answer_reverts();
  void remember_total(const Fault& fault);
  std::optional<Error> conflict_on(const std::string& object, const std::string& but) const;

  const Setup& setup_;
  Clients& clients_;
  Metrics& metrics_;
  std::deque<Clients::Command> waiting_;  // until we may look at targets
  std::size_t bytes_waiting_ = 0;
  std::list<Held> held_;
  std::list<Question> questions_;
  std::list<Revert> reverts_;
  // Final counts of the latest faults, by ID, for commands to revert them.
  std::deque<std::pair<std::string, v1::Touched>> totals_;
  bool is_ending_ = false;
};

}  // namespace chokepoint::agents
