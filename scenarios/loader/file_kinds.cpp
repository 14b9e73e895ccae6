#include "scenarios/loader/file_kinds.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <optional>
#include <sstream>
#include <vector>

#include "chokepoint/v1/accepted.pb.h"
#include "chokepoint/v1/agent.pb.h"
#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/bundle.pb.h"
#include "chokepoint/v1/controller.pb.h"
#include "chokepoint/v1/deployment.pb.h"
#include "chokepoint/v1/game_day.pb.h"
#include "chokepoint/v1/sweep.pb.h"
#include "scenarios/loader/path.h"
#include "scenarios/loader/rules.h"
#include "scenarios/loader/spell_out.h"
#include "scenarios/model/nearest.h"
#include "scenarios/text/yaml.h"

namespace chokepoint {
namespace {

// Each known key counts once, and the key that names the file counts three times.
int fit_of(const FileKind& kind, const Node& root) {
  int fit = 0;
  for (const Entry& entry : root.entries) {
    if (rules_of(kind.type).find(entry.key) == nullptr) continue;
    fit += entry.key == kind.name && entry.value->kind == Node::Kind::scalar ? 3 : 1;
  }
  return fit;
}

// What stands before the colon of the first line with content. Absent if there is no such line.
std::optional<std::string> first_key_in(std::string_view text) {
  std::istringstream lines{std::string(text.substr(text.starts_with("\xEF\xBB\xBF") ? 3 : 0))};
  for (std::string line; std::getline(lines, line);) {
    line.erase(0, line.find_first_not_of(" \t\r"));
    if (!line.empty() && !line.starts_with('#') && !line.starts_with("---"))
      return line.substr(0, line.find(':'));
  }
  return std::nullopt;
}

}  // namespace

std::span<const FileKind> file_kinds() {
  using Id = FileKind::Id;
  static const std::array<FileKind, 10> kKinds = {{
      {Id::scenario, "scenario", "scenario", v1::Scenario::descriptor()},
      {Id::deployment, "deployment", "deployment", v1::Deployment::descriptor()},
      {Id::agent, "agent", "configuration of an agent", v1::AgentConfig::descriptor()},
      {Id::controller, "controller", "configuration of a controller",
       v1::ControllerConfig::descriptor()},
      {Id::sweep, "sweep", "sweep", v1::Sweep::descriptor()},
      {Id::bundle, "bundle", "bundle", v1::Bundle::descriptor()},
      {Id::primitive_fault, "primitive_fault", "primitive fault", v1::PrimitiveFault::descriptor()},
      {Id::bad_days, "bad_days", "list of bad days", v1::BadDays::descriptor()},
      {Id::baseline, "baseline", "accepted baseline", v1::AcceptedBaseline::descriptor()},
      {Id::plan, "plan", "plan", v1::GameDayPlan::descriptor()},
  }};
  return kKinds;
}

Result<const FileKind*> file_kind_named(std::string_view name) {
  std::vector<std::string> names;
  for (const FileKind& kind : file_kinds()) {
    if (kind.name == name) return &kind;
    names.emplace_back(kind.name);
  }
  return Error{.code = Code::not_found,
               .message = fmt::format("unknown kind of file '{}'", name),
               .hint = hint_for_unknown(name, names, "there are")};
}

const FileKind& detect_file_kind(std::string_view text) {
  const FileKind* best = &file_kinds().front();
  const Source source("", text, 0);
  Problems ignored;
  const NodePtr root = parse_document(source, ignored);
  if (root == nullptr) return *best;
  // One known key can be chance, unless it is the only one, as in a file of guards.
  int best_fit = std::max(root->entries.size() == 1 ? 0 : 1, fit_of(*best, *root));
  for (const FileKind& kind : file_kinds()) {
    // A plan shares many keys with scenarios and records, but only it has this one.
    if (kind.id == FileKind::Id::plan) return root->find("plan_sha256") != nullptr ? kind : *best;
    if (const int fit = fit_of(kind, *root); fit > best_fit) {
      best = &kind;
      best_fit = fit;
    }
  }
  return *best;
}

bool is_meant_as_scenario(std::string_view text) {
  const std::optional<std::string> first = first_key_in(text);
  if (!first) return true;
  const auto is_known = [](std::string_view key) {
    return rules_of(v1::Scenario::descriptor()).find(key) != nullptr;
  };
  const Source source("", text, 0);
  Problems ignored;
  const NodePtr root = parse_document(source, ignored);
  if (root == nullptr) {
    return *first == "scenario" || *first == "components" ||
           (is_known(*first) && text.contains("\nscenario:"));
  }
  if (detect_file_kind(text).id != FileKind::Id::scenario) return false;
  if (*first == "scenario") return true;  // results name theirs too, but in JSON
  const auto known =
      std::ranges::count_if(root->entries, [&](const Entry& entry) { return is_known(entry.key); });
  return (root->find("scenario") != nullptr || root->find("components") != nullptr) &&
         2 * known >= std::ssize(root->entries);
}

std::string written_value(std::string_view text, const std::string& name, const FileKind& kind,
                          std::string_view path) {
  const Source source(name, text, 0);
  Problems ignored;
  const NodePtr root = parse_document(source, ignored);
  if (root == nullptr || root->kind != Node::Kind::map) return "";
  Path steps;
  std::istringstream words{std::string(path)};
  for (std::string step; std::getline(words, step, '.');) steps.steps.push_back(step);
  const NodePtr tree = spelt_out(root, kind.type);
  const Located located = locate(*tree, steps);
  if (located.value == nullptr) return "";
  return fmt::format("{} ({}:{})", Yaml::of(*located.value).line(), name,
                     source.span(located.key.offset, 1).line);
}

}  // namespace chokepoint
