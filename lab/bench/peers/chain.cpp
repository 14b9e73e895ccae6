// The practical limit for the cost of one visit: a simulator of chain.yaml that can do nothing
// else. A visit waits for a thread and then for a worker. It calls the next station with a timeout
// and retries, and goes on after its caller has left. Prints one line of JSON. Usage: bench_chain
// SECONDS [overloaded]
#include <algorithm>
#include <array>
#include <bit>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <memory>
#include <utility>

namespace {

constexpr std::uint32_t kAbandoned = ~std::uint32_t{0};  // in place of a caller
constexpr std::uint32_t kUser = kAbandoned - 1;
constexpr double kNever = 1e300;
constexpr double kRequestsPerSecond = 1000;
constexpr std::uint32_t kStations = 4;
constexpr std::size_t kMostVisits = 1 << 16;

// SplitMix64, and the ziggurat of Marsaglia and Tsang (2000).
class Draws {
 public:
  Draws() {
    constexpr double kTail = 7.69711747013104972;
    constexpr double kArea = 0.0039496598225815571993;
    x_[0] = kArea / std::exp(-kTail);
    x_[1] = kTail;
    for (std::size_t at = 2; at < kLayers; ++at)
      x_[at] = -std::log(kArea / x_[at - 1] + std::exp(-x_[at - 1]));
    for (std::size_t at = 0; at <= kLayers; ++at) density_[at] = std::exp(-x_[at]);
  }

  double exponential() {
    for (double past = 0;;) {
      const std::uint64_t drawn = bits();
      const std::size_t at = drawn % kLayers;
      const double value = unit(drawn) * x_[at];
      if (value < x_[at + 1]) return past + value;
      if (at == 0) {
        past += x_[1];
      } else if (std::lerp(density_[at + 1], density_[at], unit(bits())) < std::exp(-value)) {
        return past + value;
      }
    }
  }

 private:
  static constexpr std::size_t kLayers = 256;

  std::uint64_t bits() {
    std::uint64_t mixed = state_ += 0x9e3779b97f4a7c15;
    mixed = (mixed ^ mixed >> 30) * 0xbf58476d1ce4e5b9;
    mixed = (mixed ^ mixed >> 27) * 0x94d049bb133111eb;
    return mixed ^ mixed >> 31;
  }
  static double unit(std::uint64_t bits) {
    return static_cast<double>(static_cast<std::int64_t>(bits >> 11)) * 0x1p-53;
  }

  std::uint64_t state_ = 1;
  std::array<double, kLayers + 1> x_ = {};
  std::array<double, kLayers + 1> density_ = {};
};

template <class T>
struct Fifo {
  static constexpr std::uint32_t kSize = 1 << 14;
  std::uint32_t head = 0;
  std::uint32_t tail = 0;
  std::array<T, kSize> items = {};

  std::uint32_t size() const { return tail - head; }
  T& front() { return items[head % kSize]; }
  T pop() { return items[head++ % kSize]; }
  void push(T item) { items[tail++ % kSize] = item; }
};

struct Timer {
  double time;
  std::uint32_t visit;
  std::uint32_t tag;  // for a timeout: the visit's `use`; for a retry: its number
};

struct Visit {
  double arrived;
  std::uint32_t caller;
  std::uint32_t use;
  std::uint32_t station;
  std::uint32_t attempt;
};

struct Settings {
  std::uint32_t workers;
  std::uint32_t threads;
  std::uint32_t backlog;
  double takes;
  // Of the calls to it.
  double timeout;
  std::uint32_t retries;
  double backoff;
};

struct Station : Settings {
  std::uint32_t busy_threads = 0;
  std::uint32_t busy_workers = 0;
  Fifo<std::uint32_t> for_thread;
  Fifo<std::uint32_t> for_worker;
  Fifo<Timer> timeouts;
  Fifo<Timer> retrying;
  std::array<std::uint32_t, 2048> response_times = {};
};

class Chain {
 public:
  explicit Chain(bool is_overloaded) {
    const std::array<Settings, kStations> settings = {
        {{8, 400, 400, .004, 10, 0, 0},
         {16, 200, 800, .010, 2, 1, .05},
         {4, 200, 200, .002, .5, 2, .05},
         {is_overloaded ? 3U : 6U, 100, 500, .004, .2, 1, .01}}};
    for (std::uint32_t at = 0; at < kStations; ++at)
      static_cast<Settings&>(stations_[at]) = settings[at];
    work_[0].time = kNever;
  }

  void run(double horizon) {
    for (double arrival = 0; now_ < horizon;) {
      if (const Timer next = work_[working_ - 1]; next.time <= std::min(arrival, alarm_)) {
        now_ = next.time;
        --working_;
        end_work(next.visit);
      } else if (arrival <= alarm_) {
        now_ = arrival;
        arrival += draws_.exponential() / kRequestsPerSecond;
        call(kUser, 0, 0);
      } else {
        now_ = alarm_;
        ring_alarm();
      }
    }
  }

  void print(double seconds) const {
    std::printf("{\"requests\": %lu, \"failed\": %lu, \"visits\": %lu, \"seconds\": %.6f}\n",
                succeeded_ + failed_, failed_, arrived_, seconds);
  }

 private:
  void call(std::uint32_t caller, std::uint32_t to, std::uint32_t attempt) {
    Station& station = stations_[to];
    ++arrived_;
    if (station.for_thread.size() >= station.backlog) return conclude(caller, to, attempt, false);
    const std::uint32_t id = free_count_ > 0 ? free_[--free_count_] : made_++;
    visits_[id] = {now_, caller, visits_[id].use, to, attempt};
    station.timeouts.push({now_ + station.timeout, id, visits_[id].use});
    alarm_ = std::min(alarm_, now_ + station.timeout);
    station.busy_threads < station.threads ? take_thread(id, station) : station.for_thread.push(id);
  }

  void take_thread(std::uint32_t id, Station& station) {
    ++station.busy_threads;
    if (station.busy_workers == station.workers) return station.for_worker.push(id);
    ++station.busy_workers;
    begin_work(id, station);
  }

  void begin_work(std::uint32_t id, const Station& station) {
    const double time = now_ + station.takes * draws_.exponential();
    std::uint32_t place = working_++;
    for (; work_[place - 1].time < time; --place) work_[place] = work_[place - 1];
    work_[place] = {time, id, 0};
  }

  void end_work(std::uint32_t id) {
    const std::uint32_t at = visits_[id].station;
    Station& station = stations_[at];
    if (station.for_worker.size() > 0) {
      begin_work(station.for_worker.pop(), station);
    } else {
      --station.busy_workers;
    }
    at + 1 < kStations ? call(id, at + 1, 0) : finish(id, true);
  }

  void finish(std::uint32_t id, bool is_ok) {
    const Visit visit = visits_[id];
    Station& station = stations_[visit.station];
    const std::uint64_t bucket = std::bit_cast<std::uint64_t>(now_ - visit.arrived + 1e-6) >> 47;
    if (is_ok) ++station.response_times[bucket % station.response_times.size()];
    --station.busy_threads;
    ++visits_[id].use;
    free_[free_count_++] = id;
    if (station.for_thread.size() > 0) take_thread(station.for_thread.pop(), station);
    if (visit.caller != kAbandoned) conclude(visit.caller, visit.station, visit.attempt, is_ok);
  }

  void conclude(std::uint32_t caller, std::uint32_t to, std::uint32_t attempt, bool is_ok) {
    Station& station = stations_[to];
    if (!is_ok && attempt < station.retries) {
      station.retrying.push({now_ + station.backoff, caller, attempt + 1});
      alarm_ = std::min(alarm_, now_ + station.backoff);
    } else if (caller == kUser) {
      ++(is_ok ? succeeded_ : failed_);
    } else {
      finish(caller, is_ok);
    }
  }

  void ring_alarm() {
    for (std::uint32_t at = 0; at < kStations; ++at) {
      Station& station = stations_[at];
      for (; station.timeouts.size() > 0; station.timeouts.pop()) {
        const Timer timeout = station.timeouts.front();
        Visit& visit = visits_[timeout.visit];
        if (visit.use != timeout.tag) continue;
        if (timeout.time > now_) break;
        conclude(std::exchange(visit.caller, kAbandoned), at, visit.attempt, false);
      }
      while (station.retrying.size() > 0 && station.retrying.front().time <= now_) {
        const Timer retry = station.retrying.pop();
        call(retry.visit, at, retry.tag);
      }
    }
    alarm_ = kNever;
    for (Station& station : stations_) {
      if (station.timeouts.size() > 0) alarm_ = std::min(alarm_, station.timeouts.front().time);
      if (station.retrying.size() > 0) alarm_ = std::min(alarm_, station.retrying.front().time);
    }
  }

  std::array<Station, kStations> stations_ = {};
  std::array<Visit, kMostVisits> visits_ = {};
  std::array<std::uint32_t, kMostVisits> free_ = {};
  std::uint32_t free_count_ = 0;
  std::uint32_t made_ = 0;
  std::array<Timer, 256> work_ = {};  // sorted, with the next end last and a sentinel first
  std::uint32_t working_ = 1;
  double now_ = 0;
  double alarm_ = kNever;  // no timeout or retry is earlier
  std::uint64_t arrived_ = 0;
  std::uint64_t succeeded_ = 0;
  std::uint64_t failed_ = 0;
  Draws draws_;
};

}  // namespace

int main(int argc, char** argv) {
  if (argc < 2) return 2;
  const auto chain = std::make_unique<Chain>(argc > 2);
  const auto begin = std::chrono::steady_clock::now();
  chain->run(std::strtod(argv[1], nullptr));
  chain->print(std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count());
}
