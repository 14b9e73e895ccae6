#include "cli/render/shown_fixes.h"

#include "cli/render/review.h"

namespace chokepoint::cli {

bool screen_would_show_fix(const v1::SearchReport& report, int finding) {
  v1::SearchReport with_fix = report;
  v1::Finding& fixed = *with_fix.mutable_findings(finding);
  fixed.mutable_fix()->add_remedies();
  fixed.mutable_fix()->add_outcomes();
  fixed.mutable_decision()->set_fix("A fix.");
  return review_text(with_fix, false, Colour::never, "") !=
         review_text(report, false, Colour::never, "");
}

}  // namespace chokepoint::cli
