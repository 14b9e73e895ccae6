#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <unordered_map>

#include "base/instant.h"
#include "base/sorted.h"
#include "scenarios/loader/rules.h"
#include "scenarios/loader/stated_ranges.h"
#include "scenarios/loader/validation.h"
#include "scenarios/model/places.h"
#include "scenarios/workload/workload.h"

namespace chokepoint {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

using Check = std::function<void(const Validation&, const Message&, const Path&)>;

template <class Kind>
std::pair<const Descriptor* const, Check> check_of() {
  return {Kind::descriptor(), [](const Validation& v, const Message& message, const Path& path) {
            check(v, static_cast<const Kind&>(message), path);
          }};
}

// Levels get smaller from the top down. Only those inside a zone may repeat.
void check_levels(const Validation& v) {
  const auto& places = v.scenario.places();
  for (const std::string& name : sorted_names(places)) {
    const v1::Level level = places.at(name).level();
    if (level == v1::LEVEL_UNSPECIFIED) continue;
    if (level == v1::LEVEL_INSIDE_ZONE && parent_place(name).empty()) {
      v.read.refuse(Path() / "places" / name, {"level"},
                    {fmt::format("no place is above '{}', so it cannot be inside a zone", name),
                     fmt::format("name its zone too: 'zone-a/{}'", name)});
    }
    for (std::string above = parent_place(name); !above.empty(); above = parent_place(above)) {
      const auto outer = places.find(above);
      if (level == v1::LEVEL_INSIDE_ZONE || outer == places.end() || outer->second.level() < level)
        continue;
      v.read.refuse(Path() / "places" / name, {"level"},
                    {fmt::format("'{}' needs a smaller level than '{}' above it", name, above),
                     "the order is provider, region, zone, inside_zone"});
      break;
    }
  }
}

void check_last_days(const Validation& v) {
  for (const std::string& name : sorted_names(v.scenario.accepted())) {
    const std::string& until = v.scenario.accepted().at(name).until();
    if (until.empty() || parse_instant(until)) continue;
    v.read.refuse(Path() / "accepted" / name, {"until"},
                  {fmt::format("'{}' is not a day", until), "write a date such as 2027-03-31"});
  }
}

// Visits each message of a scenario once.
class Walk {
 public:
  explicit Walk(const Validation& v)
      : v_(v), checks_{check_of<v1::Component>(),     check_of<v1::Capability>(),
                       check_of<v1::Fault>(),         check_of<v1::Condition>(),
                       check_of<v1::Team>(),          check_of<v1::Expectation>(),
                       check_of<v1::Users>(),         check_of<v1::Cooling>(),
                       check_of<v1::DrawnDuration>(), check_of<v1::Curve>(),
                       check_of<v1::Retry>()} {}

  void visit(const Message& message, const Path& path) const {
    const auto found = checks_.find(message.GetDescriptor());
    if (found != checks_.end()) found->second(v_, message, path);
    const google::protobuf::Reflection& fields = *message.GetReflection();
    std::vector<const FieldDescriptor*> present;
    fields.ListFields(message, &present);
    for (const FieldDescriptor* field : present) {
      if (message_of(field) == nullptr) {
        check_references(v_, message, field, path);
      } else if (field->is_repeated()) {
        visit_all(message, field, path / field->name());
      } else {
        visit(fields.GetMessage(message, field), path / field->name());
      }
    }
  }

 private:
  void visit_all(const Message& message, const FieldDescriptor* field, const Path& path) const {
    const FieldDescriptor* name =
        field->is_map() ? field->message_type()->map_key() : name_field_of(field);
    const google::protobuf::Reflection& fields = *message.GetReflection();
    for (int i = 0; i < fields.FieldSize(message, field); ++i) {
      const Message& item = fields.GetRepeatedMessage(message, field, i);
      if (name == nullptr) {
        visit(item, path / i);
        continue;
      }
      std::string scratch;
      const google::protobuf::Reflection& entry = *item.GetReflection();
      const Path here = path / entry.GetStringReference(item, name, &scratch);
      visit(field->is_map() ? entry.GetMessage(item, field->message_type()->map_value()) : item,
            here);
    }
  }

  const Validation& v_;
  const std::unordered_map<const Descriptor*, Check> checks_;
};

}  // namespace

const v1::Component* Validation::component(const std::string& name) const {
  const auto found = scenario.components().find(name);
  if (found == scenario.components().end()) return nullptr;
  return read.unread.touches(Path() / "components" / name) ? nullptr : &found->second;
}

void validate(const Validation& v) {
  check_names(v);
  check_levels(v);
  check_last_days(v);
  Walk(v).visit(v.scenario, Path());
}

void check_workload(const Validation& v) {
  if (const std::optional<Excess> excess = find_excess(v.scenario)) {
    v.read.refuse(Path{excess->path}, {}, {excess->message, excess->hint});
  }
}

void check_range_ends(const Validation& v) {
  Problems& problems = v.read.problems;
  const auto count = static_cast<std::size_t>(v.scenario.ranges_size());
  for (const bool is_upper : {false, true}) {
    if (count == 0 || !problems.empty()) break;
    const bool has_open_end = std::ranges::any_of(v.scenario.ranges(), [&](const auto& range) {
      return is_upper ? !range.has_most() : !range.has_least();
    });
    problems.set_context(fmt::format(", with the ranges at their {}{} ends",
                                     has_open_end ? "open " : "", is_upper ? "upper" : "lower"),
                         has_open_end ? "write both ends" : "narrow the range");
    const v1::Scenario at_end = at_shares(v.scenario, std::vector(count, is_upper ? 1. : 0.));
    const Validation there{v.read, at_end, v.is_overridden};
    validate(there);
    if (problems.empty()) check_workload(there);
  }
  problems.set_context("", "");
}

}  // namespace chokepoint
