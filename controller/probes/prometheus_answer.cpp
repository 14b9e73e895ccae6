#include "controller/probes/prometheus_answer.h"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <string>

#include "controller/probes/one_line.h"

namespace chokepoint::controller {
namespace {

using Json = nlohmann::json;

Error unreadable(std::string why) { return {.code = Code::unavailable, .message = std::move(why)}; }

// Null when there is none.
const Json* member(const Json& object, const char* name) {
  if (!object.is_object()) return nullptr;
  const auto found = object.find(name);
  return found == object.end() ? nullptr : &*found;
}

std::string text_in(const Json& object, const char* name) {
  const Json* const text = member(object, name);
  return text != nullptr && text->is_string() ? text->get<std::string>() : "";
}

// A pair of an instant and a number as text.
Result<double> value_of(const Json* sample) {
  if (sample == nullptr || !sample->is_array() || sample->size() != 2 ||
      !(*sample)[1].is_string()) {
    return unreadable("the answer is not one of Prometheus");
  }
  const auto& written = (*sample)[1].get_ref<const std::string&>();
  std::string_view text = written;
  if (text.starts_with('+')) text.remove_prefix(1);
  double value = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), value);
  if (read.ec != std::errc() || read.ptr != text.data() + text.size() || text.empty()) {
    return unreadable("'" + one_line(written) + "' is no value");
  }
  return value;
}

std::string labels_of(const Json* metric) {
  constexpr std::size_t kLongestLabels = 120;
  if (metric == nullptr || !metric->is_object()) return "";
  std::string labels;
  for (const auto& [name, value] : metric->items()) {
    if (name == "__name__" || !value.is_string()) continue;
    labels += (labels.empty() ? "" : ", ") + name + "=\"" + value.get<std::string>() + "\"";
  }
  return labels.empty() ? "" : "{" + one_line(labels, kLongestLabels) + "}";
}

// Prometheus and Thanos warn when a store did not answer or series were dropped. Versions before 3
// also put hints on style there.
std::string first_warning(const Json& answer) {
  const Json* const warnings = member(answer, "warnings");
  if (warnings == nullptr || !warnings->is_array()) return "";
  for (const Json& warning : *warnings) {
    if (!warning.is_string()) continue;
    const auto& text = warning.get_ref<const std::string&>();
    if (!text.empty() && !text.starts_with("PromQL info:")) return text;
  }
  return "";
}

}  // namespace

Result<std::vector<SeriesValue>> series_values(std::string_view json) {
  const Json answer = Json::parse(json, nullptr, false);
  const std::string status = text_in(answer, "status");
  if (status == "error")
    return unreadable("prometheus says: " + one_line(text_in(answer, "error")));
  const Json* const data = member(answer, "data");
  const Json* const result = data == nullptr ? nullptr : member(*data, "result");
  if (status != "success" || result == nullptr || !result->is_array()) {
    return unreadable("the answer is not one of Prometheus");
  }
  if (const std::string warning = first_warning(answer); !warning.empty())
    return unreadable("the answer may be partial; prometheus warns: " + one_line(warning));
  if (const Json* const partial = member(answer, "isPartial");
      partial != nullptr && *partial == true)
    return unreadable("the answer is partial");  // says VictoriaMetrics
  const std::string type = text_in(*data, "resultType");
  std::vector<SeriesValue> all;
  if (type == "scalar") {
    const Result<double> value = value_of(result);
    if (!value) return value.error();
    all.push_back({.labels = "", .value = *value});
    return all;
  }
  if (type != "vector") {
    return unreadable("the query gives a " + one_line(type, 20) +
                      ", not one value for each series");
  }
  for (const Json& series : *result) {
    const Result<double> value = value_of(member(series, "value"));
    if (!value) return value.error();
    all.push_back({.labels = labels_of(member(series, "metric")), .value = *value});
  }
  std::ranges::stable_sort(all, {}, &SeriesValue::labels);
  return all;
}

}  // namespace chokepoint::controller
