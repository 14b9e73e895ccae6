#pragma once
// Fills the fields that only scripts for version 0.1 read. Call it on a copy, just before the copy
// becomes JSON.

#include <google/protobuf/message.h>

#include <memory>

namespace chokepoint::upgrade {

// Fills the message and all results inside it. An injection that has a `primitive` keeps it.
void fill_deprecated_fields(google::protobuf::Message& message);

// A filled copy of a message whose type is not known.
std::unique_ptr<google::protobuf::Message> with_deprecated_fields(
    const google::protobuf::Message& message);

}  // namespace chokepoint::upgrade
