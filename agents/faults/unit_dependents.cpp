#include "agents/faults/unit_dependents.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <initializer_list>
#include <iomanip>
#include <map>
#include <set>
#include <sstream>

#include "agents/system/output.h"

namespace chokepoint::agents {
namespace {

using UnitProperties = std::map<std::string, std::string>;

Result<UnitProperties> unit_properties(const std::string& unit) {
  const Result<std::string> shown = output_of({"/usr/bin/systemctl", "show", "--", unit});
  if (!shown) return shown.error();
  UnitProperties properties;
  std::istringstream lines(*shown);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t equals = line.find('=');
    properties.emplace(line.substr(0, equals), line.substr(equals + 1));
  }
  return properties;
}

std::set<std::string> units_in(UnitProperties& properties,
                               std::initializer_list<const char*> names) {
  std::set<std::string> units;
  for (const char* name : names) {
    std::istringstream words(properties[name]);
    // systemctl quotes names that contain a backslash.
    for (std::string unit; words >> std::quoted(unit);) units.insert(unit);
  }
  return units;
}

bool contains_this_process(const std::string& cgroup) {
  std::ifstream groups("/proc/self/cgroup");
  for (std::string line; !cgroup.empty() && std::getline(groups, line);) {
    if ((line + "/").contains(":" + cgroup + "/")) return true;
  }
  return false;
}

}  // namespace

Result<RelatedUnits> active_dependents(const std::string& unit) {
  std::vector<std::string> reached = {unit};
  std::set<std::string> triggers;
  RelatedUnits active;
  for (std::size_t next = 0; next < reached.size(); ++next) {
    Result<UnitProperties> shown = unit_properties(reached[next]);
    if (!shown) return shown.error();
    UnitProperties& properties = *shown;
    const std::string& state = properties["ActiveState"];
    const bool is_active = state == "active" || state == "reloading";
    // Nothing stops a trigger that does not run.
    if (!is_active && triggers.contains(reached[next])) continue;
    // A stop also passes through units that do not run.
    std::set<std::string> related = units_in(
        properties, {"RequiredBy", "RequisiteOf", "BoundBy", "ConsistsOf", "PropagatesStopTo"});
    for (const std::string& trigger : units_in(properties, {"TriggeredBy"})) {
      triggers.insert(trigger);
      related.insert(trigger);
    }
    for (const std::string& dependent : related) {
      if (std::ranges::find(reached, dependent) == reached.end()) reached.push_back(dependent);
    }
    if (next == 0) continue;
    const auto refuse = [&](Code code, const char* reason, const char* hint) {
      return Error{.code = code,
                   .message = fmt::format("stopping {} would also stop {}, which {}", unit,
                                          reached[next], reason),
                   .hint = fmt::format("{}; nothing was changed", hint)};
    };
    if (state == "activating") return refuse(Code::conflict, "is starting", "try again later");
    if (!is_active) continue;
    if (properties["CanStart"] == "no" || properties["Transient"] == "yes") {
      return refuse(Code::denied, "cannot be started again", "use process_pause");
    }
    if (contains_this_process(properties["ControlGroup"])) {
      return refuse(Code::denied, "runs this agent", "use process_pause");
    }
    const bool is_trigger = triggers.contains(reached[next]);
    if (is_trigger && properties["CanStop"] == "no") {
      return refuse(Code::denied, "refuses to be stopped", "use process_pause");
    }
    (is_trigger ? active.triggers : active.dependents).push_back(reached[next]);
  }
  return active;
}

}  // namespace chokepoint::agents
