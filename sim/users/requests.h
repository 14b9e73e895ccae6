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
#include "sim/components/features/queue.h"
#include "sim/traffic/engine.h"
#include "sim/users/alarm.h"
#include "sim/users/capability.h"
#include "sim/users/unserved_time.h"

namespace chokepoint::sim {

class CallPaths;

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
  // The same for one capability, of all groups.
  double gone_from(const std::string& capability) const {
    return unserved_.at(capability).gone_requests(world_.now());
  }
  // See unserved_time.h. It counts the test requests too.
  double unserved_time(const std::string& capability) const;
  const traffic::StationTotals& of_component(const std::string& component) const;
  // Calls that the component has executed more than once after a lost answer.
  struct Duplicates {
    double of_users = 0;
    double with_tests = 0;
  };
  Duplicates duplicates_at(const Component& component) const;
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
  bool has_failed_since(double time) const;

 private:
  bool is_behind() const;
  void reconfigure(const v1::Step& step);
  struct Flow {
    std::string users;  // empty: made besides, to see
    std::string capability;
    double nominal_rate = 0;
    bool is_counted = true;     // asked by users, or besides, where no users ask
    bool is_elsewhere = false;  // the share of the users that knows another way has taken it
    std::vector<std::function<double()>> gates = {};  // how far needs are met that are not called
    std::vector<const Component*> trusted = {};       // those of them whose answers nobody verifies
    const Component* entry = nullptr;                 // null: it asks several
    std::set<const Component*> reaches = {};          // that its requests may come to
    std::function<bool()> is_late = {};               // a queue that it sends to, by `within`
    double gone_rate = 0;                             // to a competitor, per second
    double failed_before = 0;                         // the strain window
  };
  // A call of a component, by its number among the station's.
  struct CallSite {
    const Component* from;  // null: users
    const Component* to;
    traffic::StationId station;
    std::uint32_t number;
    bool is_relayed = false;  // it only passes the caller's place on
    double longer_by = 0;     // than the timeout of its need, seconds
  };
  // The station of a need's connection pools, or of the connections that pools leave to the need.
  struct PoolStation {
    const Need* need;
    traffic::StationId station;
    bool is_remainder;
    double refused_before = 0;  // the strain window
  };
  struct Connection {
    Need* need;
    traffic::StationId station;
  };
  // A call of a need, by its number among the station's.
  struct NeedCall {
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
  // A call of a need with `within`.
  struct LimitedCall {
    std::function<bool()> is_late;
    traffic::StationId station;
    std::uint32_t number;
  };
  // Its position is its number in the engine.
  struct MessageQueue {
    Component* component;
    Queue* feature;
    std::set<const Component*> reaches = {};       // that its deliveries may come to
    std::vector<traffic::StationId> entries = {};  // where they begin, by consumer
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
    bool is_lopsided = false;    // see traffic::Feedback
    double waited_at = -kNever;  // when a dependency last caused its strain
  };
  Node& node_of(const Component& component) { return nodes_[stations_.at(&component) - 1]; }
  const Node& node_of(const Component& component) const {
    return nodes_[stations_.at(&component) - 1];
  }

  // monitor.cpp
  void monitor();
  void monitor_at(double time);
  void measure_pools(Node& node, bool is_last_look);

  // queues.cpp
  void add_queues(traffic::Model& model);
  void add_feeds(traffic::Model& model, MessageQueue& queue,
                 std::vector<std::set<const Component*>>& reached);
  void add_deliveries(traffic::Model& model);
  void connect_queues(traffic::Model& model, const CallPaths& paths, std::vector<double> rates);
  bool gets_messages(const Component& component) const;
  void push_queues();
  void watch_queues();
  void watch_queues_at(double time);
  void keep_watching_queues();

  // feedback.cpp
  void take_feedback(Node& node);
  Causes causes_of_feedback(const Component& component) const;
  void set_segments(const Node& node);

  // paths.cpp
  void set_delays();
  std::vector<const Rack*> calls_from(const Component* caller) const;

  // model.cpp
  traffic::Model build();
  void add_flows(traffic::Model& model);
  void add_flow(traffic::Model& model, const Flow& flow, double patience, const v1::Retry* retry);
  void add_calls(traffic::Model& model, const Component& component);
  void add_calls_of(traffic::Model& model, traffic::StationId station, Need& need);
  void add_cached_flows(traffic::Model& model) const;
  std::vector<traffic::Call> calls_of(const Component& component, const Need& need) const;
  void add_choices(traffic::Model& model, const Component& component, double longest);
  void add_entries(traffic::Model& model);
  void add_call(traffic::Model& model, traffic::StationId station, const Component* from,
                const Component& to, const traffic::Call& call);
  std::set<const Component*> led_to(const std::string& capability, const Component& from) const;
  void add_gates(Flow& flow) const;

  // client_side.cpp
  void add_client_side(traffic::Model& model, const Need& need, traffic::StationId& station,
                       std::vector<traffic::Call>& calls);
  void push_client_side();
  std::map<const Component*, double> refused_by_pools() const;

  // first_load.cpp
  void tell_first_load(traffic::Model& model);

  // strain.cpp
  void start_strain_window();
  bool look_for_strain(double since);
  Causes causes_of_waits(const Component& component) const;
  void note_loops(Node& node) const;
  Causes causes_of_strain(const Component& component,
                          const std::map<const Component*, double>& strained) const;

  // judging.cpp
  void add_alarms();
  Alarm::Counts counts_for(const Alarm& alarm) const;
  void judge_all();
  void judge_at(double time);
  void keep_judging();
  void note_what_is_down();
  bool goes_elsewhere(const Flow& flow) const;

  // samples.cpp
  double take_expected_failures(const std::string& capability);
  void sample_rest_of_ledger(const std::string& capability, const traffic::FlowTotals& total,
                             const traffic::FlowTotals& last);

  // requests.cpp
  UnservedTime::Counts counts_of(const std::string& capability) const;
  bool has_clients(const std::string& capability) const;
  void note_rates();
  void push();
  void follow_demand(const std::string& users);
  void set_rates();
  void set_clients();
  double requests_at(const std::string& component) const;  // see World::count_requests
  void tell_load();
  void tell_load_at(double time);
  void keep_telling_load();
  std::span<const traffic::FlowId> flows_of(const std::string& capability) const;

  World& world_;
  Components& components_;
  std::map<std::string, std::unique_ptr<Entity>> groups_;  // of users
  std::map<std::string, std::unique_ptr<Capability>> capabilities_;
  std::map<std::string, std::unique_ptr<Alarm>> alarms_;
  std::vector<Alarm*> counting_alarms_;
  std::unordered_map<const Component*, traffic::StationId> stations_;
  std::vector<Node> nodes_;  // by station, without the first
  std::vector<Node*> monitored_;
  // Buffers of measure_pools.
  std::vector<traffic::PoolLoad> polled_pools_;
  std::vector<Congestion> polled_congestion_;
  std::map<std::string, traffic::LoopId> waiting_users_;  // the groups with `clients`
  double next_monitoring_ = kNever;
  std::uint64_t places_version_ = 0;
  std::vector<Connection> connections_;
  std::vector<NeedCall> staying_calls_;  // with lost replicas
  std::vector<NeedCall> local_calls_;    // with a `locality`
  std::vector<NeedCall> pooled_calls_;   // to the station of their pools
  std::vector<PoolStation> pool_stations_;
  std::vector<Picker> pickers_;
  std::vector<LimitedCall> limited_calls_;
  std::vector<Flow> flows_;  // the first of the engine; those of deliveries follow
  // By flow of the engine. Empty for deliveries whose capability changes no call.
  std::vector<std::string> capability_of_;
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
  struct SampledRest {
    traffic::FlowTotals tests;
    double gone = 0;
  };
  std::map<std::string, SampledRest> sampled_rest_;
  std::map<std::string, UnservedTime> unserved_;  // by capability
  // With a sampler: for capabilities whose users ask too rarely to meet an outage, the probes that
  // had failed at the last sample. Their samples hold expected instead of counted failures.
  std::map<std::string, double> failed_probes_;
  struct SampledComponent {
    Distribution response_times;
    double arrived = 0;
    double calls = 0;
    double retries = 0;
    double errors = 0;
  };
  std::unordered_map<const Component*, SampledComponent> sampled_components_;
  double sampled_at_ = 0;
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
  std::vector<Load> loads_;           // of those that follow theirs
  std::vector<MessageQueue> queues_;  // each after those that lead to it
  double next_queue_watch_ = kNever;
  bool are_queues_resting_ = false;  // because traffic is steady
  double next_load_ = kNever;
  double next_judging_ = kNever;
  double strain_since_ = 0;
  std::unique_ptr<traffic::Engine> engine_;
};

}  // namespace chokepoint::sim
