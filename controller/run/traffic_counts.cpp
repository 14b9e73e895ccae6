#include "controller/run/traffic_counts.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <random>

#include "controller/probes/one_line.h"

namespace chokepoint::controller {
namespace {

constexpr double kToStartCount = 10;  // seconds; an agent may have to resolve names
constexpr double kToReadCount = 3;
constexpr double kShortestPeriod = 1e-6;

// Agents are not trusted to send totals that grow.
Result<v1::TrafficCount> total_in(const Result<v1::OrderOutcome>& outcome, int position,
                                  const v1::TrafficCount& earlier, double least_s) {
  if (!outcome) return outcome.error();
  if (outcome->code() != v1::OUTCOME_CODE_DONE) return Error{.message = outcome->message()};
  if (position >= outcome->counts_size()) return Error{};
  const v1::TargetCount& count = outcome->counts(position);
  if (!count.has_total()) return Error{.message = count.reason()};
  const v1::TrafficCount& total = count.total();
  const bool has_grown =
      std::isfinite(total.seconds()) && total.seconds() >= earlier.seconds() + least_s &&
      total.packets() >= earlier.packets() && total.round_trips() >= earlier.round_trips() &&
      total.connections() >= earlier.connections();
  if (!has_grown) return Error{};
  return total;
}

}  // namespace

TrafficCounts::TrafficCounts(Registry& registry, std::vector<v1::CopyBaseline*> copies)
    : registry_(registry),
      copies_(std::move(copies)),
      id_(fmt::format("count-{:08x}", std::random_device()())),
      totals_(copies_.size()) {
  for (std::size_t i = 0; i < copies_.size(); ++i) {
    if (copies_[i]->reason().empty()) by_agent_[copies_[i]->agent()].push_back(i);
  }
  ask(Step::start);
}

TrafficCounts::~TrafficCounts() { registry_.ask(orders_for(Step::end), kToReadCount); }

bool TrafficCounts::counts_anything() const {
  return std::ranges::any_of(copies_, [](const auto* copy) { return copy->reason().empty(); });
}

std::vector<v1::TrafficCount> TrafficCounts::next_period() { return ask(Step::read); }

std::vector<std::pair<std::string, v1::ToAgent>> TrafficCounts::orders_for(Step step) {
  std::vector<std::pair<std::string, v1::ToAgent>> orders;
  for (const auto& [agent, positions] : by_agent_) {
    v1::ToAgent& order = orders.emplace_back(agent, v1::ToAgent()).second;
    order.set_order(fmt::format("{}/{}", id_, ++orders_));
    order.mutable_count()->set_id(id_);
    order.mutable_count()->set_is_last(step == Step::end);
    if (step != Step::start) continue;
    for (const std::size_t i : positions) {
      *order.mutable_count()->add_targets() = copies_[i]->target();
    }
  }
  return orders;
}

std::vector<v1::TrafficCount> TrafficCounts::ask(Step step) {
  const bool is_start = step == Step::start;
  const auto orders = orders_for(step);
  const auto outcomes = registry_.ask(orders, is_start ? kToStartCount : kToReadCount);
  std::vector<v1::TrafficCount> periods(copies_.size());
  for (std::size_t asked = 0; asked < orders.size(); ++asked) {
    int position = 0;
    for (const std::size_t i : by_agent_.at(orders[asked].first)) {
      const Result<v1::TrafficCount> total =
          total_in(outcomes[asked], position++, totals_[i], is_start ? 0 : kShortestPeriod);
      if (!total) {
        const std::string reason = one_line(total.error().message);
        copies_[i]->set_reason(reason.empty() ? "its agent sent an invalid count" : reason);
        continue;
      }
      periods[i].set_seconds(total->seconds() - totals_[i].seconds());
      periods[i].set_packets(total->packets() - totals_[i].packets());
      periods[i].set_round_trips(total->round_trips() - totals_[i].round_trips());
      periods[i].set_connections(total->connections() - totals_[i].connections());
      totals_[i] = *total;
    }
    // A silent agent would prolong every period.
    if (!outcomes[asked]) by_agent_.erase(orders[asked].first);
  }
  return periods;
}

}  // namespace chokepoint::controller
