#pragma once
// chokepoint year: availability, error budget and cost of a year, and which faults spend them.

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
  std::vector<std::string> variants = {};   // "base" is the base; empty: the base and all variants
  std::vector<std::string> overrides = {};  // path=value, in every design
  std::uint64_t seed = 1;
  std::uint32_t seeds = 5;
  Output output = Output::text;  // json: one report
};

Finding<v1::YearReport> year_of_designs(const ScenarioSource& source,
                                        const YearArguments& arguments, const Io& io);

// Exit::met when every SLO is met in the first design, Exit::missed when one is not; what fail()
// says of errors.
Exit year(const YearArguments& arguments, const Io& io);

}  // namespace chokepoint::cli
