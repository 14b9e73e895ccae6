#pragma once
// Writes converted documents as YAML.

#include <string>

#include "scenarios/upgrade/tree.h"

namespace chokepoint::upgrade {

// A value on one line, as for --set.
std::string inline_yaml(const Tree& value);

std::string block_yaml(const Tree& mapping, std::size_t indent = 0);

// A whole file: the notes as comments, the format version, and the tree. Each comment of `original`
// goes above the section or the entry of a section that it belonged to.
std::string document_yaml(const Tree& tree, const Node& original, const Notes& notes);

}  // namespace chokepoint::upgrade
