#include "sim/results/outages.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/results/timeline.h"

namespace chokepoint::sim {
namespace {

// Capabilities are judged by the requests of up to this many seconds. By then, the causes of an
// outage show their states.
constexpr double kLongestCount = 60;
// Something that was up for less than this was not well again: overload shows only after a while.
constexpr double kTooShort = 10;

// What the record says about one subject.
struct History {
  Timeline<v1::Interval> intervals = {};
  Timeline<v1::Interval> parts_off = {};  // racks of a place, replicas of a component
  Timeline<Influence> influences = {};
  Timeline<Influence> obstacles = {};
  bool is_theft = false;
};
using Histories = std::map<std::string, History>;

bool is_up(const v1::Interval& interval) { return interval.state() == "up"; }

// How bad a state is, for the one that is shown.
int badness(std::string_view state) {
  if (state.empty() || state == "up") return 0;
  if (state == "hot" || state == "draining" || state == "behind" || state == "slow" ||
      state == "empty" || state == "lying") {
    return 1;
  }
  if (state == "degraded") return 2;
  if (state == "starting" || state == "electing" || state == "overloaded" || state == "throttled")
    return 3;
  return state == "down" ? 4 : 5;  // the others say more than down: halted, no quorum
}

// The graph of one outage.
class Causality {
 public:
  Causality(const Histories& histories, v1::Outage& outage)
      : histories_(histories), outage_(outage) {}

  void trace() {
    visit(outage_.capability(), {outage_.from_s(), outage_.to_s()});
    if (outage_.links_size() == 0) return;
    // The capability, which may have been degraded before.
    v1::Link& last = *outage_.mutable_links()->rbegin();
    // Its direct cause may be recorded late, if requests hang before they fail.
    const double earliest =
        std::ranges::min_element(outage_.links(), {}, &v1::Link::from_s)->from_s();
    last.set_from_s(std::max(outage_.from_s(), earliest));
    outage_.set_from_s(last.from_s());
    outage_.set_chokepoint(chokepoint());
    add_obstacles();
  }

 private:
  // They come last, so that they change neither the main causes nor the chokepoint. Obstacles have
  // causes and obstacles of their own.
  void add_obstacles() {
    const auto capability = static_cast<std::uint32_t>(outage_.links_size() - 1);
    for (std::uint32_t position = 0; std::cmp_less(position, outage_.links_size()); ++position) {
      const v1::Link link = outage_.links(static_cast<int>(position));
      obstructed_ = position;
      histories_.at(link.subject())
          .obstacles.for_each_in({link.from_s(), link.to_s()}, [&](const Influence& one) {
            // The trouble ended in another way before this one could have ended it.
            if (one.from_s + one.recovery_s >= link.to_s()) return;
            const Span span{std::max(one.from_s, link.from_s()), std::min(one.to_s, link.to_s())};
            const std::optional<std::uint32_t> found = visit(one.cause, span);
            if (found && !depends_on(position, *found)) obstacles_[position].push_back(*found);
          });
    }
    if (std::cmp_greater(outage_.links_size(), capability + 1) || !obstacles_.empty())
      sort_links(capability);
  }

  // Whether it is the other link, or has it among its direct or indirect causes and obstacles.
  bool depends_on(std::uint32_t link, std::uint32_t other) const {
    std::vector<bool> is_seen(static_cast<std::size_t>(outage_.links_size()), false);
    std::vector<std::uint32_t> open = {link};
    while (!open.empty()) {
      const std::uint32_t next = open.back();
      open.pop_back();
      if (next == other) return true;
      if (is_seen[next]) continue;
      is_seen[next] = true;
      const auto& causes = outage_.links(static_cast<int>(next)).causes();
      open.insert(open.end(), causes.begin(), causes.end());
      if (const auto found = obstacles_.find(next); found != obstacles_.end())
        open.insert(open.end(), found->second.begin(), found->second.end());
    }
    return false;
  }

  // Writes the obstacles into their links, and puts each link behind its causes again.
  void sort_links(std::uint32_t capability) {
    google::protobuf::RepeatedPtrField<v1::Link> unsorted;
    unsorted.Swap(outage_.mutable_links());
    std::map<std::uint32_t, std::uint32_t> moved_to;
    const std::function<std::uint32_t(std::uint32_t)> place = [&](std::uint32_t position) {
      if (const auto found = moved_to.find(position); found != moved_to.end()) return found->second;
      v1::Link& link = unsorted[static_cast<int>(position)];
      for (std::uint32_t& cause : *link.mutable_causes()) cause = place(cause);
      for (const std::uint32_t obstacle : obstacles_[position]) {
        link.add_obstacles(place(obstacle));
        link.add_causes(place(obstacle));
      }
      *outage_.add_links() = std::move(link);
      return moved_to[position] = static_cast<std::uint32_t>(outage_.links_size() - 1);
    };
    for (std::uint32_t position = 0; position <= capability; ++position) place(position);
  }

  // The whole time around the span in which it was never fully up, but not beyond the end of the
  // span.
  static std::optional<Span> affected(const Timeline<v1::Interval>& intervals, Span span) {
    std::size_t first = intervals.size();
    std::size_t last = 0;
    for (std::size_t i = intervals.first_until(span.from_s); i < intervals.size(); ++i) {
      if (intervals.at(i).from_s() > span.to_s) break;
      if (is_up(intervals.at(i))) continue;
      first = std::min(first, i);
      last = i;
    }
    if (first == intervals.size()) return {};
    const auto goes_on_from = [&](std::size_t before) {
      const v1::Interval& one = intervals.at(before);
      const bool is_pause = before > 0 && one.to_s() - one.from_s() < kTooShort;
      return (!is_up(one) || is_pause) && one.to_s() >= intervals.at(before + 1).from_s();
    };
    while (first > 0 && goes_on_from(first - 1)) --first;
    return Span{intervals.at(first).from_s(), std::min(intervals.at(last).to_s(), span.to_s)};
  }

  // When it was fully up again after that time, but not beyond the end of the outage.
  double up_again(const Timeline<v1::Interval>& intervals, double time_s) const {
    for (std::size_t i = intervals.first_until(time_s); i < intervals.size(); ++i) {
      if (intervals.at(i).from_s() > time_s) break;
      if (!is_up(intervals.at(i))) time_s = std::max(time_s, intervals.at(i).to_s());
    }
    return std::min(time_s, outage_.to_s());
  }

  // Adds it after all its causes. Returns its position; nothing when it was fully up, or is one of
  // its own causes.
  std::optional<std::uint32_t> visit(const std::string& name, Span span) {
    if (const auto known = positions_.find(name); known != positions_.end()) {
      const std::optional<std::uint32_t> position = known->second;
      if (position && obstructed_ && depends_on(*position, *obstructed_)) return {};
      return position;
    }
    const auto found = histories_.find(name);
    if (found == histories_.end()) return {};
    const History& history = found->second;
    const std::optional<Span> lasts = affected(history.intervals, span);
    if (!lasts) return {};
    positions_[name] = {};
    v1::Link link;
    link.set_scope(history.intervals.at(0).scope());
    link.set_subject(name);
    link.set_from_s(lasts->from_s);
    link.set_to_s(up_again(history.intervals, lasts->to_s));
    const double begins = std::max(outage_.from_s(), lasts->from_s) + kLongestCount;
    link.set_state(worst_state(history.intervals, {lasts->from_s, std::min(lasts->to_s, begins)}));
    // What begins with little harm can get worse by itself.
    if (link.scope() == "component" && badness(link.state()) <= badness("degraded")) {
      link.set_state(worst_state(history.intervals, *lasts));
    }
    link.set_off(most_at_once(history.parts_off, *lasts));
    bool is_circular = false;
    std::map<std::uint32_t, double> explains_s;  // by cause
    for (const auto& [name_of_cause, influences] : by_cause(history, *lasts)) {
      const auto known = positions_.find(name_of_cause);
      is_circular |= known != positions_.end() && !known->second;
      const std::optional<std::uint32_t> cause =
          visit(name_of_cause, {std::max(influences.front()->from_s, lasts->from_s),
                                std::min(influences.back()->to_s, lasts->to_s)});
      if (!cause) continue;
      link.add_causes(*cause);
      for (const Influence* one : influences) explains_s[*cause] += harm_of(*one, *lasts);
    }
    if (link.state() != "down") put_nearest_first(*link.mutable_causes());
    put_longest_first(*link.mutable_causes(), explains_s);
    // For the same reason, a capability may seem to be down too early.
    double earliest = link.causes().empty() ? link.from_s() : kNever;
    for (const auto cause : link.causes()) {
      earliest = std::min(earliest, outage_.links(static_cast<int>(cause)).from_s());
    }
    if (earliest - link.from_s() <= kLongestCount) {
      link.set_from_s(std::max(link.from_s(), earliest));
    }
    const auto position = static_cast<std::uint32_t>(outage_.links_size());
    // A defect that waits for another failure takes nothing down alone.
    is_only_aggravating_.push_back(is_circular && link.causes().empty());
    main_causes_.push_back(main_causes(explains_s));
    *outage_.add_links() = std::move(link);
    positions_[name] = position;
    return position;
  }

  using Influences = std::vector<const Influence*>;  // of one cause, in order of time

  // In the order in which they began.
  static std::vector<std::pair<std::string, Influences>> by_cause(const History& history,
                                                                  Span span) {
    std::vector<std::pair<std::string, Influences>> causes;
    history.influences.for_each_in(span, [&](const Influence& influence) {
      auto found =
          std::ranges::find(causes, influence.cause, &std::pair<std::string, Influences>::first);
      if (found == causes.end()) found = causes.insert(found, {influence.cause, {}});
      found->second.push_back(&influence);
    });
    return causes;
  }

  // How much of this outage it explains, seconds. What works in part explains less.
  double harm_of(const Influence& influence, Span lasts) const {
    constexpr double kInPart = .25;
    const Span span{std::max(influence.from_s, outage_.from_s()),
                    std::min(influence.to_s, lasts.to_s)};
    double sum = 0;
    histories_.at(influence.cause).intervals.for_each_in(span, [&](const v1::Interval& interval) {
      if (is_up(interval)) return;
      const double length =
          std::min(interval.to_s(), span.to_s) - std::max(interval.from_s(), span.from_s);
      sum += length * (badness(interval.state()) <= badness("degraded") ? kInPart : 1);
    });
    return sum;
  }

  // Of causes that led to each other, the last. Something that still works in part fails through
  // what it needs rather than through what took the other part.
  void put_nearest_first(google::protobuf::RepeatedField<std::uint32_t>& causes) const {
    for (int other = 1; other < causes.size(); ++other) {
      if (led_to(causes[0], causes[other])) causes.SwapElements(0, other);
    }
  }

  // What was over soon does not explain a long outage.
  void put_longest_first(google::protobuf::RepeatedField<std::uint32_t>& causes,
                         const std::map<std::uint32_t, double>& explains_s) const {
    if (causes.empty()) return;
    int longest = 0;
    for (int other = 1; other < causes.size(); ++other) {
      const bool does_harm = !is_only_aggravating_[causes[other]];
      const bool is_longer = explains_s.at(causes[other]) >= explains_s.at(causes[longest]);
      if (does_harm && is_longer) longest = other;
    }
    if (explains_s.at(causes[longest]) > 2 * std::max(0.0, explains_s.at(causes[0]))) {
      causes.SwapElements(0, longest);
    }
  }

  // Those that do harm alone, and explain about as much of the outage as any of them.
  std::vector<std::uint32_t> main_causes(const std::map<std::uint32_t, double>& explains_s) const {
    double longest = 0;
    std::vector<std::uint32_t> causes;
    for (const auto& [cause, lasts] : explains_s) {
      if (is_only_aggravating_[cause]) continue;
      causes.push_back(cause);
      const v1::Link& link = outage_.links(static_cast<int>(cause));
      const bool is_explained = link.scope() == "fault" || !link.causes().empty();
      if (is_explained) longest = std::max(longest, lasts);
    }
    std::erase_if(causes, [&](auto cause) { return 2 * explains_s.at(cause) < longest; });
    return causes;
  }

  bool led_to(std::uint32_t cause, std::uint32_t link) const {
    std::vector<bool> is_led(link + 1, false);
    is_led[std::min(cause, link)] = cause <= link;
    for (std::uint32_t one = cause; one <= link; ++one) {
      for (const auto before : outage_.links(static_cast<int>(one)).causes()) {
        if (is_led[before]) is_led[one] = true;
      }
    }
    return is_led[link];
  }

  // Of the states that it had for some of the time, not for an instant between two others.
  static std::string worst_state(const Timeline<v1::Interval>& intervals, Span span) {
    constexpr double kSome = .05;
    std::map<std::string, double> lasted_s;
    double all_s = 0;
    intervals.for_each_in(span, [&](const v1::Interval& interval) {
      if (is_up(interval)) return;
      const double length =
          std::min(interval.to_s(), span.to_s) - std::max(interval.from_s(), span.from_s);
      lasted_s[interval.state()] += length;
      all_s += length;
    });
    std::string worst;
    for (const auto& [state, length] : lasted_s) {
      if (length >= kSome * all_s && badness(state) > badness(worst)) worst = state;
    }
    // An event without a length has its only state.
    return worst.empty() ? intervals.at(intervals.first_until(span.from_s)).state() : worst;
  }

  static std::uint32_t most_at_once(const Timeline<v1::Interval>& parts_off, Span span) {
    std::vector<std::pair<double, int>> changes;
    parts_off.for_each_in(span, [&](const v1::Interval& part) {
      changes.emplace_back(part.from_s(), 1);
      changes.emplace_back(part.to_s(), -1);
    });
    std::ranges::sort(changes);
    int off = 0;
    int most = 0;
    for (const auto& [time, change] : changes) most = std::max(most, off += change);
    return static_cast<std::uint32_t>(most);
  }

  // A link is on every way from the faults to the capability when it is on the ways to all its
  // main causes.
  std::string chokepoint() const {
    const auto count = static_cast<std::size_t>(outage_.links_size());
    std::vector<std::vector<bool>> always(count, std::vector<bool>(count, false));
    for (std::size_t index = 0; index < count; ++index) {
      const std::vector<std::uint32_t>& causes = main_causes_[index];
      for (std::size_t other = 0; other < index; ++other) {
        always[index][other] = !causes.empty() && std::ranges::all_of(causes, [&](auto cause) {
          return always[cause][other];
        });
      }
      always[index][index] = true;
    }
    const auto is_theft = [this](std::uint32_t position) {
      return histories_.at(outage_.links(static_cast<int>(position)).subject()).is_theft;
    };
    for (std::size_t index = 0; index + 1 < count; ++index) {
      const v1::Link& link = outage_.links(static_cast<int>(index));
      if (link.scope() == "fault" || !always[count - 1][index]) continue;
      const std::vector<std::uint32_t>& causes = main_causes_[index];
      // What is robbed is the target. What is deceived is the way in, however many faults it took.
      if (std::ranges::any_of(causes, is_theft)) return "";
      const bool is_way_in = link.state() == "deceived" || link.state() == "lying";
      return causes.size() > 1 && !is_way_in ? "" : link.subject();
    }
    return "";
  }

  const Histories& histories_;
  v1::Outage& outage_;
  // Nothing: its causes are being visited.
  std::map<std::string, std::optional<std::uint32_t>> positions_;
  std::optional<std::uint32_t> obstructed_;  // the link whose obstacles are being visited
  std::map<std::uint32_t, std::vector<std::uint32_t>> obstacles_;  // by position
  std::vector<bool> is_only_aggravating_;                          // by position
  std::vector<std::vector<std::uint32_t>> main_causes_;            // by position
};

std::string whole_of(const std::string& part) { return part.substr(0, part.rfind('/')); }

Timeline<Influence> timeline_of(std::vector<const Influence*> all) {
  std::ranges::stable_sort(all, {}, &Influence::from_s);
  Timeline<Influence> timeline;
  for (const Influence* one : all) timeline.add(*one, {one->from_s, one->to_s});
  return timeline;
}

Histories histories_of(const Recorder& recorder) {
  Histories histories;
  for (const v1::Interval& interval : recorder.record().intervals()) {
    const Span span{interval.from_s(), interval.to_s()};
    std::string whole = interval.subject();
    if (interval.scope() == "rack") {  // it is part of all places around it
      while (whole.find('/') != std::string::npos) {
        whole = whole_of(whole);
        histories[whole].parts_off.add(interval, span);
      }
    } else if (interval.scope() != "replica") {
      histories[whole].intervals.add(interval, span);
    } else if (!is_up(interval)) {
      histories[whole_of(whole)].parts_off.add(interval, span);
    }
  }
  for (const v1::Injection& injection : recorder.record().injections()) {
    if (injection.state() == v1::STATE_ROBBED) histories[injection.fault()].is_theft = true;
  }
  for (auto& [subject, history] : histories) {
    if (const auto found = recorder.influences().find(subject);
        found != recorder.influences().end()) {
      std::vector<const Influence*> all;
      for (const Influence& one : found->second.all) all.push_back(&one);
      history.influences = timeline_of(std::move(all));
    }
    if (const auto found = recorder.obstacles().find(subject);
        found != recorder.obstacles().end()) {
      std::vector<const Influence*> all;
      for (const auto& [way, obstacles] : found->second) {
        for (const Influence& one : obstacles.all) {
          if (one.to_s > one.from_s) all.push_back(&one);
        }
      }
      history.obstacles = timeline_of(std::move(all));
    }
  }
  return histories;
}

// Those that were at work during the outage, in one of its causes.
void add_loops(const Recorder& recorder, v1::Outage& outage) {
  const auto is_cause = [&](const std::string& name) {
    return std::ranges::find(outage.links(), name, &v1::Link::subject) != outage.links().end();
  };
  for (const auto& [text, seen] : recorder.loops()) {
    const auto first = std::ranges::lower_bound(seen.times_s, outage.from_s() - kLongestCount);
    if (first == seen.times_s.end() || *first > outage.to_s()) continue;
    if (std::ranges::none_of(seen.loop.components(), is_cause)) continue;
    v1::Loop& loop = *outage.add_loops() = seen.loop;
    // A loop that begins late in a long outage only delays the recovery.
    constexpr double kLongOutage = 600;
    if (*first - outage.from_s() > std::max(kLongOutage, outage.to_s() - *first))
      loop.set_text("late in the outage, " + loop.text());
  }
}

v1::Outage period_of(const v1::Interval& interval, const v1::RunRecord& record) {
  v1::Outage outage;
  outage.set_capability(interval.subject());
  outage.set_from_s(interval.from_s());
  outage.set_to_s(interval.to_s());
  outage.set_is_lasting(interval.to_s() >= record.horizon_s());
  return outage;
}

// The longest time in which each queue was behind. The same for each capability that was degraded,
// unless an outage is as long.
std::map<std::string, v1::Outage> longest_degradations(const v1::RunRecord& record) {
  std::map<std::string, double> longest_s;
  for (const v1::Outage& outage : record.outages()) {
    double& longest = longest_s[outage.capability()];
    longest = std::max(longest, outage.to_s() - outage.from_s());
  }
  std::map<std::string, v1::Outage> found;
  for (const v1::Interval& interval : record.intervals()) {
    const bool is_degraded = interval.scope() == "capability" && interval.state() == "degraded";
    if (!is_degraded && interval.state() != "behind") continue;
    double& longest = longest_s[interval.subject()];
    if (interval.to_s() - interval.from_s() <= std::max(longest, kLongestCount)) continue;
    longest = interval.to_s() - interval.from_s();
    found[interval.subject()] = period_of(interval, record);
  }
  return found;
}

}  // namespace

void add_outages(Recorder& recorder, std::vector<v1::Outage> outages) {
  v1::RunRecord& record = recorder.record();
  const Histories histories = histories_of(recorder);
  for (const v1::Interval& interval : record.intervals()) {
    if (interval.scope() != "capability" || interval.state() != "down") continue;
    if (!interval.has_user_share()) outages.push_back(period_of(interval, record));
  }
  for (v1::Outage& outage : outages) {
    Causality(histories, outage).trace();
    add_loops(recorder, outage);
  }
  std::ranges::stable_sort(outages, std::less<>(), &v1::Outage::from_s);
  for (v1::Outage& outage : outages) *record.add_outages() = std::move(outage);
  for (auto& [name, degradation] : longest_degradations(record)) {
    Causality(histories, degradation).trace();
    add_loops(recorder, degradation);
    *record.add_degradations() = std::move(degradation);
  }
}

}  // namespace chokepoint::sim
