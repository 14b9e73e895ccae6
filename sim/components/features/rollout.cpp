// New versions, good and bad: they reach the replicas one after the other, and so does the good one
// when a bad one is taken back. What is only needed and never called, like a configuration, reaches
// those who need it in the same way.
#include <algorithm>
#include <cmath>
#include <optional>
#include <vector>

#include "scenarios/model/health_checks.h"
#include "sim/components/component.h"
#include "sim/components/features.h"

namespace chokepoint::sim {
namespace {

constexpr int kReaderWaves = 20;        // in which readers get a version
constexpr double kReportingDelay = 15;  // seconds; a usual scrape interval of Prometheus
constexpr double kConvincingErrors = 5;

// Sums of shares; all is all.
double rounded(double share) { return share > 1 - kRounding ? 1 : share < kRounding ? 0 : share; }

bool has_no_effects(const std::unique_ptr<Replica>& replica) {
  return replica->effects().empty() && !replica->is_broken();
}

class Rollout : public Feature {
 public:
  explicit Rollout(Component& component)
      : Feature(component),
        rollout_(component.spec().rollout()),
        versions_(component.world().streams.stream(component.name(), "versions")) {}

  void refine(Ability& now) override {
    if (rollout_.keeps_old()) return;
    const Effect* fault = component_.find(v1::STATE_BAD_VERSION);
    const auto& replicas = component_.replicas();
    const bool is_quiet = fault == nullptr && changes_.empty();
    if (is_quiet && std::ranges::all_of(replicas, &has_no_effects)) return;
    if (const bool is_bad = fault != nullptr && is_newest_bad(*fault);
        is_bad != (!changes_.empty() && changes_.back().is_bad)) {
      changes_.push_back({.time = component_.now(),
                          .is_bad = is_bad,
                          .takes = component_.draws().duration(rollout_.over())});
    }
    next_ = kNever;
    if (fault != nullptr) hit_ = fault->amount;
    for (Change& change : changes_) {
      if (rollout_.has_canary() && change.is_bad) watch(change);
    }
    if (component_.spec().called()) {
      break_replicas();
    } else {
      const double canary = rollout_.has_canary() ? rollout_.canary().share() : 0;
      double works = has_bad(0, true) ? 0 : canary;
      for (int wave = 1; wave <= kReaderWaves; ++wave) {
        if (!has_bad(static_cast<double>(wave) / kReaderWaves, false))
          works += (1 - canary) / kReaderWaves;
      }
      now.limit(rounded(1 - hit_ * (1 - works)), fault == nullptr ? cause_ : fault->why());
    }
    component_.update_at(next_);
    if (fault != nullptr) cause_ = fault->why();
  }

 private:
  struct Change {
    double time;
    bool is_bad;
    double takes;  // until it is everywhere, seconds
    // Only for a bad version with a canary.
    std::optional<double> requests_before = {};
    std::optional<bool> is_caught = {};
  };

  double canary_replicas() const {
    const auto all = static_cast<double>(component_.replicas().size());
    return rollout_.has_canary() ? std::ceil(rollout_.canary().share() * all) : 0;
  }

  // That have met it since the start. What is not called meets the requests of its readers.
  double requests() const {
    const auto& count = component_.world().count_requests;
    return count ? count(component_.name()) : 0;
  }

  // A canary catches a bad version by the errors that are reported before the watch ends, or by
  // failing its health checks.
  void watch(Change& change) {
    if (change.is_caught) return;
    if (!change.requests_before) change.requests_before = requests();
    const v1::Component& spec = component_.spec();
    const double seconds = rollout_.canary().watch() - kReportingDelay;
    if (component_.now() < change.time + seconds) {
      next_ = std::min(next_, change.time + seconds);
      return;
    }
    const auto replicas = static_cast<double>(component_.replicas().size());
    const double share = spec.called() ? canary_replicas() / std::max(1.0, replicas)
                                       : rollout_.canary().share() * hit_;
    const bool has_errors =
        seconds > 0 && (component_.world().scenario.users().empty() ||
                        share * (requests() - *change.requests_before) >= kConvincingErrors);
    change.is_caught =
        has_errors || (spec.called() && replicas > 0 && !spec.health_check().disabled() &&
                       detection_time_of(spec) <= rollout_.canary().watch());
  }

  void break_replicas() {
    const auto& replicas = component_.replicas();
    const auto all = static_cast<double>(replicas.size());
    const double first = canary_replicas();
    for (std::size_t number = 0; number < replicas.size(); ++number) {
      const auto turn = static_cast<double>(number + 1);
      replicas[number]->set_broken(replicas[number]->has_own(v1::STATE_BAD_VERSION) ||
                                   has_bad(turn / all, turn <= first));
    }
  }

  // Where versions come by themselves, the newest is the more likely bad, the longer the fault has
  // spread.
  bool is_newest_bad(const Effect& fault) {
    if (!rollout_.has_every()) return true;
    const double number = std::floor(component_.now() / rollout_.every());
    const double came = number * rollout_.every();
    component_.update_at(came + rollout_.every());
    const double spread = fault.spreads_over > 0 ? (came - fault.since) / fault.spreads_over : 1;
    if (came < fault.since) return false;
    versions_.jump(static_cast<std::uint64_t>(number));
    return versions_.uniform() < spread;
  }

  // Whether who gets new versions at this position, 0..1, has a bad one. The first ones get them at
  // once, and the others get a bad version only if its canary has not caught it.
  bool has_bad(double position, bool is_first) {
    const double now = component_.now();
    bool is_bad = false;
    for (std::size_t number = 0; number < changes_.size(); ++number) {
      const Change& change = changes_[number];
      const bool is_watched = rollout_.has_canary() && change.is_bad;
      const double watched = change.time + (is_watched ? rollout_.canary().watch() : 0);
      const double comes = is_first ? change.time : watched + change.takes * position;
      // Nobody gets a version any more when the next one is there.
      if (number + 1 < changes_.size() && comes >= changes_[number + 1].time) continue;
      const bool is_stopped = is_watched && change.is_caught.value_or(true);
      if (is_stopped && !is_first) continue;
      const double goes = is_stopped ? watched : kNever;
      if (now >= comes) is_bad = change.is_bad && now < goes;
      for (const double time : {comes, goes}) {
        if (time > now) next_ = std::min(next_, time);
      }
    }
    return is_bad;
  }

  const v1::Rollout& rollout_;
  Stream versions_;
  std::vector<Change> changes_;
  std::string cause_;
  double hit_ = 1;        // share of those who get new versions that cannot work with the bad one
  double next_ = kNever;  // when somebody gets another version
};

}  // namespace

const MakeFeature make_rollout = make_feature<Rollout>;

}  // namespace chokepoint::sim
