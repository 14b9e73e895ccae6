#pragma once
// chokepoint year: the risk register of a design, from its recurring faults or from bad days.

#include <cstdint>
#include <string>
#include <vector>

#include "chokepoint/v1/year.pb.h"
#include "cli/commands/compare.h"
#include "cli/terminal/exit.h"
#include "cli/terminal/io.h"

namespace chokepoint::cli {

struct YearArguments {
  std::string file = {};                    // "-" is standard input
  std::vector<std::string> variants = {};   // "base" is the base; empty: see year_of_designs
  std::vector<std::string> overrides = {};  // path=value, in every design
  std::string against = {};                 // a file of bad days
  bool shows_all = false;                   // each risk of the register
  std::uint64_t seed = 1;
  std::uint32_t seeds = 5;
  Output output = Output::text;  // json: one report
};

// From the recurring faults of the file. By default, for the base and all variants.
Finding<v1::YearReport> year_of_designs(const ScenarioSource& source,
                                        const YearArguments& arguments, const Io& io);

// Exit::met when every SLO is met in the first design, Exit::missed when one is not; what fail()
// says of errors.
Exit year(const YearArguments& arguments, const Io& io);

}  // namespace chokepoint::cli
