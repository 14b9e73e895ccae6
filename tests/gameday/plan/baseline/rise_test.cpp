#include "gameday/plan/baseline/rise.h"

#include <gtest/gtest.h>

#include <cmath>
#include <cstdint>
#include <random>
#include <vector>

namespace chokepoint::controller {
namespace {

constexpr int kRequestsInRound = 5;

// The traffic of one copy: round trips per request, and random ones per second.
struct Load {
  double per_request = 0;
  double other_rate = 0;
};

class ImitatedTraffic {
 public:
  explicit ImitatedTraffic(std::uint64_t seed) : random_(seed) {}

  std::vector<TrafficRound> rounds(Load load, int count) {
    std::vector<TrafficRound> all(static_cast<std::size_t>(count));
    double owed = 0;
    for (TrafficRound& round : all) {
      owed += load.per_request * kRequestsInRound;
      round.with_probe["read"] = period(0.5, load.other_rate, std::floor(owed));
      round.without_probes = period(0.5, load.other_rate, 0);
      owed -= std::floor(owed);
    }
    return all;
  }

 private:
  v1::TrafficCount period(double seconds, double rate, double added) {
    auto arrivals = static_cast<std::uint64_t>(added);
    for (double at = gap(rate); at < seconds; at += gap(rate)) ++arrivals;
    v1::TrafficCount count;
    count.set_seconds(seconds);
    count.set_packets(arrivals);
    count.set_round_trips(arrivals);
    return count;
  }
  double gap(double rate) {
    const double chance = (static_cast<double>(random_() >> 11) + 1) * 0x1p-53;
    return rate > 0 ? -std::log(chance) / rate : INFINITY;
  }

  std::mt19937_64 random_;
};

v1::ComponentBaseline judged_rounds(const std::vector<std::vector<TrafficRound>>& rounds) {
  v1::ComponentBaseline component;
  for (std::size_t i = 0; i < rounds.size(); ++i) {
    component.add_copies()->set_agent(std::string(1, static_cast<char>('a' + i)));
  }
  const auto requests = static_cast<std::uint32_t>(rounds.front().size() * kRequestsInRound);
  judge_traffic(rounds, {{"read", requests}}, component);
  return component;
}

v1::ComponentBaseline judged_loads(const std::vector<Load>& loads, int count,
                                   std::uint64_t seed = 1) {
  ImitatedTraffic traffic(seed);
  std::vector<std::vector<TrafficRound>> rounds;
  rounds.reserve(loads.size());
  for (const Load& load : loads) rounds.push_back(traffic.rounds(load, count));
  return judged_rounds(rounds);
}

TEST(TrafficRise, CountsTheCallsOfEachCaller) {
  ImitatedTraffic traffic(1);
  v1::ComponentBaseline store;
  for (const char* caller : {"", "cart", "web"}) store.add_copies()->set_caller(caller);
  judge_traffic({traffic.rounds({5, 0}, 3), traffic.rounds({2, 0}, 3), traffic.rounds({3, 0}, 3)},
                {{"read", 3 * kRequestsInRound}}, store);
  ASSERT_EQ(store.calls_by_caller_size(), 2);
  EXPECT_EQ(store.calls(0).round_trips(), 5);
  EXPECT_EQ(store.calls_by_caller(0).round_trips(), 2);
  EXPECT_EQ(store.calls_by_caller(1).caller(), "web");
  EXPECT_EQ(store.calls_by_caller(1).round_trips(), 3);
}

TEST(TrafficRise, FindsThePrimaryAmongHealthChecks) {
  const v1::ComponentBaseline store = judged_loads({{0, 7}, {20, 7}, {0, 7}}, 3);

  EXPECT_EQ(store.primary(), "b");
  EXPECT_EQ(store.copies(0).reach(), v1::REACH_NOT_REACHED);
  EXPECT_EQ(store.copies(1).reach(), v1::REACH_REACHED);
  ASSERT_EQ(store.calls_size(), 1);
  EXPECT_NEAR(store.calls(0).round_trips(), 20, store.calls(0).uncertainty());
  EXPECT_LT(store.calls(0).uncertainty(), 2);
}

TEST(TrafficRise, FindsNoPrimaryBehindALoadBalancer) {
  const Load third{1.0 / 3, 0.5};
  const v1::ComponentBaseline web = judged_loads({third, third, third}, 12);

  EXPECT_EQ(web.primary(), "");
  for (const v1::CopyBaseline& copy : web.copies()) EXPECT_EQ(copy.reach(), v1::REACH_REACHED);
}

TEST(TrafficRise, IsUnknownWhereOtherLoadHidesIt) {
  const v1::ComponentBaseline store = judged_loads({{1, 2000}, {0, 2000}}, 15);

  EXPECT_EQ(store.copies(0).reach(), v1::REACH_UNKNOWN);
  EXPECT_EQ(store.copies(1).reach(), v1::REACH_UNKNOWN);
  EXPECT_NE(store.copies(0).reason(), "");
  EXPECT_EQ(store.primary(), "");
  EXPECT_EQ(store.calls_size(), 0);
}

TEST(TrafficRise, LeavesOutCallsThatFollowTheAnswer) {
  const auto with_deferred = [](std::uint64_t calls) {
    std::vector<TrafficRound> rounds = ImitatedTraffic(1).rounds({50, 0}, 3);
    for (TrafficRound& round : rounds) {
      round.after_answer["read"].set_seconds(0.05);
      round.after_answer["read"].set_round_trips(calls);
    }
    return judged_rounds({rounds});
  };

  EXPECT_EQ(with_deferred(20).calls(0).round_trips(), 30);
  EXPECT_EQ(with_deferred(50).calls_size(), 0);
  EXPECT_EQ(with_deferred(50).copies(0).reach(), v1::REACH_REACHED);
}

TEST(TrafficRise, NeedsMoreThanOneBurst) {
  std::vector<TrafficRound> rounds = ImitatedTraffic(1).rounds({}, 3);
  rounds[1].with_probe["read"].set_packets(60);

  EXPECT_EQ(judged_rounds({rounds}).copies(0).reach(), v1::REACH_UNKNOWN);
}

TEST(TrafficRise, NamesNoPrimaryWhileACopyIsUncounted) {
  const v1::ComponentBaseline store = judged_rounds({ImitatedTraffic(1).rounds({20, 0}, 3), {}});

  EXPECT_EQ(store.copies(0).reach(), v1::REACH_REACHED);
  EXPECT_EQ(store.copies(1).reach(), v1::REACH_UNKNOWN);
  EXPECT_EQ(store.primary(), "");
  EXPECT_EQ(store.calls_size(), 0);
}

// As the controller does, each trial adds rounds until both copies are decided, up to 15.
TEST(TrafficRise, IsRarelyWrongAtAnyLoad) {
  for (const double rate : {0.0, 1.0, 10.0, 100.0, 1000.0}) {
    int wrong = 0;
    int wrong_primaries = 0;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
      ImitatedTraffic traffic(seed);
      const auto busy = traffic.rounds({1, rate}, 15);
      const auto idle = traffic.rounds({0, rate}, 15);
      v1::ComponentBaseline store;
      for (int count = 3; count <= 15; ++count) {
        store = judged_rounds(
            {{busy.begin(), busy.begin() + count}, {idle.begin(), idle.begin() + count}});
        if (store.copies(0).reason().empty() && store.copies(1).reason().empty()) break;
      }
      wrong += static_cast<int>(store.copies(0).reach() == v1::REACH_NOT_REACHED ||
                                store.copies(1).reach() == v1::REACH_REACHED);
      wrong_primaries += static_cast<int>(store.primary() == "b");
    }
    EXPECT_LE(wrong, 2) << rate;
    EXPECT_EQ(wrong_primaries, 0) << rate;
  }
}

}  // namespace
}  // namespace chokepoint::controller
