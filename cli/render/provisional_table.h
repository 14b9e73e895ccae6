#pragma once
// A table whose cells are still being confirmed. Each day or design keeps one line, so that the
// table fits a terminal and can be redrawn in place.

#include <cstddef>
#include <limits>
#include <string>

#include "chokepoint/v1/bad_days.pb.h"
#include "chokepoint/v1/record.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

struct TextArea {
  std::size_t columns = kLineWidth;
  std::size_t lines = std::numeric_limits<std::size_t>::max();
};

std::string provisional_table_text(const v1::DesignTable& table, TextArea area, Colour colour);

// One finished cell of a table that has no provisional form.
std::string verdict_line(const std::string& fault, const v1::RunRecord& record, Colour colour);

}  // namespace chokepoint::cli
