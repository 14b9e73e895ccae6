#include "gameday/plan/baseline/rise.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

namespace chokepoint::controller {
namespace {

// In standard deviations of the noise.
constexpr double kProvesRise = 3;
constexpr double kBoundsRise = 2;
// Up to this rate per second, other traffic is mostly health checks, which vary less than chance.
constexpr double kHealthCheckRate = 2;
// A copy is not reached if it surely gets less than one of these shares: of its fair part of the
// requests, or of the traffic of the busiest copy.
constexpr double kOfFairPart = 0.5;
constexpr double kOfBusiest = 0.2;
// Calls per request are known if they are this exact: in calls, or as a share.
constexpr double kCallsWithin = 0.5;
constexpr double kCallsWithinShare = 0.25;

using Rounds = std::vector<TrafficRound>;
using Requests = std::map<std::string, std::uint32_t>;
using Counted = double (*)(const v1::TrafficCount&);

// Some requests get no answer, and some probes only connect.
double arrivals_in(const v1::TrafficCount& count) {
  return static_cast<double>(std::max(count.packets(), count.connections()));
}
double round_trips_in(const v1::TrafficCount& count) {
  return static_cast<double>(count.round_trips());
}
double connections_in(const v1::TrafficCount& count) {
  return static_cast<double>(count.connections());
}

// The traffic with probes, less what the same time would have had without them.
struct Rise {
  std::vector<double> by_round;
  double variance = 0;
  double other_rate = 0;  // per second, without probes

  void add(const Rise& other) {
    by_round.resize(std::max(by_round.size(), other.by_round.size()));
    for (std::size_t i = 0; i < other.by_round.size(); ++i) by_round[i] += other.by_round[i];
    variance += other.variance;
    other_rate += other.other_rate;
  }
  double total() const {
    double sum = 0;
    for (const double one : by_round) sum += one;
    return sum;
  }
  double margin() const { return kBoundsRise * std::sqrt(variance); }
  // Without the best round, so that a single burst, such as a scrape of metrics, proves nothing.
  bool exceeds_noise(double deviations) const {
    if (by_round.size() < 2) return false;
    const auto rounds = static_cast<double>(by_round.size());
    return total() - std::ranges::max(by_round) >
           deviations * std::sqrt(variance * (rounds - 1) / rounds) + 1;
  }
};

// With the probe of one capability, or else with all. The noise is that of random arrivals, or more
// if the periods without probes differ by more.
Rise rise_in(const Rounds& rounds, Counted counted, const std::optional<std::string>& capability) {
  double idle = 0;
  double idle_s = 0;
  for (const TrafficRound& round : rounds) {
    idle += counted(round.without_probes);
    idle_s += round.without_probes.seconds();
  }
  if (idle_s <= 0) return {};
  const double rate = idle / idle_s;
  // The periods without probes can have been quiet by chance.
  const double highest_rate = (idle + std::sqrt(idle) + 1) / idle_s;
  Rise rise;
  rise.other_rate = rate;
  double probed_s = 0;
  double spread = 0;
  for (const TrafficRound& round : rounds) {
    const double seconds = round.without_probes.seconds();
    spread +=
        std::pow(counted(round.without_probes) - rate * seconds, 2) / (highest_rate * seconds);
    double& excess = rise.by_round.emplace_back();
    for (const auto& [name, count] : round.with_probe) {
      if (capability && name != *capability) continue;
      excess += counted(count) - rate * count.seconds();
      probed_s += count.seconds();
    }
  }
  const double dispersion = spread / std::max(1.0, static_cast<double>(rounds.size()) - 1);
  rise.variance = std::max(1.0, dispersion) * highest_rate * probed_s * (1 + probed_s / idle_s);
  return rise;
}

// Copies that share the traffic of a component: its replicas and standbys, or one caller's members.
class CopyGroup {
 public:
  CopyGroup(std::vector<const Rounds*> copies, const Requests& requests)
      : copies_(std::move(copies)), requests_(requests) {
    for (const Rounds* copy : copies_) {
      together_.add(rise_in(*copy, arrivals_in, std::nullopt));
      for (const auto& [capability, sent] : requests) {
        const Rise rise = rise_in(*copy, arrivals_in, capability);
        if (rise.exceeds_noise(kProvesRise)) busiest_ = std::max(busiest_, rise.total());
      }
    }
  }

  v1::Reach reach(const Rounds& copy) const {
    const auto size = static_cast<double>(copies_.size());
    const Rise all = rise_in(copy, arrivals_in, std::nullopt);
    // Behind a load balancer, the group shows a rise sooner than each copy does.
    const bool has_its_part =
        all.other_rate <= kHealthCheckRate && together_.exceeds_noise(kProvesRise) &&
        all.total() >= kOfFairPart * together_.total() / size && all.exceeds_noise(kBoundsRise);
    if (has_its_part || all.exceeds_noise(kProvesRise)) return v1::REACH_REACHED;
    bool is_idle = true;
    for (const auto& [capability, sent] : requests_) {
      const Rise rise = rise_in(copy, arrivals_in, capability);
      if (rise.exceeds_noise(kProvesRise)) return v1::REACH_REACHED;
      const double least = std::max(kOfFairPart * sent / size, kOfBusiest * busiest_);
      is_idle = is_idle && std::max(0.0, rise.total()) + rise.margin() < least;
    }
    return is_idle ? v1::REACH_NOT_REACHED : v1::REACH_UNKNOWN;
  }

 private:
  std::vector<const Rounds*> copies_;
  const Requests& requests_;
  Rise together_;
  double busiest_ = 0;
};

void store_counts(const Rounds& rounds, v1::CopyBaseline& copy) {
  for (const TrafficRound& round : rounds) {
    *copy.add_without_probes() = round.without_probes;
    for (const auto& [capability, count] : round.with_probe) {
      add_period(count, (*copy.mutable_with_probe())[capability]);
    }
  }
}

// Round trips per request that follow the answer, so that users do not wait for them.
double deferred_calls(const std::vector<const Rounds*>& copies, const std::string& capability) {
  Rise deferred;
  for (const Rounds* copy : copies) {
    Rounds ends = *copy;
    for (TrafficRound& round : ends) round.with_probe = round.after_answer;
    deferred.add(rise_in(ends, round_trips_in, capability));
  }
  if (!deferred.exceeds_noise(kProvesRise)) return 0;
  return deferred.total() / static_cast<double>(deferred.by_round.size());
}

std::vector<v1::CallsPerRequest> added_calls_per_request(const std::vector<const Rounds*>& copies,
                                                         const Requests& requests) {
  std::vector<v1::CallsPerRequest> all;
  for (const auto& [capability, sent] : requests) {
    Rise round_trips;
    Rise connections;
    for (const Rounds* copy : copies) {
      round_trips.add(rise_in(*copy, round_trips_in, capability));
      connections.add(rise_in(*copy, connections_in, capability));
    }
    const double deferred = deferred_calls(copies, capability);
    const double calls = std::max(0.0, round_trips.total()) / sent - deferred;
    // Mostly work in the background, as behind a queue: the periods may have missed a part of it.
    if (deferred > calls) continue;
    const double uncertainty = round_trips.margin() / sent;
    if (uncertainty > std::max(kCallsWithin, kCallsWithinShare * calls)) continue;
    v1::CallsPerRequest& one = all.emplace_back();
    one.set_capability(capability);
    one.set_round_trips(calls);
    one.set_connections(std::max(0.0, connections.total()) / sent);
    one.set_uncertainty(uncertainty);
  }
  return all;
}

}  // namespace

void add_period(const v1::TrafficCount& more, v1::TrafficCount& sum) {
  sum.set_seconds(sum.seconds() + more.seconds());
  sum.set_packets(sum.packets() + more.packets());
  sum.set_round_trips(sum.round_trips() + more.round_trips());
  sum.set_connections(sum.connections() + more.connections());
}

void judge_traffic(const std::vector<Rounds>& rounds, const Requests& requests,
                   v1::ComponentBaseline& component) {
  std::map<std::string, std::vector<int>> by_caller;
  for (int i = 0; i < component.copies_size(); ++i) {
    by_caller[component.copies(i).caller()].push_back(i);
  }
  // Callers count the same calls as the replicas, so their counts matter only without replicas.
  const bool has_replicas = by_caller.contains("");
  bool is_all_counted = true;
  std::vector<const Rounds*> busy;
  std::string reached_agent;
  for (const auto& [caller, numbers] : by_caller) {
    std::vector<const Rounds*> members;
    for (const int i : numbers) members.push_back(&rounds[static_cast<std::size_t>(i)]);
    const CopyGroup group(members, requests);
    if (!caller.empty() &&
        std::ranges::none_of(members, [](const Rounds* one) { return one->empty(); })) {
      for (v1::CallsPerRequest& one : added_calls_per_request(members, requests)) {
        one.set_caller(caller);
        *component.add_calls_by_caller() = std::move(one);
      }
    }
    for (const int i : numbers) {
      const Rounds& own = rounds[static_cast<std::size_t>(i)];
      v1::CopyBaseline& copy = *component.mutable_copies(i);
      store_counts(own, copy);
      if (!own.empty()) copy.set_reach(group.reach(own));
      if (!own.empty() && copy.reach() == v1::REACH_UNKNOWN) {
        copy.set_reason("other traffic hides theirs");
      }
      if (has_replicas && !caller.empty()) continue;
      is_all_counted = is_all_counted && !own.empty();
      if (copy.reach() != v1::REACH_NOT_REACHED) busy.push_back(&own);
      if (copy.reach() == v1::REACH_REACHED) reached_agent = copy.agent();
    }
  }
  if (has_replicas && busy.size() == 1) component.set_primary(reached_agent);
  if (!is_all_counted) return;
  for (v1::CallsPerRequest& one : added_calls_per_request(busy, requests))
    *component.add_calls() = std::move(one);
}

}  // namespace chokepoint::controller
