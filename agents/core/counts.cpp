#include "agents/core/counts.h"

#include <fmt/format.h>

#include <algorithm>
#include <ctime>
#include <utility>

#include "agents/core/outcome.h"
#include "agents/faults/target_survey.h"
#include "agents/faults/target_traffic.h"
#include "agents/watch/host_watch.h"

namespace chokepoint::agents {
namespace {

constexpr std::size_t kMostCounts = 4;
constexpr int kMostCountedTargets = 256;
constexpr std::size_t kLongestCountId = 64;
constexpr std::size_t kLongestCountReason = 200;
constexpr std::chrono::seconds kCountLease(60);
constexpr char kReportTotals = 't';
constexpr char kReportLast = 'l';

v1::OrderOutcome totals_of(const std::vector<Result<TrafficCounter>>& counters) {
  v1::OrderOutcome outcome = done();
  for (const Result<TrafficCounter>& counter : counters) {
    const Result<v1::TrafficCount> total = counter ? counter->total() : counter.error();
    v1::TargetCount& count = *outcome.add_counts();
    if (total) {
      *count.mutable_total() = *total;
    } else {
      const std::string& reason = total.error().message;
      count.set_reason(reason.size() <= kLongestCountReason ? reason : "it cannot be counted");
    }
  }
  return outcome;
}

// The life of a worker. It reports at the start, and whenever the core asks.
void keep_counting(const v1::AgentConfig& config, const v1::CountOrder& order,
                   MessageSocket& core) {
  std::vector<Result<TrafficCounter>> counters;
  for (const v1::CountedTarget& target : order.targets()) {
    counters.push_back(count_traffic(config, target));
  }
  do {
    core.send(totals_of(counters));
  } while (core.receive(static_cast<double>(kCountLease.count())));
}

// The life of a worker that watches the host. `took` is the processor time of each period, by which
// the controller paces them.
void keep_watching(const v1::AgentConfig& config, const v1::WatchOrder& order,
                   MessageSocket& core) {
  HostWatch watch(config, {order.pods().begin(), order.pods().end()});
  v1::OrderOutcome outcome = done();
  for (std::clock_t before = 0;;) {
    const std::clock_t used = std::clock();
    outcome.set_took(static_cast<double>(used - std::exchange(before, used)) / CLOCKS_PER_SEC);
    core.send(outcome);
    watch.wait(core.number(), static_cast<double>(kCountLease.count()));
    const std::optional<std::string> word = core.receive();
    if (!word) return;
    watch.end_period();
    if (word->front() == kReportLast) *outcome.mutable_view() = watch.view();
  }
}

}  // namespace

void Counts::take(const Clients::Command& command) {
  const v1::CountOrder& order = command.order.count();
  const bool is_new = command.order.has_survey() || order.has_watch() || !order.targets().empty();
  const Status taken = is_new ? start(command) : read(command);
  if (!taken) clients_.answer(command.client, command.order.order(), "", outcome_of(taken.error()));
}

Status Counts::start(const Clients::Command& command) {
  const v1::CountOrder& order = command.order.count();
  if (order.id().size() > kLongestCountId ||
      std::max(order.targets_size(), command.order.survey().targets_size()) > kMostCountedTargets) {
    return Error{.message = fmt::format("a count can have {} targets, and an ID of {} bytes",
                                        kMostCountedTargets, kLongestCountId)};
  }
  if (order.has_watch() && !config_.discovery()) {
    return Error{.code = Code::denied,
                 .message = "this host does not allow discovery",
                 .hint = "its owner can write 'discovery: true' in the agent's configuration"};
  }
  if (counts_.size() >= kMostCounts) {
    return Error{.code = Code::unavailable, .message = "the agent has too many counts"};
  }
  const auto work = [&](MessageSocket& core) {
    if (order.has_watch()) return keep_watching(config_, order.watch(), core);
    if (!command.order.has_survey()) return keep_counting(config_, order, core);
    v1::OrderOutcome outcome = done();
    survey_targets(config_, command.order.survey(), outcome);
    core.send(outcome);
  };
  counts_.push_back({.worker = Worker({}, work),
                     .client = command.client,
                     .id = order.id(),
                     .order = command.order.order(),
                     .is_last = order.is_last() || command.order.has_survey()});
  return Ok{};
}

Status Counts::read(const Clients::Command& command) {
  const auto count = std::ranges::find_if(counts_, [&](const Count& one) {
    return one.client == command.client && one.id == command.order.count().id();
  });
  if (count == counts_.end()) {
    return Error{.code = Code::not_found, .message = "the count has ended"};
  }
  if (count->order) {
    return Error{.code = Code::conflict, .message = "the count has not answered its last command"};
  }
  count->order = command.order.order();
  count->is_last = command.order.count().is_last();
  count->asked = std::chrono::steady_clock::now();
  count->worker.tell(count->is_last ? kReportLast : kReportTotals);
  return Ok{};
}

bool Counts::hear(Count& count) {
  const bool is_over =
      count.worker.is_dead() || std::chrono::steady_clock::now() - count.asked > kCountLease;
  const std::optional<std::string> message = count.worker.receive();
  if (!message && !is_over) return true;
  v1::OrderOutcome outcome;
  if (!message || !outcome.ParseFromString(*message)) {
    outcome = outcome_of({.code = Code::unavailable, .message = "the worker process died"});
  }
  if (count.order) clients_.answer(count.client, *count.order, "", outcome);
  count.order.reset();
  return !is_over && !count.is_last;
}

void Counts::advance() {
  for (auto count = counts_.begin(); count != counts_.end();) {
    count = hear(*count) ? std::next(count) : counts_.erase(count);
  }
}

void Counts::watch(std::vector<pollfd>& events) const {
  for (const Count& count : counts_) count.worker.watch(events);
}

}  // namespace chokepoint::agents
