#pragma once
// Editable documents. Scalars from YAML stay strings, so values keep the units that users wrote.

#include <initializer_list>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/rule.pb.h"
#include "scenarios/loader/document.h"

namespace chokepoint::upgrade {

// Adding a key to a mapping invalidates references to its other values.
using Tree = nlohmann::ordered_json;
using Notes = std::vector<std::string>;

Tree to_tree(const Node& node);
// Null for text that is not JSON, or that is too deep to be copied recursively.
Tree parse_json(const std::string& json);

// Null when the key is absent.
const Tree& child(const Tree& tree, const std::string& key);
// The entries of the mapping under the key; none when there is no such mapping.
const Tree::object_t& entries(const Tree& tree, const std::string& key);
std::string text(const Tree& tree, const std::string& key, const std::string& fallback = "");
// A quantity in its base unit.
double number(const Tree& tree, const std::string& key, double fallback = 0);
bool flag(const Tree& tree, const std::string& key, bool fallback = false);
// Unlike format_quantity, it does not round.
std::string quantity(double value, v1::Unit unit);

// Copies the keys that `from` has. "old>new" renames one.
void copy(const Tree& from, Tree& to, std::initializer_list<std::string_view> keys);

// Adds the note unless it is there.
void add_note(Notes& notes, const std::string& note);

// For a document in which the JSON library met a value of the wrong type.
Error malformed_error(const std::string& path);

}  // namespace chokepoint::upgrade
