#include "sim/users/price.h"

#include <algorithm>
#include <cmath>

#include "scenarios/model/replicas.h"
#include "scenarios/workload/workload.h"
#include "sim/users/demand.h"
#include "sim/world/curve.h"

namespace chokepoint::sim {
namespace {

// Per second, at the mean demand.
std::map<std::string, double> mean_calls(v1::Scenario design) {
  const double period = Demand(design).period();
  for (auto& [name, users] : *design.mutable_users())
    users.set_rate(users.rate() * integral_of(users.demand(), 0, period) / period);
  return usual_calls(design);
}

double paid_replicas(const v1::Component& spec, double calls) {
  if (!spec.members().empty()) return spec.members_size();
  const double least = spec.replicas().least();
  const double needed = spec.has_capacity() ? std::ceil(calls / spec.capacity() / spec.load()) : 0;
  return replica_count(spec) + std::clamp<double>(needed, least, spec.replicas().most()) - least;
}

}  // namespace

std::map<std::string, double> prices_of(const v1::Scenario& design) {
  std::map<std::string, double> calls;
  if (std::ranges::any_of(design.components(),
                          [](const auto& one) { return !is_flat(one.second.price()); }))
    calls = mean_calls(design);
  std::map<std::string, double> prices;
  for (const auto& [name, spec] : design.components()) {
    if (!spec.has_price()) continue;
    const v1::Price& price = spec.price();
    prices[name] =
        price.per_year() + (price.per_call() * calls[name] * kYear) +
        (price.has_per_replica() ? price.per_replica() * paid_replicas(spec, calls[name]) : 0);
  }
  return prices;
}

std::optional<double> price_of(const v1::Scenario& design) {
  std::optional<double> sum;
  for (const auto& [name, price] : prices_of(design)) sum = sum.value_or(0) + price;
  return sum;
}

}  // namespace chokepoint::sim
