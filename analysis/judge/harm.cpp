#include "analysis/judge/harm.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "analysis/judge/record/damages.h"
#include "analysis/judge/record/reading.h"
#include "scenarios/model/user_share.h"

namespace chokepoint::sim {
namespace {

bool clearly_exceeds(double value, double other, double least_difference) {
  return value > kClearFactor * other && (other <= 0 || value - other > least_difference);
}

bool is_whole_failure_long(const v1::CapabilityHarm& harm) {
  return harm.outage_s() >= .9 * kFailureLasts;
}

bool suffers_more(const v1::CapabilityHarm& one, const v1::Harm& other, const HarmMargin& margin) {
  const double tolerated =
      one.has_rto_s() ? std::min(one.rto_s(), margin.min_outage) : margin.min_outage;
  double before = 0;
  for (const v1::CapabilityHarm& old : other.capabilities()) {
    if (old.capability() != one.capability() && !margin.unmatched.contains(one.capability()))
      continue;
    // Any recovery is better than none, however long the experiments were.
    if (!other.is_estimate() && is_whole_failure_long(one) && is_whole_failure_long(old) &&
        one.until_repaired() != old.until_repaired())
      return one.until_repaired();
    const bool are_only_slow = one.lost_s() <= 0 && old.lost_s() <= 0 && old.has_p95_s();
    if (are_only_slow && clearly_exceeds(one.p95_s(), old.p95_s(), 0)) return true;
    before = std::max(before, weight_of_harm(old));
  }
  // A lower bound or an estimate does not say how long the outage would have been.
  if ((other.is_cut_off() || other.is_estimate()) && before >= kFailureLasts) return false;
  return clearly_exceeds(weight_of_harm(one), before, tolerated / 2);
}

}  // namespace

bool is_mostly_outage(const v1::CapabilityHarm& harm) {
  // Shards may fail in turn. Then the outage of each user is what breaks the rto.
  const double share = exceeds_rto(harm) && !harm.until_repaired() ? 1 : users_hit(harm);
  return !harm.only_for_good() && harm.outage_s() > 0 &&
         2 * harm.outage_s() * share >= harm.lost_s();
}

bool is_harmful(const v1::Harm& harm) {
  return !harm.capabilities().empty() || harm.lost_money() > 0 || harm.loses_unknown_amount() ||
         harm.lost_writes_s() > 0 || harm.loses_all_data() || damaged_s(harm) > 0 ||
         harm.blocks_drain();
}

bool exceeds_rto(const v1::CapabilityHarm& harm) {
  return harm.outage_s() > (harm.has_rto_s() ? harm.rto_s() : kDefaultRto);
}

bool misses_rto_by_errors(const v1::CapabilityHarm& harm) {
  return harm.has_rto_s() && !harm.until_repaired() && !harm.only_for_good() &&
         !exceeds_rto(harm) && harm.lost_s() > harm.rto_s();
}

bool is_only_waiting(const v1::CapabilityHarm& harm) {
  return harm.waits_s() > 0 && harm.lost_s() <= 0 && !harm.is_too_slow() && !harm.only_for_good();
}

bool has_long_outage(const v1::Harm& harm) {
  return std::ranges::any_of(harm.capabilities(), [](const v1::CapabilityHarm& one) {
    return 2 * one.outage_s() >= kFailureLasts;
  });
}

double weight_of_harm(const v1::CapabilityHarm& harm) {
  return std::max({harm.lost_s(), harm.only_for_good() ? users_hit(harm) * kFailureLasts / 4 : 0,
                   harm.is_too_slow() || harm.waits_s() > 0 ? kFailureLasts / 20 : 0});
}

double severity_of(const v1::Harm& harm) {
  // The length of a long outage depends more on where the run ended than on the design.
  constexpr double kLongest = 2 * kFailureLasts;
  double squares = 0;
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    squares += std::pow(std::min(kLongest, weight_of_harm(one)), 2);
  }
  double severity = std::max(std::sqrt(squares), harm.blocks_drain() ? kDefaultRto : 0);
  // Data and money do not come back.
  severity += std::min(kLongest, 10 * (harm.lost_writes_s() + damaged_s(harm)));
  if (harm.loses_all_data()) severity += 2 * kLongest;
  return severity + kFailureLasts * std::log10(1 + harm.lost_money());
}

double harm_total(const v1::Harm& harm) {
  v1::Harm rest = harm;
  rest.clear_capabilities();
  double total = severity_of(rest);
  for (const v1::CapabilityHarm& one : harm.capabilities()) total += weight_of_harm(one);
  return total;
}

bool is_clearly_worse(const v1::Harm& harm, const v1::Harm& other, const HarmMargin& margin) {
  return std::ranges::any_of(harm.capabilities(),
                             [&](const auto& one) { return suffers_more(one, other, margin); }) ||
         clearly_exceeds(harm.lost_money(), other.lost_money(), 0) ||
         (!other.loses_all_data() &&
          (harm.loses_all_data() ||
           clearly_exceeds(harm.lost_writes_s(), other.lost_writes_s(), 1))) ||
         adds_damage(harm, other) || (harm.blocks_drain() && !is_harmful(other));
}

bool is_same_harm(const v1::Harm& a, const v1::Harm& b) {
  return !is_clearly_worse(a, b, {}) && !is_clearly_worse(b, a, {});
}

std::string short_list(std::vector<std::string> names, std::size_t most) {
  if (names.size() > most + 1) {
    const std::size_t more = names.size() - most;
    names.resize(most);
    names.push_back(fmt::format("{} more", more));
  }
  return findings::listed(names);
}

std::string fitting_list(const std::vector<std::string>& names, std::size_t width) {
  for (std::size_t shown = std::min(names.size(), width); shown > 0; --shown) {
    std::vector<std::string> items(names.begin(),
                                   names.begin() + static_cast<std::ptrdiff_t>(shown));
    if (shown < names.size()) items.push_back(fmt::format("{} more", names.size() - shown));
    if (std::string list = findings::listed(items); list.size() <= width) return list;
  }
  return "";
}

}  // namespace chokepoint::sim
