#include "cli/render/library.h"

#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>

#include "cli/render/table.h"
#include "scenarios/model/result_kinds.h"

namespace chokepoint::cli {
namespace {

nlohmann::ordered_json library_entry(const LibraryScenario& scenario) {
  return {{"name", scenario.name},
          {"full_name", scenario.full_name},
          {"kind", scenario.kind},
          {"file", scenario.file},
          {"summary", scenario.summary}};
}

}  // namespace

std::string library_text(const std::vector<LibraryScenario>& scenarios, Colour colour) {
  Table table({Align::left, Align::left, Align::left});
  std::string_view kind;
  for (const LibraryScenario& scenario : scenarios) {
    const bool is_first = std::exchange(kind, scenario.kind) != scenario.kind;
    table.add({{is_first ? std::string(kind) + "s" : "", Tone::dim},
               {std::string(scenario.name), Tone::strong},
               {std::string(scenario.summary)}});
  }
  return table.text(colour) +
         "\nCommands take a name in place of a file: chokepoint run may-2026\n"
         "To change one, copy it: chokepoint library may-2026 --out mine.yaml\n"
         "Its lists bad-days and design-review fit any design: chokepoint compare shop --against "
         "bad-days\n";
}

std::string library_json(const std::vector<LibraryScenario>& scenarios) {
  nlohmann::ordered_json all = {{kKindKey, kLibraryKind}};
  for (const LibraryScenario& scenario : scenarios) {
    all["scenarios"].push_back(library_entry(scenario));
  }
  return all.dump() + "\n";
}

std::string library_scenario_json(const LibraryScenario& scenario) {
  nlohmann::ordered_json entry = library_entry(scenario);
  entry["text"] = scenario.text;
  return entry.dump() + "\n";
}

}  // namespace chokepoint::cli
