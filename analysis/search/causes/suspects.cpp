#include "analysis/search/causes/suspects.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "analysis/design/failures/failures.h"
#include "analysis/design/stated_copies.h"
#include "analysis/design/symptoms.h"
#include "analysis/judge/record/relations.h"
#include "base/sorted.h"
#include "scenarios/loader/rules.h"
#include "scenarios/loader/value_paths.h"
#include "scenarios/model/needs.h"
#include "scenarios/model/quantity.h"

namespace chokepoint::sim {
namespace {

using Keys = std::vector<std::string>;

// The stated value is the neutral one, or already on its better side.
bool is_as_good(const StatedValue& stated, const std::string& neutral) {
  if (stated.value == neutral) return true;
  const v1::FieldRule& rule = rule_of(stated.field);
  const v1::Unit unit = stated.field->message_type() == v1::DrawnDuration::descriptor()
                            ? v1::UNIT_DURATION
                            : rule.unit();
  const Result<Number> own = parse_quantity(stated.value, unit);
  const Result<Number> other = parse_quantity(neutral, unit);
  if (!own || !other) return false;
  if (rule.hurts() == v1::HURTS_HIGH) return own->value <= other->value;
  return rule.hurts() == v1::HURTS_LOW ? own->value >= other->value : own->value == other->value;
}

class SuspectFinder {
 public:
  SuspectFinder(const v1::Scenario& design, const StatedValues& stated, const v1::Finding& finding)
      : design_(design), stated_(stated), finding_(finding), leading_(leading_capability(finding)) {
    find_components();
  }

  std::vector<SuspectLine> find() {
    for (const std::string& name : components_) add_entry("components", name);
    add_entry("capabilities", leading_);
    for (const std::string& name : sorted_names(design_.users())) add_entry("users", name);
    for (const std::string& name : triggered_) add_entry("faults", name);
    for (const std::string& name : sorted_names(design_.teams())) add_entry("teams", name);
    for (const std::string& name : sorted_names(design_.components())) {
      if (!is_involved(name) && calls_overloaded(name)) add_entry("components", name);
    }
    return std::move(lines_);
  }

 private:
  bool is_involved(const std::string& name) const {
    return std::ranges::contains(components_, name);
  }

  void involve(const std::string& target) {
    const std::string name = owner_of(design_, target);
    if (!name.empty() && !is_involved(name)) components_.push_back(name);
  }

  void find_components() {
    for (const v1::Candidate& failure : finding_.failures()) involve(failure.name());
    for (const v1::Chain& chain : finding_.chains()) {
      if (chain.links().empty() || end_of(chain) != leading_) continue;
      for (const v1::ChainLink& link : chain.links()) {
        involve(component_of(design_, link));
        if (link.scope() == scopes::kFault) triggered_.insert(link.subject());
      }
    }
    for (const std::string& name : finding_.overloaded()) involve(name);
    // What a weak point calls takes its time too.
    if (finding_.failures(0).kind() != kinds::kNothing) return;
    for (const std::string& name : needed_for(leading_, design_)) involve(name);
  }

  bool calls_overloaded(const std::string& name) const {
    return std::ranges::any_of(design_.components().at(name).needs(), [this](const v1::Need& need) {
      return std::ranges::contains(finding_.overloaded(), need.name());
    });
  }

  // The import has guessed the value, so no line of the user's files has it.
  bool is_guessed(const Keys& keys) const {
    return keys[0] == "components" &&
           std::ranges::any_of(lines_of(design_, keys[1], keys[2]), &v1::SourceLine::is_guess);
  }

  void add_entry(const std::string& section, const std::string& name) {
    for (auto at = stated_.upper_bound({section, name});
         at != stated_.end() && at->first.size() > 2 && at->first[1] == name; ++at) {
      if (at->second.field == nullptr || is_guessed(at->first)) continue;
      for (const v1::Neutral& neutral : rule_of(at->second.field).neutral())
        add_line(at->first, at->second, neutral);
    }
  }

  std::optional<v1::Change> change_for(const Keys& keys, const StatedValue& stated,
                                       const v1::Neutral& neutral) const {
    constexpr std::string_view kCapability = "{capability}";
    v1::Change change;
    if (const std::string& only = neutral.removes_entry_if(); !only.empty()) {
      if (stated.value != only && stated.value != "[" + only + "]") return std::nullopt;
      change.mutable_path()->Assign(keys.begin(), keys.end() - 1);
      change.set_value("null");
      return change;
    }
    std::string value = neutral.value();
    if (const std::size_t at = value.find(kCapability); at != std::string::npos)
      value.replace(at, kCapability.size(), leading_);
    const bool is_other_need = keys[2] == "needs" && !is_involved(keys[3]) &&
                               !std::ranges::contains(finding_.affected(), keys[3]);
    if (is_other_need || is_as_good(stated, value)) return std::nullopt;
    // A fault that nothing sets off is invalid, so it goes as a whole.
    const bool is_trigger = keys[0] == "faults" && keys[2] == "when";
    change.mutable_path()->Assign(keys.begin(), keys.end() - (is_trigger ? 1 : 0));
    change.set_value(value);
    return change;
  }

  void add_line(const Keys& keys, const StatedValue& stated, const v1::Neutral& neutral) {
    std::optional<v1::Change> change = change_for(keys, stated, neutral);
    if (!change) return;
    v1::Cause cause;
    v1::Flaw flaw = v1::FLAW_STATED_VALUE;
    v1::Flaw_Parse(neutral.flaw(), &flaw);
    cause.set_flaw(flaw);
    cause.set_subject(keys[1]);
    if (keys[2] == "needs" || keys[2] == "runbook") cause.set_other(keys[3]);
    cause.set_path(fmt::format("{}", fmt::join(keys, ".")));
    if (rule_of(stated.field).unit() != v1::UNIT_NONE ||
        stated.field->message_type() == v1::DrawnDuration::descriptor())
      cause.set_amount(number_at(design_, cause.path()).value_or(0));
    lines_.push_back({std::move(cause), &stated, &neutral, *std::move(change)});
  }

  const v1::Scenario& design_;
  const StatedValues& stated_;
  const v1::Finding& finding_;
  std::string leading_;
  std::vector<std::string> components_;
  std::set<std::string> triggered_;  // faults
  std::vector<SuspectLine> lines_;
};

}  // namespace

std::vector<SuspectLine> suspect_lines(const v1::Scenario& design, const StatedValues& stated,
                                       const v1::Finding& finding) {
  return SuspectFinder(design, stated, finding).find();
}

}  // namespace chokepoint::sim
