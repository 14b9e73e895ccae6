// The traffic engine alone, for work on it: ./bench_traffic --benchmark_filter=...
#include <benchmark/benchmark.h>

#include <string>

#include "tests/sim/traffic/one_station.h"

namespace chokepoint::sim::traffic {
namespace {

void MM10(benchmark::State& state) {
  double customers = 0;
  for (auto _ : state) {
    Engine engine(one_station(10, exponential(1)), Streams(1, 0));
    engine.set_rate(0, 8);
    engine.advance(1e4);
    customers += engine.station(0).served;
  }
  state.counters["customers"] = benchmark::Counter(customers, benchmark::Counter::kIsRate);
}
BENCHMARK(MM10)->Unit(benchmark::kMillisecond);

// An hour of five chains of ten stations, with one flow into each. Requests travel in packets.
// `load` is the share of the servers that the flows need; `times` multiplies rates and servers.
void hour_of_chains(benchmark::State& state, double load) {
  constexpr double kServers = 20;
  constexpr double kServiceTime = .01;
  const auto times = static_cast<double>(state.range(0));
  const double rate = load * kServers / kServiceTime * times;
  for (auto _ : state) {
    Model model;
    for (StationId id = 0; id < 50; ++id) {
      model.stations.push_back({.name = "s" + std::to_string(id),
                                .servers = kServers * times,
                                .service_time = fixed(kServiceTime)});
      if (id % 10 > 0) model.stations[id - 1].calls.push_back({.to = id, .timeout = 1});
    }
    for (FlowId id = 0; id < 5; ++id) {
      model.flows.push_back(
          {.name = "f" + std::to_string(id), .entry = id * 10, .usual_rate = rate, .patience = 10});
    }
    Engine engine(std::move(model), Streams(1, 0));
    for (FlowId id = 0; id < 5; ++id) engine.set_rate(id, rate);
    engine.advance(3600);
    benchmark::DoNotOptimize(engine.flow(0).succeeded);
  }
}

// Nearly all of it is skipped.
void QuietHour(benchmark::State& state) { hour_of_chains(state, .35); }
BENCHMARK(QuietHour)->Arg(1)->Arg(1000)->Unit(benchmark::kMillisecond);

void OverloadedHour(benchmark::State& state) { hour_of_chains(state, 1.2); }
BENCHMARK(OverloadedHour)->Arg(1)->Arg(1000)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace chokepoint::sim::traffic
