#include "analysis/judge/record/waits.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "analysis/judge/record/fault_words.h"
#include "analysis/judge/record/plain_words.h"
#include "analysis/judge/record/reading.h"
#include "analysis/judge/record/recorded.h"
#include "analysis/judge/record/roles.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/standbys.h"

namespace chokepoint::findings {
namespace {

// Adjacent spans in which a component is a cause, whatever its states.
struct Wait {
  double from_s = 0;
  double to_s = 0;
  std::vector<v1::RoleSpan*> spans = {};
};

std::vector<Wait> waits_of(v1::PartCourse& component) {
  std::vector<Wait> waits;
  for (v1::RoleSpan& span : *component.mutable_spans()) {
    if (span.role() != v1::ROLE_CAUSE) continue;
    if (waits.empty() || waits.back().to_s < span.from_s()) waits.push_back({span.from_s()});
    waits.back().to_s = span.to_s();
    waits.back().spans.push_back(&span);
  }
  return waits;
}

// Empty for a step that only takes time. Each action is a field that names its target.
std::string target_of(const v1::Step& step) {
  const auto* action = v1::Step::descriptor()->FindFieldByNumber(step.action_case());
  return action == nullptr ? step.set() : v1::Step::GetReflection()->GetString(step, action);
}

const v1::Step* spec_of(const v1::RunRecord& record, const std::string& step) {
  const std::size_t slash = step.find('/');
  const auto team = record.design().teams().find(step.substr(0, slash));
  if (team == record.design().teams().end()) return nullptr;
  const auto spec = team->second.runbook().find(step.substr(slash + 1));
  return spec == team->second.runbook().end() ? nullptr : &spec->second;
}

std::string finish_of(const v1::Interval& step) {
  return fmt::format("responders finish \"{}\"",
                     spoken(step.subject().substr(step.subject().find('/') + 1)));
}

class WaitExplainer {
 public:
  WaitExplainer(const v1::RunRecord& record, v1::PartCourse& component, const Wait& wait)
      : record_(record), component_(component), name_(component.subject()), wait_(wait) {
    for (const auto* periods : {&record.outages(), &record.degradations()}) {
      for (const v1::Outage& one : *periods) {
        if (one.from_s() < wait.to_s && one.to_s() > wait.from_s && sim::has_causes(one)) read(one);
      }
    }
    for (const v1::Interval& one : record.intervals()) {
      if (one.subject() == name_ && one.from_s() < wait.to_s && one.to_s() > wait.from_s)
        origins_.insert(one.cause());
    }
  }

  void explain() {
    std::vector<std::string> reasons(obstacles_.begin(), obstacles_.end());
    if (std::string loss = lost_replicas(); !loss.empty()) reasons.insert(reasons.begin(), loss);
    for (v1::RoleSpan* span : wait_.spans) {
      span->mutable_reasons()->Assign(reasons.begin(), reasons.end());
      // An earlier state ends before the wait does.
      if (wait_.to_s - span->to_s() <= (wait_.to_s - wait_.from_s) / 10)
        span->set_until(until(*span));
    }
  }

 private:
  void read(const v1::Outage& outage) {
    const auto own = std::ranges::find(outage.links(), name_, &v1::Link::subject);
    if (own == outage.links().end()) return;
    for (const std::uint32_t position : own->causes()) {
      const v1::Link& cause = outage.links(static_cast<int>(position));
      if (cause.from_s() >= wait_.to_s || cause.to_s() <= wait_.from_s) continue;
      origins_.insert(cause.subject());
      if (std::ranges::contains(own->obstacles(), position))
        obstacles_.insert(obstacle_sentence(cause));
    }
  }

  std::string obstacle_sentence(const v1::Link& link) const {
    if (link.scope() == "standby") return fmt::format("Its standby is {}.", link.state());
    const auto fault = record_.design().faults().find(link.subject());
    if (fault != record_.design().faults().end() && fault->second.has_down()) {
      for (const std::string& target : fault->second.down().of()) {
        if (target.starts_with(name_ + "/"))
          return fmt::format("Its {} is down.", spoken(target.substr(name_.size() + 1)));
      }
    }
    if (link.scope() == "fault")
      return fmt::format("The {} prevents its recovery.", fault_noun(record_, link.subject()));
    return fmt::format("It cannot recover without {}.",
                       title_of_part(record_.design(), link.subject()));
  }

  // Midway through the wait.
  std::string lost_replicas() const {
    const double at_s = (wait_.from_s + wait_.to_s) / 2;
    std::size_t all = 0;
    std::size_t lost = 0;
    std::set<std::string> places;
    for (const v1::Interval& one : record_.intervals()) {
      if (one.scope() != "replica" || one.from_s() > at_s || one.to_s() <= at_s ||
          !one.subject().starts_with(name_ + "/"))
        continue;
      ++all;
      if (one.state() == "up" || one.state() == "starting") continue;
      ++lost;
      places.insert(one.rack().substr(0, one.rack().rfind('/')));
    }
    if (lost == 0) return "";
    const std::string& place = *places.begin();
    const std::string where =
        places.size() == 1 && !place.empty() ? " in " + title_of_part(record_.design(), place) : "";
    if (all == 1) return fmt::format("It has lost its only replica{}.", where);
    return fmt::format("It has lost {} of its {} replicas{}.",
                       lost == all ? "all" : std::to_string(lost), all,
                       where.empty() ? "" : ", which ran" + where);
  }

  double lag_s() const { return lag_of(wait_.from_s, wait_.to_s); }

  // The step that acts on it or on its fault, and is done at about the end of the wait.
  const v1::Interval* ending_step() const {
    const auto distance = [this](const v1::Interval& one) {
      return std::abs(one.to_s() - wait_.to_s);
    };
    const v1::Interval* closest = nullptr;
    for (const v1::Interval& one : record_.intervals()) {
      if (one.scope() != "step" || one.from_s() > wait_.to_s || one.to_s() <= wait_.from_s ||
          distance(one) > lag_s())
        continue;
      const v1::Step* spec = spec_of(record_, one.subject());
      if (spec == nullptr) continue;
      const std::string target = target_of(*spec);
      const bool is_own = target == name_ || target.starts_with(name_ + "/") ||
                          (!target.empty() && origins_.contains(target));
      if (is_own && (closest == nullptr || distance(one) < distance(*closest))) closest = &one;
    }
    return closest;
  }

  // With the steps that it had to wait for, by the one that ended last.
  void add_work(const v1::Interval& last) {
    for (const v1::Interval* step = &last; step != nullptr;) {
      if (std::ranges::any_of(component_.work(), [&](const v1::TeamWork& known) {
            return known.step() == step->subject() && known.from_s() == step->from_s();
          }))
        break;
      v1::TeamWork& work = *component_.add_work();
      work.set_step(step->subject());
      work.set_from_s(step->from_s());
      work.set_to_s(step->to_s());
      work.set_ends_wait(step == &last);
      step = predecessor_of(*step);
    }
    std::ranges::stable_sort(*component_.mutable_work(), {}, &v1::TeamWork::from_s);
  }

  const v1::Interval* predecessor_of(const v1::Interval& step) const {
    const std::string team = step.subject().substr(0, step.subject().find('/') + 1);
    const v1::Step* spec = spec_of(record_, step.subject());
    const v1::Interval* latest = nullptr;
    for (const v1::Interval& one : record_.intervals()) {
      if (spec == nullptr || one.scope() != "step" || !one.subject().starts_with(team) ||
          one.to_s() > step.from_s() || one.to_s() <= wait_.from_s ||
          !std::ranges::contains(spec->after(), one.subject().substr(team.size())))
        continue;
      if (latest == nullptr || one.to_s() > latest->to_s()) latest = &one;
    }
    return latest;
  }

  // The last change of its standby in the wait is a promotion, at about the end.
  bool has_failed_over() const {
    for (const v1::Gauge& gauge : record_.samples().gauges()) {
      if (gauge.metric() != "leading" || !gauge.subject().starts_with(name_ + "/") ||
          find_standby(record_.design(), gauge.subject()) == nullptr)
        continue;
      const auto last = static_cast<int>(std::ranges::upper_bound(gauge.at_s(), wait_.to_s) -
                                         gauge.at_s().begin() - 1);
      if (last >= 0 && last < gauge.values_size() && gauge.values(last) > 0 &&
          gauge.at_s(last) > wait_.from_s && wait_.to_s - gauge.at_s(last) <= lag_s())
        return true;
    }
    return false;
  }

  // One of its replicas is starting for most of the time from `from_s` to the end of the wait.
  bool is_starting_from(double from_s) const {
    return std::ranges::any_of(record_.intervals(), [&](const v1::Interval& one) {
      return one.scope() == "replica" && one.state() == "starting" &&
             one.subject().starts_with(name_ + "/") &&
             std::min(one.to_s(), wait_.to_s) - std::max(one.from_s(), from_s) >
                 (wait_.to_s - from_s) / 2;
    });
  }

  // The end of the last fault or lost place behind it, if that comes within the wait.
  std::string end_of_origin() const {
    const v1::Interval* last = nullptr;
    for (const v1::Interval& one : record_.intervals()) {
      const bool is_origin = (one.scope() == "fault" || one.scope() == "place") &&
                             one.state() != "up" && origins_.contains(one.subject());
      if (!is_origin || one.from_s() >= wait_.to_s || one.to_s() <= wait_.from_s) continue;
      if (one.to_s() > wait_.to_s) return "";
      if (last == nullptr || one.to_s() > last->to_s()) last = &one;
    }
    if (last == nullptr) return "";
    const std::string end = last->scope() == "place"
                                ? title_of_part(record_.design(), last->subject()) + " is back"
                                : "the fault ends";
    const double later_s = wait_.to_s - last->to_s();
    const bool is_much_later = later_s > (wait_.to_s - wait_.from_s) / 10;
    if (!is_much_later) return "until " + end;
    return fmt::format("until {}{} after {}",
                       is_starting_from(last->to_s()) ? "it has started again, " : "",
                       length_of(later_s), end);
  }

  std::string until(const v1::RoleSpan& span) {
    const std::string& state = wait_.spans.front()->state();
    if (state == kRobbed || state == "deceived" || state == "lying") return "";  // it is not out
    if (wait_.to_s >= record_.horizon_s()) return "beyond the end of the run";
    if (const v1::Interval* step = ending_step()) {
      add_work(*step);
      const double later_s = span.to_s() - step->to_s();
      const bool outlasts = later_s > lag_of(span.from_s(), span.to_s());
      return "until " + (outlasts ? length_of(later_s) + " after " : "") + finish_of(*step);
    }
    if (has_failed_over()) return "until its standby takes over";
    if (std::string end = end_of_origin(); !end.empty()) return end;
    return wait_.spans.size() > 1 && wait_.spans.back()->state() == "electing"
               ? "until it has a new leader"
               : "";
  }

  const v1::RunRecord& record_;
  v1::PartCourse& component_;
  const std::string& name_;
  const Wait& wait_;
  std::set<std::string> origins_;  // the subjects of its recorded causes and obstacles
  std::set<std::string> obstacles_;
};

}  // namespace

double lag_of(double from_s, double to_s) { return std::max(kSpreadsIn, (to_s - from_s) / 10); }

void explain_waits(const v1::RunRecord& record, v1::PartCourse& component) {
  constexpr std::size_t kMostExplained = 6;  // a crash loop has thousands
  std::vector<Wait> waits = waits_of(component);
  std::ranges::stable_sort(waits, {}, [](const Wait& one) { return one.from_s - one.to_s; });
  waits.resize(std::min(waits.size(), kMostExplained));
  for (const Wait& wait : waits) WaitExplainer(record, component, wait).explain();
}

std::string step_that_frees(const v1::RunRecord& record, const std::string& capability,
                            double at_s) {
  if (!record.design().capabilities().contains(capability)) return "";
  for (const v1::Interval& one : record.intervals()) {
    if (one.scope() != "step" || one.to_s() > at_s || one.to_s() < at_s - kSpreadsIn) continue;
    const v1::Step* spec = spec_of(record, one.subject());
    const std::string target = spec == nullptr ? "" : target_of(*spec);
    if (std::ranges::contains(needed_for(capability, record.design()),
                              target.substr(0, target.find('/'))))
      return finish_of(one);
  }
  return "";
}

}  // namespace chokepoint::findings
