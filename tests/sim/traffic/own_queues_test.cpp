// Replicas with their own queues, against a reference that follows each replica and shares no code.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <deque>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "tests/sim/traffic/one_station.h"

namespace chokepoint::sim::traffic {
namespace {

struct Service {
  std::size_t replicas;
  std::size_t threads;  // of each
  double backlog;       // of each
  double load;
  bool is_random = true;  // the work is exponential; otherwise it is fixed
  bool least_connections = false;
  double work = .2;  // seconds

  double rate() const { return load * static_cast<double>(replicas * threads) / work; }
};

struct Outcome {
  double refused;   // share
  double response;  // mean, seconds
};

Outcome reference(const Service& service) {
  constexpr int kRequests = 1'000'000;
  std::mt19937_64 draws(1);
  std::exponential_distribution<double> gap(service.rate());
  std::exponential_distribution<double> work(1 / service.work);
  std::vector<std::vector<double>> free(service.replicas, std::vector<double>(service.threads));
  std::vector<std::deque<double>> ends(service.replicas);  // ascending
  double now = 0;
  double served = 0;
  double seconds = 0;
  for (std::size_t request = 0; request < kRequests; ++request) {
    now += gap(draws);
    std::size_t chosen = request % service.replicas;
    for (std::deque<double>& open : ends) {
      while (!open.empty() && open.front() <= now) open.pop_front();
    }
    for (std::size_t other = 0; service.least_connections && other < ends.size(); ++other) {
      if (ends[other].size() < ends[chosen].size()) chosen = other;
    }
    std::deque<double>& open = ends[chosen];
    if (static_cast<double>(open.size()) >= static_cast<double>(service.threads) + service.backlog)
      continue;
    double& thread = *std::ranges::min_element(free[chosen]);
    thread = std::max(now, thread) + (service.is_random ? work(draws) : service.work);
    open.insert(std::ranges::upper_bound(open, thread), thread);
    ++served;
    seconds += thread - now;
  }
  return {1 - served / kRequests, seconds / served};
}

Model model_of(const Service& service) {
  const auto replicas = static_cast<double>(service.replicas);
  const double threads = replicas * static_cast<double>(service.threads);
  Model model =
      one_station(threads, service.is_random ? exponential(service.work) : fixed(service.work));
  model.stations[0].concurrency_limit = threads;
  model.stations[0].backlog = replicas * service.backlog;
  model.stations[0].least_connections = service.least_connections;
  model.flows[0].patience = 100 * service.work;
  return model;
}

Status with_replicas(double replicas, double servers) {
  return {.servers = servers,
          .pools = {{.running = replicas, .in_rotation = replicas, .servers = servers}}};
}

Outcome simulated(const Service& service, Pace pace) {
  Model model = at(pace, model_of(service));
  const double servers = model.stations[0].servers;
  Engine engine(std::move(model), Streams(1, 0));
  engine.set_status(0, with_replicas(static_cast<double>(service.replicas), servers));
  engine.set_rate(0, service.rate());
  engine.advance(400'000 / service.rate());
  const FlowTotals& flow = engine.flow(0);
  return {flow.failed / flow.requests, flow.response_times.mean()};
}

class OwnQueues : public testing::TestWithParam<Pace> {
 protected:
  static void expect_like_reference(const Service& service) {
    SCOPED_TRACE(testing::Message() << service.replicas << " replicas, " << service.threads
                                    << " threads, backlog " << service.backlog << ", load "
                                    << service.load << (service.is_random ? "" : ", fixed work"));
    const Outcome right = reference(service);
    const Outcome seen = simulated(service, GetParam());
    EXPECT_NEAR(seen.refused, right.refused, .002 + .1 * right.refused);
    // In an overload, packets get only the number of answers right.
    if (service.load > 1 && GetParam() == Pace::packets) return;
    EXPECT_NEAR(seen.response, right.response, .1 * right.response);
  }
};

TEST_P(OwnQueues, WaitLongerBehindRoundRobinThanWithLeastConnections) {
  Service workers{.replicas = 4, .threads = 1, .backlog = 2048, .load = .8};
  expect_like_reference(workers);
  const double in_turn = simulated(workers, GetParam()).response;
  workers.least_connections = true;
  expect_like_reference(workers);
  EXPECT_GT(in_turn, 1.4 * simulated(workers, GetParam()).response);
}

// From idle to saturated, so that both bounds of the shared queue are crossed.
TEST_P(OwnQueues, AgreeWithTheReferenceAtEveryLoad) {
  std::mt19937_64 draws(7);
  const auto pick = [&](auto... choices) {
    return std::array{choices...}[draws() % sizeof...(choices)];
  };
  for (const double load : {.2, .4, .6, .7, .8, .85, 1.05, 1.2, 1.5, 3., 10.}) {
    expect_like_reference({.replicas = pick(2U, 6U, 24U),
                           .threads = pick(1U, 4U, 16U, 64U),
                           .backlog = load < 1 ? pick(0., 2., 2048.) : pick(0., 2., 20.),
                           .load = load,
                           .is_random = pick(true, true, false)});
  }
}

TEST_P(OwnQueues, KeepEveryRequestWhileTheLoadAndTheReplicasChange) {
  Model model = at(GetParam(), model_of({.replicas = 8, .threads = 4, .backlog = 50, .load = 0}));
  Engine engine(std::move(model), Streams(1, 0));
  double now = 0;
  for (const double replicas : {8, 5, 8, 2, 12}) {
    engine.set_status(0, with_replicas(replicas, 4 * replicas));
    for (const double rate : {20, 95, 900, 150}) {
      engine.set_rate(0, rate);
      engine.advance(now += 30);
    }
  }
  engine.set_rate(0, 0);
  engine.advance(now + 60);
  const FlowTotals& flow = engine.flow(0);
  EXPECT_NEAR(flow.succeeded + flow.failed, flow.requests, 1e-3);
  EXPECT_EQ(engine.queue_length(0), 0);
  EXPECT_EQ(flow.timed_out, 0);
}

INSTANTIATE_TEST_SUITE_P(Paces, OwnQueues, testing::Values(Pace::exact, Pace::leaps, Pace::packets),
                         [](const auto& info) { return name_of(info.param); });

// An urgent request waits for its own replica, even if another is about to be free.
TEST(OwnQueuesWithPriorities, WaitAsInAnExactRunAlsoWithFixedWork) {
  constexpr Service kService{
      .replicas = 4, .threads = 1, .backlog = 1000, .load = .9, .is_random = false};
  const auto urgent_wait = [&](Pace pace) {
    Model model = model_of(kService);
    model.stations[0].prioritizes = true;
    model.flows.push_back({.name = "urgent", .patience = 100 * kService.work, .priority = 1});
    Engine engine(at(pace, std::move(model)), Streams(1, 0));
    engine.set_status(0, with_replicas(4, 4));
    for (const FlowId flow : {0U, 1U}) engine.set_rate(flow, kService.rate() / 2);
    engine.advance(100'000 / kService.rate());
    return engine.flow(1).response_times.mean() - kService.work;
  };
  EXPECT_NEAR(urgent_wait(Pace::leaps) / urgent_wait(Pace::exact), 1, .1);
}

// Round robin fills the replicas' token buckets in step, so one bucket of their total size does.
TEST(PooledRateLimit, RefusesAsMuchAsOneBucketForEachReplica) {
  constexpr std::size_t kReplicas = 6;
  constexpr double kLimit = 10;  // requests a second, for each
  constexpr int kRequests = 200'000;
  for (const auto& [burst, load] :
       {std::pair{1., .9}, {2., .95}, {10., .98}, {10., 1.5}, {0., .7}}) {
    const double rate = load * kReplicas * kLimit;
    std::mt19937_64 draws(1);
    std::exponential_distribution<double> gap(rate);
    std::vector<double> tokens(kReplicas, burst + 1);
    double refused = 0;
    for (std::size_t request = 0; request < kRequests; ++request) {
      const double seconds = gap(draws);
      for (double& left : tokens) left = std::min(burst + 1, left + kLimit * seconds);
      double& own = tokens[request % kReplicas];
      own >= 1 ? --own : ++refused;
    }
    Model model = one_station(kUnlimited, fixed(.001));
    model.stations[0].rate_limit = kReplicas * kLimit;
    model.stations[0].burst = kReplicas * (1 + burst) - 1;
    Engine engine(std::move(model), Streams(1, 0));
    engine.set_status(0, with_replicas(kReplicas, kUnlimited));
    engine.set_rate(0, rate);
    engine.advance(kRequests / rate);
    EXPECT_NEAR(engine.flow(0).failed, refused, .002 * kRequests + .1 * refused)
        << burst << " " << load;
  }
}

}  // namespace
}  // namespace chokepoint::sim::traffic
