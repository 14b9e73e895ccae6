#include "gameday/calibrate/new_design.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <cmath>
#include <map>

#include "gameday/calibrate/corrections.h"
#include "gameday/compare/comparison.h"
#include "scenarios/model/corrections.h"
#include "scenarios/model/origins.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {
namespace {

constexpr double kRound = 1e-3;  // seconds; bounds are rounded away from what they are to hold

std::string text_of(double value, v1::Unit unit) { return format_quantity(value, unit); }

std::string design_name(const v1::Comparison& comparison) {
  return comparison.variant().empty() ? "base" : comparison.variant();
}

std::string name_of(const v1::Comparison& comparison) {
  return comparison.game_day().empty() ? "the healthy system" : comparison.game_day();
}

bool is_decided_by(const std::string& change, const std::vector<std::string>& others) {
  return std::ranges::any_of(others,
                             [&](const std::string& one) { return set_same_value(change, one); });
}

// "components.web.takes=5ms" gives "components-web-takes".
std::string origin_name(const std::string& change) {
  std::string name = change.substr(0, change.find('='));
  std::ranges::replace_if(
      name, [](unsigned char letter) { return std::isalnum(letter) == 0; }, '-');
  return name;
}

// Lowest and highest outage of a capability, simulated and seen.
struct Outage {
  double low = INFINITY;
  double high = 0;

  void take(double from, double to) {
    low = std::min(low, from);
    high = std::max(high, to);
  }
};

class Writing {
 public:
  explicit Writing(const NewDesign& made) : made_(made), found_(made.calibrated.calibration) {
    variant_.name = made.name;
    variant_.of = made.of;
  }

  NewVariant write() {
    say_where_it_comes_from();
    add_values();
    say_what_fits();
    keep_expectations();
    add_outages();
    return std::move(variant_);
  }

 private:
  void say(std::string line) { variant_.comment.push_back(std::move(line)); }

  void say_where_it_comes_from() {
    std::vector<std::string> names;
    for (const v1::Comparison& one : found_.after()) {
      names.push_back(fmt::format("{} ({})", name_of(one), design_name(one)));
    }
    say(fmt::format("Calibrated on {}.", fmt::join(names, ", ")));
    say("These expectations were fitted, not predicted: test them on another game day.");
    if (found_.parameters().empty()) return;
    say(fmt::format(
        "Score {:.3f} before, {:.3f} with these values (0 is perfect); up to {:.3f} is as good.",
        found_.score_before(), found_.score_after(), found_.score_after() + found_.tolerance()));
  }

  void add_values() {
    const MeasuredValues measured =
        measured_values(made_.calibrating.records, made_.of, made_.calibrated.changes);
    const std::string file = made_.files.empty() ? "" : made_.files[measured.record];
    for (const std::string& change : measured.changes) add_value(change, file);
    const std::string all = fmt::to_string(fmt::join(made_.files, ", "));
    for (const std::string& change : made_.calibrated.changes) add_value(change, all);
  }

  void add_value(const std::string& change, const std::string& file) {
    variant_.changes.push_back(change);
    variant_.changes.push_back(origin_change(change, kGameDayOrigin, file));
  }

  void say_what_fits() {
    for (const v1::FittedParameter& one : found_.parameters()) {
      say(one.is_identifiable()
              ? fmt::format("{}: {} to {} fit about as well.", one.path(),
                            text_of(one.fits_from(), one.unit()),
                            text_of(one.fits_to(), one.unit()))
              : fmt::format("{}: not identifiable, anything from {} to {} fits about as well.",
                            one.path(), text_of(one.fits_from(), one.unit()),
                            text_of(one.fits_to(), one.unit())));
    }
  }

  void keep_expectations() {
    const Runs& runs = made_.runs;
    std::map<std::string, std::size_t> missed;
    for (const v1::RunRecord& run : runs) {
      for (const v1::Verdict& verdict : run.verdicts()) {
        if (verdict.name().find(' ') != std::string::npos) continue;  // an objective: "rto of buy"
        missed[verdict.name()] += verdict.met() ? 0 : 1;
      }
    }
    for (const auto& [name, count] : missed) {
      if (count == 0) {
        variant_.changes.push_back(fmt::format("expect.{}.basis=calibrated", name));
        continue;
      }
      variant_.changes.push_back(fmt::format("expect.{}=null", name));
      say(fmt::format("Omitted: {} of {} runs with these values miss '{}'.", count, runs.size(),
                      name));
    }
  }

  void add_outages() {
    std::map<std::string, Outage> outages;
    std::vector<std::string> names;
    for (std::size_t i = 0; i < made_.calibrating.records.size(); ++i) {
      if (made_.calibrating.designs[i] != made_.design) continue;
      const v1::Comparison& comparison = found_.after(static_cast<int>(i));
      names.push_back(name_of(comparison));
      for (const v1::ComparedCapability& capability : comparison.capabilities()) {
        for (const v1::ComparedMeasure& measure : capability.measures()) {
          if (measure.measure() != "outage") continue;
          Outage& outage = outages[capability.capability()];
          if (measure.has_predicted()) {
            outage.take(measure.predicted().low(), measure.predicted().high());
          }
          if (measure.has_observed()) outage.take(measure.observed(), measure.observed());
        }
      }
    }
    for (const auto& [capability, outage] : outages) {
      const double low = std::floor(outage.low / kRound) * kRound;
      const double high = std::ceil(outage.high / kRound) * kRound;
      variant_.changes.push_back(
          fmt::format("expect.{}-of-{}={{outage: {}, is: {}..{}, basis: calibrated, source: {}}}",
                      made_.name, capability, capability, low > 0 ? format_duration(low) : "",
                      format_duration(high), yaml_scalar(fmt::to_string(fmt::join(names, ", ")))));
    }
  }

  const NewDesign& made_;
  const v1::Calibration& found_;
  NewVariant variant_;
};

}  // namespace

std::string origin_change(const std::string& change, std::string_view type,
                          const std::string& file) {
  return fmt::format("origins.{}={{type: {}, resource: {}, file: {}}}", origin_name(change), type,
                     yaml_scalar(change), yaml_scalar(file));
}

bool is_measured(const v1::Scenario& design, const std::string& path) {
  return std::ranges::any_of(design.origins(), [&](const auto& one) {
    return is_from_staging(one.second) && set_same_value(one.second.resource(), path);
  });
}

bool is_from_trial(const v1::Scenario& design, std::string_view change) {
  return std::ranges::any_of(design.origins(), [&](const auto& entry) {
    return entry.second.type() == kTrialOrigin && set_same_value(entry.second.resource(), change);
  });
}

MeasuredValues measured_values(const std::vector<v1::RunRecord>& records,
                               const std::string& variant, const std::vector<std::string>& fitted) {
  MeasuredValues measured;
  const v1::GameDayOrigin* latest = nullptr;
  for (std::size_t i = 0; i < records.size(); ++i) {
    const v1::GameDayOrigin& day = records[i].game_day();
    if (!day.has_baseline() || records[i].variant() != variant) continue;
    if (latest != nullptr && latest->started_at() > day.started_at()) continue;
    latest = &day;
    measured.record = i;
  }
  if (latest == nullptr) return measured;
  for (const v1::Correction& correction : latest->corrections()) {
    if (moves_copies(correction)) continue;
    measured.texts.push_back(correction.text());
    for (const std::string& change : correction.overrides()) {
      if (!is_decided_by(change, fitted)) measured.changes.push_back(change);
    }
  }
  return measured;
}

std::vector<std::string> overrides_for_fit(const v1::RunRecord& record,
                                           const std::vector<std::string>& parameters) {
  std::vector<std::string> overrides(record.overrides().begin(), record.overrides().end());
  for (const v1::Correction& correction : record.game_day().corrections()) {
    for (const std::string& change : correction.overrides()) {
      if (is_decided_by(change, parameters)) std::erase(overrides, change);
    }
  }
  return overrides;
}

NewVariant variant_of(const NewDesign& made) { return Writing(made).write(); }

}  // namespace chokepoint::controller
