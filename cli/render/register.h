#pragma once
// A risk register, for a terminal and for Markdown.

#include <string>

#include "chokepoint/v1/register.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

struct RegisterView {
  bool shows_all = false;  // false: as many risks as fit on one screen
  // The first design gets the screen of a single one, and the others only their totals.
  bool leads_with_first = false;
  std::string more = {};  // a further flag, for the last line
};

std::string register_text(const v1::RiskRegister& risks, const RegisterView& view, Screen screen);

// Without its recommendation.
std::string register_markdown(const v1::RiskRegister& risks);

}  // namespace chokepoint::cli
