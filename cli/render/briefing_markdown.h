#pragma once
// A briefing as GitHub Flavored Markdown, and a section as plain text.

#include <string>

#include "chokepoint/v1/briefing.pb.h"

namespace chokepoint::cli {

// A table, and a list with all details. A section with a status is one entry of a list.
std::string section_markdown(const v1::Briefing::Section& section);

// The sections that are no details, and the footer.
std::string sections_markdown(const v1::Briefing& briefing);

// The title, and a line for each item. `literal` escapes the texts for the format around them.
std::string section_lines(const v1::Briefing::Section& section,
                          std::string (*literal)(std::string_view));

}  // namespace chokepoint::cli
