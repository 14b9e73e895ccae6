#pragma once
// The parts of find_excess, and the facts that they share.

#include <cstddef>
#include <initializer_list>
#include <string_view>

#include "scenarios/model/need_graph.h"
#include "scenarios/workload/workload.h"

namespace chokepoint::workload {

using Edge = NeedGraph::Edge;
using Vertex = NeedGraph::Vertex;

struct ActiveFault {
  std::string name;
  const v1::Fault* spec;
  double repeats = 1;
};

// The faults that can happen in a run, and how long the run is expected to last.
struct Schedule {
  Schedule(const v1::Scenario& scenario, bool at_random);

  std::vector<ActiveFault> faults;  // by name
  double length_s = 0;
  double faulty_s = 0;                   // the part of it with a fault
  std::vector<std::string> length_path;  // of the field that decides the length
};

// A sum that remembers where its largest term comes from.
class Estimate {
 public:
  void add(double amount, std::initializer_list<std::string_view> path);
  double total() const { return total_; }
  std::optional<Excess> above(double limit, std::string_view subject, std::string_view unit,
                              std::string_view hint) const;

 private:
  double total_ = 0;
  double largest_ = 0;
  std::vector<std::string> path_;
};

// The share of the component that the fault takes out of service, 0..1.
double share_lost(const v1::Scenario& scenario, const v1::Fault& fault, const Vertex& vertex);

// The racks in the places among these names.
double racks_in(const v1::Scenario& scenario, const v1::Names& targets);

struct Load {
  double nominal = 0;  // per second
  double peak = 0;     // with the highest demand and the largest `busy` fault
};

// The calls that reach each vertex.
std::vector<Load> offered_loads(const v1::Scenario& scenario, const NeedGraph& graph,
                                const Schedule& schedule);

// Requests per second of users with `clients`; see set_usual_rates.
double rate_of_clients(const v1::Scenario& scenario, const NeedGraph& graph,
                       const v1::Users& users);

std::optional<Excess> check_size(const v1::Scenario& scenario, const NeedGraph& graph,
                                 const Schedule& schedule);
std::optional<Excess> check_time(const v1::Scenario& scenario, const NeedGraph& graph,
                                 const Schedule& schedule);
std::optional<Excess> check_calls(const v1::Scenario& scenario, const NeedGraph& graph,
                                  const Schedule& schedule);
std::optional<Excess> check_replicas(const v1::Scenario& scenario, const NeedGraph& graph,
                                     const Schedule& schedule);

// The mean, or the median if that is what is written.
double typical_seconds(const v1::DrawnDuration& duration);

}  // namespace chokepoint::workload
