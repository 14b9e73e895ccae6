#include "analysis/search/game_days/next.h"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <tuple>

#include "analysis/design/failures/events.h"
#include "analysis/play/words/titles.h"
#include "base/shell.h"
#include "base/sorted.h"
#include "scenarios/model/quantity.h"
#include "scenarios/text/field_writer.h"
#include "sim/users/demand.h"

namespace chokepoint::sim {
namespace {

constexpr double kLongestOwnFault = 600;    // seconds; a longer one is shortened
constexpr double kLongestFault = 1800;      // agents allow less than an hour by default
constexpr double kLongestPacketDelay = 60;  // the limit of PacketDelay.delay

// Whether agents can inject it into an ordinary staging system.
bool is_playable(const v1::Fault& fault, const v1::Scenario& scenario) {
  const auto is_component = [&](const std::string& name) {
    return !owner_of(scenario, name).empty();
  };
  const auto is_config = [&](const std::string& name) {
    const auto spec = scenario.components().find(name);
    return spec != scenario.components().end() && spec->second.type() == "config";
  };
  if (fault.gray()) return false;  // agents cannot hide a fault from health checks
  if (fault.has_slow() && fault.by().value() > kLongestPacketDelay)
    return std::ranges::all_of(fault.slow().of(), is_component);
  if (fault.has_failing()) return std::ranges::all_of(fault.failing().of(), is_component);
  if (fault.has_bad_version()) return std::ranges::all_of(fault.bad_version().of(), is_config);
  return fault.has_down() || fault.has_cut_off() || fault.has_slow();
}

struct NextGameDay {
  const v1::EventVerdict* row = nullptr;
  v1::Candidate failure;
  std::string own_fault;  // of the scenario, that does the same; may be empty
  v1::Fault fault;

  auto rank() const {
    const v1::Answer answer = row->answer();
    return std::tuple(row->has_game_day(), answer != v1::ANSWER_HOLDS, answer == v1::ANSWER_FAILS,
                      -row->recovery_s(), own_fault.empty(), !is_crash(failure),
                      failure.kind() == kinds::kHang);
  }
};

// Whether a game day with this failure could change what the row says.
bool tests_row(const v1::Candidate& failure, const v1::EventVerdict& row,
               const v1::SearchReport& report, const v1::Scenario& scenario) {
  if (row.is_inherent() || row.event() != event_of(scenario, {failure}) ||
      failure.kind() == kinds::kRestart ||
      std::ranges::contains(report.unused(), owner_of(scenario, failure.name()))) {
    return false;
  }
  if (row.has_game_day() &&
      (row.answer() != v1::ANSWER_HOLDS || row.game_day().observed() != v1::ANSWER_HOLDS)) {
    return false;
  }
  const v1::Finding* finding = simulated_finding({failure}, report);
  return row.finding() == (finding == nullptr ? "" : finding->id());
}

std::string next_command(const ReviewedDesign& design, const v1::Scenario& today,
                         NextGameDay next) {
  std::string command = "chokepoint gameday run " + shell_quoted(design.file);
  const std::string& variant = design.selection.variant;
  if (!variant.empty()) command += " --variant " + shell_quoted(variant);
  for (const std::string& change : design.selection.overrides) {
    command += " --set " + shell_quoted(change);
  }
  std::string name = next.own_fault;
  if (name.empty()) {
    name = (is_crash(next.failure) ? "down" : next.failure.kind()) + "-" + next.failure.name();
    std::ranges::replace_if(
        name, [](char letter) { return letter == ' ' || letter == '/'; }, '-');
    while (today.faults().contains(name) || today.components().contains(name)) name += "-2";
    next.fault.set_every(kYear);
    command += " --set " +
               shell_quoted(fmt::format("faults.{}={}", name,
                                        FieldWriter(today.currency()).message(next.fault).line()));
  }
  command += " --fault " + shell_quoted(name);
  const v1::DrawnDuration& own = next.fault.for_();
  const double longest = std::max({own.to(), own.mean(), own.median()});
  if (next.failure.kind() == kinds::kFault && longest > 0 && longest <= kLongestOwnFault) {
    return command;
  }
  // Users must be back before the fault ends, also if staging is slower than predicted.
  const double minutes = std::ceil(2 * next.row->recovery_s() / kTellingFaultSeconds);
  return command + " --for " +
         format_duration(std::min(kLongestFault, std::max(1.0, minutes) * kTellingFaultSeconds));
}

}  // namespace

std::string failures_key(Failures failures) {
  std::ranges::sort(failures, {},
                    [](const v1::Candidate& one) { return std::tie(one.kind(), one.name()); });
  std::string key;
  for (const v1::Candidate& one : failures) key += one.kind() + ":" + one.name() + "\n";
  return key;
}

const v1::Finding* simulated_finding(const Failures& failures, const v1::SearchReport& report) {
  const std::string key = failures_key(failures);
  const auto is_same = [&](const auto& set) {
    return failures_key({set.failures().begin(), set.failures().end()}) == key;
  };
  for (const auto* findings : {&report.findings(), &report.unconfirmed()}) {
    for (const v1::Finding& finding : *findings) {
      if (is_same(finding) || std::ranges::any_of(finding.alike(), is_same)) return &finding;
    }
  }
  return nullptr;
}

void choose_next_game_day(const ReviewedDesign& design, const v1::Scenario& today,
                          const std::set<std::string>& played, v1::SearchReport& report) {
  std::map<std::string, std::string> own_faults;  // by the key of a failure
  for (const std::string& name : sorted_names(today.faults())) {
    for (const v1::Candidate& failure : failures_like(today.faults().at(name), today, report)) {
      own_faults.try_emplace(failures_key({failure}), name);
    }
  }
  std::optional<NextGameDay> best;
  for (const v1::Candidate& failure : report.candidates()) {
    const std::string key = failures_key({failure});
    if (played.contains(key)) continue;
    for (const v1::EventVerdict& row : report.events()) {
      if (!tests_row(failure, row, report, today)) continue;
      NextGameDay next{.row = &row, .failure = failure, .own_fault = own_faults[key], .fault = {}};
      if (best && next.rank() >= best->rank()) continue;
      const auto faults = faults_of(today, {failure}, std::nullopt);
      if (faults.size() != 1 || !is_playable(faults.begin()->second, today)) continue;
      next.fault = faults.begin()->second;
      best = next;
    }
  }
  if (!best) return;
  v1::GameDayReview& review = *report.mutable_game_days();
  review.set_next_event(best->row->event());
  review.set_next_reason(fmt::format(
      "Play next: {}. {}", title_of(today, {Failures{best->failure}}),
      best->row->has_game_day()
          ? "No game day has played this failure."
          : fmt::format("No game day has tested the answer to '{}'.", best->row->title())));
  review.set_next_command(next_command(design, today, *best));
}

}  // namespace chokepoint::sim
