// Expectations, and the measures of sweeps.
#include <algorithm>
#include <cmath>
#include <map>

#include "scenarios/model/measures.h"
#include "scenarios/model/quantity.h"
#include "scenarios/upgrade/scenario/sections.h"

namespace chokepoint::upgrade {
namespace {

// Sets `is`, if `old` has bounds.
void convert_bounds(const Tree& old, Tree& out) {
  const double tolerance = number(old, "tolerance");
  const Result<Number> value = parse_quantity(text(old, "value"), v1::UNIT_ANY);
  if (value && tolerance > 0) {
    const double least = value->value - tolerance;
    const bool is_open = least < 0 && value->unit != v1::UNIT_TEMPERATURE;
    out["is"] = (is_open ? "" : quantity(least, value->unit)) + ".." +
                quantity(value->value + tolerance, value->unit);
  } else if (old.contains("at_least") || old.contains("at_most")) {
    out["is"] = text(old, "at_least") + ".." + text(old, "at_most");
  } else {
    copy(old, out, {"value>is"});
  }
}

// Bounds on a number of members as bounds on their share, rounded outwards.
std::string turnout_bounds(const Tree& old, double members) {
  const double least = number(old, "value", number(old, "at_least")) - number(old, "tolerance");
  const double most =
      number(old, "value", number(old, "at_most", members)) + number(old, "tolerance");
  return quantity(std::floor(1e6 * std::max(0.0, least) / members) / 1e6, v1::UNIT_RATIO) + ".." +
         quantity(std::ceil(1e6 * most / members) / 1e6, v1::UNIT_RATIO);
}

}  // namespace

std::string measure_name(const std::string& old) {
  static const std::map<std::string, std::string> names = {
      {"members_off_mean", "replicas_off_mean"},
      {"members_off_peak", "replicas_off_peak"},
      {"lowest_stake", "lowest_turnout"}};
  return names.contains(old) ? names.at(old) : old;
}

std::string measure_subject(const Tree& old) {
  return text(old, "capability") + text(old, "component") + text(old, "place") + text(old, "users");
}

Tree convert_measure(Design& design, const std::string& path, const Tree& old) {
  const std::string name = measure_name(text(old, "name"));
  const std::string subject = measure_subject(old);
  Tree out = {{"measure", name},
              {"of", name == "downtime" ? design.first_stage(subject) : subject}};
  convert_bounds(old, out);
  const std::size_t providers = child(design.settings(subject), "providers").size();
  if (name == "fewest_answering" && providers > 0) {
    out["measure"] = "lowest_turnout";
    if (out.contains("is")) out["is"] = turnout_bounds(old, static_cast<double>(providers));
  } else if (name == "record_changes") {
    out["measure"] = "switches";
    design.note(path, "now counts only switches between alternatives");
  } else if (!is_measure(name)) {
    design.note(path, "dropped; the measure '" + name + "' no longer exists");
    return nullptr;
  }
  return out;
}

Tree convert_expectation(Design& design, const std::string& name, const Tree& old) {
  Tree out;
  if (const Tree& timing = child(old, "timing"); !timing.is_null()) {
    if (timing.contains("after")) out["from"] = convert_condition(design, child(timing, "after"));
    out["until"] = convert_condition(design, child(timing, "event"));
    convert_bounds(timing, out);
  }
  if (old.contains("measure"))
    out = convert_measure(design, "expect." + name, child(old, "measure"));
  if (old.contains("never")) out["never"] = convert_condition(design, child(old, "never"));
  for (const Tree& moment : child(old, "order"))
    out["order"].push_back(convert_condition(design, moment));
  if (!out.is_null()) copy(old, out, {"basis", "source", "grade", "falsified_by"});
  return out;
}

}  // namespace chokepoint::upgrade
