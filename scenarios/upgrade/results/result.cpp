#include "scenarios/upgrade/results/result.h"

#include <algorithm>
#include <map>

#include "scenarios/loader/format_version.h"
#include "scenarios/upgrade/results/stored_plan.h"
#include "scenarios/upgrade/scenario/sections.h"

namespace chokepoint::upgrade {
namespace {

// Calls `change` on each item of the list under the key.
template <class Change>
void for_each_item(Tree& tree, const std::string& key, Change change) {
  if (!child(tree, key).is_array()) return;
  for (Tree& item : tree[key]) change(item);
}

// The old key stays, for scripts that read it.
void add_new_key(Tree& tree, const std::string& old, const std::string& key) {
  if (!tree.contains(old)) return;
  Tree value = tree[old];
  tree[key] = std::move(value);
}

void rename_value(Tree& tree, const std::string& key) {
  static const std::map<std::string, std::string> values = {
      {"OUTCOME_HELD", "OUTCOME_MET"},
      {"OUTCOME_DEVIATED", "OUTCOME_MISSED"},
      {"GAME_DAY_STATE_HELD", "GAME_DAY_STATE_MET"},
      {"GAME_DAY_STATE_DEVIATED", "GAME_DAY_STATE_MISSED"},
      {"EVENT_KIND_GATE", "EVENT_KIND_COMPONENT"},
      {"EVENT_KIND_OPERATORS", "EVENT_KIND_TEAM"}};
  if (const auto found = values.find(text(tree, key)); found != values.end())
    tree[key] = found->second;
}

void upgrade_injection(Tree& old, bool is_game_day) {
  if (!old.contains("primitive")) return;
  v1::Injection injection;
  injection.set_target(text(old, "target"));
  injection.set_fault(text(old, "fault"));
  set_primitive(injection, text(old, "primitive"), number(old, "value"));
  old["state"] = v1::State_Name(injection.state());
  if (!old.contains("value")) return;  // planned
  add_new_key(old, "peer", "towards");
  if (is_game_day) {  // the value only said whether the fault began
    old.update({{"amount", 1}, {"factor", 0}, {"is_reverted", number(old, "value") == 0}});
  } else {
    old.update({{"target", injection.target()},
                {"amount", injection.amount()},
                {"factor", injection.factor()},
                {"is_reverted", injection.is_reverted()}});
  }
}

// Without these lists, reports would show no outage and no loss.
void add_outages_and_costs(Tree& record) {
  Tree outages = Tree::array();
  std::map<std::string, std::size_t> latest;
  for (const Tree& interval : child(record, "intervals")) {
    if (text(interval, "scope") != "capability" || text(interval, "state") != "down") continue;
    const std::string name = text(interval, "subject");
    if (!latest.contains(name) ||
        number(outages[latest[name]], "to_s") < number(interval, "from_s")) {
      latest[name] = outages.size();
      copy(interval, outages.emplace_back(), {"subject>capability", "from_s"});
    }
    const double end = number(interval, "to_s");
    outages[latest[name]].update(
        {{"to_s", end}, {"is_lasting", end >= number(record, "horizon_s")}});
  }
  std::multimap<double, std::string, std::greater<>> losses;
  for (const auto& [name, what] :
       {std::pair{"value_lost", "value lost"}, std::pair{"funds_lost", "stolen"},
        std::pair{"bad_debt", "bad debt"}}) {
    double amount = 0;
    for (const Tree& measure : child(record, "measures"))
      amount += text(measure, "name") == name ? number(measure, "value") : 0;
    if (amount > 0) losses.emplace(amount, what);
  }
  record.update({{"currency", "USD"}, {"outages", outages}, {"costs", Tree::array()}});
  for (const auto& [amount, what] : losses)
    record["costs"].push_back({{"what", what}, {"amount", amount}});
}

void upgrade_record(Tree& record, Notes& notes) {
  const bool is_game_day = record.contains("game_day");
  add_new_key(record, "circumstances_of", "fault_seed");
  rename_value(record, "outcome");
  std::map<std::string, double> pushed;  // entries of the newest version of each configuration
  for_each_item(record, "injections", [&](Tree& injection) {
    upgrade_injection(injection, is_game_day);
    if (is_game_day || text(injection, "primitive") != "PRIMITIVE_CONFIG_PUSH") return;
    const double size = number(injection, "value");
    injection["is_reverted"] = size < std::exchange(pushed[text(injection, "target")], size);
  });
  for_each_item(record, "events", [](Tree& event) { rename_value(event, "kind"); });
  for_each_item(record, "verdicts", [](Tree& verdict) { add_new_key(verdict, "held", "met"); });
  for_each_item(record, "measures",
                [](Tree& measure) { measure["name"] = measure_name(text(measure, "name")); });
  if (is_game_day || record.contains("outages")) return;
  add_outages_and_costs(record);
  add_note(notes,
           "0.1 recorded neither the design nor the chain of causes, so reports do not show them");
}

void upgrade_search(Tree& report, Notes& notes) {
  add_new_key(report, "suspects", "candidates");
  add_new_key(report, "let_pass_s", "min_outage_s");
  add_new_key(report, "searched_size", "max_failures");
  for_each_item(report, "capabilities", [](Tree& capability) {
    for_each_item(capability, "sets", [](Tree& set) {
      add_new_key(set, "suspects", "failures");
      set["is_simulated"] = true;
    });
  });
  add_note(notes,
           "'at_s', 'onset_s' and 'runs_left_out' stay in the file, but no command shows them");
}

void upgrade_plan_json(Tree& plan, Notes& notes) {
  for_each_item(plan, "injections", [](Tree& injection) { upgrade_injection(injection, false); });
  for_each_item(plan, "unbound",
                [](Tree& unbound) { upgrade_injection(unbound["injection"], false); });
  add_note(notes,
           "a plan of 0.1 can be compared with its game day, but not started; make a new plan");
}

bool has_legacy_deployment(const Tree& plan) {
  return child(plan, "deployment").contains("blast_radius");
}

// Returns whether the result was of 0.1.
bool upgrade_message(Tree& result, Notes& notes) {
  if (!result.is_object() || result.contains(kFormatVersionKey)) return false;
  bool is_legacy = text(result, "version").starts_with("0.1.") && !result.contains("scenario_text");
  if (is_legacy && result.contains("fingerprint")) upgrade_record(result, notes);
  for_each_item(result, "points", [](Tree& point) {
    for_each_item(point, "expectations",
                  [](Tree& expectation) { add_new_key(expectation, "held", "met"); });
  });
  if (result.contains("suspects") && !result.contains("candidates")) {
    upgrade_search(result, notes);
    is_legacy = true;
  }
  if (has_legacy_deployment(result)) {
    upgrade_plan_json(result, notes);
    is_legacy = true;
  }
  for_each_item(result, "capabilities", [&](Tree& capability) {  // of a comparison
    for_each_item(capability, "measures", [&](Tree& measure) {
      is_legacy |= measure.contains("surprise") && !measure.contains("normalised_error");
      add_new_key(measure, "surprise", "normalised_error");
    });
  });
  if (is_legacy) result[kFormatVersionKey] = kFormatVersion;
  // `gameday show` and `calibrate` print several results in one object.
  for (Tree& part : result) {
    if (part.contains("scenario")) is_legacy |= upgrade_message(part, notes);
    rename_value(part, "state");
  }
  return is_legacy;
}

}  // namespace

bool is_legacy_plan_json(const std::string& json) {
  return has_legacy_deployment(parse_json(json));
}

Result<std::string> upgrade_result(const std::string& json, const std::string& name,
                                   Notes& notes) try {
  Tree tree = parse_json(json);
  bool is_legacy = false;
  for (std::size_t i = 0; i < (tree.is_array() ? tree.size() : 1); ++i) {
    Tree& result = tree.is_array() ? tree[i] : tree;
    const auto version =
        static_cast<std::uint64_t>(std::clamp(number(result, kFormatVersionKey), 0.0, 1e18));
    if (const Status known = check_format_version(version, name); !known) return known.error();
    is_legacy |= upgrade_message(result, notes);
  }
  return is_legacy ? tree.dump() + "\n" : json;
} catch (const Tree::exception&) {
  return malformed_error(name);
}

}  // namespace chokepoint::upgrade
