#pragma once
// Turns fields of a loaded scenario into YAML that the loader reads back unchanged.

#include <google/protobuf/message.h>

#include <string>
#include <utility>

#include "scenarios/text/yaml.h"

namespace chokepoint {

class FieldWriter {
 public:
  using Message = google::protobuf::Message;
  using Field = google::protobuf::FieldDescriptor;

  explicit FieldWriter(std::string currency) : currency_(std::move(currency)) {}

  // Defaults are left out, except where `previous` has another value. So the result means the same
  // whether it replaces `previous` or is merged over it.
  Yaml message(const Message& value, const Message* previous = nullptr) const;
  // One field of `parent`, or null if it is absent. `previous` is the earlier parent.
  Yaml field(const Message& parent, const Field* field, const Message* previous = nullptr) const;
  // An item of a list of names: the name alone, or with its settings.
  Yaml named(const std::string& name, const Message& settings) const;

 private:
  Yaml list(const Message& parent, const Field* field) const;
  Yaml map(const Message& parent, const Field* field) const;
  Yaml mapping(const Message& value, const Message* previous) const;

  std::string currency_;
};

}  // namespace chokepoint
