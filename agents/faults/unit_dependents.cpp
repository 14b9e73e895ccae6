#include "agents/faults/unit_dependents.h"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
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

std::set<std::string> direct_dependents(UnitProperties& properties) {
  std::set<std::string> units;
  for (const char* name :
       {"RequiredBy", "RequisiteOf", "BoundBy", "ConsistsOf", "PropagatesStopTo"}) {
    std::istringstream words(properties[name]);
    // systemctl quotes names that contain a backslash.
    for (std::string unit; words >> std::quoted(unit);) units.insert(unit);
  }
  return units;
}

bool contains_this_process(const std::string& cgroup) {
  std::ifstream groups("/proc/self/cgroup");
  for (std::string line; !cgroup.empty() && std::getline(groups, line);) {
    if ((line + "/").find(":" + cgroup + "/") != std::string::npos) return true;
  }
  return false;
}

}  // namespace

Result<std::vector<std::string>> active_dependents(const std::string& unit) {
  std::vector<std::string> reached = {unit};
  std::vector<std::string> active;
  for (std::size_t next = 0; next < reached.size(); ++next) {
    Result<UnitProperties> shown = unit_properties(reached[next]);
    if (!shown) return shown.error();
    UnitProperties& properties = *shown;
    // A stop also passes through units that do not run.
    for (const std::string& dependent : direct_dependents(properties)) {
      if (std::ranges::find(reached, dependent) == reached.end()) reached.push_back(dependent);
    }
    if (next == 0) continue;
    const auto refuse = [&](Code code, const char* reason, const char* hint) {
      return Error{.code = code,
                   .message = fmt::format("stopping {} would also stop {}, which {}", unit,
                                          reached[next], reason),
                   .hint = fmt::format("{}; nothing was changed", hint)};
    };
    const std::string& state = properties["ActiveState"];
    if (state == "activating") return refuse(Code::conflict, "is starting", "try again later");
    if (state != "active" && state != "reloading") continue;
    if (properties["CanStart"] == "no" || properties["Transient"] == "yes") {
      return refuse(Code::denied, "cannot be started again", "use process_pause");
    }
    if (contains_this_process(properties["ControlGroup"])) {
      return refuse(Code::denied, "runs this agent", "use process_pause");
    }
    active.push_back(reached[next]);
  }
  return active;
}

}  // namespace chokepoint::agents
