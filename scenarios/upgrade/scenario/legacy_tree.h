#pragma once
// Reads documents by the schema of version 0.1 (legacy.proto).

#include <google/protobuf/descriptor.h>

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "scenarios/upgrade/tree.h"

namespace chokepoint::upgrade {

// New names by kind and old name. REFERENT_ANYTHING stands for teams.
using Renames = std::map<std::pair<v1::Referent, std::string>, std::string>;

const google::protobuf::Descriptor* legacy_type(const std::string& name);

// Reports unknown keys, missing keys and wrong values. `node` is spelt out.
void check_legacy(const NodePtr& node, const google::protobuf::Descriptor* type,
                  Problems& problems);

// In 0.1 each section had its own names. Finds those that two sections of these designs share.
Renames find_renames(const std::vector<NodePtr>& designs, Notes& notes);
std::string renamed(const Renames& renames, v1::Referent kind, const std::string& name);

// A checked document with its names replaced, and with random values in today's notation.
Tree normalize(const Node& node, const google::protobuf::Descriptor* type, const Renames& renames);

}  // namespace chokepoint::upgrade
