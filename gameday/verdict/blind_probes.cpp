#include "gameday/verdict/blind_probes.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "base/shell.h"
#include "gameday/plan/service/service.h"
#include "gameday/plan/service/service_samples.h"
#include "gameday/verdict/compare.h"
#include "gameday/verdict/observation.h"

namespace chokepoint::controller {
namespace {

struct BlindSpot {
  std::string text;
  std::string cure;
};

std::optional<BlindSpot> blind_spot_for(const v1::FaultExtent& fault,
                                        const v1::ProbeCoverage& probe, const Terms& terms,
                                        const v1::RunRecord& record) {
  const std::string& name = probe.capability();
  const auto found = terms.means.find(fault.fault());
  if (found == terms.means.end()) return std::nullopt;
  const FaultMeans& means = found->second;
  const bool saw_failures = lost_time_of(record, name).value_or(0) > 0;
  const bool saw_delays = slow_time_of(record, name).value_or(0) > 0;
  if (probe.only_connects() && (means.leaves_ports_open || !(saw_failures || saw_delays))) {
    return BlindSpot{
        "only opens a connection, which succeeds also when nothing answers",
        fmt::format(
            "give --probe {}=URL an http://, ws:// or grpc:// address, or write a `command` probe",
            name)};
  }
  if (means.repeats_answers && !probe.sees_stale_answers()) {
    return BlindSpot{"cannot tell a stale answer from a new one",
                     fmt::format("name a value that must keep growing with --advances {}=PATH, or "
                                 "write a `command` probe",
                                 name)};
  }
  if (means.falsifies_results && !probe.sees_false_results()) {
    return BlindSpot{
        "cannot tell a false result from a true one",
        fmt::format(
            "let it call the falsified method with --send {}=JSON, or write a `command` probe",
            name)};
  }
  if (probe.follows_feed() && fault.state() == v1::STATE_SLOW &&
      (saw_failures || terms.states("p95", name)) && !saw_delays) {
    return BlindSpot{"cannot tell how old the messages of the feed were",
                     "write a `command` probe that compares their time with the clock"};
  }
  // A stall shows only after this age, and then needs some tests.
  const double played_s = (fault.to_s() - fault.from_s()) / pace_of(record);
  if (played_s < 2 * probe.max_age_s() && observed_down(record, name).empty()) {
    return BlindSpot{fmt::format("accepts values for {}, and the fault was not twice as long",
                                 rounded_text(probe.max_age_s(), v1::UNIT_DURATION)),
                     fmt::format("play it for longer, or lower --max-age {}=DURATION", name)};
  }
  return std::nullopt;
}

BlindSpot lost_shape(const v1::ProbeCoverage& probe) {
  const std::string text = probe.healthy_text().empty() ? "TEXT" : probe.healthy_text();
  return {fmt::format("accepted answers without {}, which healthy ones had", probe.lost_part()),
          "say what a good answer has with --contains " +
              shell_quoted(probe.capability() + "=" + text)};
}

}  // namespace

bool sees_duplicates_of(const v1::WriteCheck& check, const v1::FaultExtent& fault) {
  const auto& exposed = fault.capabilities();
  return check.has_duplicated() && (check.duplicated() > 0 || check.failed_and_unread() == 0) &&
         (exposed.empty() || std::ranges::contains(exposed, check.capability()));
}

double unnoticed_s(const v1::RunRecord& record, const std::string& capability) {
  const auto& probes = record.game_day().probes();
  const auto probe = std::ranges::find(probes, capability, &v1::ProbeCoverage::capability);
  if (probe == probes.end()) return 0;
  const double age_s = probe->max_age_s() * pace_of(record);
  const std::vector<v1::DownWindow> outages = observed_down(record, capability);
  if (outages.empty()) return age_s;
  return std::clamp(outages.back().from_s() - fault_period_of(record).from_s, 0.0, age_s);
}

std::vector<v1::OpenPoint> blind_spots(const Terms& terms, const v1::RunRecord& record) {
  std::vector<v1::OpenPoint> points;
  for (const v1::ProbeCoverage& probe : record.game_day().probes()) {
    std::optional<BlindSpot> spot;
    if (!probe.lost_part().empty()) spot = lost_shape(probe);
    for (const v1::FaultExtent& fault : record.game_day().extents()) {
      const auto& exposed = fault.capabilities();
      if (!spot && (exposed.empty() || std::ranges::contains(exposed, probe.capability())))
        spot = blind_spot_for(fault, probe, terms, record);
    }
    if (!spot) continue;
    v1::OpenPoint& point = points.emplace_back();
    point.set_text(fmt::format("the probe of {} {}", probe.capability(), spot->text));
    point.set_cure(spot->cure);
  }
  const v1::GameDayOrigin& day = record.game_day();
  const auto is_unchecked = [&](const v1::FaultExtent& fault) {
    return fault.can_duplicate() &&
           std::ranges::none_of(day.writes(), [&](const v1::WriteCheck& check) {
             return sees_duplicates_of(check, fault);
           });
  };
  if (std::ranges::any_of(day.extents(), is_unchecked) &&
      std::ranges::none_of(day.checks(), &v1::CheckResult::is_invariant)) {
    v1::OpenPoint& point = points.emplace_back();
    point.set_text("nothing has checked whether calls were executed twice");
    point.set_cure(
        "add a `writes` probe or an --invariant, or write 'idempotent: true' at the component");
  }
  return points;
}

}  // namespace chokepoint::controller
