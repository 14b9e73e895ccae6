#pragma once
// A change of the design that might explain observations.

#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "chokepoint/v1/scenario.pb.h"
#include "gameday/learn/test_set.h"
#include "scenarios/model/range.h"

namespace chokepoint::controller {

// A number of the design whose value is searched for.
struct Dimension {
  std::string path = {};
  Range range = {};
  std::optional<double> present = {};
  // For a count: the overrides that give it a value. Otherwise `path` gets it, and keeps a range.
  std::function<Overrides(int)> count = {};
  Overrides beside = {};  // that each value needs
  // It can differ from one failure to the next: a recovery.
  bool varies = false;

  double rounded(double value) const;
  Overrides at(double value) const;
};

struct Candidate {
  Overrides overrides = {};
  // For readers. With a dimension, {} stands for the value.
  std::string text = {};
  // Of changes that explain as much, the least surprising one wins.
  double surprise = 0;
  std::optional<Dimension> dimension = {};
  double value = 0;  // of the dimension
  // For the proposal of a rule: the IDs of the trials that it comes from.
  std::vector<std::string> evidence = {};
  bool is_proposal = false;
  // A trial measured it directly. That refutes a stated value even if no replay tells the two
  // apart.
  bool is_counted = false;
  // One figure of a trial shows it, as a delay shows the number of calls.
  bool is_read_off = false;
  // Only `gameday measure` on this component can identify it, so a search never keeps it.
  std::string measured_at = {};
  // A day that ended early can show it: a timeout under a delay, or a number that the user chose.
  bool suits_short_days = false;
  bool is_healthy_time = false;  // processing times, fitted to the healthy system

  // The same with this value of its dimension.
  Candidate with(double chosen) const;
};

// The component that a change is about; for a need, the called one. Empty for anything else.
std::string subject_in(const std::string& change);

// The components that the faults of a staged scenario hit. All of them, if it has none.
std::set<std::string> components_hit(const v1::Scenario& staged);

// The changes on the way from the missed capabilities to the faults. `design` has no overrides of
// the day.
std::vector<Candidate> candidates_for(const ObservationFit& miss, const v1::Scenario& staged,
                                      const v1::Scenario& design);

}  // namespace chokepoint::controller
