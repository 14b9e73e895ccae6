#include "import/repository/value_lines.h"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <ranges>
#include <utility>

#include "import/repository/environment.h"
#include "import/repository/render.h"
#include "import/repository/tree.h"

namespace chokepoint::import::repository {
namespace {

void visit_values(const Json& value, Steps& path,
                  const std::function<void(const Steps&, const Json&)>& take) {
  if (!value.is_structured()) return;
  std::size_t index = 0;
  for (auto child = value.begin(); child != value.end(); ++child, ++index) {
    path.push_back(value.is_array() ? item_step(index, *child) : Step{child.key()});
    take(path, *child);
    visit_values(*child, path, take);
    path.pop_back();
  }
}

// The path as the layer's own text has it.
Steps path_in(const Values& values, const Steps& path) {
  return {path.begin() + std::min(std::ssize(values.scope), std::ssize(path)), path.end()};
}

class StatedLocator : public Locator {
 public:
  StatedLocator(std::shared_ptr<const ValueLines> values, Line home, Steps section, Steps count)
      : values_(std::move(values)),
        home_(std::move(home)),
        section_(std::move(section)),
        count_(std::move(count)) {}

  Line home() const override { return home_; }

  Found find(const Steps& path, const Json& value) const override {
    if (value.is_null() || value.is_structured()) return {};
    if (is_count(path)) {
      if (!count_.empty() && !value_at(values_->merged(), count_).is_null())
        return values_->find(count_);
      Line line = home_;
      line.setting = count_.empty() ? "replicas" : count_.back().key;
      line.value = text(value);
      line.is_default = true;
      line.meaning = "the default of the chart";
      line.slot = slot(path);
      return {{line}, true};
    }
    std::vector<Steps> copies = values_->copies_of(path, text(value));
    if (copies.empty() && path.back().key == "value") {  // a variable that stands for any value
      values_->visit([&](const Steps& where, const Json& one) {
        if (one.is_string() && one == value) copies.push_back(where);
      });
    }
    if (copies.size() > 1) std::erase_if(copies, [&](const Steps& one) { return !is_own(one); });
    return copies.size() == 1 ? values_->find(copies.front()) : Found();
  }

  Slot slot(const Steps& path) const override {
    return is_count(path) && !count_.empty() ? values_->slot(count_) : Slot();
  }

 private:
  static bool is_count(const Steps& path) { return path.size() == 2 && path[1].key == "replicas"; }

  bool is_own(const Steps& path) const {
    return std::ranges::mismatch(section_, path, {}, &Step::key, &Step::key).in1 == section_.end();
  }

  std::shared_ptr<const ValueLines> values_;
  Line home_;
  Steps section_;
  Steps count_;
};

}  // namespace

Json values_of_parameter(const std::string& parameter) {
  constexpr std::size_t kMaxKeys = 32;
  const std::size_t equals = parameter.find('=');
  if (equals == std::string::npos || parameter.find('[') < equals) return {};
  const charts::Keys keys = charts::split_at_dots(parameter.substr(0, equals));
  return keys.size() <= kMaxKeys ? nested_below(keys, parameter.substr(equals + 1)) : Json();
}

ValueLines::ValueLines(const Source& source) : home_(source.own_values) {
  for (Values values : source.values) {
    if (values.line == 0) values.written = whole_file(values.file);
    layers_.push_back({std::move(values)});
  }
  for (const std::string& parameter : source.parameters) {
    const auto written = source.parameter_lines.find(parameter.substr(0, parameter.find('=')));
    Layer& layer = layers_.emplace_back(
        Layer{.values = {}, .is_parameter = true, .parsed = values_of_parameter(parameter)});
    if (written != source.parameter_lines.end()) layer.values.written = written->second;
  }
}

void ValueLines::add_defaults(const std::string& file, const std::vector<std::string>& scope) {
  const auto is_it = [&](const Layer& one) {
    return one.values.is_default && one.values.file == file && one.values.scope == scope;
  };
  if (!is_file(file) || std::ranges::any_of(layers_, is_it)) return;
  const Json nested = nested_below(scope, typed_document(content_of(file)));
  layers_.insert(
      layers_.begin(),
      {.values = {.file = file, .written = whole_file(file), .scope = scope, .is_default = true},
       .parsed = nested});
  merged_.reset();
}

const Json& ValueLines::merged() const {
  if (merged_) return *merged_;
  Json& all = merged_.emplace(Json::object());
  for (const Layer& layer : layers_) {
    if (layer.parsed.is_null()) layer.parsed = typed_document(layer.values.content);
    charts::merge_values(all, layer.parsed);
  }
  return all;
}

const ValueLines::Layer* ValueLines::winner(const Steps& path) const {
  if (value_at(merged(), path).is_null()) return nullptr;
  for (const Layer& layer : std::views::reverse(layers_)) {
    if (!value_at(layer.parsed, path).is_null()) return &layer;
  }
  return nullptr;
}

Found ValueLines::find(const Steps& path) const {
  const Layer* layer = winner(path);
  if (layer == nullptr) return {};
  const Values& values = layer->values;
  Found found = values.written.find(layer->is_parameter ? Steps() : path_in(values, path),
                                    value_at(layer->parsed, path));
  if (found.lines.empty() && !values.file.empty()) found.lines = {{values.file, values.line}};
  if (found.lines.empty()) return found;
  Line& first = found.lines.front();
  if (layer->is_parameter) first.meaning = "of parameter " + path.back().key;
  if (!first.value.empty()) first.slot = slot(path);
  return found;
}

Slot ValueLines::slot(const Steps& path) const {
  const Layer* today = winner(path);
  if (today != nullptr && today->is_parameter) return today->values.written.slot({});
  const Layer* target = nullptr;
  bool names_environment = false;
  for (const Layer& layer : layers_) {
    if (layer.values.is_default || layer.is_parameter) continue;
    const bool is_named = environment_of_variant(layer.values.file).is_clear;
    if (&layer != today && names_environment && !is_named) continue;
    target = &layer;
    names_environment = is_named || &layer == today;
  }
  if (target != nullptr) {
    // A list of another layer cannot be changed in part.
    const bool is_in_list = target != today && std::ranges::any_of(path, &Step::is_item);
    return is_in_list ? Slot() : target->values.written.slot(path);
  }
  if (home_.locator) return home_.slot(path);
  for (const Layer& layer : std::views::reverse(layers_)) {
    if (layer.values.is_default && layer.values.scope.empty())
      return layer.values.written.slot(path);
  }
  return {};
}

bool ValueLines::has_own_values() const {
  return std::ranges::any_of(layers_, [](const Layer& one) { return !one.values.is_default; });
}

void ValueLines::visit(const std::function<void(const Steps&, const Json&)>& take) const {
  Steps path;
  visit_values(merged(), path, take);
}

std::vector<Steps> ValueLines::copies_of(const Steps& path, const std::string& text) const {
  // The name of a variable tells more than `value`, or than the keys of its reference.
  const std::string& key = path.back().key;
  const auto reference = std::ranges::find(path, "valueFrom", &Step::key);
  const auto field = reference == path.end() ? std::prev(path.end()) : reference;
  const std::string owner = field == path.begin() ? "" : std::prev(field)->name;
  const bool is_reference = reference != path.end() && !owner.empty();
  const std::string name = is_reference || (key == "value" && !owner.empty()) ? owner : key;
  const auto is_named = [&](const Step& step) { return step.key == name || step.name == name; };
  std::vector<Steps> copies;
  visit([&](const Steps& where, const Json& value) {
    if (key == "name" && !is_reference && !where.back().is_item && where.back().key == text)
      return copies.push_back(where);
    if (value.is_structured() || import::text(value) != text) return;
    const auto named = std::ranges::find_if(std::views::reverse(where), is_named);
    if (named == where.rend() || (!is_reference && named - where.rbegin() > 1)) return;
    copies.emplace_back(where.begin(),
                        is_reference && !named->is_item ? named.base() : where.end());
  });
  return copies;
}

std::shared_ptr<const Locator> stated_locator(std::shared_ptr<const ValueLines> values, Line home,
                                              const charts::Keys& section,
                                              const charts::Keys& count) {
  return std::make_shared<StatedLocator>(std::move(values), std::move(home), steps_of(section),
                                         steps_of(count));
}

}  // namespace chokepoint::import::repository
