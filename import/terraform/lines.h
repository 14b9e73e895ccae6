#pragma once
// Turns the sources of evaluated values into the lines of resources.

#include <optional>
#include <string_view>

#include "import/cloud/resource.h"
#include "import/terraform/instance.h"

namespace chokepoint::import::terraform {

// The lines of the attribute at this path: where its value is written, then where it is set.
Lines attribute_lines(Instance& instance, const cloud::KeyPath& path);

// Sets the lines that belong to no attribute: of its `count`, its block and its null arguments.
void add_resource_lines(Instance& instance, cloud::Resource& resource);

// An input of a module, with the source and the slot that this call of the module gives it.
// `is_given`: the call or a variable file sets it, so that it is not the default.
hcl::Value sourced_input(Module& module, std::string_view name, const hcl::Value& value,
                         bool is_given);

}  // namespace chokepoint::import::terraform
