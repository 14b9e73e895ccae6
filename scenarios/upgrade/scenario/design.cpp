#include "scenarios/upgrade/scenario/design.h"

#include <cmath>

#include "scenarios/upgrade/scenario/sections.h"

namespace chokepoint::upgrade {

const Tree& Design::component(const std::string& name) const {
  return child(child(old, "components"), name);
}

std::string Design::kind(const std::string& name) const {
  for (const auto& [key, value] : entries(child(old, "components"), name)) {
    if (key != "standby" && key != "health_check" && key != "needs" && key != "price") return key;
  }
  return "";
}

const Tree& Design::settings(const std::string& name) const {
  return child(component(name), kind(name));
}

std::string Design::fresh_name(std::string wanted) const {
  for (const char* section :
       {"places", "components", "capabilities", "users", "faults", "operators"}) {
    for (const auto& [name, value] : entries(old, section)) {
      if (name.substr(0, name.find('/')) == wanted) return fresh_name(wanted + "-2");
    }
  }
  return wanted;
}

std::string Design::member_name(const std::string& owner, const std::string& member) const {
  const bool is_itself =
      text(child(child(settings(owner), "providers"), member), "component") == member;
  return component(member).is_null() || is_itself ? member : fresh_name(member + "-member");
}

std::string Design::gate_name(const std::string& owner, const std::string& gate) const {
  const Tree& gated = settings(owner);
  bool is_last = child(gated, "gates").contains(gate);
  for (const auto& [name, other] : entries(gated, "gates")) is_last &= text(other, "after") != gate;
  return is_last ? owner : fresh_name(owner + "-" + gate);
}

std::string Design::first_stage(const std::string& name) const {
  for (const auto& [gate, fields] : entries(settings(name), "gates")) {
    if (!fields.contains("after")) return gate_name(name, gate);
  }
  return name;
}

std::string Design::add_observer(const std::string& wanted, const std::string& target,
                                 const Tree& need) {
  std::string name = fresh_name(wanted);
  const Tree observer = {{"called", "false"}, {"replicas", "1"}, {"needs", {{target, need}}}};
  Tree& entry = added["components"][name];
  if (!entry.is_null() && entry != observer) return add_observer(name + "-2", target, need);
  entry = observer;
  note("components." + name,
       "added; it passes on the state of '" + target + "' without calling it");
  return name;
}

void Design::note(const std::string& path, const std::string& message) {
  add_note(notes_, path + ": " + message);
}

double mean_duration(const Tree& tree, const std::string& key, double fallback) {
  const Tree& law = child(tree, key);
  if (!law.is_object()) return number(tree, key, fallback);
  if (law.contains("mean")) return number(law, "mean");
  if (law.contains("from")) return (number(law, "from") + number(law, "to")) / 2;
  constexpr double kNormalP95 = 1.6448536269514722;
  const double sigma = std::log(number(law, "p95") / number(law, "median")) / kNormalP95;
  return number(law, "median") * std::exp(sigma * sigma / 2);
}

Tree convert_design(const Tree& legacy, Notes& notes) {
  Design design(legacy, notes);
  Tree out;
  copy(legacy, out, {"scenario", "about", "start", "horizon"});
  if (legacy.contains("traffic")) {
    design.note("traffic",
                "dropped; the simulator chooses its steps, and `run --exact` replaces 'discrete'");
  }
  for (const auto& [name, place] : entries(legacy, "places")) {
    Tree& converted = out["places"][name] = Tree::object();
    copy(place, converted, {"racks", "cooling"});
    copy(child(place, "uplink"), converted, {"latency", "bandwidth"});
  }
  const CallGraph calls(design);
  for (const auto& [name, component] : entries(legacy, "components")) {
    out["components"].update(convert_component(design, calls, name));
  }
  for (const auto& [name, capability] : entries(legacy, "capabilities")) {
    out["capabilities"][name] = convert_capability(design, calls, name, capability);
  }
  for (const auto& [name, users] : entries(legacy, "users")) {
    copy(users, out["users"][name],
         {"rate", "uses", "demand", "patience", "retry>retries", "elsewhere"});
    if (users.contains("retry")) out["users"][name]["retries"]["sticky"] = "0%";
  }
  for (const auto& [name, fault] : entries(legacy, "faults")) {
    out["faults"][name] = convert_fault(design, name, fault);
  }
  for (const auto& [name, team] : entries(legacy, "operators")) {
    out["teams"][name] = convert_team(design, name, team);
  }
  for (const auto& [name, expectation] : entries(legacy, "expect")) {
    Tree converted = convert_expectation(design, name, expectation);
    if (!converted.is_null()) out["expect"][name] = std::move(converted);
  }
  for (const auto& [section, additions] : design.added.items()) out[section].update(additions);
  return out;
}

}  // namespace chokepoint::upgrade
