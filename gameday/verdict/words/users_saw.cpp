#include "gameday/verdict/words/users_saw.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <numeric>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "gameday/plan/service/service.h"
#include "gameday/plan/service/service_samples.h"
#include "gameday/verdict/observation.h"
#include "scenarios/model/readable.h"

namespace chokepoint::controller::words {
namespace {

struct Seen {
  std::string capability;
  double down_s = 0;
  double failed = 0;
  double tests = 0;
  std::vector<std::string> harm = {};
};

// From the first fault on. A sample has the tests that ended in the second before it.
double column_sum(const v1::RunRecord& record, const std::string& capability, const char* metric) {
  const double step = record.samples().step_s();
  const double first = step > 0 ? std::max(0.0, fault_period_of(record).from_s / step) : 0;
  for (const v1::Column& one : record.samples().columns()) {
    if (one.scope() == "capability" && one.subject() == capability && one.metric() == metric)
      return std::accumulate(
          one.values().begin() + static_cast<int>(std::min<double>(first, one.values_size())),
          one.values().end(), 0.0);
  }
  return 0;
}

// A sample has at most 100 tests, so its p99 is its slowest. The first holds the steady state.
double slowest_answer_s(const v1::RunRecord& record, const std::string& capability) {
  double slowest = 0;
  for (const v1::Column& one : record.samples().columns()) {
    if (one.subject() != capability || !one.metric().starts_with("response_")) continue;
    for (int i = 1; i < one.values_size(); ++i) slowest = std::max(slowest, one.values(i));
  }
  return slowest;
}

// Where old values fail a test, "down" alone would suggest that no answers came.
std::string reason_of_outage(const v1::RunRecord& record, const std::string& capability) {
  const auto& probes = record.game_day().probes();
  const auto probe = std::ranges::find(probes, capability, &v1::ProbeCoverage::capability);
  if (probe == probes.end() || probe->max_age_s() <= 0) return "";
  const std::string down = "down: ";
  std::set<std::string> reasons;
  for (const v1::Event& event : record.events()) {
    if (event.subject() == capability && event.at_s() >= 0 && event.text().starts_with(down))
      reasons.insert(event.text().substr(down.size()));
  }
  return reasons.empty() ? "" : " (" + some_of({reasons.begin(), reasons.end()}, 2) + ")";
}

void add_outages(const v1::RunRecord& record, Seen& seen) {
  const std::vector<v1::DownWindow> windows = observed_down(record, seen.capability);
  if (windows.empty()) return;
  double longest_s = 0;
  for (const v1::DownWindow& one : windows) {
    seen.down_s += one.to_s() - one.from_s();
    longest_s = std::max(longest_s, one.to_s() - one.from_s());
  }
  const std::string total = readable_duration(seen.down_s);
  std::string text =
      windows.size() == 1
          ? fmt::format("down for {}, starting at {}", total, moment(windows.front().from_s()))
          : fmt::format("down {} times, for {} in all and {} at most", windows.size(), total,
                        readable_duration(longest_s));
  if (!record.injections().empty() && windows.front().from_s() >= fault_period_of(record).to_s)
    text += ", only after the revert";
  if (windows.back().to_s() >= record.horizon_s()) {
    text += record.game_day().has_unmeasured_from_s() ? ", and still down at the last test"
                                                      : ", and still down at the end";
  }
  if (const double unanswered_s = unanswered_around_outage_s(record, seen.capability);
      unanswered_s > longest_s + 1) {
    text += fmt::format(" (with the waits at its end, no answer came for at least {})",
                        readable_duration(unanswered_s));
  }
  seen.harm.push_back(text + reason_of_outage(record, seen.capability));
}

Seen seen_of(const v1::RunRecord& record, const std::string& capability) {
  Seen seen{.capability = capability, .failed = column_sum(record, capability, "failed")};
  seen.tests = seen.failed + column_sum(record, capability, "succeeded");
  add_outages(record, seen);
  if (seen.failed > 0) {
    seen.harm.push_back(
        fmt::format("{} of {} failed", grouped_digits(seen.failed), count_of(seen.tests, "test")));
  }
  const double slow = column_sum(record, capability, "too_slow");
  if (const auto latency = latency_of(record, capability);
      latency && (latency->slow_time_s > 0 || slow > 0)) {
    seen.harm.push_back(fmt::format(
        "answers took up to {} instead of {}{}",
        readable_duration(slowest_answer_s(record, capability)),
        readable_duration(latency->usual_s),
        slow > 0
            ? fmt::format(", {} of them longer than the limit of the p95", grouped_digits(slow))
            : ""));
  }
  if (const double waiting_s = unanswered_at_end_s(record, capability); waiting_s > 0) {
    seen.harm.push_back("no answer in the last " + readable_duration(waiting_s));
  }
  return seen;
}

Item write_check_item(const v1::WriteCheck& check) {
  const std::string all = count_of(check.confirmed(), "confirmed write");
  if (!check.failure().empty()) {
    return item(fmt::format("{}: not read back: {}", check.capability(), check.failure()),
                v1::Briefing::TONE_DOUBTFUL);
  }
  std::vector<std::string> parts;
  if (check.lost() > 0) {
    parts.push_back(fmt::format("{} of {} lost: those of {}, starting at {}", check.lost(), all,
                                readable_duration(check.lost_s()),
                                moment(check.first_lost_at_s())));
  }
  if (check.late() > 0) {
    parts.push_back(
        fmt::format("{} of {} had not arrived at the end, and may still come", check.late(), all));
  }
  if (parts.empty()) parts.push_back(fmt::format("none of {} is lost", all));
  if (check.duplicated() > 0) {
    parts.push_back(fmt::format("{} stored more than once{}", check.duplicated(),
                                check.allows_duplicates() ? ", which the probe allows" : ""));
  }
  if (check.failed() > check.failed_and_unread()) {
    const std::string read = count_of(check.failed() - check.failed_and_unread(), "failed write");
    parts.push_back(
        check.failed_but_stored() > 0
            ? fmt::format("{} of {} stored anyway", grouped_digits(check.failed_but_stored()), read)
            : fmt::format("none of {} is stored", read));
  }
  if (check.failed_and_unread() > 0)
    parts.push_back(count_of(check.failed_and_unread(), "failed write") + " not read back");
  if (check.arrived_late() > 0) {
    parts.push_back(fmt::format("{} arrived late, within {} of the first read",
                                check.arrived_late(), readable_duration(check.waited_s())));
  }
  const auto unharmed = check.late() > 0 || check.failed_but_stored() > 0
                            ? v1::Briefing::TONE_DOUBTFUL
                            : v1::Briefing::TONE_PLAIN;
  return item(fmt::format("{}: {}", check.capability(), fmt::join(parts, "; ")),
              check.lost() > 0 || (check.duplicated() > 0 && !check.allows_duplicates())
                  ? v1::Briefing::TONE_BAD
                  : unharmed);
}

}  // namespace

Items users_saw(const v1::RunRecord& record) {
  std::vector<Seen> all;
  for (const auto& [capability, resolution] : resolutions_of(record))
    all.push_back(seen_of(record, capability));
  std::ranges::stable_sort(all, std::greater(), [](const Seen& one) {
    return std::tuple(one.down_s, one.failed, one.harm.size());
  });
  SharedSentences sentences;
  for (const Seen& one : all) {
    if (one.harm.empty()) {
      sentences.add(one.capability,
                    item(one.tests > 0 ? "no test failed" : "no test was recorded"));
    } else {
      sentences.add(one.capability,
                    item(fmt::to_string(fmt::join(one.harm, "; ")),
                         one.down_s > 0 ? v1::Briefing::TONE_BAD : v1::Briefing::TONE_DOUBTFUL));
    }
  }
  Items items = sentences.items();
  if (record.game_day().has_unmeasured_from_s()) {
    items.insert(items.begin(),
                 item(fmt::format("nothing was measured after {}, so the harm may be greater",
                                  moment(record.game_day().unmeasured_from_s())),
                      v1::Briefing::TONE_DOUBTFUL));
  }
  return items;
}

Items writes_seen(const v1::RunRecord& record) {
  Items items;
  for (const v1::WriteCheck& check : record.game_day().writes())
    items.push_back(write_check_item(check));
  std::ranges::stable_sort(items, std::greater(), &Item::tone);
  return items;
}

}  // namespace chokepoint::controller::words
