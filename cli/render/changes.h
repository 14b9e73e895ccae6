#pragma once
// The changes that a gate accounts for, as lines that the terminal and Markdown share.

#include <string>
#include <vector>

#include "analysis/gate/edits.h"
#include "chokepoint/v1/search.pb.h"
#include "cli/render/paint.h"

namespace chokepoint::cli {

using sim::ChangePatches;

struct ChangeLine {
  std::string label = {};  // "Broken", "Worse", "Not judged", ...
  std::string where = {};  // file and line; may be empty
  std::string text = {};
  bool fails = false;
  std::vector<const v1::Finding*> findings = {};  // that its changes cause
  std::vector<std::string> failures = {};         // what can now happen, one sentence each
  std::vector<std::vector<std::string>> patches =
      {};  // each: what to do, and the lines of its diff
};

// In the order of the report. One component has one line with all its protections, and so has one
// edit, however many resources it changes. All that are no worse share a line. Unless `shows_all`,
// so do those that were not judged and remove nothing. Acceptances that are outdated come last.
std::vector<ChangeLine> change_lines(const v1::SearchReport& report,
                                     const ChangePatches& patches = {}, bool shows_all = false);

// "faq: replicas 4 → 1. The loss of one replica stops it."
std::string edit_message(const v1::SearchReport& report, const sim::SharedEdit& edit);

// The events that are unknown now, and the findings that are gone; one sentence each.
std::vector<std::string> baseline_notes(const v1::SearchReport& report);

// For the terminal. Without `shows_all`, only the first lines.
std::string changes_text(const v1::SearchReport& report, const ChangePatches& patches,
                         bool shows_all, Colour colour);

}  // namespace chokepoint::cli
