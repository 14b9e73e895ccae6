// A queue or log accepts messages at once and delivers them later to the components that it needs.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <optional>
#include <utility>

#include "sim/components/component.h"
#include "sim/components/features.h"
#include "sim/components/features/answers.h"
#include "sim/components/features/backlog.h"
#include "sim/components/features/content.h"
#include "sim/components/features/receivers.h"

namespace chokepoint::sim {
namespace {

// Each replica leads one group of partitions and holds copies of others: group g is on the replicas
// g, g + 1, ..., as in Kafka's round-robin assignment.
class Partitions {
 public:
  explicit Partitions(Component& component)
      : component_(component),
        spec_(component.spec().queue()),
        control_plane_(component, "control-plane", {&component}),
        leaders_(spec_.has_partitions()
                     ? std::min<std::size_t>(spec_.partitions(), component.replicas().size())
                     : component.replicas().size()) {
    std::iota(leaders_.begin(), leaders_.end(), 0);
  }

  std::size_t groups() const { return leaders_.size(); }

  // Its leader is on, and enough copies are in sync.
  bool take_messages(std::size_t group) const { return can_lead(replica(leaders_[group]), group); }

  // Share of the messages that get no answer, because their leader is cut off.
  double silence() const {
    const auto is_cut_off = [this](std::size_t leader) { return replica(leader).is_cut_off(); };
    return static_cast<double>(std::ranges::count_if(leaders_, is_cut_off)) /
           static_cast<double>(groups());
  }

  // Share of the messages that the leaders answer with errors, in the groups that take messages.
  double errors(Causes& causes) const {
    double errors = 0;
    double taking = 0;
    for (std::size_t group = 0; group < groups(); ++group) {
      if (!take_messages(group)) continue;
      const Replica& leader = replica(leaders_[group]);
      ++taking;
      errors += leader.errors();
      if (leader.errors() > 0) causes.add(leader.causes_of_errors());
    }
    return errors / std::max(1.0, taking);
  }

  // The control plane chooses leaders for groups that have lost theirs, after the election time.
  // People who rebuild the queue do so at once. To be called at every update.
  void move_leaders() {
    double moving = 0;
    for (std::size_t group = 0; group < groups(); ++group) moving += next_leader(group) ? 1 : 0;
    const bool can_elect =
        !control_plane_.has(v1::STATE_DOWN) && !control_plane_.has(v1::STATE_CUT_OFF);
    const bool is_by_hand = component_.has(v1::STATE_REBUILT);
    const bool is_elected =
        election_.rings(component_, moving > 0 && can_elect && !is_by_hand,
                        [this] { return component_.draws().duration(spec_.election()); });
    if (moving <= 0 || (!is_elected && !is_by_hand)) return;
    for (std::size_t group = 0; group < groups(); ++group) {
      leaders_[group] = next_leader(group).value_or(leaders_[group]);
    }
    const double share = moving / static_cast<double>(groups());
    component_.note(fmt::format("new leaders for {:.0f} % of the partitions", 100 * share));
  }

  // The faults of the control plane, if a new leader would make some group take messages again.
  Causes obstacles() const {
    Causes causes = control_plane_.causes_of(v1::STATE_DOWN);
    causes.add(control_plane_.causes_of(v1::STATE_CUT_OFF));
    for (std::size_t group = 0; !causes.empty() && group < groups(); ++group) {
      const std::optional<std::size_t> next = next_leader(group);
      if (next && can_lead(replica(*next), group)) return causes;
    }
    return {};
  }

 private:
  const Replica& replica(std::size_t index) const { return *component_.replicas()[index]; }

  std::vector<std::size_t> copies_of(std::size_t group) const {
    const std::size_t replicas = component_.replicas().size();
    std::vector<std::size_t> copies(std::min<std::size_t>(spec_.copies(), replicas));
    for (std::size_t copy = 0; copy < copies.size(); ++copy) {
      copies[copy] = (group + copy) % replicas;
    }
    return copies;
  }

  bool can_lead(const Replica& leader, std::size_t group) const {
    if (!leader.is_serving()) return false;
    const std::vector<std::size_t> copies = copies_of(group);
    const auto in_sync = std::ranges::count_if(copies, [&](std::size_t copy) {
      return replica(copy).is_on() &&
             component_.places().reachable(leader.rack(), replica(copy).rack());
    });
    return in_sync >= std::min<std::ptrdiff_t>(spec_.in_sync(), std::ssize(copies));
  }

  // Nothing if the group has a leader, or no copy that can lead.
  std::optional<std::size_t> next_leader(std::size_t group) const {
    if (replica(leaders_[group]).is_serving()) return std::nullopt;
    for (const std::size_t copy : copies_of(group)) {
      if (replica(copy).is_serving()) return copy;
    }
    return std::nullopt;
  }

  Component& component_;
  const v1::Queue& spec_;
  Part control_plane_;
  std::vector<std::size_t> leaders_;  // replica number, by group
  HoldTimer election_;
};

class Queue : public Feature {
 public:
  explicit Queue(Component& component)
      : Feature(component),
        spec_(component.spec().queue()),
        partitions_(component),
        receivers_(component),
        backlogs_(partitions_.groups(),
                  Backlog(spec_.inflow(), spec_.has_full_after() ? spec_.full_after() : kNever)),
        refuses_since_(partitions_.groups(), kNever) {}

  void refine(Ability& now) override {
    const double time = component_.now();
    lag_peak_ = std::max(lag_peak_, longest(time));
    partitions_.move_leaders();
    component_.obstruct("election", partitions_.obstacles(), mean_of(spec_.election()));
    const double left = content_.left_in(component_);
    if (left < 1) component_.lose_data((1 - left) * latest(time));
    const double attempts = std::min(receivers_.take(), allowed());
    const Measured& measured = component_.measured();
    const double delivers = std::min({attempts, measured.delivery_limit, measured.room});
    const double comes = component_.surge();
    double taking = 0;     // groups that take messages
    double accepting = 0;  // of these, without what is too much for full ones
    bool is_any_full = false;
    for (std::size_t group = 0; group < backlogs_.size(); ++group) {
      const bool takes = partitions_.take_messages(group);
      refuses_since_[group] = takes ? kNever : std::min(time, refuses_since_[group]);
      Backlog& backlog = backlogs_[group];
      if (spec_.has_max_length()) backlog.set_limit(spec_.max_length() / component_.offered());
      if (left < 1) backlog.lose(time, 1 - left);
      // While it is full, it accepts only as much as it delivers.
      const bool is_full = takes && (delivers <= 0 || delivers < comes) && backlog.is_full(time);
      const double accepts = !takes ? 0 : is_full ? delivers : comes;
      taking += takes ? 1 : 0;
      accepting += !takes ? 0 : is_full ? delivers / std::max(comes, kRounding) : 1;
      is_any_full |= is_full;
      // A request that gets an error leaves no message. What comes without requests waits outside.
      if (!spec_.has_inflow()) backlog.receive(time, component_.offered() > 0 ? accepts : comes);
      backlog.deliver(time, takes ? delivers : 0);
      const CurveStep passes = backlog.delivers(time);
      now.delivers += component_.offered() * passes.level / static_cast<double>(backlogs_.size());
      component_.update_at(passes.ends);
      component_.update_at(backlog.next_change(time));
    }
    const bool is_held_back = delivers < attempts && (delivers < comes || is_behind(0));
    now.attempts = is_held_back ? attempts * component_.offered() * taking /
                                      static_cast<double>(backlogs_.size())
                                : now.delivers;
    if (sends_requests_ && attempts > 0 && is_behind(0)) now.consumers = consumers();
    tell_observers();
    const double share = accepting / static_cast<double>(backlogs_.size());
    now.status.silence = partitions_.silence();
    now.status.errors =
        std::max(0.0, 1 - taking / static_cast<double>(backlogs_.size()) - now.status.silence);
    // Retries do not make room.
    now.status.impossible = taking > 0 ? 1 - accepting / taking : 0;
    now.limit(share, causes());
    Causes failing;
    now.status.failing = partitions_.errors(failing);
    if (now.status.failing > 0) now.limit(share * (1 - now.status.failing), failing);
    if (is_any_full || (share >= 1 && is_behind(0) && delivers <= 1)) receivers_.add_to(now.causes);
    if (is_any_full && share <= 0) now.doing = "full";
    if (share >= 1 && is_behind(0)) now.doing = delivers > 1 ? "draining" : "behind";
    if (share >= 1 && component_.has(v1::STATE_PAUSED)) now.doing = "paused";
    component_.obstruct("drain",
                        now.doing == "draining" ? troubles_of_needs(component_) : Causes());
  }

  void describe_deliveries(traffic::Station& station) override {
    sends_requests_ = true;
    station.concurrency_limit = receivers_.prefetch();
  }

  std::optional<bool> is(v1::State state, double amount) const override {
    if (state == v1::STATE_DRAINED) return component_.works() >= 1 && !answer(0);
    if (state == v1::STATE_BEHIND) return answer(amount);
    return std::nullopt;
  }

  std::vector<OwnMeasure> measures() const override {
    std::vector<OwnMeasure> measures = {
        {"lag_peak", std::max(lag_peak_, longest(component_.now()))}};
    const bool is_told = component_.spec().has_standby() || component_.spec().has_backup();
    if (!is_told) measures.push_back({"data_lost", component_.data_lost()});
    return measures;
  }

 private:
  // What teams let it deliver, as a multiple of the usual inflow.
  double allowed() const {
    if (component_.has(v1::STATE_PAUSED)) return 0;
    const Effect* throttle = component_.newest(v1::STATE_THROTTLED);
    return throttle == nullptr || component_.offered() <= 0
               ? kNever
               : throttle->amount / component_.offered();
  }

  // A backlog fills all threads of the receivers. It includes the messages that they have not
  // finished, so a small one fills only some.
  std::optional<Consumers> consumers() {
    constexpr double kFetchTime = .01;  // between two messages, as a share of the time for one
    const double offered = component_.offered();
    const std::optional<Receivers::Threads> threads =
        offered > 0 ? receivers_.threads() : std::nullopt;
    if (!threads) return {};
    const double usually_busy = offered * component_.surge() * threads->takes;
    const double spare = (threads->count - usually_busy) / offered;  // seconds of inflow
    double unused = 0;
    double taking = 0;
    for (std::size_t group = 0; group < backlogs_.size(); ++group) {
      if (!partitions_.take_messages(group)) continue;
      ++taking;
      if (spare <= 0) continue;
      Backlog& backlog = backlogs_[group];
      const CurveStep size = backlog.size_in_steps(component_.now(), 1 / offered, spare);
      const bool is_empty = backlog.is_empty(component_.now());
      unused += is_empty ? spare : spare - size.level;
      if (!is_empty) component_.update_at(size.ends);
    }
    if (taking <= 0) return {};
    const double count = threads->count - unused * offered / taking;
    return Consumers{.threads = {.count = std::max(1.0, std::round(count)),
                                 .think = kFetchTime * threads->takes,
                                 .most_per_second = std::min(threads->most, allowed()) * offered},
                     .are_all = unused <= 0 && taking == static_cast<double>(backlogs_.size())};
  }

  // Of the messages that it holds, seconds.
  double latest(double time) const {
    double latest = 0;
    for (Backlog& backlog : backlogs_) latest = std::max(latest, backlog.late(time));
    return latest;
  }

  double longest(double time) const {
    return std::max(latest(time), time - std::ranges::min(refuses_since_));
  }

  // By at least so many seconds; 0: by any number of messages. What it refuses comes too late, too.
  bool is_behind(double seconds) const {
    const double now = component_.now();
    if (seconds > 0 && now >= std::ranges::min(refuses_since_) + seconds) return true;
    return std::ranges::any_of(backlogs_, [&](Backlog& backlog) {
      return seconds > 0 ? backlog.is_late(now, seconds) : !backlog.is_empty(now);
    });
  }

  bool answer(double seconds) const {
    component_.update_at(next_change(seconds));
    return asked_[seconds] = is_behind(seconds);
  }

  // When is_behind(seconds) may change.
  double next_change(double seconds) const {
    const double refused = std::ranges::min(refuses_since_) + seconds;
    double next = refused > component_.now() ? refused : kNever;
    for (Backlog& backlog : backlogs_) {
      next = std::min(next, backlog.next_change(component_.now(), seconds));
    }
    return next;
  }

  // The backlog grows while nothing else changes. So conditions and needs that asked is_behind()
  // must be told when the answer changes.
  void tell_observers() {
    for (auto& [seconds, was] : asked_) {
      const bool is = is_behind(seconds);
      if (std::exchange(was, is) != is) component_.changed();
      component_.update_at(next_change(seconds));
    }
  }

  Causes causes() const {
    Causes causes;
    for (const auto& replica : component_.replicas()) {
      if (!replica->is_serving()) causes.add(replica->causes());
    }
    return causes;
  }

  const v1::Queue& spec_;
  Partitions partitions_;
  Receivers receivers_;
  mutable std::vector<Backlog> backlogs_;  // by group; reading them moves them on in time
  std::vector<double> refuses_since_;      // by group; infinity: it takes messages
  Content content_;
  double lag_peak_ = 0;
  bool sends_requests_ = false;           // the traffic simulates its deliveries
  mutable std::map<double, bool> asked_;  // the last answers of is_behind()
};

}  // namespace

const MakeFeature make_queue = make_feature<Queue>;

}  // namespace chokepoint::sim
