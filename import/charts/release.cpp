#include "import/charts/release.h"

#include <re2/re2.h>

#include <algorithm>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/result.h"
#include "import/charts/part.h"
#include "import/files/records.h"

namespace chokepoint {
std::string_view known_charts();  // embedded
}

namespace chokepoint::import::charts {
namespace {

const Json& chart_table() {
  static const Json kTable = [] {
    Json table;
    std::istringstream input{std::string(known_charts())};
    const Status read = read_records(input, [&](Record one) { table = std::move(one.value); });
    CHOKEPOINT_ASSERT(static_cast<bool>(read), "the embedded table is valid YAML");
    return table;
  }();
  return kTable;
}

// Many charts evaluate their values as templates. A name without a namespace means the same one.
void fill_release_name(Json& value, const std::string& name) {
  static const RE2 kName(R"(\{\{-?\s*\$?\.Release\.Name\s*-?\}\})");
  static const RE2 kSpace(
      R"(\.\{\{-?\s*\$?\.Release\.Namespace\s*-?\}\}(\.svc(\.cluster\.local)?)?)");
  if (value.is_structured()) {
    for (Json& child : value) fill_release_name(child, name);
  } else if (value.is_string()) {
    auto& written = value.get_ref<std::string&>();
    RE2::GlobalReplace(&written, kName, name);
    RE2::GlobalReplace(&written, kSpace, "");
  }
}

}  // namespace

const Json* row_of(const Release& release) {
  for (const Json& row : at(chart_table(), "charts")) {
    const auto is_it = [&](const Json& name) { return text(name) == release.chart; };
    if (std::ranges::any_of(at(row, "names"), is_it) &&
        release.address.contains(text(at(row, "from")))) {
      return &row;
    }
  }
  return nullptr;
}

bool is_known_chart(const Release& release) {
  return is_app_template(release) || row_of(release) != nullptr;
}

std::vector<StatedObject> objects_of(Release release) {
  fill_release_name(release.values, release.name);
  ObjectList objects;
  if (is_app_template(release)) {
    read_app_template(release, objects);
  } else {
    read_conventional(release, objects);
  }
  return std::move(objects).take();
}

void merge_values(Json& base, const Json& other) {
  if (!other.is_object()) return;
  if (!base.is_object()) base = Json::object();
  for (const auto& [key, value] : other.items()) {
    if (value.is_null()) {
      base.erase(key);
    } else if (value.is_object()) {
      merge_values(base[key], value);
    } else {
      base[key] = value;
    }
  }
}

Keys split_at_dots(const std::string& path) {
  Keys keys;
  std::istringstream stream(path);
  for (std::string key; std::getline(stream, key, '.');) keys.push_back(key);
  return keys;
}

const Json& value_at(const Json& values, const Keys& keys) {
  const Json* value = &values;
  for (const std::string& key : keys) value = &at(*value, key);
  return *value;
}

}  // namespace chokepoint::import::charts
