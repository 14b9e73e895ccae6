#pragma once
// What the callers of a capability, component, need, place or part meet there now. It is estimated
// as for health checks (features/answers.h), so it is also known where no requests come.

#include <string>
#include <vector>

#include "scenarios/model/names.h"
#include "sim/components/features/answers.h"

namespace chokepoint::sim {

// Shares of the calls. A call that times out is in both.
struct CallSymptoms {
  double failed = 0;
  double late = 0;
};

class SymptomGauge {
 public:
  // Create it before the first fault. A call is late if it takes `by` seconds longer than it does
  // then; with 0, twice as long. The traffic measures the queues on its way for `observer`.
  SymptomGauge(Entity& observer, Components& all, const Entity& subject, const Named& named,
               const v1::Scenario& scenario, double by);

  // Where the subject has several components, those of the worst one.
  CallSymptoms read(Queues queues) const;

 private:
  // The calls for one capability.
  struct CallClass {
    std::string capability;
    double weight;
    ResponseTimes usual = {};
  };
  struct Callee {
    const Component* component;
    double timeout;  // of its most patient caller
    double usual;    // seconds of its own work
    std::vector<CallClass> classes = {};
  };

  std::vector<CallClass> classes_of(const Component& component) const;
  CallOutcomes times_of(const Component& component, const CallClass& calls, Queues queues) const;
  double limit(double usual) const;
  bool covers(const Entity& part, const Rack* rack) const;
  CallSymptoms of_effects(const Entity& entity, const Rack* rack, const Callee& callee,
                          double wait) const;
  CallSymptoms of_calls(const Callee& callee, Queues queues) const;
  CallSymptoms of_replicas(const Callee& callee, Queues queues) const;

  const Entity& subject_;
  Kind kind_;
  const Need* need_;  // null for other subjects
  double by_;
  std::vector<Callee> callees_;
};

}  // namespace chokepoint::sim
