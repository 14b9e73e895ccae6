#include "analysis/judge/harm.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <functional>

#include "analysis/findings/reading.h"
#include "analysis/judge/risk.h"
#include "scenarios/model/readable.h"
#include "scenarios/model/user_share.h"

namespace chokepoint::sim {
namespace {

// The worst capability, and those that suffer about the same.
std::string harm_to_users(const v1::Harm& harm, std::string_view open_end) {
  const v1::CapabilityHarm& worst = harm.capabilities(0);
  std::vector<std::string> alike;
  std::vector<std::string> others;
  std::vector<std::string> assumed;
  for (const v1::CapabilityHarm& one : harm.capabilities()) {
    if (one.is_assumed()) {
      assumed.push_back(one.capability());
      continue;
    }
    const bool is_alike = is_mostly_outage(one) == is_mostly_outage(worst) &&
                          one.only_for_good() == worst.only_for_good() &&
                          for_users_hit(one) == for_users_hit(worst) &&
                          weight_of_harm(one) >= .8 * weight_of_harm(worst);
    (is_alike ? alike : others).push_back(one.capability());
  }
  std::ranges::sort(alike);
  const std::string names = short_list(alike);
  const bool is_open_ended =
      worst.until_repaired() || (harm.is_estimate() && has_long_outage(harm));
  const std::string requests = alike.size() == 1 ? names + " requests" : "requests to " + names;
  const std::string stopped = names + for_users_hit(worst);
  std::string text;
  if (worst.only_for_good()) {
    text = fmt::format("Stops {} if it is not repaired in time", stopped);
  } else if (is_open_ended && is_mostly_outage(worst)) {
    text = fmt::format("Stops {} {}", stopped, open_end);
  } else if (is_mostly_outage(worst)) {
    text = fmt::format("Stops {} for {}{}", stopped, harm.is_cut_off() ? "at least " : "",
                       findings::length_of(worst.outage_s()));
  } else if (is_open_ended && worst.lost_s() > 0) {
    const double percent = std::round(100 * std::min(1.0, worst.lost_s() / kFailureLasts));
    text = fmt::format("{}{}% of {} fail {}", percent < 1 ? "Under " : "", std::max(1.0, percent),
                       requests, open_end);
  } else if (worst.lost_s() > 0) {
    text = fmt::format("Some {} fail, equal to {} of downtime", requests,
                       findings::length_of(worst.lost_s()));
  } else {
    text = fmt::format("Breaks the p95 objective of {}", names);
  }
  if (worst.has_rto_s() && !is_open_ended)
    text += fmt::format(" (rto {})", exact_duration(worst.rto_s()));
  if (harm.outlasts_cause())
    text += is_open_ended ? ", and long after the failure ends" : ", long after the failure ends";
  if (!others.empty()) text += ". Also affects " + short_list(others, 2);
  return assumed.empty() ? text : text + ". May also affect " + short_list(assumed, 2);
}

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
    if (margin.knows_repair && !other.is_estimate() && is_whole_failure_long(one) &&
        is_whole_failure_long(old) && one.until_repaired() != old.until_repaired())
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
  const bool breaks_rto = harm.outage_s() > (harm.has_rto_s() ? harm.rto_s() : kDefaultRto);
  const double share = breaks_rto && !harm.until_repaired() ? 1 : users_hit(harm);
  return !harm.only_for_good() && harm.outage_s() > 0 &&
         2 * harm.outage_s() * share >= harm.lost_s();
}

bool is_notable_loss(double lost_s, double impaired_s, double min_outage) {
  constexpr double kSustained = kSustainedErrorShare * kFailureLasts / kDefaultRto;
  return lost_s > min_outage * (2 * impaired_s >= kFailureLasts ? kSustained : 1);
}

bool is_harmful(const v1::Harm& harm) {
  return !harm.capabilities().empty() || harm.lost_money() > 0 || harm.loses_unknown_amount() ||
         harm.lost_writes_s() > 0 || harm.loses_all_data() || harm.split_brain_s() > 0 ||
         harm.blocks_drain();
}

bool has_long_outage(const v1::Harm& harm) {
  return std::ranges::any_of(harm.capabilities(), [](const v1::CapabilityHarm& one) {
    return 2 * one.outage_s() >= kFailureLasts;
  });
}

double weight_of_harm(const v1::CapabilityHarm& harm) {
  return std::max({harm.lost_s(), harm.only_for_good() ? users_hit(harm) * kFailureLasts / 4 : 0,
                   harm.is_too_slow() ? kFailureLasts / 20 : 0});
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
  severity += std::min(kLongest, 10 * (harm.lost_writes_s() + harm.split_brain_s()));
  if (harm.loses_all_data()) severity += 2 * kLongest;
  return severity + kFailureLasts * std::log10(1 + harm.lost_money());
}

double stated_severity_of(v1::Harm harm) {
  auto& capabilities = *harm.mutable_capabilities();
  capabilities.erase(std::remove_if(capabilities.begin(), capabilities.end(),
                                    std::mem_fn(&v1::CapabilityHarm::is_assumed)),
                     capabilities.end());
  return severity_of(harm);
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
         (harm.split_brain_s() > 0 && other.split_brain_s() <= 0) ||
         (harm.blocks_drain() && !is_harmful(other));
}

void describe_harm(v1::Harm& harm, const std::string& currency, std::string_view open_end) {
  std::ranges::stable_sort(*harm.mutable_capabilities(), std::greater<>(), weight_of_harm);
  std::ranges::stable_partition(*harm.mutable_capabilities(),
                                std::not_fn(&v1::CapabilityHarm::is_assumed));
  std::vector<std::string> parts;
  if (harm.lost_money() > 0) {
    parts.push_back("Loses " + findings::reading(harm.lost_money(), v1::UNIT_MONEY, currency));
  } else if (harm.loses_unknown_amount()) {
    parts.emplace_back("Loses funds");
  } else if (!harm.capabilities().empty()) {
    parts.push_back(harm_to_users(harm, open_end));
  }
  if (harm.loses_all_data()) parts.emplace_back("Loses all data");
  if (harm.lost_writes_s() > 0)
    parts.push_back(fmt::format("Loses {} of writes", findings::length_of(harm.lost_writes_s())));
  if (harm.split_brain_s() > 0) parts.emplace_back("Two copies accept writes (split brain)");
  if (harm.blocks_drain()) parts.emplace_back("Blocks the drain, and so upgrades of nodes");
  if (parts.empty()) parts.emplace_back("Does no harm");
  if (harm.has_risk()) parts.push_back(risk_sentence(harm.risk()));
  harm.set_text(fmt::format("{}.", fmt::join(parts, ". ")));
}

std::string short_list(std::vector<std::string> names, std::size_t most) {
  if (names.size() > most + 1) {
    const std::size_t more = names.size() - most;
    names.resize(most);
    names.push_back(fmt::format("{} more", more));
  }
  return findings::listed(names);
}

}  // namespace chokepoint::sim
