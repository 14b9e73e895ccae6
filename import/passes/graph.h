#pragma once
// Questions about components and their calls that several steps ask.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "import/facts.h"

namespace chokepoint::import::passes {

using NameSet = std::set<std::string>;

// The value of a field as YAML, or "".
std::string field_value(const Component& component, const std::string& field);

// The lower end of its replicas.
int least_replicas(const Component& component);

// The upper end of its replicas.
int most_replicas(const Component& component);

// Its field `in`; empty without one.
NameList places_of(const Component& component);

inline constexpr int kMaxCounted = 1000;  // replicas of one place in `in`

// The field `in` for the place of each replica: "a", "[a, b]" or "{a: 2, b: 1}".
NameList written_places(const std::vector<std::string>& places);

// Whether `lost` of its `all` pods are several, and so many that their loss stops it.
bool is_fatal_share(const Component& component, int lost, int all);

// The zones that its selectors name.
NameSet named_zones(const PodSet& set);

// What a manifest says that it runs; without one, what its name says.
const Product& running_product(const Facts& facts, const std::string& name);

bool is_proxy(const Product& product);

// Whether users do not wait for it, by its name or product: workers, schedulers, tools.
bool is_background(const Facts& facts, const std::string& name);

// Whether a manifest defines it, and it runs code that may serve users.
bool is_application(const Facts& facts, const std::string& name);

bool has_traced_journeys(const Facts& facts);

// Its calls and its alternatives (`one_of`).
NameSet successors(const Component& component);

// The callers of each component; every component has an entry.
std::map<std::string, NameSet> callers_by_callee(const Facts& facts);

// The components that journeys lead to.
NameSet reached_by_users(const Facts& facts);

// Adds a call, or better evidence for it.
Call& link(Facts& facts, const std::string& caller, const std::string& callee, Witness witness,
           const Lines& lines = {});

// Removes components, the references to them, and what is known only through them.
void remove_components(Facts& facts, NameSet names);

// Adds the assumption with the text "text: a, b, c", unless there are no subjects. These are
// components or needs (caller/callee). {} in its question stands for them.
void ask_about(Facts& facts, const NameSet& subjects, Assumption assumption, std::size_t shown = 5);

}  // namespace chokepoint::import::passes
