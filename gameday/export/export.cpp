#include "gameday/export/export.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <set>

#include "base/escape.h"
#include "gameday/export/objects.h"
#include "gameday/export/occurrences.h"
#include "gameday/export/target_names.h"
#include "scenarios/model/http_errors.h"
#include "scenarios/text/yaml.h"

namespace chokepoint::controller {
namespace {

Objects objects_of(ChaosTool tool, const Occurrences& occurrences, const v1::Scenario& scenario,
                   const TargetNames& names) {
  switch (tool) {
    case ChaosTool::chaos_mesh:
      return chaos_mesh_objects(occurrences, scenario, names);
    case ChaosTool::aws_fis:
      return aws_fis_objects(occurrences, scenario, names);
    case ChaosTool::istio:
      return istio_objects(occurrences, scenario, names);
  }
  return {};
}

std::string list_of(const char* title, const std::vector<std::string>& lines) {
  if (lines.empty()) return "";
  std::string text = fmt::format("#\n# {}\n", title);
  for (const std::string& line : lines) text += "# - " + escape_line(line) + "\n";
  return text;
}

// The style of Kubernetes manifests: only short lists are on one line, and "30s" has quotes.
Yaml object_yaml(const Object& object) {
  constexpr std::size_t kShortList = 60;
  if (object.is_string()) {
    const auto& text = object.get_ref<const std::string&>();
    return std::isalpha(static_cast<unsigned char>(text[0])) != 0 ? Yaml(text) : Yaml::quoted(text);
  }
  if (!object.is_structured()) return Yaml::literal(object.dump());
  Yaml yaml = object.is_object() ? Yaml::map() : Yaml::list();
  for (const auto& [key, value] : object.items()) {
    object.is_object() ? yaml.add(key, object_yaml(value)) : yaml.add(object_yaml(value));
  }
  const bool is_short = object.is_array() && object.dump().size() <= kShortList &&
                        std::ranges::none_of(object, &Object::is_structured);
  return yaml.style(is_short ? Yaml::Style::flow : Yaml::Style::block);
}

std::string text_of(const Objects& objects, const v1::RunRecord& record) {
  std::string name = record.scenario();
  if (!record.variant().empty()) name += ", " + record.variant();
  std::string text =
      fmt::format("# Faults of {}, as `chokepoint export` wrote them.\n", escape_line(name));
  for (const std::string& command : objects.start)
    text += fmt::format("# Start: {}\n", escape_line(command));
  text += fmt::format("# Stop early: {}\n", escape_line(objects.stop));
  text += list_of("What must be true:", objects.assumed);
  text += list_of("Left out:", objects.left_out);
  for (const Object& document : objects.documents) {
    text += (objects.documents.size() > 1 ? "---\n" : "") + object_yaml(document).lines();
  }
  return text;
}

}  // namespace

Result<Exported> export_faults(const v1::RunRecord& record, const v1::Scenario& scenario,
                               const ExportOptions& options) {
  const Result<TargetNames> names = TargetNames::make(scenario, options);
  if (!names) return names.error();
  Occurrences occurrences = occurrences_of(record, scenario);
  std::set<std::string> unexported;
  std::erase_if(occurrences, [&](const Occurrence& one) {
    const auto fault = scenario.faults().find(one.fault);
    if (fault == scenario.faults().end()) return false;
    const std::string what =
        fault->second.has_packet_loss() ? "a loss of packets" : fault->second.with();
    if (what.empty()) return false;
    unexported.insert(
        fmt::format("{}: {} is not exported; `gameday run` plays it", one.fault, what));
    return true;
  });
  Objects objects = objects_of(options.tool, occurrences, scenario, *names);
  objects.left_out.insert(objects.left_out.end(), unexported.begin(), unexported.end());
  for (const Occurrence& one : occurrences) {
    const auto fault = scenario.faults().find(one.fault);
    if (fault == scenario.faults().end()) continue;
    if (fault->second.gray()) {
      objects.assume(
          fmt::format("Health checks do not see {}: no tool hides a fault from them.", one.fault));
    }
    if (describes_http_errors(fault->second)) {
      objects.assume(fmt::format(
          "The errors of {} lack its status, header and body; `gameday run` plays those.",
          one.fault));
    }
    if (fault->second.frozen()) {
      objects.assume(
          fmt::format("A cut stands for the freeze of {}: no tool stops a process.", one.fault));
    }
    if (fault->second.fades_over() > 0 || fault->second.spreads_over() > 0) {
      objects.assume(fmt::format(
          "{} may have its full strength all the time: no tool spreads or fades it.", one.fault));
    }
  }
  Exported exported{.left_out = objects.left_out};
  if (!objects.documents.empty()) exported.text = text_of(objects, record);
  return exported;
}

}  // namespace chokepoint::controller
