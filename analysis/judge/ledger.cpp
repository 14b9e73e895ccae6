#include "analysis/judge/ledger.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <limits>
#include <string>
#include <vector>

#include "analysis/judge/record/damages.h"
#include "analysis/judge/record/statements.h"
#include "analysis/judge/record/thresholds.h"
#include "analysis/judge/wrong_data.h"
#include "scenarios/model/user_share.h"

namespace chokepoint::sim {
namespace {

// Half of the requests are not served while a capability is down, even if they only wait.
double least_loss(double outage_s, const v1::RequestAccount& account) {
  return outage_s * users_hit(account) / 2;
}

// Chance plays no part in an outage, apart from its two ends. A probe's tests come at regular
// times.
double standard_error(const v1::RunRecord& record, const v1::CapabilityImpact& impact,
                      const v1::RequestAccount& account) {
  const double each_s = account.resolution_s();
  const double partial_s = std::max(0.0, account.lost_s() - impact.outage_s());
  if (record.has_game_day()) return std::sqrt(each_s * (partial_s + each_s));
  return error_of_lost_time(partial_s + (2 * each_s), each_s);
}

// The longest part of an outage outside of these times, which are in order.
double longest_outage_beside(const v1::RunRecord& record, const std::string& capability,
                             const std::vector<TimeSpan>& excused) {
  double longest = 0;
  for (const v1::Outage& one : record.outages()) {
    if (one.capability() != capability) continue;
    double from_s = one.from_s();
    for (const TimeSpan& span : excused) {
      longest = std::max(longest, std::min(span.from_s, one.to_s()) - from_s);
      from_s = std::max(from_s, span.to_s);
    }
    longest = std::max(longest, one.to_s() - from_s);
  }
  return longest;
}

void subtract_usual(const v1::RunRecord& record, const Usual& usual, v1::RequestAccount& account) {
  const std::string& name = account.capability();
  std::vector<TimeSpan> excused = unrelated_outages(record, name, usual);
  if (usual.failed_share(name) <= 0 && excused.empty()) return;
  const AddedLoss added(record, name, usual);
  const double end_s = added.end_of_event_s();
  const auto is_later = [&](const v1::Outage& one) {
    return one.capability() == name && one.from_s() > end_s;
  };
  if (std::ranges::any_of(record.outages(), is_later)) {
    std::erase_if(excused, [&](const TimeSpan& span) { return span.from_s > end_s; });
    excused.push_back({end_s, record.horizon_s()});
  }
  if (!excused.empty()) account.set_longest_outage_s(longest_outage_beside(record, name, excused));
  account.set_lost_s(std::max(added.seconds(), least_loss(account.longest_outage_s(), account)));
}

}  // namespace

v1::Ledger ledger_of(const v1::RunRecord& record, const v1::RunFindings& found) {
  v1::Ledger ledger;
  for (const v1::CapabilityImpact& impact : found.capabilities()) {
    v1::RequestAccount& account = *ledger.add_capabilities() =
        RequestLedger(record, impact.capability()).account();
    account.set_longest_outage_s(impact.longest_outage_s());
    copy_user_share(impact, account);
    account.set_lost_s(std::max(account.lost_s(), least_loss(impact.outage_s(), account)));
    // The first and the last request of an outage stand for some time outside of it.
    const double ends_s = kStandardErrors * 2 * account.resolution_s();
    if (!record.has_game_day() && impact.outage_s() > 0 &&
        account.lost_s() <= impact.outage_s() + ends_s)
      account.set_lost_s(std::min(account.lost_s(), impact.outage_s()));
    account.set_lost_error_s(standard_error(record, impact, account));
  }
  std::ranges::sort(*ledger.mutable_capabilities(), {}, &v1::RequestAccount::capability);
  ledger.set_lost_writes_s(found.lost_writes_s());
  for (const v1::WriteCheck& check : record.game_day().writes())
    ledger.set_lost_writes_s(std::max(ledger.lost_writes_s(), check.lost_s()));
  add_wrong_data(record.game_day(), ledger);
  for (const Damage& damage : kDamages) damage.ledger.set(ledger, damage.found.get(found));
  ledger.set_loses_all_data(!found.without_data().empty());
  ledger.set_lost_funds(found.lost_funds());
  for (const v1::Measure& one : record.measures()) {
    const std::string& name = one.name();
    if (name == findings::kMessageDelay)
      ledger.set_longest_wait_s(std::max(ledger.longest_wait_s(), one.value()));
    if (name == "messages_lost" && one.value() > 0)
      ledger.set_lost_messages(ledger.lost_messages() + one.value());
    if (name == "dead_letters" && one.value() > 0)
      ledger.set_dead_letters(ledger.dead_letters() + one.value());
    if (name == "duplicates" && one.value() > 0) {
      constexpr double kMost = std::numeric_limits<std::uint32_t>::max();
      ledger.set_duplicated_writes(static_cast<std::uint32_t>(
          std::min(kMost, ledger.duplicated_writes() + std::ceil(one.value()))));
    }
    if (name == "bounty_paid") ledger.set_lost_funds(ledger.lost_funds() + one.value());
    if (name == "honest_blocked" || name == "withdrawals_waiting")
      ledger.set_frozen_funds(ledger.frozen_funds() + one.value());
  }
  return ledger;
}

v1::Ledger ledger_of_event(const v1::RunRecord& record, const v1::RunFindings& found,
                           const Usual& usual) {
  v1::Ledger ledger = ledger_of(record, found);
  for (v1::RequestAccount& account : *ledger.mutable_capabilities())
    subtract_usual(record, usual, account);
  if (usual.queue_delays_s.empty()) return ledger;
  ledger.clear_longest_wait_s();
  for (const v1::Measure& one : record.measures()) {
    if (one.name() == findings::kMessageDelay && !usual.explains_delay(one, record.horizon_s()))
      ledger.set_longest_wait_s(std::max(ledger.longest_wait_s(), one.value()));
  }
  return ledger;
}

}  // namespace chokepoint::sim
