#pragma once
// What a module holds that is not on disk, as far as its call shows.

#include <string>
#include <string_view>

namespace chokepoint::import::terraform {

// Whether the source names a kind of module that creates no components.
bool is_supporting_module(const std::string& source);

// "database", "cache", "queue", "network" or "". `name` is that of the call.
std::string content_of_absent_module(const std::string& source, std::string_view name);

}  // namespace chokepoint::import::terraform
