#pragma once
// Objects of one chaos tool, before they are written as YAML.

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "gameday/export/occurrences.h"
#include "gameday/export/target_names.h"

namespace chokepoint::controller {

using Object = nlohmann::ordered_json;

struct Objects {
  std::vector<Object> documents = {};
  std::vector<std::string> start = {};    // commands
  std::string stop = {};                  // command that ends them early
  std::vector<std::string> assumed = {};  // what must be true; each once
  std::vector<std::string> left_out = {};

  void assume(std::string sentence);
  void leave_out(const Occurrence& occurrence, const Error& reason);
};

using Occurrences = std::vector<Occurrence>;

inline constexpr const char* kUseChaosMesh = "use --as chaos-mesh";

// Why a tool cannot make a fault, and what to do instead.
Error cannot(std::string why, std::string instead);

// What no chaos tool can make; Ok for everything else.
Status check_any_tool(const Occurrence& occurrence, const v1::Scenario& scenario);

Objects chaos_mesh_objects(const Occurrences& occurrences, const v1::Scenario& scenario,
                           const TargetNames& names);
Objects aws_fis_objects(const Occurrences& occurrences, const v1::Scenario& scenario,
                        const TargetNames& names);
Objects istio_objects(const Occurrences& occurrences, const v1::Scenario& scenario,
                      const TargetNames& names);

// "90s", "45m", "200ms": a whole number with the largest unit that fits.
std::string whole_duration(double seconds);

// "down: eu/zone-a", or "down: 60% of web".
std::string words_of(const Occurrence& occurrence);

// Components that send requests to this one, sorted; `users` is true if capabilities need it
// directly. A choice without machines sends none: its own callers count instead.
struct Callers {
  std::vector<std::string> components = {};
  bool users = false;
};
Callers callers_of(const std::string& component, const v1::Scenario& scenario);

// The place and the places in it that have racks, sorted.
std::vector<std::string> zones_in(const std::string& place, const v1::Scenario& scenario);

// Components that run the software and get requests, or the component itself.
std::vector<std::string> components_of(const Named& named, const v1::Scenario& scenario);

// It runs elsewhere: it has no pods and instances of ours.
bool is_external(const std::string& component, const v1::Scenario& scenario);

}  // namespace chokepoint::controller
