#pragma once
// Names of components and places in the system on which another tool makes the faults.

#include <optional>
#include <set>
#include <string>

#include "chokepoint/v1/scenario.pb.h"
#include "gameday/export/cluster.h"
#include "gameday/export/export.h"

namespace chokepoint::controller {

class TargetNames {
 public:
  // Errors: see export_faults.
  static Result<TargetNames> make(const v1::Scenario& scenario, const ExportOptions& options);

  // The name there, without a port. By default, a place has the last part of its name: eu/zone-a is
  // zone-a.
  std::string of(const std::string& name) const;
  // The port that --name gives it; 0 if none.
  int port_of(const std::string& name) const;
  bool is_renamed(const std::string& name) const { return options_.names.contains(name); }

  // Errors say why there are none: the cluster has no such workload, or nobody has named the pods
  // of a standby.
  Result<Pods> pods_of(const std::string& component) const;
  // Value of the zone label of its nodes. Error: the cluster has no such zone.
  Result<std::string> zone_of(const std::string& place) const;

  // Namespace of the experiments; empty: the current one of kubectl.
  const std::string& home() const { return home_; }
  const std::string& label() const { return options_.label; }
  const std::string& role() const { return options_.role; }
  const std::string& gateway() const { return options_.gateway; }
  // Those of all components that the cluster has.
  std::set<std::string> namespaces() const;
  bool has_cluster() const { return cluster_.has_value(); }

 private:
  TargetNames(const v1::Scenario& scenario, ExportOptions options)
      : scenario_(scenario), options_(std::move(options)) {}

  const v1::Scenario& scenario_;
  ExportOptions options_;
  std::optional<Cluster> cluster_ = {};
  std::string home_ = {};
};

}  // namespace chokepoint::controller
