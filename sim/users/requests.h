#pragma once
// Everything that users ask: builds the traffic engine's model from the components and keeps its
// stations in step with them, and judges the capabilities by what succeeds.

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <span>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "sim/components/component.h"
#include "sim/traffic/engine.h"
#include "sim/users/call_paths.h"
#include "sim/users/capability.h"
#include "sim/users/queue_inflow.h"

namespace chokepoint::sim {

class Requests {
 public:
  // For `exact` and `measures_waits`, see traffic::Model. `demand_from`: how far into the users'
  // demand it begins, seconds.
  Requests(World& world, Components& components, bool exact, bool measures_waits,
           double demand_from);

  // Starts the demand and the judging of capabilities, at time 0.
  void start();
  void advance() { engine_->advance(world_.now()); }
  std::uint64_t event_count() const { return engine_->event_count(); }
  // Adds a sample to the record; changes nothing else.
  void sample(bool with_components);

  traffic::FlowTotals of_capability(const std::string& capability) const;
  traffic::FlowTotals of_users(const std::string& users) const;
  // Requests that a group made to competitors instead.
  double gone(const std::string& users) const;
  const traffic::StationTotals& of_component(const std::string& component) const;
  traffic::Pressure pressure_on(const Component& component) const {
    return engine_->pressure(stations_.at(&component));
  }

  const std::map<std::string, std::unique_ptr<Capability>>& capabilities() const {
    return capabilities_;
  }
  // The requests by which a capability is judged, with its probes.
  Capability::Seen seen_of(const std::string& capability) const;
  // Capabilities that are not up, each with its state.
  std::set<std::string> impaired() const;
  // All capabilities are up, but for some, and stay so: traffic goes on as it is, and nothing is
  // missing that more users could need later.
  bool is_calm(const std::set<std::string>& but_for) const;

 private:
  bool is_behind() const;
  void reconfigure(const v1::Step& step);
  double take_expected_failures(const std::string& capability);
  struct Flow {
    std::string users;  // empty: made besides, to see
    std::string capability;
    double nominal_rate = 0;
    bool is_counted = true;     // asked by users, or besides, where no users ask
    bool is_elsewhere = false;  // the share of the users that knows another way has taken it
    std::vector<std::function<double()>> gates = {};  // how far needs are met that are not called
    const Component* entry = nullptr;                 // null: it asks several
    std::set<const Component*> reaches = {};          // that its requests may come to
    double failed_before = 0;                         // the strain window
  };
  // A call of a component, by its number among the station's.
  struct CallSite {
    const Component* from;  // null: users
    const Component* to;
    traffic::StationId station;
    std::uint32_t number;
    bool is_relayed = false;  // it only passes the caller's place on
  };
  struct Connection {
    Need* need;
    traffic::StationId station;
  };
  // A call of a need that stays with lost replicas.
  struct StayingCall {
    const Need* need;
    traffic::StationId station;
    std::uint32_t number;
  };
  // The station that picks an alternative for a component that also calls its needs.
  struct Picker {
    const Component* component;
    traffic::StationId station;

    traffic::Status status() const {
      const traffic::Status& own = component->ability().status;
      return {.servers = traffic::kUnlimited,
              .routes = own.routes,
              .shards = own.shards,
              .fallbacks = own.fallbacks};
    }
  };
  // A queue whose receivers send messages to another one.
  struct Source {
    std::size_t queue;     // in sent_
    double calls = 0;      // for each of its messages
    bool waits = false;    // its deliveries fail while the other one is full
    double offers = 0;     // deliveries per second
    double room = kNever;  // deliveries per second that the other one allows
  };
  // What callers send to a queue, if nothing fails.
  struct Sent {
    Component* component;
    traffic::StationId station;
    double usual = 0;  // per second
    double unit = 0;   // `usual`, or for a fallback its inflow once it has taken over
    std::vector<double> per_request = {};  // by flow
    std::vector<double> usual_per_request = {};
    std::vector<double> most_per_request = {};  // with any routes and hits
    std::vector<double> by_flow = {};           // messages per second, as for `unit`
    std::vector<traffic::StationId> callers = {};
    std::vector<Source> sources = {};
    double held_until = 0;                                       // see follow_sources()
    std::vector<std::pair<const Need*, double>> receivers = {};  // with their calls per message
    // Calls that each message leads to, by station, and how many were delivered per
    // second when autoscalers last looked.
    std::vector<double> calls = {};
    double delivered = 0;
    QueueInflow inflow = {};
  };

  // The messages of a queue as requests, where they compete with those of users.
  struct Delivery {
    Component* queue;
    traffic::FlowId flow;
    traffic::LoopId loop;
    double since = 0;  // start of the window
    double succeeded = 0;
    double failed = 0;
    bool fills_threads = false;  // a backlog keeps all threads of the receivers busy
    double measured_from = -1;   // start of the last whole window
  };
  // A group of users that has `clients`.
  struct WaitingUsers {
    traffic::LoopId loop;
    double pace = 1;  // share of its usual requests that it has sent lately, at most 1
  };
  // A component with its station.
  struct Node {
    Component* component;
    traffic::StationId station;
    std::uint64_t pushed_version = 0;
    std::vector<const Component*> callers = {};  // null: users
    traffic::StationLoad strain_window = {};
    // The window in which refusals are counted.
    double refusals_since = 0;
    std::vector<traffic::PoolLoad> pools = {};
    double rate_limited = 0;
    unsigned idle_polls = 0;
    std::uint64_t crashes = 0;  // for lack of memory, since the start
    std::uint64_t ejections = 0;
    bool is_lopsided = false;  // see traffic::Feedback
  };
  Node& node_of(const Component& component) { return nodes_[stations_.at(&component) - 1]; }
  const Node& node_of(const Component& component) const {
    return nodes_[stations_.at(&component) - 1];
  }

  // monitor.cpp
  void monitor();
  void monitor_at(double time);
  void measure_pools(Node& node, bool is_last_look);
  void start_window(Delivery& delivery) const;
  void measure_deliveries(Delivery& delivery);
  void measure_pace();

  // queues.cpp
  bool set_paths(const Component& component, traffic::StationId station);
  std::vector<double> forwarded(const Sent& from, const Sent& to, CallPaths::Counted counted) const;
  void add_queues(const std::vector<double>& usual);
  void set_usual_inflow(Sent& queue) const;
  void follow_paths(Source& source, const Sent& queue) const;
  void follow_paths_to_queues();
  void update_paths_to_queues();
  double rate_of(const std::vector<double>& per_request) const;
  QueueInflow::Counts inflow_counts(const Sent& queue) const;
  bool measure_inflows(double steady_since);
  void follow_sources(Sent& queue);
  void connect_queues();
  void set_surges();

  // feedback.cpp
  void take_feedback(Node& node);
  Causes causes_of_feedback(const Component& component) const;
  void set_segments(const Node& node);

  // paths.cpp
  void set_delays();
  std::vector<const Rack*> calls_from(const Component* caller) const;

  // model.cpp
  void add_deliveries(traffic::Model& model, Sent& queue);
  traffic::Model build();
  void add_flows(traffic::Model& model);
  void add_flow(traffic::Model& model, const Flow& flow, double patience, const v1::Retry* retry);
  void add_calls(traffic::Model& model, const Component& component);
  std::vector<traffic::Call> calls_of(const Component& component, const Need& need) const;
  void add_choices(traffic::Model& model, const Component& component, double longest);
  void add_entries(traffic::Model& model);
  void add_call(traffic::Model& model, traffic::StationId station, const Component* from,
                const Component& to, const traffic::Call& call);
  std::set<const Component*> led_to(const std::string& capability, const Component& from) const;
  void add_gates(Flow& flow) const;
  void tell_first_load(traffic::Model& model);

  // strain.cpp
  void start_strain_window();
  bool look_for_strain(double since);
  void note_loops(const Component& strained) const;
  Causes causes_of_strain(const Component& component,
                          const std::map<const Component*, double>& strained) const;

  // judging.cpp
  void judge_all();
  void judge_at(double time);
  void keep_judging();
  void note_what_is_down();
  bool goes_elsewhere(const Flow& flow) const;

  // requests.cpp
  void push();
  void follow_demand(const std::string& users);
  void set_rates();
  void set_clients();
  void tell_load();
  void tell_load_at(double time);
  void keep_telling_load();
  std::span<const traffic::FlowId> flows_of(const std::string& capability) const;

  World& world_;
  Components& components_;
  std::map<std::string, std::unique_ptr<Entity>> groups_;  // of users
  std::map<std::string, std::unique_ptr<Capability>> capabilities_;
  std::unordered_map<const Component*, traffic::StationId> stations_;
  std::vector<Node> nodes_;  // by station, without the first
  std::vector<Node*> monitored_;
  // Buffers of measure_pools.
  std::vector<traffic::PoolLoad> polled_pools_;
  std::vector<Congestion> polled_congestion_;
  std::vector<Delivery> deliveries_;
  std::map<std::string, WaitingUsers> waiting_users_;  // by group
  double next_monitoring_ = kNever;
  std::uint64_t places_version_ = 0;
  std::vector<Connection> connections_;
  std::vector<StayingCall> staying_calls_;
  std::vector<Picker> pickers_;
  std::vector<Flow> flows_;
  std::unordered_map<std::string, std::vector<traffic::FlowId>> flows_by_capability_;
  std::vector<CallSite> call_sites_;
  // A fault of the scenario does. No version of a component shows that.
  const bool loses_packets_ = std::ranges::any_of(
      world_.scenario.faults(), [](const auto& fault) { return fault.second.has_packet_loss(); });
  bool is_slow_ = false;  // some paths are longer than usual
  double demand_from_;
  std::map<std::string, double> demand_;  // level now, by group
  // Up to the last sample.
  std::map<std::string, traffic::FlowTotals> sampled_capabilities_;
  // With a sampler: for capabilities whose users ask too rarely to meet an outage, the probes that
  // had failed at the last sample. Their samples hold expected instead of counted failures.
  std::map<std::string, double> failed_probes_;
  std::unordered_map<const Component*, Distribution> sampled_components_;
  Distribution since_last_sample_;
  std::set<const Component*> asked_;          // that requests may come to
  std::map<std::string, double> down_since_;  // capabilities that are down
  struct Gone {
    double rate = 0;
    double since = 0;
    double total = 0;
  };
  std::map<std::string, Gone> gone_;  // requests made to competitors, by group
  struct Load {
    Component* component;
    traffic::StationId station;
    double arrived = 0;  // until `since`
    double since = 0;
    double arrived_at_look = 0;
    double looked_at = 0;
  };
  double look_at(Load& load, double window_from) const;
  std::vector<Load> loads_;  // of those that follow theirs
  CallPaths paths_;
  std::set<traffic::StationId> callers_of_queues_;
  std::vector<Sent> sent_;  // sources first
  double next_load_ = kNever;
  double next_judging_ = kNever;
  double strain_since_ = 0;
  std::unique_ptr<traffic::Engine> engine_;
};

}  // namespace chokepoint::sim
