#pragma once
// Protocol Buffers' own JSON printer takes longer than a simulation. This one writes the same,
// ten times as fast.

#include <google/protobuf/message.h>

#include <string>
#include <string_view>

namespace chokepoint::cli {

// By the rules of the JSON mapping, with the names of the schema. Every field is there, zeros and
// empty lists too, except optional ones that are absent. Entries of maps come in order of their
// keys, so equal messages give equal texts. The schema has no `bytes`, and no well-known types.
// A result begins with its `kind`.
std::string json_text(const google::protobuf::Message& message);
// The text in quotes, with what JSON escapes.
std::string json_text(std::string_view text);

}  // namespace chokepoint::cli
