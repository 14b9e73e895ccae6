#pragma once
// Converters for the parts of a design. Each takes a normalized tree of 0.1 and returns today's.

#include <string>

#include "scenarios/upgrade/scenario/call_graph.h"
#include "scenarios/upgrade/scenario/design.h"

namespace chokepoint::upgrade {

// Returns components by name: one, or one for each gate.
Tree convert_component(Design& design, const CallGraph& calls, const std::string& name);
// `needs` are the converted needs of the gated component itself.
Tree convert_gates(Design& design, const std::string& name, const Tree& needs);

// Its calls and needs, by name; null without any.
Tree convert_needs(Design& design, const CallGraph& calls, const std::string& name);
// The name under which convert_needs lists this need of `owner`.
std::string need_name(Design& design, const CallGraph& calls, const std::string& owner,
                      const Tree& need);
Tree convert_capability(Design& design, const CallGraph& calls, const std::string& name,
                        const Tree& old);

Tree convert_fault(Design& design, const std::string& name, const Tree& old);
// Whether a `bad_config` makes this reader of the configuration fail.
bool breaks_reader(const Tree& bad_config, const Tree& config, const Tree& reader);

Tree convert_team(Design& design, const std::string& name, const Tree& old);
Tree convert_condition(Design& design, const Tree& old);

// These two return null, with a note, for a measure that no longer exists.
Tree convert_expectation(Design& design, const std::string& name, const Tree& old);
Tree convert_measure(Design& design, const std::string& path, const Tree& old);
// Today's name of a measure with the same meaning, or else the old name.
std::string measure_name(const std::string& old);
std::string measure_subject(const Tree& old);

}  // namespace chokepoint::upgrade
