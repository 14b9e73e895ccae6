#include "cli/render/seeds.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>

#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/missed_verdicts.h"
#include "analysis/judge/record/no_fault.h"
#include "analysis/judge/record/no_verdict.h"
#include "analysis/judge/risk.h"
#include "analysis/play/run/result_bands.h"
#include "cli/render/bands.h"
#include "cli/render/comparison.h"
#include "cli/render/judgement.h"
#include "cli/render/reading.h"
#include "cli/render/table.h"
#include "gameday/plan/service/bands.h"
#include "scenarios/model/readable.h"
#include "sim/statistics/estimate.h"

namespace chokepoint::cli {
namespace {

using RecordList = std::vector<v1::RunRecord>;

// An expectation over all runs.
struct Tested {
  std::string expected;
  std::size_t met = 0;
  std::size_t untested = 0;
  std::vector<double> observed = {};
  v1::Unit unit = v1::UNIT_NONE;
  std::string miss = {};  // one that the values do not show
};

std::string range_of(const std::vector<double>& values, v1::Unit unit,
                     const std::string& currency) {
  if (values.empty()) return "-";
  const auto [least, most] = std::minmax_element(values.begin(), values.end());
  const std::string low = reading(*least, unit, currency);
  const std::string high = reading(*most, unit, currency);
  return low == high ? low : fmt::format("{} to {}", low, high);
}

std::string expectations_of(const RecordList& records, Colour colour) {
  std::map<std::string, Tested> all;
  for (const v1::RunRecord& record : records) {
    for (const v1::Verdict& verdict : record.verdicts()) {
      Tested& one = all[verdict.name()];
      one.expected = readable_text(verdict.expected(), record.currency());
      if (findings::is_untested(verdict, record)) {
        ++one.untested;
      } else if (verdict.met()) {
        ++one.met;
      }
      one.unit = verdict.unit();
      if (one.miss.empty() && findings::is_missed_within_limit(verdict, record))
        one.miss = fmt::format("; seed {}: {}", record.seed(), verdict.observed());
      if (verdict.has_value()) one.observed.push_back(verdict.value());
    }
  }
  if (all.empty()) return "";
  Table table({Align::left, Align::left, Align::left, Align::left});
  table.add({{"expectation", Tone::dim},
             {"met by", Tone::dim},
             {"expected", Tone::dim},
             {"observed", Tone::dim}});
  for (const auto& [name, one] : all) {
    const std::size_t tested = records.size() - one.untested;
    const bool is_always = one.met == tested;
    const Tone tone = is_always ? Tone::good : one.met == 0 ? Tone::bad : Tone::warning;
    table.add({{name, Tone::strong},
               tested == 0 ? Cell{"not tested", Tone::warning}
                           : Cell{fmt::format("{} of {} runs", one.met, tested), tone},
               {one.expected},
               {range_of(one.observed, one.unit, records.front().currency()) + one.miss}});
  }
  return "\n" + table.text(colour);
}

std::string outages_of(const RecordList& records, Colour colour) {
  std::map<std::string, std::size_t> runs_down;
  for (const v1::RunRecord& record : records) {
    const v1::RunFindings found = findings::assess(record);
    for (const v1::CapabilityImpact& impact : found.capabilities())
      runs_down[impact.capability()] += impact.is_down() ? 1 : 0;
  }
  Table table({Align::left, Align::right, Align::right, Align::right, Align::right, Align::right});
  table.add({{"outage", Tone::dim},
             {"shortest", Tone::dim},
             {"median", Tone::dim},
             {"longest", Tone::dim},
             {"down in", Tone::dim},
             {"95% interval", Tone::dim}});
  for (const v1::Band& band : controller::bands_of(records)) {
    if (band.measure() != "outage") continue;
    const std::size_t down = runs_down[band.capability()];
    const v1::Estimate share = sim::share_estimate(down, records.size());
    table.add({{band.capability(), Tone::strong},
               {reading(band.low(), band.unit())},
               {reading(band.median(), band.unit())},
               {reading(band.high(), band.unit())},
               {fmt::format("{} of {} runs", down, records.size())},
               {fmt::format("{:.0f}% to {:.0f}%", 100 * share.low(), 100 * share.high())}});
  }
  return "\n" + table.text(colour);
}

std::string verdict_of_seeds(const RecordList& records, Colour colour) {
  std::map<v1::Answer, std::uint64_t> runs;
  for (const v1::RunRecord& record : records) {
    if (!findings::has_no_verdict(record)) ++runs[record.judgement().answer()];
  }
  const Cell tally =
      judged_runs_cell(runs[v1::ANSWER_HOLDS], runs[v1::ANSWER_FAILS], runs[v1::ANSWER_UNKNOWN]);
  if (tally.text.empty()) return "";
  std::string text = "\n" + paint("Verdict: " + tally.text + ".", tally.tone, colour) + "\n";
  if (const std::optional<v1::Risk> risk = sim::risk_of(records); risk && risk->is_collapse()) {
    v1::Harm harm;
    *harm.mutable_risk() = *risk;
    text += paint(sim::risk_sentence(harm) + ".", Tone::warning, colour) + "\n";
  }
  return text;
}

}  // namespace

std::string seeds(const std::vector<v1::RunRecord>& records, Colour colour) {
  const v1::RunRecord& first = records.front();
  const bool has_no_fault = std::ranges::all_of(records, findings::has_no_fault);
  return fmt::format("{} ({}): {} runs, seeds {} to {}\n",
                     paint(first.scenario(), Tone::strong, colour), variant_name(first),
                     records.size(), first.seed(), records.back().seed()) +
         (has_no_fault
              ? "\n" + hanging_lines("", findings::no_fault_text(first), colour, Tone::warning)
              : "") +
         expectations_of(records, colour) + outages_of(records, colour) +
         verdict_of_seeds(records, colour) + range_bands(bands::merged_bands(records), colour);
}

}  // namespace chokepoint::cli
