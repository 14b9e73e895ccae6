#include "import/cloud/lines.h"

#include <algorithm>
#include <utility>

#include "base/split.h"
#include "import/cloud/pattern.h"

namespace chokepoint::import::cloud {
namespace {

constexpr std::size_t kMostFactLines = 3;

// The first line of each setting comes before the further lines of any.
Lines interleaved(const std::vector<Lines>& settings) {
  Lines lines;
  for (const Lines& one : settings) {
    if (!one.empty()) append_lines(lines, {one.front()});
  }
  for (const Lines& one : settings) append_lines(lines, one);
  return lines;
}

Lines zone_lines(const ResourceGraph& graph, const Node& node) {
  const Kind& kind = node.kind;
  std::vector<Lines> settings;
  for (const Id id : node.members) {
    Lines lines = field_lines(graph[id], kind.get("zones"));
    if (lines.empty() && node.is_in_zones) lines = field_lines(graph[id], pattern("subnet_ids"));
    if (lines.empty()) lines = field_lines(graph[id], kind.get("zones_else"));
    if (!lines.empty() && settings.size() < kMostFactLines) settings.push_back(std::move(lines));
  }
  settings.push_back(condition_lines(graph[node.members.front()], kind.condition_of("scope")));
  for (const Id id : node.parts) {
    if (settings.size() > 2 * kMostFactLines) break;
    for (const std::string_view key : {"regional_if", "zonal_if"}) {
      if (Lines lines = condition_lines(graph[id], kind.get(key)); !lines.empty())
        settings.push_back(std::move(lines));
    }
  }
  Lines lines = interleaved(settings);
  if (lines.empty() && !node.hosts.empty()) return node.hosts.front()->component.fields["in"].lines;
  // The subnets of a group say nothing about the zone of one server.
  if (kind.scope() == Scope::zones) {
    for (const Id id : node.parts) {
      if (lines.empty()) lines = field_lines(graph[id], pattern("subnet_ids"));
    }
  }
  return lines;
}

// What gives it a standby, or what leaves it without one.
Lines standby_lines(const ResourceGraph& graph, const Node& node) {
  const Kind& kind = node.kind;
  const Resource& first = graph[node.members.front()];
  std::vector<Lines> settings;
  if (!kind["instances"].empty() && !kind.get("standby").empty()) {
    for (const Id id : graph.follow(node.members, kind["instances"]).ids)
      settings.push_back(graph[id].count_lines.empty() ? object_lines(graph[id])
                                                       : graph[id].count_lines);
    return settings.empty() ? object_lines(first) : interleaved(settings);
  }
  settings.push_back(condition_lines(first, kind.condition_of("standby")));
  if (!kind.get("standby").empty()) return settings.front();
  for (const Json& special : kind["cases"]) {
    const std::string condition = text(at(special, "when"));
    if (!text(at(special, "standby")).empty() && !first.satisfies(condition))
      settings.push_back(condition_lines(first, condition));
  }
  const std::string_view defaults = documented_defaults(first, kind["standby_defaults"]);
  for (const std::string_view setting : split(defaults, " ")) {
    const std::string field = field_name(setting.substr(0, setting.find('=')));
    settings.push_back(first.satisfies(field) ? field_lines(first, field)
                                              : default_lines(first, setting));
  }
  return interleaved(settings);
}

}  // namespace

void append_lines(Lines& lines, const Lines& more) {
  for (const Line& line : more) {
    if (lines.size() < kMostFactLines && !std::ranges::contains(lines, line)) lines.push_back(line);
  }
}

Lines object_lines(const Resource& resource) {
  if (resource.origin.line == 0) return {};
  return {{.file = resource.origin.file, .line = resource.origin.line}};
}

Lines field_lines(const Resource& resource, std::string_view fields) {
  for (const std::string_view field : split(fields, "|")) {
    for (const Attribute& attribute : resource.attributes) {
      if (matches(field, attribute.field)) return attribute.lines;
    }
  }
  return {};
}

Lines condition_lines(const Resource& resource, std::string_view condition) {
  std::vector<Lines> settings;
  const bool holds = resource.satisfies(condition);
  for (const std::string_view term : split(condition, " ")) {
    const std::string_view plain = term.substr(term.starts_with('!') ? 1 : 0);
    const std::size_t equals = std::min(plain.find('='), plain.size());
    for (const std::string_view field : split(plain.substr(0, equals), "|")) {
      // Of several fields, only those that make the condition hold decide it.
      const bool is_idle = holds && plain == term &&
                           !resource.satisfies(std::string(field).append(plain.substr(equals)));
      if (!is_idle) settings.push_back(field_lines(resource, field));
    }
  }
  return interleaved(settings);
}

std::string_view documented_defaults(const Resource& resource, const Json& by_format) {
  const bool is_template = resource.origin.type.starts_with("cloudformation/");
  const Json& entry = at(by_format, is_template ? "cloudformation" : "terraform");
  if (!entry.is_string() || resource.is_data || (!is_template && resource.root.empty())) return {};
  return entry.get_ref<const std::string&>();
}

Lines default_lines(const Resource& resource, std::string_view setting) {
  const std::size_t equals = setting.find('=');
  const std::string name(setting.substr(0, equals));
  const std::string value(equals == std::string_view::npos ? "" : setting.substr(equals + 1));
  const auto unset = std::ranges::find(resource.unset, field_name(name), &Attribute::field);
  if (unset != resource.unset.end()) {
    Lines lines = unset->lines;
    if (lines.front().is_default) lines.front().value = value;
    return lines;
  }
  Lines lines = object_lines(resource);
  // A state hides what its source omits, and a module has other inputs than its resources.
  const bool is_source =
      !resource.root.empty() || resource.origin.type.starts_with("cloudformation/");
  if (lines.empty() || !is_source || resource.is_in_download || resource.is_data) return lines;
  Line& line = lines.front();
  line.setting = name;
  line.value = value;
  line.is_default = true;
  // A dotted name is that of a setting in a nested block.
  if (!value.empty() && !name.contains('.') && resource.insertion.format != Slot::Format::none) {
    line.slot = resource.insertion;
    line.slot.keys.push_back(name);
  }
  return lines;
}

Lines reference_lines(const Lines& attribute) {
  if (attribute.empty()) return {};
  const Line& line = attribute.back();
  return {{.file = line.file,
           .line = line.line,
           .setting = line.is_default ? "" : line.setting,
           .meaning = line.meaning}};
}

Lines meaning(Lines lines, std::string text) {
  if (!lines.empty()) lines.front().meaning = std::move(text);
  return lines;
}

void add_place_lines(const ResourceGraph& graph, Node& node) {
  Fields& fields = node.component.fields;
  if (!fields.contains("in")) return;
  const Resource& first = graph[node.members.front()];
  const auto or_object = [&](const Lines& lines) {
    return lines.empty() ? object_lines(first) : lines;
  };
  const Lines zones =
      node.is_in_zones ? or_object(zone_lines(graph, node)) : zone_lines(graph, node);
  fields["in"].lines = zones;
  if (fields.contains("one_place")) fields["one_place"].lines = zones;
  if (fields.contains("quorum"))
    fields["quorum"].lines = or_object(condition_lines(first, node.kind.condition_of("fields")));
  if (fields.contains("standby")) {
    fields["standby"].lines = or_object(standby_lines(graph, node));
  } else if (Lines lines = standby_lines(graph, node); !lines.empty()) {
    node.component.omitted["standby"] = std::move(lines);
  }
  if (fields.contains("replicas")) {
    // A balancer has a node in each of its zones.
    Lines& lines = fields["replicas"].lines;
    if (lines.empty() && node.is_in_zones)
      lines = node.kind.role() == Role::front ? zones : object_lines(first);
  } else if (node.kind.role() == Role::nat && node.is_in_zones && !node.kind.is("endpoint")) {
    node.component.omitted["replicas"] = or_object(first.count_lines);
  }
}

}  // namespace chokepoint::import::cloud
