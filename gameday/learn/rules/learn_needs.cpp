// learn_needs of learn.h. A refusal shows who needs a component. A delay shows how many of the
// calls to it a request waits for, one after the other.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "base/sorted.h"
#include "gameday/learn/correction_steps.h"
#include "gameday/learn/rules/learn.h"
#include "gameday/plan/service/median.h"
#include "scenarios/model/calls.h"
#include "scenarios/model/needs.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {
namespace {

using NameList = std::vector<std::string>;

constexpr double kTimeNoise = 0.1;    // share of a response time
constexpr double kRoughCalls = 0.5;   // a count that is less certain than this, and than...
constexpr double kRoughShare = 0.25;  // ...this share of itself, is not used

void apply(const std::vector<v1::Correction>& corrections, const Evidence& source,
           MeasuredModel& model) {
  for (const v1::Correction& correction : corrections) {
    std::vector<std::pair<std::string, std::string>> values;
    for (const std::string& change : correction.overrides()) {
      const std::size_t equals = change.find('=');
      values.emplace_back(change.substr(0, equals), change.substr(equals + 1));
    }
    // The learner assigns the calls that a delay has shown, or lists that trial as unexplained.
    if (values.empty() && source.game_days.empty()) model.note(correction.text());
    if (!values.empty()) model.set(values, {source.game_days, correction.text()});
  }
}

class ComponentNeeds {
 public:
  ComponentNeeds(const Lessons& lessons, std::string name, MeasuredModel& model)
      : lessons_(lessons), name_(std::move(name)), model_(model) {
    trials_ = lessons.of(name_, is_refusal);
    if (trials_.empty()) {
      trials_ = lessons.of(name_, [](const v1::Trial& trial) {
        return trial.kind() == v1::Trial::KIND_SILENCE || trial.kind() == v1::Trial::KIND_MAJORITY;
      });
    }
    for (const std::string& capability : sorted_names(lessons.staging.deployment().probes()))
      classify(capability);
    for (const PlayedTrial* one : fatal_waits_) {
      if (!std::ranges::contains(trials_, one)) trials_.push_back(one);
    }
  }

  void learn() {
    if (!failing_.empty() || !tolerating_.empty()) {
      move_behind_fronts();
    } else if (is_required_in_vain()) {
      return model_.note(fmt::format(
          "No probe calls {}, and none failed without it. It stays required, because other "
          "requests may call it. If none does, remove it from the 'needs'.",
          name_));
    }
    const Evidence failure =
        evidence_of(trials_, fmt::format("Without {}, {} {}.", name_, fmt::join(failing_, " and "),
                                         failing_.size() == 1 ? "fails" : "fail"));
    if (!failing_.empty() && model_.spec(name_).fail_open())
      model_.set("components." + name_ + ".fail_open", "false", failure);
    for (const std::string& capability : failing_) require(capability, failure);
    if (failing_.empty() && !tolerating_.empty()) make_optional();
    for (const std::string& capability : failing_.empty() ? NameList() : tolerating_)
      separate_call(capability);
    add_untested_need();
    learn_calls();
  }

 private:
  void classify(const std::string& capability) {
    if (front_of(model_.scenario(), capability) == name_) return;
    bool is_tolerated = false;
    bool is_met = false;
    for (const PlayedTrial* one : trials_) {
      const CapabilitySighting& seen = one->seen.capabilities.at(capability);
      if (seen.failed >= kFewestHarmed) return failing_.push_back(capability);
      const bool hits_all = is_refusal(one->trial()) || one->trial().copies() < 2;
      if (!hits_all || seen.failed > 0) continue;
      const bool has_waited = std::cmp_greater_equal(seen.answers_after_s.size(), kFewestHarmed);
      if (!has_waited && (seen.cut_short_s > 0 || !has_answer(one->trial(), one->seen))) continue;
      is_tolerated = true;
      is_met = is_met || has_waited || has_met_calls(*one);
    }
    if (!is_tolerated) return;
    // A request that does not reach it proves nothing: a cache may hide the call for a while.
    if (!is_reached(capability)) return unaffected_.push_back(capability);
    if (const PlayedTrial* fatal = wait_that_failed(capability)) {
      model_.note(fmt::format(
          "{} works while {} refuses connections, but fails when it {}. The variant requires it.",
          capability, name_,
          fatal->trial().kind() == v1::Trial::KIND_ERRORS ? "answers with errors"
                                                          : "does not answer in time"));
      fatal_waits_.push_back(fatal);
      return failing_.push_back(capability);
    }
    if (is_met) return tolerating_.push_back(capability);
    model_.note(fmt::format(
        "{} worked without {}, but the fault stopped too few of its calls to show that they are "
        "optional. Check that agents offer all copies.",
        capability, name_));
  }

  // Some callers handle a refusal, but not a timeout or an error. An optional need survives all.
  const PlayedTrial* wait_that_failed(const std::string& capability) const {
    for (const v1::Trial::Kind kind :
         {v1::Trial::KIND_SILENCE, v1::Trial::KIND_DELAY, v1::Trial::KIND_ERRORS}) {
      for (const PlayedTrial* one : lessons_.of(name_, kind)) {
        if (one->trial().burst() > 0) continue;
        const std::vector<double>& errors = one->seen.capabilities.at(capability).errors_after_s;
        if (std::cmp_greater_equal(errors.size(), kFewestHarmed)) return one;
      }
    }
    return nullptr;
  }

  bool is_reached(const std::string& capability) const {
    const std::optional<v1::CallsPerRequest> waited = delayed_calls(capability);
    return lessons_.staging.round_trips(name_, capability).value_or(0) >= kRoughCalls ||
           (waited && waited->round_trips() >= kRoughCalls);
  }

  // After a failover, the calls may go to a copy that the fault does not hit.
  bool has_met_calls(const PlayedTrial& trial) const {
    double tests = 0;
    for (const auto& [capability, seen] : trial.seen.capabilities)
      tests += is_reached(capability) ? seen.tests : 0;
    return stopped_packets(trial, lessons_.staging).of_probes >= kRoughCalls * tests;
  }

  std::string tolerating_text() const {
    const char* ending = tolerating_.size() == 1 ? "s" : "";
    return fmt::format("{0} call{1} {2}, but work{1} without it.", fmt::join(tolerating_, " and "),
                       ending, name_);
  }

  bool is_required_in_vain() const {
    return std::ranges::any_of(unaffected_, [&](const std::string& capability) {
      return std::ranges::contains(required_by(model_.scenario(), capability), name_);
    });
  }

  bool has_caller(const std::string& capability) const {
    return std::ranges::any_of(
        needed_for(capability, model_.scenario()), [&](const std::string& other) {
          return std::ranges::contains(needed_to_run(model_.spec(other)), name_);
        });
  }

  // A rough scenario lists all needs at the capability. Only the need of a component can be
  // optional, and have a count of calls and a timeout.
  void move_behind_fronts() {
    for (const std::string& capability : sorted_names(lessons_.staging.deployment().probes())) {
      const std::string front = front_of(model_.scenario(), capability);
      const auto& direct = model_.scenario().capabilities().at(capability).needs();
      const auto need = std::ranges::find(direct, name_, &v1::Need::name);
      if (need == direct.end() || need->has_share() || only_reads_queue(*need) || front == name_ ||
          lessons_.staging.round_trips(front, capability).value_or(0) <= 0) {
        continue;
      }
      const std::string caller = likely_caller(model_.scenario(), capability, name_);
      const Evidence evidence =
          evidence_of(trials_, fmt::format("The calls to {} are assigned to {}.", name_, caller));
      std::vector<std::pair<std::string, std::string>> values = {
          {fmt::format("capabilities.{}.needs.{}", capability, name_), "null"}};
      if (!has_caller(capability))
        values.emplace_back(need_path(caller, name_) + ".optional", "false");
      model_.set(values, evidence);
    }
  }

  std::optional<v1::CallsPerRequest> delayed_calls(const std::string& capability) const {
    const std::vector<const PlayedTrial*> delays = lessons_.of(name_, is_short_delay);
    const double usual = lessons_.staging.usual_s(capability);
    if (delays.empty() || usual <= 0 || !has_answer(delays[0]->trial(), delays[0]->seen))
      return std::nullopt;
    const CapabilitySighting& seen = delays[0]->seen.capabilities.at(capability);
    if (seen.failed > 0 || seen.answers_s.empty()) return std::nullopt;
    const double delay = delays[0]->trial().delay_s();
    const double answer = median_of(seen.answers_s);
    v1::CallsPerRequest calls;
    calls.set_capability(capability);
    calls.set_round_trips(std::max(0.0, answer - usual) / delay);
    calls.set_uncertainty(std::max(kTimeNoise, kTimeNoise * answer / delay));
    if (calls.uncertainty() > std::max(kRoughCalls, kRoughShare * calls.round_trips()))
      return std::nullopt;
    // The median request makes a whole number of calls, and may miss a rare one.
    calls.set_round_trips(std::round(calls.round_trips()));
    const double counted = lessons_.staging.round_trips(name_, capability).value_or(0);
    if (calls.round_trips() == 0 && counted > 0 && counted < kRoughCalls) return std::nullopt;
    return calls;
  }

  void require(const std::string& capability, const Evidence& evidence) {
    const NameList required = required_by(model_.scenario(), capability);
    if (std::ranges::contains(required, name_)) return;
    for (const std::string& caller : required) {
      const v1::Component& spec = model_.spec(caller);
      if (spec.has_queue() || !std::ranges::contains(spec.needs(), name_, &v1::Need::name))
        continue;
      const v1::Need need = need_of(spec, name_);
      const std::string path = need_path(caller, name_);
      if (need.optional()) model_.set(path + ".optional", "false", evidence);
      if (!is_for(need, capability))
        model_.set(path + ".only_for", only_for_with(need, capability), evidence);
      return;
    }
    add_need(capability, "false", evidence);
  }

  static std::string only_for_with(const v1::Need& need, const std::string& capability) {
    NameList entries;
    for (const v1::OnlyFor& only : need.only_for()) {
      entries.push_back(yaml_scalar(only.name()) +
                        (only.has_calls() ? fmt::format(": {}x", only.calls()) : ""));
    }
    return fmt::format("[{}, {}]", fmt::join(entries, ", "), yaml_scalar(capability));
  }

  // One need is optional for all capabilities or for none, so this one needs a caller of its own.
  void separate_call(const std::string& capability) {
    // A call for which no request waits leaves the need anyway.
    if (const auto waited = delayed_calls(capability);
        waited && waited->round_trips() < kRoughCalls)
      return;
    const Evidence evidence = evidence_of(trials_, tolerating_text());
    const std::string caller = likely_caller(model_.scenario(), capability, name_);
    if (std::ranges::any_of(failing_, [&](const std::string& other) {
          return std::ranges::contains(required_by(model_.scenario(), other), caller);
        })) {
      require(capability, evidence);
      return model_.note(fmt::format("{} The need stays required, because {} cannot do without it.",
                                     evidence.text, fmt::join(failing_, " and ")));
    }
    std::vector<std::pair<std::string, std::string>> values = {
        {need_path(caller, name_) + ".optional", "true"}};
    const NameList callers = callers_of(name_, lessons_, model_.scenario());
    for (const std::string& other : callers) {
      const v1::Need& need = need_of(model_.spec(other), name_);
      if (other != caller && is_for(need, capability) &&
          needed_for(capability, model_.scenario()).contains(other))
        values.emplace_back(need_path(other, name_) + ".only_for",
                            only_for_without(need, capability));
    }
    model_.set(values, evidence);
  }

  std::string only_for_without(const v1::Need& need, const std::string& capability) const {
    NameList entries;
    for (const std::string& other : sorted_names(model_.scenario().capabilities())) {
      const double calls = calls_per_request(need, other);
      if (other != capability && calls > 0)
        entries.push_back(fmt::format("{}: {}x", yaml_scalar(other), calls));
    }
    return fmt::format("[{}]", fmt::join(entries, ", "));
  }

  // The probes cannot see who makes the call.
  void add_need(const std::string& capability, const char* optional, Evidence evidence) {
    const std::string caller = likely_caller(model_.scenario(), capability, name_);
    evidence.text += fmt::format(" The call is assigned to {}.", caller);
    std::vector<std::pair<std::string, std::string>> values = {
        {need_path(caller, name_) + ".optional", optional}};
    // Other capabilities reach it in another way.
    if (!callers_of(name_, lessons_, model_.scenario()).empty())
      values.emplace_back(need_path(caller, name_) + ".only_for", yaml_scalar(capability));
    model_.set(values, evidence);
  }

  // The measurement may end before a trial shows whether a call is optional.
  void add_untested_need() {
    for (const std::string& capability : sorted_names(lessons_.staging.deployment().probes())) {
      const std::optional<v1::CallsPerRequest> waited = delayed_calls(capability);
      if (!waited || waited->round_trips() < 1 || std::ranges::contains(tolerating_, capability) ||
          has_caller(capability) || needed_for(capability, model_.scenario()).contains(name_)) {
        continue;
      }
      add_need(capability, "false",
               evidence_of(lessons_.of(name_, is_short_delay),
                           fmt::format("{} waits for {}. No trial showed that it works without it.",
                                       capability, name_)));
    }
  }

  void make_optional() {
    const v1::Component spec = model_.spec(name_);
    if (spec.fail_open()) return;
    Evidence evidence = evidence_of(trials_, tolerating_text());
    if (!trials_.front()->trial().is_whole_process())
      evidence.text += " Only its port was blocked, so other uses of its process went untested.";
    for (const std::string& capability : tolerating_) {
      if (!needed_for(capability, model_.scenario()).contains(name_))
        add_need(capability, "true", evidence);
      const NameList required = required_by(model_.scenario(), capability);
      if (!std::ranges::contains(required, name_)) continue;
      if (spec.hits() > 0 && !spec.needs().empty()) {
        model_.set("components." + name_ + ".fail_open", "true", evidence);
        return;
      }
      for (const std::string& caller : callers_of(name_, lessons_, model_.scenario())) {
        if (std::ranges::contains(required, caller))
          make_call_optional(caller, capability, evidence);
      }
      const auto& direct = model_.scenario().capabilities().at(capability).needs();
      if (!std::ranges::contains(direct, name_, &v1::Need::name)) continue;
      model_.note(fmt::format("{} Move it from the 'needs' of {} to those of its caller.",
                              evidence.text, capability));
    }
  }

  // A capability without a probe may still need it.
  void make_call_optional(const std::string& caller, const std::string& capability,
                          const Evidence& evidence) {
    const v1::Need& need = need_of(model_.spec(caller), name_);
    if (need.optional() || !is_for(need, capability)) return;
    for (const std::string& other : sorted_names(model_.scenario().capabilities())) {
      if (lessons_.staging.deployment().probes().contains(other) || !is_for(need, other) ||
          !std::ranges::contains(required_by(model_.scenario(), other), caller)) {
        continue;
      }
      return model_.note(fmt::format("{} The need stays required, because no probe tests {}.",
                                     evidence.text, other));
    }
    model_.set(need_path(caller, name_) + ".optional", "true", evidence);
  }

  void learn_calls() {
    const v1::ComponentBaseline* counted = lessons_.staging.baseline_of(name_);
    v1::Baseline baseline;
    *baseline.mutable_capabilities() = lessons_.staging.plan.baseline().capabilities();
    v1::ComponentBaseline& own = *baseline.add_components();
    own.set_component(name_);
    std::vector<const PlayedTrial*> trials;
    for (const std::string& capability : sorted_names(lessons_.staging.deployment().probes())) {
      std::optional<v1::CallsPerRequest> calls = delayed_calls(capability);
      if (calls) trials = lessons_.of(name_, is_short_delay);
      // Packets can only show that there is no call.
      for (int i = 0; !calls && counted != nullptr && i < counted->calls_size(); ++i) {
        if (counted->calls(i).capability() == capability && counted->calls(i).round_trips() <= 0)
          calls = counted->calls(i);
      }
      const bool is_needed = std::ranges::contains(failing_, capability);
      if (!calls || (is_needed && calls->round_trips() < kRoughCalls)) continue;
      // Only a refusal shows that a call for which nobody waits is not needed.
      const bool is_cleared = std::ranges::contains(tolerating_, capability) ||
                              std::ranges::contains(unaffected_, capability);
      if (!is_cleared && calls->round_trips() < kRoughCalls &&
          lessons_.staging.round_trips(name_, capability).value_or(1) > 0) {
        continue;
      }
      *own.add_calls() = *calls;
    }
    v1::Scenario scenario = model_.scenario();
    apply(correct_calls(baseline, scenario), evidence_of(trials, ""), model_);
  }

  const Lessons& lessons_;
  const std::string name_;
  MeasuredModel& model_;
  std::vector<const PlayedTrial*> trials_;       // in which it was lost
  std::vector<const PlayedTrial*> fatal_waits_;  // in which it refused no connection
  NameList failing_;                             // the capabilities that failed then
  NameList tolerating_;                          // those that call it, and did not fail
  NameList unaffected_;                          // those that neither call it nor failed
};

}  // namespace

StoppedPackets stopped_packets(const PlayedTrial& played, const Staging& staging) {
  StoppedPackets packets;
  if (const v1::ComponentBaseline* counted = staging.baseline_of(played.trial().component())) {
    for (const v1::CopyBaseline& copy : counted->copies()) {
      double seconds = 0;
      double attempts = 0;
      for (const v1::TrafficCount& count : copy.without_probes()) {
        seconds += count.seconds();
        attempts += static_cast<double>(std::max(count.connections(), count.round_trips()));
      }
      packets.background += seconds > 0 ? played.seen.length_s * attempts / seconds : 0;
    }
  }
  packets.of_probes = -packets.background;
  for (const v1::InjectionImpact& impact : played.day.impacts()) {
    // A pause counts the attempts that the same agent has counted at the blocked port.
    const auto counts_packets_there = [&](const v1::InjectionImpact& other) {
      return other.unit() == "packets" && other.has_count() && other.agent() == impact.agent();
    };
    const bool is_repeated = impact.unit() == "connections" &&
                             std::ranges::any_of(played.day.impacts(), counts_packets_there);
    if (counts_calls(impact) && !is_repeated)
      packets.of_probes += static_cast<double>(impact.count());
  }
  return packets;
}

void learn_needs(const Lessons& lessons, MeasuredModel& model) {
  NameList names = callers_first(model.scenario());
  // A store that calls nothing may lack its caller, which must have its place by then.
  std::ranges::stable_partition(names, [&](const std::string& name) {
    return !is_store(name, model.spec(name)) || !needed_by(model.spec(name)).empty();
  });
  // The loss of an alternative tells nothing about the need for it: see learn_fallbacks.
  for (const auto& [name, spec] : model.scenario().components()) {
    for (const v1::Choice& choice : spec.one_of()) {
      if (spec.one_of_size() > 1 && callers_of(choice.name(), lessons, model.scenario()).empty())
        std::erase(names, choice.name());
    }
  }
  for (const std::string& name : names) ComponentNeeds(lessons, name, model).learn();
}

}  // namespace chokepoint::controller
