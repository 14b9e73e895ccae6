#pragma once
// Checks that need more than one field: that names refer to something, that numbers fit together,
// that what is written can happen at all. Needs no machine, clock or network: a scenario is valid
// everywhere or nowhere.

#include <google/protobuf/message.h>

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "scenarios/loader/read_message.h"
#include "scenarios/model/names.h"

namespace chokepoint {

// What all checks need to know.
struct Validation {
  const Reading& read;
  const v1::Scenario& scenario;  // as it was read
  bool is_overridden = false;    // changed since it was written down
  Names names = Names(scenario);

  // Null when there is none, or something in it could not be read.
  const v1::Component* component(const std::string& name) const;
};

// Reports every mistake.
void validate(const Validation& v);
// Whether a run is too much work. The scenario must be valid otherwise.
void check_workload(const Validation& v);
// The same two with all ranges at their lower ends, and at their upper ends.
void check_range_ends(const Validation& v);

// What each name waits for, by name. Gives the names of one circle, in order, or nothing.
using Waits = std::map<std::string, std::vector<std::string>>;
std::vector<std::string> circle_in(const Waits& waits);

// "a -> b -> a"; long circles are cut short.
std::string drawn(const std::vector<std::string>& circle);

// Names that are used twice, components that need each other.
void check_names(const Validation& v);

// Names that refer to nothing, in a field of the message at `path`.
void check_references(const Validation& v, const google::protobuf::Message& message,
                      const google::protobuf::FieldDescriptor* field, const Path& path);

// `shard_size` and `replicas: 0` against the other fields.
void check_replicas(const Validation& v, const v1::Component& spec, const Path& path);

// The settings and the name of each standby of the component at this path.
void check_standbys(const Validation& v, const v1::Component& spec, const Path& component);

// `pool`, `hedge` and `locality` against both ends of the need at `path`.
void check_call(const Validation& v, const v1::Component& caller, const v1::Need& need,
                const Path& path);

// Whether each thing can be in the state that a fault, a condition or a step speaks of.
void check_states(const Validation& v, const google::protobuf::Message& message, const Path& path);

// One message each, in the files of their names; `path` leads to it.
void check(const Validation& v, const v1::Component& component, const Path& path);
void check(const Validation& v, const v1::Capability& capability, const Path& path);
void check(const Validation& v, const v1::Fault& fault, const Path& path);
void check(const Validation& v, const v1::Condition& condition, const Path& path);
void check(const Validation& v, const v1::Team& team, const Path& path);
void check(const Validation& v, const v1::Expectation& expectation, const Path& path);
void check(const Validation& v, const v1::Users& users, const Path& path);
void check(const Validation& v, const v1::Cooling& cooling, const Path& path);
void check(const Validation& v, const v1::DrawnDuration& duration, const Path& path);
void check(const Validation& v, const v1::Curve& curve, const Path& path);
void check(const Validation& v, const v1::Retry& retry, const Path& path);

// A measure that `of` does not have, bounds in another unit than the measure's. Says nothing of
// names that there are not. The message at `path` has fields `measure` and `is`.
void check_measure(const Reading& read, const Names& names, const Path& path,
                   const std::string& measure, const std::string& of, const v1::Bounds& is);

// Shares in a list of names: all of them have one or none does, and they add up to 100 %.
void check_shares(const Validation& v, const google::protobuf::Message& message,
                  const std::string& field, const Path& path);

// Checks the fields of a fault whose targets are not known yet.
void check_fault_alone(const Reading& read, const v1::Fault& fault, const Path& path);

// The `with` of a fault.
void check_method(const Validation& v, const v1::Fault& fault, const Path& path);

}  // namespace chokepoint
