#pragma once
// Differences between two versions of a text, line by line.

#include <string>
#include <string_view>
#include <vector>

#include "chokepoint/v1/source_review.pb.h"

namespace chokepoint::import {

// The fewest lines to remove and add, in the order of the text.
std::vector<v1::Hunk> hunks_between(const std::string& file, std::string_view before,
                                    std::string_view after);

// The same in Git's unified format, with three lines of context. Empty for equal texts.
std::string unified_diff(const std::string& file, std::string_view before, std::string_view after);

}  // namespace chokepoint::import
