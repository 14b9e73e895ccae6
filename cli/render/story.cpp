#include "cli/render/story.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "analysis/judge/harm.h"
#include "analysis/judge/record/amounts.h"
#include "analysis/judge/record/findings.h"
#include "analysis/judge/record/missed_verdicts.h"
#include "cli/render/bands.h"
#include "cli/render/clock.h"
#include "cli/render/judgement.h"
#include "cli/render/reading.h"
#include "cli/render/swimlane.h"
#include "cli/render/table.h"
#include "cli/render/why.h"
#include "scenarios/model/objectives.h"

namespace chokepoint::cli {
namespace {

std::string money(double amount, const v1::RunRecord& record) {
  return reading(amount, v1::UNIT_MONEY, record.currency());
}

// With three significant digits: 25.4 million or 367,000.
std::string readable_count(double number) {
  if (number >= 1e9) return fmt::format("{:.3g} billion", number / 1e9);
  if (number >= 999500) return fmt::format("{:.3g} million", number / 1e6);
  const double step = number >= 1e5 ? 1000 : number >= 1e4 ? 100 : number >= 1e3 ? 10 : 1;
  return reading(std::round(number / step) * step, v1::UNIT_NONE);
}

std::string headline(const v1::RunRecord& record, const v1::RunFindings& found, Colour colour) {
  const v1::Severity severity = found.headline().severity();
  const bool is_doubted = record.has_judgement() ? record.judgement().answer() != v1::ANSWER_HOLDS
                                                 : found.has_no_fault();
  const Tone tone = is_doubted && severity == v1::SEVERITY_NONE ? Tone::warning : tone_of(severity);
  std::string text;
  for (const std::string& line : wrap(found.headline().text(), kLineWidth)) {
    text += paint(line, tone, colour) + "\n";
  }
  std::string rest;
  for (const v1::Statement& detail : found.details())
    rest += (rest.empty() ? "" : " ") + detail.text();
  if (rest.empty()) return text;
  for (const std::string& line : wrap(rest, kLineWidth)) text += line + "\n";
  return text;
}

std::string price(const v1::RunRecord& record, const v1::RunFindings& found) {
  const double failed = found.failed();
  std::string text;
  for (const auto& [label, amount] : findings::amounts_of(record)) {
    text += label == findings::kCostLabel
                ? fmt::format("It costs {}. ", money(amount, record))
                : fmt::format("The {} is {}. ", label, money(amount, record));
  }
  if (failed >= 1) {
    text += fmt::format("{} of {} requests fail.", readable_count(failed),
                        readable_count(found.requested()));
  }
  if (text.ends_with(' ')) text.pop_back();
  if (text.empty()) return "";
  return fmt::format("{}\n", fmt::join(wrap(text, kLineWidth), "\n"));
}

// Only predictions test the model. Empty if all expectations are predictions.
std::string predicted_share(const v1::RunRecord& record) {
  const auto predicted = std::ranges::count_if(record.verdicts(), [](const v1::Verdict& one) {
    return one.basis() != v1::BASIS_GIVEN && one.basis() != v1::BASIS_CALIBRATED;
  });
  if (predicted == record.verdicts_size()) return "";
  return predicted == 0 ? ", by fitting rather than prediction"
                        : fmt::format(", {} by prediction", predicted);
}

// The verdict names it, and the headline has its figure.
bool is_told_already(const v1::Verdict& missed, const v1::RunRecord& record) {
  return record.judgement().answer() == v1::ANSWER_FAILS && !findings::has_no_verdict(record) &&
         !findings::is_missed_within_limit(missed, record) &&
         std::ranges::any_of(record.judgement().harm().capabilities(), [&](const auto& one) {
           return missed.name() == objective_name("rto", one.capability());
         });
}

std::string untested_lines(const v1::RunFindings& found, Colour colour) {
  std::string text;
  if (found.untested_objectives().empty()) return text;
  const std::string sentence =
      fmt::format("Not tested under a fault: {}.", fmt::join(found.untested_objectives(), ", "));
  for (const std::string& line : wrap(sentence, kLineWidth))
    text += paint(line, Tone::warning, colour) + "\n";
  return text;
}

std::string expectations(const v1::RunRecord& record, const v1::RunFindings& found, Colour colour) {
  std::string missed;
  std::string untold;
  int count = 0;
  bool are_objectives = true;
  const int all = record.verdicts_size() - found.untested_objectives_size();
  for (const v1::Verdict& one : record.verdicts()) {
    if (one.met()) continue;
    ++count;
    are_objectives &= findings::is_objective(one, record);
    const std::string text = findings::missed_verdict_text(one, record);
    for (const std::string& line : wrap(text, kLineWidth - 2)) missed += "  " + line + "\n";
    if (is_told_already(one, record)) continue;
    for (const std::string& line : wrap(text, kLineWidth))
      untold += paint(line, Tone::bad, colour) + "\n";
  }
  // Beside a verdict that fails by a default objective, "met" would read like its opposite.
  const bool has_harm = !found.has_no_verdict() && sim::is_harmful(record.judgement().harm());
  if (all <= 0 || (count == 0 && has_harm && record.design().expect().empty())) return "";
  if (count == 0) {
    const std::string subject =
        all == 1 ? "The expectation is"
                 : findings::all_of_count(static_cast<std::size_t>(all)) + " expectations are";
    return paint(subject + " met" + predicted_share(record) + ".", Tone::good, colour) + "\n";
  }
  if (are_objectives) return untold;
  const std::string verdict = all == 1 ? "The expectation is missed"
                                       : fmt::format("{} of {} expectations {} missed", count, all,
                                                     count == 1 ? "is" : "are");
  const std::string_view of_what =
      record.overrides().empty() ? "" : " (this run differs from the scenario as written)";
  return paint(verdict, Tone::bad, colour) + fmt::format("{}:\n{}", of_what, missed);
}

}  // namespace

Tone tone_of(v1::Severity severity) {
  if (severity == v1::SEVERITY_NONE) return Tone::good;
  return severity == v1::SEVERITY_WARNING ? Tone::warning : Tone::bad;
}

namespace {

// All above the verdict.
std::string course_of_run(const v1::RunRecord& record, const v1::RunFindings& found,
                          Colour colour) {
  const Clock clock(record);
  const std::string variant = record.variant().empty() ? "" : ", variant " + record.variant();
  const std::string start =
      clock.has_date() ? fmt::format("{} {} UTC, ", clock.date(0), clock.time(0)) : "";
  std::string text = paint(fmt::format("{}{}: {}{}, seed {}", record.scenario(), variant, start,
                                       length_of(record.horizon_s()), record.seed()),
                           Tone::dim, colour) +
                     "\n\n";
  text += headline(record, found, colour) + price(record, found) + why(record, found, colour);
  if (!found.capabilities().empty()) text += "\n" + capability_lanes(record, colour);
  return text;
}

}  // namespace

std::string provisional_story(const v1::RunRecord& record, Colour colour) {
  return paint("Provisional: this is a first run. Further runs decide the verdict.", Tone::warning,
               colour) +
         "\n" + course_of_run(record, findings::assess(record), colour) + "\n";
}

std::string story(const v1::RunRecord& record, Colour colour) {
  const v1::RunFindings found = findings::assess(record);
  std::string text = course_of_run(record, found, colour);
  if ((record.has_judgement() && !found.has_no_verdict()) || record.verdicts_size() > 0) {
    text += "\n" + judgement_lines(record, colour) + expectations(record, found, colour) +
            untested_lines(found, colour);
  }
  return text + range_bands(record.range_bands(), colour);
}

}  // namespace chokepoint::cli
