#pragma once
// The risk register: the books of a whole year, as the terminal and the pages display them.

#include <cstddef>
#include <string>
#include <vector>

#include "analysis/register/books.h"
#include "chokepoint/v1/register.pb.h"

namespace chokepoint::sim {

// Without its subject. `ranking` is that of ranked_designs.
v1::RiskRegister register_of(const Books& books, const std::vector<std::size_t>& ranking);

// Does nothing if the text is empty.
void add_note(const std::string& label, const std::string& text, v1::RiskRegister& result,
              bool is_detail = false);

}  // namespace chokepoint::sim
