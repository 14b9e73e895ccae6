#pragma once
// Decides which workloads and custom resources of a cluster form which component.

#include <deque>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "import/manifests/containers.h"
#include "infra/kubernetes/workloads.h"

namespace chokepoint::import::manifests {

// A workload, or the pods that an operator makes. Versions behind one Service share a component.
struct Unit {
  kubernetes::Workload workload = {};
  std::string component = {};
  int replicas = 1;
  const Json* container = nullptr;  // that serves requests; null for operators
  const Json* row = nullptr;        // of the table of operators; null for workloads
  std::vector<const kubernetes::Object*> services = {};

  const kubernetes::Object& object() const { return *workload.object; }
  // Its main container, or another one.
  Container described(const Json* other = nullptr) const;
};

// Refers to the objects that it was made from.
class Units {
 public:
  explicit Units(const kubernetes::Objects& objects);

  const kubernetes::Objects& objects() const { return objects_; }
  const std::deque<Unit>& all() const { return units_; }
  std::vector<const Unit*> select(const kubernetes::Selector& selector,
                                  const std::string& space) const;
  // Services that select no pods of the files.
  const std::vector<const kubernetes::Object*>& unbacked_services() const { return unbacked_; }
  // The lines that set `Unit::replicas`.
  Lines replica_lines(const Unit& unit) const;
  // The host that a Secret of an operator contains, or "".
  std::string host_in_secret(const std::string& name) const;

 private:
  void add_operated(const kubernetes::Object& object);
  void add_workload(const kubernetes::Workload& workload);
  std::vector<Unit*> matching(const kubernetes::Selector& selector, const std::string& space) const;
  void add_services();
  void add_service(const kubernetes::Object& service, const std::vector<Unit*>& selected);
  std::string claim_name(const std::string& name, const kubernetes::Object& object);
  void add_namespaces_to_names();

  const kubernetes::Objects& objects_;
  kubernetes::Workloads workloads_;
  std::deque<Unit> units_ = {};
  std::map<const kubernetes::Workload*, Unit*> by_workload_ = {};
  std::vector<Unit*> operated_ = {};
  std::vector<const kubernetes::Object*> unbacked_ = {};
  std::map<std::string, std::string> secret_hosts_ = {};
  std::set<std::pair<std::string, std::string>> names_ = {};  // with their namespaces
};

}  // namespace chokepoint::import::manifests
