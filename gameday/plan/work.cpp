#include "gameday/plan/work.h"

#include <map>
#include <set>
#include <string>

#include "base/sorted.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/quantity.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {
namespace {

using google::protobuf::FieldDescriptor;

struct Action {
  std::string name;  // as in a runbook: rebuild
  std::string target;
};

Action action_of(const v1::Step& step) {
  const FieldDescriptor* field = step.GetReflection()->GetOneofFieldDescriptor(
      step, v1::Step::descriptor()->FindOneofByName("action"));
  if (field == nullptr) return {};
  return {field->name(), step.GetReflection()->GetString(step, field)};
}

// {rebuild: book, in: [zone-b], share: 50%}
std::string yaml_of(const Action& action, const v1::Step& step) {
  Yaml yaml = Yaml::non_empty({{action.name, action.target}, {"in", Yaml::list(step.in())}});
  if (step.has_by()) {
    yaml.add("by", Yaml::untyped(format_quantity(step.by().value(), step.by().unit())));
  }
  if (step.share() < 1) yaml.add("share", format_quantity(step.share(), v1::UNIT_RATIO));
  return yaml.line();
}

class Work {
 public:
  Work(const v1::RunRecord& record, const v1::Scenario& scenario, const v1::Deployment& deployment,
       double pace)
      : record_(record), scenario_(scenario), deployment_(deployment), pace_(pace) {
    for (const std::string& name : sorted_names(deployment.probes())) {
      for (const std::string& component : needed_for(name, scenario)) {
        probed_[component].push_back(name);
      }
    }
  }

  std::vector<v1::PlannedWork> run() {
    for (const v1::Event& event : record_.events()) {
      if (event.kind() == v1::EVENT_KIND_COMPONENT) add_halt(event);
      if (event.kind() == v1::EVENT_KIND_TEAM) add_step(event);
    }
    return std::move(work_);
  }

 private:
  // From when it halts until it is open again.
  void add_halt(const v1::Event& event) {
    const std::string& name = event.subject();
    if (!can_halt(name) || !probed_.contains(name)) return;
    const bool is_open = event.text() == "up" || event.text() == "degraded";
    const bool was_open = !halted_.contains(name);
    if (event.text() != "halted" && !is_open) return;
    if (is_open == was_open) return;
    if (is_open) {
      halted_.erase(name);
    } else {
      halted_.insert(name);
    }
    add(event.at_s(), event,
        Yaml::map({{is_open ? "open" : "close", name}, {"for", Yaml::list(probed_.at(name))}})
            .line());
  }

  void add_step(const v1::Event& event) {
    if (event.text() == "started") started_[event.subject()] = event.at_s();
    if (event.text() != "done") return;
    const std::size_t slash = event.subject().find('/');
    const v1::Step& step = scenario_.teams()
                               .at(event.subject().substr(0, slash))
                               .runbook()
                               .at(event.subject().substr(slash + 1));
    const Action action = action_of(step);
    if (action.name.empty() || step.has_repair()) return;
    // The plan already has the reopening time.
    if (step.has_restart() && can_halt(action.target)) return;
    const std::string component = action.target.substr(0, action.target.find('/'));
    if (!deployment_.components().contains(component) && !probed_.contains(component)) return;
    add(started_.at(event.subject()), event, yaml_of(action, step));
    if (step.has_rebuild()) work_.back().set_rebuilds(step.rebuild());
  }

  bool can_halt(const std::string& component) const {
    const auto found = scenario_.components().find(component);
    return found != scenario_.components().end() && found->second.has_halts_after();
  }

  void add(double from_s, const v1::Event& done, std::string action) {
    v1::PlannedWork& one = work_.emplace_back();
    one.set_from_s(from_s / pace_);
    one.set_to_s(done.at_s() / pace_);
    one.set_by(done.subject());
    one.set_action(std::move(action));
  }

  const v1::RunRecord& record_;
  const v1::Scenario& scenario_;
  const v1::Deployment& deployment_;
  double pace_;
  std::map<std::string, std::vector<std::string>> probed_;  // capabilities, by what they need
  std::map<std::string, double> started_;                   // steps
  std::set<std::string> halted_;
  std::vector<v1::PlannedWork> work_;
};

}  // namespace

std::vector<v1::PlannedWork> work_of(const v1::RunRecord& record, const v1::Scenario& scenario,
                                     const v1::Deployment& deployment, double pace) {
  return Work(record, scenario, deployment, pace).run();
}

}  // namespace chokepoint::controller
