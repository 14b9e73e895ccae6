#include "cli/files/scenario_source.h"

#include <fmt/format.h>

#include "base/sorted.h"
#include "scenarios/loader/text_file.h"
#include "scenarios/model/nearest.h"
#include "scenarios/model/quantity.h"
#include "scenarios/model/steady.h"
#include "sim/users/demand.h"

namespace chokepoint::cli {
namespace {

// Makes the fault happen once: when it says, or else when most requests come and all is steady.
std::vector<std::string> changes_for(const std::string& name, const v1::Scenario& scenario) {
  const v1::Fault& fault = scenario.faults().at(name);
  std::vector<std::string> changes;
  if (fault.has_when()) changes.push_back(fmt::format("faults.{}.when=null", name));
  if (fault.has_every()) changes.push_back(fmt::format("faults.{}.every=null", name));
  if (fault.chance() < 1) changes.push_back(fmt::format("faults.{}.chance=null", name));
  if (!fault.has_at()) {
    const double peak = sim::Demand(scenario).peak();
    const bool is_reached = !scenario.has_horizon() || peak < scenario.horizon();
    const double at = std::max(steady_at(scenario), is_reached ? peak : 0);
    changes.push_back(fmt::format("faults.{}.at={}", name, format_duration(at)));
  }
  return changes;
}

}  // namespace

ScenarioSource::ScenarioSource(const std::string& file, const Io& io)
    : name_(file == "-" ? "<stdin>" : file) {
  const Result<std::string> text = file == "-" ? read_all(io.in) : read_text_file(file);
  if (text) {
    file_.emplace(*text, name_);
  } else {
    unreadable_.push_back(text.error());
  }
}

ScenarioSource::ScenarioSource(const std::string& name, std::string_view text)
    : name_(name), file_(std::in_place, text, name) {}

LoadResult ScenarioSource::load(Selection selection) const {
  if (selection.variant == "base") selection.variant.clear();
  return file_ ? file_->load(selection) : LoadResult{.errors = unreadable_};
}

std::vector<std::string> ScenarioSource::variants_or_all(
    const std::vector<std::string>& variants) const {
  if (!variants.empty()) return variants;
  std::vector<std::string> all = load({}).variants;
  all.insert(all.begin(), "base");
  return all;
}

Result<std::string> ScenarioSource::value_at(const std::string& path) const {
  return file_ ? file_->value_at(path) : unreadable_.front();
}

LoadResult ScenarioSource::load_with_faults(Selection& selection,
                                            const std::vector<std::string>& faults) const {
  LoadResult loaded = load(selection);
  if (!loaded.errors.empty() || faults.empty()) return loaded;
  for (const std::string& name : faults) {
    if (!loaded.scenario.faults().contains(name)) {
      loaded.errors.push_back(
          {.code = Code::not_found,
           .message = fmt::format("there is no fault '{}'", name),
           .hint = hint_for_unknown(name, sorted_names(loaded.scenario.faults()), "there are")});
      return loaded;
    }
    for (std::string& change : changes_for(name, loaded.scenario)) {
      selection.overrides.push_back(std::move(change));
    }
  }
  return load(selection);
}

}  // namespace chokepoint::cli
