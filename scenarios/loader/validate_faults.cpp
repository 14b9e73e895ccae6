#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "scenarios/loader/validation.h"
#include "scenarios/model/any_target.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/readable.h"
#include "scenarios/model/replicas.h"
#include "scenarios/model/shards.h"

namespace chokepoint {
namespace {

// Whether the condition, or one that it joins, waits for this fault or step.
bool waits_for(const v1::Condition& condition, const std::string& name) {
  const auto waits = [&](const v1::Condition& joined) { return waits_for(joined, name); };
  const auto& all = condition.all().of();
  const auto& any = condition.any().of();
  return condition.started() == name || condition.done() == name ||
         std::any_of(all.begin(), all.end(), waits) || std::any_of(any.begin(), any.end(), waits);
}

// A field that is there although nothing that it `goes_with` is.
void refuse_alone(const Validation& v, const Path& path, std::string_view field,
                  std::string_view goes_with) {
  v.read.refuse(path, {field},
                {fmt::format("'{}' only goes with {}", field, goes_with), "leave it out"});
}

bool is_placed(const v1::Component& spec) {
  return !spec.in().empty() || spec.has_standby() ||
         std::ranges::any_of(spec.members(), [](const auto& one) { return !one.in().empty(); });
}

class FaultCheck {
 public:
  FaultCheck(const Validation& v, const v1::Fault& fault, const Path& path)
      : v_(v), fault_(fault), path_(path) {}

  void run() const {
    check_states(v_, fault_, path_);
    check_times();
    check_by();
    check_details();
    check_sides();
    check_places();
    check_any();
    check_method(v_, fault_, path_);
  }

  void run_without_design() const {
    check_by();
    check_details();
    check_method(v_, fault_, path_);
  }

 private:
  void check_times() const {
    if (!fault_.has_at() && !fault_.has_when() && !fault_.has_every()) {
      v_.read.refuse(
          path_, {"at", "when", "every"},
          {"nothing says when it happens", "write 'at: 10min', or how often: 'every: 60d'"});
    }
    const v1::Scenario& scenario = v_.scenario;
    if (scenario.has_horizon() && fault_.has_at() && fault_.at() >= scenario.horizon()) {
      v_.read.refuse(path_, {"at"},
                     {fmt::format("it begins at {}, but the scenario ends at {}",
                                  exact_duration(fault_.at()), exact_duration(scenario.horizon())),
                      "make 'horizon' longer"});
    }
    const std::string& name = path_.steps.back();
    for (const auto& [field, condition] :
         {std::pair{"when", &fault_.when()}, std::pair{"until", &fault_.until()}}) {
      if (!waits_for(*condition, name)) continue;
      v_.read.refuse(path_, {field}, {fmt::format("'{}' waits for itself", name)});
    }
  }

  // `by` is asked for, allowed or not, each with its units.
  void check_by() const {
    if (fault_.has_with() || fault_.has_starved()) return;  // see check_method
    const v1::Quantity& by = fault_.by();
    const auto is_factor = [&] { return by.unit() == v1::UNIT_RATIO && by.value() > 1; };
    bool is_right = !fault_.has_by();
    std::string_view expected = "leave it out: only 'slow', 'busy' and 'robbed' have a size";
    if (fault_.has_slow()) {
      is_right = fault_.has_packet_loss() || is_factor() ||
                 (by.unit() == v1::UNIT_DURATION && by.value() > 0);
      expected = "write how much longer an answer takes: 'by: 2s', or 'by: 3x'";
    } else if (fault_.has_busy()) {
      is_right = is_factor();
      expected = "write how many times as often, more than 1x: 'by: 3x'";
    } else if (fault_.has_robbed()) {
      is_right = !fault_.has_by() || by.unit() == v1::UNIT_MONEY;
      expected = "write an amount of money";
    }
    if (is_right) return;
    v_.read.refuse(path_, {"by"},
                   {fault_.has_by() ? "'by' does not fit this fault" : "'by' is missing",
                    std::string(expected)});
  }

  void check_details() const {
    if (fault_.has_how() && !fault_.has_robbed()) refuse_alone(v_, path_, "how", "'robbed'");
    if (fault_.gray() && !fault_.has_slow() && !fault_.has_failing() && !fault_.has_lying()) {
      refuse_alone(v_, path_, "gray", "'slow' and 'failing'");
    }
    if (describes_http_errors(fault_)) check_http_errors();
    if (fault_.frozen()) check_frozen();
    if (fault_.has_packet_loss()) check_packet_loss();
    if (fault_.spreads_over() > 0 && !fault_.has_bad_version()) {
      refuse_alone(v_, path_, "spreads_over", "'bad_version'");
    }
    if (!fault_.towards().empty() && !fault_.has_slow() && !fault_.has_cut_off() &&
        !fault_.has_lying()) {
      refuse_alone(v_, path_, "towards", "'slow', 'cut_off' and 'lying'");
    }
    const std::string& proceeds_of = fault_.how().proceeds_of();
    const v1::Component* robbed = v_.component(proceeds_of);
    if (robbed != nullptr && !robbed->has_funds() && !robbed->has_lending()) {
      v_.read.refuse(path_ / "how", {"proceeds_of"},
                     {fmt::format("nothing can be stolen from '{}'", proceeds_of),
                      "name a component with 'funds' or 'lending'"});
    }
    for (const std::string& name : fault_.robbed().of()) {
      const v1::Component* vault = v_.component(name);
      if (vault == nullptr || !vault->has_funds() || vault->funds().amount() > 0 ||
          v_.read.is_written(Path() / "components" / name / "funds" / "amount"))
        continue;
      v_.read.refuse(path_, {"robbed"},
                     {fmt::format("a run must know how much '{}' holds", name),
                      "add an 'amount' to its 'funds'"});
    }
    for (const std::string& name : fault_.lying().of()) {
      if (fault_.towards().empty() || !v_.names.has(Kind::place, name)) continue;
      v_.read.refuse(path_, {"towards"}, {"a compromised place lies to everybody", "leave it out"});
    }
    if (fault_.fades_over() > 0 &&
        (fault_.has_node_down() || fault_.has_node_drain() || fault_.has_new_version())) {
      v_.read.refuse(path_, {"fades_over"},
                     {"a lost node, a drain and a release cannot fade", "leave it out"});
    } else if (fault_.has_destroyed() && (fault_.share() < 1 || fault_.fades_over() > 0)) {
      v_.read.refuse(path_, {fault_.share() < 1 ? "share" : "fades_over"},
                     {"'destroyed' takes all data, until it is restored", "leave it out"});
    } else if (fault_.fades_over() > 0 && !fault_.has_for_()) {
      v_.read.refuse(path_, {"fades_over", "for"},
                     {"'fades_over' begins after 'for'", "add 'for'"});
    }
  }

  void check_http_errors() const {
    if (!fault_.has_failing()) {
      const char* other = fault_.has_rpc_error() ? "rpc_error" : "retry_after";
      return refuse_alone(v_, path_, fault_.has_status() ? "status" : other, "'failing'");
    }
    if (!is_error_status(error_status_of(fault_))) {
      v_.read.refuse(path_, {"status"},
                     {fmt::format("status {} is not an error", fault_.status()),
                      "write 400 to 599, or 200 for an error in the body"});
    }
    if (fault_.rpc_error() != std::round(fault_.rpc_error()))
      v_.read.refuse(path_, {"rpc_error"}, {"'rpc_error' must be a whole number", "write -32005"});
  }

  void check_packet_loss() const {
    if (!fault_.has_slow()) return refuse_alone(v_, path_, "packet_loss", "'slow'");
    for (const std::string& name : fault_.slow().of()) {
      const auto named = v_.names.find(name);
      if (!named || named->kind == Kind::place || named->kind == Kind::rack ||
          named->kind == Kind::component || named->kind == Kind::replica) {
        continue;
      }
      v_.read.refuse(path_, {"packet_loss"},
                     {fmt::format("'{}' cannot lose packets", name),
                      "name a place, a component or a replica"});
    }
  }

  // Only processes freeze.
  void check_frozen() const {
    if (!fault_.has_cut_off()) {
      return v_.read.refuse(path_, {"frozen"},
                            {"'frozen' only goes with 'cut_off'",
                             "write 'cut_off: ' and the component or replica that freezes"});
    }
    for (const std::string& name : fault_.cut_off().of()) {
      const auto named = v_.names.find(name);
      const v1::Component* whole = named ? v_.component(named->whole) : nullptr;
      const bool has_processes =
          !named
              ? name != kAnyZone
              : named->kind == Kind::software || named->kind == Kind::replica ||
                    named->kind == Kind::standby ||
                    (named->kind == Kind::component && (whole == nullptr || has_replicas(*whole)));
      if (has_processes) continue;
      v_.read.refuse(path_, {"frozen"},
                     {fmt::format("'{}' is no process, so it cannot freeze", name),
                      "name a component with replicas, one replica, a standby or software"});
    }
  }

  // A way has two sides, and both are places.
  void check_sides() const {
    if (fault_.towards().empty() || !(fault_.has_slow() || fault_.has_cut_off())) return;
    const auto is_place = [&](const std::string& name) {
      const auto named = v_.names.find(name);
      return !named || named->kind == Kind::place || named->kind == Kind::rack;
    };
    const v1::Names& hit = fault_.has_slow() ? fault_.slow() : fault_.cut_off();
    if (is_place(fault_.towards()) && std::all_of(hit.of().begin(), hit.of().end(), is_place)) {
      return;
    }
    v_.read.refuse(
        path_, {"towards"},
        {"'towards' needs a place on both sides", "name the places that the components are in"});
  }

  // `in` chooses among the replicas of components.
  void check_places() const {
    if (fault_.in().empty()) return;
    if (!fault_.has_down() && !fault_.has_slow() && !fault_.has_failing() &&
        !fault_.has_cut_off()) {
      return refuse_alone(v_, path_, "in", "'down', 'slow', 'failing' and 'cut_off'");
    }
    for (const v1::Names* names :
         {&fault_.down(), &fault_.slow(), &fault_.failing(), &fault_.cut_off()}) {
      for (const std::string& name : names->of()) {
        const v1::Component* hit = v_.component(name);
        const bool can_choose = hit != nullptr && hit->called() && has_replicas(*hit);
        if (can_choose || !v_.names.find(name)) continue;
        v_.read.refuse(path_, {"in"},
                       {fmt::format("'in' chooses replicas, and '{}' has none", name),
                        "name a component with replicas, or leave 'in' out"});
      }
    }
  }

  // `any zone` and `any machine`.
  void check_any() const {
    const auto* field = v1::Fault::descriptor()->FindFieldByNumber(fault_.state_case());
    if (field == nullptr) return;
    const auto& names =
        static_cast<const v1::Names&>(v1::Fault::GetReflection()->GetMessage(fault_, field)).of();
    const auto any = std::ranges::find_if(names, is_any_target);
    if (any == names.end()) return;
    const auto refuse = [&](std::string_view key, std::string_view flaw, const char* hint) {
      v_.read.refuse(path_, {key}, {fmt::format("'{}' {}", *any, flaw), hint});
    };
    const bool is_zone = *any == kAnyZone;
    const auto has_target = [&](const auto& entry) {
      return is_zone ? is_placed(entry.second) : runs_on_machines(entry.second);
    };
    if (!fault_.has_down() && !fault_.has_slow() && !fault_.has_failing() &&
        !fault_.has_cut_off()) {
      refuse(field->name(), "only goes with 'down', 'slow', 'failing' and 'cut_off'",
             "name the target");
    } else if (std::ranges::count_if(names, is_any_target) > 1) {
      refuse(field->name(), "must be the only 'any' of its fault", "write a fault for each");
    } else if (!fault_.in().empty() || !fault_.towards().empty()) {
      refuse(fault_.in().empty() ? "towards" : "in", "can have no 'in' or 'towards'",
             "leave it out, or name the target");
    } else if (!is_zone && fault_.share() < 1 && !fault_.has_failing()) {
      refuse("share", "is hit as a whole", "leave 'share' out");
    } else if (v_.read.unread.empty() &&
               std::ranges::none_of(v_.scenario.components(), has_target)) {
      refuse(field->name(), "finds nothing to hit",
             is_zone ? "give the components places with 'in'" : "name the target");
    }
  }

  const Validation& v_;
  const v1::Fault& fault_;
  const Path& path_;
};

void check_settings(const Validation& v, const v1::Step& step, const Path& path) {
  if (step.set().empty()) {
    if (step.has_to()) refuse_alone(v, path, "to", "'set'");
    return;
  }
  const auto refuse = [&](const std::string& message, const char* hint) {
    v.read.refuse(path, {"to", "set"}, {message, hint});
  };
  const v1::Settings& to = step.to();
  const std::optional<Named> named = v.names.find(step.set());
  const v1::Component* const component = v.component(step.set());
  const bool has_limits = to.has_capacity() || to.has_threads();
  if (step.action_case() != v1::Step::ACTION_NOT_SET) {
    refuse("a step has one action", "give 'set' a step of its own");
  } else if (!has_limits && !to.has_timeout() && !to.has_retries()) {
    refuse("'set' needs the new settings", "write 'to: {retries: 0}'");
  } else if (to.retries().next_replica()) {
    refuse("a step cannot turn on 'next_replica'", "write it in the component's own 'retries'");
  } else if (!named) {
    return;
  } else if (named->kind == Kind::users) {
    if (has_limits || to.has_timeout())
      refuse("a step can change only the 'retries' of users", "name a component");
  } else if (named->kind == Kind::need) {
    if (has_limits) refuse("a need has no 'capacity' or 'threads'", "name the component");
  } else if (named->kind != Kind::component) {
    refuse(fmt::format("'{}' has no settings", step.set()),
           "name a component, COMPONENT/NEED, or users");
  } else if (component == nullptr) {
    return;
  } else if (component->has_queue() || component->has_leases() || !component->members().empty()) {
    refuse("a step cannot change the settings of a queue, of leases or of members",
           "use 'throttle' or 'scale'");
  } else if ((to.has_capacity() && !component->has_capacity()) ||
             (to.has_threads() && !component->has_threads())) {
    refuse(fmt::format("'{}' states no such limit to change", step.set()),
           "write its 'capacity' or 'threads' before the step");
  } else if ((to.has_timeout() || to.has_retries()) && component->needs().empty()) {
    refuse(fmt::format("'{}' makes no calls", step.set()),
           "'timeout' and 'retries' are settings of the caller");
  }
}

void check_step(const Validation& v, const v1::Step& step, const std::string& full_name,
                const Path& path) {
  check_states(v, step, path);
  if (waits_for(step.when(), full_name)) {
    v.read.refuse(path, {"when"}, {fmt::format("'{}' waits for itself", full_name)});
  }
  const bool counts = step.action_case() == v1::Step::kScale;
  const bool lets_in = step.action_case() == v1::Step::kThrottle;
  const bool rebuilds = step.action_case() == v1::Step::kRebuild;
  if (counts && (step.by().unit() != v1::UNIT_NONE || std::abs(step.by().value()) < 1)) {
    v.read.refuse(path, {"by", "scale"},
                  {"'scale' needs the number of replicas that it adds",
                   "write 'by: 6', or 'by: -2' to remove two"});
  } else if (lets_in && step.by().unit() != v1::UNIT_RATE) {
    v.read.refuse(path, {"by", "throttle"},
                  {"'throttle' needs the rate that it lets in", "write 'by: 20/s'"});
  } else if (!counts && !lets_in && step.has_by()) {
    refuse_alone(v, path, "by", "'scale' and 'throttle'");
  }
  const v1::Component* scaled = counts ? v.component(step.scale()) : nullptr;
  if (scaled != nullptr && has_sharded_replicas(*scaled) && step.by().value() < 0) {
    v.read.refuse(path, {"scale"},
                  {fmt::format("each replica of '{}' is a shard that its users need", step.scale()),
                   "leave the step out"});
  } else if (scaled != nullptr && has_sharded_replicas(*scaled)) {
    v.read.refuse(path, {"scale"},
                  {fmt::format("new replicas of '{}' would be shards without users", step.scale()),
                   "write 'rebuild' to replace lost shards"});
  }
  if (!step.in().empty() && !rebuilds && !counts) {
    refuse_alone(v, path, "in", "'rebuild' and 'scale'");
  }
  const v1::Component* const ramped = step.has_ramp() ? v.component(step.throttle()) : nullptr;
  if (step.has_ramp() && !lets_in) {
    refuse_alone(v, path, "ramp", "'throttle'");
  } else if (ramped != nullptr && ramped->has_leases() && !step.ramp().has_to()) {
    v.read.refuse(
        path, {"ramp"},
        {"the ramp of leases needs its last limit", "write 'ramp: {over: 10min, to: 500/s}'"});
  }
  if (step.has_limit() && !counts) refuse_alone(v, path, "limit", "'scale'");
  check_settings(v, step, path);
  if (step.share() < 1 && !rebuilds) refuse_alone(v, path, "share", "'rebuild'");
}

}  // namespace

void check(const Validation& v, const v1::Fault& fault, const Path& path) {
  FaultCheck(v, fault, path).run();
}

void check(const Validation& v, const v1::Condition& condition, const Path& path) {
  check_states(v, condition, path);
  const bool has_share = condition.has_up() || condition.has_down() || condition.has_cut_off() ||
                         condition.has_bad_version() || condition.has_robbed() ||
                         condition.has_slow() || condition.has_failing();
  if (condition.has_share() && !has_share) {
    refuse_alone(v, path, "share",
                 "'up', 'down', 'slow', 'failing', 'cut_off', 'bad_version' and 'robbed'");
  }
  if (condition.by() > 0 && !condition.has_behind() && !condition.has_slow())
    refuse_alone(v, path, "by", "'behind' and 'slow'");
}

void check(const Validation& v, const v1::Team& team, const Path& path) {
  Waits waits;
  const Path runbook = path / "runbook";
  for (const auto& [name, step] : team.runbook()) {
    const Path here = runbook / name;
    waits[name] = {step.after().begin(), step.after().end()};
    for (const std::string& before : step.after()) {
      if (team.runbook().contains(before)) continue;
      std::vector<std::string> steps;
      for (const auto& other : team.runbook()) steps.push_back(other.first);
      std::sort(steps.begin(), steps.end());
      v.read.refuse(here, {"after"},
                    {fmt::format("there is no step '{}' in this runbook", before),
                     hint_for_unknown(before, steps, "there are")});
    }
    check_step(v, step, fmt::format("{}/{}", path.steps.back(), name), here);
  }
  const std::vector<std::string> circle = circle_in(waits);
  if (circle.empty()) return;
  v.read.refuse(runbook / circle.front(), {"after"},
                {fmt::format("steps wait for each other in a circle: {}", drawn(circle)),
                 "one of them must begin without the others"});
}

void check_fault_alone(const Reading& read, const v1::Fault& fault, const Path& path) {
  const v1::Scenario nothing;
  const Validation validation{.read = read, .scenario = nothing};
  FaultCheck(validation, fault, path).run_without_design();
}

}  // namespace chokepoint
