#pragma once
// The first screen of a repository: what defeats the redundancy that its files ask for.

#include <string>
#include <string_view>

#include "chokepoint/v1/source_review.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

// A line of a file, without its indentation and the blanks that align it.
std::string bare_code(std::string_view line);

// "single_nat_gateway = true", or "no multi_az, so false". Empty for the line of an object.
std::string quoted_setting(const v1::SourceLine& line);

// The chain of one part and its patch, indented. Paths are relative to `folder`, if they are in it.
std::string chain_lines(const v1::WeakPart& part, const std::string& folder, Colour colour);

// At most 26 lines, which leaves room for the notes of the import. With `offers_patch`, the
// last line names --patch if a change was tested.
std::string source_review_text(const v1::SourceReview& review, const std::string& folder,
                               bool offers_patch, Colour colour);

}  // namespace chokepoint::cli
