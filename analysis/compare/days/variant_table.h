#pragma once
// The table for variants of one file, where each plays its own version of the faults.

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "analysis/compare/days/design_table.h"

namespace chokepoint::sim {

// All records must contain their design.
class VariantTable {
 public:
  VariantTable(std::string file, std::uint64_t seed) : file_(std::move(file)), builder_(seed) {}

  // Any run of the design. All designs come before the first day.
  void add_design(const v1::RunRecord& run);
  // The days that follow are all recurring faults of the file.
  Status check_currencies() const { return builder_.check_currencies(); }
  void add_calm(const std::vector<Calm>& designs);
  // The first run of a day says which faults the day has. With `is_added`, the base lacks them.
  void add(const std::string& day, int design, const v1::RunRecord& run,
           const std::vector<v1::TargetHarm>& harms, bool is_added = false);

  Comparison finish(std::size_t days_left = 0) && { return std::move(builder_).finish(days_left); }

 private:
  struct Row {
    int number = 0;
    v1::RunRecord first;
    bool is_added = false;
    double every = 0;
  };

  std::string file_;
  DesignTableBuilder builder_;
  std::vector<v1::Scenario> designs_;
  std::map<std::string, Row> rows_;
  bool has_calm_runs_ = false;
};

}  // namespace chokepoint::sim
