#include "scenarios/loader/load_sweep.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/sorted.h"
#include "scenarios/loader/digest.h"
#include "scenarios/loader/library.h"
#include "scenarios/loader/stated_ranges.h"
#include "scenarios/loader/sweep_points.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/loader/validation.h"
#include "scenarios/model/names.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/range.h"

namespace chokepoint {
namespace {

constexpr std::uint64_t kPointsTried = 1000;

class SweepCheck {
 public:
  SweepCheck(v1::Sweep& sweep, ScenarioFile& file, const Reading& read)
      : sweep_(sweep), file_(file), read_(read) {}

  // Mistakes of the scenario that have no place in the sweep.
  Errors run() {
    if (!designs()) return {};
    for (const std::string& name : sorted_names(sweep_.draw())) drawn(name);
    if (!read_.unread.empty() || !read_.problems.empty()) return {};
    if (!size()) return {};
    points();
    if (read_.problems.empty() && errors_.empty()) measures();
    draw_stated_ranges();
    return std::move(errors_);
  }

 private:
  bool designs() {
    const std::vector<std::string> known = file_.load({}).variants;
    bool are_known = true;
    for (int i = 0; i < sweep_.variants_size(); ++i) {
      const std::string& name = sweep_.variants(i);
      const auto before = sweep_.variants().begin() + i;
      const Path place = Path() / "variants" / i;
      if (std::find(sweep_.variants().begin(), before, name) != before) {
        read_.refuse(place, {}, {fmt::format("'{}' is listed twice", name)});
      }
      if (name == "base" || std::binary_search(known.begin(), known.end(), name)) continue;
      read_.refuse(place, {},
                   {fmt::format("the scenario has no variant '{}'", name),
                    hint_for_unknown(name, known, "its variants are")});
      are_known = false;
    }
    return are_known;
  }

  void drawn(const std::string& name) {
    const v1::DrawnValue& one = sweep_.draw().at(name);
    const Path place = Path() / "draw" / name;
    if (one.range().empty() && one.one_of().empty()) {
      read_.refuse(place, {"range", "one_of"},
                   {"the range of this value is missing",
                    "write 'range: 10s..60s', or 'one_of: ' and a list"});
    }
    if (one.range().empty()) return;
    if (const Result<Range> range = parse_range(one.range()); !range) {
      read_.refuse(place, {"range"},
                   {fmt::format("'{}' {}", one.range(), range.error().message),
                    "write FROM..TO, for example 10s..60s"});
    } else if (range->has_period && !std::ranges::all_of(one.set(), [](const std::string& path) {
                 return path.find(".price") != std::string::npos;
               })) {
      read_.refuse(place, {"range"},
                   {fmt::format("'{}' has a period, which only a 'price' can have", one.range()),
                    "write the amounts alone"});
    }
  }

  bool size() {
    if (count_points(sweep_) > kMostPoints) {
      read_.refuse({}, {"vary"},
                   {fmt::format("more than {} points", kMostPoints),
                    "vary fewer values, or move some of them to 'draw'"});
      return false;
    }
    if (count_runs(sweep_) > kMostRuns) {
      read_.refuse({}, {"runs"}, {fmt::format("more than {} runs in all", kMostRuns)});
      return false;
    }
    return true;
  }

  void points() {
    const std::uint64_t tried = std::min(count_points(sweep_), kPointsTried);
    for (std::uint64_t index = 0; index < tried; ++index) {
      const SweepPoint point = point_of(sweep_, index);
      const auto least = [](const std::string&) { return 0.0; };
      const LoadResult loaded =
          file_.load({.variant = point.variant, .overrides = changes_of(sweep_, point, least)});
      for (const Error& error : loaded.errors) report(error);
      if (index == 0) first_ = loaded.scenario;
      if (!errors_.empty()) return;
      for (const v1::ValueRange& range : loaded.scenario.ranges())
        ++points_with_[{range.path(), format_range(loaded.scenario, range)}];
    }
  }

  // All points must draw alike, so a range that only some have keeps its usual value. So does one
  // with an open end.
  void draw_stated_ranges() {
    for (const auto& [stated, points] : points_with_) {
      const auto& [path, range] = stated;
      if (points < std::min(count_points(sweep_), kPointsTried) || !parse_range(range)) continue;
      v1::DrawnValue drawn;
      drawn.add_set(path);
      drawn.set_range(range);
      sweep_.mutable_draw()->insert({path, drawn});
    }
  }

  // A mistake in a change stands where the sweep says it; any other where the scenario does.
  void report(const Error& error) {
    if (!error.where || error.where->file != "--set") {
      errors_.push_back(error);
      return;
    }
    const Mistake mistake{error.message, error.hint};
    for (int i = 0; i < sweep_.set_size(); ++i) {
      if (sweep_.set(i) == error.source_line) {
        return read_.refuse(Path() / "set" / i, {}, mistake);
      }
    }
    for (const std::string& name : sorted_names(sweep_.vary())) {
      const v1::Axis& axis = sweep_.vary().at(name);
      const Path place = Path() / "vary" / name;
      for (int i = 0; i < axis.values_size(); ++i) {
        if (!sets(axis, axis.values(i), error.source_line)) continue;
        // A path that leads nowhere does so with each value.
        if (error.code == Code::not_found) return read_.refuse(place, {"set"}, mistake);
        return read_.refuse(place / "values" / i, {}, mistake);
      }
    }
    for (const std::string& name : sorted_names(sweep_.draw())) {
      const v1::DrawnValue& one = sweep_.draw().at(name);
      if (!sets(one, value_at(one, 0), error.source_line)) continue;
      return read_.refuse(Path() / "draw" / name, {},
                          {fmt::format("{}: {}", error.source_line, error.message), error.hint});
    }
  }

  // Whether the change is one of this axis or drawn value, with this value.
  template <class Values>
  static bool sets(const Values& values, const std::string& value, const std::string& change) {
    return std::any_of(values.set().begin(), values.set().end(),
                       [&](const std::string& path) { return path + "=" + value == change; });
  }

  void measures() {
    const Names names(first_);
    for (const std::string& name : sorted_names(sweep_.measures())) {
      const v1::MeasureBound& bound = sweep_.measures().at(name);
      const Path place = Path() / "measures" / name;
      if (!bound.of().empty() && !names.find(bound.of())) {
        read_.refuse(place, {"of"},
                     {fmt::format("nothing in the scenario is called '{}'", bound.of()),
                      hint_for_unknown(bound.of(), names.like(bound.of()), "there are")});
      }
      check_measure(read_, names, place, bound.measure(), bound.of(), bound.is());
    }
    if (!sweep_.measures().empty()) return;
    for (const std::string& capability : names.of(Kind::capability)) {
      v1::MeasureBound& bound = (*sweep_.mutable_measures())[capability + "-outage"];
      bound.set_measure("outage");
      bound.set_of(capability);
    }
  }

  v1::Sweep& sweep_;
  ScenarioFile& file_;
  const Reading& read_;
  v1::Scenario first_;  // of the first point
  // By the path and the text of a range in the scenario.
  std::map<std::pair<std::string, std::string>, std::uint64_t> points_with_;
  Errors errors_;
};

}  // namespace

LoadedSweep load_sweep(const std::filesystem::path& path) {
  LoadedSweep loaded;
  const Result<std::string> text = read_text_file(path);
  if (!text) return {.errors = {text.error()}};
  const Source source(path.string(), *text, 0);
  Problems problems;
  const auto read = read_source(source, loaded.sweep, "begin with 'sweep: its-name'", problems);
  if (loaded.sweep.scenario().empty()) return {.errors = problems.take()};
  const std::filesystem::path scenario = path.parent_path() / loaded.sweep.scenario();
  Result<std::string> scenario_text = read_text_file(scenario);
  if (!scenario_text && scenario_text.error().code == Code::not_found) {
    if (const auto built_in = find_in_library(loaded.sweep.scenario())) {
      scenario_text = std::string((*built_in)->text);
    }
  }
  if (!scenario_text) {
    read->refuse({}, {"scenario"},
                 {fmt::format("{}: {}", scenario.string(), scenario_text.error().message),
                  "the path begins at the folder of this file", scenario_text.error().code});
    return {.errors = problems.take()};
  }
  loaded.scenario_text = *scenario_text;
  ScenarioFile& file = loaded.scenario.emplace(*scenario_text, scenario.string());
  if (!file.errors().empty()) return {.errors = file.errors()};
  loaded.errors = SweepCheck(loaded.sweep, file, *read).run();
  if (!problems.empty()) loaded.errors = problems.take();
  if (loaded.errors.empty()) loaded.digest = digest_of(loaded.sweep, loaded.scenario_text);
  return loaded;
}

}  // namespace chokepoint
