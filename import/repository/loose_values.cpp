#include "import/repository/loose_values.h"

#include <algorithm>
#include <string>
#include <utility>

#include "import/changes/listing.h"
#include "import/terraform/roots.h"

namespace chokepoint::import::repository {
namespace {

// Null unless the file has one mapping.
const Json& mapping_of(Tree& tree, const Path& file) {
  static const Json kNothing;
  const Result<std::vector<Record>>& documents = tree.documents(file);
  const bool is_one = documents && documents->size() == 1 && documents->front().value.is_object();
  return is_one ? documents->front().value : kNothing;
}

// The keys at the top of the chart's values.
std::set<std::string> keys_of_chart(Tree& tree, const Path& folder) {
  std::set<std::string> keys;
  for (const auto& [key, value] : mapping_of(tree, folder / "values.yaml").items())
    keys.insert(key);
  for (const Json& one : at(mapping_of(tree, folder / "Chart.yaml"), "dependencies"))
    keys.insert(text(at(one, one.contains("alias") ? "alias" : "name")));
  return keys;
}

bool has_most_keys(const std::set<std::string>& chart, const Json& values) {
  const auto is_known = [&](const auto& member) { return chart.contains(member.key()); };
  return 2 * std::ranges::count_if(values.items(), is_known) > std::ssize(values);
}

}  // namespace

void list_loose_values(Tree& tree, const std::vector<Path>& all, const SortedFiles& sorted,
                       const std::set<Path>& used, changes::Revision& revision) {
  const auto is_used = [&](Path path) {
    for (; path.has_relative_path(); path = path.parent_path()) {
      if (used.contains(path)) return true;
    }
    return false;
  };
  const auto is_rehearsal = [&](const Path& file) {
    const Environment environment = environment_of_variant(tree.relative(file));
    if (!environment.is_clear || environment.stage >= Stage::unspecified) return false;
    changes::list_values({tree.relative(file), tree.shown(file)}, {}, revision);
    return true;
  };
  for (const Path& file : all) {
    if (terraform::is_variable_file(file) && !is_used(file) && !is_rehearsal(file))
      changes::list_variable_file({tree.relative(file), tree.shown(file)}, revision);
  }
  std::vector<std::set<std::string>> charts;
  for (const Path& folder : sorted.charts) charts.push_back(keys_of_chart(tree, folder));
  for (const Path& file : sorted.settings) {
    const bool is_named = file.stem().string().contains("values");
    if (is_used(file) || (!is_named && charts.empty())) continue;
    const Json& values = mapping_of(tree, file);
    const auto takes_it = [&](const auto& chart) { return has_most_keys(chart, values); };
    if (!values.is_null() && (is_named || std::ranges::any_of(charts, takes_it)) &&
        !is_rehearsal(file))
      changes::list_values({tree.relative(file), tree.shown(file)}, values, revision);
  }
}

}  // namespace chokepoint::import::repository
